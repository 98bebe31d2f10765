import CaseClient
import Translations
import WebPages

/// Draws the lines of a widget's chat compactly: an author's consecutive lines share one header, and
/// consecutive replies share one note on what has become of them.
struct ChatMessageList {
    /// After a longer pause, a line gets a header with its time again.
    private static let pauseMillisecondsMax: Int64 = 5 * 60_000

    let log: ConversationLog
    /// The last line drawn, while nothing else has followed it.
    private var previous: Entry?

    /// `shown` is the entry before the first one to draw, if the browser has it.
    init(_ log: ConversationLog, after shown: Entry?) {
        self.log = log
        if let shown, contains(shown) { previous = shown }
    }

    private var t: Language { log.t }

    /// Whether the entry was written in the chat, and not in an email that came later.
    func contains(_ entry: Entry) -> Bool { log.record.chat != nil && Self.isLine(entry) }

    /// The same for an entry of a case that began in a widget's chat.
    static func isLine(_ entry: Entry) -> Bool {
        guard [.created, .reply].contains(entry.kind) else { return false }
        if entry.kind == .created || entry.replyState != nil { return true }
        return entry.role == .requester && entry.channel != .email && !entry.author.byLink
    }

    /// Renders a line, after the note that the replies before it may need.
    mutating func add(_ entry: Entry) -> [HTML] {
        let continues = previous.map {
            $0.isOurs == entry.isOurs && (!$0.isOurs || $0.author.id == entry.author.id)
                && $0.isUnverified == entry.isUnverified && $0.via == entry.via
                && entry.createdAtMs - $0.createdAtMs <= Self.pauseMillisecondsMax
        }
        // A visitor who has written since has evidently seen the replies.
        let isEvident = previous?.replyState == .seen && entry.replyState != .sent
        let note = isEvident || previous?.replyState == entry.replyState ? [] : end()
        previous = entry
        let (author, isOurs) = (log.author(entry), entry.isOurs)
        let isLabelled = entry.role == .aiAgent && !entry.isByBuiltInAIAgent
        var role: HTML? = isLabelled ? "<span>\(t("AI agent"))</span>" : nil
        if !entry.via.isEmpty { role = "<span>\(t("via \(entry.viaName)"))</span>" }
        let header: HTML =
            continues == true
            ? .nothing
            : "\(Frame.face(author, isOurs: isOurs))<header><b>\(author)</b>\(Frame.time(entry.createdAtMs))\(role)\(log.origin)\(entry.unverifiedMark(t))</header>"
        let body = MessageBody(t: t, caseID: log.record.id, entry: entry)
        let line: HTML = """
            <li class="entry line\(isOurs ? " us" : "")" data-number="\(entry.number)" data-by="\(isOurs ? entry.author.id : "")" \
            id="\(log.id(of: entry))">\
            \(header)\(body.html)</li>
            """
        return note + [line]
    }

    /// Ends a run of lines, and returns the note below its last replies. The note is an item of its
    /// own, so that a screen reader does not repeat a line when its state changes.
    mutating func end() -> [HTML] {
        defer { previous = nil }
        guard let last = previous, let state = last.replyState else { return [] }
        let unseen: HTML? = state == .seen ? nil : " data-unseen"
        let (cssClass, icon, words): (String, Icon, String) =
            switch state {
            case .sent: ("", .clock, t("Not seen yet"))
            case .seen: ("fine", .check, t("Seen"))
            case .emailed: ("", .mail, t("Emailed"))
            case .noEmail: ("late", .warning, t("Not seen, no address"))
            }
        return [
            #"<li class="entry event receipt" id="receipt-\#(log.id(of: last))"\#(unseen)><span class="\#(cssClass)">\#(icon.html()) \#(words)</span></li>"#
        ]
    }
}

/// The line between a live chat and the composer. It tells whether the visitor is typing or has left.
struct VisitorStatus: Component {
    let t: Language
    let record: Case

    var html: HTML {
        guard let chat = record.chat, chat.isLive, ![.closed, .archived].contains(record.status)
        else { return #"<p id="visitor" hidden></p>"# }
        let name = t.customer(of: record)
        let left =
            if record.requester.email.isEmpty {
                t("\(name) has left, and gave no email address.")
            } else if record.replyTo.isEmpty {
                t("\(name) has left.")
            } else {
                t("\(name) has left. Replies are emailed to \(record.replyTo).")
            }
        return """
            <p id="visitor"><span class="soon" role="status">\(chat.hasLeft ? left : "")</span>\
            <span class="typing">\(t("\(name) is typing…"))</span></p>
            """
    }
}
