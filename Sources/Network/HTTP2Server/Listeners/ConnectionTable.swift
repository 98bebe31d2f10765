import NIOCore
import Synchronization

/// Tracks and limits the connections of one listener. A new connection is always accepted. If the
/// table is full, another connection is evicted, usually the unauthenticated one that has been idle
/// longest.
///
/// Unauthenticated callers, customers and staff each have a reserved share of the connection limit,
/// so a flood from one class cannot lock out the others.
///
/// There is no per-address limit, because a whole support centre may share one address.
package final class ConnectionTable: Sendable {
    /// The class of caller on a connection, as far as it is known.
    package enum Caller: Int, CaseIterable, Sendable {
        /// The caller has not sent a request with a valid token yet.
        case anonymous
        case customer
        /// Agents, supervisors and programs of the support centre. On node-to-node connections, a
        /// cluster member.
        case staff
    }

    /// Idle timeouts: a connection is closed after this time without a new request. Nil means no
    /// timeout.
    package struct IdleTimeouts: Sendable {
        package var anonymous: TimeAmount?
        package var known: TimeAmount?

        package init(anonymous: TimeAmount?, known: TimeAmount?) {
            self.anonymous = anonymous
            self.known = known
        }
    }

    /// The maximum number of file descriptors for connections, including connections that are
    /// closing.
    package let descriptorsMax: Int
    /// The maximum number of connections, excluding connections that are closing.
    package let connectionsMax: Int
    private let idleTimeouts: IdleTimeouts
    private let onCut: @Sendable (_ reason: String, _ address: String) -> Void
    private let state = Mutex(State())

    /// - Parameters:
    ///   - descriptorsMax: The file descriptor limit. One eighth is reserved for connections that
    ///     are still closing.
    ///   - idleTimeouts: The idle timeouts. The default suits clients that open a new connection for
    ///     each request.
    ///   - onCut: Called for each evicted connection. Must not block.
    package init(
        descriptorsMax: Int,
        idleTimeouts: IdleTimeouts = IdleTimeouts(anonymous: .seconds(60), known: nil),
        onCut: @escaping @Sendable (_ reason: String, _ address: String) -> Void = { _, _ in }
    ) {
        precondition(descriptorsMax >= 4, "a listener needs some descriptors")
        self.descriptorsMax = descriptorsMax
        connectionsMax = descriptorsMax - max(1, descriptorsMax / 8)
        self.idleTimeouts = idleTimeouts
        self.onCut = onCut
    }

    /// The number of open connections, including connections that are closing.
    package var count: Int { state.withLock { $0.open } }

    // MARK: For the listener

    /// The earliest time at which a connection can reach its idle timeout, even one that changes or
    /// arrives after `now`. Nil without connections or timeouts.
    func nextSweep(after now: NIODeadline) -> NIODeadline? {
        state.withLock { state in
            guard state.count > 0 else { return nil }
            return Caller.allCases.compactMap { caller in
                idleTimeout(caller).map { (state.oldest(caller.rawValue * 2)?.time ?? now) + $0 }
            }.min()
        }
    }

    private func idleTimeout(_ caller: Caller) -> TimeAmount? {
        caller == .anonymous ? idleTimeouts.anonymous : idleTimeouts.known
    }

    /// Adds a connection. Evicts another connection if the table is full.
    func admit(_ channel: any Channel) {
        let now = NIODeadline.now()
        let victim = state.withLock { state in
            let victim = state.count >= connectionsMax ? state.takeVictim(of: connectionsMax) : nil
            state.add(channel, now)
            return victim
        }
        if let victim { cut(victim, "connection limit reached") }
    }

    /// Returns whether a file descriptor is available for a new connection. Connections that are
    /// still closing may hold all spare descriptors. In that case, `closed` reports when one
    /// becomes free.
    func mayAccept() -> Bool {
        state.withLock { state in
            state.isAwaited = state.open >= descriptorsMax
            return !state.isAwaited
        }
    }

    /// Records that an admitted connection has closed.
    /// - Returns: Whether the listener was waiting for a free descriptor.
    func closed(_ channel: any Channel) -> Bool {
        state.withLock { state in
            state.open -= 1
            state.remove(ObjectIdentifier(channel))
            defer { state.isAwaited = false }
            return state.isAwaited
        }
    }

    /// Evicts one connection to free a descriptor. Called when the process or the system has run
    /// out of descriptors.
    func giveWay() {
        let victim = state.withLock { $0.takeVictim(of: connectionsMax) }
        if let victim { cut(victim, "out of file descriptors") }
    }

    /// Closes connections that have been idle too long.
    func sweep(now: NIODeadline) {
        let due = state.withLock { state in
            Caller.allCases.flatMap { caller in
                idleTimeout(caller).map { state.takeSilent(caller, since: now - $0) } ?? []
            }
        }
        for channel in due { channel.close(promise: nil) }
    }

    private func cut(_ channel: any Channel, _ reason: String) {
        let address = channel.remoteAddress?.ipAddress ?? ""
        channel.close(promise: nil)
        onCut(reason, address)
    }

    // MARK: For handlers, on any thread. An evicted connection is ignored.

    /// Resets the connection's idle time because a request has begun.
    package func touch(_ channel: any Channel) { change(channel) { _ in } }

    /// Records that a request on this connection authenticated as `caller`. If several callers
    /// share the connection, the most privileged class is kept.
    package func isKnown(_ channel: any Channel, as caller: Caller) {
        change(channel) { entry in
            guard caller.rawValue > entry.caller.rawValue else { return }
            entry.caller = caller
        }
    }

    /// Marks whether the server is processing a fully received request on this connection. A marked
    /// connection has no idle timeout, and unmarked ones are evicted first. Never set the mark
    /// while waiting for the client, or a slow client could keep the connection open forever.
    package func setBusy(_ channel: any Channel, _ isBusy: Bool) {
        change(channel) { $0.isBusy = isBusy }
    }

    /// Returns the kind of caller on the connection, such as customer or staff. Returns `.anonymous`
    /// if the caller is not known.
    package func caller(_ channel: any Channel) -> Caller {
        state.withLock { $0.entries[ObjectIdentifier(channel)]?.caller } ?? .anonymous
    }

    /// Records the source address that the connection's PROXY header names. Anybody can send one.
    package func setProxySource(_ channel: any Channel, _ address: String?) {
        change(channel) { $0.proxySource = address }
    }

    package func proxySource(_ channel: any Channel) -> String? {
        state.withLock { $0.entries[ObjectIdentifier(channel)]?.proxySource }
    }

    package func closeAll() {
        let all = state.withLock { Array($0.entries.values.map(\.channel)) }
        for channel in all { channel.close(promise: nil) }
    }

    private func change(_ channel: any Channel, _ body: (inout Entry) -> Void) {
        let now = NIODeadline.now()
        state.withLock { state in
            let id = ObjectIdentifier(channel)
            guard var entry = state.entries[id] else { return }
            state.counts[entry.caller.rawValue] -= 1
            body(&entry)
            state.put(id, entry, now)
        }
    }
}

