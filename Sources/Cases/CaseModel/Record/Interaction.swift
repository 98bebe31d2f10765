extension Interaction {
    /// The `info` key for a Cc recipient. It appears once for each recipient other than the
    /// customer and the help desk.
    package static let copy = "cc"
    /// The `info` key for a Bcc recipient of an outgoing email. Only staff may read it.
    package static let blindCopy = "bcc"
    /// The `info` key that marks an email to a third party. Its value is the number of the
    /// forwarded history entry, or 0 if there is none.
    package static let forwards = "forwards"
    /// The `info` key that records whether a third party's email replies to one of ours: `yes` or
    /// `no`.
    package static let answersOurs = "answers-our-mail"

    /// The Cc addresses in `info`.
    package var copies: [String] { info.filter { $0.name == Self.copy }.map(\.value) }

    /// The Cc and then the Bcc addresses. Each gets an email of its own, numbered from 1.
    package var allCopies: [String] {
        copies + info.filter { $0.name == Self.blindCopy }.map(\.value)
    }

    /// The `info` key for the sender's authentication status. It is set only if the sender is not
    /// verified.
    package static let sender = "sender"
    /// The `sender` value for an address that our mail server reports as forged.
    package static let forged = "forged"

    /// The `sender` value for an address that is neither verified nor reported as forged.
    package static let notProved = "not-proved"

    /// The `sender` value for an unverified email that claims to come from one of our own
    /// addresses.
    package static let ownAddress = "own-address"

    /// The `info` keys for the address, name and subject of the email that a colleague forwards.
    package static let forwardedFrom = "forwarded-from"
    package static let forwardedName = "forwarded-name"
    package static let forwardedSubject = "forwarded-subject"

    /// Whether our mail server reports the sender's address as forged.
    package var isForged: Bool {
        info.contains { $0.name == Self.sender && $0.value == Self.forged }
    }
}

extension [NamedValue] {
    /// Whether these details of a chat or call give its end.
    package var saysEnded: Bool { contains { $0.name == "endedAt" } }
}
