import CaseClient
import Foundation
import Translations
import WebPages

/// The last item of a sample's conversation: says what happens next, and leads to the sent email.
struct SampleNotice: Component {
    let session: Session
    let record: Case

    private var t: Language { session.t }

    var html: HTML {
        guard record.isSample else { return .nothing }
        let name = Greeting(record.requester.name).firstName
        let isAnswered = record.firstResponseAtMs > 0
        let text =
            isAnswered || !record.status.isLive
            ? t("No email is really sent.")
            : t("Reply, and \(name) will write back. No email is really sent.")
        let email: HTML? =
            isAnswered && record.channel != .chat
            ? #"<a class="button" href="/email/preview?case=\#(record.id)" data-command>\#(t("See what \(name) received"))</a>"#
            : nil
        return """
            <li class="sample"><p><span class="tag">\(t("Sample"))</span> \(text)</p>\
            \(email)\(Self.removeButton(session))</li>
            """
    }

    static func addButton(_ session: Session, isPrimary: Bool) -> HTML {
        // The key names this page, so that a double click adds each sample once.
        let key = "samples-\(Int64(session.now.timeIntervalSince1970 * 1_000))"
        let label = session.t("Try with samples")
        return button(label, "/samples", Frame.hidden("key", key), isPrimary, session)
    }

    static func removeButton(_ session: Session) -> HTML {
        button(session.t("Remove samples"), "/samples/remove", .nothing, false, session)
    }

    private static func button(
        _ label: String,
        _ action: String,
        _ fields: HTML,
        _ isPrimary: Bool,
        _ session: Session
    ) -> HTML {
        guard session.me.role == .supervisor else { return .nothing }
        return """
            <form method="post" action="\(action)">\(fields)\
            <button class="\(isPrimary ? "primary" : "")" data-command>\(label)</button></form>
            """
    }
}
