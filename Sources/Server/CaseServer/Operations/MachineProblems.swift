import CaseAPI
import CaseDirectory
import Glibc
import Primitives

extension NodeAssembly {
    /// The current problems of this node's disk, search indexes and certificates.
    var machineProblems: [Problem] {
        let node = directory.nodeID
        let disk = diskProblem.map { Problem(.disk, on: node, $0) }
        return [disk ?? indexer.problem(on: node)].compactMap { $0 }
            + certificates.problems(on: node)
    }

    private var diskProblem: String? {
        if log.lacksSpace { return "it is full or hangs, so this node saves nothing" }
        return Self.spaceProblem(at: directory.path)
    }

    /// Returns nil unless the disk that holds `path` is nearly full or can't be measured.
    static func spaceProblem(at path: String) -> String? {
        var disk = statvfs()
        guard statvfs(path, &disk) == 0 else {
            return "its free space can't be read: \(String(cString: strerror(errno)))"
        }
        let block = UInt64(disk.f_frsize)
        let reserve = Self.reserveBytes(ofDisk: UInt64(disk.f_blocks) * block)
        guard UInt64(disk.f_bavail) * block < reserve else { return nil }
        return "less than \(reserve >> 20) MiB are free, so customers' uploads are refused"
    }

    /// Returns the free space below which a disk is nearly full: a tenth of it, between 256 MiB and
    /// 10 GiB, and at most a quarter.
    static func reserveBytes(ofDisk bytes: UInt64) -> UInt64 {
        min(max(bytes / 10, 256 << 20), 10 << 30, bytes / 4)
    }
}
