import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseStore
import HistoryChecker
import NIOCore
import Primitives
import ReplicaStore

/// Sends client requests to nodes and retries until a node responds.
extension SimulatedClient {
    /// A node's response to an operation.
    enum Reply {
        case result(ShardResult)
        case seen(CaseView?)
        case failed(ReplicaFailure)
    }

    /// A request to a node.
    protocol Question {
        /// `time` is the client's timeout, in microseconds.
        func ask(_ server: NodeProcess, within time: Int64, _ reply: @escaping (Reply) -> Void)
    }

    struct Proposal: Question {
        let shard: ShardID
        let command: ShardCommand

        func ask(_ server: NodeProcess, within time: Int64, _ reply: @escaping (Reply) -> Void) {
            let time = TimeAmount.microseconds(time)
            // The node has not joined a cluster yet.
            guard !server.shards.isEmpty else { return }
            server.shards[Int(shard.rawValue)].ask(command, within: time) { outcome in
                switch outcome {
                case .success(let result): reply(.result(result))
                case .failure(let failure): reply(.failed(failure))
                }
            }
        }
    }

    struct CaseRead: Question {
        let id: CaseID

        func ask(_ server: NodeProcess, within time: Int64, _ reply: @escaping (Reply) -> Void) {
            guard !server.shards.isEmpty else { return }
            let shard = server.shards[Int(id.shard.rawValue)]
            let reply = OneThread(reply)
            shard.grantRead { [id] index in
                let store = shard.local?.machine.machine.store
                guard let found = store?.busyCase(id, through: index) else { return false }
                server.world.coverage[.readFromMemory] += 1
                reply.value(.seen(CaseView(found)))
                return true
            } _: { grant in
                if let failure = grant.failure {
                    server.world.coverage[.readFailed] += 1
                    return reply.value(.failed(failure))
                }
                if !shard.isLeader { server.world.coverage[.readElsewhere] += 1 }
                // Delay the read briefly to simulate the switch to a reader thread.
                server.plan(after: server.loopTime()) {
                    guard let machine = shard.local?.machine.machine else { return }
                    let record = server.onStore { () throws(StoreError) in
                        try machine.read { reader throws(StoreError) in try reader.record(id) }
                    }
                    if let record { reply.value(.seen(record.map { CaseView($0) })) }
                }
            }
        }
    }

    /// Reads a case from one node's local store, which may be stale.
    func readStale(_ id: CaseID, at home: NodeID) {
        world.plan(after: 0) { [self] in
            defer { rest() }
            guard let server = world.node(home)?.process, server.pausedUntil <= world.now
            else { return }
            server.readStale(id)
        }
    }

    /// Asks the coordinator to reserve one of an agent's case slots. Passes nil to `done` if no
    /// result is available.
    func reserve(
        for agent: UserID,
        _ id: CaseID,
        _ done: @escaping (Capacity?) -> Void
    ) {
        var isOver = false
        func end(_ room: Capacity?) {
            guard !isOver else { return }
            isOver = true
            done(room)
        }
        world.plan(after: attemptTime()) { end(nil) }
        askCoordinator(.capacity(agent, id)) { [self] answer in
            guard let answer else { return end(nil) }
            do {
                let facts = try AssignmentContext(decoding: answer)
                if facts.capacity != nil { world.coverage[.capacityReserved] += 1 }
                end(facts.capacity)
            } catch {
                world.fail("the answer to a reservation does not decode: \(error)")
            }
        }
    }

    /// Tells the coordinator whether the case slot that it reserved for an agent was actually used.
    func giveBack(_ reservation: Reservation, _ result: ShardResult) {
        let wasAccepted = if case .accepted = result { true } else { false }
        askCoordinator(.used(reservation, wasAccepted: wasAccepted)) { _ in }
    }

    /// Sends a request to the coordinator through a random node.
    private func askCoordinator(
        _ question: CoordinatorQuestion,
        _ reply: @escaping ([UInt8]?) -> Void
    ) {
        world.call(
            from: endpoint,
            to: world.pick(world.nodes).id,
            by: nil,
            { server, answer in
                let answer = OneThread(answer)
                server.coordinator?.ask(question) { result in
                    if case .success(let bytes) = result {
                        answer.value(bytes)
                    } else {
                        answer.value(nil)
                    }
                }
            },
            reply
        )
    }

    func attempt(
        _ shard: ShardID,
        until deadline: Int64,
        _ command: ShardCommand,
        _ done: @escaping (Reply) -> Void
    ) {
        ask(shard, until: deadline, Proposal(shard: shard, command: command), done)
    }

    /// Retries a request until it gets a response or `deadline` passes. A command keeps its
    /// idempotency key across attempts.
    func ask(
        _ shard: ShardID,
        until deadline: Int64,
        _ question: any Question,
        isRetry: Bool = false,
        _ done: @escaping (Reply) -> Void
    ) {
        guard world.now < deadline else { return done(.failed(.outcomeUnknown)) }
        if isRetry { world.coverage[.retriedByKey] += 1 }
        // A read may go to any node.
        let isAnywhere = question is CaseRead && world.chance(world.options.readAnywherePercent)
        let target =
            (world.isHealing ? nil : home)
            ?? (isAnywhere ? nil : leaders[shard]) ?? world.pick(world.nodes).id
        var isOver = false
        func again(after pause: Int64, _ leader: NodeID?) {
            guard !isOver else { return }
            isOver = true
            leaders[shard] = leader
            world.plan(after: pause) { [self] in
                ask(shard, until: deadline, question, isRetry: true, done)
            }
        }
        let timeout = attemptTime()
        world.plan(after: timeout) { again(after: 0, nil) }
        world.call(
            from: endpoint,
            to: target,
            by: nil,
            { server, answer in question.ask(server, within: timeout, answer) },
            { (reply: Reply) in
                guard !isOver else { return }
                switch reply {
                case .failed(.notLeader(let leader)): again(after: 20_000, leader)
                case .failed: again(after: 100_000, nil)
                case .result, .seen:
                    isOver = true
                    done(reply)
                }
            }
        )
    }
}
