import CaseAPI

extension LinkKind? {
    /// The phrase shown before the linked case's ID: `follows`, `see also` or `goes on in`.
    public var words: String {
        switch self {
        case .followUpOf: "follows"
        case .followedUpBy: "goes on in"
        default: "see also"
        }
    }
}
