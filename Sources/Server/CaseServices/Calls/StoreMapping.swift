import CaseAPI
import CaseModel
import CaseStore
import Mail
import Primitives

extension CaseEntry {
    /// Whether `text` omits part of the mail, such as its quoted history.
    var isFolded: Bool { interaction.contains { $0.name == "folded" } }

    /// Replaces the shortened text with the mail's full text.
    mutating func unfold(to whole: String) {
        // Keep the current text unless `whole` is longer. The full text of an older mail can be
        // shorter, because a large raw mail may be truncated when it is stored.
        guard whole.utf8.count > text.utf8.count else { return }
        text = whole
        interaction.removeAll { $0.name == "folded" }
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
        if entry.isOlderMail {
            text = LinkSecrets.blanked(text)
            // Overwriting keeps every tag, which blanking may not.
            html = String(decoding: LinkSecrets.overwritten(Array(html.utf8)), as: UTF8.self)
            if !LayoutCost.isAffordable(html) { html = "" }
        }
        if entry.role.isStaff, html.isEmpty, [.comment, .note, .scheduledReply].contains(kind) {
            html = ReplyFormat.html(text) ?? ""
        }
        // The store keeps no text, so that search finds none. A client that doesn't know the flag
        // must still show that something was there.
        if entry.isRedacted { (isRedacted, text) = (true, "[redacted]") }
        for index in attachments.indices where attachments[index].isRedacted {
            attachments[index].fileName = "[redacted]"
        }
    }
}

extension HistoryEntry {
    /// Whether the entry is an incoming mail from before version 5. It may hold our tokens, and HTML
    /// that is expensive to lay out.
    var isOlderMail: Bool {
        hasRaw && event.interaction.map { $0.channel == .email && $0.fullText == nil } == true
    }
}

extension VerifyResponse {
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
