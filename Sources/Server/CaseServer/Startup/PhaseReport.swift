import Glibc
import ReplicationLog

/// Counts how often each log phase began and ended, in a memory-mapped file that survives `kill
/// -9`. A crash test reads the file to learn in which phase the process died.
///
/// The file holds two little-endian 64-bit counters per phase (begun, ended) in the order of
/// `LogPhase.allCases`, followed by two counters for store checkpoints.
final class PhaseReport: @unchecked Sendable {
    // `@unchecked` is safe: the mapping never moves, and each counter has one writer (the log
    // thread or the checkpoint thread).
    private let counters: UnsafeMutablePointer<UInt64>
    private let count = (LogPhase.allCases.count + 1) * 2

    /// Creates or truncates the file and maps it. If that fails, the counters are kept only in
    /// memory.
    init(path: String) {
        let bytes = count * MemoryLayout<UInt64>.size
        let descriptor = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0o644)
        if descriptor >= 0, ftruncate(descriptor, off_t(bytes)) == 0,
            let mapping = mmap(nil, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0),
            mapping != MAP_FAILED
        {
            counters = mapping.bindMemory(to: UInt64.self, capacity: count)
        } else {
            counters = .allocate(capacity: count)
            counters.initialize(repeating: 0, count: count)
        }
        if descriptor >= 0 { close(descriptor) }
    }

    func observe(_ phase: LogPhase, _ edge: LogPhaseEdge) {
        guard let position = LogPhase.allCases.firstIndex(of: phase) else { return }
        counters[position * 2 + (edge == .begin ? 0 : 1)] += 1
    }

    func observeCheckpoint(_ edge: LogPhaseEdge) {
        counters[LogPhase.allCases.count * 2 + (edge == .begin ? 0 : 1)] += 1
    }
}
