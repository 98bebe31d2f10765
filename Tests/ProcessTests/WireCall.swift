import CaseProtocol
import NIOCore
import NIOPosix
import RPC
import SwiftProtobuf

/// One call below the client library: no validation, no retry, no redirect.
struct WireCall: Sendable {
    var path: String
    var message: [UInt8]
    var metadata = RPCMetadata()

    /// Creates a valid call with one message.
    init(_ method: String, _ request: some Message, token: String?) throws {
        path = "/casecluster.v1.\(method)"
        message = try request.serializedBytes()
        if let token { metadata["authorization"] = "Bearer \(token)" }
    }

    /// Makes the call on a new connection.
    func run(port: Int) async throws(RPCStatus) -> [UInt8] {
        var configuration = RPCClient.Configuration(targets: [.init(host: "127.0.0.1", port: port)])
        // The limit under test is the node's.
        configuration.rpc.messageBytesMax += message.count
        configuration.rpc.writerQueueBytesMax += message.count
        let client = RPCClient(configuration, group: NIOSingletons.posixEventLoopGroup)
        defer { Task { await client.shutdown(within: .zero) } }
        return try await client.unary(path, message, metadata: metadata).message
    }
}
