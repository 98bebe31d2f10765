import Primitives
import RaftCore
import TestTraits
import Testing

@testable import CaseBackup

@Suite(.short) struct HeadScheduleTests {
    /// Goal: an idle node writes its head ever more seldom, and at once after a change in any group.
    @Test func headsAreWrittenAfterChangesAndSeldomOtherwise() {
        var (schedule, head) = (HeadSchedule(), BackupHead(begunAt: .zero, shardCount: 1))
        var (applied, written) = (LogIndex(1), [Int64]())
        for second in stride(from: Int64(0), to: 900, by: 4) {
            let now = Timestamp.zero + .days(1) + .seconds(second)
            // The marks of other nodes' groups move all the time.
            head.groups[1].mark.time = now
            if second == 80 { applied = LogIndex(2) }
            if second == 100 { head.groups[1].shipped = LogIndex(7) }
            guard schedule.isDue(head, applied: [applied], at: now) else { continue }
            schedule.writtenAt = now
            written.append(second)
        }
        #expect(written.filter { $0 < 100 } == [0, 4, 8, 16, 32, 64, 80, 84, 88, 96])
        #expect(written.filter { $0 >= 100 } == [100, 104, 108, 116, 132, 164, 228, 356, 596, 836])
    }

    /// Goal: an idle backup does not age between two heads, but does if a change or a head is missing.
    @Test func aBackupAgesOnlyIfSomethingIsMissing() {
        var head = BackupHead(begunAt: .zero, shardCount: 1)
        let end = Timestamp.zero + .days(1)
        func complete(applied: UInt64, after seconds: Int64) -> Timestamp? {
            head.completeUntil(applied: [(.system, LogIndex(applied))], at: end + .seconds(seconds))
        }
        #expect(complete(applied: 0, after: 0) == nil)
        for group in 0...1 { head.groups[group].mark = BackupMark(index: LogIndex(5), time: end) }
        #expect(complete(applied: 5, after: 100) == end + .seconds(100))
        #expect(complete(applied: 6, after: 100) == end)
        #expect(complete(applied: 5, after: 1_000) == end + BackupLimits.idleInterval)
    }
}
