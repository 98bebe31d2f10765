/// gRPC metadata: name-value pairs sent with a call. Values are ASCII text, or binary if the name
/// ends with `-bin`.
///
/// Names are in lower case and may repeat. The order is preserved.
package struct RPCMetadata: Sendable, Equatable, ExpressibleByDictionaryLiteral {
    package enum Content: Sendable, Equatable {
        /// Printable ASCII.
        case text(String)
        /// Any bytes; base64 on the wire.
        case bytes([UInt8])
    }

    /// One name with one value.
    package struct Entry: Sendable, Equatable {
        /// The name in lower case.
        package let name: String
        /// Text, or bytes if the name ends with `-bin`.
        package let value: Content
    }

    /// The entries in insertion order.
    package private(set) var entries: [Entry] = []

    package init() {}

    /// Creates metadata from text values.
    package init(dictionaryLiteral elements: (String, String)...) {
        for (name, value) in elements { add(name, value) }
    }

    package var isEmpty: Bool { entries.isEmpty }

    /// Adds a text value. If the name ends with `-bin`, the value is stored as UTF-8 bytes.
    package mutating func add(_ name: String, _ value: String) {
        let name = Self.lowercased(name)
        entries.append(
            Entry(
                name: name,
                value: Self.isOfBytes(name) ? .bytes(Array(value.utf8)) : .text(value)
            )
        )
    }

    /// Adds a received text value. Names on the wire are already in lower case.
    package mutating func add(wireName name: String, _ value: String) {
        entries.append(Entry(name: name, value: .text(value)))
    }

    mutating func reserveCapacity(_ count: Int) { entries.reserveCapacity(count) }

    /// Whether a name ends with `-bin`. Compares bytes for speed, because this runs for every field
    /// of every call.
    static func isOfBytes(_ name: String) -> Bool {
        var name = name
        return name.withUTF8 { bytes in
            let start = bytes.count - 4
            return start >= 0 && bytes[start] == UInt8(ascii: "-")
                && bytes[start + 1] == UInt8(ascii: "b") && bytes[start + 2] == UInt8(ascii: "i")
                && bytes[start + 3] == UInt8(ascii: "n")
        }
    }

    /// Lowercases a name, with a fast path for names that are already in lower case, as all
    /// received names are.
    private static func lowercased(_ name: String) -> String {
        var copy = name
        let isLower = copy.withUTF8 { $0.allSatisfy { $0 < 0x80 && !(0x41...0x5A).contains($0) } }
        return isLower ? name : name.lowercased()
    }

    /// Adds bytes; the name must end with `-bin`.
    package mutating func add(_ name: String, bytes: [UInt8]) {
        let name = Self.lowercased(name)
        precondition(Self.isOfBytes(name), "a name of bytes ends with -bin")
        entries.append(Entry(name: name, value: .bytes(bytes)))
    }

    /// The first text value for a name. Setting it replaces all values for that name.
    package subscript(_ name: String) -> String? {
        get {
            for entry in entries where entry.name == name {
                if case .text(let text) = entry.value { return text }
            }
            return nil
        }
        set {
            entries.removeAll { $0.name == name }
            if let newValue { add(name, newValue) }
        }
    }

    /// Returns the first binary value for a name.
    package func bytes(_ name: String) -> [UInt8]? {
        for entry in entries where entry.name == name {
            if case .bytes(let bytes) = entry.value { return bytes }
        }
        return nil
    }

    /// Returns these entries followed by the entries of `other`.
    package func merging(_ other: RPCMetadata) -> RPCMetadata {
        var merged = self
        merged.entries.append(contentsOf: other.entries)
        return merged
    }
}
