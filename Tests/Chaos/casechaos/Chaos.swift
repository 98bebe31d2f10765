// Runs real nodes under injected faults, once or several times in sequence. The same seed
// reproduces the same fault plan.

import ArgumentParser
import ChaosHarness
import Foundation
import Synchronization

@main
struct Chaos: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "casechaos",
        abstract: "Runs real nodes under real faults, and checks every guarantee.",
        discussion: """
            Named plans:
            \((NamedPlan.all + [.noSync]).map { "  \($0.name): \($0.summary)" }.joined(separator: "\n"))

            Exit codes: 0 every guarantee held; 1 one was violated or could not be decided; 2 the run \
            could not be carried out; 64 bad options; 130 interrupted by a signal, after cleaning up.
            """
    )

    @Option(help: "The minutes of random faults, for all seeds together.")
    var minutes = 2.0

    @Option(help: "The first plan's seed. Default: a random one, or 1 with --plan.")
    var seed: UInt64?

    @Option(help: "The number of plans, with consecutive seeds. Each gets a new cluster.")
    var seeds = 1

    @Flag(help: "Replay the parts of plans that once found a bug, instead of random faults.")
    var known = false

    @Option(help: "Named plans to run instead of random faults, separated by commas; or all.")
    var plan: String?

    @Flag(
        help: """
            With --plan: run as many rounds as a release needs, and enforce the limits on the time \
            without service. Needs a release build and an idle machine.
            """
    )
    var release = false

    @Option(help: "3 or 5.")
    var nodes = 3

    @Option(
        help: ArgumentHelp(
            "Kinds or groups of faults, separated by commas: "
                + FaultKind.groups.keys.sorted().joined(separator: ", ") + "; "
                + FaultKind.allCases.map(\.rawValue).joined(separator: ", ") + "; or none."
        )
    )
    var faults = "all"

    @Option(
        help: ArgumentHelp(
            "Separated by commas: "
                + WorkloadKind.allCases.map(\.rawValue).joined(separator: ", ") + "; or all."
        )
    )
    var workload = "all"

    @Option(help: "Make this many cases in the workload create, with more workers, or fail.")
    var cases = 0

    @Option(help: "Where nodes run: namespaces (needs root), loopback, or the best available.")
    var hosts = ChaosHosts.best

    @Option(help: "Where the HTML page goes; with several seeds one for each, numbered.")
    var page: String?

    @Option(help: "A table for people, or JSON for programs: one object a run, on the last lines.")
    var output = Output.table

    @Option(help: "A planted bug to enable in the nodes. Needs a build with CASECLUSTER_FAULTS=1.")
    var deliberate: String?

    @Flag(help: "End at the first violation.")
    var stopAtViolation = false

    @Flag(help: "Print the plan of faults and make none of them.")
    var planOnly = false

    enum Output: String, ExpressibleByArgument, CaseIterable { case table, json }

    func validate() throws {
        guard nodes == 3 || nodes == 5 else { throw ValidationError("--nodes: 3 or 5") }
        guard minutes > 0, minutes <= 24 * 60 else {
            throw ValidationError("--minutes: more than nothing, at most a day")
        }
        guard (1...1_000).contains(seeds) else { throw ValidationError("--seeds: 1 to 1,000") }
        _ = try kinds()
        _ = try workloads()
        _ = try namedPlans()
        guard plan == nil || !(known || planOnly) else {
            throw ValidationError("--plan: not with --known or --plan-only")
        }
        guard plan != nil || !release else { throw ValidationError("--release: needs --plan") }
    }

    private func namedPlans() throws -> [NamedPlan] {
        if plan == "all" { return NamedPlan.all }
        return try (plan ?? "").split(separator: ",").map { name in
            guard let found = (NamedPlan.all + [.noSync]).first(where: { $0.name == name }) else {
                throw ValidationError("--plan: there is no '\(name)'")
            }
            return found
        }
    }

    private func kinds() throws -> [FaultKind] {
        if faults == "none" { return [] }
        var kinds: Set<FaultKind> = []
        for name in faults.split(separator: ",").map(String.init) {
            if let group = FaultKind.groups[name] {
                kinds.formUnion(group)
            } else if let kind = FaultKind(rawValue: name) {
                kinds.insert(kind)
            } else {
                throw ValidationError("--faults: there is no '\(name)'")
            }
        }
        // Use declaration order, so that the plan does not depend on the order of the arguments.
        return FaultKind.allCases.filter { kinds.contains($0) }
    }

    private func workloads() throws -> [WorkloadKind] {
        if workload == "all" { return WorkloadKind.allCases }
        let names = workload.split(separator: ",").map(String.init)
        for name in names where WorkloadKind(rawValue: name) == nil {
            throw ValidationError("--workload: there is no '\(name)'")
        }
        return WorkloadKind.allCases.filter { names.contains($0.rawValue) }
    }

    func run() async throws {
        let interruption = Interruption { say("interrupted: cleaning up") }
        let signals = interruption.listen()
        defer { for signal in signals { signal.cancel() } }
        var reports: [ChaosReport] = []
        let plans = try plans()
        for (number, asked) in plans.enumerated() {
            var options = asked
            if options.namedPlan == nil {
                options.nodes = nodes
                options.hosts = hosts
                if options.piece == nil { options.faults = try kinds() }
                options.workloads = try workloads()
                options.cases = cases
            }
            options.isForRelease = release
            options.deliberate = deliberate
            options.stopsAtViolation = stopAtViolation
            let run = ChaosRun(options)
            if planOnly {
                show(run.plan)
                continue
            }
            reports.append(try await hold(run, plans.count == 1 ? nil : number + 1, interruption))
        }
        guard !planOnly else { return }
        Summary(reports: reports).write(asJSON: output == .json)
        if reports.contains(where: { !$0.violations.isEmpty }) { throw ExitCode(1) }
    }

    /// Returns the options for each run requested on the command line.
    private func plans() throws -> [ChaosOptions] {
        guard plan == nil else { return try namedPlans().map { ChaosOptions($0, seed: seed ?? 1) } }
        guard !known else {
            return KnownPiece.all.map { piece in
                var options = ChaosOptions(seed: piece.seed, lasts: piece.lasts)
                options.piece = piece.window
                options.faults = piece.kinds
                return options
            }
        }
        let first = seed ?? UInt64.random(in: 1...1_000_000_000)
        return (0..<seeds).map { number in
            ChaosOptions(seed: first + UInt64(number), lasts: Int(minutes * 60_000) / seeds)
        }
    }

    private func show(_ plan: FaultPlan) {
        print("seed \(plan.settings.seed): \(plan.faults.count) faults")
        for fault in plan.faults {
            print("  \(fault.startsAt) to \(fault.endsAt) ms: \(fault.summary)")
        }
    }

    private func hold(
        _ run: ChaosRun,
        _ number: Int?,
        _ interruption: Interruption
    ) async throws -> ChaosReport {
        say(run.options.title)
        let report: ChaosReport
        let running = Task { try await run.run { say($0) } }
        interruption.cancels(running)
        do {
            report = try await running.value
        } catch {
            guard !running.isCancelled else { throw ExitCode(Self.interrupted) }
            FileHandle.standardError.write(Data("casechaos: \(error)\n".utf8))
            throw ExitCode(2)
        }
        if let page {
            let path = number.map { Self.numbered(page, $0) } ?? page
            try Data(ReportPage(report).html.utf8).write(to: URL(filePath: path))
            say("page: \(path)")
        }
        return report
    }

    /// The exit code that shells use for SIGINT.
    private static let interrupted: Int32 = 130

    private static func numbered(_ path: String, _ number: Int) -> String {
        let url = URL(filePath: path)
        let stem = url.deletingPathExtension().path(percentEncoded: false)
        return "\(stem)-\(number).\(url.pathExtension.isEmpty ? "html" : url.pathExtension)"
    }

    /// Prints a progress line without buffering. With JSON output, progress goes to standard error
    /// to keep it out of the result.
    private func say(_ line: String) {
        let stream = output == .json ? FileHandle.standardError : .standardOutput
        stream.write(Data((line + "\n").utf8))
    }
}

