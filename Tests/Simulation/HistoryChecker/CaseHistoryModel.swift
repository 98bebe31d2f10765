import CaseModel
import Primitives

/// An operation on one case.
package enum CaseInput: Sendable {
    /// A command with a unique idempotency key.
    case command(CaseCommand)
    /// A client reads the case.
    case read
    /// The coordinator closes the case because the customer did not reply.
    case closeByTimer
    /// The coordinator resumes the parked case.
    case resumeByTimer
    /// The coordinator reminds the customer.
    case reminded
    /// The time that the customer has to reply runs out.
    case noAnswer
    /// The system alerts supervisors because the case is urgent.
    case calledForHelp
    /// The coordinator archives the case.
    case archive
    /// The coordinator offers the case to an agent.
    case offered(UserID)
    /// An agent does not accept an offered case in time.
    case offerEnded
    /// The case is released because its assignee is absent or was removed from the directory.
    case released
    /// A reply was delivered to the customer by email.
    case delivered
    /// The delivery of an email failed permanently.
    case deliveryFailed
    /// An agent was removed from the directory, which releases their cases.
    case assigneeGone(UserID)
    /// An agent was added to the directory again.
    case assigneeBack(UserID)
}

/// The result of an operation on a case.
package enum CaseOutput: Hashable, Sendable {
    /// The command was executed.
    case accepted(version: UInt64, status: CaseStatus, assignee: UserID?)
    /// A business rule rejected the command.
    case refused(CaseRefusal)
    /// The result of a read. Nil means that the case does not exist.
    case seen(CaseView?)
}

/// The fields of a case that a read returns.
package struct CaseView: Hashable, Sendable {
    /// The number of accepted commands.
    package var version: UInt64
    package var status: CaseStatus
    package var assignee: UserID?
    package var title: String
    /// The number of entries in the case's history.
    package var entryCount: UInt64

    package init(
        version: UInt64,
        status: CaseStatus,
        assignee: UserID?,
        title: String,
        entryCount: UInt64
    ) {
        self.version = version
        self.status = status
        self.assignee = assignee
        self.title = title
        self.entryCount = entryCount
    }

    package init(_ record: CaseRecord) {
        version = record.version
        status = record.status
        assignee = record.assignee
        title = record.title
        entryCount = record.entryCount
    }
}

