import ArgumentParser
import CaseClient
import FoundationEssentials
import Glibc
import Primitives

/// Generates load from a separate process, then verifies that the cluster stored every acknowledged
/// write.
@main
struct Casebench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "casebench",
        abstract: "Puts load on a cluster and checks that no acknowledged write was lost.",
        discussion: """
            Callers run in a closed loop: each waits for a response before its next call. Latency \
            is measured at the caller for successful calls, including retries, in buckets 0.8 % \
            wide. Afterwards everything is read back. Each acknowledged reply must exist exactly \
            once, unaltered, at the version in its receipt and in its caller's order. A reply \
            with an unknown outcome may exist at most once. On a mismatch, or if no call \
            succeeds, the exit status is 1.

            A run creates its own team, queue, agents and tokens, and lifts the limits staff-rate \
            and requester-rate. It never removes cases: use a dedicated cluster.

            EXAMPLES
              casebench reply --in-flight 256 --duration 30s --rounds 3 --json reply.json
              casebench lifecycle --in-flight 64
              casebench desk --cases 300000 --in-flight 4
              casebench browsers --browsers 2000 --in-flight 20 --duration 30s
              casebench chat --chats 200 --idle 1000 --duration 60s
              casebench search --cases 1000000 --data-dir casenode-data
              casebench suggest --articles 500
              casebench fill-year --data-dir casenode-data
              casebench report
              casebench triggers --bytes 4000
              casebench read --server n1:7400,n2:7400,n3:7400 --ca tls/ca.pem
            """,
        version: "casebench \(ProgramVersion.text)",
        subcommands: [
            ReplyLoad.self, LifecycleLoad.self, ReadLoad.self, DeskLoad.self, BrowserLoad.self,
            ChatLoad.self, SearchLoad.self, SuggestLoad.self, FillYear.self, ReportLoad.self,
            TriggerLoad.self,
        ]
    )
}

struct ReplyLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reply",
        abstract: "Replies to existing cases."
    )

    @OptionGroup var options: BenchOptions

    /// The maximum number of agents over which the benchmark spreads its cases and requests.
    private static let agentsMax = 32

    func run() async throws {
        try await options.measure(
            agents: min(Self.agentsMax, options.cases),
            requesters: 0
        ) { stage in
            try await ReplyWorkload(
                stage: stage,
                caseCount: options.cases,
                payloadBytes: options.payload,
                seed: options.seed
            )
        }
    }
}

struct LifecycleLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lifecycle",
        abstract: "Full case lifecycles: create, assign, reply, resolve, accept."
    )

    @OptionGroup var options: BenchOptions

    func run() async throws {
        // Each agent owns one case at a time, so the per-agent case limit does not affect the
        // measurement.
        try await options.measure(
            agents: options.inFlight,
            requesters: options.inFlight
        ) { stage in
            LifecycleWorkload(stage: stage, payloadBytes: options.payload)
        }
    }
}

struct ReadLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "read",
        abstract: "Linearizable reads of single cases."
    )

    @OptionGroup var options: BenchOptions

    func run() async throws {
        try await options.measure(agents: min(32, options.cases), requesters: 0) { stage in
            try await ReadWorkload(stage: stage, caseCount: options.cases, seed: options.seed)
        }
    }
}

struct DeskLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "desk",
        abstract: "Lists and counts, as agents' desks ask for them, in a help desk with many cases."
    )

    @OptionGroup var options: BenchOptions

    @Option(help: "The number of desks that watch all changes during the run.")
    var watchers: Int = 200

    func validate() throws {
        guard (0...10_000).contains(watchers) else {
            throw ValidationError("--watchers: 0 to 10000")
        }
    }

    func run() async throws {
        try await options.measure(agents: max(1, watchers), requesters: 0) { stage in
            try await DeskWorkload(
                stage: stage,
                caseCount: options.cases,
                watchers: watchers,
                seed: options.seed,
                BenchOptions.say
            )
        }
    }
}

struct BrowserLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "browsers",
        abstract: "The time until a case change reaches every open browser that it concerns.",
        discussion: """
            Each caller changes a case once per second, so --in-flight is the number of changes \
            per second. Latency is measured at the last browser to be notified. Each browser needs \
            a file descriptor here and on the node: see ulimit -n.
            """
    )

    @OptionGroup var options: BenchOptions

    @Option(help: ArgumentHelp("The desk's address (plain HTTP).", valueName: "host:port"))
    var desk: String = "127.0.0.1:7480"

    @Option(help: "The number of open browsers, one per agent.")
    var browsers: Int = 2_000

    @Option(help: "Teams that the agents are spread over: a change concerns one of them.")
    var teams: Int = 10

    func validate() throws {
        guard (1...10_000).contains(browsers) else {
            throw ValidationError("--browsers: 1 to 10000")
        }
        guard (1...browsers).contains(teams) else {
            throw ValidationError("--teams: must be from 1 to the number of browsers")
        }
    }

    func run() async throws {
        let desk = try CaseEndpoint(desk)
        try await options.measure(agents: browsers, requesters: 0) { stage in
            try await BrowserWorkload(
                stage: stage,
                desk: desk,
                browsers: browsers,
                teams: teams,
                callers: options.inFlight
            )
        }
    }
}

