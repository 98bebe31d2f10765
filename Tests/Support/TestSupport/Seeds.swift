import Foundation

/// The seeds of tests that take seconds for each seed.
package enum Seeds {
    private static let isShortRun =
        ProcessInfo.processInfo.environment["CASECLUSTER_LEVEL", default: "short"] == "short"

    /// Returns the first quarter of `all` in a plain `Deploy/test`, and all of it in any other run.
    package static func scaled(_ all: ClosedRange<UInt64>) -> ClosedRange<UInt64> {
        isShortRun ? all.lowerBound...all.lowerBound + UInt64(all.count - 1) / 4 : all
    }
}
