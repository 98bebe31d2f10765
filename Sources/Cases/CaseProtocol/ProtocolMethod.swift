import Primitives

/// An RPC method with its request and response types. All instances are generated from the `.proto`
/// files.
package struct ProtocolMethod<Request: CallMessage, Response: CallMessage>: Sendable {
    /// The method's gRPC path, such as `/casecluster.v1.Cases/Create`.
    package let path: String
}

/// A `.proto` file of the clients' protocol, for reflection. All instances are generated.
package struct ProtocolFile: Sendable {
    package let name: String
    package let imports: [String]
    /// The full names of the file's top-level messages, enumerations and extensions.
    package let symbols: [String]
    /// The full names of the file's services.
    package let services: [String]
    package let extensions: [(type: String, number: Int32)]
    /// The file's `google.protobuf.FileDescriptorProto`, in hexadecimal.
    package let hex: String
}
