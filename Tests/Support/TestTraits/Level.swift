import Foundation
import Testing

/// Says which command runs a test. Every suite has a level, and a test may have a higher one.
///
/// The trait also schedules the test. By itself, `swift test` starts all tests at once on one thread
/// for each core, so that a long computation would make another test's node miss its deadlines.
package enum Level: Int, CaseIterable, SuiteTrait, TestTrait, TestScoping {
    case plain, all, beforeRelease

    /// The level of this run, which `Deploy/test` puts into CASECLUSTER_LEVEL.
    static let current: Level =
        switch ProcessInfo.processInfo.environment["CASECLUSTER_LEVEL"] ?? "short" {
        case "short": .plain
        case "long": .all
        case "release": .beforeRelease
        default: fatalError("CASECLUSTER_LEVEL must be short, long or release")
        }

    package var isRecursive: Bool { true }

    package func prepare(for test: Test) async throws {
        try await ConditionTrait.enabled(
            if: rawValue <= Self.current.rawValue,
            "runs with Deploy/test \(self == .all ? "--all" : "--release")"
        ).prepare(for: test)
    }

    /// Wraps a test function with all its arguments. Its time limit starts inside, after the wait.
    package func scopeProvider(for test: Test, testCase: Test.Case?) -> Level? {
        !test.isSuite && testCase == nil ? self : nil
    }

    package func provideScope(
        for test: Test,
        testCase: Test.Case?,
        performing body: @Sendable () async throws -> Void
    ) async throws {
        try await Scheduler.shared.run(test) {
            try await ParallelizationTrait.serialized
                .provideScope(for: test, testCase: testCase, performing: body)
        }
    }
}

extension Trait where Self == Level {
    /// `swift test` runs it. It needs nothing but the build's libraries.
    package static var short: Level { .plain }
    /// `Deploy/test --all` runs it. It may use what `Deploy/Scripts/prepare test` installs.
    package static var long: Level { .all }
    /// A job of `Deploy/test --release` runs it.
    package static var release: Level { .beforeRelease }
}

extension Tag {
    /// No other test runs beside this one, because it changes or measures the whole process.
    @Tag package static var exclusive: Self
}
