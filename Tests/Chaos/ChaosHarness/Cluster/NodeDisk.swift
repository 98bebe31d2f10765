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
            let delay = (0..<4).map { UInt8(truncatingIfNeeded: late >> ($0 * 8)) }
            return [mode, 0, 0, 0] + delay + [UInt8](repeating: 0, count: 120)
        }
    }

    let path: String
    /// Held for the length of a fault. Otherwise one that ends late would switch off the next, and
    /// take that one's failed sync for its own.
    let turn = Turn()

    init(path: String) throws {
        self.path = path
        try Data(Condition().bytes).write(to: URL(filePath: path))
    }

    /// The file of the first sync that has failed since the fault settings were last changed, as a
    /// path within the data directory.
    var fileOfFailedSync: String? {
        get throws {
            let bytes = try Data(contentsOf: URL(filePath: path))
            guard bytes[1] != 0 else { return nil }
            return String(decoding: bytes.dropFirst(8).prefix { $0 != 0 }, as: UTF8.self)
        }
    }

    /// Overwrites the control file in place, because the node has it memory-mapped.
    func set(_ condition: Condition) throws {
        let file = try FileHandle(forWritingTo: URL(filePath: path))
        try file.write(contentsOf: Data(condition.bytes))
        try file.close()
    }
}
