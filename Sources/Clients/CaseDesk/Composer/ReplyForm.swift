import CaseClient
import CaseModel
import Foundation
import Translations
import WebPages

/// A submission of the composer.
struct ReplyForm: Sendable {
    /// The button that was pressed.
    enum Step: String {
        case send, resolve, wait, note, later
        case keepOpen = "keep-open"

        var action: ActionName {
            switch self {
            case .send, .keepOpen: .reply
            case .resolve: .resolve
            case .wait: .requestInfo
            case .note: .note
            case .later: .sendLater
            }
        }
    }

    private(set) var form: Form
    let step: Step
    /// True if others changed the case while the agent wrote, so that nothing was sent.
    private(set) var collides = false
    private var copies: CcFields?
    /// The steps of the macros that the user has chosen. A note has none.
    private(set) var steps = MacroSteps()
    private var sendAt = Date.distantPast

    init(_ t: Language, _ values: FormValues, now: Date) {
        form = Form(t, values)
        let pressed = SendLater.isChosen(in: values) ? .later : Step(rawValue: values["step"])
        // A text marked as a note is saved as a note, regardless of the button pressed.
        step = values["kind"] == "note" ? .note : pressed ?? .send
        if step != .note {
            let chosen = MacroField.steps(in: values)
            if chosen == nil { form.reject("", t("This reply has too many steps. Remove some.")) }
            steps = chosen ?? steps
        }
        if steps.isEmpty || stepsToRun.status == .pending { _ = form.required("text") }
        if step == .later { sendAt = SendLater.time(in: &form, now: now) }
        if step != .note { copies = CcFields(&form, besides: Recipients.chosen(in: values)) }
    }

    var isValid: Bool { form.isValid && !collides }

    var operation: CaseOperation {
        let text = form.values["text"]
        guard steps.isEmpty else {
            let macro = MacroAction(stepsToRun, saying: form["text"].isEmpty ? "" : text)
            return completing(.macro(macro, keepOpen: step == .keepOpen))
        }
        let operation: CaseOperation =
            switch step {
            case .send: .reply(text)
            case .keepOpen: .reply(text, keepOpen: true)
            case .resolve: .resolve(message: text)
            case .wait: .requestInfo(text)
            case .note: .note(text)
            case .later: SendLater.operation(form.values, at: sendAt)
            }
        return completing(operation)
    }

    /// The steps, with the status that the pressed button asks for.
    private var stepsToRun: MacroSteps {
        var steps = steps
        steps.status = [.resolve: .resolved, .wait: .pending][step] ?? steps.status
        return steps
    }

    /// Adds the attachments and recipients to the action that carries the text.
    private func completing(_ operation: CaseOperation) -> CaseOperation {
        let values = form.values
        guard let copies else { return operation.attaching(values.files) }
        return operation.attaching(values.files).copying(values, adding: copies.cc)
            .withBcc(copies.bcc).using(ArticleFields.use(in: values))
    }

    func collisionCheck(by writer: String) -> CollisionCheck {
        // A solution collides with the same changes as any other reply.
        CollisionCheck(form.values, for: ActionName.reply.slug, by: writer)
    }

    /// Finds, without sending, the refusals that can be foreseen. The agent then sees them before
    /// the next case opens, instead of after the time for undo.
    mutating func check(_ opened: Desk.Opened, queues: [Queue], by writer: String) {
        copies?.rejectOwn(of: queues, in: &form)
        collides = opened.entries.contains(where: collisionCheck(by: writer).contains)
        if !collides, !opened.record.allows(step.action) {
            form.reject("", form.t.words(for: .wrongStatus))
        }
    }

    /// Describes the macro's step that `error` is about, if it is about one.
    private func refusedStep(_ error: CaseClientError) -> String? {
        let refused = stepsToRun.all.filter { step in
            switch step {
            case .addTag: error.field.hasPrefix("macro.add_tags")
            case .removeTag: error.field.hasPrefix("macro.remove_tags")
            case .priority: false
            case .queue: error.field == "macro.queue"
            case .status: error.field == "macro.status"
            }
        }
        return refused.isEmpty ? nil : refused.map { form.t.label(of: $0) }.joined(separator: ", ")
    }

    mutating func reject(_ error: CaseClientError) {
        collides = error.kind == .staleVersion
        guard !collides, !CcFields.reject(error, in: &form) else { return }
        if let step = refusedStep(error) {
            let reason = form.t.refusal(error, namesField: false)
            return form.reject(
                "",
                form.t("Nothing was sent, because “\(step)” was refused. \(reason)")
            )
        }
        form.reject(error, fields: ["message": "text", "question": "text", "attachments": "text"])
    }
}
