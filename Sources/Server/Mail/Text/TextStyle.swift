/// The part of an element's style that can carry meaning: "the struck-out line", "my answers in red".
///
/// Colours are reduced to a few names, which the desk draws readably in its light and dark themes.
/// A sender therefore can't hide text by its colour. No sender's CSS reaches the page.
struct TextStyle: Equatable {
    var color: String?
    var fill: String?
    var isStruck = false
    var isBold = false
    var isItalic = false
    var isUnderlined = false
    /// `rtl`, `ltr` or `auto`.
    var direction: String?

    /// Real declarations are shorter, also those of Word.
    private static let styleBytesMax = 2_048

    /// Applies the `color`, `bgcolor` and `dir` attributes.
    mutating func apply(attributes: [String: String]) {
        for (attribute, property) in [
            ("color", "color"), ("bgcolor", "background"), ("dir", "direction"),
        ] {
            if let value = attributes[attribute] { apply(style: "\(property):\(value)") }
        }
    }

    /// Applies CSS declarations.
    mutating func apply(style: String) {
        let bytes = style.utf8.prefix(Self.styleBytesMax).map(ASCII.lowercased)
        guard WorkBudget.pay(.splitByte, times: bytes.count / 2) else { return }
        for declaration in bytes.split(separator: UInt8(ascii: ";")) {
            let name = declaration.prefix { $0 != UInt8(ascii: ":") }
            let words = declaration[name.endIndex...].split {
                !ASCII.isLetter($0) && !ASCII.isDigit($0) && !"#-.".utf8.contains($0)
            }.prefix(6).map { String(decoding: $0, as: UTF8.self) }
            switch String(decoding: name.filter { !ASCII.isBlank($0) }, as: UTF8.self) {
            case "color": color = Self.name(of: words, isFill: false)
            case "background", "background-color", "mso-highlight":
                fill = Self.name(of: words, isFill: true)
            case "text-decoration", "text-decoration-line":
                (isStruck, isUnderlined) = (
                    words.contains("line-through"), words.contains("underline")
                )
            case "font-weight":
                isBold = words.contains { $0.hasPrefix("bold") || Int($0) ?? 0 >= 600 }
            case "font-style": isItalic = words.contains("italic")
            case "direction": direction = ["rtl", "ltr", "auto"].first(where: words.contains)
            default: break
            }
        }
    }

    /// Returns the name nearest to a CSS colour. Nil for black, white and the like, which are the
    /// sender's defaults.
    private static func name(of words: [String], isFill: Bool) -> String? {
        guard let (red, green, blue) = components(of: words) else { return nil }
        let (high, low) = (max(red, green, blue), min(red, green, blue))
        guard high - low >= (isFill ? 24 : 56) else {
            return !isFill && (0x78...0xC8).contains(high) ? "gray" : nil
        }
        let (base, offset) =
            high == red
            ? (360, green - blue) : high == green ? (120, blue - red) : (240, red - green)
        switch (base + 60 * offset / (high - low)) % 360 {
        case 18..<42: return "orange"
        case 42..<70: return isFill ? "yellow" : "olive"
        case 70..<165: return "green"
        case 165..<195: return "teal"
        case 195..<255: return "blue"
        case 255..<335: return "purple"
        default: return "red"
        }
    }

    private static func components(of words: [String]) -> (Int, Int, Int)? {
        guard let first = words.first else { return nil }
        if first == "rgb" || first == "rgba" {
            let numbers = words.dropFirst().compactMap { UInt8($0) }.map(Int.init)
            let isTransparent = numbers.count == 4 && numbers[3] == 0
            return numbers.count < 3 || isTransparent ? nil : (numbers[0], numbers[1], numbers[2])
        }
        var digits = Array((named[first] ?? first).utf8.drop { $0 == UInt8(ascii: "#") })
        if digits.count == 3 { digits = digits.flatMap { [$0, $0] } }
        guard digits.count >= 6,
            let value = UInt32(String(decoding: digits.prefix(6), as: UTF8.self), radix: 16)
        else { return nil }
        return (Int(value >> 16), Int(value >> 8 & 255), Int(value & 255))
    }

    /// The colour names that mail programs offer.
    private static let named = [
        "red": "f00", "darkred": "800", "maroon": "800", "crimson": "d13", "firebrick": "b22",
        "brown": "a22", "tomato": "f64", "pink": "fcc", "orangered": "f40", "orange": "fa0",
        "darkorange": "f80", "gold": "fd0", "yellow": "ff0", "lightyellow": "ffd", "olive": "880",
        "green": "080", "darkgreen": "060", "lime": "0f0", "lightgreen": "9e9", "teal": "088",
        "aqua": "0ff", "cyan": "0ff", "turquoise": "4dd", "blue": "00f", "darkblue": "008",
        "navy": "008", "lightblue": "ace", "royalblue": "46e", "purple": "808", "violet": "e8e",
        "fuchsia": "f0f", "magenta": "f0f", "gray": "888", "grey": "888", "silver": "bbb",
    ]
}
