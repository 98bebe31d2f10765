import CaseCoordinator
import CaseDirectory
import NIOCore
import Primitives
import RaftCore
import ShardRuntime

/// Connects a simulated process to other nodes over the simulated network.
final class SimulatedPeers: PeerTransport, PeerClient, @unchecked Sendable {
    /// A peer that is silent for this many microseconds is considered down, as on the server's real
    /// links.
    private static let silenceMax: Int64 = 3_000_000

    private unowned let process: NodeProcess
    private var heardAt: [NodeID: Int64] = [:]

    init(_ process: NodeProcess) { self.process = process }

    private var world: World { process.world }

    func heard(_ node: NodeID) { heardAt[node] = world.now }

    var peers: [NodeID] { world.nodes.map(\.id).filter { $0 != process.node.id } }

    var alive: [NodeID] {
        heardAt.filter { world.now - $0.value <= Self.silenceMax }.keys.sorted()
    }

    // MARK: Replicas

    func send(_ messages: [Message], group: GroupID) {
        for message in messages where process.isAlive {
            world.checks.sends(process.node, message, group)
            world.send(message, group, from: process.node.id)
        }
    }

    func sendSnapshot(
        _ message: Message,
        group: GroupID,
        path: String,
        reply: @escaping @Sendable (Bool) -> Void
    ) {
        guard process.isAlive else { return }
        world.sendSnapshot(message, group, path: path, from: process) { reply($0) }
    }

    // MARK: Calls

    /// Sends a request to another node and calls `reply` exactly once. On timeout, `reply` receives
    /// the fallback value `late`.
    func ask<Answer: Sendable>(
        _ node: NodeID,
        within time: TimeAmount,
        late: Answer,
        _ serve: @escaping (NodeProcess, @escaping @Sendable (Answer) -> Void) -> Void,
        _ reply: @escaping @Sendable (Answer) -> Void
    ) {
        var isAnswered = false
        func answer(_ answer: Answer) {
            guard !isAnswered else { return }
            isAnswered = true
            reply(answer)
        }
        process.plan(after: max(0, time.nanoseconds / 1_000)) { answer(late) }
        world.call(
            from: process.node.id.rawValue,
            to: node,
            by: process,
            { server, reply in
                let reply = OneThread(reply)
                serve(server) { reply.value($0) }
            },
            { [weak self] (found: Answer) in
                self?.heard(node)
                answer(found)
            }
        )
    }

    func propose(
        _ command: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) {
        // Do not send to a peer that is considered down.
        guard alive.contains(node) else { return reply(.failure(.notLeader(leader: nil))) }
        ask(
            node,
            within: time,
            late: .failure(.outcomeUnknown),
            { server, answer in
                do {
                    try server.answerPropose(command, of: group, within: time, answer)
                } catch {
                    server.world.fail("\(group): a command that was sent does not decode: \(error)")
                }
            },
            reply
        )
    }

    func readIndex(
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    ) {
        ask(
            node,
            within: time,
            late: .failure(.notLeader(leader: nil)),
            { server, answer in server.answerReadIndex(of: group, answer) },
            reply
        )
    }

    /// Sends a read to another node. Only the system group is supported, because simulated clients
    /// read a shard on a node that has it.
    func read(
        _ question: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        ask(
            node,
            within: time,
            late: .failure(.notLeader(leader: nil)),
            { server, answer in
                do {
                    let question = try CoordinatorQuestion(decoding: question)
                    server.coordinator?.answer(question, answer)
                } catch {
                    server.world.fail("a question that was sent does not decode: \(error)")
                }
            },
            reply
        )
    }

    func probe(
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (PeerProbe?) -> Void
    ) {
        let (sentAt, caller) = (process.monotonicMilliseconds, process.node.id)
        ask(
            node,
            within: time,
            late: nil,
            { server, answer in
                answer(
                    PeerProbe(
                        wall: server.node.clock.wall(at: server.world.now),
                        sentAt: 0,
                        receivedAt: 0,
                        knowsCaller: true,
                        takesLeadership: !server.log.lacksSpace,
                        hears: server.peers.alive,
                        logPositions: server.rollbackWatch.positions(for: caller)
                    )
                )
            },
            { [weak process] (look: PeerProbe?) in
                guard let look, let process else { return reply(nil) }
                reply(
                    PeerProbe(
                        wall: look.wall,
                        sentAt: sentAt,
                        receivedAt: process.monotonicMilliseconds,
                        knowsCaller: look.knowsCaller,
                        takesLeadership: look.takesLeadership,
                        hears: look.hears,
                        logPositions: look.logPositions
                    )
                )
            }
        )
    }

    func announce(
        _ news: ShardChange,
        of group: GroupID,
        to node: NodeID,
        within time: TimeAmount
    ) {
        guard let shard = group.shard else { return }
        world.call(
            from: process.node.id.rawValue,
            to: node,
            by: nil,
            { server, _ in server.coordinator?.receive(shard, news) },
            { (_: Bool) in }
        )
    }
}
