import NIOCore
import NIOEmbedded
import Primitives
import ShardRuntime
import Synchronization
import TestTraits
import Testing

@Suite(.short) struct AlignedTimerTests {
    /// A timer fires millions of times in a node's life, so a few bytes each time end the process.
    @Test func aLaterRunNeedsNoMoreStack() {
        let loop = EmbeddedEventLoop()
        let depths = Mutex<[Int]>([])
        let timer = AlignedTimer(on: loop, node: NodeID(1_000))
        timer.start {
            var local = 0
            let depth = withUnsafeMutablePointer(to: &local) { Int(bitPattern: $0) }
            depths.withLock { $0.append(depth) }
            return 25
        }
        loop.advanceTime(by: .seconds(1))
        timer.stop()
        let seen = depths.withLock { $0 }
        #expect(seen.count == 41 && Set(seen).count == 1)
    }
}
