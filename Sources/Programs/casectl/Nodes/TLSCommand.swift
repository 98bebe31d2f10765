import ArgumentParser

/// Commands that manage the certificates of a cluster with its own CA.
struct TLSCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tls",
        abstract: "Create and inspect certificates. Needs no cluster.",
        subcommands: [Init.self, Node.self, Renew.self, Show.self]
    )

    struct Init: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "init",
            abstract:
                "Create a certificate authority, a node certificate and a client certificate.",
            discussion: """
                Writes ca.pem, ca.key, node.pem, node.key, client.pem and client.key. Only their \
                owner can read the keys. Nothing is overwritten. Nodes trust every certificate \
                that this authority signs, so keep ca.key off the nodes. You need it again only to \
                add nodes or renew certificates.

                EXAMPLES
                  casectl tls init --directory casenode-data/tls
                  casectl tls init --directory tls --hosts case1.example.com,10.0.0.7
                """
        )

        @Option(help: "The output directory; created if missing.")
        var directory: String

        @Option(help: "Names and addresses under which nodes are reached, separated by commas.")
        var hosts: String = "localhost,127.0.0.1,::1"

        @Option(help: "Validity in days, 1 to 3,650.")
        var days: Int = 825

        @Option(help: "A name for the authority.")
        var name: String = "CaseCluster CA"

        func validate() throws {
            guard (1...3_650).contains(days) else { throw ValidationError("--days: 1 to 3,650") }
            guard !hosts.commaSeparated.isEmpty else {
                throw ValidationError("--hosts: name at least one")
            }
        }

        func run() throws {
            let kit = CertificateKit(directory: directory)
            try kit.write(hosts: hosts.commaSeparated, days: days, authority: name)
            for file in CertificateKit.fileNames {
                try Terminal.write("\(directory)/\(file)\n")
            }
        }
    }

    struct Node: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "node",
            abstract: "Create the certificate for one node of a multi-node cluster.",
            discussion: """
                Signs with the ca.pem and ca.key that `tls init` wrote to the directory, and \
                writes node-ID.pem and node-ID.key next to them. The certificate names the node \
                and its cluster, so nodes can identify each other. It is also the server \
                certificate for clients. Pass it to casenode as --certificate, its key as --key, \
                and ca.pem as --peer-roots.

                EXAMPLES
                  casectl tls init --directory tls
                  casectl tls node --directory tls --id 1 --hosts case1.example.com,10.0.0.7
                """
        )

        @Option(help: "The authority's directory. The certificate is written there too.")
        var directory: String

        @Option(help: "The node's id, 1 or higher: the same as casenode's --node-id.")
        var id: UInt64

        @Option(help: "Names and addresses under which clients reach it, separated by commas.")
        var hosts: String = "localhost,127.0.0.1,::1"

        @Option(help: "The cluster's name: the same as casenode's --cluster-token.")
        var cluster: String = "casecluster"

        @Option(help: "Validity in days, 1 to 3,650.")
        var days: Int = 825

        func validate() throws {
            guard (1...3_650).contains(days) else { throw ValidationError("--days: 1 to 3,650") }
            guard id > 0 else { throw ValidationError("--id: 1 and up") }
        }

        func run() throws {
            let hosts = hosts.commaSeparated
            let kit = CertificateKit(directory: directory)
            let files = try kit.writeNode(id: id, cluster: cluster, hosts: hosts, days: days)
            for file in files { try Terminal.write("\(directory)/\(file)\n") }
        }
    }

    struct Renew: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "renew",
            abstract: "Renew certificates, keeping their keys and names.",
            discussion: """
                Signs with the ca.pem and ca.key in the directory and replaces the old \
                certificate. Keys do not change. Without --id or --authority, renews every \
                certificate in the directory except the authority's. A running node loads a \
                renewed file within 10 s, without a restart.

                If the authority has expired, renew it first and copy its ca.pem to every node and \
                client. The certificates that it has signed stay valid.

                EXAMPLES
                  casectl tls renew --directory tls
                  casectl tls renew --directory tls --id 2
                  casectl tls renew --directory tls --authority
                """
        )

        @Option(help: "Where the authority and the certificates are.")
        var directory: String

        @Option(help: "Only this node's certificate, node-ID.pem.")
        var id: UInt64?

        @Flag(help: "Only the authority's own certificate, ca.pem.")
        var authority = false

        @Option(help: "Validity in days from now, 1 to 3,650.")
        var days: Int = 825

        func validate() throws {
            guard (1...3_650).contains(days) else { throw ValidationError("--days: 1 to 3,650") }
            guard id == nil || !authority else {
                throw ValidationError("--id and --authority exclude each other")
            }
        }

        func run() throws {
            let renewal = CertificateRenewal(directory: directory, days: days)
            let renewed =
                if authority { try renewal.renewAuthority() } else if let id {
                    try renewal.renew(["node-\(id).pem"])
                } else { try renewal.renew(try renewal.certificates()) }
            for (file, until) in renewed {
                try Terminal.write("\(directory)/\(file) until \(Times.text(until))\n")
            }
        }
    }

    struct Show: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a certificate's names and expiry date."
        )

        @Argument(help: "A PEM file.", completion: .file())
        var file: String

        @Option(name: .shortAndLong, help: OutputFormat.help)
        var output: OutputFormat = .table

        func run() throws {
            let summaries = try CertificateSummary.read(file)
            for (index, summary) in summaries.enumerated() {
                switch output {
                case .json: try Terminal.write(summary.json.text + "\n")
                case .table: try Terminal.write((index > 0 ? "\n" : "") + summary.text)
                }
            }
        }
    }
}