extension ConnectionTable {
    private struct Entry {
        let channel: any Channel
        var caller = Caller.anonymous
        var isBusy = false
        var proxySource: String?
        /// The sequence number of this connection's newest record (`Mark`) in the LRU queues. Its
        /// older records are ignored.
        var stamp: UInt64 = 0

        var line: Int { caller.rawValue * 2 + (isBusy ? 1 : 0) }
    }

    private struct Mark {
        let id: ObjectIdentifier
        let stamp: UInt64
        let time: NIODeadline
    }

    /// An LRU queue of activity records (marks), oldest first. Each activity on a connection
    /// appends a mark and invalidates the connection's previous mark. The first valid mark
    /// therefore belongs to the connection that has been idle longest.
    private struct Line {
        var marks: [Mark] = []
        var first = 0
    }

    /// Invariants: `lines` has one LRU queue for each combination of `Caller` and `isBusy`.
    /// Each connection has exactly one valid activity record (`Mark`), in the queue that matches
    /// it. `counts` holds the number of connections per `Caller`.
    private struct State {
        var entries: [ObjectIdentifier: Entry] = [:]
        var counts = [Int](repeating: 0, count: Caller.allCases.count)
        var lines = [Line](repeating: Line(), count: Caller.allCases.count * 2)
        var stamp: UInt64 = 0
        /// The number of open connections, including closing connections that no longer have an
        /// entry.
        var open = 0
        /// True while the listener is waiting for a free file descriptor.
        var isAwaited = false

