/// Normalises phone numbers, so that a caller always maps to the same requester.
package enum PhoneNumber {
    /// Converts a number to E.164 format: `+` and 7 to 15 digits.
    ///
    /// Accepts `+46 (0)70-123 45 67`, `0046701234567`, `tel:+46701234567` and
    /// `sip:+46701234567@pbx`. A national number with a leading 0 requires `countryCode` (digits
    /// only, such as `46`). Returns nil for anything else, including internal extensions.
    package static func e164(_ text: String, countryCode: String? = nil) -> String? {
        guard let (digits, isInternational) = digits(of: text) else { return nil }
        let number: String
        if isInternational {
            number = digits
        } else if digits.hasPrefix("00") {
            number = String(digits.dropFirst(2))
        } else if digits.hasPrefix("0"), let countryCode, !countryCode.isEmpty, digits.count >= 7 {
            number = countryCode + digits.dropFirst()
        } else {
            return nil
        }
        guard (7...15).contains(number.utf8.count), !number.hasPrefix("0") else { return nil }
        return "+" + number
    }

    /// Parses an internal extension of 2 to 7 digits. Extensions are local to a phone system and
    /// have no E.164 form.
    package static func inner(_ text: String) -> String? {
        guard let (digits, isInternational) = digits(of: text), !isInternational,
            (2...7).contains(digits.utf8.count)
        else { return nil }
        return digits
    }

    /// The characters allowed between digits, including the Unicode spaces and dashes that word
    /// processors insert.
    private static let separators: Set<Unicode.Scalar> = [
        " ", "-", "(", ")", ".", "/", "\t", "\u{A0}", "\u{2009}", "\u{202F}", "\u{2010}",
        "\u{2011}",
        "\u{2012}", "\u{2013}", "\u{2212}",
    ]
    private static let bytesMax = 96

    /// Returns the digits and whether they follow a `+`. Returns nil if the number contains
    /// anything but digits and separators.
    package static func digits(of text: String) -> (digits: String, isInternational: Bool)? {
        guard text.utf8.count <= bytesMax else { return nil }
        var scalars = Array(text.unicodeScalars.drop { separators.contains($0) })
        for scheme in ["tel:", "sip:", "sips:"]
        where scalars.prefix(scheme.count).elementsEqual(scheme.unicodeScalars, by: isSameLetter) {
            scalars.removeFirst(scheme.count)
        }
        // Drop the SIP host and URI parameters, which are not part of the number.
        if let end = scalars.firstIndex(where: { $0 == "@" || $0 == ";" }) {
            scalars.removeSubrange(end...)
        }
        let start = scalars.filter { !separators.contains($0) }
        let isInternational = start.first == "+"
        // In `+46 (0)70`, the 0 is dialled only inside the country, so it is dropped.
        let hasCountry = isInternational || start.starts(with: ["0", "0"])
        var digits = ""
        var hasPlus = false
        for (index, scalar) in scalars.enumerated() {
            switch scalar {
            case "0" where hasCountry && isInBrackets(index, scalars): continue
            case "0"..."9": digits.unicodeScalars.append(scalar)
            case "+" where !hasPlus && digits.isEmpty: hasPlus = true
            case _ where separators.contains(scalar): continue
            default: return nil
            }
        }
        return digits.isEmpty ? nil : (digits, isInternational)
    }

    /// Compares ASCII letters, ignoring case. `small` must be lowercase.
    private static func isSameLetter(_ one: Unicode.Scalar, _ small: Unicode.Scalar) -> Bool {
        one == small || one.value | 0x20 == small.value
    }

    private static func isInBrackets(_ index: Int, _ scalars: [Unicode.Scalar]) -> Bool {
        index > 0 && index + 1 < scalars.count && scalars[index - 1] == "("
            && scalars[index + 1] == ")"
    }
}
