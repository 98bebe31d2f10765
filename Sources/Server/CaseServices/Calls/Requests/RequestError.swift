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

/// Validation helpers whose errors name the invalid field.
enum Check {
    static func name(_ text: String, _ field: String, bytesMax: Int) throws(RequestError) -> String
    {
        guard !text.isEmpty else { throw RequestError(field, "is required") }
        return try length(text, field, bytesMax: bytesMax)
    }

    static func length(
        _ text: String,
        _ field: String,
        bytesMax: Int
    ) throws(RequestError) -> String {
        guard text.utf8.count <= bytesMax else {
            throw RequestError(
                field,
                "has \(text.utf8.count) bytes, at most \(bytesMax) are allowed"
            )
        }
        return text
    }

    static func present<Value>(_ value: Value?, _ field: String) throws(RequestError) -> Value {
        guard let value else { throw RequestError(field, "is required") }
        return value
    }

    static func count(_ count: Int, _ field: String, max: Int) throws(RequestError) {
        guard count <= max else {
            throw RequestError(field, "has \(count) items, at most \(max) are allowed")
        }
    }
}
