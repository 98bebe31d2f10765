import CJansson
import FoundationEssentials

extension MessageType {
    private typealias Value = UnsafeMutablePointer<json_t>

    /// The most values in one message. It bounds the parser's tree, in which `{},` takes 200 bytes.
    private static let valuesMax = 65_536
    /// The deepest nesting, which bounds the parser's stack.
    private static let depthMax = 32

    /// Returns the canonical bytes of a message in JSON.
    /// - Throws: if the JSON is malformed, or a field is unknown, repeated or of the wrong type.
    package func bytes(fromJSON json: UnsafeRawBufferPointer) throws(TranscodingError) -> [UInt8] {
        _ = try Self.lastKey(in: json[...])
        var failure = json_error_t()
        let flags = Int(JSON_REJECT_DUPLICATES | JSON_ALLOW_NUL | JSON_DECODE_ANY)
        guard !json.isEmpty else { throw TranscodingError("is empty: send {} for no fields") }
        guard let root = json_loadb(json.baseAddress, json.count, flags, &failure) else {
            let words = withUnsafeBytes(of: failure.text) {
                String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self)
            }
            throw TranscodingError(
                "is not valid JSON (line \(failure.line), column \(failure.column)): \(words)"
            ).leaving(try Self.lastKey(in: json.prefix(max(0, Int(failure.position)) + 1)))
        }
        defer { json_decref(root) }
        return try bytes(of: root)
    }

    /// Checks the limits, which the parser lacks. Returns the last key, to name a syntax error's place.
    private static func lastKey(
        in json: Slice<UnsafeRawBufferPointer>
    ) throws(TranscodingError) -> String {
        var (values, depth, index, text, key) = (0, 0, 0, 0..<0, 0..<0)
        while index < json.count {
            switch Unicode.Scalar(json[index]) {
            case "\"":
                let start = index + 1
                index = start
                while index < json.count, json[index] != UInt8(ascii: "\"") {
                    index += json[index] == UInt8(ascii: "\\") ? 2 : 1
                }
                text = start..<min(index, json.count)
            case ":": key = text
            case ",": values += 1
            case "{", "[": (values, depth) = (values + 1, depth + 1)
            case "}", "]": depth -= 1
            default: break
            }
            guard values <= valuesMax else {
                throw TranscodingError("has more than \(valuesMax) values")
            }
            guard depth <= depthMax else {
                throw TranscodingError("has more than \(depthMax) levels")
            }
            index += 1
        }
        return String(decoding: json[key], as: UTF8.self)
    }

    private func bytes(of object: Value) throws(TranscodingError) -> [UInt8] {
        guard object.pointee.type == JSON_OBJECT else {
            throw TranscodingError("must be an object")
        }
        var given: [(field: APISchema.Field, key: String, value: Value)] = []
        var member = json_object_iter(object)
        while let value = json_object_iter_value(member) {
            let key = String(cString: json_object_iter_key(member))
            member = json_object_iter_next(object, member)
            guard let field = fields.byName[key] else {
                if fields.reserved.contains(key) { continue }
                let names = fields.byNumber.values.map(\.jsonName).sorted().joined(separator: ", ")
                throw TranscodingError(
                    "is unknown; the fields are: \(names.isEmpty ? "none" : names)"
                ).leaving(key)
            }
            guard value.pointee.type != JSON_NULL else { continue }
            for other in given
            where other.field.number == field.number
                || field.oneof != nil && other.field.oneof == field.oneof
            {
                throw TranscodingError("can't be given beside \(other.key)").leaving(key)
            }
            given.append((field, key, value))
        }
        var bytes: [UInt8] = []
        for (field, key, value) in given.sorted(by: { $0.field.number < $1.field.number }) {
            do {
                if field.isRepeated {
                    try Self.append(list: value, as: field, to: &bytes)
                } else {
                    try Self.append(value, as: field, to: &bytes)
                }
            } catch { throw error.leaving(key) }
        }
        return bytes
    }

    private static func append(
        list: Value,
        as field: APISchema.Field,
        to bytes: inout [UInt8]
    ) throws(TranscodingError) {
        guard list.pointee.type == JSON_ARRAY else { throw TranscodingError("must be a list") }
        var packed: [UInt8] = []
        for index in 0..<json_array_size(list) {
            do {
                if field.kind.isVarint {
                    packed.append(varint: try number(json_array_get(list, index), field.kind))
                } else {
                    try append(json_array_get(list, index), as: field, to: &bytes)
                }
            } catch { throw error.leaving("[\(index)]") }
        }
        if !packed.isEmpty { bytes.append(packed, as: field) }
    }

    private static func append(
        _ value: Value,
        as field: APISchema.Field,
        to bytes: inout [UInt8]
    ) throws(TranscodingError) {
        let keepsDefault = field.isOptional || field.isRepeated
        switch field.kind {
        case .message(let type): bytes.append(try type.bytes(of: value), as: field)
        case .string:
            guard let text = text(value) else { throw TranscodingError("must be a string") }
            if keepsDefault || !text.isEmpty { bytes.append(text, as: field) }
        case .bytes:
            guard let data = text(value).flatMap(base64) else {
                throw TranscodingError("must be a string in base64")
            }
            if keepsDefault || !data.isEmpty { bytes.append(data, as: field) }
        default:
            let number = try number(value, field.kind)
            guard keepsDefault || number != 0 else { return }
            bytes.append(varint: field.number << 3)
            bytes.append(varint: number)
        }
    }

    private static func text(_ value: Value) -> UnsafeRawBufferPointer? {
        json_string_value(value).map { .init(start: $0, count: json_string_length(value)) }
    }

    /// Reads both alphabets, with or without padding.
    private static func base64(_ text: UnsafeRawBufferPointer) -> Data? {
        let standard = text.map {
            $0 == UInt8(ascii: "-")
                ? UInt8(ascii: "+") : $0 == UInt8(ascii: "_") ? UInt8(ascii: "/") : $0
        }
        let padding = repeatElement(UInt8(ascii: "="), count: -text.count & 3)
        guard text.count % 4 != 1, !text.dropLast(2).contains(UInt8(ascii: "=")) else { return nil }
        return Data(base64Encoded: Data(standard + padding))
    }

    private static func number(
        _ value: Value,
        _ kind: APISchema.Kind
    ) throws(TranscodingError) -> UInt64 {
        switch kind {
        case .bool:
            guard [JSON_TRUE, JSON_FALSE].contains(value.pointee.type) else {
                throw TranscodingError("must be true or false")
            }
            return value.pointee.type == JSON_TRUE ? 1 : 0
        case .enumeration(let values):
            let found = values.first {
                text(value)?.elementsEqual($0.name.utf8) ?? (whole(value) == Int128($0.number))
            }
            guard let found else {
                let names = values.filter { $0.number != 0 }.map(\.name).joined(separator: ", ")
                throw TranscodingError("must be one of \(names)")
            }
            return found.number
        case .int64: return try number(value, as: Int64.self)
        case .uint32: return try number(value, as: UInt32.self)
        default: return try number(value, as: UInt64.self)
        }
    }

    private static func number<Number: FixedWidthInteger>(
        _ value: Value,
        as _: Number.Type
    ) throws(TranscodingError) -> UInt64 {
        guard let number = whole(value).flatMap({ Number(exactly: $0) }) else {
            throw TranscodingError("must be a whole number from \(Number.min) to \(Number.max)")
        }
        return UInt64(truncatingIfNeeded: number)
    }

    private static func whole(_ value: Value) -> Int128? {
        // Above 2^53, a number with a point or an exponent has lost digits.
        func exact(_ real: Double) -> Int128? { abs(real) <= 0x1p53 ? Int128(exactly: real) : nil }
        switch value.pointee.type {
        case JSON_INTEGER: return Int128(json_integer_value(value))
        case JSON_REAL: return exact(json_real_value(value))
        default:
            guard let bytes = text(value), bytes.allSatisfy("0123456789+-.eE".utf8.contains) else {
                return nil
            }
            let digits = String(decoding: bytes, as: UTF8.self)
            return Int128(digits) ?? Double(digits).flatMap(exact)
        }
    }
}

extension [UInt8] {
    fileprivate mutating func append(varint number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }

    /// Appends a length-delimited field.
    mutating func append(_ content: some Collection<UInt8>, as field: APISchema.Field) {
        append(varint: field.number << 3 | 2)
        append(varint: UInt64(content.count))
        append(contentsOf: content)
    }
}
