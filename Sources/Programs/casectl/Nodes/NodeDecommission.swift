import ArgumentParser
import CaseClient

extension NodeCommand {
    struct Decommission: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "decommission",
            abstract: "Move a node's replicas to the others, and remove it from the cluster.",
            discussion: """
                The node may be up or lost. The others must be up, and three must remain. In the end \
                the node exits with code 77. Its name is refused until `casectl node readmit`.

                Interrupting this command does not cancel the decommission; run it again to keep \
                watching.

                EXAMPLES
                  casectl node decommission case4 case5
                """
        )

        @Argument(help: "The nodes' names or ids. They leave one after the other.")
        var nodes: [String]

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            // The node that `--server` names may be the one that leaves.
            var configuration = try session.connection.clientConfiguration(
                deadline: session.deadline
            )
            for node in try await session.client.cluster.status().nodes
            where node.alive && !node.address.isEmpty {
                let endpoint = try CaseEndpoint(node.address)
                if !configuration.endpoints.contains(endpoint) {
                    configuration.endpoints.append(endpoint)
                }
            }
            let client = try CaseClient(configuration)
            do { try await decommission(with: client, session) } catch {
                await client.shutdown()
                throw error
            }
            await client.shutdown()
        }

        private func decommission(with client: CaseClient, _ session: Session) async throws {
            let cluster = client.cluster
            for node in nodes {
                var (now, shown) = (try await cluster.decommissionNode(node), UInt32.max)
                while !now.removed {
                    if now.replicas != shown {
                        Terminal.note("replicas left on node \(now.nodeID): \(now.replicas)")
                    }
                    shown = now.replicas
                    try await Task.sleep(for: Session.pollInterval)
                    now = try await cluster.decommissionNode("\(now.nodeID)", watchOnly: true)
                }
                try session.show(
                    ["node_id": now.nodeID, "removed": true],
                    "node \(now.nodeID) is decommissioned. Erase its disk, which holds cases and keys\n"
                )
            }
        }
    }

    struct Readmit: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "readmit",
            abstract: "Let a decommissioned name join again, or cancel a decommission."
        )

        @Argument(help: "The node's name or id.")
        var node: String

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let now = try await session.client.cluster.readmitNode(node)
            try session.show(
                ["node_id": now.nodeID, "removed": now.removed],
                now.removed
                    ? "a node with an empty disk may join under the name of node \(now.nodeID)\n"
                    : "node \(now.nodeID) stays in the cluster\n"
            )
        }
    }
}
