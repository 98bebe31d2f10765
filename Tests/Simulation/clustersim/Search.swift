import ClusterSimulator
import Foundation

/// The totals of a search, which one process hands to the next.
///
/// A server's parts retain each other until their process exits, so each world leaves about 40 MB
/// behind. A long search therefore replaces its process now and then.
struct Search: Codable {
    static let worldsPerProcess = 16
    private static let variable = "CLUSTERSIM_SEARCH"

    var nextSeed: UInt64
    var start = ContinuousClock.now
    var coverage = Coverage()
    var steps: UInt64 = 0
    var answered = 0
    var cases = 0
    var worlds = 0

    var time: Duration { .now - start }

    /// Returns the search that this process continues, if there is one.
    static func inherited() throws -> Search? {
        try ProcessInfo.processInfo.environment[variable].map {
            try JSONDecoder().decode(Search.self, from: Data($0.utf8))
        }
    }

    mutating func add(_ report: WorldReport) {
        coverage.add(report.coverage)
        steps += report.steps
        answered += report.answered
        cases += report.cases
        worlds += 1
        nextSeed += 1
    }

    /// Starts this program afresh, with the same arguments and process ID.
    func continueInNewProcess() throws -> Never {
        setenv(Self.variable, String(decoding: try JSONEncoder().encode(self), as: UTF8.self), 1)
        fflush(nil)
        execvp(CommandLine.arguments[0], CommandLine.unsafeArgv)
        throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .ENOEXEC)
    }
}
