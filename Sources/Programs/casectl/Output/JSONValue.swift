import CaseClient
import Primitives

/// A JSON document with its keys in a fixed order, so that outputs can be compared as text.
///
/// Protobuf's JSON mapping is not used because it drops empty fields, writes 64-bit numbers as
/// strings and spells enum values like `CASE_STATUS_NEW`. Scripts need every key to be present,
/// real numbers, and labels like `new`.
indirect enum JSONValue: Hashable, Sendable {
    case null
    case bool(Bool)
    case number(Int64)
    case unsigned(UInt64)
    case decimal(Double)
    case string(String)
    /// Milliseconds since 1970. JSON has the time in UTC, or null for 0.
    case time(Int64)
    case array([JSONValue])
    case object([Member])

    struct Member: Hashable, Sendable {
        let name: String
        let value: JSONValue

        init(_ name: String, _ value: JSONValue) {
            self.name = name
            self.value = value
        }
    }

    /// Returns null for an empty text and for 0, which mean "not set" in the protocol.
    static func optional(_ value: some JSONConvertible) -> JSONValue {
        [.string(""), .unsigned(0)].contains(value.json) ? .null : value.json
    }

    /// The members of an object. Empty for any other value.
    var members: [Member] { if case .object(let members) = self { members } else { [] } }

    /// Joins the members of two objects.
    static func + (left: Self, right: Self) -> Self { .object(left.members + right.members) }

    /// The value serialized on a single line.
    var text: String {
        var out = ""
        write(into: &out)
        return out
    }

    private func write(into out: inout String) {
        switch self {
        case .null: out += "null"
        case .bool(let value): out += value ? "true" : "false"
        case .number(let value): out += "\(value)"
        case .unsigned(let value): out += "\(value)"
        case .decimal(let value): out += value.isFinite ? "\(value)" : "null"
        case .string(let value): Self.quote(value, into: &out)
        case .time(let value): Self.optional(Times.utc(value)).write(into: &out)
        case .array(let values):
            out += "["
            for (index, value) in values.enumerated() {
                if index > 0 { out += "," }
                value.write(into: &out)
            }
            out += "]"
        case .object(let members):
            out += "{"
            for (index, member) in members.enumerated() {
                if index > 0 { out += "," }
                Self.quote(member.name, into: &out)
                out += ":"
                member.value.write(into: &out)
            }
            out += "}"
        }
    }

    private static func quote(_ text: String, into out: inout String) {
        out += "\""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"": out += "\\\""
            case "\\": out += "\\\\"
            case "\n": out += "\\n"
            case "\r": out += "\\r"
            case "\t": out += "\\t"
            case "\u{0}"..."\u{1F}", "\u{7F}"..."\u{9F}", "\u{2028}"..."\u{202E}",
                "\u{2066}"..."\u{2069}":
                let digits = String(scalar.value, radix: 16)
                out += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            default: out.unicodeScalars.append(scalar)
            }
        }
        out += "\""
    }
}

/// A value with a JSON form. The protocol's messages get theirs from Protocol/Generator/swift_json.py.
protocol JSONConvertible {
    var json: JSONValue { get }
}

extension JSONValue: JSONConvertible, ExpressibleByDictionaryLiteral {
    init(dictionaryLiteral members: (String, any JSONConvertible)...) {
        self = .object(members.map { Member($0, $1.json) })
    }

    var json: JSONValue { self }
}

extension JSONConvertible where Self: UnsignedInteger {
    var json: JSONValue { .unsigned(UInt64(self)) }
}

extension UInt8: JSONConvertible {}
extension UInt32: JSONConvertible {}
extension UInt64: JSONConvertible {}
extension Int: JSONConvertible { var json: JSONValue { .number(Int64(self)) } }
extension Int64: JSONConvertible { var json: JSONValue { .number(self) } }
extension Double: JSONConvertible { var json: JSONValue { .decimal(self) } }
extension Bool: JSONConvertible { var json: JSONValue { .bool(self) } }
extension String: JSONConvertible { var json: JSONValue { .string(self) } }
extension CaseID: JSONConvertible { var json: JSONValue { .string(description) } }
extension CaseNumber: JSONConvertible { var json: JSONValue { .unsigned(rawValue) } }
extension PrincipalID: JSONConvertible { var json: JSONValue { .string(rawValue) } }

extension Optional: JSONConvertible where Wrapped: JSONConvertible {
    var json: JSONValue { self?.json ?? .null }
}

extension Array: JSONConvertible where Element: JSONConvertible {
    var json: JSONValue { .array(map(\.json)) }
}
