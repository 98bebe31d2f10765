import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct RetentionTests {
    private static func set(_ period: String) -> SystemCommand {
        .setSettings([NamedValue("erase-after", period)])
    }

    @Test(arguments: ["7", "7d", "6m", "0y", "-1y", "101y", "y"])
    func onlyYearsAreAccepted(period: String) {
        var settings = ClusterSettings()
        #expect(throws: SystemRefusal.self) { try settings.set("erase-after", to: period) }
    }

    @Test func wrongPeriodOrClockErasesNoExtraCasesForSevenNights() {
        var cluster = TestCluster.founded()
        cluster.must(Self.set("10y"))
        /// Runs the nightly job. Returns the age in days above which the job erases cases.
        func night(after days: Int64 = 1) -> Int64? {
            cluster.now = cluster.now + .days(days)
            let (number, epoch, now) = (cluster.state.nextNightNumber, cluster.epoch, cluster.now)
            cluster.must(.planNight(number: number, boundary: now, epoch: epoch))
            for placement in cluster.state.shardMap {
                cluster.must(.nightShardDone(number: number, shard: placement.shard, epoch: epoch))
            }
            cluster.must(.nightFinished(number: number, epoch: epoch))
            return cluster.state.erasureCutoff.map { (now - $0).milliseconds / 86_400_000 }
        }
        for _ in 0..<7 { #expect(night() == nil) }
        #expect(night() == 3_660)
        cluster.must(Self.set("1y"))
        for _ in 0..<7 { #expect(night() == 3_660) }
        #expect(night() == 373)
        #expect(night(after: 5_001) == 5_373)
        cluster.must(Self.set("never"))
        #expect(cluster.state.erasureCutoff == nil)
    }
}
