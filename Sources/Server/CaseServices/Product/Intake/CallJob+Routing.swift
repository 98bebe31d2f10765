import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Mail
import Primitives

/// Finds a call's agent, queue and case.
extension CallJob {
    /// The number of a customer's cases that each shard returns, live ones first.
    private static let casesMax = 20

    // MARK: Our end of the call

    /// True if both ends of the call are colleagues. A teammate who tries a queue's number is not.
    var isInternal: Bool {
        func isInside(_ party: CallParty) -> Bool {
            if case .inner = party { return true }
            return state.staff(calledBy: [party.text]) != nil
        }
        guard call.direction != .internal else { return true }
        guard queue(at: call.dialled) == nil, isInside(call.dialled) else { return false }
        return call.direction == .outbound || isInside(call.caller)
    }

    /// The agent who answers, or who calls out.
    var agent: AgentInfo? {
        var found = state.staff(calledBy: call.staffSide)
        if call.event == .answer {
            let phone = call.answering == .withheld ? call.dialled : call.answering
            let answerer = state.staff(withPhone: phone.text)
            // An outgoing call reaches a colleague's phone only by a transfer.
            found = call.direction == .outbound ? answerer ?? found : found ?? answerer
        }
        return found.flatMap { state.agentInfo($0.id) }
    }

    /// The agent who calls out, or whose own number was dialled.
    private var phoneOwner: AgentInfo? {
        guard call.direction != .outbound else { return agent }
        guard houseQueue == nil else { return nil }
        return state.staff(withPhone: call.dialled.text).flatMap { state.agentInfo($0.id) }
    }

    /// The queue that the request names, or that has our end's number.
    private var houseQueue: QueueRef? {
        job.isRoutedByAddress ? queue(at: call.house) : job.queue
    }

    /// The queue of the call's own case.
    var queue: QueueRef {
        let (house, assignee) = (houseQueue, phoneOwner)
        // An agent may call out under another team's number.
        if let house, !job.isRoutedByAddress || assignee?.teams.contains(house.team) != false {
            return house
        }
        return assignee.flatMap { state.homeQueue(of: $0.id) } ?? house ?? job.queue
    }

    private func queue(at party: CallParty) -> QueueRef? {
        state.allQueueRefs(forRecipients: [party.text], channel: .phone).first
    }

    // MARK: Transfers

    /// The number that the call has reached. A queue's number may also be the one that answers.
    var ringingNumber: CallParty {
        queue(at: call.answering) == nil ? call.dialled : call.answering
    }

    /// Returns the queue to which this later event transfers a call of `record`, if it does.
    func transferQueue(on record: CaseRecord) -> QueueRef? {
        let known = record.calls?[call.id]
        var numbers = known?.dialledNumbers ?? []
        if call.endedAt != nil, record.channel == .phone {
            numbers = record.channelInfo.filter { $0.name == "to" }.map(\.value) + numbers
        }
        // Events may go on naming an earlier number, so only a new leg returns to one.
        let isNewLeg = call.event == .newCall && !call.leg.isEmpty && call.leg != call.id
        let number = ringingNumber.text
        let isNewNumber = isNewLeg ? numbers.last != number : !numbers.contains(number)
        let mayMove = call.event == .newCall || call.event == .answer
        let dialled = mayMove && isNewNumber && !numbers.isEmpty ? queue(at: ringingNumber) : nil
        guard call.event == .answer, let known, known.answeredAt != nil, let agent,
            agent.role == .agent, agent.id != known.agent,
            !agent.teams.contains(dialled?.team ?? record.team)
        else { return dialled }
        return state.homeQueue(of: agent.id) ?? dialled
    }

    // MARK: The customer's cases

    static var latestCases: CaseQuery {
        var query = CaseQuery(scope: nil)
        (query.sort, query.limit) = (.activeFirst, casesMax)
        return query
    }

    static func newestFirst(_ pages: [CasePage]) -> [CaseRecord] {
        pages.flatMap(\.records).sorted { ($0.createdAt, $0.id) > ($1.createdAt, $1.id) }
    }

    /// Returns the latest cases of all identities in the customer's profile, newest first.
    func customersCases() async throws -> [CaseRecord] {
        guard call.customer.validNumber != nil else { return [] }
        let customer = try await context.customer(of: job.senderActor.id, cases: Self.latestCases)
        // A stranger may have typed the address into a chat, and would read what follows the call.
        return Self.newestFirst(customer.pages).filter {
            !$0.isSample && !($0.isUnverified && $0.isLiveChat)
        }
    }

    /// Returns the one live case of the call's team. Among several, a case that waits for a call
    /// back takes the call, or else each further attempt would make a case.
    func joinedCase(among cases: [CaseRecord]) async throws -> CaseID? {
        let teams = cases.filter { isOfTeam($0) }
        let live = teams.filter(\.status.isLive)
        if live.count == 1 { return live[0].id }
        if let waiting = live.first(where: \.needsCallBack) { return waiting.id }
        // A merge may have given the call back to another identity's case.
        for source in teams where source.mergedInto != nil && source.calls?.needsCallBack == true {
            guard let target = try await context.mergeTargets(of: source).last,
                target.status.isLive
            else { continue }
            let spokeAt = target.calls?.recent.compactMap(\.spokeAt).max() ?? .zero
            if spokeAt < source.calls?.current?.startedAt ?? .zero { return target.id }
        }
        return nil
    }

    /// Whether the case is with the call's team. A call to another team is about something else.
    private func isOfTeam(_ record: CaseRecord) -> Bool {
        let assignee = phoneOwner
        if let assignee, assignee.teams.contains(record.team) || record.assignee == assignee.id {
            return true
        }
        // Several teams may show one number, so an agent's call is never another team's.
        if call.direction == .outbound, assignee?.role == .agent { return false }
        // A supervisor without a team, or an unknown phone, may call about any case.
        if call.direction == .outbound, houseQueue == nil, assignee?.teams.isEmpty != false {
            return true
        }
        // A trigger may have sent this number's earlier call to another team.
        let isRepeated = record.channelInfo.contains(NamedValue("to", call.house.text))
        return record.team == queue.team || isRepeated && record.needsCallBack
    }
}
