extension NodeProcess {
    /// The options for one start of a node.
    package struct Options: Sendable {
        /// The name of an executable in the build directory.
        package var program = "casenode"
        /// A command and its arguments that launch the program. Empty to run the program directly.
        package var wrapper: [String] = []
        package var dataDirectory: String
        /// The host that clients connect to.
        package var host = "127.0.0.1"
        package var port: Int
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

        package init(
            program: String = "casenode",
            dataDirectory: String,
            port: Int,
            arguments: [String] = [],
            environment: [String: String] = [:],
            hasTLS: Bool = false
        ) {
            self.program = program
            self.dataDirectory = dataDirectory
            self.port = port
            self.arguments = arguments
            self.environment = environment
            self.hasTLS = hasTLS
        }
    }
}
