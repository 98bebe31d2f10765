import ArgumentParser
import CaseClient

struct UpgradeCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "upgrade",
        abstract:
            """
            Show the version each node supports, and raise the cluster version if all support a \
            newer one.
            """,
        discussion: """
            Restart the nodes with the new program, one after the other. Until you raise the \
            version they behave as the old program did, and you can go back in the same way. \
            Afterwards the old program does not start.

            EXAMPLES
              casectl cluster upgrade --dry-run
              casectl cluster upgrade
            """
    )

    @Flag(help: "Only show the versions.")
    var dryRun = false
    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let status = try await session.client.cluster.status()
        let (current, known) = (status.clusterVersion, status.nodes.map(\.versionKnown))
        let (common, newest) = (known.min() ?? current, known.max() ?? current)
        let raises = common > current && !dryRun
        if raises { try await session.client.cluster.upgrade(to: common) }
        let behind = status.nodes.filter { $0.versionKnown < newest }.map {
            "node \($0.nodeID)"
        }.joined(separator: ", ")
        let verdict =
            if raises { "raised from \(current) to \(common)" } else if common > current {
                "\(current); all nodes know \(common): casectl cluster upgrade raises it"
            } else if behind.isEmpty { "\(current), the newest that its nodes know" } else {
                "\(current); not all nodes know \(newest)"
            }
        var table = Table("NODE", "ADDRESS", "KNOWS", "STATE")
        for node in status.nodes {
            table.add(
                "\(node.nodeID)",
                node.address,
                "\(node.versionKnown)",
                node.alive ? "up" : "down"
            )
        }
        try session.show(
            [
                "version": raises ? common : current, "raised": raises,
                "nodes": status.nodes,
            ],
            "\(table.text)cluster version: \(verdict)\n"
        )
        guard dryRun || raises || behind.isEmpty else {
            throw Failure(.refused, "restart \(behind) with the new program first")
        }
    }
}
