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
        let fields = body.split(separator: UInt8(ascii: "&"), maxSplits: Self.fieldsMax)
        guard fields.count <= Self.fieldsMax else {
            throw HTTPError(.badRequest, message: "a form has at most \(Self.fieldsMax) fields")
        }
        for field in fields {
            guard let sign = field.firstIndex(of: UInt8(ascii: "=")) else { continue }
            let name =
                sign - field.startIndex <= Self.nameBytesMax ? Self.text(field[..<sign]) : nil
            guard let name, given(name) == nil else {
                throw HTTPError(.badRequest, message: "a field's name is too long, or given twice")
            }
            self[name] = Self.text(field[(sign + 1)...])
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
            if byte == 10, bytes.last == 13 { bytes.removeLast() }
            bytes.append(byte)
            index += 1
        }
        return GraphemeClusters.shortened(String(decoding: bytes, as: UTF8.self))
    }
}
