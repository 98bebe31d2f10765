import Foundation
import Glibc
import ReplicationLog

/// Reads the counters that show which storage operation (phase) a node is in, such as a sync. They
/// are in a memory-mapped file, which stays readable after the node is killed.
final class PhaseFile: @unchecked Sendable {
    // `@unchecked` is safe, because this class only reads counters that another process writes. At
    // worst, an inconsistent read makes a test kill the node at the wrong moment.
    static let names = LogPhase.allCases.map(\.rawValue) + ["store checkpoint"]
    private let words: UnsafePointer<UInt64>
    private let bytes: Int

    /// Returns nil if the node has not created the file yet.
    init?(path: String) {
        bytes = Self.names.count * 2 * MemoryLayout<UInt64>.size
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        guard let mapping = mmap(nil, bytes, PROT_READ, MAP_SHARED, descriptor, 0),
            mapping != MAP_FAILED
        else { return nil }
        words = UnsafePointer(mapping.bindMemory(to: UInt64.self, capacity: Self.names.count * 2))
    }

    deinit { munmap(UnsafeMutableRawPointer(mutating: words), bytes) }

    /// Returns whether the phase is in progress.
    func isInside(_ phase: Int) -> Bool { words[phase * 2] > words[phase * 2 + 1] }

    /// Returns how many times the phase has started.
    func begun(_ phase: Int) -> UInt64 { words[phase * 2] }

    /// All phases that are in progress.
    var inside: [Int] { Self.names.indices.filter(isInside) }
}
