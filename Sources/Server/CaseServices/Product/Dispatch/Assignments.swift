import CaseAPI
import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
import NIOCore
import Primitives
import ShardRuntime

/// Runs commands that assign a case. Each first reserves capacity for one more case with the
/// coordinator, so that the new assignee's case limit is not exceeded.
struct Assignments: Sendable {
    /// The timeout for reaching the coordinator, long enough for a failover.
    static let timeoutMilliseconds: Int64 = 5_000
    /// The delay between retries while there is no coordinator.
    static let pauseMilliseconds: Int64 = 50

    let context: ServiceContext
    let coordinator: CoordinatorHost

    /// Proposes a command on a case. If the command must respect the new assignee's limit on cases,
    /// first asks the coordinator to reserve room for one more case.
    func propose(
        _ command: CaseCommand,
        scope: IdempotencyScope,
        to shard: GroupRoute<ShardMachine>,
        reply answer: @escaping @Sendable (Result<CaseReceipt, WireError>) -> Void
    ) {
        var reply = answer
        if command.isCompound {
            reply = { result in answer(result.mapError { $0.namingPart(of: command) }) }
        }
        guard command.needsCapacity, let id = command.target,
            context.system.machine.state.agentInfo(command.candidate) != nil
        else { return context.proposeCase(command, scope: scope, to: shard, reply: reply) }
        let deadline = NIODeadline.now() + .milliseconds(Self.timeoutMilliseconds)
        reserve(id, command, scope, shard, by: deadline, reply)
    }

    private func reserve(
        _ id: CaseID,
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        by deadline: NIODeadline,
        _ reply: @escaping @Sendable (Result<CaseReceipt, WireError>) -> Void
    ) {
        let assignee = command.assignment?.assignee?.id
        let question = CoordinatorQuestion.capacity(command.candidate, id, from: assignee)
        ask(question, by: deadline) { (result: Result<AssignmentContext, WireError>) in
            switch result {
            case .failure(let error): reply(.failure(error))
            case .success(let facts):
                var command = command
                command.assignment = command.assignment ?? AssignmentContext()
                command.assignment?.capacity = facts.capacity
                command.assignment?.assignee = facts.assignee
                execute(id, command, scope, shard, by: deadline, reply)
            }
        }
    }

    private func execute(
        _ id: CaseID,
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        by deadline: NIODeadline,
        _ reply: @escaping @Sendable (Result<CaseReceipt, WireError>) -> Void
    ) {
        context.propose(.onCase(command, scope), to: shard) { result in
            switch result {
            case .success(.success(let receipt)):
                giveBack(command, wasAccepted: true)
                reply(.success(receipt))
            case .success(.failure(.staleEpoch)) where deadline > .now():
                // The reservation is no longer valid: either it was cancelled or another node
                // became coordinator. Make a new reservation.
                giveBack(command, wasAccepted: false)
                let pause = TimeAmount.milliseconds(Self.pauseMilliseconds)
                context.system.replica.eventLoop.scheduleTask(in: pause) {
                    reserve(id, command, scope, shard, by: deadline, reply)
                }
            case .success(.failure(let refusal)):
                giveBack(command, wasAccepted: false)
                reply(.failure(WireError(refusal)))
            case .failure(let error):
                // It is unknown whether the command was applied. Do not release the agent's
                // reserved capacity here; the coordinator determines the outcome by itself.
                reply(.failure(error))
            }
        }
    }

    private func giveBack(_ command: CaseCommand, wasAccepted: Bool) {
        guard case .reserved(let reservation) = command.assignment?.capacity else { return }
        let question = CoordinatorQuestion.used(reservation, wasAccepted: wasAccepted)
        coordinator.ask(question) { _ in }
    }

    /// Fetches the dispatcher's status: each agent's case count, and the waiting cases.
    func dispatchStatus(
        by deadline: NIODeadline = .now() + .milliseconds(timeoutMilliseconds),
        _ reply: @escaping @Sendable (Result<DispatchStatus, WireError>) -> Void
    ) {
        ask(.status, by: deadline, reply)
    }

    /// Tells the coordinator that `reader` is viewing a case, and returns the other viewers.
    func viewers(
        _ reader: UserID,
        at id: CaseID,
        _ reply: @escaping @Sendable (Result<ViewerNames, WireError>) -> Void
    ) {
        ask(.view(reader, id), by: .now(), reply)
    }

    private func ask<Answer: ProtoMessage & Sendable>(
        _ question: CoordinatorQuestion,
        by deadline: NIODeadline,
        _ reply: @escaping @Sendable (Result<Answer, WireError>) -> Void
    ) {
        coordinator.ask(question) { result in
            switch result {
            case .success(let bytes):
                do {
                    reply(.success(try Answer(decoding: bytes, from: .response)))
                } catch {
                    reply(.failure(.storage))
                }
            case .failure where deadline > .now():
                let pause = TimeAmount.milliseconds(Self.pauseMilliseconds)
                context.system.replica.eventLoop.scheduleTask(in: pause) {
                    ask(question, by: deadline, reply)
                }
            case .failure(let failure): reply(.failure(context.wireError(failure)))
            }
        }
    }
}
