import NIOCore
import NIOPosix
import Primitives
import RPC

/// A raw RPC that bypasses the client library, so it is not validated, retried or redirected.
struct WireCall: Sendable {
    var path: String
    var message: [UInt8]
    var metadata = RPCMetadata()

    /// Creates a valid call with one message.
    init(_ method: String, _ request: some CallMessage, token: String?) {
        path = "/casecluster.v1.\(method)"
        message = request.encodedBytes
        if let token { metadata["authorization"] = "Bearer \(token)" }
    }

    /// Makes the call on a new connection.
    func run(port: Int) async throws(RPCStatus) -> [UInt8] {
        var configuration = RPCClient.Configuration(targets: [.init(host: "127.0.0.1", port: port)])
        // Raise the client's size limits, so that the test reaches the node's limit instead.
        configuration.rpc.messageBytesMax += message.count
        configuration.rpc.writerQueueBytesMax += message.count
        let client = RPCClient(configuration, group: NIOSingletons.posixEventLoopGroup)
        defer { Task { await client.shutdown(within: .zero) } }
        return try await client.unary(path, message, metadata: metadata).message
    }
}
