import CGMime
import Primitives

/// Wraps GMime to parse the MIME structure into Swift values and decode transfer encodings.
///
/// Thread-safe: each call creates its own stream, parser and objects, and releases them before it
/// returns. GMime locks its shared charset table itself. After `initialize`, it writes no shared
/// state that this module reads.
enum MIMEReader {
    /// Initialises GMime. Access this before any other GMime call. Swift runs it exactly once per
    /// process.
    static let initialize: Void = g_mime_init()

    /// Parses the MIME entity that consists of `headers` and `body`.
    ///
    /// Only MIME-related headers are passed to GMime. Other headers could hide the body if they are
    /// malformed, or exhaust memory if there are very many. `charset` is used for names that
    /// declare no charset; pass nil if it is unknown.
    static func read(
        headers: HeaderBlock,
        body: ArraySlice<UInt8>,
        charset: String? = nil
    ) -> MIMEStructure {
        let isMultipart = headers.keyword("content-type")?.hasPrefix("multipart/") ?? false
        let boundary = isMultipart ? Boundary.inForce(headers, body) : nil
        let unread = {
            MIMEStructure(
                root: .leaf(.plain(Array(body.prefix(IntakeLimits.plainBytesMax)))),
                isOpaque: true
            )
        }
        guard WorkBudget.pay(.copiedByte, times: 4 * body.count) else { return unread() }
        var repaired = boundary.map { PartFields.repaired(in: body, boundary: $0)[...] } ?? body
        // GMime finds a multipart behind comments and encoded words too, so only a plain type is trusted.
        let type = headers.keyword("content-type") ?? "text/"
        let isLeaf = ["text/", "image/", "application/", "audio/", "video/"].contains(
            where: type.hasPrefix
        )
        guard isLeaf || StructureGuard.isAffordable(repaired) else { return unread() }
        var entity: [UInt8] = []
        if isMultipart, !Boundary.occurs(in: body) {
            // A gateway has dropped the parts. As text, the body has its transfer encoding decoded.
            let declared = HTMLText.declaredCharsets(in: headers.first("content-type") ?? []).first
            entity += "content-type: text/plain\(declared.map { "; charset=\($0)" } ?? "")\n".utf8
        } else if let boundary, boundary != Boundary.declared(headers) {
            // Write a Content-Type header with the boundary that the body actually uses, which may
            // differ from the declared boundary.
            let type = headers.first("content-type") ?? []
            entity.append(contentsOf: "content-type: ".utf8)
            entity.append(contentsOf: type.prefix { $0 != UInt8(ascii: ";") })
            entity.append(contentsOf: "; boundary=\"".utf8)
            entity.append(contentsOf: boundary)
            entity.append(contentsOf: "\"\n".utf8)
        } else {
            append("content-type", of: headers, to: &entity) { $0.contains(UInt8(ascii: "/")) }
        }
        append("content-transfer-encoding", of: headers, to: &entity) { _ in true }
        append("content-disposition", of: headers, to: &entity) { _ in true }
        append("content-id", of: headers, to: &entity) { _ in true }
        entity.append(UInt8(ascii: "\n"))
        guard StructureGuard.isAffordable(entity[...]) else { return unread() }
        initialize
        let array = g_byte_array_sized_new(UInt32(entity.count + repaired.count))
        for part in [entity[...], repaired] {
            _ = part.withUnsafeBufferPointer {
                g_byte_array_append(array, $0.baseAddress, UInt32($0.count))
            }
        }
        // `array` now holds the email, so free `repaired` to save memory during parsing.
        repaired = []
        return parse(g_mime_stream_mem_new_with_byte_array(array), charset: charset) ?? unread()
    }

    private static func append(
        _ name: String,
        of headers: HeaderBlock,
        to entity: inout [UInt8],
        where isUsable: ([UInt8]) -> Bool
    ) {
        guard let value = headers.first(name), isUsable(value) else { return }
        entity.append(contentsOf: "\(name): ".utf8)
        entity.append(contentsOf: value.filter { $0 != 0 && $0 != 13 && $0 != 10 })
        entity.append(UInt8(ascii: "\n"))
    }

