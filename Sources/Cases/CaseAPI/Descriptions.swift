// Texts and conclusions that casectl and the desk both show.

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

extension BackupStatus {
    /// True if a drill (a test restore of the backup) has been requested or is running.
    public var isDrilling: Bool {
        drillRequestedAtMs > drill.startedAt.rawValue
            || drill.startedAt > .zero && drill.finishedAt == .zero
    }
}
