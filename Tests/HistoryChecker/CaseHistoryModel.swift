import CaseModel
import ClusterPrimitives

/// What is asked of one case.
package enum CaseInput: Sendable {
    /// A command, under a key of its own.
    case command(CaseCommand)
    /// Look at the case.
    case read
    /// The coordinator closes it, because nobody answered.
    case closeByTimer
    /// The coordinator ends its parking.
    case resumeByTimer
    /// The coordinator reminds its customer.
    case reminded
    /// Nothing came that it was waiting for.
    case noAnswer
    /// It is urgent, and calls for help.
    case calledForHelp
    /// The coordinator archives it.
    case archive
    /// The coordinator offers it to somebody.
    case offered(PrincipalID)
    /// Nobody accepted the offer in time.
    case offerEnded
    /// Its owner is not there, or has left the directory.
    case released
    /// An answer has reached the customer by mail.
    case delivered
    /// It has not, and won't.
    case deliveryFailed
    /// Somebody left the directory: what they have in hand is released.
    case ownerGone(PrincipalID)
    /// Somebody is back in the directory.
    case ownerBack(PrincipalID)
}

/// What is answered.
package enum CaseOutput: Hashable, Sendable {
    /// Carried out.
    case accepted(version: UInt64, status: CaseStatus, owner: PrincipalID?)
    /// Refused by rule.
    case refused(CaseRefusal)
    /// What a read saw; nil: no such case.
    case seen(CaseView?)
}

/// What a read of a case shows.
package struct CaseView: Hashable, Sendable {
    /// Counts accepted commands.
    package var version: UInt64
    /// Where it stands.
    package var status: CaseStatus
    /// Who has it.
    package var owner: PrincipalID?
    /// What it is about.
    package var title: String
    /// How many entries its history has.
    package var entryCount: UInt64

    /// Puts a view together.
    package init(
        version: UInt64,
        status: CaseStatus,
        owner: PrincipalID?,
        title: String,
        entryCount: UInt64
    ) {
        self.version = version
        self.status = status
        self.owner = owner
        self.title = title
        self.entryCount = entryCount
    }

    /// Of a record.
    package init(_ record: CaseRecord) {
        version = record.version
        status = record.status
        owner = record.owner
        title = record.title
        entryCount = record.entryCount
    }
}

