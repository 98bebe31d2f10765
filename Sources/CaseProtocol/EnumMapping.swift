import SwiftProtobuf

/// An enumeration that clients and nodes share. The nodes' type has the same numbers, without "unspecified".
package protocol SharedEnumeration: SwiftProtobuf.Enum {}

extension SharedEnumeration {
    /// The nodes' value; nil if unset. An unknown number is refused, never guessed.
    package func optional<Value: RawRepresentable<UInt8>>(
        _ field: String
    ) throws(RequestFault) -> Value? {
        guard rawValue != 0 else { return nil }
        guard let value = UInt8(exactly: rawValue).flatMap(Value.init) else {
            throw RequestFault(field, "\(rawValue) is not a value that this node knows")
        }
        return value
    }

    /// The same for a field that must be set.
    package func required<Value: RawRepresentable<UInt8>>(
        _ field: String
    ) throws(RequestFault) -> Value {
        guard let value: Value = try optional(field) else {
            throw RequestFault(field, "is required")
        }
        return value
    }
}
