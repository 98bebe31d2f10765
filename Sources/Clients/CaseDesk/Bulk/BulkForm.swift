import CaseClient
import Foundation
import Hummingbird
import Translations
import WebPages

/// A bulk action on its way from the selection through its fields and the question to the result.
///
/// Every page carries all of it in hidden fields, so any node can take the next step. A case is the
/// field `case.ID`, whose value is `VERSION` or `VERSION.REFUSALS`.
struct BulkForm {
    /// The most cases in one form. It is more than any page of a list has.
    static let casesMax = 1_000
    /// The fields that describe the action.
    private static let names = [
        "text", "status", "agent", "queue", "priority", "add-tags", "remove-tags",
    ]
    /// The value of `status` that keeps a case open after a reply.
    static let keepOpen = "open"

    let kind: BulkKind
    var form: Form
    let targets: [BulkTarget]

    private var t: Language { form.t }

    /// - Throws: 400 for a case that no page of the desk would send.
    init(_ kind: BulkKind, _ values: FormValues, _ t: Language) throws {
        self.kind = kind
        form = Form(t, values)
        targets = try values.parts(of: "case").sorted { $0.key < $1.key }.map { name, value in
            let numbers = value.utf8.split(separator: UInt8(ascii: "."), maxSplits: 1)
                .map { String(decoding: $0, as: UTF8.self) }
            guard let id = CaseID(String(name.dropFirst("case.".count))),
                let version = numbers.first.flatMap({ UInt64($0) }),
                let refusals = numbers.count == 2 ? UInt16(numbers[1]) : 0
            else { throw HTTPError(.badRequest, message: "a selected case is not valid") }
            return BulkTarget(id: id, version: version, refusals: refusals)
        }
        guard targets.count <= Self.casesMax else {
            throw HTTPError(.badRequest, message: "at most \(Self.casesMax) cases at once")
        }
    }

    var path: String { "/bulk/\(kind.rawValue)" }

    /// The list that the cases were selected in. Only the desk's own lists are accepted.
    var back: String {
        let path = form["back"]
        return path.hasPrefix("/desk/") || path.hasPrefix("/search") ? path : DeskView.mine.path
    }

    // MARK: Checking

    /// Copies the chosen saved reply or macro into the fields. The action then stays the same, also
    /// if somebody edits the macro while it runs.
    mutating func fill(from replies: [SavedReply]) {
        guard let chosen = replies.first(where: { $0.name == form.values["saved"] }) else {
            if kind == .macro { form.reject("saved", t("This field is required.")) }
            return
        }
        if kind == .macro || form["text"].isEmpty { form.values["text"] = chosen.text }
        guard kind == .macro else { return }
        form.values["add-tags"] = chosen.steps.addTags.joined(separator: "\n")
        form.values["remove-tags"] = chosen.steps.removeTags.joined(separator: "\n")
        form.values["priority"] = chosen.steps.priority?.label ?? ""
        form.values["queue"] = chosen.steps.queue
        form.values["status"] = chosen.steps.status?.label ?? ""
    }

    private func tags(_ name: String) -> [String] {
        form[name].split(separator: kind == .tags ? "," : "\n")
            .map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }

    /// Rejects the values that every case would refuse.
    private mutating func checkSizes() {
        form.limit("text", bytesMax: RequestLimits.textBytesMax)
        for name in ["add-tags", "remove-tags"] {
            let typed = tags(name)
            if typed.count > RequestLimits.tagsMax {
                form.reject(name, t.tooMany(RequestLimits.tagsMax))
            } else if typed.contains(where: { $0.utf8.count > RequestLimits.nameBytesMax }) {
                form.reject(name, t.tooLong(RequestLimits.nameBytesMax))
            }
        }
    }

    var steps: MacroSteps {
        var steps = MacroSteps()
        (steps.addTags, steps.removeTags) = (tags("add-tags"), tags("remove-tags"))
        (steps.priority, steps.queue) = (Priority(label: form["priority"]), form["queue"])
        let status = kind == .resolve ? .resolved : CaseStatus(label: form["status"])
        steps.status = status == .pending || status == .resolved ? status : nil
        return steps
    }

    /// True if the action answers or ends a case, which must not happen over an unread message.
    var needsReading: Bool {
        switch kind {
        case .reply, .resolve, .close, .spam, .delete: true
        case .macro: !form["text"].isEmpty || steps.status != nil
        case .transfer, .priority, .tags, .note, .take, .assign, .restore: false
        }
    }

    /// Returns nil if a field is wrong. `form` then has the error.
    mutating func request() -> BulkRequest? {
        var request = BulkRequest()
        switch kind {
        case .reply:
            let text = form.required("text")
            request.action = .macro(MacroAction(steps, saying: text))
            request.keepOpen = form["status"] == Self.keepOpen
        case .macro: request.action = .macro(MacroAction(steps, saying: form["text"]))
        case .resolve, .transfer, .priority, .tags:
            if steps.isEmpty {
                let name = kind == .tags ? "add-tags" : kind == .transfer ? "queue" : "priority"
                form.reject(name, t("This field is required."))
            }
            request.action = .macro(MacroAction(steps, saying: ""))
        case .note:
            let text = form.required("text")
            request.action = .note(.with { $0.text = text })
        case .take: request.action = .assignToMe(EmptyAction())
        case .assign:
            let agent = form.required("agent")
            request.action = .update(.with { $0.assignee = agent })
        case .close:
            let notes = form.required("text")
            request.action = .close(.with { $0.notes = notes })
        case .spam: request.action = .markSpam(EmptyAction())
        case .delete: request.action = .delete(ReasonAction())
        case .restore: request.action = .restore(EmptyAction())
        }
        checkSizes()
        return form.isValid ? request : nil
    }

    // MARK: Carrying

    /// The hidden fields for the key and the way back.
    var frame: HTML { "\(Frame.hidden("key", form["key"]))\(Frame.hidden("back", back))" }

    /// The hidden fields of the action.
    var values: [HTML] {
        Self.names.filter { !form[$0].isEmpty }.map { Frame.hidden($0, form.values[$0]) }
    }

    static func hidden(_ target: BulkTarget) -> HTML {
        Frame.hidden("case.\(target.id)", "\(target.version).\(target.refusals)")
    }
}