/// The sequential model of one case.
///
/// It uses the rules of `CaseMachine`, which is tested separately against a hand-written
/// specification. This model checks that replication preserves those rules. It ignores time: a
/// timer may fire whenever the case's status allows it. Other checks detect early timers.
package struct CaseHistoryModel: SequentialModel {
    /// A case, and its shard's list of the agents who were removed from the directory.
    package struct State: Hashable, Sendable {
        /// Nil until the case is created.
        var record: CaseRecord?
        /// The users removed from the directory, sorted.
        var gone: [UserID] = []
    }

    /// The fixed time that the model uses as the current time.
    private static let now = Timestamp(millisecondsSince1970: 1_750_000_000_000)
    private static let system = Actor(id: UserID("system"), role: .system)
    private let id: CaseID
    private let service: [QueueID: QueueService]
    /// The state before the case is created.
    package let initial: State

    private static func report(_ failure: String, isAnswer: Bool = true) -> DeliveryReport {
        DeliveryReport(
            entry: .max,
            recipient: "somebody",
            failure: failure,
            isAwaited: true,
            isAnswer: isAnswer
        )
    }

    package init(_ id: CaseID, service: [QueueID: QueueService] = [:]) {
        self.id = id
        self.service = service
        initial = State()
    }

    /// Returns the state after the operation, or nil if its output is impossible in `state`.
    package func next(_ state: State, _ input: CaseInput, _ output: CaseOutput?) -> State? {
        switch input {
        case .read:
            guard let output else { return state }
            return output == .seen(state.record.map { CaseView($0) }) ? state : nil
        case .command(let command):
            // A reply that bounces in the Trash makes the restored case active. The recorded
            // operation does not say whether the email was a reply, so try both possibilities.
            var withoutBounce = state
            withoutBounce.record?.waitsSince = nil
            return step(state, command, output)
                ?? (command.action.name == .restore ? step(withoutBounce, command, output) : nil)
        case .closeByTimer:
            return byTimer(state, .closeByTimer(asOf: .distantFuture), output)
        case .resumeByTimer: return byTimer(state, .resume, output)
        case .reminded: return byTimer(state, .remind, output)
        case .noAnswer: return byTimer(state, .noReply, output)
        case .calledForHelp: return byTimer(state, .supervisorAlert(.urgent), output)
        case .archive:
            return byTimer(state, .archive(boundary: .distantFuture), output)
        case .offered(let agent):
            let teams = state.record.map { [$0.team] } ?? []
            let facts = AgentInfo(id: agent, role: .agent, teams: teams)
            return byTimer(state, .assign(facts), output)
        case .offerEnded: return byTimer(state, .decline(reason: ""), output)
        case .released: return byTimer(state, .release(note: "gone"), output)
        case .delivered: return byTimer(state, .delivered(Self.report("")), output)
        case .deliveryFailed:
            // The recorded operation does not say whether the undelivered email was a staff reply,
            // so try both possibilities.
            return byTimer(state, .deliveryFailed(Self.report("no")), output)
                ?? byTimer(state, .deliveryFailed(Self.report("no", isAnswer: false)), output)
        case .assigneeGone(let assignee):
            var next = state
            if !next.gone.contains(assignee) {
                next.gone = (next.gone + [assignee]).sorted { $0.rawValue < $1.rawValue }
            }
            guard state.record?.assignee == assignee else { return next }
            return byTimer(next, .release(note: "gone"), nil) ?? next
        case .assigneeBack(let assignee):
            var next = state
            next.gone.removeAll { $0 == assignee }
            return next
        }
    }

    /// Returns the reason why the rules refuse a command in `state`. Returns nil if they accept it
    /// or `input` is not a command.
    package func refusal(_ state: State, _ input: CaseInput) -> CaseRefusal? {
        guard case .command(let command) = input else { return nil }
        let facts = facts(of: state, command)
        switch CaseMachine.step(state.record, command, at: Self.now, facts: facts, newID: id) {
        case .success, .failure(.unchanged): return nil
        case .failure(let refusal): return refusal
        }
    }

    /// Returns true for reads and refusals, which change nothing.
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
            mail: record.noReply.flatMap { noReply in
                noReply.mailDomain.isEmpty
                    ? nil : MailContext(domain: noReply.mailDomain, incarnation: 1)
            },
            assignment: AssignmentContext(acceptTimeout: .seconds(1))
        )
        let facts = facts(of: state, command)
        // Apply timer commands at `distantFuture`, so that they are always due. Apply email
        // delivery reports at `now` instead. A report starts a new timer, which would never become
        // due if it started at `distantFuture`.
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
        .accepted(version: receipt.version, status: receipt.status, assignee: receipt.assignee)
    }

    private func facts(of state: State, _ command: CaseCommand) -> ShardContext {
        let assignee = state.record?.assignee ?? state.record?.moved?.assignee
        return ShardContext(
            assigneeIsGone: assignee.map { state.gone.contains($0) } ?? false,
            candidateIsGone: state.gone.contains(command.candidate),
            service: service
        )
    }

    private func step(_ state: State, _ command: CaseCommand, _ output: CaseOutput?) -> State? {
        // The server refused the command because its `until` time had already passed. The model
        // ignores time, so it always allows this refusal.
        if case .refused(.invalid("until", _)) = output { return state }
        // A move to another queue can be undone for only ten minutes. The model ignores time, so it
        // always allows this refusal.
        if case .refused(.notAssignee(.undoTransfer)) = output { return state }
        let facts = facts(of: state, command)
        switch CaseMachine.step(state.record, command, at: Self.now, facts: facts, newID: id) {
        case .success(let step):
            guard output == nil || output == answer(step.receipt) else { return nil }
            return State(record: timeless(step.record), gone: state.gone)
        case .failure(.unchanged):
            let expected = state.record.map { answer($0.unchangedReceipt(at: Self.now)) }
            return output == nil || output == expected ? state : nil
        case .failure(let refusal):
            return output == nil || output == .refused(refusal) ? state : nil
        }
    }

    /// Normalizes timestamps and the audit hash, so that equivalent states compare equal. The hash
    /// depends on the order of operations, but no rule reads it.
    private func timeless(_ record: CaseRecord) -> CaseRecord {
        var record = record
        record.auditHead = .zero
        record.createdAt = Self.now
        record.updatedAt = Self.now
        record.queuedAt = Self.now
        if record.resolvedAt != nil { record.resolvedAt = Self.now }
        if record.nextTimerAt != nil { record.nextTimerAt = Self.now }
        record.noReply?.since = Self.now
        if record.noReply?.remindAt != nil { record.noReply?.remindAt = Self.now }
        record.deletion?.at = Self.now
        record.merge?.at = Self.now
        record.merge?.waitsSince = nil
        for position in record.alerts.indices { record.alerts[position].since = Self.now }
        record.moved?.at = Self.now
        record.moved?.queuedAt = Self.now
        if record.moved?.dueAt != nil { record.moved?.dueAt = Self.now }
        record.moved?.noReply?.since = Self.now
        if record.moved?.noReply?.remindAt != nil { record.moved?.noReply?.remindAt = Self.now }
        if record.lastWordAt != nil { record.lastWordAt = Self.now }
        if record.closedAt != nil { record.closedAt = Self.now }
        if record.archivedAt != nil { record.archivedAt = Self.now }
        if record.firstResponseAt != nil { record.firstResponseAt = Self.now }
        record.assignedSince = nil
        record.backSince = nil
        record.waitsSince = record.deletion == nil ? nil : record.waitsSince.map { _ in Self.now }
        record.workedOnSince = nil
        record.standInDueAt = nil
        record.backlogSince = nil
        record.statusSince = Self.now
        record.noReply?.remindedAt = nil
        record.moved?.noReply?.remindedAt = nil
        record.workTime = .seconds(0)
        return record
    }
}
