import DiskSimulator
import Primitives
import RaftCore
import ReplicationLog
import TestTraits
import Testing

/// Segments are retired once they hold no live records. Idle groups do not prevent this.
@Suite(.short) struct RetirementTests {
    private let busy = GroupID(rawValue: 1)
    private let quiet = GroupID(rawValue: 2)

    /// Appends and compacts in the busy group until the log has started `times` new segments.
    private func roll(_ log: ReplicationLog, times: UInt64) throws {
        let end = log.durableEnd.generation + times
        while log.durableEnd.generation < end {
            let next = log.lastIndex(busy).rawValue + 1
            try log.append([
                .entries(busy, [LogFixture.entry(next, bytes: 400)]),
                .compact(busy, through: LogIndex(next)),
            ])
            _ = try log.sync()
        }
    }

    @Test func idleGroupIsCopiedToANewerSegment() throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        let state = HardState(term: Term(4), vote: NodeID(2), commit: LogIndex(12))
        let entries = (11...14).map { LogFixture.entry($0, term: 4) }
        try log.append([
            .snapshot(quiet, SnapshotID(index: LogIndex(10), term: Term(3))),
            .configuration(quiet, [9, 8, 7]),
            .entries(quiet, entries),
            .hardState(quiet, state),
        ])
        _ = try log.sync()
        try roll(log, times: 8)
        #expect(log.segmentCount <= LogFixture.configuration.moveSegmentsMin)
        #expect(
            try log.entries(quiet, from: LogIndex(11), through: LogIndex(14), bytesMax: .max)
                == entries
        )
        disk.loseUnsynced()
        let (again, recovered) = try LogFixture.open(disk)
        let group = try #require(recovered[quiet])
        #expect(group.hardState == state && group.configuration == [9, 8, 7])
        #expect(group.snapshot == SnapshotID(index: LogIndex(10), term: Term(3)))
        #expect(group.base == group.snapshot)
        #expect(
            try again.entries(quiet, from: LogIndex(11), through: LogIndex(14), bytesMax: .max)
                == entries
        )
    }

    /// Erased data remains neither in the active segment nor in retired segments that await reuse.
    @Test func erasedDataRemainsInNoFile() throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        let secret = Array("oligodendroglioma".utf8)
        func say() throws {
            let next = log.lastIndex(busy).next
            let entry = LogEntry(term: Term(1), index: next, payload: secret)
            try log.append([.entries(busy, [entry]), .compact(busy, through: next)])
            _ = try log.sync()
        }
        func holders() throws -> [String] {
            try SimulatedLogFiles(disk).list(LogFixture.directory).filter { name in
                let bytes = disk.bytes("\(LogFixture.directory)/\(name)")
                return bytes.indices.contains { bytes[$0...].starts(with: secret) }
            }
        }
        let kept = (1...4).map { LogFixture.entry($0) }
        try log.append([.entries(quiet, kept)])
        try say()
        try roll(log, times: 4)
        try say()
        #expect(try !holders().isEmpty)
        log.beginOverwriting()
        #expect(log.compactionWanted().map(\.group) == [quiet])
        for _ in 0..<100 where log.isBeingOverwritten { try log.overwrite() }
        #expect(!log.isBeingOverwritten)
        #expect(try holders() == [])
        disk.loseUnsynced()
        let (again, _) = try LogFixture.open(disk)
        #expect(
            try again.entries(quiet, from: LogIndex(1), through: LogIndex(4), bytesMax: .max)
                == kept
        )
    }

    @Test func groupTooLargeToMoveIsAskedToCompact() throws {
        var limits = LogFixture.configuration
        limits.retainedBytesMax = 3 * limits.segmentBytes
        let (log, _) = try LogFixture.open(SimulatedDisk(), configuration: limits)
        try log.append([.entries(quiet, (1...10).map { LogFixture.entry($0, bytes: 200) })])
        _ = try log.sync()
        #expect(log.compactionWanted().isEmpty)
        try roll(log, times: 6)
        #expect(log.segmentCount == 7)
        #expect(log.compactionWanted().map(\.group) == [busy, quiet].filter { $0 == quiet })
        try log.append([.compact(quiet, through: LogIndex(9))])
        for _ in 0..<8 { try roll(log, times: 1) }
        #expect(log.segmentCount <= LogFixture.configuration.moveSegmentsMin)
        #expect(log.compactionWanted().isEmpty)
    }

    /// Goal: log maintenance never delays an acknowledgement.
    /// Method: count the disk operations before the acknowledgement.
    @Test func receiptsComeRightAfterTheSync() throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        try log.append([.entries(quiet, [LogFixture.entry(1)])])
        try log.sync()
        var tidied = 0
        for index in UInt64(1)...200 {
            try log.append([
                .entries(busy, [LogFixture.entry(index, bytes: 400)]),
                .compact(busy, through: LogIndex(index)),
            ])
            let before = disk.syncs
            var acknowledged: [GroupID] = []
            try log.sync { receipts in
                acknowledged = receipts.map(\.group)
                #expect(disk.syncs <= before + 1, "entry \(index)")
            }
            #expect(acknowledged.contains(busy))
            if disk.syncs > before + 1 { tidied += 1 }
        }
        #expect(tidied > 10, "there was something to tidy")
    }

    /// A log on a full disk requests compaction within its budget. An idle log retires every
    /// segment that it no longer needs.
    @Test func anIdleLogBecomesSmall() throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        try log.append([.entries(quiet, (1...10).map { LogFixture.entry($0, bytes: 200) })])
        try log.sync()
        try roll(log, times: 6)
        #expect(log.compactionWanted().isEmpty)
        #expect(log.compactionWanted(isShortOfSpace: true).map(\.group) == [quiet])
        try log.append([.compact(quiet, through: LogIndex(10))])
        try log.sync()
        try log.shrink()
        #expect(log.segmentCount == 1)
        let free = disk.paths.filter { $0.hasPrefix("\(LogFixture.directory)/free-") }
        #expect(free.count == LogFixture.configuration.reserveSegments)
        #expect(log.compactionWanted(isShortOfSpace: true).isEmpty)
    }

    @Test(arguments: [true, false])
    func theLogWaitsForASpareFileOnlyWhenItNeedsIt(isFilledInTime: Bool) throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        var (jobs, index): ([() -> Void], UInt64) = ([], 0)
        log.fillSpareFiles { jobs.append($0) }
        func syncsOfAnEntry() throws -> Int {
            let before = disk.syncs
            index += 1
            try log.append([.entries(quiet, [LogFixture.entry(index, bytes: 200)])])
            try log.sync()
            return Int(disk.syncs - before)
        }
        while jobs.isEmpty { try #require(try syncsOfAnEntry() == 1) }
        if isFilledInTime { jobs.removeFirst()() }
        #expect(try syncsOfAnEntry() == 1)
        #expect(disk.paths.contains { $0.hasSuffix(".new") } == !isFilledInTime)
        while log.segmentCount == 1 { _ = try syncsOfAnEntry() }
        let before = disk.syncs
        for job in jobs { job() }
        #expect(disk.syncs == before, "a late job leaves the finished file alone")
    }

    @Test func removedGroupPinsNoSegments() throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        try log.append([.entries(quiet, (1...10).map { LogFixture.entry($0, bytes: 200) })])
        try log.append([.removeGroup(quiet)])
        #expect(try log.sync().isEmpty, "no receipt for what is gone")
        try roll(log, times: 5)
        #expect(log.segmentCount <= 2)
        disk.loseUnsynced()
        let (again, recovered) = try LogFixture.open(disk)
        #expect(recovered[quiet] == nil)
        try again.append([.entries(quiet, [LogFixture.entry(1)])])
        #expect(again.lastIndex(quiet) == LogIndex(1), "the id starts afresh")
    }

    /// Recovery must rebuild a group's log from records that are out of order.
    ///
    /// Here a compaction keeps some entries in an old segment. When that segment is retired, those
    /// entries are copied to the end of the log, after newer entries.
    @Test func recoveryReassemblesOutOfOrderRecords() throws {
        let disk = SimulatedDisk()
        let (log, _) = try LogFixture.open(disk)
        try log.append([.entries(quiet, (1...12).map { LogFixture.entry($0) })])
        _ = try log.sync()
        try roll(log, times: 1)
        try log.append([
            .compact(quiet, through: LogIndex(10)),
            .entries(quiet, [LogFixture.entry(13)]),
        ])
        _ = try log.sync()
        try roll(log, times: 6)
        disk.loseUnsynced()
        let (again, recovered) = try LogFixture.open(disk)
        #expect(recovered[quiet]?.entries == LogIndex(11)...LogIndex(13))
        #expect(recovered[quiet]?.base.term == Term(1))
        let found = try again.entries(
            quiet,
            from: LogIndex(11),
            through: LogIndex(13),
            bytesMax: .max
        )
        #expect(found == (11...13).map { LogFixture.entry($0) })
    }

    @Test func segmentsOfAnotherSizeStayReadable() throws {
        let disk = SimulatedDisk()
        var (log, _) = try LogFixture.open(disk)
        try roll(log, times: 1)
        try log.append([.entries(quiet, [LogFixture.entry(1)])])
        _ = try log.sync()
        log.close()
        for bytes in [64 << 10, 8 << 10] {
            var limits = LogFixture.configuration
            limits.segmentBytes = bytes
            limits.batchBytesMax = bytes == 8 << 10 ? 1 << 10 : 4 << 10
            limits.moveBytesMax = bytes / 4
            let recovered: RecoveredLog
            (log, recovered) = try LogFixture.open(disk, configuration: limits)
            #expect(recovered[quiet]?.last.index == LogIndex(1))
            try roll(log, times: 5)
            log.close()
        }
    }
}
