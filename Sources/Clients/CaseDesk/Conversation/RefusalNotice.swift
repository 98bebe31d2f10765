import CaseClient
import Translations
import WebPages

/// Says above the composer why a form was refused, unless one of the form's fields says it.
struct RefusalNotice: Component {
    let session: Session
    let opened: Desk.Opened
    let log: ConversationLog
    let rejection: DeskPage.RejectedForm?
    var reply: ReplyForm?

    private var t: Language { session.t }
    private var record: Case { opened.record }

    var html: HTML {
        if let reply, let text = words(for: reply) {
            return #"<div id="notice" role="alert">\#(text)</div>"#
        }
        guard let rejection, !rejection.isBesideField(of: record, t) else {
            return #"<div id="notice" role="alert" hidden></div>"#
        }
        let error = rejection.error
        let words = t.refusal(error)
        let check = CollisionCheck(rejection.form, for: rejection.action, by: session.me.name)
        let text =
            error.kind == .staleVersion ? collision(check, anyway(rejection)) : "<b>\(words)</b>"
        return #"<div id="notice" role="alert">\#(text)</div>"#
    }

    private func words(for reply: ReplyForm) -> HTML? {
        guard reply.collides else { return reply.form.errors[""].map { "<b>\($0)</b>" } }
        let anyway: HTML? =
            record.allows(reply.step.action)
            ? #"<button class="primary" form="composer" name="step" value="\#(reply.form["step"])">\#(t("Send anyway"))</button>"#
            : nil
        return collision(reply.collisionCheck(by: session.me.name), anyway)
    }

    /// Shows the changes that others made meanwhile, and a button to submit anyway.
    private func collision(_ collision: CollisionCheck, _ anyway: HTML?) -> HTML {
        let entries = opened.entries.filter { collision.contains($0) }
        func names(_ isTheirs: (Entry) -> Bool) -> String? {
            let all = Set(entries.filter(isTheirs).map(log.author))
            return all.isEmpty ? nil : all.sorted().joined(separator: ", ")
        }
        // A reply's own command may also take the case or set it to Pending.
        let replies = Set(entries.filter { $0.kind == .reply }.map(\.version))
        let sentences = [
            names { $0.kind == .reply && $0.isOurs }.map {
                t("\($0) replied in the meantime.")
            },
            names { $0.kind == .reply && !$0.isOurs }.map {
                t("\($0) sent a new message in the meantime.")
            },
            names { !replies.contains($0.version) && $0.isOurs }.map {
                t("\($0) updated this case in the meantime.")
            },
        ].compactMap(\.self)
        return """
            <header><b>\(sentences.isEmpty ? t.words(for: .staleVersion) : sentences.joined(separator: " "))</b>\(anyway)</header>
            <ol class="entries">\(log.entries(entries))</ol>
            """
    }

    private func anyway(_ rejection: DeskPage.RejectedForm) -> HTML? {
        guard record.allows(slug: rejection.action), let form = rejection.form.given("part")
        else { return nil }
        return """
            <button class="primary" form="\(form)" name="preset" value="\(rejection.form["preset"])">\
            \(t("Continue anyway"))</button>
            """
    }
}