    private static func parse(
        _ stream: UnsafeMutablePointer<GMimeStream>?,
        charset: String?
    ) -> MIMEStructure? {
        guard let stream else { return nil }
        defer { cgmime_unref(stream) }
        guard let parser = g_mime_parser_new_with_stream(stream) else { return nil }
        defer { cgmime_unref(parser) }
        guard let object = g_mime_parser_construct_part(parser, nil) else { return nil }
        defer { cgmime_unref(object) }
        var walk = MIMEWalk(charset: charset)
        guard let root = walk.node(of: object, depth: 0) else { return nil }
        return MIMEStructure(root: root, omittedParts: walk.omittedParts)
    }
}

/// Converts GMime's tree to Swift values, within the limits on depth and part count. The caller
/// must keep the tree's root alive during the walk.
private struct MIMEWalk {
    /// The number of leading bytes to inspect when checking that a part really uses its declared
    /// encoding.
    private static let headBytes = 4_096

    private let charset: String?
    private var partCount = 0
    private(set) var omittedParts = 0

    init(charset: String?) { self.charset = charset }

    mutating func node(of object: UnsafeMutablePointer<GMimeObject>, depth: Int) -> MIMENode? {
        partCount += 1
        guard partCount <= IntakeLimits.partsMax else {
            omittedParts += 1
            return nil
        }
        if let multipart = cgmime_as_multipart(object) {
            guard depth < IntakeLimits.mimeDepthMax else {
                return .leaf(leaf(of: object, mediaType: "application/octet-stream", whole(object)))
            }
            var children: [MIMENode] = []
            for index in 0..<max(0, g_mime_multipart_get_count(multipart)) {
                guard let child = g_mime_multipart_get_part(multipart, index),
                    let node = node(of: child, depth: depth + 1)
                else { continue }
                children.append(node)
            }
            if children.isEmpty, let prologue = g_mime_multipart_get_prologue(multipart) {
                // The multipart body has no boundary line, so GMime puts all of it in the prologue
                // (the text before the first part). Use that as the message text.
                let bytes = UnsafeBufferPointer(start: prologue, count: strlen(prologue))
                return .leaf(.plain(bytes.map { UInt8(bitPattern: $0) }))
            }
            return .multipart(
                subtype: subtype(of: object),
                reportType: parameter("report-type", of: object)?.lowercased(),
                children
            )
        }
        if let part = cgmime_as_message_part(object) {
            let message = g_mime_message_part_get_message(part)
            let content = cgmime_message_as_object(message).map { whole($0) } ?? []
            return .message(leaf(of: object, mediaType: mediaType(of: object), content))
        }
        guard let part = cgmime_as_part(object) else { return nil }
        return .leaf(leaf(of: object, mediaType: mediaType(of: object), content(of: part)))
    }

    private func leaf(
        of object: UnsafeMutablePointer<GMimeObject>,
        mediaType: String,
        _ content: [UInt8]
    ) -> MIMELeaf {
        MIMELeaf(
            mediaType: mediaType,
            charset: parameter("charset", of: object),
            isFlowed: parameter("format", of: object).map(ASCII.lowercased) == "flowed",
            deletesSpace: parameter("delsp", of: object).map(ASCII.lowercased) == "yes",
            disposition: string(g_mime_object_get_disposition(object)).map(ASCII.lowercased),
            fileName: fileName(of: object).flatMap { TextHygiene.isBlank($0) ? nil : $0 },
            title: rawField("Content-Description", of: object).map {
                EncodedWords.decode($0, charset: charset)
            },
            location: rawField("Content-Location", of: object).map {
                String(TextHygiene.trimmed(EncodedWords.decode($0)))
            },
            contentID: string(g_mime_object_get_content_id(object)),
            content: content
        )
    }

    private func mediaType(of object: UnsafeMutablePointer<GMimeObject>) -> String {
        let type = g_mime_object_get_content_type(object)
        let major = string(g_mime_content_type_get_media_type(type)) ?? "application"
        let minor = string(g_mime_content_type_get_media_subtype(type)) ?? "octet-stream"
        return TextHygiene.line(ASCII.lowercased("\(major)/\(minor)"), bytesMax: 128)
    }

