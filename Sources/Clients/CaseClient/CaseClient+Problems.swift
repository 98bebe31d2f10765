import CaseAPI

extension CaseClient {
    /// Lists the cluster's current problems. Needs a staff member's or an admin's token.
    public func problems(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Problem] {
        try await clusterStatus(options: options).problems
    }
}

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
