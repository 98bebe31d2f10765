import NIOCore
import NIOPosix

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// An error in the transport below the RPC layer. Each case documents how the caller should react.
package enum TransportError: Error, Equatable, Sendable {
    /// A PEM file cannot be read or written. Check the path and its permissions.
    case file(path: String, errno: Int32)
    /// A certificate or key cannot be parsed, or they do not match. Fix the files.
    case badCertificate(String)
    /// A name or number in a certificate request is invalid. Fix the field.
    case badRequest(field: String)
    /// libcrypto or libssl failed with the given message. Do not retry.
    case openSSL(String)
    /// The TCP connection failed with the given system message. Retry after a delay, or try another
    /// address.
    case unreachable(String)
    /// The TLS handshake failed (trust, name, protocol or ALPN). Retrying alone does not help.
    case handshakeFailed(String)
    /// The handshake took longer than `HTTP2Limits.handshakeTime`.
    case handshakeTimeout
    /// Data was written before TLS was ready. This is a bug in a higher-level handler.
    case notReady
    /// The peer violated HTTP/2. The message is from nghttp2. The connection is closed.
    case protocolViolation(String)
    /// The peer exceeded a limit that well-behaved peers never approach. The connection is closed.
    case abusive(String)
    /// A keepalive ping timed out. Reconnect.
    case keepaliveTimeout
    /// The peer stopped reading while data was queued for it. The connection is closed.
    case writeStalled
    /// The connection can't open more streams (GOAWAY, or its ids are used up). Use another one.
    case draining
    /// The peer's limit on open streams is reached. Wait for a stream to end.
    case streamLimit(Int)
    /// The outbound queue of a stream or connection has reached its byte limit. Send more slowly.
    case outboundQueueFull(limitBytes: Int)
    /// The stream or the connection is closed.
    case closed
}

extension TransportError {
    /// A fixed label for the kind of peer misbehaviour that ended the connection, or nil for other
    /// errors.
    package var peerViolation: String? {
        switch self {
        case .protocolViolation: "protocol violation"
        case .abusive(let what): what
        case .handshakeTimeout: "handshake timeout"
        case .writeStalled: "write stalled"
        default: nil
        }
    }

    /// Converts any error from a failed connection attempt to a `TransportError`.
    package init(connecting error: any Error) {
        self =
            switch error {
            case let error as TransportError: error
            case let error as NIOConnectionError: .unreachable(Self.words(of: error))
            default: .unreachable(Self.systemWords(error))
            }
    }

    /// Returns the system message if the error has an errno. NIO's additional details are omitted,
    /// because they do not help users.
    package static func systemWords(_ error: any Error) -> String {
        guard let error = error as? IOError else { return "\(error)" }
        return String(cString: strerror(error.errnoCode))
    }

    /// Describes the failure of each address tried, or the DNS failure if no address was tried.
    private static func words(of error: NIOConnectionError) -> String {
        var reasons = error.connectionErrors.map { failure in
            "\(failure.target.ipAddress ?? error.host): \(systemWords(failure.error))"
        }
        if reasons.isEmpty, let name = error.dnsAError ?? error.dnsAAAAError {
            reasons = ["\(name)"]
        }
        return "\(error.host):\(error.port): \(reasons.joined(separator: "; "))"
    }
}
