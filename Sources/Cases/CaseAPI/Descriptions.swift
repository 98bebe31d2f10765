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

extension BackupStatus {
    /// True if a drill (a test restore of the backup) has been requested or is running.
    public var isDrilling: Bool {
        drillRequestedAtMs > drill.startedAt.rawValue
            || drill.startedAt > .zero && drill.finishedAt == .zero
    }
}
