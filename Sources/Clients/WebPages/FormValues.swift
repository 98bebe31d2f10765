import Hummingbird
import Primitives

/// The values of a submitted form, with CRLF line endings converted to LF.
package struct FormValues: Sendable {
    private var values: [String: String]

    package init(_ values: [String: String] = [:]) {
        self.values = values
    }

    package subscript(name: String) -> String {
        get { values[name] ?? "" }
        set { values[name] = newValue }
    }

    /// Returns the values of all fields whose names start with `prefix`, sorted by name.
    package func all(_ prefix: String) -> [String] {
        values.filter { $0.key.hasPrefix(prefix) }.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Returns the field `name` and its parts, whose names are `name.PART`.
    package func parts(of name: String) -> [String: String] {
        values.filter { $0.key == name || $0.key.hasPrefix("\(name).") }
    }

    package mutating func replaceParts(of name: String, with new: [String: String]) {
        for old in parts(of: name).keys { values[old] = nil }
        values.merge(new) { $1 }
    }

    /// The tokens of the uploaded files.
    package var files: [String] { self["files"].split(separator: " ").map(String.init) }

    /// Returns a field's value, or nil if the form has no such field.
    package func given(_ name: String) -> String? { values[name] }
}

extension FormValues {
    /// The maximum number of fields. A bulk action has one for each selected case.
    private static let fieldsMax = 2_000
    private static let nameBytesMax = 1_024

    /// Decodes a URL-encoded form in linear time.
    ///
    /// Hummingbird's decoder compares `Character`s, and needs minutes for a megabyte of accents.
    /// - Throws: 400 if there are too many fields, or a name is too long or given twice.
    package init(decoding body: [UInt8]) throws {
        self.init()
        for (name, value) in try Self.pairs(in: body) {
            guard given(name) == nil else {
                throw HTTPError(.badRequest, message: "a field's name is given twice")
            }
            self[name] = value
        }
    }

    static func pairs(in body: [UInt8]) throws -> [(name: String, value: String)] {
        let fields = body.split(separator: UInt8(ascii: "&"), maxSplits: fieldsMax)
        guard fields.count <= fieldsMax else {
            throw HTTPError(.badRequest, message: "a form has at most \(fieldsMax) fields")
        }
        return try fields.compactMap { field in
            guard let sign = field.firstIndex(of: UInt8(ascii: "=")) else { return nil }
            guard sign - field.startIndex <= nameBytesMax else {
                throw HTTPError(.badRequest, message: "a field's name is too long")
            }
            return (text(field[..<sign]), text(field[(sign + 1)...]))
        }
    }

    /// Decodes the query of a URL, as a form with the method GET sends it.
    package init(query request: Request) throws {
        try self.init(decoding: Array((request.uri.query ?? "").utf8))
    }

    /// Decodes `+` and percent escapes, and turns CRLF into LF.
    private static func text(_ encoded: ArraySlice<UInt8>) -> String {
        var bytes: [UInt8] = []
        var index = encoded.startIndex
        while index < encoded.endIndex {
            var byte = encoded[index] == UInt8(ascii: "+") ? 32 : encoded[index]
            if byte == UInt8(ascii: "%"), index + 2 < encoded.endIndex,
                let high = Character(Unicode.Scalar(encoded[index + 1])).hexDigitValue,
                let low = Character(Unicode.Scalar(encoded[index + 2])).hexDigitValue
            {
                byte = UInt8(high << 4 | low)
                index += 2
            }
            bytes.append(byte)
            index += 1
        }
        return text(of: bytes)
    }

    /// Decodes UTF-8, and turns CRLF into LF.
    static func text(of raw: some Sequence<UInt8>) -> String {
        var bytes: [UInt8] = []
        for byte in raw {
            if byte == 10, bytes.last == 13 { bytes.removeLast() }
            bytes.append(byte)
        }
        return GraphemeClusters.shortened(String(decoding: bytes, as: UTF8.self))
    }
}
