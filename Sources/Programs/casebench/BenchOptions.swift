import ArgumentParser
import Primitives

/// The options shared by the workloads that run in rounds.
struct BenchOptions: ParsableArguments {
    @OptionGroup var target: TargetOptions

    @Option(help: "The number of concurrent callers, each with one call in flight.")
    var inFlight: Int = 64

    @Option(help: "The duration of a round, such as 10s.")
    var duration: String = "10s"

    @Option(help: "Warm-up time before the first round, such as 2s; verified, but not measured.")
    var warmUp: String = "2s"

    @Option(help: "How many rounds.")
    var rounds: Int = 1

    @Option(help: "Cases to work on.")
    var cases: Int = 1_000

    @Option(help: "Bytes of a reply.")
    var payload: Int = 256

    @Option(help: "Chooses the cases; the same seed chooses the same ones.")
    var seed: UInt64 = 1

    @Option(help: ArgumentHelp("Write the report to this file as JSON.", valueName: "path"))
    var json: String?

    /// The maximum number of concurrent callers. With more, the benchmark process itself would
    /// distort the measurements.
    private static let inFlightMax = 10_000
    /// The allowed payload sizes in bytes. The minimum leaves space for the header that identifies
    /// each reply. The maximum is the protocol's limit.
    private static let payloadRange = 64...262_144

    func validate() throws {
        guard (1...Self.inFlightMax).contains(inFlight) else {
            throw ValidationError("--in-flight: 1 to \(Self.inFlightMax)")
        }
        guard Self.payloadRange.contains(payload) else {
            throw ValidationError("--payload: 64 to 262144")
        }
        guard (1...100).contains(rounds) else { throw ValidationError("--rounds: 1 to 100") }
        guard (1...1_000_000).contains(cases) else {
            throw ValidationError("--cases: 1 to 1000000")
        }
        guard try span(duration, "--duration") > .zero else {
            throw ValidationError("--duration: must be greater than zero")
        }
        _ = try span(warmUp, "--warm-up")
    }

    func span(_ text: String, _ option: String) throws -> Duration {
        guard let span = TimeSpan(text) else {
            throw ValidationError("\(option): '\(text)' is not a time: write 10s or 500ms")
        }
        return .milliseconds(span.milliseconds)
    }
}
