/// The error code in RST_STREAM and GOAWAY frames. This is not an enum, because a peer may send any
/// number.
package struct HTTP2ErrorCode: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    /// The number on the wire.
    package let rawValue: UInt32

    /// Wraps a number from the wire.
    package init(rawValue: UInt32) { self.rawValue = rawValue }

    /// The stream is no longer needed, and no error occurred.
    package static let noError = HTTP2ErrorCode(rawValue: 0)
    /// The peer broke the protocol.
    package static let protocolError = HTTP2ErrorCode(rawValue: 1)
    /// The sender had an internal error.
    package static let internalError = HTTP2ErrorCode(rawValue: 2)
    /// The stream was not processed at all, so retrying is safe.
    package static let refusedStream = HTTP2ErrorCode(rawValue: 7)
    /// The sender no longer needs the stream's result.
    package static let cancel = HTTP2ErrorCode(rawValue: 8)
    /// The peer is generating excessive load.
    package static let enhanceYourCalm = HTTP2ErrorCode(rawValue: 11)
    /// The transport does not meet the security requirements.
    package static let inadequateSecurity = HTTP2ErrorCode(rawValue: 12)

    private static let names = [
        "NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT",
        "STREAM_CLOSED", "FRAME_SIZE_ERROR", "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR",
        "CONNECT_ERROR", "ENHANCE_YOUR_CALM", "INADEQUATE_SECURITY", "HTTP_1_1_REQUIRED",
    ]

    /// The code's name in the HTTP/2 specification, or its number if it is unknown.
    package var description: String {
        Int(rawValue) < Self.names.count ? Self.names[Int(rawValue)] : "HTTP2_ERROR_\(rawValue)"
    }
}

/// Describes how a stream ended, so that the caller can decide whether to retry.
package struct HTTP2StreamEnd: Equatable, Sendable {
    /// The error code, or `noError` if the stream ended normally.
    package let code: HTTP2ErrorCode
    /// True if the connection was lost while the stream was open.
    package let isConnectionLost: Bool
    /// True if the request headers were written to the socket. If false, the peer never saw the
    /// request.
    package let wasSent: Bool
}
