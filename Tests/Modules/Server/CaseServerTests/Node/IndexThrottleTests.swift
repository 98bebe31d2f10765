import TestTraits
import Testing

@testable import CaseServer

@Suite(.short) struct IndexThrottleTests {
    /// Returns the indexer's share of two cores in percent, over a minute with endless work.
    private func share(othersPercent: Int64, changesPerSecond: Int64) -> Int64 {
        var pace = IndexThrottle(cores: 2)
        var (time, own): (Int64, Int64) = (0, 0)
        while time < 60_000_000 {
            let sample = IndexThrottle.Sample(
                time: time,
                process: own + time * 2 * othersPercent / 100,
                own: own,
                // Stores commit once a second.
                changes: UInt64(time / 1_000_000 * changesPerSecond)
            )
            let works = pace.allows(sample)
            time += works ? 30_000 : 400_000
            own += works ? 30_000 : 0
        }
        return own * 100 / (2 * time)
    }

    @Test func theIndexerYieldsOnlyToCommandsOnABusyMachine() {
        #expect((1...2).contains(share(othersPercent: 50, changesPerSecond: 5_000)))
        #expect(share(othersPercent: 5, changesPerSecond: 500) == 50)
        #expect(share(othersPercent: 50, changesPerSecond: 0) == 50)
    }
}
