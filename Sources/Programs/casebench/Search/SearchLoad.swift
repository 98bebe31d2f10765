import ArgumentParser
import CaseClient
import FoundationEssentials
import Glibc

struct SearchLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "search",
        abstract: "Searches, customers, and every list and count, on a node with many cases.",
        discussion: """
            Give it a node of its own: the run counts all cases there as its own, and changes the \
            setting night to archive 95 % of them. A million cases take about 6 GB. A later run \
            with the same --cases uses them again, and an interrupted one continues within a day.

            One caller makes one call at a time. A line says MISSES if a time or size is above \
            its limit. The exit status is 1 only if a response was wrong.
            """
    )

    @OptionGroup var target: TargetOptions

    @Option(help: "The number of cases that the node shall have.")
    var cases: Int = 1_000_000

    @Option(help: "How often each call is made.")
    var repeats: Int = 5

    @Option(
        help: ArgumentHelp("Measure only the lines whose name has this text.", valueName: "text")
    )
    var only: String?

    @Option(
        help: ArgumentHelp("The node's data directory, for the index's size.", valueName: "path"),
        completion: .directory
    )
    var dataDir: String?

    @Option(help: ArgumentHelp("Write the report to this file as JSON.", valueName: "path"))
    var json: String?

    private static let memoryBytesMax: UInt64 = 500_000_000
    private static let indexPerTextMax = 2.5

    /// The JSON report. Sizes are in bytes.
    private struct Results: Encodable {
        let cases: Int
        let probes: [Probe.Result]
        let memoryBytes: UInt64
        let textBytes: Int
        let indexBytes: Int?
        let machine: Machine
    }

    func validate() throws {
        guard (200...10_000_000).contains(cases) else {
            throw ValidationError("--cases: 200 to 10000000")
        }
        guard (1...1_000).contains(repeats) else { throw ValidationError("--repeats: 1 to 1000") }
    }

    func run() async throws {
        let clients = try target.clients()
        do {
            let centre = try await Centre(clients)
            try await centre.fill(cases, BenchOptions.say)
            try await centre.waitForIndex(BenchOptions.say)
            let results = try await measure(centre)
            if let json { try Report.encode(results).write(to: URL(fileURLWithPath: json)) }
            for client in clients { await client.shutdown() }
            let wrong = results.probes.flatMap { probe in probe.wrong.map { "\(probe.name): \($0)" }
            }
            for name in wrong { BenchOptions.say("wrong response: \(name)") }
            guard wrong.isEmpty else { throw ExitCode(1) }
        } catch let error as CaseClientError {
            throw BenchOptions.exit(after: error)
        }
    }

    private func measure(_ centre: Centre) async throws -> Results {
        let (client, count) = (centre.client, try await centre.stored())
        // Notes go to a new case, so the newest resolved one tells when the filling ended.
        func newest(_ status: CaseStatus) async throws -> Case {
            let request = ListRequest.with { ($0.statuses, $0.pageSize) = ([status], 1) }
            let page = try await client.cases.list(request, options: centre.supervisor.call)
            guard let record = page.cases.first else {
                throw ValidationError("no case is \(status): use more --cases on an empty node")
            }
            return record
        }
        let probes =
            try await centre.searchProbes(count: count)
            + [centre.freshWordProbe(on: newest(.new).id)]
            + centre.listProbes(lastChange: newest(.resolved).updatedAt)
        var (results, memory) = ([Probe.Result](), UInt64(0))
        for probe in probes where only.map({ probe.name.contains($0) }) ?? true {
            let result = try await probe.measure(repeats: repeats)
            print(result.line)
            fflush(nil)
            results.append(result)
            memory = max(memory, try await client.cluster.load().residentBytes)
        }
        let verdict = memory > Self.memoryBytesMax ? "; MISSES 500 MB" : ""
        print("the node's memory with \(count) cases: at most \(memory / 1_000_000) MB\(verdict)")
        let text = (0..<count).reduce(0) { $0 + SyntheticCase($1).textBytes }
        let index = try dataDir.map(Self.indexBytes)
        if let index {
            let ratio = (Double(index) / Double(text) * 100).rounded() / 100
            let verdict = ratio > Self.indexPerTextMax ? "; MISSES \(Self.indexPerTextMax)" : ""
            print("the index: \(index / 1_000_000) MB, \(ratio) times the text\(verdict)")
        }
        return Results(
            cases: count,
            probes: results,
            memoryBytes: memory,
            textBytes: text,
            indexBytes: index,
            machine: .current()
        )
    }

    /// Sums the sizes of the search indexes' files, with their write-ahead logs.
    private static func indexBytes(in directory: String) throws -> Int {
        let files = FileManager.default
        let paths = try files.subpathsOfDirectory(atPath: directory).filter {
            $0.contains(".search-index")
        }
        guard !paths.isEmpty else { throw ValidationError("--data-dir: it has no search index") }
        return try paths.reduce(0) { sum, path in
            let size = try files.attributesOfItem(atPath: "\(directory)/\(path)")[.size]
            return sum + Int(size as? UInt64 ?? UInt64(size as? UInt ?? 0))
        }
    }
}
