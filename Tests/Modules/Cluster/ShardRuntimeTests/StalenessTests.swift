import Primitives
import TestTraits
import Testing

@testable import ShardRuntime

@Suite(.short) struct StalenessTests {
    /// Simulates a store: `shows` sets its applied index, and `hears` reports the leader's commit
    /// index. Times are in milliseconds.
    private struct Store {
        var age: Staleness

        init(shows index: UInt64) { age = Staleness(applied: LogIndex(index)) }

        mutating func hears(_ committed: UInt64, at now: Int64) {
            age.leaderCommitted(LogIndex(committed), at: now)
        }

        mutating func shows(_ index: UInt64) { age.applied(through: LogIndex(index)) }
    }

    @Test func ageIsUnknownUntilTheStoreFirstCatchesUp() {
        var store = Store(shows: 5)
        #expect(store.age.milliseconds(at: 100) == nil)
        store.hears(9, at: 100)
        #expect(store.age.milliseconds(at: 200) == nil)
        store.shows(8)
        #expect(store.age.milliseconds(at: 200) == nil)
        store.shows(9)
        #expect(store.age.milliseconds(at: 250) == 150)
    }

    @Test func upToDateStoreAgesFromTheLastHeartbeat() {
        var store = Store(shows: 5)
        store.hears(5, at: 100)
        store.hears(4, at: 300)
        #expect(store.age.milliseconds(at: 310) == 10)
    }

    /// The leader keeps reporting its commit index. A lagging store's staleness is the age of the
    /// latest report that the store has caught up with.
    @Test func aStoreThatIsBehindAgesUntilItCatchesUp() {
        var store = Store(shows: 5)
        store.hears(5, at: 0)
        for step in 1...10 { store.hears(UInt64(5 + step), at: Int64(step) * 100) }
        #expect(store.age.milliseconds(at: 1_000) == 1_000)
        store.shows(9)
        #expect(store.age.milliseconds(at: 1_000) == 600)
        store.shows(14)
        #expect(store.age.milliseconds(at: 1_000) == 100)
        store.shows(20)
        #expect(store.age.milliseconds(at: 1_000) == 0)
    }

    @Test func tooFrequentCommitIndexesAreNotRecorded() {
        var store = Store(shows: 1)
        store.hears(1, at: 0)
        store.hears(2, at: 100)
        // This commit index is not recorded, because it arrives too soon after the previous one.
        store.hears(3, at: 100 + Staleness.apart - 1)
        store.shows(2)
        #expect(store.age.milliseconds(at: 200) == 100)
        store.shows(3)
        #expect(store.age.milliseconds(at: 200) == 100)
    }

    @Test func recordedCommitIndexesAreBounded() {
        var store = Store(shows: 1)
        store.hears(1, at: 0)
        let limit = Staleness.marksMax
        for step in 1...(2 * limit) { store.hears(UInt64(1 + step), at: Int64(step) * 100) }
        let last = UInt64(1 + 2 * limit)
        let now = Int64(2 * limit) * 100
        store.shows(last)
        // The reported staleness may be too high, but never too low.
        #expect(store.age.milliseconds(at: now) == now / 2)
        store.hears(last, at: now)
        #expect(store.age.milliseconds(at: now) == 0)
    }

    /// A commit index below one heard earlier comes from an outdated leader and is ignored.
    @Test func lowerCommitIndexIsIgnored() {
        var store = Store(shows: 1)
        store.hears(1, at: 0)
        store.hears(9, at: 100)
        store.hears(5, at: 200)
        store.shows(5)
        #expect(store.age.milliseconds(at: 300) == 300)
        store.shows(9)
        #expect(store.age.milliseconds(at: 300) == 200)
    }

    /// The store has applied index 5 and has heard that 9 is committed. A later report of commit
    /// index 5 must not make it count as up to date.
    @Test func lowerCommitIndexIsIgnoredEvenIfApplied() {
        var store = Store(shows: 5)
        store.hears(5, at: 0)
        store.hears(9, at: 100)
        store.hears(5, at: 200)
        #expect(store.age.milliseconds(at: 300) == 300)
        store.shows(9)
        #expect(store.age.milliseconds(at: 300) == 200)
        store.hears(5, at: 310)
        #expect(store.age.milliseconds(at: 310) == 0)
    }

    /// After the process was paused, messages buffered in its sockets may be as old as the pause,
    /// so they are ignored for a while.
    @Test func heartbeatsAreIgnoredBrieflyAfterAProcessPause() {
        var store = Store(shows: 5)
        store.age.ticked(at: 0)
        store.hears(5, at: 10)
        store.age.ticked(at: 25)
        let woken = 25 + Staleness.gapMax + 1
        // The process resumes. The leader's messages must not reset the staleness, whether they
        // arrive before or after the first tick.
        store.hears(5, at: woken)
        #expect(store.age.milliseconds(at: woken) == woken - 10)
        store.age.ticked(at: woken)
        for now in stride(from: woken, to: woken + Staleness.doubt, by: 25) {
            store.age.ticked(at: now)
            store.hears(6, at: now)
            store.hears(5, at: now)
            #expect(store.age.milliseconds(at: now) == now - 10)
        }
        let end = woken + Staleness.doubt
        store.hears(5, at: end)
        #expect(store.age.milliseconds(at: end) == 0)
    }

    @Test func soleVoterTrustsItsCommitIndexAfterAPause() {
        var store = Store(shows: 5)
        store.age.ticked(at: 0)
        store.age.ticked(at: 10_000)
        store.age.leaderCommitted(LogIndex(5), at: 10_000, isSure: true)
        #expect(store.age.milliseconds(at: 10_000) == 0)
    }

    /// A pause shorter than an election timeout deposes no leader, but its heartbeats have waited.
    @Test func heartbeatsAfterAShortPauseCountAsOfTheTickBeforeIt() {
        var store = Store(shows: 5)
        let woken = Staleness.gapMax
        store.age.ticked(at: 0)
        store.hears(5, at: woken)
        #expect(store.age.milliseconds(at: woken) == woken)
        store.age.ticked(at: woken)
        store.hears(5, at: woken)
        #expect(store.age.milliseconds(at: woken) == woken)
        store.age.ticked(at: woken + 25)
        store.hears(5, at: woken + 25)
        #expect(store.age.milliseconds(at: woken + 25) == 0)
    }
}
