import Primitives
import RaftCore
import TestTraits
import Testing

@testable import CaseBackup

@Suite(.short) struct HeadScheduleTests {
    /// Goal: an idle node writes its head twice a minute, and at once after a change in any group.
    @Test func headsAreWrittenAfterChangesAndSeldomOtherwise() {
        var (schedule, head) = (HeadSchedule(), BackupHead(begunAt: .zero, shardCount: 1))
        var (applied, written) = (LogIndex(1), [Int64]())
        for second in stride(from: Int64(0), to: 160, by: 4) {
            let now = Timestamp.zero + .days(1) + .seconds(second)
            // The marks of other nodes' groups move all the time.
            head.groups[1].mark.time = now
            if second == 80 { applied = LogIndex(2) }
            if second == 100 { head.groups[1].shipped = LogIndex(7) }
            guard schedule.isDue(head, applied: [applied], at: now) else { continue }
            schedule.writtenAt = now
            written.append(second)
        }
        #expect(written == [0, 4, 8, 40, 72, 80, 84, 88, 100, 104, 108, 140])
    }
}
