/// The clients' messages and unary methods, as the `.proto` files declare them. It has no internal
/// fields.
package struct APISchema: Sendable {
    package static let shared = APISchema(schemaTable)

    package struct Method: Sendable {
        package let request: MessageType
        package let response: MessageType
        /// True if the method is for the desk and the nodes, and can't be called in JSON.
        package let isInternal: Bool
    }

    /// `Field` in `Protocol/Generator/json_types.py` describes each kind.
    enum Kind {
        case bool, string, bytes, hex, caseID, map, time, quoted, uint32, int64, uint64
        case enumeration([(number: UInt64, name: String)])
        case message(MessageType)

        var isVarint: Bool {
            switch self {
            case .string, .bytes, .hex, .caseID, .map, .message: false
            default: true
            }
        }
    }

    struct Field {
        let number: UInt64
        let name: String
        let kind: Kind
        let isList: Bool
        /// True if the default value differs from no value.
        let isOptional: Bool
        /// True if the field is written as null while it is not set.
        let isNullable: Bool
        let isRequired: Bool
        let isReadOnly: Bool
        /// True if null is read as an empty text, and not as if the key were left out.
        let isClearedByNull: Bool
        let oneof: Substring?

        fileprivate init(number: UInt64, name: Substring, kind: Kind, flags: [Substring]) {
            (self.number, self.name, self.kind) = (number, String(name), kind)
            isList = flags.contains("list")
            isOptional = flags.contains("optional")
            isNullable = flags.contains("nullable")
            isRequired = flags.contains("required")
            isReadOnly = flags.contains("read-only")
            isClearedByNull = flags.contains("cleared-by-null")
            oneof = flags.first { $0.hasPrefix("oneof=") }
        }
    }

    struct Fields {
        /// In the order of their declaration, which is the order of the keys.
        private(set) var all: [Field] = []
        private(set) var positionsByNumber: [UInt64: Int] = [:]
        private var positionsByName: [String: Int] = [:]

        subscript(name: String) -> Field? { positionsByName[name].map { all[$0] } }

        fileprivate mutating func append(_ field: Field) {
            positionsByNumber[field.number] = all.count
            positionsByName[field.name] = all.count
            all.append(field)
        }
    }

    /// By path, such as `/casecluster.v1.Cases/Create`.
    package private(set) var methods: [String: Method] = [:]
    private(set) var fields: [Fields] = []
    private var kinds: [Substring: Kind] = [
        "bool": .bool, "string": .string, "bytes": .bytes, "hex": .hex, "case": .caseID,
        "map": .map, "time": .time, "quoted": .quoted, "uint32": .uint32, "int64": .int64,
        "uint64": .uint64,
    ]

    /// Reads the lines that `Protocol/Generator/json_table.py` writes.
    private init(_ table: String) {
        // Every run of casectl reads the table, and bytes split much faster than characters.
        for line in table.utf8.split(separator: UInt8(ascii: "\n")) {
            let words = line.split(separator: UInt8(ascii: " ")).map { Substring($0) }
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
            case "method":
                methods[String(words[1])] = Method(
                    request: self[words[2]],
                    response: self[words[3]],
                    isInternal: words[4] == "internal"
                )
            default:
                guard let number = UInt64(words[2]), let kind = kinds[words[4]] else {
                    preconditionFailure("the generated schema is malformed")
                }
                let index = self[words[1]].index
                fields[index].append(
                    Field(number: number, name: words[3], kind: kind, flags: Array(words[5...]))
                )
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

/// Converts one kind of message between Protocol Buffers and the API's JSON.
package struct MessageType: Sendable {
    let index: Int

    var fields: APISchema.Fields { APISchema.shared.fields[index] }

    /// Encodes one text field, which may be appended to a message's bytes. Nil if there is no such
    /// field.
    package func bytes(setting name: String, to text: String) -> [UInt8]? {
        guard let field = fields[name] else { return nil }
        var bytes: [UInt8] = []
        bytes.append(text.utf8, number: field.number)
        return bytes
    }
}

/// The reason why a message can't be converted. Retrying does not help.
package struct TranscodingError: Error, Equatable {
    static let missing = TranscodingError("is required")

    /// The field as its sender spelled it, such as `links[0].kind`. Empty for the whole message.
    package private(set) var field = ""
    /// Reads well after the field's name.
    package let problem: String

    init(_ problem: String) { self.problem = problem }

    /// True if a required field is left out, or null.
    package var isMissing: Bool { problem == Self.missing.problem }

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
