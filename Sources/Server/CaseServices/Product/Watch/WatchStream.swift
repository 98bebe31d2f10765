import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import RPC
import RPCServer
import ReplicaStore
import ShardRuntime
import Synchronization

/// A watch's filter and options.
struct WatchFilter {
    let only: CaseID?
    let list: CaseQuery?
    /// How long to batch changes. Zero sends each change immediately.
    let gatherMilliseconds: Int64
    /// True if the stream updates the web UI of an agent or supervisor.
    let isDesk: Bool
    /// True if the stream also carries the hints of live chats.
    let wantsHints: Bool

    /// Whether a shard can have changes for this watch. A watch of one case reads no other shard, so
    /// that visitors' idle chats don't wake the reader threads at every change of the cluster.
    func follows(shard: Int) -> Bool { only.map { Int($0.shard.rawValue) == shard } ?? true }

    /// Decides how to report a change to `actor`. Returns `.gone` if the case no longer matches the
    /// watch's filter, or if the actor may no longer see it.
    func view(of item: FeedItem, for actor: Actor) -> FeedView {
        guard only == nil || item.caseID == only else { return .hidden }
        let view = item.view(for: actor)
        guard view == .changed, let list, !list.admits(item.after) else { return view }
        return item.before.map { list.admits($0) } ?? false ? .gone : .hidden
    }
}

/// One client's watch stream.
final class WatchStream: Sendable {
    private struct State {
        var position: FeedPosition
        var dirty: Set<Int>
        /// The next shard to read. Shards take turns, so that a busy one does not starve the
        /// others.
        var cursor = 0
        var isPumping = false
        /// True while waiting for the writer to drain.
        var isWaiting = false
        /// True while the batching timer is running.
        var isGathering = false
        /// True if events were sent without a resume token, so a token must follow.
        var owesToken = false
        var isOver = false
        /// The caller's availability at the last check of a desk's watch.
        var presence: Presence?
        var onEnd: (@Sendable () -> Void)?

        /// The position in a shard's feed, if the send loop has nothing to do.
        func restingPosition(in shard: Int) -> UInt64? {
            isPumping || isWaiting || !dirty.isEmpty ? nil : position.positions[shard]
        }

        /// Marks the send loop as running and returns true, if there is work and the loop is idle.
        mutating func mayPump() -> Bool {
            // Run the send loop even if only a resume token is left to send. Backpressure may have
            // stopped the previous run before it sent that token.
            guard !isPumping, !isWaiting, !isOver, !dirty.isEmpty || owesToken else { return false }
            isPumping = true
            return true
        }

        /// Removes and returns the next shard with new items.
        mutating func takeDirty() -> Int? {
            guard let shard = dirty.filter({ $0 >= cursor }).min() ?? dirty.min() else {
                return nil
            }
            dirty.remove(shard)
            cursor = shard + 1
            return shard
        }
    }

    private let context: ServiceContext
    private let feeds: FeedWindows
    private let elsewhere: RemoteFeeds
    private let call: ServerStreamCall
    let filter: WatchFilter
    private let state: Mutex<State>

    init(
        context: ServiceContext,
        feeds: FeedWindows,
        elsewhere: RemoteFeeds,
        call: ServerStreamCall,
        position: FeedPosition,
        filter: WatchFilter
    ) {
        self.context = context
        self.feeds = feeds
        self.elsewhere = elsewhere
        self.call = call
        self.filter = filter
        state = Mutex(
            State(position: position, dirty: Set(context.shards.indices.filter(filter.follows)))
        )
    }

    /// Sends a heartbeat with the starting resume token, then the changes since that position, then
    /// new changes as they occur.
    func begin(onEnd: @escaping @Sendable () -> Void) {
        let isOver = state.withLock { state in
            if !state.isOver { state.onEnd = onEnd }
            return state.isOver
        }
        guard !isOver else { return }
        heartbeat()
        scheduleHeartbeat()
        pump()
    }

    func end() {
        state.withLock { state in
            state.isOver = true
            state.onEnd = nil
        }
    }

    /// Ends the stream if this node can no longer authenticate the caller. Tells a desk if its user's
    /// availability has changed.
    func requireRights() {
        do throws(WireError) {
            let actor = try context.authenticate(call.context)
            guard filter.isDesk else { return }
            let presence = context.presence.presence(of: actor.id, context.system.machine.state)
            let isNews = state.withLock { state in
                defer { state.presence = presence }
                return state.presence != presence && !state.isOver
            }
            if isNews { heartbeat() }
        } catch {
            finish(RPCStatus(error))
        }
    }

    /// Ends the stream after the events already sent. The client resumes from its last token.
    func stop() { finish(RPCStatus(WireError(.stopping))) }

