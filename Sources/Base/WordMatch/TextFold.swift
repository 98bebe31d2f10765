/// Lowercases UTF-8 text and strips accents, because an agent who hears a name on the phone does
/// not know its exact spelling.
package enum TextFold {
    package static func fold(_ text: [UInt8]) -> [UInt8] {
        var folded = text
        var isASCII = true
        for index in folded.indices {
            let byte = folded[index]
            if (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) {
                folded[index] = byte | 0x20
            }
            if byte >= 0x80 { isASCII = false }
        }
        guard !isASCII else { return folded }
        var letters: [UInt8] = []
        letters.reserveCapacity(folded.count)
        for scalar in String(decoding: folded, as: UTF8.self).unicodeScalars {
            append(scalar, to: &letters)
        }
        return letters
    }

    /// Appends the folded form of one character, which may be empty or several letters long.
    package static func append(_ scalar: Unicode.Scalar, to letters: inout [UInt8]) {
        if scalar.isASCII { return letters.append(UInt8(scalar.value)) }
        guard !isIgnored(scalar) else { return }
        letters += plain[scalar] ?? Array(scalar.properties.lowercaseMapping.utf8)
    }

    /// True for combining accents, Arabic vowel marks and characters that take no space.
    package static func isIgnored(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xAD, 0x300...0x36F, 0x64B...0x65F, 0x200C, 0x200D, 0x2060, 0xFE00...0xFE0F: true
        default: false
        }
    }

    /// Maps accented and special letters to plain ones.
    private static let plain: [Unicode.Scalar: [UInt8]] = {
        let rows = [
            "a": "àáâãäåāăąǎạảấầẩẫậắằẳẵặ", "ae": "æ", "c": "çćĉċč", "d": "ďđð",
            "e": "èéêëēĕėęěẹẻẽếềểễệ", "fi": "ﬁ", "fl": "ﬂ", "g": "ĝğġģ", "h": "ĥħ",
            "i": "ìíîïĩīĭįıİỉị", "j": "ĵ", "k": "ķ", "l": "ĺļľŀł", "n": "ñńņňŋ",
            "o": "òóôõöøōŏőơọỏốồổỗộớờởỡợ", "oe": "œ", "r": "ŕŗř", "s": "śŝşšș", "ss": "ßẞ",
            "t": "ţťŧț", "th": "þ", "u": "ùúûüũūŭůűųưụủứừửữự", "w": "ŵ", "y": "ýÿŷỳỵỷỹ",
            "z": "źżž", "α": "ά", "ε": "έ", "η": "ή", "ι": "ίϊΐ", "ο": "ό", "σ": "ς",
            "υ": "ύϋΰ", "ω": "ώ", "е": "ё",
        ]
        var plain: [Unicode.Scalar: [UInt8]] = [:]
        for (letter, variants) in rows {
            for variant in variants.unicodeScalars {
                plain[variant] = Array(letter.utf8)
                let large = variant.properties.uppercaseMapping.unicodeScalars
                if large.count == 1, let large = large.first { plain[large] = Array(letter.utf8) }
            }
        }
        return plain
    }()
}
