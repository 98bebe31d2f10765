// The rules use the statuses, roles and names of the API, so every user of the rules needs them.
@_exported import CaseAPI
import Primitives

extension CaseStatus {
    /// True for the statuses before `resolved`, in which the case may still need work.
    package var isLive: Bool { rawValue <= CaseStatus.pending.rawValue }

    /// True for the statuses that require exactly one assignee. New and escalated cases have none.
    package var hasAssignee: Bool {
        switch self {
        case .assigned, .open, .parked, .pending, .resolved: true
        default: false
        }
    }
}

/// The limits on a case's contents. Those that requests have too are declared in options.proto.
package enum CaseLimits {
    /// The maximum size of a user, team, queue, tag or field name. Any email address fits (RFC
    /// 5321 allows 254 bytes).
    package static let nameBytesMax = RequestLimits.nameBytesMax
    /// The maximum size of a title, enough for a subject folded over three lines.
    package static let titleBytesMax = RequestLimits.lineBytesMax
    /// The maximum size of a reply, note, reason or message, enough for a long email. Intake
    /// truncates longer text.
    package static let textBytesMax = RequestLimits.textBytesMax
    /// The maximum size of a raw message stored with a case.
    package static let rawBytesMax = 4 * 1_024 * 1_024
    /// The maximum total size in bytes of the files attached to one message. Most mail servers
    /// reject larger emails.
    package static let fileBytesMax = Attachment.bytesMax
    /// The size of a file chunk in bytes. Each chunk is one log entry. Do not change this value,
    /// because stored files depend on it.
    package static let chunkBytes = 1 << 20
    /// The maximum number of tags per case.
    package static let tagsMax = RequestLimits.tagsMax
    /// The maximum number of custom fields per case.
    package static let fieldsMax = RequestLimits.fieldsMax
    /// The maximum size of a custom field's value.
    package static let fieldValueBytesMax = RequestLimits.valueBytesMax
    /// The maximum number of queues that can show a new case besides its own queue.
    package static let alsoForMax = 8
    /// The maximum number of links per case. Links to follow-ups are counted separately.
    package static let linksMax = RequestLimits.linksMax
    /// The maximum number of Cc and Bcc recipients. More would amount to a mass mailing.
    package static let copiesMax = RequestLimits.copiesMax
    /// The maximum number of email addresses that staff can classify on one case, for example as
    /// participants. It is twice the Cc limit, to leave room for senders who are not on Cc.
    package static let sendersMax = 2 * copiesMax
    /// The maximum number of attachments listed for one message.
    package static let attachmentsMax = 256
    /// The maximum size of an idempotency key. The longest legal Message-ID line fits (RFC 5322
    /// allows 998 bytes).
    package static let keyBytesMax = RequestLimits.keyBytesMax
    /// The size of the salt for content digests.
    package static let saltBytes = 16
    /// How long a case stays in the trash before it is erased. A month is enough to notice a
    /// mistake.
    package static let trashTime = TimeSpan.days(30)
    /// How long an agent can undo moving a case to another queue. A wrong click is noticed within
    /// minutes.
    package static let undoTransferWindow = TimeSpan.seconds(600)
    /// How long the requester's ID stays in the change feed after a case is erased. The ID is
    /// needed to notify the requester's connected clients that the case is gone.
    package static let erasureNoticeTime = TimeSpan.seconds(10)
}

extension UserID {
    /// Returns the user `unverified:NAME`, for a requester whose identity is not confirmed. A
    /// long name is truncated by Unicode scalars, because `Character` boundaries could differ
    /// between replicas.
    package static func unverified(_ name: String) -> UserID {
        let prefix = "unverified:"
        var kept = name
        while prefix.utf8.count + kept.utf8.count > CaseLimits.nameBytesMax {
            kept.unicodeScalars.removeLast()
        }
        return UserID(prefix + kept)
    }
}
