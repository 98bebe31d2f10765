import Foundation

/// The seeds of tests that take seconds for each seed.
package enum Seeds {
    private static let isForRelease =
        ProcessInfo.processInfo.environment["CASECLUSTER_LEVEL"] == "release"

    /// Returns `all` in a release job, and its first quarter in any other run.
    package static func scaled(_ all: ClosedRange<UInt64>) -> ClosedRange<UInt64> {
        isForRelease ? all : all.lowerBound...all.lowerBound + UInt64(all.count - 1) / 4
    }
}
