import Foundation
import SwiftProtobuf

extension MessageCoding {
    /// Decodes a request, and rejects it if it has an unknown field. Otherwise a newer client would
    /// assume that the field had taken effect.
    /// - Throws: INVALID_ARGUMENT, with the message name and the field number.
    package static func request<Request: Message>(
        _ type: Request.Type,
        _ bytes: [UInt8]
    ) throws(RPCStatus) -> Request {
        let request = try decode(type, bytes)
        var finder = UnknownFieldFinder()
        do {
            try finder.visitSingularMessageField(value: request, fieldNumber: 0)
        } catch {
            throw RPCStatus(outcomeOf: error)
        }
        return request
    }
}

/// Traverses a message and its nested messages, and throws at the first unknown field.
private struct UnknownFieldFinder: Visitor {
    mutating func visitSingularMessageField<M: Message>(value: M, fieldNumber: Int) throws {
        let unknown = value.unknownFields.data
        guard let last = unknown.firstIndex(where: { $0 < 0x80 }) else {
            return try value.traverse(visitor: &self)
        }
        let tag = unknown[...last].reversed().reduce(UInt64(0)) { $0 << 7 | UInt64($1 & 0x7F) }
        throw RPCStatus(
            .invalidArgument,
            "field \(tag >> 3) of \(M.protoMessageName) is unknown to this node: leave it out, or upgrade the cluster"
        )
    }

    func visitSingularDoubleField(value: Double, fieldNumber: Int) {}
    func visitSingularInt64Field(value: Int64, fieldNumber: Int) {}
    func visitSingularUInt64Field(value: UInt64, fieldNumber: Int) {}
    func visitSingularBoolField(value: Bool, fieldNumber: Int) {}
    func visitSingularStringField(value: String, fieldNumber: Int) {}
    func visitSingularBytesField(value: Data, fieldNumber: Int) {}
    func visitSingularEnumField<E: Enum>(value: E, fieldNumber: Int) {}
    func visitUnknown(bytes: Data) {}

    // This method is empty because our protobuf messages have no map fields.
    func visitMapField<Key, Value: MapValueType>(
        fieldType: _ProtobufMap<Key, Value>.Type,
        value: _ProtobufMap<Key, Value>.BaseType,
        fieldNumber: Int
    ) {}
    func visitMapField<Key, Value>(
        fieldType: _ProtobufEnumMap<Key, Value>.Type,
        value: _ProtobufEnumMap<Key, Value>.BaseType,
        fieldNumber: Int
    ) {}
    func visitMapField<Key, Value>(
        fieldType: _ProtobufMessageMap<Key, Value>.Type,
        value: _ProtobufMessageMap<Key, Value>.BaseType,
        fieldNumber: Int
    ) {}
}
