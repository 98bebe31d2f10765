import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The steps of the chosen macros, as the composer holds them. `macros.js` shows them as chips.
///
/// They are a text field, so the scripts save, restore and clear them with the reply. Each step is
/// `KIND=VALUE=LABEL`, percent-encoded, before a space. The browser can't gain a right by changing
/// them, because each needs the right of the action that makes it alone.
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
