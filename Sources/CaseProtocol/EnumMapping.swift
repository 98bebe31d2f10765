import SwiftProtobuf

/// A protocol enum with a matching model enum. The model enum has the same numbers, but no
/// "unspecified" case.
package protocol SharedEnumeration: SwiftProtobuf.Enum {}

extension SharedEnumeration {
    /// Returns the model's value, or nil if the field is unset. Throws on an unknown number.
    package func optional<Value: RawRepresentable<UInt8>>(
        _ field: String
    ) throws(RequestFault) -> Value? {
        guard rawValue != 0 else { return nil }
        guard let value = UInt8(exactly: rawValue).flatMap(Value.init) else {
            throw RequestFault(field, "\(rawValue) is not a value that this node knows")
        }
        return value
    }

    /// Returns the model's value. Throws if the field is unset or has an unknown number.
    package func required<Value: RawRepresentable<UInt8>>(
        _ field: String
    ) throws(RequestFault) -> Value {
        guard let value: Value = try optional(field) else {
            throw RequestFault(field, "is required")
        }
        return value
    }
}
