import ClusterPrimitives

extension CaseStatus {
    /// Somebody may still have to act: before resolved.
    package var isLive: Bool { rawValue <= CaseStatus.pending.rawValue }

    /// Exactly one owner in these, none in new and escalated.
    package var hasOwner: Bool {
        switch self {
        case .assigned, .open, .parked, .pending, .resolved: true
        default: false
        }
    }
}

/// A name that is compared by its bytes. `String`'s own comparison folds composed letters by the Unicode tables of the build,
/// so two nodes of different builds, and SQLite beside them, could disagree.
package protocol ByteName: Hashable, Comparable, Sendable, CustomStringConvertible, ProtoWrapper
where RawValue == String {
    /// Wraps at most `CaseLimits.nameBytesMax` bytes of UTF-8.
    init(_ rawValue: String)
}

extension ByteName {
    package init(rawValue: String) { self.init(rawValue) }
    package var description: String { rawValue }

    package static func == (left: Self, right: Self) -> Bool {
        left.rawValue.hasSameBytes(as: right.rawValue)
    }

    package static func < (left: Self, right: Self) -> Bool {
        left.rawValue.precedesByBytes(right.rawValue)
    }
}

/// An actor's name: a directory entry's, or an address as a URI (`mailto:`, `tel:`).
package struct PrincipalID: ByteName {
    package let rawValue: String
    package init(_ rawValue: String) { self.rawValue = rawValue }
}

/// A team's name.
package struct TeamID: ByteName {
    package let rawValue: String
    package init(_ rawValue: String) { self.rawValue = rawValue }
}

/// A work queue's name.
package struct QueueID: ByteName {
    package let rawValue: String
    package init(_ rawValue: String) { self.rawValue = rawValue }
}

/// The limits of what a case takes. Each is checked before anything is proposed and again in `decide`.
package enum CaseLimits {
    /// Bytes of a principal's, team's, queue's, tag's or field's name: room for any mail address (RFC 5321: 254).
    package static let nameBytesMax = 320
    /// Bytes of a title: a subject of three folded lines.
    package static let titleBytesMax = 1_024
    /// Bytes of a comment, note, reason or message: a long mail's text; longer ones are cut by intake.
    package static let textBytesMax = 256 * 1_024
    /// Bytes of a raw message kept with a case.
    package static let rawBytesMax = 4 * 1_024 * 1_024
    /// Tags on one case.
    package static let tagsMax = 64
    /// Custom fields on one case.
    package static let fieldsMax = 64
    /// Bytes of a custom field's value.
    package static let fieldValueBytesMax = 4_096
    /// Further queues that a new case is shown in.
    package static let alsoForMax = 8
    /// Links of one case; a follow-up's link back still fits when this is reached.
    package static let linksMax = 256
    /// People who get an answer in copy: beyond so many it is a newsletter.
    package static let copiesMax = 20
    /// Marked senders on one case: everybody in copy, and as many again.
    package static let sendersMax = 2 * copiesMax
    /// Attachments described with one message.
    package static let attachmentsMax = 256
    /// Bytes of an idempotency key: the longest legal Message-ID line (RFC 5322: 998).
    package static let keyBytesMax = 1_000
    /// Bytes of the salt that a content's hash is taken with.
    package static let saltBytes = 16
    /// How long a case stays in the bin before it is erased: a mistake shows within a month.
    package static let binTime = TimeSpan.days(30)
    /// A solved case waits at least so long after a thank-you: whoever has just written may still have forgotten something.
    package static let thankYouTime = TimeSpan.days(1)
    /// How long whoever moved a case to another queue can take it back: a wrong click is noticed within minutes.
    package static let takeBackTime = TimeSpan.seconds(600)
    /// After an erasure the feed says for so long whose case it was: customers who watch it learn that it is gone.
    package static let farewellTime = TimeSpan.seconds(10)
}

extension PrincipalID {
    /// The principal for a name that nobody can prove. Cut by scalars, which every replica counts alike.
    package static func unverified(_ name: String) -> PrincipalID {
        let prefix = "unverified:"
        var kept = name
        while prefix.utf8.count + kept.utf8.count > CaseLimits.nameBytesMax {
            kept.unicodeScalars.removeLast()
        }
        return PrincipalID(prefix + kept)
    }
}
