import CaseClient
import CaseLabels
import Translations
import WebPages

/// An escalation and its summary as one note, so that the person who takes over reads it first.
struct HandOverCard {
    let log: ConversationLog
    let escalation: Entry
    /// The escalation's note. An AI agent's hand-over without one has the summary as its own text.
    let summary: Entry

    /// Returns the cards by the case version of their command. An escalation without a summary has
    /// none, and stays a line among the events.
    static func all(in entries: [Entry], _ log: ConversationLog) -> [UInt64: HandOverCard] {
        var cards: [UInt64: HandOverCard] = [:]
        let escalations = Dictionary(
            entries.filter { $0.kind == .status && $0.field == "escalation" }.map {
                ($0.version, $0)
            }
        ) { first, _ in first }
        for (version, entry) in escalations where entry.handOver != nil && !entry.text.isEmpty {
            cards[version] = HandOverCard(log: log, escalation: entry, summary: entry)
        }
        // The cluster's own notes are stored in English, and their event lines say the same.
        for note in entries where note.kind == .note && note.role != .system {
            guard let escalation = escalations[note.version] else { continue }
            cards[note.version] = HandOverCard(log: log, escalation: escalation, summary: note)
        }
        return cards
    }

    func contains(_ entry: Entry) -> Bool {
        entry.number == summary.number || entry.number == escalation.number
    }

    /// `mark` holds the attributes of the list item.
    func html(_ mark: HTML?) -> HTML {
        let t = log.t
        // The code can be read in the user's language, unlike an AI agent's own words for it.
        var event = escalation
        if event.handOver != nil { event.text = "" }
        let sentence = EventLine(log: log, entry: event, transition: nil).html
        let reason = escalation.handOver.map { "<b>\(t.word(for: $0))</b> · " as HTML }
        return """
            <li class="entry note handover"\(mark)>\(Icon.escalated.html())<header><b>\(t("Escalation summary"))</b>\
            \(Frame.time(summary.createdAtMs))<span>\(t("Internal note"))</span>\(log.origin)</header>\
            <small>\(reason)\(sentence)</small>\(MessageBody(t: t, caseID: log.record.id, entry: summary).html)</li>
            """
    }
}
