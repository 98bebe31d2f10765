import ArgumentParser
import CaseClient

extension NodeCommand {
    /// Implements `casectl node set`.
    struct Correct: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change the address at which other nodes reach a node.",
            discussion: """
                Works before or after the node has joined. The other nodes use the new address \
                immediately. The node's own options still decide where it listens: restart it to \
                change its port.

                EXAMPLES
                  casectl node set --id 2 --peer-address case2.example.com
                """
        )

        @Option(help: "The node.")
        var id: UInt64

        @Option(
            help: ArgumentHelp(
                "The address at which other nodes reach it. Default port: 7410.",
                valueName: "host:port"
            )
        )
        var peerAddress: String

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let node = try await session.client.cluster.setNode(
                id,
                peerAddress: NodeFolder.address(peerAddress)
            )
            try session.show(
                node.json,
                "the others look for node \(id) at \(node.peerAddress)\n"
            )
        }
    }

    struct Remove: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Undo a join.",
            discussion: """
                Removes a node that never connected or is only a learner. A voter can't be \
                removed: use `casectl node replace` instead. The id is never reused.

                EXAMPLES
                  casectl node remove --id 2
                """
        )

        @Option(help: "The node.")
        var id: UInt64

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let left = try await session.client.cluster.removeNode(id)
            try session.show(
                ["nodes": left],
                "node \(id) is no member any more; left: "
                    + left.map { "\($0.nodeID)" }.joined(separator: ", ") + "\n"
            )
        }
    }
}
