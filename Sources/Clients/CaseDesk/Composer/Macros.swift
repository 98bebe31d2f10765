import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The steps of the chosen macros, as the composer holds them. `macros.js` shows them as chips.
///
/// They are a text field, so the scripts save, restore and clear them with the reply. Each step is
/// `KIND=VALUE=LABEL`, percent-encoded, before a space. The browser can't gain a right by changing
/// them, because each runs as an action of the user's.
struct MacroField: Component {
    /// The most steps of one reply. The steps of several macros add up.
    static let stepsMax = 64

    let t: Language
    let replies: [SavedReply]
    /// See `Desk.Opened.omitsReplies`.
    var omitsReplies = false

    /// Returns nil if the field has too many steps, or one that can't be read.
    static func steps(in values: FormValues) -> MacroSteps? {
        let tokens = values["steps"].split(separator: " ", maxSplits: stepsMax)
        let steps = tokens.compactMap { step(in: $0)?.step }
        return steps.count == tokens.count && steps.count <= stepsMax ? MacroSteps(steps) : nil
    }

    static func token(_ step: MacroStep, _ remark: String) -> String {
        "\(step.parts.kind)=\(DeskView.encoded(step.parts.value))=\(DeskView.encoded(remark))"
    }

    static func step(in token: Substring) -> (step: MacroStep, remark: String)? {
        let parts = token.split(separator: "=", maxSplits: 2).map { $0.removingPercentEncoding }
        guard parts.count == 3, let kind = parts[0], let value = parts[1], let remark = parts[2]
        else { return nil }
        return MacroStep(kind: kind, value: value).map { ($0, remark) }
    }

    var html: HTML {
        let commands = replies.enumerated().filter { !$1.steps.isEmpty }.map {
            index,
            macro -> HTML in
            """
            <button type="button" data-macro="saved-\(index)" data-command data-hint="\(t("Macro"))" translate="no">\(macro.name)</button>
            """
        }
        return """
            <input name="steps" class="as-reply" hidden><div id="steps" class="as-reply" role="group" aria-label="\(t("Steps that run when you send"))" \
            aria-live="polite" data-remove="\(t("Remove \("{}")"))" data-done="\(t("Macro applied"))"></div><div class="stock"\(Frame.keep(if: omitsReplies))>\(commands)</div>
            """
    }
}

/// Says which steps of a macro were refused, and why. The reply itself was sent, so its form is
/// accepted, and the page that it redirects to shows this strip.
struct MacroRefusals: Component {
    private static let prefix = "macro "

    let t: Language
    let content: Desk.Content
    private let refusals: [(step: MacroStep, remark: String)]

    /// Returns nil if `done` tells of no macro.
    init?(_ t: Language, done: String, content: Desk.Content) {
        guard done.hasPrefix(Self.prefix) else { return nil }
        (self.t, self.content) = (t, content)
        refusals = done.split(separator: " ").prefix(MacroField.stepsMax).compactMap(
            MacroField.step
        )
    }

    /// The value of `done` for a result. Empty if no step was refused.
    static func done(after result: MacroResult) -> String {
        let tokens = result.refusals.map { MacroField.token($0.step, $0.error.kindName) }
        return tokens.isEmpty ? "" : prefix + tokens.joined(separator: " ")
    }

    var html: HTML {
        let sentences = refusals.map { step, kind in
            t(
                "“\(t.label(of: step, among: content.allQueues))” was not done. \(reason(step, kind))"
            )
        }
        // The next case may be open by now, so the strip names its own.
        let link = content.opened.map { opened -> HTML in
            #"<a href="\#(content.view.path)/\#(opened.record.id)" translate="no">\#(opened.record.title)</a>: "#
        }
        return """
            <div class="strip" id="macro-refused" role="alert"><span>\(link)\(sentences.joined(separator: " "))</span>\
            <button type="button" class="icon bare" aria-label="\(t("Close"))">\(Icon.close.html())</button></div>
            """
    }

    private func reason(_ step: MacroStep, _ name: String) -> String {
        let kind = ErrorKind(rawValue: name) ?? .damaged
        if case .addTag = step, kind == .tooLong { return t.words(for: .tooMany) }
        if case .queue = step, kind == .invalid { return t.words(for: .notFound) }
        return t.words(for: kind)
    }
}

extension Language {
    /// Describes a macro's step. `queues` have the display names.
    func label(of step: MacroStep, among queues: [Queue] = []) -> String {
        switch step {
        case .addTag(let tag): self("Add tag \(tag)")
        case .removeTag(let tag): self("Remove tag \(tag)")
        case .priority(let priority): self("Set priority to \(word(for: priority))")
        case .queue(let queue): self("Transfer to \(queues.title(of: queue))")
        case .status(let status): self("Set status to \(word(for: status))")
        }
    }
}

extension Desk {
    /// Sends a reply with its steps. Returns the rest of the next page's address: the case, if the
    /// user can still see it, and the steps that were refused.
    func run(_ reply: ReplyForm, on caseID: CaseID) async throws -> String {
        let values = reply.form.values
        let result = try await checkingCollisions(named: "comment", on: caseID, values) {
            version,
            options throws(CaseClientError) in
            try await client.cases.run(
                reply.stepsToRun,
                saying: reply.hasText ? values["text"] : "",
                on: caseID,
                expecting: version,
                keepOpen: reply.step == .keepOpen,
                options: options,
                complete: { reply.completing($0) }
            )
        }
        let isSeen = reply.steps.queue.isEmpty ? true : try await visible(caseID) != nil
        let done = MacroRefusals.done(after: result)
        return (isSeen ? "/\(caseID)" : "")
            + (done.isEmpty ? "" : "?done=\(DeskView.encoded(done))")
    }
}
