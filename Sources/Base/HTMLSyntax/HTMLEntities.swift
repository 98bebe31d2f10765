/// The character references of HTML.
enum HTMLEntities {
    /// Entity names that are valid without a semicolon: the upper half of ISO 8859-1 and the markup
    /// characters.
    private static let unclosed: Set<Substring> = Set(
        ("AMP COPY GT LT QUOT REG amp gt lt quot "
            + "nbsp iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr "
            + "deg plusmn sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 "
            + "frac34 iquest Agrave Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute "
            + "Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml "
            + "times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig agrave aacute acirc "
            + "atilde auml aring aelig ccedil egrave eacute ecirc euml igrave iacute icirc iuml "
            + "eth ntilde ograve oacute ocirc otilde ouml divide oslash ugrave uacute ucirc uuml "
            + "yacute thorn yuml").split(separator: " ")
    )

    private static let named: [Substring: String] = {
        var names: [Substring: String] = [:]
        for item in table.split(whereSeparator: \.isWhitespace) {
            let parts = item.split(separator: "=")
            let scalars = parts[1].split(separator: "+")
                .compactMap { UInt32($0, radix: 16).flatMap(Unicode.Scalar.init) }
            names[parts[0]] = String(String.UnicodeScalarView(scalars))
        }
        return names
    }()

    /// Numeric references 128...159 are interpreted as windows-1252 instead of as control
    /// characters.
    private static let windows1252: [UInt16] = [
        0x20AC, 0x81, 0x201A, 0x192, 0x201E, 0x2026, 0x2020, 0x2021, 0x2C6, 0x2030, 0x160, 0x2039,
        0x152,
        0x8D, 0x17D, 0x8F, 0x90, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014, 0x2DC,
        0x2122,
        0x161, 0x203A, 0x153, 0x9D, 0x17E, 0x178,
    ]

    /// Parses the character reference whose `&` is at `start`. Returns its text and the index after
    /// it, or nil if the `&` is literal. If `isAttribute` is true, text such as `&copy=2` stays
    /// literal, because it is probably a URL parameter and not `©`.
    static func reference(
        in bytes: [UInt8],
        at start: Int,
        isAttribute: Bool = false
    ) -> (text: String, end: Int)? {
        assert(bytes[start] == UInt8(ascii: "&"))
        let body = bytes[(start + 1)...].prefix(34)
        if body.first == UInt8(ascii: "#") { return numeric(body.dropFirst()) }
        let word = body.prefix { $0.isLetter || $0.isDigit }
        guard !word.isEmpty else { return nil }
        let name = Substring(decoding: word, as: UTF8.self)
        let isClosed = word.endIndex < bytes.count && bytes[word.endIndex] == UInt8(ascii: ";")
        if isClosed, let text = named[name] { return (text, word.endIndex + 1) }
        for length in (2...6).reversed() where length <= word.count {
            let beginning = name.prefix(length)
            guard unclosed.contains(beginning), let text = named[beginning] else { continue }
            let end = word.startIndex + length
            let goesOn = length < word.count || end < bytes.count && bytes[end] == UInt8(ascii: "=")
            return isAttribute && goesOn ? nil : (text, end)
        }
        return nil
    }

    private static func numeric(_ body: ArraySlice<UInt8>) -> (text: String, end: Int)? {
        let isHexadecimal = body.first.map(\.lowercased) == UInt8(ascii: "x")
        let digits = body.dropFirst(isHexadecimal ? 1 : 0).prefix {
            $0.isDigit
                || isHexadecimal
                    && (UInt8(ascii: "a")...UInt8(ascii: "f")).contains($0.lowercased)
        }
        guard !digits.isEmpty else { return nil }
        let number = String(decoding: digits, as: UTF8.self)
        var value = UInt32(number, radix: isHexadecimal ? 16 : 10) ?? 0xFFFD
        if (128...159).contains(value) { value = UInt32(windows1252[Int(value - 128)]) }
        let isClosed =
            digits.endIndex < body.endIndex
            && body[digits.endIndex] == UInt8(ascii: ";")
        let scalar = value == 0 ? nil : Unicode.Scalar(value)
        return (String(scalar ?? "\u{FFFD}"), isClosed ? digits.endIndex + 1 : digits.endIndex)
    }
}
