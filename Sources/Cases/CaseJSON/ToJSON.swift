import FoundationEssentials

extension MessageType {
    /// Returns the JSON of a message that this program has encoded: its bytes must be canonical, and
    /// have only known fields.
    package func json(of bytes: [UInt8]) -> [UInt8] {
        var json: [UInt8] = []
        json.reserveCapacity(3 * min(bytes.count, 1 << 20) + 64)
        bytes.withUnsafeBytes { append($0[...], to: &json) }
        return json
    }

    private func append(_ message: Slice<UnsafeRawBufferPointer>, to json: inout [UInt8]) {
        var (rest, last, isInList) = (message, UInt64(0), false)
        let byNumber = fields.byNumber
        json += "{".utf8
        while !rest.isEmpty {
            guard let field = byNumber[rest.takeVarint() >> 3] else {
                preconditionFailure("the generated schema lacks a field of a generated message")
            }
            if isInList, field.number != last { json += "]".utf8 }
            if last != 0 { json += ",".utf8 }
            if field.number != last {
                json += "\"".utf8
                json += field.jsonName.utf8
                json += (field.isRepeated ? "\":[" : "\":").utf8
            }
            (last, isInList) = (field.number, field.isRepeated)
            guard field.isRepeated, field.kind.isVarint else {
                Self.append(field.kind, from: &rest, to: &json)
                continue
            }
            var packed = rest.takeDelimited()
            while !packed.isEmpty {
                Self.append(field.kind, from: &packed, to: &json)
                if !packed.isEmpty { json += ",".utf8 }
            }
        }
        json += (isInList ? "]}" : "}").utf8
    }

    private static func append(
        _ kind: APISchema.Kind,
        from rest: inout Slice<UnsafeRawBufferPointer>,
        to json: inout [UInt8]
    ) {
        switch kind {
        case .message(let type): type.append(rest.takeDelimited(), to: &json)
        case .string: json.append(jsonString: rest.takeDelimited())
        case .bytes: json.append(jsonString: Data(rest.takeDelimited()).base64EncodedString().utf8)
        case .bool: json += String(rest.takeVarint() != 0).utf8
        case .uint32: json += String(rest.takeVarint()).utf8
        case .uint64: json.append(jsonString: String(rest.takeVarint()).utf8)
        case .int64: json.append(jsonString: String(Int64(bitPattern: rest.takeVarint())).utf8)
        case .enumeration(let values):
            let number = rest.takeVarint()
            guard let value = values.first(where: { $0.number == number }) else {
                return json += String(number).utf8
            }
            json.append(jsonString: value.name.utf8)
        }
    }
}

extension [UInt8] {
    /// Appends UTF-8 in quotes, escaped as RFC 8259, 7 requires.
    package mutating func append(jsonString text: some Sequence<UInt8>) {
        append(UInt8(ascii: "\""))
        for byte in text {
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"): self += [UInt8(ascii: "\\"), byte]
            case 0x20...: append(byte)
            case 0x08: self += "\\b".utf8
            case 0x09: self += "\\t".utf8
            case 0x0A: self += "\\n".utf8
            case 0x0C: self += "\\f".utf8
            case 0x0D: self += "\\r".utf8
            default: self += "\\u00\(byte >> 4)\(String(byte & 15, radix: 16))".utf8
            }
        }
        append(UInt8(ascii: "\""))
    }
}

extension Slice<UnsafeRawBufferPointer> {
    fileprivate mutating func takeVarint() -> UInt64 {
        var (number, shift) = (UInt64(0), UInt64(0))
        while let byte = popFirst() {
            number |= UInt64(byte & 0x7F) << shift
            shift += 7
            if byte < 0x80 { break }
        }
        return number
    }

    fileprivate mutating func takeDelimited() -> Self {
        let count = Int(takeVarint())
        defer { self = dropFirst(count) }
        return prefix(count)
    }
}