extension ChaosHosts: ExpressibleByArgument {}

/// Cancels the current chaos run on the first termination signal. A second signal terminates the
/// program.
///
/// All runs must share one instance. If each run creates its own signal sources, only the first run
/// receives signals.
private final class Interruption: Sendable {
    private struct State {
        var isInterrupted = false
        var running: Task<ChaosReport, any Error>?
    }

    private let state = Mutex(State())
    private let onSignal: @Sendable () -> Void

    init(_ onSignal: @escaping @Sendable () -> Void) { self.onSignal = onSignal }

    /// Handles signals for as long as the caller retains the returned sources.
    func listen() -> [any DispatchSourceSignal] {
        [SIGINT, SIGTERM, SIGHUP].map { number in
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler { [self] in
                signal(number, SIG_DFL)
                interrupt()
            }
            source.activate()
            return source
        }
    }

    private func interrupt() {
        onSignal()
        let running = state.withLock { state in
            state.isInterrupted = true
            return state.running
        }
        running?.cancel()
    }

    /// Registers the task to cancel on a signal. Cancels it immediately if a signal has already
    /// arrived.
    func cancels(_ task: Task<ChaosReport, any Error>) {
        let isLate = state.withLock { state in
            state.running = task
            return state.isInterrupted
        }
        if isLate { task.cancel() }
    }
}