    /// Ends the stream because a newer watch has evicted it.
    func giveWay() { finish(RPCStatus(WireError.watchReplaced)) }

    func shardChanged(_ shard: ShardID) {
        guard filter.follows(shard: Int(shard.rawValue)) else { return }
        let gathers = filter.gatherMilliseconds > 0
        let isFirst = state.withLock { state in
            state.dirty.insert(Int(shard.rawValue))
            defer { state.isGathering = gathers }
            return !state.isGathering && !state.isOver
        }
        guard gathers else { return pump() }
        guard isFirst else { return }
        let time = TimeAmount.milliseconds(filter.gatherMilliseconds)
        call.context.eventLoop.scheduleTask(in: time) { [weak self] in
            guard let self else { return }
            self.state.withLock { $0.isGathering = false }
            self.pump()
        }
    }

    /// Moves a resting stream of one case past the changes of other cases, which `news` reads from
    /// a position. Returns false if the stream must read the feed itself.
    func skip(_ shard: Int, _ news: (_ after: UInt64) -> FeedChanges?) -> Bool {
        guard let only = filter.only,
            let position = state.withLock({ $0.restingPosition(in: shard) }),
            let found = news(position), !found.cases.contains(only)
        else { return false }
        return state.withLock { state in
            guard state.restingPosition(in: shard) == position else { return false }
            state.position.positions[shard] = found.end
            return true
        }
    }

    /// Sends a chat's hint if it is for this caller. A slow reader goes without.
    func pass(_ hint: PassHint) {
        guard filter.wantsHints, filter.only ?? hint.id == hint.id, call.writer.isWritable else {
            return
        }
        do throws(WireError) {
            let actor = try context.authenticate(call.context)
            guard hint.isFor(actor, atDesk: filter.isDesk) else { return }
        } catch {
            return finish(RPCStatus(error))
        }
        let event = WatchEvent.with {
            ($0.idText, $0.hint) = (hint.id.description, hint.hint)
            guard let staff = hint.by else { return }
            $0.actor = staff.rawValue
            $0.actorName = context.system.machine.state.publicName(of: staff)
        }
        send { _ in event }
    }

    private func finish(_ status: RPCStatus) {
        retire()
        call.writer.finish(status)
    }

    /// Stops sending and removes the stream from the service, once the call has ended.
    private func retire() {
        let onEnd = state.withLock { state in
            defer { state.onEnd = nil }
            state.isOver = true
            return state.onEnd
        }
        onEnd?()
    }

    private func scheduleHeartbeat() {
        call.context.eventLoop.scheduleTask(in: .seconds(WatchService.heartbeatSeconds)) {
            [weak self] in
            guard let self, !self.state.withLock({ $0.isOver }) else { return }
            self.heartbeat()
            self.scheduleHeartbeat()
        }
    }

    /// Sends a heartbeat with the current resume token, also while the send loop runs.
    func heartbeat() {
        var event = WatchEvent.with { $0.heartbeat = true }
        if filter.isDesk {
            // A caller who has lost access counts as no admin here; `requireRights` ends the stream.
            let actor = try? context.authenticate(call.context)
            event.problems = context.problems(forAdmin: actor.map(context.isAdmin) ?? false)
        }
        send { state in
            event.resumeToken = state.position.token(context.seal)
            event.presence = state.presence
            return event
        }
    }

    /// Starts the send loop on a database reader thread, unless it is already running. After each
    /// full page of events, the loop lets other reads use the thread.
    private func pump() {
        guard state.withLock({ $0.mayPump() }) else { return }
        submit()
    }

    private func submit() {
        context.readers.submit { [self] jobState in
            guard jobState == .active else { return finish(RPCStatus(WireError(.stopping))) }
            run()
        }
    }

    private func run() {
        while call.writer.isWritable {
            guard let next = takeNext() else { return }
            let (shard, position) = (context.shards[next.shard], next.after.positions[next.shard])
            guard shard.readsHere, let machine = shard.local?.machine else {
                return askElsewhere(shard, next)
            }
            let rest = pass(next) {
                try feeds.page(of: next.shard, after: position, from: machine)
            }
            guard rest == .none else { return goOn(after: rest) }
        }
        waitUntilWritable()
    }

    /// Returns the next shard with new items. If there is none, ends the send loop and returns nil.
    private func takeNext() -> (shard: Int, after: FeedPosition)? {
        var owesToken = false
        let next: (shard: Int, after: FeedPosition)? = state.withLock { state in
            if !state.isOver, let shard = state.takeDirty() { return (shard, state.position) }
            owesToken = state.owesToken && !state.isOver
            state.owesToken = false
            state.isPumping = false
            return nil
        }
        if owesToken { heartbeat() }
        return next
    }

