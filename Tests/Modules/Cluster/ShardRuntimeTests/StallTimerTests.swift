import NIOCore
import NIOEmbedded
import ShardRuntime
import Synchronization
import TestTraits
import Testing

@Suite(.short) struct StallTimerTests {
    @Test(arguments: [true, false]) func onlyAPauseEndsATransfer(isStopped: Bool) {
        let loop = EmbeddedEventLoop()
        let timer = StallTimer(on: loop, timeout: .minutes(1))
        let stalls = Atomic(0)
        timer.onStall { stalls.add(1, ordering: .relaxed) }
        for _ in 0..<100 {
            loop.advanceTime(by: .seconds(59))
            timer.progressed()
        }
        let early = stalls.load(ordering: .relaxed)
        if isStopped { timer.stop() }
        loop.advanceTime(by: .minutes(1))
        let late = stalls.load(ordering: .relaxed)
        #expect(early == 0 && late == (isStopped ? 0 : 1))
    }
}