        var count: Int { entries.count }

        mutating func add(_ channel: any Channel, _ now: NIODeadline) {
            open += 1
            put(ObjectIdentifier(channel), Entry(channel: channel), now)
        }

        /// Stores an entry as the most recently active in its LRU queue. This increments `counts`,
        /// so the caller must first subtract an entry that is already counted.
        mutating func put(_ id: ObjectIdentifier, _ entry: Entry, _ now: NIODeadline) {
            var entry = entry
            stamp += 1
            entry.stamp = stamp
            counts[entry.caller.rawValue] += 1
            entries[id] = entry
            lines[entry.line].marks.append(Mark(id: id, stamp: stamp, time: now))
            // Remove outdated records from the LRU queue once they outnumber the current ones.
            if lines[entry.line].marks.count > 2 * entries.count + 64 { tidy(entry.line) }
        }

        mutating func remove(_ id: ObjectIdentifier) {
            guard let entry = entries.removeValue(forKey: id) else { return }
            counts[entry.caller.rawValue] -= 1
        }

        private mutating func tidy(_ line: Int) {
            let valid = lines[line].marks[lines[line].first...].filter {
                entries[$0.id]?.stamp == $0.stamp
            }
            lines[line] = Line(marks: valid)
        }

        /// Returns the `Mark` of the longest-idle connection in the given LRU queue. Skips a mark
        /// if its connection has since been used again or removed.
        mutating func oldest(_ line: Int) -> Mark? {
            while lines[line].first < lines[line].marks.count {
                let mark = lines[line].marks[lines[line].first]
                if entries[mark.id]?.stamp == mark.stamp { return mark }
                lines[line].first += 1
            }
            lines[line] = Line()
            return nil
        }

        private mutating func take(_ mark: Mark) -> (any Channel)? {
            let channel = entries[mark.id]?.channel
            remove(mark.id)
            return channel
        }

        /// Removes and returns a connection to evict. `limit` is the connection limit.
        ///
        /// Picks an unauthenticated connection if those use at least a quarter of the limit.
        /// Otherwise picks a customer's connection if customers use more than a quarter, or else a
        /// staff connection.
        mutating func takeVictim(of limit: Int) -> (any Channel)? {
            let share = limit / 4
            let (anonymous, customers) = (counts[0], counts[1])
            let order: [Caller] =
                if anonymous > 0, anonymous >= share {
                    [.anonymous, .customer, .staff]
                } else if customers > share {
                    [.customer, .staff, .anonymous]
                } else {
                    [.staff, .customer, .anonymous]
                }
            for caller in order {
                for line in [caller.rawValue * 2, caller.rawValue * 2 + 1] {
                    if let mark = oldest(line) { return take(mark) }
                }
            }
            return nil
        }

        /// Removes and returns the idle connections that were last active before `time`.
        mutating func takeSilent(_ caller: Caller, since time: NIODeadline) -> [any Channel] {
            var silent: [any Channel] = []
            while let mark = oldest(caller.rawValue * 2), mark.time < time {
                if let channel = take(mark) { silent.append(channel) }
            }
            return silent
        }
    }
}
