import NIOCore
import NIOEmbedded
import Primitives
import Synchronization
import TestTraits
import Testing

@testable import ShardRuntime

@Suite(.short) struct ReplicaTickerTests {
    @Test func aNodeHalvesItsHeartbeatsAfterTenSecondsOfRest() {
        let loop = EmbeddedEventLoop()
        let ticker = ReplicaTicker(eventLoop: loop, node: NodeID(1_000))
        let beats = Mutex(0)
        ticker.holdHeartbeats.set { { beats.withLock { $0 += 1 } } }
        func count(during time: TimeAmount) -> Int {
            loop.advanceTime(by: time)
            return beats.withLock { exchange(&$0, with: 0) }
        }
        #expect(count(during: .milliseconds(9_950)) == 100)
        #expect(count(during: .seconds(10)) == 50)
        ticker.stop()
    }
}