struct ChatLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "chat",
        abstract:
            "The time until a chat rings, and until each of its lines reaches the other side.",
        discussion: """
            Visitors and agents use the HTTP routes of the widget and the desk. Each agent holds \
            two chats. --chats replaces --in-flight. The run lifts the limits for visitors. Each \
            stream needs a file descriptor here and on the node: see ulimit -n.
            """
    )

    @OptionGroup var options: BenchOptions

    @Option(help: ArgumentHelp("The desk's address (plain HTTP).", valueName: "host:port"))
    var desk: String = "127.0.0.1:7480"

    @Option(help: "The number of chats in which both sides write.")
    var chats: Int = 200

    @Option(help: "The number of further chats whose frames are open and silent.")
    var idle: Int = 1_000

    @Option(help: "The number of emails that wait in the chats' queues.")
    var emails: Int = 500

    @Option(help: "Teams that the agents are spread over, each with its own widget.")
    var teams: Int = 10

    @Option(help: "The time between two lines of one chat, such as 5s.")
    var pause: String = "5s"

    private var agents: Int { (chats + 1) / ChatWorkload.chatsPerAgent }

    func validate() throws {
        guard (1...5_000).contains(chats) else { throw ValidationError("--chats: 1 to 5000") }
        guard (0...10_000).contains(idle) else { throw ValidationError("--idle: 0 to 10000") }
        guard (0...100_000).contains(emails) else { throw ValidationError("--emails: 0 to 100000") }
        guard (1...40).contains(teams) else { throw ValidationError("--teams: 1 to 40") }
        guard try options.span(pause, "--pause") > .zero else {
            throw ValidationError("--pause: must be greater than zero")
        }
    }

    func run() async throws {
        let plan = ChatWorkload.Plan(
            desk: try CaseEndpoint(desk),
            chats: chats,
            idle: idle,
            emails: emails,
            teams: min(teams, agents),
            pause: try options.span(pause, "--pause"),
            payloadBytes: options.payload
        )
        var options = options
        (options.inFlight, options.cases) = (chats, chats)
        try await options.measure(agents: agents, requesters: 0) {
            try await ChatWorkload(stage: $0, plan)
        }
    }
}

extension BenchOptions {
    /// Sets up the cluster, runs the workload, verifies the stored data and reports the results.
    func measure<Load: Workload>(
        agents: Int,
        requesters: Int,
        _ make: (BenchDirectory) async throws -> Load
    ) async throws {
        let clients = try target.clients()
        do {
            let status = try await clients[0].cluster.status()
            let started = Date()
            let run = String(UInt64(started.timeIntervalSince1970 * 1_000), radix: 36)
            Self.say("run \(run): setting up")
            let stage = try await BenchDirectory.set(
                run: run,
                clients: clients,
                agents: agents,
                requesters: requesters
            )
            let workload = try await make(stage)
            let runner = Runner(
                workload: workload,
                inFlight: inFlight,
                warmUp: try span(warmUp, "--warm-up"),
                duration: try span(duration, "--duration"),
                rounds: rounds
            )
            let (measured, audit) = try await runner.run(Self.say)
            guard let median = Report.median(measured) else { return }
            let verification = Verification(audit)
            let report = Report(
                workload: Load.name,
                startedAt: started.formatted(.iso8601),
                servers: target.server,
                serverVersion: status.version,
                nodes: status.nodes.count,
                shards: Int(status.shardCount),
                inFlight: inFlight,
                connections: clients.count,
                cases: cases,
                payloadBytes: payload,
                seed: seed,
                latencyPrecision: "buckets at most 1/128 wide, upper ends",
                median: median,
                rounds: measured,
                verification: verification,
                machine: Machine.current()
            )
            print("\(Load.name), \(inFlight) in flight: \(median.line)")
            print(verification.line)
            for finding in verification.findings { Self.say(finding) }
            if let json { try report.encoded().write(to: URL(fileURLWithPath: json)) }
            for client in clients { await client.shutdown() }
            guard measured.contains(where: { $0.operations > 0 }) else {
                let kinds = Set(measured.flatMap(\.errors.keys)).sorted().joined(separator: ", ")
                Self.say("casebench: no call succeeded. The errors: \(kinds)")
                throw ExitCode(1)
            }
            guard verification.passed else { throw ExitCode(1) }
        } catch let error as CaseClientError {
            throw Self.exit(after: error)
        }
    }

    /// Prints the error, and returns its exit code.
    static func exit(after error: CaseClientError) -> ExitCode {
        say("casebench: \(error)")
        return ExitCode(error.outcomeUnknown || error.code == .unavailable ? 69 : 1)
    }

    static func say(_ line: String) {
        // Progress output is optional, so write errors are ignored.
        _ = write(STDERR_FILENO, line + "\n", line.utf8.count + 1)
    }
}
