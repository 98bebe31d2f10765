import ArgumentParser
import CaseClient
import FoundationEssentials

/// Commands that add, remove and replace nodes, and change their addresses.
struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Drain and decommission nodes, or add and replace them by hand.",
        discussion:
            "A node that is started with --peers joins, and replaces its predecessor, by itself.",
        subcommands: [
            Drain.self, Undrain.self, Decommission.self, Readmit.self, Join.self, Correct.self,
            Remove.self, Replace.self,
        ]
    )

    struct Join: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "join",
            abstract: "Add a node and wait until it has all its replicas.",
            discussion: """
                First prints how to start the node, which you can do before or after this command. \
                The cluster then copies the replicas to the node automatically. The node starts as \
                a learner and later becomes a voter. A cluster of two nodes has only one voter, \
                because with two voters the loss of either would stop it. The second node becomes \
                a voter when the third joins.

                --to writes a folder with everything needed to start the node: copy it to the \
                node's machine. The certificate is signed by the first node's own authority in \
                its data directory, or else by the ca.key next to --ca.

                Interrupting this command does not cancel the join; run it again to keep watching. \
                `casectl node set` corrects a wrong address, and `casectl node remove` undoes the \
                join.

                EXAMPLES
                  casectl node join --id 2 --peer-address case2.example.com --to node-2
                  casectl node join --id 2 --peer-address 10.0.0.8:7411
                """
        )

        @Option(help: "The new node's id. It must never have been used in this cluster.")
        var id: UInt64

        @Option(
            help: ArgumentHelp(
                "The address at which other nodes reach it. Default port: 7410.",
                valueName: "host:port"
            )
        )
        var peerAddress: String

        @Option(
            help: ArgumentHelp(
                "Write the node's configuration and certificates to this folder.",
                valueName: "folder"
            ),
            completion: .directory
        )
        var to: String?

        @Flag(help: "Do not wait until the node has all its replicas.")
        var noWait = false

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let address = NodeFolder.address(peerAddress)
            let authority = try to.map { _ in try session.connection.signingDirectory() }
            let added = try await session.client.cluster.addNode(id, peerAddress: address)
            let entry = NodeEntry(id: id, lost: nil, added: added, folder: to)
            if let to, let authority {
                try NodeFolder(path: to, id: id)
                    .write(added, join: entry.join, address: address, authority: authority)
            }
            // Skip the startup instructions if the node is already running.
            let runs = added.nodes.contains { $0.nodeID == id && $0.alive }
            if !runs || session.format == .json { try await entry.show(session) }
            if !noWait { try await NodeFollower(session: session, node: id).run() }
        }
    }

    struct Replace: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "replace",
            abstract: "Replace a node that has lost its disk or is being retired.",
            discussion: """
                The new node takes over every replica assigned to the old one, as in `node join`. \
                The old node is removed once it has no replicas left. Its id is never reused: if \
                the node comes back, it is refused and stops. A node restarted under its old id \
                with an empty disk is refused too, because it has lost its votes and the writes it \
                acknowledged.

                EXAMPLES
                  casectl tls node --directory tls --id 4
                  casectl node replace --lost 2 --with 4 --peer-address 10.0.0.9:7411
                """
        )

        @Option(help: "The id of the node to replace.")
        var lost: UInt64

        @Option(
            name: .customLong("with"),
            help: "The new node's id, higher than any id used before."
        )
        var id: UInt64

        @Option(
            help: ArgumentHelp("Where the other nodes will reach it.", valueName: "host:port")
        )
        var peerAddress: String

        @Option(
            help: ArgumentHelp(
                "Write the new node's configuration and certificates to this folder, as `node join` does.",
                valueName: "folder"
            ),
            completion: .directory
        )
        var to: String?

        @Flag(help: "Do not wait until it has taken over.")
        var noWait = false

        @OptionGroup var global: GlobalOptions

        func validate() throws {
            guard lost > 0, lost != id else {
                throw ValidationError("--lost and --with: two different nodes, 1 and up")
            }
        }

        func run(_ session: Session) async throws {
            let address = NodeFolder.address(peerAddress)
            let authority = try to.map { _ in try session.connection.signingDirectory() }
            let added = try await session.client.cluster.addNode(
                id,
                peerAddress: address,
                replacing: lost
            )
            let entry = NodeEntry(id: id, lost: lost, added: added, folder: to)
            if let to, let authority {
                try NodeFolder(path: to, id: id)
                    .write(added, join: entry.join, address: address, authority: authority)
            }
            try await entry.show(session)
            if !noWait { try await NodeFollower(session: session, node: id).run() }
        }
    }
}

