// Texts and conclusions that casectl and the desk both show.

extension Problem {
    /// A sentence without a full stop that says what is wrong, in English and Swedish. `reason`
    /// says why.
    public var headline: (english: String, swedish: String) {
        switch kind {
        case .mailbox:
            (
                "The mailbox \(subject) has a problem",
                "Brevlådan \(subject) har ett problem"
            )
        case .relay where subject.isEmpty:
            (
                "The relay sends no email, so replies wait",
                "Reläet skickar inga mejl, så svar väntar"
            )
        case .relay:
            (
                "The mailbox \(subject) sends no email, so replies wait",
                "Brevlådan \(subject) skickar inga mejl, så svar väntar"
            )
        case .backup: ("The backup has a problem", "Säkerhetskopian har ett problem")
        case .disk:
            ("The disk of node \(node) is short of space", "Disken på nod \(node) har ont om plats")
        case .certificate:
            (
                "A certificate of node \(node) needs attention\(subject.isEmpty ? "" : " (\(subject))")",
                "Ett certifikat på nod \(node) behöver ses över\(subject.isEmpty ? "" : " (\(subject))")"
            )
        case .nodeDown: ("Node \(node) is down", "Nod \(node) är nere")
        case .queueWithoutAgents:
            ("The queue \(subject) has no agents", "Kön \(subject) har inga handläggare")
        case nil: ("There is a problem", "Det finns ett problem")
        }
    }
}

extension TestStep {
    /// The display name of this test step, in English and Swedish.
    public var words: (english: String, swedish: String) {
        switch name {
        case "signed-in": ("Signed in to the mailbox", "Inloggad i brevlådan")
        case "sent": ("Sent", "Skickat")
        case "arrived": ("Arrived", "Framme")
        case "tags":
            (
                "Takes name+tag@ addresses, so all bounces find their case",
                "Tar emot namn+tagg@, så alla studsar hittar sitt ärende"
            )
        case "no-tags":
            (
                "Takes no name+tag@ addresses, so a few bounces may miss their case",
                "Tar inte emot namn+tagg@, så enstaka studsar kan missa sitt ärende"
            )
        case "case":
            (
                "Became a case: an agent's answer will reach you",
                "Blev ett ärende: handläggarens svar når dig"
            )
        default: (name, name)
        }
    }
}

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