    private func subtype(of object: UnsafeMutablePointer<GMimeObject>) -> String {
        let type = g_mime_object_get_content_type(object)
        return ASCII.lowercased(string(g_mime_content_type_get_media_subtype(type)) ?? "mixed")
    }

    private func parameter(
        _ name: String,
        of object: UnsafeMutablePointer<GMimeObject>
    ) -> String? {
        string(g_mime_object_get_content_type_parameter(object, name))
    }

    /// Returns the file name from Content-Disposition, or otherwise from Content-Type. Encoded
    /// words and raw 8-bit names are decoded here, because GMime drops the second of two encoded
    /// words and does not know the email's charset.
    private func fileName(of object: UnsafeMutablePointer<GMimeObject>) -> String? {
        encodedName("filename", in: "Content-Disposition", of: object)
            ?? string(g_mime_object_get_content_disposition_parameter(object, "filename"))
            ?? encodedName("name", in: "Content-Type", of: object)
            ?? parameter("name", of: object)
    }

    private func encodedName(
        _ name: String,
        in field: String,
        of object: UnsafeMutablePointer<GMimeObject>
    ) -> String? {
        guard let raw = rawField(field, of: object),
            let value = EncodedParameter.value(of: name, in: raw)
        else { return nil }
        return EncodedWords.decode(value, charset: charset)
    }

    private func rawField(
        _ name: String,
        of object: UnsafeMutablePointer<GMimeObject>
    ) -> [UInt8]? {
        guard let headers = g_mime_object_get_header_list(object),
            let header = g_mime_header_list_get_header(headers, name),
            let raw = g_mime_header_get_raw_value(header)
        else { return nil }
        return UnsafeBufferPointer(start: raw, count: strlen(raw)).map { UInt8(bitPattern: $0) }
    }

    private func content(of part: UnsafeMutablePointer<GMimePart>) -> [UInt8] {
        guard let wrapper = g_mime_part_get_content(part) else { return [] }
        let encoding = g_mime_data_wrapper_get_encoding(wrapper)
        if encoding == GMIME_CONTENT_ENCODING_BASE64 || encoding == GMIME_CONTENT_ENCODING_UUENCODE
        {
            let stream = g_mime_data_wrapper_get_stream(wrapper)
            var head = [UInt8](repeating: 0, count: Self.headBytes)
            _ = g_mime_stream_reset(stream)
            let count = g_mime_stream_read(stream, &head, Self.headBytes)
            _ = g_mime_stream_reset(stream)
            guard Self.isEncoded(Array(head.prefix(max(0, count))), encoding) else {
                return collect { Int(g_mime_stream_write_to_stream(stream, $0)) }
            }
        }
        return collect { g_mime_data_wrapper_write_to_stream(wrapper, $0) }
    }

    /// Whether the first line matches the declared encoding. Later lines are not checked, because
    /// mailing lists append unencoded footers.
    private static func isEncoded(_ content: [UInt8], _ encoding: GMimeContentEncoding) -> Bool {
        var line = content.drop(while: ASCII.isBlank).prefix { $0 != 10 && $0 != 13 }
        while let last = line.last, ASCII.isBlank(last) { line.removeLast() }
        switch encoding {
        case GMIME_CONTENT_ENCODING_BASE64:
            // Base64 comes in groups of 4 characters. Require whole groups only on a short line,
            // because a long one may be wrapped in the middle of a group.
            return (line.count % 4 == 0 || line.count >= 60)
                && line.allSatisfy {
                    ASCII.isLetter($0) || ASCII.isDigit($0) || "+/=-_".utf8.contains($0)
                }
        case GMIME_CONTENT_ENCODING_UUENCODE:
            return line.starts(with: "begin ".utf8)
        default:
            return true
        }
    }

    private func whole(_ object: UnsafeMutablePointer<GMimeObject>) -> [UInt8] {
        collect { g_mime_object_write_to_stream(object, nil, $0) }
    }

