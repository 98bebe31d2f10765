import CaseAPI
import CaseModel
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import RPC
import RPCServer
import Synchronization

/// Implements `casecluster.v1.Cases/Watch`, which merges the shards' change feeds into one
/// resumable stream.
///
/// A stream sends more events when a shard has new changes or when its send buffer has drained.
/// Permissions are rechecked for each batch and twice a second, so a stream ends within a second
/// after its token is revoked or expires.
final class WatchService: ShardListener {
    /// The maximum number of feed items per read from one shard.
    static let batchMax = 256
    /// The interval between heartbeats, which also carry the latest resume token.
    static let heartbeatSeconds: Int64 = 15
    /// The interval between checks that all watchers are still authorised.
    static let rightsMilliseconds: Int64 = 500
    /// The maximum delay for batching changes. Users would notice a longer one.
    static let gatherMillisecondsMax: UInt32 = 1_000

    private let context: ServiceContext
    private let streams = Mutex<[UInt64: WatchStream]>([:])
    /// The user of each stream that the agents' web UI has opened, keyed by stream ID.
    private let desks = Mutex<[UInt64: UserID]>([:])
    private let slots = Mutex(WatchSlots())
    private let isStopped = Mutex(false)
    private let isRecheckScheduled = Mutex(false)
    private let elsewhere: RemoteFeeds
    private let feeds: FeedWindows
    private let waker: WatchWaker
    private let chats: ChatHints
    /// The chat of each stream that a visitor has opened, keyed by stream ID.
    private let visitors = Mutex<[UInt64: CaseID]>([:])

    init(context: ServiceContext, chats: ChatHints) {
        self.context = context
        self.chats = chats
        elsewhere = RemoteFeeds(context: context)
        feeds = FeedWindows(shardCount: context.shards.count)
        waker = WatchWaker(context: context, feeds: feeds)
    }

    func register(in router: inout RPCRouter) {
        router.serverStream(CasesMethods.watch.path) { [self] call in start(call) }
        context.hints.listen { [weak self] hint in
            guard let self else { return }
            for stream in streams.withLock({ Array($0.values) }) { stream.pass(hint) }
            chats.receive(hint)
        }
    }

    func feedRewritten(_ shard: ShardID) { feeds.forget(Int(shard.rawValue)) }

    func shardChanged(_ shard: ShardID) {
        feeds.changed(Int(shard.rawValue))
        waker.shardChanged(shard)
    }

    var isWatching: Bool { count > 0 }

    /// The number of open streams.
    var count: Int { streams.withLock { $0.count } }

    /// Ends all streams at shutdown. Clients resume on another node from their last token.
    func stop() {
        isStopped.withLock { $0 = true }
        for stream in streams.withLock({ Array($0.values) }) { stream.stop() }
    }

    private func start(_ call: ServerStreamCall) {
        context.attempt(call.context) { [self] actor throws(WireError) in
            var request = try decode(call.message)
            guard CaseNumberResolver(context: context).hasAliases(in: &request) else {
                return try begin(call, request, actor)
            }
            beginByNumber(call, request, actor)
        } orElse: { error in
            call.writer.finish(RPCStatus(error))
        }
    }

    /// The router resolves only the requests of unary calls.
    private func beginByNumber(_ call: ServerStreamCall, _ request: WatchRequest, _ actor: Actor) {
        Task { [self] in
            do {
                let resolver = CaseNumberResolver(context: context)
                let resolved = try await resolver.resolving(request, for: call.context)
                try begin(call, resolved, actor)
            } catch {
                call.writer.finish(RPCStatus(outcomeOf: error))
            }
        }
    }

    private func begin(
        _ call: ServerStreamCall,
        _ request: WatchRequest,
        _ actor: Actor
    ) throws(WireError) {
        guard request.batchMs <= Self.gatherMillisecondsMax else {
            throw WireError.invalid("batch_ms", "must be at most \(Self.gatherMillisecondsMax)")
        }
        let filter = WatchFilter(
            only: try only(request.caseIDText),
            list: try request.list.map { filter throws(WireError) in try list(filter, actor) },
            gatherMilliseconds: Int64(request.batchMs),
            isDesk: request.desk && (actor.role == .agent || actor.role == .supervisor),
            wantsHints: request.hints
        )
        guard request.resumeToken.isEmpty || !request.fromStart else {
            throw WireError.invalid("from_start", "requires an empty resume_token")
        }
        let incarnation = context.system.machine.state.cluster?.incarnation ?? 0
        guard request.resumeToken.isEmpty else {
            let position = try FeedPosition(
                token: request.resumeToken,
                shardCount: context.shards.count,
                seal: context.seal
            )
            guard position.incarnation == incarnation else { throw WireError.feedTooOld }
            return follow(call, of: actor, from: position, filter)
        }
        let fromStart = request.fromStart
        context.queryAll(ReadFeedBounds()) { [self] result in
            switch result {
            case .success(let bounds):
                let positions = bounds.map { fromStart ? $0.floor : $0.last }
                let position = FeedPosition(incarnation: incarnation, positions: positions)
                follow(call, of: actor, from: position, filter)
            case .failure(let error): call.writer.finish(RPCStatus(error))
            }
        }
    }

