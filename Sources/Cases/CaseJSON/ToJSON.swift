import FoundationEssentials
import Primitives

/// A message of `casecluster/v1`. `Protocol/generate` writes all conformances.
package protocol APIMessage: ProtoMessage, JSONConvertible {
    /// The name in the `.proto` file.
    static var messageName: Substring { get }
}

extension APIMessage {
    /// The message as the API, webhooks, exports and casectl write it.
    package var json: JSONValue { APISchema.shared[Self.messageName].json(of: encodedBytes) }
}

extension MessageType {
    /// Returns the JSON of a message that this program has encoded: its bytes must be canonical.
    package func json(of bytes: [UInt8]) -> JSONValue { object(bytes[...]) }

    private func object(_ message: ArraySlice<UInt8>) -> JSONValue {
        let fields = self.fields
        var found = [ArraySlice<RawField>](repeating: [], count: fields.all.count)
        let raw = RawField.all(in: message)
        var start = 0
        for end in raw.indices where end + 1 == raw.count || raw[end + 1].number != raw[end].number
        {
            // An internal field has no position.
            if let position = fields.positionsByNumber[raw[end].number] {
                found[position] = raw[start...end]
            }
            start = end + 1
        }
        return .object(zip(fields.all, found).map { JSONValue.Member($0.name, $0.json(of: $1)) })
    }

    fileprivate static func value(_ raw: RawField, as kind: APISchema.Kind) -> JSONValue {
        switch kind {
        case .message(let type): return type.object(raw.content)
        case .string, .caseID, .map: return .string(raw.text)
        case .bytes: return .string(Data(raw.content).base64EncodedString())
        case .hex: return .string(Hex.encode(raw.content))
        case .bool: return .bool(raw.varint != 0)
        case .uint32, .uint64: return .unsigned(raw.varint)
        case .int64: return .number(Int64(bitPattern: raw.varint))
        case .quoted: return .string(String(raw.varint))
        case .time: return .time(Int64(bitPattern: raw.varint))
        case .enumeration(let values):
            guard let value = values.first(where: { $0.number == raw.varint }) else { return .null }
            return .string(value.name)
        }
    }
}

extension APISchema.Field {
    fileprivate func json(of found: ArraySlice<RawField>) -> JSONValue {
        if case .map = kind {
            // A key must not come twice, and a client of gRPC may have stored a name twice.
            var names: Set<String> = []
            let pairs = found.map(\.pair).filter { names.insert($0.name).inserted }
            return .object(pairs.map { JSONValue.Member($0.name, .string($0.value)) })
        }
        if isList {
            let items = kind.isVarint ? found.flatMap(\.unpacked) : Array(found)
            return .array(items.map { MessageType.value($0, as: kind) })
        }
        guard let raw = found.last else {
            return isNullable ? .null : MessageType.value(RawField(), as: kind)
        }
        if case .string = kind, isNullable, raw.content.isEmpty { return .null }
        return MessageType.value(raw, as: kind)
    }
}
