import ArgumentParser
import CaseClient
import Primitives
import Synchronization

struct TopCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "top",
        abstract: "Watch nodes and groups live: leaders, lag, rates, times, disk.",
        discussion: """
            Fetches each node's metrics through the client port. Needs an admin's token. In a \
            terminal, the page refreshes until q or Ctrl-C. Without a terminal, with --once or \
            with --output json, samples are printed one after another. Rates are computed between \
            two samples.

            EXAMPLES
              casectl cluster top
              casectl cluster top --once
              casectl cluster top --count 60 --interval 10s -o json >> metrics.jsonl
            """
    )

    /// The minimum interval between samples. Faster polling would show up as load in the metrics.
    private static let intervalMin = Duration.milliseconds(100)

    @Option(help: "The time between samples, such as 2s or 500ms.")
    var interval = "2s"

    @Option(help: "Exit after this many samples. Default without a terminal: 1.")
    var count: Int?

    @Flag(help: "Print one sample.")
    var once = false

    @OptionGroup var global: GlobalOptions

    func validate() throws {
        _ = try pause()
        if let count, count < 1 { throw ValidationError("--count: at least 1") }
        if once, count != nil { throw ValidationError("--once and --count exclude each other") }
    }

    private func pause() throws -> Duration {
        guard let span = TimeSpan(interval), .milliseconds(span.milliseconds) >= Self.intervalMin
        else {
            throw ValidationError("--interval: '\(interval)' is not a time of at least 100ms")
        }
        return .milliseconds(span.milliseconds)
    }

    func run(_ session: Session) async throws {
        let watcher = TopWatcher(session.client)
        do {
            if once || session.format == .json || !Screen.isPossible {
                try await printSamples(watcher, session)
            } else {
                try await live(watcher)
            }
        } catch {
            await watcher.shutdown()
            throw error
        }
        await watcher.shutdown()
    }

    /// Prints samples one after another. Waits one interval before each sample, so that its rates
    /// can be computed.
    private func printSamples(_ watcher: TopWatcher, _ session: Session) async throws {
        let samples = once ? 1 : count ?? 1
        var before = try await watcher.poll()
        for number in 0..<samples {
            try await Task.sleep(for: try pause())
            let now = try await watcher.poll()
            let metrics = TopMetrics(now, after: before)
            if number > 0, session.format == .table { try Terminal.write("\n") }
            try session.show(metrics.json, metrics.text)
            before = now
        }
    }

    private func live(_ watcher: TopWatcher) async throws {
        let before = Mutex(try await watcher.poll())
        let title = "every \(interval)   q quits"
        try await Screen.follow(every: try pause(), count: count) {
            let now = try await watcher.poll()
            let last = before.withLock { before in
                defer { before = now }
                return before
            }
            return "casectl cluster top   \(Times.now)   \(title)\n"
                + TopMetrics(now, after: last).text
        }
    }
}
