import CaseClient
import CaseModel

extension ActionName {
    /// The action's word with hyphens, as it stands in the desk's URLs and in the ids of its forms.
    var slug: String { String(label.map { $0 == "_" ? "-" : $0 }) }
}

extension Case {
    /// Whether the user may perform the action now.
    func allows(_ action: ActionName) -> Bool { actions.contains(action.label) }

    /// The same for an action that a URL or a form names.
    func allows(slug: String) -> Bool {
        actions.contains(String(slug.map { $0 == "-" ? "_" : $0 }))
    }
}

extension Entry {
    /// The action that changed the status. Nil for other entries.
    var actionName: ActionName? { action.isEmpty ? nil : ActionName(label: action) }
}

extension WatchEvent {
    /// The action that made the change.
    var actionName: ActionName? { ActionName(label: action) }
}