    /// Returns the bytes that `write` writes to a memory stream. Only allocation can fail, and then
    /// GLib aborts the process.
    private func collect(_ write: (UnsafeMutablePointer<GMimeStream>) -> Int) -> [UInt8] {
        guard let sink = g_mime_stream_mem_new() else { return [] }
        defer { cgmime_unref(sink) }
        _ = write(sink)
        _ = g_mime_stream_flush(sink)
        var count: gsize = 0
        guard let bytes = cgmime_memory_bytes(sink, &count) else { return [] }
        return Array(UnsafeBufferPointer(start: bytes, count: Int(count)))
    }

    private func string(_ pointer: UnsafePointer<CChar>?) -> String? {
        pointer.map { GraphemeClusters.shortened(String(cString: $0)) }
    }
}

/// Finds the boundary that separates the parts of a multipart body.
enum Boundary {
    /// Returns the declared boundary if the body contains it, and otherwise infers one from the
    /// body. Gateways sometimes fold, misquote or drop the declaration.
    static func inForce(_ headers: HeaderBlock, _ body: ArraySlice<UInt8>) -> [UInt8]? {
        let declared = declared(headers)
        var candidate: ArraySlice<UInt8>?
        var found: [UInt8]?
        for line in body.prefix(bytesSearched).split(separator: 10, maxSplits: linesSearched) {
            if let declared, line.starts(with: dashes + declared) { return declared }
            let field = line.prefix(8).map(ASCII.lowercased)
            if let candidate, found == nil, field == Array("content-".utf8) {
                found = Array(candidate.dropFirst(2))
                while let last = found?.last, ASCII.isBlank(last) { found?.removeLast() }
            }
            candidate = line.starts(with: dashes) && line.count > 3 ? line : nil
        }
        return found ?? declared
    }

    /// Whether any line of `body` could be a boundary.
    static func occurs(in body: ArraySlice<UInt8>) -> Bool {
        var rest = body
        while !rest.starts(with: dashes) {
            guard let end = rest.firstIndex(of: 10) else { return false }
            rest = rest[(end + 1)...]
        }
        return true
    }

    /// Returns the boundary declared in Content-Type.
    static func declared(_ headers: HeaderBlock) -> [UInt8]? {
        headers.first("content-type").flatMap { EncodedParameter.written("boundary", in: $0) }
    }

    private static let dashes = Array("--".utf8)
    private static let bytesSearched = 64 * 1_024
    private static let linesSearched = 1_000
}

/// Finds a parameter whose value uses encoded words or 8-bit bytes, such as
/// `filename="=?UTF-8?B?...?="`, possibly folded. No standard allows this, but most mail programs
/// send it.
enum EncodedParameter {
    /// Returns the raw value of the parameter `name` if it uses encoded words or 8-bit bytes.
    /// Otherwise returns nil, and the MIME library handles the parameter.
    static func value(of name: String, in field: [UInt8]) -> [UInt8]? {
        guard let value = written(name, in: field),
            value.starts(with: Array("=?".utf8)) || value.contains(where: { $0 >= 0x80 })
        else { return nil }
        return value
    }

    /// Returns the parameter's raw value without its quotes.
    static func written(_ name: String, in field: [UInt8]) -> [UInt8]? {
        let lower = field.map(ASCII.lowercased)
        let pattern = Array("\(name)=".utf8)
        guard lower.count > pattern.count else { return nil }
        for start in 1..<(lower.count - pattern.count)
        where lower[start...].starts(with: pattern) && isBoundary(lower[start - 1]) {
            var rest = field[(start + pattern.count)...].drop(while: ASCII.isBlank)
            let isQuoted = rest.first == UInt8(ascii: "\"")
            if isQuoted { rest = rest.dropFirst() }
            let value = rest.prefix {
                isQuoted ? $0 != UInt8(ascii: "\"") : $0 != UInt8(ascii: ";")
            }
            return Array(value)
        }
        return nil
    }

    private static func isBoundary(_ byte: UInt8) -> Bool {
        ASCII.isBlank(byte) || byte == UInt8(ascii: ";")
    }
}
