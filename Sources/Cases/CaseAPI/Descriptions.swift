import Primitives

// Texts and conclusions that casectl and the desk both show.

extension LinkKind? {
    /// The phrase shown before the linked case's ID, such as `follows` or `see also`.
    public var words: String {
        switch self {
        case .followUpOf: "follows"
        case .followedUpBy: "goes on in"
        case .mergedInto: "merged into"
        case .mergedFrom: "merged from"
        default: "see also"
        }
    }
}

extension Case {
    /// The case that this one is merged into, if any. Staff only.
    public var mergedInto: CaseID? { links.first { $0.kind == .mergedInto }?.id }

    /// The cases that were merged into this one, if their own `mergedInto` confirms it. Staff only.
    public var mergedFrom: [CaseID] { links.filter { $0.kind == .mergedFrom }.map(\.id) }
}
