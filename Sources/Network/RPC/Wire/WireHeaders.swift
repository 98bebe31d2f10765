import HTTP2Transport
import NIOCore

/// Converts between gRPC metadata and HTTP/2 header lists.
package enum WireHeaders {
    /// The headers of every response with HTTP status 200.
    package static let responseHead = StaticHeaders([
        (":status", "200"), ("content-type", "application/grpc"),
    ])
    /// The trailers of a successful call.
    package static let okTrailers = StaticHeaders([("grpc-status", "0")])
    static let requestPlain = StaticHeaders([
        (":method", "POST"), (":scheme", "http"), ("content-type", "application/grpc"),
        ("te", "trailers"),
    ])
    static let requestTLS = StaticHeaders([
        (":method", "POST"), (":scheme", "https"), ("content-type", "application/grpc"),
        ("te", "trailers"),
    ])

    /// Whether a header belongs to the protocol rather than to the metadata. Checks the length
    /// first for speed, because this runs for every field of every call.
    private static func isProtocol(_ name: String) -> Bool {
        switch name.utf8.count {
        case 2: if name == "te" { return true }
        case 11: if name == "grpc-status" { return true }
        case 12:
            if name == "content-type" || name == "grpc-timeout" || name == "grpc-message" {
                return true
            }
        case 13: if name == "grpc-encoding" { return true }
        case 17: if name == "grpc-message-type" { return true }
        case 20: if name == "grpc-accept-encoding" { return true }
        default: break
        }
        return name.utf8.first == UInt8(ascii: ":")
    }

    /// Whether the name could be a protocol header, judging by its first byte. This avoids full
    /// comparisons for most fields.
    package static func mayBeProtocol(_ name: String) -> Bool {
        switch name.utf8.first {
        case UInt8(ascii: ":"), UInt8(ascii: "c"), UInt8(ascii: "t"), UInt8(ascii: "g"): true
        default: false
        }
    }

    /// Extracts the metadata from a header list.
    ///
    /// - Throws: `BadHeader` if a `-bin` field is not valid base64.
    package static func metadata(_ headers: HTTP2Headers) throws(BadHeader) -> RPCMetadata {
        var metadata = RPCMetadata()
        metadata.reserveCapacity(headers.fields.count)
        for field in headers.fields where !isProtocol(field.name) {
            guard RPCMetadata.isOfBytes(field.name) else {
                metadata.add(wireName: field.name, field.value)
                continue
            }
            // Several values of one name may come joined by commas.
            for part in field.value.split(separator: ",", omittingEmptySubsequences: false) {
                guard let bytes = Base64.decode(trimmed(part)) else {
                    throw BadHeader(name: field.name)
                }
                metadata.add(field.name, bytes: bytes)
            }
        }
        return metadata
    }

    private static func trimmed(_ text: Substring) -> Substring {
        var text = text
        while text.first == " " { text.removeFirst() }
        while text.last == " " { text.removeLast() }
        return text
    }

    /// A header whose value can't be read.
    package struct BadHeader: Error {
        package let name: String
    }

    /// Appends metadata to a header list. A value that HTTP does not allow is dropped and triggers
    /// an assertion, because it indicates a bug in this program.
    package static func append(_ metadata: RPCMetadata, to headers: inout HTTP2Headers) {
        for entry in metadata.entries where !isProtocol(entry.name) {
            switch entry.value {
            case .text(let text):
                var copy = text
                let isClean = copy.withUTF8 { $0.allSatisfy { (0x20...0x7e).contains($0) } }
                assert(isClean, "metadata text is printable ASCII: \(entry.name)")
                if isClean { headers.append(entry.name, text) }
            case .bytes(let bytes):
                headers.append(entry.name, Base64.encode(bytes))
            }
        }
    }

    /// The maximum size of a status message. Most clients limit header lists to 8 KiB, and
    /// percent-encoding can triple the size.
    package static let messageBytesMax = 1_024

    private static func shortened(_ text: String) -> String {
        guard text.utf8.count > messageBytesMax else { return text }
        var bytes = Array(text.utf8.prefix(messageBytesMax))
        // Do not truncate in the middle of a UTF-8 character.
        while let last = bytes.last, last & 0xC0 == 0x80 { bytes.removeLast() }
        if let last = bytes.last, last >= 0xC0 { bytes.removeLast() }
        return String(decoding: bytes, as: UTF8.self) + "…"
    }

    package static func trailers(_ status: RPCStatus, _ metadata: RPCMetadata = [:]) -> HTTP2Headers
    {
        var headers = HTTP2Headers()
        headers.append("grpc-status", String(status.code.rawValue))
        if !status.message.isEmpty {
            headers.append("grpc-message", PercentText.encode(shortened(status.message)))
        }
        append(status.metadata, to: &headers)
        append(metadata, to: &headers)
        return headers
    }

    /// The status in trailers; nil if there is none.
    package static func status(_ headers: HTTP2Headers) -> RPCStatus? {
        guard let text = headers["grpc-status"] else { return nil }
        let code = Int(text).map { RPCStatusCode(rawValue: $0) } ?? .unknown
        let message = headers["grpc-message"].map { PercentText.decode($0) } ?? ""
        do {
            return RPCStatus(code, message, metadata: try metadata(headers))
        } catch {
            return RPCStatus(.internalError, "bad \(error.name) in the trailers")
        }
    }

    /// Derives a gRPC status from the HTTP status, for a response without `grpc-status`.
    package static func status(http: String?) -> RPCStatus {
        let code: RPCStatusCode =
            switch http {
            case "400": .internalError
            case "401": .unauthenticated
            case "403": .permissionDenied
            case "404": .unimplemented
            case "429", "502", "503", "504": .unavailable
            default: .unknown
            }
        return RPCStatus(code, "HTTP status \(http ?? "missing")")
    }

    /// Whether the content type is `application/grpc` or `application/grpc+proto`. Parameters are
    /// ignored.
    package static func isGRPC(contentType: String?) -> Bool {
        guard let contentType else { return false }
        // Fast path for the value that nearly all peers send.
        if contentType == "application/grpc" { return true }
        let kind = contentType.prefix { $0 != ";" && $0 != " " }.lowercased()
        return kind == "application/grpc" || kind == "application/grpc+proto"
    }
}
