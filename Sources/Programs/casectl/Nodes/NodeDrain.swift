import ArgumentParser
import CaseClient

extension NodeCommand {
    struct Drain: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "drain",
            abstract: "Move all work off a node, and wait until it is safe to stop.",
            discussion: """
                The node hands over the shards that it leads and the coordinator's role. Its \
                /readyz fails, so that load balancers leave it. It keeps its replicas and its \
                vote, and stays drained across restarts until `casectl node undrain`.

                Refused if the other nodes have no quorum without it, or one of them is drained.

                EXAMPLES
                  casectl node drain 2 && ssh case2 reboot
                """
        )

        /// The time limit for moving leadership away from the node. The move usually takes a second
        /// or two.
        private static let secondsMax = 60

        @Argument(help: "The node.")
        var id: UInt64

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let end = ContinuousClock.now + .seconds(Self.secondsMax)
            // The loop needs no sleep, because `drainNode` itself waits while any Raft group still
            // depends on the node.
            while try await session.client.cluster.drainNode(id) > 0 {
                guard ContinuousClock.now < end else {
                    throw Failure(
                        .unavailable,
                        """
                        node \(id) is drained but NOT safe to stop: groups still need it after \
                        \(Self.secondsMax) s. See casectl cluster status
                        """
                    )
                }
            }
            try session.show(
                ["node_id": id, "drained": true],
                "node \(id) leads nothing and is safe to stop; afterwards: casectl node undrain \(id)\n"
            )
        }
    }

    struct Undrain: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "undrain",
            abstract: "Let a drained node take calls and lead shards again."
        )

        @Argument(help: "The node.")
        var id: UInt64

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try await session.client.cluster.drainNode(id, undo: true)
            try session.show(
                ["node_id": id, "drained": false],
                "node \(id) may take calls and lead shards again\n"
            )
        }
    }
}
