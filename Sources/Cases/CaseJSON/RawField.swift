/// One field in a message's bytes. Source: protobuf.dev, "Encoding".
struct RawField {
    var number: UInt64 = 0
    var varint: UInt64 = 0
    var content: ArraySlice<UInt8> = []

    var text: String { String(decoding: content, as: UTF8.self) }

    /// A valid request has fewer fields in one message. Another may repeat one millions of times.
    private static let requestFieldsMax = 4_096

    /// The first fields of bytes that a client has sent. They may be malformed.
    static func first(in request: ArraySlice<UInt8>) -> [RawField] {
        all(in: request, limit: requestFieldsMax)
    }

    /// Splits a message that this program has encoded.
    static func all(in message: ArraySlice<UInt8>, limit: Int = .max) -> [RawField] {
        var rest = message
        var fields: [RawField] = []
        while !rest.isEmpty, fields.count < limit {
            let tag = rest.takeVarint()
            var field = RawField(number: tag >> 3, varint: rest.takeVarint())
            if tag & 7 == 2 {
                field.content = rest.prefix(Int(clamping: field.varint))
                rest = rest.dropFirst(field.content.count)
            }
            fields.append(field)
        }
        return fields
    }

    /// The content as a `NamedValue`.
    var pair: (name: String, value: String) {
        let parts = Self.first(in: content)
        let (name, value) = (parts.last { $0.number == 1 }, parts.last { $0.number == 2 })
        return (name?.text ?? "", value?.text ?? "")
    }

    /// The content as a packed list of numbers.
    var unpacked: [RawField] {
        var rest = content
        var items: [RawField] = []
        while !rest.isEmpty { items.append(RawField(varint: rest.takeVarint())) }
        return items
    }
}

extension ArraySlice<UInt8> {
    fileprivate mutating func takeVarint() -> UInt64 {
        var (number, shift) = (UInt64(0), UInt64(0))
        while let byte = popFirst() {
            number |= UInt64(byte & 0x7F) << shift
            shift += 7
            if byte < 0x80 { break }
        }
        return number
    }
}

extension [UInt8] {
    mutating func append(varint number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }

    /// Appends a length-delimited field.
    mutating func append(_ content: some Collection<UInt8>, number: UInt64) {
        append(varint: number << 3 | 2)
        append(varint: UInt64(content.count))
        append(contentsOf: content)
    }
}
