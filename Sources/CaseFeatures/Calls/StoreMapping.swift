import CaseDelivery
import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives

extension PBEntry {
    /// Whether a part of the mail's text is not shown.
    var isFolded: Bool { interaction.contains { $0.name == "folded" } }

    /// Puts the mail's whole text in the place of the part that is shown.
    mutating func unfold(_ raw: [UInt8]) {
        do {
            let whole = try MailParser.parse(raw).fullText
            // Of a large mail the end may be gone.
            guard whole.utf8.count > text.utf8.count else { return }
            text = whole
            interaction.removeAll { $0.name == "folded" }
        } catch {
            // Kept by a version that read what this one refuses: the part that is shown stays, marked as folded.
        }
    }

    /// A stored entry, redacted by the store for who reads.
    init(_ entry: HistoryEntry) {
        self.init(
            entry.event,
            EntryContext(
                number: entry.number,
                version: entry.version,
                at: entry.at,
                actor: entry.by,
                role: entry.role,
                isByLink: entry.isByLink,
                isStaffOnly: entry.isStaffOnly,
                hasRaw: entry.hasRaw
            )
        )
    }
}

extension PBVerifyResponse {
    /// What a check of a case's chain found.
    init(_ verdict: AuditVerdict, of record: CaseRecord) {
        self.init()
        links = record.version
        switch verdict {
        case .intact(let found, let checkedContents):
            valid = true
            head = .init(found.bytes)
            erased = record.version - min(record.version, UInt64(checkedContents))
        case .broken(let version, _):
            brokenVersion = version
            head = .init(record.auditHead.bytes)
        }
    }
}
