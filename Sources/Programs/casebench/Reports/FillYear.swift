import ArgumentParser
import CaseModel
import CaseStore
import FoundationEssentials
import Glibc
import Primitives
import ReplicaStore

/// A node's clock can't be set back by a year, so this command runs the cases' rules itself, and
/// writes their statistics as a shard does.
struct FillYear: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fill-year",
        abstract:
            "Adds the statistics of a made-up year to a stopped node, for the workload report.",
        discussion: """
            Give it a new single node of its own, which has been started and stopped. The cases have \
            10 queues, 50 agents, 4 channels and 30 tags. Only their statistics are stored, and \
            can't be removed again.
            """
    )

    @Option(
        help: ArgumentHelp("The node's data directory.", valueName: "path"),
        completion: .directory
    )
    var dataDir: String

    @Option(help: "The number of cases.")
    var cases: Int = 1_000_000

    /// The number of cases whose statistics are written in one transaction.
    private static let batch = 4_000

    func validate() throws {
        guard (1...10_000_000).contains(cases) else {
            throw ValidationError("--cases: 1 to 10000000")
        }
    }

    func run() async throws {
        let lock = open("\(dataDir)/lock", O_RDWR)
        guard lock >= 0, flock(lock, LOCK_EX | LOCK_NB) == 0 else {
            throw ValidationError("--data-dir: it is not the directory of a stopped node")
        }
        defer { close(lock) }
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(dataDir)/store")
            .compactMap { $0.wholeMatch(of: /(shard-\d+)\.sqlite/).map { String($0.1) } }.sorted()
        let now = Timestamp(millisecondsSince1970: Int64(Date().timeIntervalSince1970 * 1_000))
        let cores = ProcessInfo.processInfo.activeProcessorCount
        _ = try await inParallel(names.count, inFlight: cores) { [dataDir, cases] index in
            let shard = ShardID(.init(index))
            let location = StoreLocation(directory: "\(dataDir)/store", name: names[index])
            let store = try ShardStore(at: location, shard: shard)
            var year = SyntheticYear(shard: shard, cases: cases, until: now)
            let numbers = Array(stride(from: index, to: cases, by: names.count))
            for start in stride(from: 0, to: numbers.count, by: Self.batch) {
                let part = numbers[start...].prefix(Self.batch)
                try store.addStatistics(year.statistics(of: part))
            }
            try store.close()
            BenchOptions.say("\(names[index]): \(numbers.count) cases")
        }
    }
}
