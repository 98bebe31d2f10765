import Glibc
import Hummingbird
import NIOCore
import Primitives

/// A field or a file of a submitted form.
package struct FormPart: Sendable {
    package let name: String
    /// Nil for a field. A file input in which nothing was chosen sends an empty name.
    package var fileName: String?
    /// Empty if the sender named none.
    package var mediaType = ""
    /// A slice of the request's body.
    package let content: ByteBuffer

    /// The content as UTF-8, with CRLF turned into LF.
    package var text: String { FormValues.text(of: content.readableBytesView) }
}

extension FormPart {
    static let partsMax = 200
    private static let headBytesMax = 4_096
    /// The limit of RFC 2046.
    private static let boundaryBytesMax = 70

    /// True if a body of this type can hold files, and is cheap to decode even if it is large.
    package static func isMultipart(_ contentType: String) -> Bool {
        lowercased(Array(contentType.utf8)[...]).starts(with: "multipart/form-data".utf8)
    }

    /// Decodes a form in linear time, and keeps the order of its parts and repeated names. The body is
    /// `multipart/form-data` (RFC 7578) if `contentType` says so, and else URL-encoded.
    /// `isCut` says that `body` is only the start of the form: its last part may then be incomplete.
    /// - Throws: 400 if the form is malformed, or has too many parts.
    package static func all(
        in body: ByteBuffer,
        contentType: String,
        isCut: Bool = false
    ) throws -> [FormPart] {
        guard isMultipart(contentType) else {
            return try FormValues.pairs(in: Array(body.readableBytesView)).map {
                FormPart(name: $0.name, content: ByteBuffer(string: $0.value))
            }
        }
        guard let boundary = parameter("boundary", in: Array(contentType.utf8)[...]),
            (1...boundaryBytesMax).contains(boundary.count)
        else { throw malformed("has no boundary") }
        let delimiter = Array("\r\n--".utf8) + boundary
        var (rest, parts) = (body, [FormPart]())
        // The first delimiter needs no line break before it.
        guard rest.take(before: Array(delimiter.dropFirst(2)), within: headBytesMax) != nil else {
            throw malformed("does not begin with its boundary")
        }
        while !rest.readableBytesView.starts(with: "--".utf8) {
            guard parts.count < partsMax else { throw malformed("has more than \(partsMax) parts") }
            guard let head = rest.take(before: Array("\r\n\r\n".utf8), within: headBytesMax),
                let content = rest.take(before: delimiter)
                    ?? (isCut ? rest.readSlice(length: rest.readableBytes) : nil)
            else {
                if isCut { break }
                throw malformed("is incomplete")
            }
            parts.append(try FormPart(head: Array(head.readableBytesView), content: content))
        }
        return parts
    }

    private init(head: [UInt8], content: ByteBuffer) throws {
        let lines = head.split { $0 == 13 || $0 == 10 }
        func field(_ name: String) -> ArraySlice<UInt8>? {
            lines.first { Self.lowercased($0).starts(with: name.utf8) }?
                .dropFirst(name.utf8.count).drop { $0 == 32 }
        }
        guard let disposition = field("content-disposition:"),
            let name = Self.parameter("name", in: disposition)
        else { throw Self.malformed("has a part without a name") }
        self.name = FormValues.text(of: name)
        // Browsers escape a quotation mark in this way.
        fileName = Self.parameter("filename", in: disposition).map {
            FormValues.text(of: $0).replacing("%22", with: "\"")
        }
        mediaType = field("content-type:").map { FormValues.text(of: $0) } ?? ""
        self.content = content
    }

    /// Returns the value of `; name=value` or `; name="value"` in a header field.
    private static func parameter(_ name: String, in field: ArraySlice<UInt8>) -> ArraySlice<UInt8>?
    {
        let (quote, semicolon) = (UInt8(ascii: "\""), UInt8(ascii: ";"))
        var isQuoted = false
        let pieces = field.split { byte in
            if byte == quote { isQuoted.toggle() }
            return byte == semicolon && !isQuoted
        }
        let start = Array("\(name)=".utf8)
        let value = pieces.lazy.map { $0.drop { $0 == 32 } }.first {
            lowercased($0).starts(with: start)
        }?
        .dropFirst(start.count)
        return value?.first == quote ? value?.dropFirst().prefix { $0 != quote } : value
    }

    private static func lowercased(_ bytes: ArraySlice<UInt8>) -> some Sequence<UInt8> {
        bytes.lazy.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }
    }

    static func malformed(_ reason: String) -> HTTPError {
        HTTPError(.badRequest, message: "the form \(reason)")
    }
}

extension ByteBuffer {
    /// Reads the bytes before `mark`, and skips the mark. Reads nothing and returns nil unless the
    /// mark ends in the next `bytesMax` bytes. Marks are short, so the search is linear.
    fileprivate mutating func take(before mark: [UInt8], within bytesMax: Int = .max) -> ByteBuffer?
    {
        let found: Int? = withUnsafeReadableBytes { raw in
            guard let base = raw.baseAddress else { return nil }
            let last = Swift.min(raw.count, bytesMax) - mark.count
            var start = 0
            while start <= last, let hit = memchr(base + start, Int32(mark[0]), last - start + 1) {
                start = UnsafeRawPointer(hit) - base
                if memcmp(hit, mark, mark.count) == 0 { return start }
                start += 1
            }
            return nil
        }
        guard let found else { return nil }
        defer { moveReaderIndex(forwardBy: mark.count) }
        return readSlice(length: found)
    }
}
