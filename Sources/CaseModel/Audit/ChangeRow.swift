import ClusterPrimitives

/// The one row that a command leaves for a case that it changed, as the bytes that are stored and hashed.
///
/// History, audit and feed are read from it by functions that decide nothing, so a changed rule leaves the past as it was. An
/// erasure empties every part but the head.
package struct ChangeRow: Hashable, Sendable {
    /// An `AuditEntry`.
    package var head: [UInt8] = []
    /// `CustomerNames`.
    package var names: [UInt8] = []
    /// A `SaltedActor`.
    package var salt: [UInt8] = []
    /// `ChangeContents` that the customer may read.
    package var publicContents: [UInt8] = []
    /// `ChangeContents` for staff; no customer's query selects them.
    package var staffContents: [UInt8] = []

    package init() {}

    /// The salted digest of one of the contents; nil for empty ones.
    func digest(of contents: [UInt8]) -> SHA256Digest? {
        contents.isEmpty ? nil : SHA256Digest(hashing: salt + contents)
    }

    /// True if the other parts are those that the head was made from.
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

/// A raw message. It may have megabytes and is seldom read, so it is stored apart from the row that names it.
package struct RawMessage: Hashable, Sendable {
    package let digest: SHA256Digest
    package let bytes: [UInt8]
}

/// A command's events, sorted by audience.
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
