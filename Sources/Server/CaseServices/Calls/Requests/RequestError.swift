/// A validation error found before the request is proposed. The request had no effect and its
/// idempotency key is not recorded. The caller must fix the request.
package struct RequestError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The field, as the .proto spells it: `requester.address`.
    package let field: String
    /// The reason why the field is invalid.
    package let reason: String

    package init(_ field: String, _ reason: String) {
        self.field = field
        self.reason = reason
    }

    package var description: String { "\(field): \(reason)" }
}

/// Validation helpers whose errors name the invalid field. The router has checked the sizes.
enum Check {
    static func required(_ text: String, _ field: String) throws(RequestError) -> String {
        guard !text.isEmpty else { throw RequestError(field, "is required") }
        return text
    }

    static func present<Value>(_ value: Value?, _ field: String) throws(RequestError) -> Value {
        guard let value else { throw RequestError(field, "is required") }
        return value
    }
}
