import BinaryCoding
import Primitives

/// The database row that records one change to a case. It holds the exact bytes that are stored and
/// hashed.
///
/// The history, the audit log and the change feed are decoded from these rows without business
/// logic, so changing a rule does not change past records. Erasing a case clears every part except
/// `head`. A redaction rewrites the contents and the salt.
package struct ChangeRow: Hashable, Sendable {
    /// The encoded `AuditEntry`.
    package var head: [UInt8] = []
    /// The encoded `CustomerNames`.
    package var names: [UInt8] = []
    /// The encoded `SaltedActor`.
    package var salt: [UInt8] = []
    /// The encoded `ChangeContents` that the customer may read.
    package var publicContents: [UInt8] = []
    /// The encoded `ChangeContents` for staff only. Customer queries never select it.
    package var staffContents: [UInt8] = []

    package init() {}

    /// Returns the salted digest of `contents`, or nil if `contents` is empty.
    func digest(of contents: [UInt8]) -> SHA256Digest? {
        contents.isEmpty ? nil : SHA256Digest(hashing: salt + contents)
    }

    /// The digest that vouches for a row after a redaction has rewritten it.
    package var rewrittenDigest: SHA256Digest {
        var writer = ByteWriter()
        for part in [names, salt, publicContents, staffContents] { writer.write(part) }
        return SHA256Digest(hashing: writer.bytes)
    }

    /// Whether this row's contents and actor match the digests and the actor in its audit entry,
    /// `head`.
    func fits(_ head: AuditEntry) -> Bool {
        guard head.publicDigest == digest(of: publicContents),
            head.staffDigest == digest(of: staffContents)
        else { return false }
        do {
            let actor = try SaltedActor(decoding: salt)
            return try head.actor == actor.name(as: head.role)
                && CustomerNames(decoding: names).actor
                    == (head.role == .requester ? actor.id : nil)
        } catch {
            return false
        }
    }
}

/// A raw message. It can be several megabytes and is rarely read, so it is stored separately from
/// the row that refers to it.
package struct RawMessage: Hashable, Sendable {
    package let digest: SHA256Digest
    package let bytes: [UInt8]
}

/// A command's events, split into those for the customer and those for staff.
struct SortedEvents {
    private(set) var forCustomer = ChangeContents()
    private(set) var forStaff = ChangeContents()
    private(set) var raws: [RawMessage] = []

    init(_ events: [CaseEvent]) {
        for (offset, event) in zip(UInt32(0)..., events) {
            var whole = ChangeContents.Item(offset: offset, event: event)
            if !event.raw.isEmpty {
                let raw = RawMessage(digest: SHA256Digest(hashing: event.raw), bytes: event.raw)
                raws.append(raw)
                (whole.event, whole.rawDigest) = (event.withoutRaw, raw.digest)
            } else if let digest = event.interaction?.movedRaw {
                (whole.event, whole.rawDigest) = (event.withoutRaw, digest)
            }
            guard let redacted = whole.event.redactedForRequester() else {
                forStaff.items.append(whole)
                continue
            }
            var shown = ChangeContents.Item(offset: offset, event: redacted)
            if whole.rawDigest != nil, redacted.showsRawToRequester {
                shown.rawDigest = whole.rawDigest
            }
            forCustomer.items.append(shown)
            if shown != whole { forStaff.items.append(whole) }
        }
    }
}
