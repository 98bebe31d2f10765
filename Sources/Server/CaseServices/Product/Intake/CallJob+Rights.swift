import CaseAPI
import CaseDirectory
import CaseModel
import Primitives

/// Keeps a call from opening a case to another team. Any agent may add a number to any profile, and
/// could then call from it.
extension CallJob {
    /// Returns the report without the agent and the queue that must not get the case.
    func limiting(_ report: CallReport, on record: CaseRecord) async throws -> CallReport {
        let answerer = report.agent.flatMap { $0.role == .agent ? state.actor($0.id) : nil }
        let isOutsider = answerer.map { !CaseMachine.maySee($0, record) } ?? false
        let leavesTeam = report.queue.map { $0.team != record.team } ?? false
        guard isOutsider || leavesTeam else { return report }
        if try await mayLeaveTeam(record) { return report }
        var limited = report
        if isOutsider { limited.agent = nil }
        if leavesTeam { limited.queue = nil }
        return limited
    }

    /// True if the case is the call's or the number's own, or if somebody who may read it has tied
    /// the number to its customer.
    private func mayLeaveTeam(_ record: CaseRecord) async throws -> Bool {
        if let calls = record.calls, !calls.titles.plain.isEmpty, calls.recent.first?.id == call.id
        {
            return true
        }
        let number = call.customer.validNumber ?? ""
        if record.channel == .phone, record.requester.phone == number { return true }
        guard !number.isEmpty else { return false }
        let callers = context.requesters(of: [job.senderActor.id])
        if callers.contains(record.requester.identity) { return true }
        let assignees = context.requesters(of: [record.requester.identity])
        guard let profile = try await context.customer(of: job.senderActor.id).profile,
            let caller = profile.identities.firstIndex(where: { callers.contains($0) }),
            let assignee = profile.identities.firstIndex(where: { assignees.contains($0) })
        else { return false }
        // The later of the two identities has made the tie.
        let later = profile.identities[max(caller, assignee)]
        guard let author = profile.author(of: later).flatMap({ state.actor($0) }) else {
            return false
        }
        return CaseMachine.maySee(author, record) || wasWithTeam(of: author, record)
    }

    /// True if an earlier transfer of this call has taken the case from a team of `author`.
    private func wasWithTeam(of author: Actor, _ record: CaseRecord) -> Bool {
        guard let worker = record.firstWorker else { return false }
        if worker == author.id { return true }
        guard let first = record.calls?[call.id]?.dialledNumbers.first,
            let team = state.queueRef(forRecipients: [first], channel: .phone)?.team
        else { return false }
        return author.teams.contains(team) && state.actor(worker)?.teams.contains(team) == true
    }
}

extension ProfileRecord {
    /// The member of staff who has added the identity. Nil for the one with which the profile began.
    fileprivate func author(of identity: UserID) -> UserID? {
        let fields = [ProfileEvent.Subject.identity.rawValue, ProfileEvent.Subject.merge.rawValue]
        return history.last { fields.contains($0.field) && $0.to == identity.rawValue }?.by
    }
}
