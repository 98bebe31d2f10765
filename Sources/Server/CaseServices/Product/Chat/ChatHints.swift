import CaseAPI
import CaseModel
import NIOCore
import Primitives
import RPC
import RPCServer
import Synchronization

/// Implements `Cases/MarkSeen` and `Cases/Typing`, and notices when a visitor comes and goes.
///
/// A watch may be on any node, so the node that learns of a hint passes it to all others. Nothing
/// is written to a log, and nothing is retried: the next hint or line corrects a lost one.
final class ChatHints: Sendable {
    /// The time without a watch after which a visitor has left. The site's next page, or another
    /// node after a failure, opens a new watch sooner.
    static let leaveTime = TimeAmount.seconds(10)
    /// The time after which a hint to another node is given up.
    private static let passTime = TimeAmount.seconds(1)

    private struct Visitors {
        /// The number of visitors' watches on this node, by chat.
        var watches: [CaseID: Int] = [:]
        /// The chats whose last watch here has ended within `leaveTime`, each with the number of
        /// that ending.
        var leaving: [CaseID: UInt64] = [:]
        var endings: UInt64 = 0
    }

    private let context: ServiceContext
    private let visitors = Mutex(Visitors())

    init(context: ServiceContext) { self.context = context }

    func register(in router: inout RPCRouter, _ cases: CasesService) {
        router.unary(CasesMethods.typing) { [self] request, reply in
            inChat(request.caseIDText, cases, reply) { [self] actor, record in
                if record.isLiveChat || !actor.isVisitor,
                    record.status.isLive || record.status == .resolved
                {
                    pass(.typing, of: record, by: actor.isVisitor ? nil : actor.id)
                }
                reply.complete(ChatResponse())
            }
        }
        router.unary(CasesMethods.markSeen) { [self] request, reply in
            inChat(request.caseIDText, cases, reply) { [self] actor, record in
                guard record.isLiveChat else { return reply.complete(ChatResponse()) }
                markSeen(record, through: request.through, by: actor, reply)
            }
        }
    }

    /// Reads a case for a chat's visitor or for staff. If it is no live chat, the visitor's call
    /// succeeds and does nothing, because the chat may just have ended.
    private func inChat(
        _ idText: String,
        _ cases: CasesService,
        _ reply: MessageReply<ChatResponse>,
        _ body: @escaping @Sendable (Actor, CaseRecord) -> Void
    ) {
        context.answering(reply) { [context] actor throws(WireError) in
            guard actor.isVisitor || actor.role.isStaff else {
                throw .forbidden(actor.role, needs: "a visitor's or staff's token")
            }
            let (id, shard) = try cases.locate(idText)
            context.query(ReadRecord(id), of: shard, for: reply.context) { found in
                switch found {
                case .failure(let error): reply.fail(RPCStatus(error))
                case .success(let record):
                    guard let record, CaseMachine.maySee(actor, record) else {
                        return reply.fail(RPCStatus(WireError.notFound))
                    }
                    body(actor, record)
                }
            }
        }
    }

    private func markSeen(
        _ record: CaseRecord,
        through number: UInt64,
        by actor: Actor,
        _ reply: MessageReply<ChatResponse>
    ) {
        guard actor.isVisitor else {
            return reply.fail(
                RPCStatus(WireError.forbidden(actor.role, needs: "a visitor's token"))
            )
        }
        // Clamp here, because a reply that is written meanwhile has not been seen.
        let number = min(number, record.entryCount)
        guard record.seen(through: number, service: nil, at: record.updatedAt) != nil,
            let shard = context.shard(of: record.id)
        else { return reply.complete(ChatResponse()) }
        context.propose(.markSeen(record.id, through: number), to: shard) { [self] result in
            if case .success(.success(.granted)) = result { pass(.seen, of: record) }
            reply.answer(result.flatMap(\.refusalAsError)) { _ in ChatResponse() }
        }
    }

    // MARK: Coming and going

    /// Tells the desks of colleagues that `staff` has opened a case.
    func announce(_ staff: UserID, at id: CaseID) {
        guard let shard = context.shard(of: id) else { return }
        context.query(ReadRecord(id), of: shard) { [self] found in
            if case .success(let record?) = found { pass(.back, of: record, by: staff) }
        }
    }

    /// Notes that a visitor's watch has begun on this node.
    func watchBegan(_ id: CaseID) {
        let isFirst = visitors.withLock { visitors in
            visitors.watches[id, default: 0] += 1
            return visitors.leaving.removeValue(forKey: id) == nil && visitors.watches[id] == 1
        }
        if isFirst { passBack(id) }
    }

    /// Notes that a visitor's watch has ended on this node.
    func watchEnded(_ id: CaseID) {
        let ending: UInt64? = visitors.withLock { visitors in
            visitors.watches[id, default: 1] -= 1
            guard visitors.watches[id] == 0 else { return nil }
            visitors.watches[id] = nil
            visitors.endings += 1
            visitors.leaving[id] = visitors.endings
            return visitors.endings
        }
        guard let ending else { return }
        context.system.replica.eventLoop.scheduleTask(in: Self.leaveTime) { [weak self] in
            let hasLeft = self?.visitors.withLock {
                $0.leaving[id] == ending && $0.leaving.removeValue(forKey: id) != nil
            }
            if hasLeft == true { self?.pass(.left, of: id) }
        }
    }

    /// Keeps a visitor who has moved to another node, or has a tab there, from seeming to leave.
    func receive(_ hint: PassHint) {
        let isHere = visitors.withLock { visitors in
            if hint.hint == .back, hint.by == nil { visitors.leaving[hint.id] = nil }
            return visitors.watches[hint.id] != nil
        }
        if hint.hint == .left, isHere { passBack(hint.id) }
    }

    /// Tells all nodes that the visitor is here. The hint counts as a watch while it is under way,
    /// because it would otherwise cancel the leaving of a visitor whose watch has ended meanwhile.
    private func passBack(_ id: CaseID) {
        visitors.withLock { $0.watches[id, default: 0] += 1 }
        pass(.back, of: id) { [self] in watchEnded(id) }
    }

    private func pass(_ hint: ChatHint, of id: CaseID, done: @escaping @Sendable () -> Void = {}) {
        guard let shard = context.shard(of: id) else { return done() }
        context.query(ReadRecord(id), of: shard) { [self] found in
            if case .success(let record?) = found, record.isLiveChat { pass(hint, of: record) }
            done()
        }
    }

    func pass(_ hint: ChatHint, of record: CaseRecord, by staff: UserID? = nil) {
        var outline = CaseOutline(record)
        outline.requester = record.requester.identity
        let passed = PassHint(id: record.id, outline: outline, hint: hint, by: staff)
        let (route, question) = (context.shards[0], passed.question)
        for peer in context.system.machine.state.members.map(\.member.id)
        where peer != context.node && context.isAlive(peer) {
            route.peers.read(question, group: route.group, at: peer, within: Self.passTime) { _ in }
        }
        context.hints.receive(passed)
    }
}
