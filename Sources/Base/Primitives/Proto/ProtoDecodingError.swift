/// A decoding error. The bytes are malformed or come from a newer program, so retrying does not
/// help.
public struct ProtoDecodingError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The position of the error, in bytes from the start.
    public let offset: Int
    /// A description of the problem, after the types of the enclosing messages.
    public private(set) var reason: String
    /// The faulty field of a client's message, such as `links[0].kind`. Empty if the fault is in
    /// the outermost message.
    public private(set) var path = ""
    /// A description of the problem that reads well after `path`.
    public private(set) var problem: String
    /// True if the fault is an unknown field or value, which a newer program may understand.
    public private(set) var isUnknown = false
    /// The number of the field that goes in front of `path` once its message is known, or 0.
    private var field: UInt64 = 0

    /// Creates an error at the given offset.
    public init(offset: Int, reason: String) {
        self.offset = offset
        self.reason = reason
        problem = reason
    }

    init(offset: Int, field: UInt64, _ problem: String, isUnknown: Bool) {
        self.init(offset: offset, reason: "field \(field) \(problem)")
        (self.field, self.problem, self.isUnknown) = (field, problem, isUnknown)
    }

    /// The offset and the reason as readable text.
    public var description: String { "byte \(offset): \(reason)" }

    /// The error as it leaves a message of the given type.
    @usableFromInline func leaving(_ message: any ProtoMessage.Type) -> ProtoDecodingError {
        var error = self
        error.reason = "\(message): \(reason)"
        if let name = message.fieldNames.first(where: { $0.key == field })?.value {
            error.path = name + (path.isEmpty || path.hasPrefix("[") ? "" : ".") + path
        } else if field != 0, path.isEmpty {
            error.problem = "field \(field) \(problem)"
        }
        error.field = 0
        return error
    }

    /// The error as it leaves the value of a field.
    @usableFromInline func leaving(field: UInt64) -> ProtoDecodingError {
        var error = self
        error.field = field
        return error
    }

    /// The error as it leaves one item of a repeated field.
    @usableFromInline func leaving(item: Int) -> ProtoDecodingError {
        var error = self
        error.path = "[\(item)]" + (path.isEmpty ? "" : ".") + path
        return error
    }
}
