import ArgumentParser
import CaseClient
import Primitives

/// The options for stale reads, which may return older data and report its age.
struct StaleOptions: ParsableArguments {
    @Flag(
        help:
            """
            Read from the contacted node without asking the leader. Reports how stale the result \
            may be.
            """
    )
    var stale = false

    @Option(
        help: ArgumentHelp(
            "With --stale: ask the leader if the node's data is older than this.",
            valueName: "time"
        )
    )
    var maxAge: String?

    func validate() throws {
        guard maxAge == nil || stale else { throw ValidationError("--max-age requires --stale") }
        _ = try limit()
    }

    /// Returns the maximum acceptable age of the data, or nil if there is no limit.
    func limit() throws -> Duration? {
        guard let maxAge else { return nil }
        guard let span = TimeSpan(maxAge), span.milliseconds >= 0 else {
            throw ValidationError("--max-age: '\(maxAge)' is not a time: write 10s, 500ms or 2m")
        }
        return .milliseconds(span.milliseconds)
    }

    /// Performs a stale read if `--stale` is set. Otherwise performs a linearizable read and
    /// returns a nil `age`.
    func read<Value>(
        stale older: (Duration?) async throws -> StaleResult<Value>,
        _ linearizable: () async throws -> Value
    ) async throws -> (value: Value, age: Duration?) {
        guard stale else { return (try await linearizable(), nil) }
        let answer = try await older(try limit())
        return (answer.value, answer.age)
    }
}

extension Duration {
    var wholeMilliseconds: Int64 {
        components.seconds * 1_000 + components.attoseconds / 1_000_000_000_000_000
    }
}

extension JSONValue {
    /// Returns this object with an `age_ms` member added, if `age` is not nil.
    func aged(_ age: Duration?) -> JSONValue {
        age.map { self + ["age_ms": $0.wholeMilliseconds] } ?? self
    }
}

extension Session {
    /// Prints how stale the table or text output may be. JSON output has `age_ms` in each object
    /// instead.
    func noteAge(_ age: Duration?) {
        guard let age, format == .table else { return }
        Terminal.note(
            age == .zero
                ? "casectl: nothing acknowledged is missing"
                : "casectl: what was acknowledged in the last \(age.wholeMilliseconds) ms may be missing"
        )
    }
}
