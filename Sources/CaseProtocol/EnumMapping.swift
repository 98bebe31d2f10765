import SwiftProtobuf

/// A protocol enum with a matching model enum. The model enum has the same numbers, but no
/// "unspecified" case.
package protocol SharedEnumeration: SwiftProtobuf.Enum {}

extension SharedEnumeration {
    /// Converts this protobuf enum to the matching model enum. Returns nil if the field is unset,
    /// and throws on an unknown number.
    package func optional<Value: RawRepresentable<UInt8>>(
        _ field: String
    ) throws(RequestFault) -> Value? {
        guard rawValue != 0 else { return nil }
        guard let value = UInt8(exactly: rawValue).flatMap(Value.init) else {
            throw RequestFault(field, "\(rawValue) is not a value that this node knows")
        }
        return value
    }

    /// Converts this protobuf enum to the matching model enum. Throws if the field is unset or has
    /// an unknown number.
    package func required<Value: RawRepresentable<UInt8>>(
        _ field: String
    ) throws(RequestFault) -> Value {
        guard let value: Value = try optional(field) else {
            throw RequestFault(field, "is required")
        }
        return value
    }
}
