import CaseClient
import Foundation
import Translations

/// A button for a case action other than writing a message, with a small form if the action needs
/// input.
///
/// The cluster reports the available actions of each case (`Case.actions`). This type
/// defines only their appearance.
struct ActionButton: Sendable {
    enum Field: String, Sendable {
        case reason, message, note, party
        case to, entry, text
        case agent, queue, target, until, mark, remarks
        /// A checkbox that confirms an irreversible action.
        case sure
    }

    // These properties are documented at `Action.Button` in options.proto.
    let action: String
    let label: Phrase
    let icon: Icon
    let key: String
    let fields: [Field]
    let isNext: Bool
    let leavesDesk: Bool

    static func named(_ action: String) -> ActionButton? { all.first { $0.action == action } }

    func title(_ t: Language) -> String { t(label) }
}

extension CaseOperation {
    /// Builds the action that a form requests, or returns nil if `name` is unknown. Form fields
    /// have the same names as the action's fields, with the exceptions handled below.
    static func requested(_ name: String, by form: FormValues, now: Date) -> CaseOperation? {
        var form = form
        switch name {
        case "update", "add-address":
            return .update(
                .with {
                    if let title = form.given("title") { $0.title = title }
                    if let name = form.given("name") { $0.requesterName = name }
                    if let address = form.given("address") { $0.requesterAddress = address }
                    if let phone = form.given("phone") { $0.requesterPhone = phone }
                    $0.priority = Priority(label: form["priority"])
                }
            )
        case "escalate":
            let team = form["target"]
            return .escalate(
                to: team.isEmpty ? .supervisor : .team(.init(team)),
                reason: form["reason"]
            )
        case "park":
            let hours = Int64(UInt16(form["until"]) ?? 0)
            let end = Int64(now.timeIntervalSince1970 * 1_000) + hours * 3_600_000
            form["until"] = hours > 0 ? "\(end)" : ""
        case "mark-sender": form["kind"] = form["as"]
        case "close": form["text"] = form["note"]
        case "reject-solution": form["reason"] = form["text"]
        default: break
        }
        let action = CaseOperation(named: name) { form[$0] }?.attaching(form.files)
        return ["comment", "request-info", "propose-solution"].contains(name)
            ? action?.inCopy(form) : action
    }
}
