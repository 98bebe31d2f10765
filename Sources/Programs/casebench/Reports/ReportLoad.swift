import ArgumentParser
import CaseClient

struct ReportLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "The time of a year's report, on a node that fill-year has filled.",
        discussion: """
            The run sets the cluster's time zone. One caller makes one call at a time. A line says \
            MISSES if a time is above its limit. The exit status is 1 only if a response was wrong.
            """
    )

    @OptionGroup var target: TargetOptions

    @Option(help: "The number of cases that fill-year has counted.")
    var cases: UInt64 = 1_000_000

    @Option(help: "How often each call is made.")
    var repeats: Int = 9

    @Option(help: "The time zone. Days that differ from those of UTC cost more.")
    var timeZone = "Europe/Stockholm"

    private static let limitMs = 200.0

    func validate() throws {
        guard (1...1_000).contains(repeats) else { throw ValidationError("--repeats: 1 to 1000") }
    }

    func run() async throws {
        let clients = try target.clients()
        var wrong: [String] = []
        do {
            try await clients[0].cluster.setSetting("time-zone", to: timeZone)
            for probe in probes(clients[0]) {
                let result = try await probe.measure(repeats: repeats)
                print(result.line)
                wrong += result.wrong.map { "\(probe.name): \($0)" }
            }
        } catch let error as CaseClientError {
            throw BenchOptions.exit(after: error)
        }
        for client in clients { await client.shutdown() }
        for name in wrong { BenchOptions.say("wrong response: \(name)") }
        guard wrong.isEmpty else { throw ExitCode(1) }
    }

    private func probes(_ client: CaseClient) -> [Probe] {
        func variant(
            _ name: String,
            isAll: Bool = false,
            _ change: (inout ReportRequest) -> Void
        ) -> Probe.Variant {
            let request = ReportRequest.with {
                ($0.days, $0.groupBy) = (UInt32(SyntheticYear.days + 2), .queue)
                change(&$0)
            }
            return Probe.Variant(name: name) { [cases] in
                let report = try await client.cases.report(request)
                return report.isConsistent(request) && (!isAll || report.total.created == cases)
            }
        }
        let breakdowns = Dimension.allCases.map { by in
            variant("by \(by)", isAll: true) { $0.groupBy = by }
        }
        let filters = [
            variant("a queue, by agent") {
                ($0.queue, $0.groupBy) = (SyntheticYear.queue(0), .agent)
            },
            variant("an agent, by queue") { $0.agent = SyntheticYear.agent(0) },
            variant("a channel, by queue") { $0.channel = .email },
            variant("a tag, by queue") { $0.tag = SyntheticYear.tag(0) },
        ]
        let series = [ReportInterval.week, .day].map { (interval: ReportInterval) in
            variant("by \(interval)", isAll: true) { $0.interval = interval }
        }
        let narrow = variant("a queue and a channel, by agent") {
            ($0.queue, $0.channel, $0.groupBy) = (SyntheticYear.queue(0), .email, .agent)
        }
        let short = [UInt32(1), 7, 30].map { days in variant("\(days) days") { $0.days = days } }
        return [
            Probe(name: "a year", limitMs: Self.limitMs, variants: breakdowns),
            Probe(name: "a shorter period", limitMs: Self.limitMs, variants: short),
            Probe(name: "a year with a filter", limitMs: nil, variants: filters),
            Probe(name: "a year with a finer series", limitMs: nil, variants: series),
            Probe(name: "a year with two filters", limitMs: nil, variants: [narrow]),
        ]
    }
}

extension CaseReport {
    /// True if the parts add up to the total. They are read from different rows.
    fileprivate func isConsistent(_ request: ReportRequest) -> Bool {
        func addsUp(_ rows: [Metrics]) -> Bool {
            [\Metrics.created, \.resolved, \.firstResponseTime.count, \.slaTargets].allSatisfy {
                number in
                rows.reduce(0) { $0 + $1[keyPath: number] } == total[keyPath: number]
            }
        }
        return addsUp(series) && (request.groupBy == .tag || addsUp(groups))
            && busiestHours.reduce(0, +) == total.created
    }
}
