import Foundation
import Glibc
import ReplicationLog

/// Reads the counters that show which storage operation (phase) a node is in, such as a sync. They
/// are in a memory-mapped file, which stays readable after the node is killed.
final class PhaseFile {
    private static let names = LogPhase.allCases.map(\.rawValue) + ["store checkpoint"]
    private static let bytes = names.count * 2 * MemoryLayout<UInt64>.size
    /// For each phase, how often it has begun and how often it has ended.
    private let words: UnsafePointer<UInt64>

    init(path: String) throws {
        let file = try FileHandle(forReadingFrom: URL(filePath: path))
        let mapping = mmap(nil, Self.bytes, PROT_READ, MAP_SHARED, file.fileDescriptor, 0)
        try file.close()
        guard let mapping, mapping != MAP_FAILED else { throw POSIXError(.ENOMEM) }
        words = UnsafePointer(mapping.assumingMemoryBound(to: UInt64.self))
    }

    deinit { munmap(UnsafeMutableRawPointer(mutating: words), Self.bytes) }

    private func isInside(_ phase: Int) -> Bool { words[phase * 2] > words[phase * 2 + 1] }

    /// The names of all phases that are in progress.
    var inProgress: [String] { Self.names.indices.filter(isInside).map { Self.names[$0] } }

    /// Busy-waits until the node begins a phase, because some last only microseconds. Gives up
    /// after two seconds: the phase may be rare under the current load.
    func spin(until name: String) {
        guard let phase = Self.names.firstIndex(of: name) else { preconditionFailure(name) }
        let begun = words[phase * 2]
        let deadline = ContinuousClock.now + .seconds(2)
        while words[phase * 2] == begun, !isInside(phase), ContinuousClock.now < deadline {}
    }
}
