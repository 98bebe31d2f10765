import CaseModel
import CaseStore
import NIOCore
import Primitives
import ReplicaStore

/// A client's command, on a node that performs the server's steps for merges: `CaseMerger`, and
/// `MergedReplyRoute` for a customer whose case has refused their reply.
///
/// A step that fails ends the call, and the client repeats it with the same key, perhaps on another
/// node and while the first one still works on it.
struct MergeCall: SimulatedClient.Question {
    let command: CaseCommand
    let scope: IdempotencyScope

    func ask(
        _ server: NodeProcess,
        within time: Int64,
        _ reply: @escaping (SimulatedClient.Reply) -> Void
    ) {
        guard !server.shards.isEmpty else { return }
        let steps = Steps(server: server, time: time, reply: reply)
        if let merger = CaseMerger(command, scope) { return steps.run(merger) }
        steps.propose(command, scope) { outcome in
            guard case .failure(.wrongStatus) = outcome, command.actor.role == .requester else {
                return steps.finish(outcome)
            }
            steps.run(MergedReplyRoute(command, scope), refused: outcome)
        }
    }
}

private struct Steps {
    typealias Outcome = CaseMerger.Outcome

    let server: NodeProcess
    /// The timeout of each step, in microseconds.
    let time: Int64
    let reply: (SimulatedClient.Reply) -> Void

    private var world: World { server.world }

    func run(_ merger: CaseMerger) {
        var merger = merger
        switch merger.next {
        case .read(let id):
            record(id) {
                merger.read($0)
                run(merger)
            }
        case .propose(let command, let scope):
            propose(command, scope) { outcome in
                if case .merge(let order) = command.action, order.version > 0,
                    case .failure(.overtaken) = outcome
                {
                    world.coverage[.mergeOvertaken] += 1
                }
                merger.applied(outcome)
                guard case .success = outcome,
                    [.receiveMerge, .undoMerge].contains(command.action.name)
                else { return run(merger) }
                betweenWrites { run(merger) }
            }
        case .done(let outcome): finish(outcome)
        }
    }

    func run(_ comment: MergedReplyRoute, refused: Outcome) {
        var comment = comment
        switch comment.next {
        case .read(let id):
            record(id) {
                comment.read($0)
                run(comment, refused: refused)
            }
        case .recall(let key, let id):
            read(id.shard) { reader throws(StoreError) in
                try reader.keyResult(key, byIntake: true)
            } _: { found in
                if case .remembered(let result) = found {
                    comment.recalled(outcome(result))
                } else {
                    comment.recalled(nil)
                }
                run(comment, refused: refused)
            }
        case .propose(let command, let scope):
            propose(command, scope) {
                comment.applied($0)
                run(comment, refused: refused)
            }
        case .done(let outcome): finish(outcome ?? refused)
        }
    }

    func propose(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ done: @escaping (Outcome) -> Void
    ) {
        guard let id = command.target else { return world.fail("a merge's step has no case") }
        func propose(_ command: CaseCommand) {
            let proposal = SimulatedClient.Proposal(
                shard: id.shard,
                command: .onCase(command, scope)
            )
            proposal.ask(server, within: time) { answer in
                guard case .result(let result) = answer else { return reply(answer) }
                done(outcome(result))
            }
        }
        guard let plant = world.options.plantedFault else { return propose(command) }
        record(id) { record in propose(record.map { plant(command, $0) } ?? command) }
    }

    func finish(_ outcome: Outcome) {
        switch outcome {
        case .success(let receipt): reply(.result(.accepted(receipt)))
        case .failure(let refusal): reply(.result(.refused(refusal)))
        }
    }

    /// Sometimes delays or ends the call between its two writes, which random faults would seldom
    /// hit. The node crashes there only in a world whose nodes crash.
    private func betweenWrites(_ goOn: @escaping () -> Void) {
        let crashes = world.options.crashEvery > 0 && !world.options.hasWrongClockAlone
        switch world.isHealing ? 99 : world.draw(0...99) {
        case 0..<10 where crashes:
            server.plan(after: 0) {
                world.coverage[.crashDuringMerge] += 1
                if world.chance(50) {
                    world.killed(server.node)
                } else {
                    world.powerWent(server.node)
                }
            }
        case 0..<20: reply(.failed(.outcomeUnknown))
        case 20..<60: server.plan(after: world.draw(0...400_000), goOn)
        default: goOn()
        }
    }

    private func outcome(_ result: ShardResult) -> Outcome {
        switch result {
        case .accepted(let receipt): .success(receipt)
        case .refused(let refusal): .failure(refusal)
        default: preconditionFailure("a case command is answered with \(result)")
        }
    }

    private func record(_ id: CaseID, _ done: @escaping (CaseRecord?) -> Void) {
        read(id.shard, { reader throws(StoreError) in try reader.record(id) }, done)
    }

    /// Reads a shard linearizably: here, or on another node if this one has no replica of it.
    private func read<Value>(
        _ shard: ShardID,
        _ query: @escaping (ShardReader) throws(StoreError) -> Value,
        _ done: @escaping (Value) -> Void
    ) {
        guard !server.shards.isEmpty else { return }
        let route = server.shards[Int(shard.rawValue)]
        let node = route.local == nil ? route.leader ?? world.pick(world.nodes).id : server.node.id
        world.call(
            from: server.node.id.rawValue,
            to: node,
            by: server,
            { holder, answer in holder.read(shard, query, answer) },
            { (value: Value?) in
                guard let value else { return reply(.failed(.outcomeUnknown)) }
                done(value)
            }
        )
    }
}

extension NodeProcess {
    /// Reads this node's replica linearizably. Replies with nil if that fails.
    fileprivate func read<Value>(
        _ shard: ShardID,
        _ query: @escaping (ShardReader) throws(StoreError) -> Value,
        _ reply: @escaping (Value?) -> Void
    ) {
        guard !shards.isEmpty else { return reply(nil) }
        let (route, call) = (shards[Int(shard.rawValue)], OneThread((query, reply)))
        route.grantRead { [self] grant in
            plan(after: loopTime()) { [self] in
                let (query, reply) = call.value
                guard case .here = grant, let machine = route.local?.machine.machine else {
                    return reply(nil)
                }
                reply(onStore { () throws(StoreError) in try machine.read(query) })
            }
        }
    }
}
