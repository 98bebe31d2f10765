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
        let (loop, depths) = (EmbeddedEventLoop(), Mutex<[Int]>([]))
        let timer = AlignedTimer(on: loop, node: NodeID(1_000))
        timer.start {
            var local = 0
            let depth = withUnsafeMutablePointer(to: &local) { Int(bitPattern: $0) }
            depths.withLock { $0.append(depth) }
            return 25
        }
        loop.advanceTime(by: .seconds(1))
        timer.stop()
        #expect(depths.withLock { $0.count } == 41)
        #expect(depths.withLock { Set($0).count } == 1)
    }
}
