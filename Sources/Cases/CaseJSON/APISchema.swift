/// The clients' messages and unary methods, as the `.proto` files declare them.
package struct APISchema: Sendable {
    package static let shared = APISchema(schemaTable)

    package struct Method: Sendable {
        package let request: MessageType
        package let response: MessageType
    }

    enum Kind {
        case bool, string, bytes, uint32, int64, uint64
        case enumeration([(number: UInt64, name: String)])
        case message(MessageType)

        var isVarint: Bool {
            switch self {
            case .string, .bytes, .message: false
            default: true
            }
        }
    }

    struct Field {
        let number: UInt64
        let jsonName: String
        let kind: Kind
        let isRepeated: Bool
        /// True if the default value differs from no value.
        let isOptional: Bool
        let oneof: String?
    }

    struct Fields {
        var byNumber: [UInt64: Field] = [:]
        /// Has both spellings, such as `case_id` and `caseId`.
        var byName: [String: Field] = [:]
        /// The names of removed fields, in both spellings. Older clients may still send them.
        var reserved: Set<String> = []
    }

    /// By path, such as `/casecluster.v1.Cases/Create`.
    package private(set) var methods: [String: Method] = [:]
    private(set) var fields: [Fields] = []
    private var kinds: [Substring: Kind] = [
        "bool": .bool, "string": .string, "bytes": .bytes, "uint32": .uint32, "int64": .int64,
        "uint64": .uint64,
    ]

    /// Reads the lines that `Protocol/Generator/http_api.py` writes.
    private init(_ table: String) {
        for words in table.split(separator: "\n").map({ $0.split(separator: " ") }) {
            switch words[0] {
            case "enum":
                kinds[words[1]] = .enumeration(
                    stride(from: 2, to: words.count, by: 2).map {
                        (UInt64(words[$0]) ?? 0, String(words[$0 + 1]))
                    }
                )
            case "message":
                kinds[words[1]] = .message(MessageType(index: fields.count))
                fields.append(Fields())
            case "reserved":
                let index = self[words[1]].index
                fields[index].reserved.formUnion(words[2...].map(String.init))
            case "method":
                methods[String(words[1])] = Method(
                    request: self[words[2]],
                    response: self[words[3]]
                )
            default:
                guard let number = UInt64(words[2]), let kind = kinds[words[5]] else {
                    preconditionFailure("the generated schema is malformed")
                }
                let field = Field(
                    number: number,
                    jsonName: String(words[4]),
                    kind: kind,
                    isRepeated: words[6] == "repeated",
                    isOptional: words[6] == "optional",
                    oneof: words.dropFirst(7).first.map(String.init)
                )
                let index = self[words[1]].index
                fields[index].byNumber[number] = field
                for name in words[3...4] { fields[index].byName[String(name)] = field }
            }
        }
    }

    /// The message of this name, such as `Case`. It must exist.
    package subscript(name: Substring) -> MessageType {
        guard case .message(let type) = kinds[name] else {
            preconditionFailure("the API has no message \(name)")
        }
        return type
    }
}

/// Converts one kind of message between Protocol Buffers and their standard JSON.
/// Source: protobuf.dev, "ProtoJSON Format".
package struct MessageType: Sendable {
    let index: Int

    var fields: APISchema.Fields { APISchema.shared.fields[index] }

    /// Encodes one text field, which may be appended to a message's bytes. Nil if there is no such
    /// field.
    package func bytes(setting name: String, to text: String) -> [UInt8]? {
        guard let field = fields.byName[name] else { return nil }
        var bytes: [UInt8] = []
        bytes.append(text.utf8, as: field)
        return bytes
    }
}

/// The reason why a message can't be converted. Retrying does not help.
package struct TranscodingError: Error, Equatable {
    /// The field as its sender spelled it, such as `links[0].kind`. Empty for the whole message.
    package private(set) var field = ""
    /// Reads well after the field's name.
    package let problem: String

    init(_ problem: String) { self.problem = problem }

    /// The error as it leaves a field, or an item such as `[0]`.
    func leaving(_ name: String) -> TranscodingError {
        let shownBytesMax = 100
        var error = self
        error.field =
            String(decoding: name.utf8.prefix(shownBytesMax), as: UTF8.self)
            + (field.isEmpty || field.hasPrefix("[") ? "" : ".") + field
        return error
    }
}
