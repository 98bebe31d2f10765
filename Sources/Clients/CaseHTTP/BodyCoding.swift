import CZlib
import CaseAPI
import CaseJSON
import HTTPTypes
import NIOCore

/// The format and the compression of a request's body.
struct BodyCoding: Sendable {
    /// A body may unpack to this many times its size, plus `freeBytes`. The memory budgets
    /// count only the bytes that arrive.
    private static let ratioMax = 8
    private static let freeBytes = 1 << 20

    let isJSON: Bool
    private let isGzipped: Bool

    var mediaType: String { isJSON ? "application/json" : "application/proto" }

    /// Refuses the media types that a form on another site can send.
    init(_ headers: HTTPFields) throws(ConnectError) {
        let type = Self.mediaType(in: headers)
        let encoding = headers[.contentEncoding]?.lowercased() ?? "identity"
        (isJSON, isGzipped) = (type == "application/json", encoding == "gzip")
        guard type == mediaType else {
            throw ConnectError(
                .unsupportedMediaType,
                .invalidArgument,
                .invalid,
                field: "Content-Type",
                "must be application/json or application/proto"
            )
        }
        guard isGzipped || encoding == "identity" else {
            throw ConnectError(
                .unsupportedMediaType,
                .unimplemented,
                .invalid,
                field: "Content-Encoding",
                "must be gzip or identity",
                [.acceptEncoding: "gzip"]
            )
        }
    }

    static func isProto(_ headers: HTTPFields) -> Bool {
        mediaType(in: headers) == "application/proto"
    }

    private static func mediaType(in headers: HTTPFields) -> String? {
        headers[.contentType]?.prefix { $0 != ";" && $0 != " " }.lowercased()
    }

    /// JSON has up to six bytes for one of a text, and four for three of a file.
    func bodyBytesMax(_ messageBytesMax: Int) -> Int {
        isJSON
            ? min(6 * messageBytesMax, messageBytesMax / 3 * 4 + Self.freeBytes) : messageBytesMax
    }

    /// The size after unpacking, which gzip states in its last four bytes (RFC 1952, 2.3.1).
    func plainSize(of body: ByteBuffer) -> Int {
        guard isGzipped else { return body.readableBytes }
        return body.readableBytesView.suffix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
    }

    /// Returns the request in Protocol Buffers.
    func message(_ type: MessageType, in body: ByteBuffer, bytesMax: Int) throws -> [UInt8] {
        var bytes = Array(buffer: body)
        if isGzipped, !bytes.isEmpty {
            guard bytes.starts(with: [0x1F, 0x8B]) else { throw Self.notGzip }
            let size = plainSize(of: body)
            guard size <= bodyBytesMax(bytesMax) else { throw ConnectError.tooLarge(bytesMax) }
            guard size <= Self.freeBytes + Self.ratioMax * bytes.count else {
                throw ConnectError(
                    .contentTooLarge,
                    .resourceExhausted,
                    .tooLarge,
                    "request: unpacks to too many times its size: send it without gzip"
                )
            }
            bytes = try Self.gunzip(bytes, size: size)
        }
        if isJSON { bytes = try bytes.withUnsafeBytes { try type.bytes(fromJSON: $0) } }
        guard bytes.count <= bytesMax else { throw ConnectError.tooLarge(bytesMax) }
        return bytes
    }

    private static let notGzip = ConnectError(field: "", "is not valid gzip")

    private static func gunzip(_ packed: [UInt8], size: Int) throws -> [UInt8] {
        // zlib keeps the stream's address, and 16 more window bits select the gzip header.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        defer { stream.deallocate() }
        guard
            inflateInit2_(stream, 15 + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else { throw notGzip }
        defer { inflateEnd(stream) }
        return try packed.withUnsafeBufferPointer { input in
            try Array(unsafeUninitializedCapacity: size + 1) { output, count in
                stream.pointee.next_in = .init(mutating: input.baseAddress)
                stream.pointee.avail_in = uInt(input.count)
                (stream.pointee.next_out, stream.pointee.avail_out) = (
                    output.baseAddress, uInt(size + 1)
                )
                guard inflate(stream, Z_FINISH) == Z_STREAM_END, stream.pointee.avail_in == 0 else {
                    throw notGzip
                }
                count = Int(stream.pointee.total_out)
            }
        }
    }
}
