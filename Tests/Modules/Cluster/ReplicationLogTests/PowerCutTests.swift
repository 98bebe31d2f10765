import DiskSimulator
import RaftCore
import ReplicationLog
import TestTraits
import Testing

/// Cuts the power at every disk operation of a workload. The workload covers segment creation,
/// segment retirement, truncation and compaction.
@Suite(.short) struct PowerCutTests {
    /// The outcome of a run, including the states that recovery may produce.
    private struct Run {
        /// The state at the last sync, followed by the state after each later call. Recovery must
        /// produce one of them.
        var candidates = [LogModel()]
        var phases: Set<LogPhase> = []
        /// The sequence numbers of the disk operations that wrote or synced the log's metadata.
        var checkpoints: [Int] = []
        var didEnd = false
    }

    private static let calls = 160
    private static let seeds: [UInt64] = [11, 12]

    /// Runs the workload until the power is cut or all calls are done.
    private func run(_ disk: SimulatedDisk, seed: UInt64) -> Run {
        var run = Run()
        var phases: Set<LogPhase> = []
        var checkpoints: [Int] = []
        var started = 0
        do {
            var workload = LogWorkload(seed: seed)
            let (log, _) = try LogFixture.open(disk) { phase, edge in
                phases.insert(phase)
                guard phase == .checkpoint else { return }
                if edge == .begin { started = disk.operations + 1 }
                if edge == .end { checkpoints += started...disk.operations }
            }
            for step in 1...Self.calls {
                let writes = workload.next()
                run.candidates.append(workload.model)
                try log.append(writes)
                guard step % 4 == 0 else { continue }
                if step % 40 == 0 { _ = try log.mark() } else { _ = try log.sync() }
                run.candidates = [workload.model]
            }
            run.didEnd = true
        } catch {
            #expect(disk.isOff, "only the power cut may fail: \(error) SIM_SEED=\(seed)")
        }
        run.phases = phases
        run.checkpoints = checkpoints
        return run
    }

    @Test(arguments: seeds)
    func survivesAPowerCutAtEveryOperation(seed: UInt64) throws {
        let whole = SimulatedDisk()
        let reference = run(whole, seed: seed)
        #expect(reference.didEnd)
        #expect(
            reference.phases.isSuperset(of: [
                .append, .write, .sync, .roll, .retire, .truncate, .compact, .checkpoint,
            ])
        )
        for cut in 1...whole.operations {
            for mode in 0..<3 {
                let disk = SimulatedDisk()
                disk.operationsUntilCut = cut
                let promised = run(disk, seed: seed)
                #expect(!promised.didEnd)
                switch mode {
                case 0: disk.loseUnsynced()
                case 1: disk.endProcess()
                default: disk.tear(seed: seed &* 1_000_003 &+ UInt64(cut))
                }
                try verify(disk, promised, "SIM_SEED=\(seed) cut=\(cut) mode=\(mode)")
            }
        }
    }

    /// Checks that recovery produces an allowed state, that this state survives another power cut,
    /// and that the log accepts new writes.
    private func verify(_ disk: SimulatedDisk, _ run: Run, _ label: String) throws {
        let (log, recovered) = try LogFixture.open(disk)
        let found = try LogModel(log, recovered)
        #expect(run.candidates.contains(found), "\(label)")
        disk.loseUnsynced()
        let (again, same) = try LogFixture.open(disk)
        #expect(try LogModel(again, same) == found, "what recovery found is durable; \(label)")
        var workload = LogWorkload(seed: 99)
        workload.model = found
        for _ in 0..<12 { try again.append(workload.next()) }
        _ = try again.sync()
        disk.loseUnsynced()
        let (model, report) = try LogFixture.read(disk)
        #expect(model == workload.model, "\(label)")
        #expect(report.tornTail == nil)
    }

    /// Cuts the power a second time, at each disk operation of the recovery.
    @Test(arguments: seeds)
    func survivesAPowerCutDuringRecovery(seed: UInt64) throws {
        let whole = SimulatedDisk()
        _ = run(whole, seed: seed)
        for first in stride(from: 40, through: whole.operations, by: 97) {
            for second in 1...12 {
                let disk = SimulatedDisk()
                disk.operationsUntilCut = first
                let promised = run(disk, seed: seed)
                disk.tear(seed: UInt64(first))
                disk.operationsUntilCut = second
                // Ignore the result. Opening fails if the second power cut interrupts recovery, and
                // succeeds if recovery finishes first.
                _ = try? LogFixture.open(disk)
                disk.tear(seed: UInt64(second))
                try verify(disk, promised, "SIM_SEED=\(seed) first=\(first) second=\(second)")
            }
        }
    }

    /// Kills the process after it writes the log's metadata but before it syncs. Then cuts the
    /// power while the next process is recovering from that unsynced metadata.
    @Test(arguments: seeds)
    func survivesAPowerCutWhileRecoveringUnsyncedMetadata(seed: UInt64) throws {
        let whole = SimulatedDisk()
        let checkpoints = run(whole, seed: seed).checkpoints
        #expect(checkpoints.count > 10)
        for first in checkpoints {
            for second in 1...12 {
                let disk = SimulatedDisk()
                disk.operationsUntilCut = first
                let promised = run(disk, seed: seed)
                disk.endProcess()
                disk.operationsUntilCut = second
                // Recovery may finish before the power cut, which makes this a normal restart.
                _ = try? LogFixture.open(disk)
                disk.tear(seed: UInt64(first * 16 + second))
                try verify(disk, promised, "SIM_SEED=\(seed) first=\(first) second=\(second)")
            }
        }
    }
}
