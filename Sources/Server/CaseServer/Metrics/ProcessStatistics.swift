import Foundation
import Glibc

/// Operating system statistics of this process and its data disk. Reading them from /proc takes
/// tens of microseconds.
struct ProcessStatistics: Sendable {
    var residentBytes: UInt64 = 0
    var processorSeconds = 0.0
    var openDescriptors = 0
    var descriptorsMax: UInt64 = 0
    var diskFreeBytes: UInt64 = 0
    var diskSizeBytes: UInt64 = 0

    /// Reads the current values. A value that can't be read is 0.
    init(dataDirectory: String) {
        residentBytes = Self.residentPages() * UInt64(sysconf(Int32(_SC_PAGESIZE)))
        var usage = rusage()
        if getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage) == 0 {
            processorSeconds = Self.seconds(usage.ru_utime) + Self.seconds(usage.ru_stime)
        }
        openDescriptors = Self.countDescriptors()
        var limit = rlimit()
        if getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 {
            descriptorsMax = UInt64(limit.rlim_cur)
        }
        var disk = statvfs()
        if statvfs(dataDirectory, &disk) == 0 {
            diskFreeBytes = UInt64(disk.f_bavail) * UInt64(disk.f_frsize)
            diskSizeBytes = UInt64(disk.f_blocks) * UInt64(disk.f_frsize)
        }
    }

    /// Returns the resident set size in pages, the second field of /proc/self/statm.
    private static func residentPages() -> UInt64 {
        guard let data = FileManager.default.contents(atPath: "/proc/self/statm") else { return 0 }
        let words = String(decoding: data, as: UTF8.self).split(separator: " ")
        return words.count > 1 ? UInt64(words[1]) ?? 0 : 0
    }

    private static func countDescriptors() -> Int {
        do {
            // Subtract the descriptor that is open for listing the directory.
            return max(
                0,
                try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count - 1
            )
        } catch {
            return 0
        }
    }

    private static func seconds(_ time: timeval) -> Double {
        Double(time.tv_sec) + Double(time.tv_usec) / 1_000_000
    }

    /// Returns the file's size in bytes, or 0 if the file does not exist.
    static func bytes(of path: String) -> UInt64 {
        var status = stat()
        return stat(path, &status) == 0 ? UInt64(max(0, status.st_size)) : 0
    }
}
