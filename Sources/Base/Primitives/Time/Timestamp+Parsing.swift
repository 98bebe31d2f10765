extension Timestamp {
    /// Parses a time such as `2026-03-02T08:15:30Z` (RFC 3339, 5.6). Fractional seconds are
    /// optional, and are cut after the milliseconds. A zone (`Z` or an offset) is required.
    package init?(rfc3339 text: String) {
        let bytes = Array(text.utf8.prefix(41))
        guard bytes.count >= 20, bytes.count <= 40, bytes[4] == 45, bytes[7] == 45,
            "Tt ".utf8.contains(bytes[10]), bytes[13] == 58, bytes[16] == 58,
            let year = Self.number(bytes[0..<4]), let month = Self.number(bytes[5..<7]),
            let day = Self.number(bytes[8..<10]), let hour = Self.number(bytes[11..<13]),
            let minute = Self.number(bytes[14..<16]), let second = Self.number(bytes[17..<19]),
            hour < 24, minute < 60, second <= 60
        else { return nil }
        var rest = bytes[19...]
        var fraction: Int64 = 0
        if rest.first == UInt8(ascii: ".") {
            let digits = rest.dropFirst().prefix(while: Self.isDigit)
            guard !digits.isEmpty else { return nil }
            let padded: [UInt8] = Array(digits) + [48, 48]
            fraction = Self.number(padded[..<3]) ?? 0
            rest = rest.dropFirst(1 + digits.count)
        }
        let zone = String(decoding: rest, as: UTF8.self)
        guard let offset = zone == "Z" || zone == "z" ? 0 : Self.offset(zone) else { return nil }
        let minutes: Int64 = hour * 60 + minute
        let seconds: Int64 = minutes * 60 + min(second, 59) - offset
        self.init(year: year, month: month, day: day, milliseconds: seconds * 1_000 + fraction)
    }

    /// The time `milliseconds` after the start of a day in UTC, by H. Hinnant's `days_from_civil`.
    /// Nil unless the day exists, and lies in the years 1970 to 9999.
    package init?(year: Int64, month: Int64, day: Int64, milliseconds: Int64) {
        guard (1970...9999).contains(year), (1...12).contains(month), day >= 1,
            day <= Self.daysIn(month: month, year: year)
        else { return nil }
        let shiftedYear = month <= 2 ? year - 1 : year
        let era = shiftedYear / 400
        let yearOfEra = shiftedYear - era * 400
        let monthShifted = month > 2 ? month - 3 : month + 9
        let dayOfYear = (153 * monthShifted + 2) / 5 + day - 1
        let dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear
        let days = era * 146_097 + dayOfEra - 719_468
        self.init(rawValue: days * 86_400_000 + milliseconds)
    }

    /// Converts a zone's offset such as `+0200` or `-05:00` to seconds.
    package static func offset(_ text: String) -> Int64? {
        let digits = text.utf8.dropFirst().filter { $0 != UInt8(ascii: ":") }
        guard let sign = text.utf8.first, sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-"),
            digits.count == 4, let value = number(digits[...]), value % 100 < 60, value < 2_400
        else { return nil }
        let seconds = value / 100 * 3_600 + value % 100 * 60
        return sign == UInt8(ascii: "-") ? -seconds : seconds
    }

    private static func isDigit(_ byte: UInt8) -> Bool { (48...57).contains(byte) }

    private static func number(_ digits: ArraySlice<UInt8>) -> Int64? {
        guard digits.allSatisfy(isDigit) else { return nil }
        return Int64(String(decoding: digits, as: UTF8.self))
    }

    private static func daysIn(month: Int64, year: Int64) -> Int64 {
        switch month {
        case 4, 6, 9, 11: 30
        case 2: year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28
        default: 31
        }
    }
}
