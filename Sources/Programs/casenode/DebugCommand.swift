import ArgumentParser
import CaseServer
import Foundation

struct DebugCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "debug",
        abstract: "Tools for inspecting a stopped node's data.",
        subcommands: [Apply.self]
    )

    struct Apply: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Replay a shard's committed entries, and print command, decision and rows.",
            discussion: """
                Works on a temporary copy of log and store. Stop the node, or name a copy of its \
                data directory. If the log still begins at entry 1, the replay starts from an \
                empty store; otherwise from the node's store, or from --store. The output contains \
                customers' texts.

                EXAMPLE
                  casenode debug apply --data-directory casenode-data --shard 0 --from 5
                """
        )

        @Option(help: "The shard's number.") var shard: Int
        @Option(help: "An older copy of the shard's SQLite file to start from.") var store: String?
        @Option(help: "The first log index to print.") var from: UInt64 = 1
        @Option(help: "The last log index to apply.") var through: UInt64?
        @Option(help: "json prints one object per entry.") var output = OutputFormat.text
        @OptionGroup(visibility: .hidden) var options: NodeFlags

        func validate() throws {
            guard from <= through ?? .max else {
                throw ValidationError("--from is above --through")
            }
        }

        func run() async throws {
            try await reportingErrors {
                let (start, committed) = try Replay.run(
                    try ConfigurationLoader.load(options),
                    shard: shard,
                    olderStore: store,
                    showing: from...(through ?? .max),
                    show
                )
                let advice =
                    start < from ? "" : "; for earlier entries, name an older copy with --store"
                CaseNodeCommand.complain(
                    "replay started after entry \(start) of \(committed) committed\(advice)"
                )
            }
        }

        private func show(_ step: Replay.Step) throws {
            let lines =
                [
                    "entry \(step.index), term \(step.term)", "command   \(step.command)",
                    "decision  \(step.decision)",
                ] + step.events.map { "event     \($0)" }
                + step.rows.map { "row       \($0.filter { $0 >= " " })" }
            let bytes =
                output == .json
                ? try JSONEncoder().encode(step) : Data(lines.joined(separator: "\n  ").utf8)
            try FileHandle.standardOutput.write(contentsOf: bytes + Data("\n".utf8))
        }
    }
}