    private func forget(_ id: UInt64) {
        if let stream = streams.withLock({ $0.removeValue(forKey: id) }) {
            waker.set(id, only: stream.filter.only, to: nil)
        }
        if let person = desks.withLock({ $0.removeValue(forKey: id) }) {
            context.presence.closed(person)
        }
        if let chat = visitors.withLock({ $0.removeValue(forKey: id) }) { chats.watchEnded(chat) }
        slots.withLock { $0.end(id) }
    }

    /// Rechecks the watchers' permissions periodically, for as long as any stream is open.
    private func schedulePermissionCheck() {
        let time = TimeAmount.milliseconds(Self.rightsMilliseconds)
        context.system.replica.eventLoop.scheduleTask(in: time) { [weak self] in
            guard let self else { return }
            let watching = isRecheckScheduled.withLock { isScheduled in
                let watching = streams.withLock { Array($0.values) }
                isScheduled = !watching.isEmpty
                return watching
            }
            guard !watching.isEmpty else { return }
            for stream in watching { stream.requireRights() }
            schedulePermissionCheck()
        }
    }

    private func only(_ text: String) throws(WireError) -> CaseID? {
        guard !text.isEmpty else { return nil }
        do throws(RequestError) {
            return try CaseID(field: "case_id", text)
        } catch { throw WireError(error) }
    }

    private func list(_ request: ListRequest, _ actor: Actor) throws(WireError) -> CaseQuery {
        guard !request.mentionsMe else { throw .invalid("list.mentions_me", "can't be watched") }
        guard request.externalID.isEmpty else {
            throw .invalid("list.external_id", "can't be watched")
        }
        let query = try context.query(request, actor)
        guard query.isByColumns, query.updatedSince == nil, query.channel == nil,
            request.order == nil, request.query.isEmpty,
            request.pageSize == 0, request.pageToken.isEmpty
        else {
            let reason = "takes no order, page, tag, channel, query or time"
            throw WireError.invalid("list", reason)
        }
        return query
    }

    private func decode(_ bytes: [UInt8]) throws(WireError) -> WatchRequest {
        do { return try WatchRequest(checking: bytes) } catch { throw WireError(error) }
    }

    private func follow(
        _ call: ServerStreamCall,
        of actor: Actor,
        from position: FeedPosition,
        _ filter: WatchFilter
    ) {
        let stream = WatchStream(
            context: context,
            feeds: feeds,
            elsewhere: elsewhere,
            call: call,
            position: position,
            filter: filter
        )
        // A token of one case has slots of its own, so it can't end its customer's other watches.
        let holder = actor.onlyCase.map { UserID("\(actor.id.rawValue) \($0)") } ?? actor.id
        let limit = actor.onlyCase == nil ? WatchSlots.callerMax : WatchSlots.caseMax
        let (id, leaver) = slots.withLock {
            $0.begin(
                holder,
                isCustomer: actor.role == .requester,
                limit: limit,
                network: actor.role == .requester ? actor.payer.name : nil
            )
        }
        waker.set(id, only: filter.only, to: stream)
        streams.withLock { $0[id] = stream }
        if filter.isDesk {
            desks.withLock { $0[id] = actor.id }
            context.presence.opened(actor.id)
        }
        if filter.wantsHints, actor.isVisitor, let chat = actor.onlyCase {
            chats.watchBegan(chat)
            visitors.withLock { $0[id] = chat }
        }
        call.context.onCancel { [self] in
            forget(id)
            stream.end()
        }
        stream.begin { [self] in forget(id) }
        if let leaver { streams.withLock { $0[leaver] }?.giveWay() }
        if isStopped.withLock({ $0 }) { stream.stop() }
        let isFirst = isRecheckScheduled.withLock { isScheduled in
            defer { isScheduled = true }
            return !isScheduled
        }
        if isFirst { schedulePermissionCheck() }
        elsewhere.poll(
            while: { [self] in streams.withLock { !$0.isEmpty } },
            changed: { [self] shard in shardChanged(shard) }
        )
    }
}

extension WireError {
    /// The stream was evicted in favour of a newer one.
    static let watchReplaced = WireError(
        code: Code.resourceExhausted,
        kind: .watchReplaced,
        message:
            """
            a newer watch has replaced this one: a caller can have \(WatchSlots.callerMax) at a \
            time
            """
    )

    /// The changes after the resume token's position are no longer stored.
    static let feedTooOld = WireError(
        code: Code.outOfRange,
        kind: .feedTooOld,
        field: "resume_token",
        message: "changes after this token are no longer kept: list the cases, then watch again"
    )
}

extension FeedPage {
    /// Returns the feed items that can be sent to a watching client now.
    ///
    /// The client may be ahead of this replica, if it previously read from another one. It then
    /// gets no items rather than an error, and its stream continues once this replica has caught
    /// up.
    func deliverable() throws(WireError) -> [FeedItem] {
        switch self {
        case .items(let items): items
        case .ahead: []
        case .tooOld: throw WireError.feedTooOld
        }
    }
}
