extension NodeProcess {
    /// The options for one start of a node.
    package struct Options: Sendable {
        /// The name of an executable in the build directory.
        package var program = "casenode"
        /// A command and its arguments that launch the program. Empty to run the program directly.
        package var wrapper: [String] = []
        /// The temporary parent of the data directory. It is deleted when the last copy of these
        /// options is released.
        package let directory: TemporaryDirectory
        package var dataDirectory: String
        /// The port that clients connect to.
        package var port = freePort()
        package var arguments: [String] = []
        /// Variables added to this process's environment.
        package var environment: [String: String] = [:]
        /// Whether the node uses TLS, with its self-generated certificate or the one named in
        /// `arguments`.
        package var hasTLS = false
        /// The file that standard error is appended to. If nil, the output stays in a pipe until
        /// the node exits.
        package var errorPath: String?

        /// The CA certificate that clients must trust if the node generates its own certificate.
        package var authorityPath: String { dataDirectory + "/tls/ca.pem" }

        /// The program's arguments.
        package var commandLine: [String] {
            ["--data-directory", dataDirectory, "--listen-port", "\(port)", "--log-level", "error"]
                + arguments + (hasTLS ? [] : ["--plaintext"])
        }

        package init(
            _ arguments: [String] = [],
            hasTLS: Bool = false,
            in directory: TemporaryDirectory? = nil,
            name: String = "data"
        ) throws {
            self.directory = try directory ?? TemporaryDirectory()
            dataDirectory = "\(self.directory.path)/\(name)"
            self.arguments = arguments
            self.hasTLS = hasTLS
        }
    }
}
