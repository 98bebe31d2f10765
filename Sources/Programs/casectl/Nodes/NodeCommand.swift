import ArgumentParser

/// Commands that take nodes out of service.
struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Drain and decommission nodes.",
        discussion:
            "A node that is started with --peers joins, and replaces its predecessor, by itself.",
        subcommands: [Drain.self, Undrain.self, Decommission.self, Readmit.self]
    )
}
