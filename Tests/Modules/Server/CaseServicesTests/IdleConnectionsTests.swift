import Curl
import TestTraits
import Testing

@Suite(.short) struct IdleConnectionsTests {
    /// Goal: after a burst, only the connections that are still needed stay open.
    @Test func unusedConnectionsAreReleased() {
        let (idle, start) = (IdleConnections<Int>(), ContinuousClock.now)
        for connection in 1...4 { idle.put(connection, now: start) }
        #expect([idle.take(), idle.take()] == [4, 3])
        idle.put(3, now: start + .seconds(1))
        idle.put(4, now: start + IdleConnections<Int>.idleTimeMax)
        #expect([idle.take(), idle.take(), idle.take()] == [4, 3, nil])
    }
}
