import ArgumentParser
import CaseClient
import CaseLabels
import Primitives

/// The parent of all `cluster` subcommands.
struct ClusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "The state of the cluster.",
        subcommands: [
            Status.self, TopCommand.self, ArchiveRuns.self, Verify.self, UpgradeCommand.self,
            OpenCommand.self,
        ]
    )

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status",
            abstract:
                "Show problems, nodes and replication groups, as the answering node knows them.",
            discussion: """
                EXAMPLES
                  casenode &
                  casectl cluster status --wait 30s
                """
        )

        @Option(help: "How long to wait for a starting cluster, such as 30s.")
        var wait: String?

        @OptionGroup var global: GlobalOptions

        func validate() throws { _ = try waitLimit() }

        private func waitLimit() throws -> Duration {
            guard let wait else { return .zero }
            guard let span = TimeSpan(wait), span.milliseconds > 0 else {
                throw ValidationError("--wait: '\(wait)' is not a time: write 30s or 2m")
            }
            return .milliseconds(span.milliseconds)
        }

        /// The polling interval while waiting for the cluster to start.
        private static let pause = Duration.milliseconds(100)

        /// Waits until the cluster responds. Each attempt reloads the certificate and token files,
        /// because a node that is starting for the first time may not have written them yet.
        private func awaitAnswer() async throws {
            let end = ContinuousClock.now + (try waitLimit())
            while ContinuousClock.now < end {
                do {
                    let client = try CaseClient(
                        Connection(global).clientConfiguration(deadline: global.deadline())
                    )
                    do {
                        _ = try await client.cluster.status()
                        return await client.shutdown()
                    } catch {
                        await client.shutdown()
                        // Retry only these errors. Waiting would not fix a bad request, for
                        // example.
                        guard
                            [.unavailable, .unauthenticated, .deadlineExceeded].contains(error.code)
                        else { return }
                    }
                } catch {
                    // The certificate or token file is still missing or only partly written.
                }
                try await Task.sleep(for: Self.pause)
            }
        }

        func run() async throws {
            if wait != nil { try await awaitAnswer() }
            try await Session.run(global) { session in
                let status = try await session.client.cluster.status()
                try session.show(status.json, status.text)
            }
        }
    }

    struct Verify: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Repair damaged files from other nodes, and compare the replicas.",
            discussion:
                "Every node reads all its data. The comparison also runs by itself each night. The command exits with 65 if damage remains, and with 69 if a replica could not be compared."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            var result = try await session.client.cluster.verifyReplicas()
            while result.running {
                try await Task.sleep(for: Session.pollInterval)
                result = try await session.client.cluster.verifyReplicas(watchOnly: true)
            }
            var lines = FieldLines()
            lines.add("repaired", "\(result.repaired) parts of files")
            for problem in result.problems {
                lines.add("PROBLEM", "\(problem.summary): \(problem.reason)")
            }
            lines.add("NOT COMPARED", result.incomplete.joined(separator: ", "))
            if result.problems.isEmpty, result.incomplete.isEmpty {
                lines.add("replicas", "all are equal, and every file matches its digest")
            }
            try session.show(result.json, lines.text)
            guard result.problems.isEmpty else { throw Failure(.badInput, "data is damaged") }
            guard result.incomplete.isEmpty else {
                throw Failure(.unavailable, "some replicas are down, behind or busy: try again")
            }
        }
    }

    struct ArchiveRuns: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "archive-runs",
            abstract: "Show nightly archive runs, the latest first."
        )

        @Option(help: "At most this many.")
        var limit: UInt32 = 10

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.cluster.archiveRuns().collect(limit: Int(limit)),
                columns: ["number", "boundary", "shards_done", "finished"]
            )
        }
    }
}

extension StatusResponse {
    var text: String {
        var lines = FieldLines()
        lines.add("cluster", clusterID)
        lines.add("version", version)
        lines.add("answered by", "node \(nodeID), up \(uptimeMs / 1_000) s")
        lines.add("coordinator", coordinator == 0 ? "unknown" : "node \(coordinator)")
        lines.add("incarnation", "\(incarnation)")
        lines.add("shards", "\(shardCount)")
        lines.add("directory", "version \(directoryVersion)")
        lines.add("log", "\(logBytes) bytes")
        lines.add("RESTORED", restoreStage.advice)
        if let clockJump { lines.add("TIME", clockJump.text) }
        for problem in problems {
            lines.add(
                "PROBLEM",
                problem.summary + (problem.reason.isEmpty ? "" : ": \(problem.reason)")
            )
        }
        var members = Table("NODE", "ADDRESS", "PEER ADDRESS", "ALIVE", "LEADS")
        for node in nodes {
            let leads = groups.count { $0.leader == node.nodeID }
            members.add(
                "\(node.nodeID)",
                node.address,
                node.peerAddress,
                node.alive ? "yes" : "NO",
                "\(leads) of \(groups.count)" + (node.drained ? ", DRAINED" : "")
                    + (node.leaving ? ", LEAVING" : "")
            )
        }
        var replicas = Table([
            "GROUP", "LEADER", "TERM", "COMMIT", "APPLIED", "LAG", "CHECKPOINT", "VOTERS",
            "LEARNERS", "CASES", "NEXT DUE",
        ])
        for group in groups {
            // Leave these columns empty if the responding node has no replica of the group. Only
            // members know the values.
            let own: (UInt64) -> String = { group.held ? "\($0)" : "" }
            let cases = zip(CaseStatus.allCases, group.casesByStatus).filter { $0.0 != .deleted }
            replicas.add(
                group.group == 0 ? "system" : "shard \(group.group - 1)",
                group.leader == 0 ? "unknown" : "\(group.leader)",
                own(group.term),
                own(group.commitIndex),
                own(group.appliedIndex),
                own(group.commitIndex - min(group.appliedIndex, group.commitIndex)),
                own(group.checkpointIndex),
                Self.list(group.voters),
                Self.list(group.learners),
                group.group == 0 ? "" : own(cases.map(\.1).reduce(0, &+)),
                Times.text(group.nextDueAtMs)
            )
        }
        return [lines.text, members.text, replicas.text].joined(separator: "\n")
    }

    private static func list(_ nodes: [UInt64]) -> String {
        nodes.map { "\($0)" }.joined(separator: " ")
    }
}
