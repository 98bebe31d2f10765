import Foundation
import ProcessSupport

/// A CA created for one run, with a certificate for each node.
struct Certificates: Sendable {
    /// `casectl` failed to create the certificates.
    struct Failure: Error, CustomStringConvertible {
        let arguments: [String]
        var description: String { "casectl \(arguments.joined(separator: " ")) failed" }
    }

    let directory: String

    init(directory: String) throws {
        self.directory = directory
        try Self.casectl(["tls", "init", "--directory", directory])
    }

    var roots: String { directory + "/ca.pem" }

    /// Returns the TLS arguments for a node that clients reach at `hosts`. Issues its certificate
    /// if needed.
    func arguments(node: UInt64, hosts: [String]) throws -> [String] {
        let (certificate, key) = ("\(directory)/node-\(node).pem", "\(directory)/node-\(node).key")
        if !FileManager.default.fileExists(atPath: certificate) {
            try Self.casectl([
                "tls", "node", "--directory", directory, "--id", "\(node)", "--hosts",
                hosts.joined(separator: ","),
            ])
        }
        return [
            "--certificate", certificate, "--key", key, "--peer-certificate", certificate,
            "--peer-key", key, "--peer-roots", roots,
        ]
    }

    private static func casectl(_ arguments: [String]) throws {
        let program = NodeProcess.programs + "/casectl"
        var options = ChildProcess.Options(program, arguments)
        options.output = ChildProcess.nowhere
        guard try ChildProcess.run(options) == 0 else { throw Failure(arguments: arguments) }
    }
}
