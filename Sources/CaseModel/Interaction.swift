import ClusterPrimitives

extension Interaction {
    /// In `info`, once for each: somebody who got the mail, or gets it, beside the customer and the centre.
    package static let copy = "cc"
    /// In `info` of another sender's mail: `yes` if it answers a mail of ours, else `no`.
    package static let answersOurs = "answers-our-mail"

    /// The addresses that it names so.
    package var copies: [String] { info.filter { $0.name == Self.copy }.map(\.value) }

    /// In `info`: how far the sender's address is to be believed, where no mail server vouches for it.
    package static let sender = "sender"
    /// A value of `sender`: the centre's mail server calls the address forged.
    package static let forged = "forged"

    /// A value of `sender`: nobody has said whether it is.
    package static let notProved = "not-proved"

    /// Whether the centre's mail server calls the sender's address forged.
    package var isForged: Bool {
        info.contains { $0.name == Self.sender && $0.value == Self.forged }
    }
}
