import CaseModel
import ClusterPrimitives

/// One item of a case's history: one event of one accepted command, read from that command's row.
package struct HistoryEntry: Hashable, Sendable {
    /// Counts a case's entries, public and for staff alike, from 1.
    package var number: UInt64
    /// The case's version after the command.
    package var version: UInt64
    /// The shard's time.
    package var at: Timestamp
    package var by: PrincipalID
    package var role: Role
    /// Written through the link in a mail to the address that `by` names.
    package var isByLink: Bool
    /// The customer may read nothing of it.
    package var isStaffOnly: Bool
    /// The event without its raw message.
    package var event: CaseEvent
    /// Names the raw message, if the reader may have one.
    var rawDigest: SHA256Digest?

    package var hasRaw: Bool { rawDigest != nil }

    /// The entries of one row. An event in the staff's contents replaces its abridged form in the public ones.
    static func all(
        _ head: AuditEntry,
        _ names: CustomerNames,
        shown: ChangeContents,
        inside: ChangeContents
    ) -> [HistoryEntry] {
        (0..<head.entryCount).compactMap { offset in
            let forCustomer = shown.items.first { $0.offset == offset }
            guard let item = inside.items.first(where: { $0.offset == offset }) ?? forCustomer
            else { return nil }
            return HistoryEntry(
                number: head.firstEntry + UInt64(offset),
                version: head.version,
                at: head.at,
                by: names.actor ?? head.actor,
                role: head.role,
                isByLink: head.isByLink,
                isStaffOnly: forCustomer == nil,
                event: item.event,
                rawDigest: item.rawDigest
            )
        }
    }
}
