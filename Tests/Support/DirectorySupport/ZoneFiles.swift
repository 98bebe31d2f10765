import CaseDirectory
import Foundation
import Testing

/// Loads the machine's time zone files, if present, and builds synthetic ones.
package enum ZoneFiles {
    package static let directory = "/usr/share/zoneinfo/"

    package static func bytes(_ name: String) -> [UInt8]? {
        FileManager.default.contents(atPath: directory + name).map { Array($0) }
    }

    /// Whether the machine has zone files. If not, the tests that need them are reported as
    /// skipped.
    package static let areThere = bytes("Europe/Stockholm") != nil

    package static func rules(_ name: String) throws -> ZoneRules {
        try ZoneRules(tzif: try #require(bytes(name), "no zone file \(name)"))
    }

    /// Builds a TZif file, version 2 by default.
    package static func build(
        offsets: [Int32],
        changes: [(at: Int64, type: UInt8)] = [],
        footer: String,
        version: UInt8 = UInt8(ascii: "2"),
        leapCount: UInt32 = 0
    ) -> [UInt8] {
        func header(_ counts: [UInt32]) -> [UInt8] {
            Array("TZif".utf8) + [version] + [UInt8](repeating: 0, count: 15)
                + counts.flatMap { bigEndian(UInt64($0), 4) }
        }
        var bytes = header([0, 0, 0, 0, 0, 0])
        bytes += header([
            0, 0, leapCount, UInt32(changes.count), UInt32(offsets.count), 4,
        ])
        for change in changes { bytes += bigEndian(UInt64(bitPattern: change.at), 8) }
        bytes += changes.map(\.type)
        for offset in offsets {
            bytes += bigEndian(UInt64(UInt32(bitPattern: offset)), 4) + [0, 0]
        }
        bytes += Array("ABC\0".utf8)
        return bytes + Array("\n\(footer)\n".utf8)
    }

    private static func bigEndian(_ value: UInt64, _ count: Int) -> [UInt8] {
        (0..<count).reversed().map { UInt8(truncatingIfNeeded: value >> UInt64($0 * 8)) }
    }
}

/// Seconds since 1970 of a civil time in UTC.
package func utc(
    _ year: Int64,
    _ month: Int64,
    _ day: Int64,
    _ hour: Int64 = 0,
    _ minute: Int64 = 0
)
    -> Int64
{
    CivilDay(year: year, month: month, day: day).localSeconds + hour * 3_600 + minute * 60
}