/// One case, used by one client at a time.
///
/// The rules are `CaseMachine`'s, which has tests of its own against a page written by hand; what is
/// checked here is that replication keeps them. Time has no part in it: whether a timer acted too early
/// is asked elsewhere, so here it may act whenever the case's status allows it.
package struct CaseHistoryModel: SequentialModel {
    /// A case, and what its shard knows of owners.
    package struct State: Hashable, Sendable {
        /// Nil before the case is made.
        var record: CaseRecord?
        /// Who has left the directory, sorted.
        var gone: [PrincipalID] = []
    }

    /// The present, always.
    private static let now = Timestamp(millisecondsSince1970: 1_750_000_000_000)
    private static let system = Actor(id: PrincipalID("system"), role: .system)
    private let id: CaseID
    private let service: [QueueID: QueueService]

    private static func report(_ failure: String, isAnswer: Bool = true) -> DeliveryReport {
        DeliveryReport(
            entry: .max,
            recipient: "somebody",
            failure: failure,
            isAwaited: true,
            isAnswer: isAnswer
        )
    }

    /// Of the case with this id.
    package init(_ id: CaseID, service: [QueueID: QueueService] = [:]) {
        self.id = id
        self.service = service
    }

    /// Before the case is made.
    package var initial: State { State() }

    /// The case after it, if it can be.
    package func next(_ state: State, _ input: CaseInput, _ output: CaseOutput?) -> State? {
        switch input {
        case .read:
            guard let output else { return state }
            return output == .seen(state.record.map { CaseView($0) }) ? state : nil
        case .command(let command): return step(state, command, output)
        case .closeByTimer:
            return byTimer(state, .closeByTimer(asOf: .distantFuture), output)
        case .resumeByTimer: return byTimer(state, .resume, output)
        case .reminded: return byTimer(state, .remind, output)
        case .noAnswer: return byTimer(state, .noAnswer, output)
        case .calledForHelp: return byTimer(state, .callForHelp(.urgent), output)
        case .archive:
            return byTimer(state, .archive(boundary: .distantFuture), output)
        case .offered(let agent):
            let teams = state.record.map { [$0.team] } ?? []
            let facts = AgentFacts(id: agent, role: .agent, teams: teams)
            return byTimer(state, .assign(facts), output)
        case .offerEnded: return byTimer(state, .decline(reason: ""), output)
        case .released: return byTimer(state, .release(note: "gone"), output)
        case .delivered: return byTimer(state, .delivered(Self.report("")), output)
        case .deliveryFailed:
            // Which mail it was, the history doesn't say: an answer that is missed, or another one.
            return byTimer(state, .deliveryFailed(Self.report("no")), output)
                ?? byTimer(state, .deliveryFailed(Self.report("no", isAnswer: false)), output)
        case .ownerGone(let owner):
            var next = state
            if !next.gone.contains(owner) {
                next.gone = (next.gone + [owner]).sorted { $0.rawValue < $1.rawValue }
            }
            guard state.record?.owner == owner else { return next }
            return byTimer(next, .release(note: "gone"), nil) ?? next
        case .ownerBack(let owner):
            var next = state
            next.gone.removeAll { $0 == owner }
            return next
        }
    }

    /// What the rules refuse a command with in a state; nil if they don't, and for what is no command.
    package func refusal(_ state: State, _ input: CaseInput) -> CaseRefusal? {
        guard case .command(let command) = input else { return nil }
        let facts = facts(of: state, command)
        switch CaseMachine.step(state.record, command, at: Self.now, facts: facts, newID: id) {
        case .success: return nil
        case .failure(let refusal): return refusal
        }
    }

    /// Reads and refusals.
    package func isIdle(_ input: CaseInput, _ output: CaseOutput) -> Bool {
        if case .accepted = output { false } else { true }
    }

    private func byTimer(
        _ state: State,
        _ action: CaseAction,
        _ output: CaseOutput?
    ) -> State? {
        guard let record = state.record else { return nil }
        let command = CaseCommand(
            actor: Self.system,
            target: id,
            action: action,
            salt: [UInt8](repeating: 0, count: CaseLimits.saltBytes),
            mail: record.silence.flatMap { silence in
                silence.mailDomain.isEmpty
                    ? nil : MailFacts(domain: silence.mailDomain, incarnation: 1)
            },
            assignment: AssignmentFacts(offerTime: .seconds(1))
        )
        let facts = facts(of: state, command)
        // Timers are due at the end of time; the times that follow from a delivery need a future to lie in.
        let isReport = [.delivered, .deliveryFailed].contains(action.name)
        let at = isReport ? Self.now : .distantFuture
        switch CaseMachine.step(record, command, at: at, facts: facts) {
        case .success(let step):
            guard output == nil || output == answer(step.receipt) else { return nil }
            return State(record: timeless(step.record), gone: state.gone)
        case .failure: return nil
        }
    }

    private func answer(_ receipt: CaseReceipt) -> CaseOutput {
        .accepted(version: receipt.version, status: receipt.status, owner: receipt.owner)
    }

    private func facts(of state: State, _ command: CaseCommand) -> ShardFacts {
        let owner = state.record?.owner ?? state.record?.moved?.owner
        return ShardFacts(
            ownerIsGone: owner.map { state.gone.contains($0) } ?? false,
            candidateIsGone: state.gone.contains(command.candidate),
            service: service,
            // Later versions only make a timer act less often, and the model lets timers act or not.
            version: .first
        )
    }

    private func step(_ state: State, _ command: CaseCommand, _ output: CaseOutput?) -> State? {
        // A matter of time: the clock was past the instant that the client named.
        if case .refused(.invalid("until", _)) = output { return state }
        // The same: whoever moved it has had their ten minutes.
        if case .refused(.notOwner(.takeBack)) = output { return state }
        let facts = facts(of: state, command)
        switch CaseMachine.step(state.record, command, at: Self.now, facts: facts, newID: id) {
        case .success(let step):
            guard output == nil || output == answer(step.receipt) else { return nil }
            return State(record: timeless(step.record), gone: state.gone)
        case .failure(let refusal):
            return output == nil || output == .refused(refusal) ? state : nil
        }
    }

    /// Without times, and without the audit's head, which names the order in a way that no rule reads.
    private func timeless(_ record: CaseRecord) -> CaseRecord {
        var record = record
        record.auditHead = .zero
        record.createdAt = Self.now
        record.updatedAt = Self.now
        record.queuedAt = Self.now
        if record.resolvedAt != nil { record.resolvedAt = Self.now }
        if record.dueAt != nil { record.dueAt = Self.now }
        record.silence?.since = Self.now
        if record.silence?.remindAt != nil { record.silence?.remindAt = Self.now }
        record.answeredSolution?.at = Self.now
        if record.closesNotBefore != nil { record.closesNotBefore = Self.now }
        record.deletion?.at = Self.now
        for place in record.helpCalls.indices { record.helpCalls[place].since = Self.now }
        record.moved?.at = Self.now
        record.moved?.queuedAt = Self.now
        if record.moved?.dueAt != nil { record.moved?.dueAt = Self.now }
        record.moved?.silence?.since = Self.now
        if record.moved?.silence?.remindAt != nil { record.moved?.silence?.remindAt = Self.now }
        if record.lastWordAt != nil { record.lastWordAt = Self.now }
        if record.closedAt != nil { record.closedAt = Self.now }
        if record.archivedAt != nil { record.archivedAt = Self.now }
        if record.firstResponseAt != nil { record.firstResponseAt = Self.now }
        record.ownedSince = nil
        record.backSince = nil
        record.waitsSince = nil
        record.workedOnSince = nil
        record.workTime = .seconds(0)
        return record
    }
}