    private func askElsewhere(
        _ shard: GroupRoute<ShardMachine>,
        _ next: (shard: Int, after: FeedPosition)
    ) {
        elsewhere.page(of: shard, after: next.after.positions[next.shard]) { [self] result in
            context.readers.submit { [self] jobState in
                guard jobState == .active else { return finish(RPCStatus(WireError(.stopping))) }
                goOn(after: pass(next) { try result.get() })
            }
        }
    }

    private func goOn(after rest: Rest) {
        switch rest {
        case .over: break
        case .more: submit()
        case .none: run()
        }
    }

    /// Whether a shard's feed may have more items after a page.
    private enum Rest {
        case none, more
        /// The stream has ended.
        case over
    }

    private func pass(
        _ next: (shard: Int, after: FeedPosition),
        _ page: () throws -> FeedPage
    ) -> Rest {
        do {
            let actor = try context.authenticate(call.context)
            return deliver(try page().deliverable(), of: next.shard, after: next.after, to: actor)
        } catch let error as WireError {
            finish(RPCStatus(error))
        } catch {
            finish(RPCStatus(WireError.storage))
        }
        return .over
    }

    private func waitUntilWritable() {
        state.withLock { state in
            state.isPumping = false
            state.isWaiting = true
        }
        call.writer.onDrained { [weak self] in
            guard let self else { return }
            self.state.withLock { $0.isWaiting = false }
            // If the writer has drained but is still not writable, the call has ended.
            guard self.call.writer.isWritable else { return self.retire() }
            self.pump()
        }
    }

    private func deliver(
        _ items: [FeedItem],
        of shard: Int,
        after position: FeedPosition,
        to actor: Actor
    ) -> Rest {
        var position = position
        let gathers = filter.gatherMilliseconds > 0
        for item in items {
            position.positions[shard] = item.position
            let view = filter.view(of: item, for: actor)
            var event: WatchEvent?
            if view != .hidden {
                event = WatchEvent(item, view, for: actor)
                event?.noteHelp(item, for: actor, context.system.machine.state)
                if !gathers { event?.resumeToken = position.token(context.seal) }
            }
            send { state in
                state.position = position
                state.owesToken = state.owesToken || gathers && event != nil
                return event
            }
            if state.withLock({ $0.isOver }) { return .over }
        }
        guard items.count == WatchService.batchMax else { return .none }
        state.withLock { _ = $0.dirty.insert(shard) }
        return .more
    }

    /// Sends the event that `make` returns, under the same lock in which `make` reads or advances the
    /// position. Otherwise a heartbeat's token could be older than an event sent before it, and a
    /// client that resumes from that token would get the event again.
    private func send(_ make: (inout State) -> WatchEvent?) {
        let result = state.withLock { make(&$0).map { call.writer.write($0.encodedBytes) } }
        // If the client reads too slowly, the send queue overflows and the writer ends the call
        // itself. Only the cleanup is left to do here.
        if case .closed = result { retire() }
    }
}

extension WatchEvent {
    /// Builds the event that `actor` receives for a change, without the resume token.
    fileprivate init(_ item: FeedItem, _ view: FeedView, for actor: Actor) {
        self.init()
        idText = item.caseID.description
        let isCustomer = actor.role == .requester
        if !isCustomer { setCursorBefore(item, for: actor) }
        guard view == .changed else {
            removed = true
            return
        }
        version = item.version
        createdAtMs = item.at.rawValue
        action = item.action.label
        status = item.after.status
        assignee = item.after.assignee?.rawValue ?? ""
        self.actor = item.by.rawValue
        guard !isCustomer else { return }
        queue = item.after.queue.rawValue
        team = item.after.team.rawValue
    }

    /// Sets whether the case needs this supervisor's help, both before and after the change.
    fileprivate mutating func noteHelp(
        _ item: FeedItem,
        for actor: Actor,
        _ state: SystemState
    ) {
        let outlines = [item.after, item.before ?? item.after]
        guard actor.role == .supervisor, outlines.contains(where: { $0.alertedSince != nil })
        else { return }
        let queues = state.queuesCalling(actor.id)
        let calls = outlines.map { $0.alertedSince != nil && queues.contains($0.queue) }
        alertsYou = calls[0]
        if before != nil { before?.alertsYou = calls[1] }
    }

    /// Sets the case's previous status, assignee, queue and team. They are empty if the case is new or
    /// was not visible to the caller.
    private mutating func setCursorBefore(_ item: FeedItem, for actor: Actor) {
        guard item.before != nil || item.version == 1 else { return }
        before = PreviousState()
        guard let known = item.before, known.isVisible(to: actor, as: item.caseID) else { return }
        before?.status = known.status
        before?.assignee = known.assignee?.rawValue ?? ""
        before?.queue = known.queue.rawValue
        before?.team = known.team.rawValue
    }
}
