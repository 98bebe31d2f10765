/// An RPC method with its request and response types. All instances are generated from the `.proto`
/// files.
package struct ProtocolMethod<Request: CallMessage, Response: CallMessage>: Sendable {
    /// The method's gRPC path, such as `/casecluster.v1.Cases/Create`.
    package let path: String

    package init(path: String) { self.path = path }
}