extension Connection {
    /// Returns the directory of the CA that will sign the new node's certificate. Throws if the
    /// CA's key is missing, so call this before adding the node to the cluster.
    ///
    /// If a node on this machine has created its own peer certificate (`peer.pem`), that node's
    /// CA is used. Otherwise the CA that casectl trusts is used.
    fileprivate func signingDirectory() throws -> String {
        let own = dataDirectory + "/tls"
        let files = FileManager.default
        let isOwn = files.fileExists(atPath: own + "/peer.pem")
        let roots = isOwn ? own + "/ca.pem" : settings.ca ?? own + "/ca.pem"
        let directory = URL(filePath: roots).deletingLastPathComponent().path
        guard files.isReadableFile(atPath: directory + "/ca.key") else {
            throw Failure(
                .badInput,
                """
                --to: there is no ca.key in \(directory) to sign the node's certificate: run \
                this where the first node was started, or omit --to and create a certificate \
                with casectl tls node
                """
            )
        }
        return directory
    }
}

/// The instructions that an operator needs to start the new node.
private struct NodeEntry {
    let id: UInt64
    let lost: UInt64?
    let added: AddNodeResponse
    let folder: String?

    var join: String {
        added.nodes.filter { $0.nodeID != lost }
            .map { "\($0.nodeID)=\($0.peerAddress)" }.joined(separator: ",")
    }

    func show(_ session: Session) async throws {
        try session.show(
            [
                "node_id": id, "cluster_id": added.clusterID, "join": join,
                "folder": JSONValue.optional(folder ?? ""),
            ],
            folder.map {
                """
                node \(id) may join. \($0) has all that it needs, its key too: bring it to the node's machine, and \
                in it run
                  casenode --config casenode.yaml

                """
            } ?? """
                node \(id) may join; start it in a data directory of its own with
                  casenode --node-id \(id) --cluster-id \(added.clusterID) \\
                      --join \(join) \\
                      --certificate ... --key ... --peer-roots ... (casectl tls node)

                """
        )
    }
}

/// Prints a joining node's progress until it holds all of its replicas.
private struct NodeFollower {
    /// The polling interval, in milliseconds.
    static let milliseconds: Int64 = 500

    let session: Session
    let node: UInt64

    func run() async throws {
        var shown = ""
        while true {
            if let progress = try await poll() {
                let text =
                    session.format == .json
                    ? (["node_id": node] + progress.json).text : progress.text(node)
                if text != shown { try Terminal.write(text + "\n") }
                shown = text
                if progress.done { return }
            }
            try await Task.sleep(for: .milliseconds(Self.milliseconds))
        }
    }

    /// Fetches the node's progress. Returns nil if the cluster is temporarily unavailable, for
    /// example during a leader change.
    private func poll() async throws -> NodeProgressResponse? {
        do throws(CaseClientError) {
            return try await session.client.cluster.nodeProgress(node)
        } catch {
            switch error.code {
            case .unavailable, .deadlineExceeded:
                Terminal.note("casectl: \(error); goes on asking")
                return nil
            default: throw error
            }
        }
    }
}

extension NodeProgressResponse {
    /// Describes the node's current progress in one line.
    fileprivate func text(_ node: UInt64) -> String {
        guard alive else { return "node \(node) is not there yet" }
        let there = groups.filter(\.isThere)
        if done {
            let rest =
                waitsForThird
                ? "; its vote comes with a third node, since of two voters none may be lost" : ""
            return "node \(node) holds all \(groups.count) groups that it should\(rest)"
        }
        var parts = ["\(there.count) of \(groups.count) groups as they should be"]
        parts += groups.filter { !$0.isThere }.prefix(Self.groupsShown).map(\.text)
        if groups.count - there.count > Self.groupsShown { parts.append("...") }
        if replacing > 0 { parts.append("node \(replacing) still there") }
        return "node \(node): " + parts.joined(separator: "; ")
    }

    /// The maximum number of groups named in a line, so that the line fits a terminal.
    private static let groupsShown = 4
}

extension GroupProgress {
    fileprivate var isThere: Bool { role == wanted && (role != .learner || caughtUp) }

    fileprivate var name: String { group == 0 ? "system" : "shard \(group - 1)" }

    fileprivate var text: String {
        switch role {
        case .nothing: "\(name) nothing yet"
        case .learner where caughtUp: "\(name) learner, caught up"
        case .learner: "\(name) learner, \(lag) entries behind"
        case .voter: "\(name) voter"
        case nil: "\(name) unknown"
        }
    }
}
