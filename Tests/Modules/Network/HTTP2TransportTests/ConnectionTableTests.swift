import NIOCore
import NIOEmbedded
import TestTraits
import Testing

@testable import HTTP2Server
@testable import HTTP2Transport

/// Goal: a new connection is always admitted, and unauthenticated connections do not evict
/// authenticated ones.
@Suite(.short) struct ConnectionTableTests {
    /// A fake connection that records whether it was closed.
    private final class Connection {
        let channel = EmbeddedChannel()
        private(set) var isClosed = false

        init(_ table: ConnectionTable, _ caller: ConnectionTable.Caller = .anonymous) {
            channel.closeFuture.assumeIsolated().whenComplete { _ in self.isClosed = true }
            table.admit(channel)
            table.isKnown(channel, as: caller)
        }

        func look() -> Bool {
            channel.embeddedEventLoop.run()
            return isClosed
        }
    }

    /// This table holds seven connections. The eighth descriptor is reserved for a connection that
    /// is still closing.
    private let table = ConnectionTable(descriptorsMax: 8)

    private func closed(_ connections: [Connection]) -> [Int] {
        connections.indices.filter { connections[$0].look() }
    }

    @Test func longestIdleUnauthenticatedConnectionIsEvicted() {
        let anonymous = (0..<7).map { _ in Connection(table) }
        #expect(closed(anonymous).isEmpty)
        table.touch(anonymous[0].channel)
        let next = (0..<2).map { _ in Connection(table) }
        #expect(closed(anonymous) == [1, 2])
        #expect(closed(next).isEmpty)
    }

    @Test func unauthenticatedFloodEvictsNoAuthenticatedCaller() {
        let staff = (0..<3).map { _ in Connection(table, .staff) }
        let customers = (0..<2).map { _ in Connection(table, .customer) }
        let anonymous = (0..<100).map { _ in Connection(table) }
        #expect(closed(staff + customers).isEmpty)
        #expect(closed(anonymous) == Array(0..<98))
    }

    @Test func customersDoNotEvictStaff() {
        let staff = (0..<4).map { _ in Connection(table, .staff) }
        let customers = (0..<100).map { _ in Connection(table, .customer) }
        #expect(closed(staff).isEmpty)
        #expect(closed(customers).count == 97)
    }

    /// When staff connections fill all seven slots, a new connection evicts the only one that has
    /// no request in flight.
    @Test func idleConnectionsAreEvictedBeforeBusyOnes() {
        let staff = (0..<7).map { _ in Connection(table, .staff) }
        for busy in staff where busy !== staff[4] { table.setBusy(busy.channel, true) }
        let next = Connection(table)
        #expect(closed(staff) == [4])
        #expect(!next.look())
    }

    @Test func idleConnectionsTimeOut() {
        let idleTimeouts = ConnectionTable.IdleTimeouts(
            anonymous: .seconds(10),
            known: .seconds(60)
        )
        let table = ConnectionTable(descriptorsMax: 8, idleTimeouts: idleTimeouts)
        let all = [Connection(table), Connection(table, .staff), Connection(table, .staff)]
        table.setBusy(all[2].channel, true)
        table.sweep(now: .now() + .seconds(9))
        #expect(closed(all).isEmpty)
        table.sweep(now: .now() + .seconds(11))
        #expect(closed(all) == [0])
        table.sweep(now: .now() + .seconds(61))
        #expect(closed(all) == [0, 1], "whoever is being answered is not silent")
    }

    @Test func theListenerSleepsUntilAConnectionCanTimeOut() throws {
        let table = ConnectionTable(
            descriptorsMax: 8,
            idleTimeouts: .init(anonymous: .seconds(10), known: .seconds(60))
        )
        let start = NIODeadline.now()
        #expect(table.nextSweep(after: start) == nil)
        let staff = Connection(table, .staff)
        let admitted = NIODeadline.now()
        #expect(table.nextSweep(after: start) == start + .seconds(10), "a stranger may arrive")
        let later = admitted + .seconds(55)
        let due = try #require(table.nextSweep(after: later))
        #expect((start + .seconds(60)...admitted + .seconds(60)).contains(due))
        table.setBusy(staff.channel, true)
        #expect(table.nextSweep(after: later) == later + .seconds(10))
    }

    /// The longest-idle connection is still the one evicted after thousands of requests on the
    /// other connections.
    @Test func evictionOrderHoldsAfterManyRequests() {
        let anonymous = (0..<7).map { _ in Connection(table) }
        for round in 0..<10_000 { table.touch(anonymous[round % 6].channel) }
        let next = Connection(table)
        #expect(closed(anonymous) == [6])
        #expect(!next.look())
    }
}
