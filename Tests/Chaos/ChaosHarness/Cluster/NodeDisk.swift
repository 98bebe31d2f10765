import Foundation
import ProcessSupport

/// Injects faults into one node's disk through `Tests/Chaos/Interposer/disk.c`.
final class NodeDisk: Sendable {
    struct Condition: Hashable, Sendable {
        var isFull = false
        var failsSyncs = false
        var syncDelayMilliseconds = 0

        /// The disk's fault settings, in the binary format that `Tests/Chaos/Interposer/disk.c` reads.
        var bytes: [UInt8] {
            let mode = isFull ? UInt8(ascii: "f") : failsSyncs ? UInt8(ascii: "e") : 0
            let late = UInt32(clamping: syncDelayMilliseconds)
            return [mode, 0, 0, 0] + (0..<4).map { UInt8(truncatingIfNeeded: late >> ($0 * 8)) }
        }
    }

    let path: String

    init(path: String) throws {
        self.path = path
        try Data(Condition().bytes).write(to: URL(filePath: path))
    }

    /// Whether a disk sync has failed since the fault settings were last changed.
    var hasFailedSync: Bool {
        get throws {
            let bytes = try Data(contentsOf: URL(filePath: path))
            return bytes.count > 1 && bytes[1] != 0
        }
    }

    /// Overwrites the control file in place, because the node has it memory-mapped.
    func set(_ condition: Condition) throws {
        let file = try FileHandle(forWritingTo: URL(filePath: path))
        try file.write(contentsOf: Data(condition.bytes))
        try file.close()
    }
}
