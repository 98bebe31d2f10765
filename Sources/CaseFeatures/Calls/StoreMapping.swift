import CaseDelivery
import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives

extension PBEntry {
    /// Whether `text` omits part of the mail, such as its quoted history.
    var isFolded: Bool { interaction.contains { $0.name == "folded" } }

    /// Replaces the shortened text with the full text of the raw mail.
    mutating func unfold(_ raw: [UInt8]) {
        do {
            let whole = try MailParser.parse(raw).fullText
            // Keep the current text unless `whole` is longer. `whole` can be shorter, because a
            // large raw mail may be truncated when it is stored.
            guard whole.utf8.count > text.utf8.count else { return }
            text = whole
            interaction.removeAll { $0.name == "folded" }
        } catch {
            // This software version cannot parse the mail, although the version that stored it
            // could. Keep the shortened text, still marked as `folded`.
        }
    }

    /// Converts a history entry to its protobuf message. The store has already removed the parts
    /// that the caller may not see.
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
        if entry.role.isStaff, html.isEmpty, kind == .comment || kind == .note {
            html = AnswerFormat.html(text) ?? ""
        }
    }
}

extension PBVerifyResponse {
    /// Builds the response from the result of verifying a case's audit chain.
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
