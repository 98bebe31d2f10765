import Primitives

/// A day of the proleptic Gregorian calendar, by its number: 0 is 1970-01-01.
///
/// Source of the arithmetic: H. Hinnant, "chrono-Compatible Low-Level Date Algorithms".
package struct CivilDay: Hashable, Comparable, Sendable {
    static let seconds: Int64 = 86_400

    package var number: Int64

    package init(number: Int64) { self.number = number }

    package init(year: Int64, month: Int64, day: Int64) {
        let shifted = month <= 2 ? year - 1 : year
        let era = floorDivide(shifted, 400)
        let yearOfEra = shifted - era * 400
        let dayOfYear = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1
        let dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear
        number = era * 146_097 + dayOfEra - 719_468
    }

    /// Creates the day that contains a local time, given in seconds since 1970-01-01 00:00.
    init(localSeconds: Int64) { number = floorDivide(localSeconds, Self.seconds) }

    /// The start of the day, in local seconds since 1970-01-01 00:00.
    package var localSeconds: Int64 { number * Self.seconds }

    var next: CivilDay { CivilDay(number: number + 1) }
    var previous: CivilDay { CivilDay(number: number - 1) }

    /// The day of the week, where 0 is Sunday.
    package var weekday: Int64 { floorRemainder(number + 4, 7) }

    var year: Int64 {
        let shifted = number + 719_468
        let era = floorDivide(shifted, 146_097)
        let dayOfEra = shifted - era * 146_097
        let yearOfEra =
            (dayOfEra - dayOfEra / 1_460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        // This algorithm counts years from 1 March, so day 306 is 1 January of the next calendar
        // year.
        return yearOfEra + era * 400 + (dayOfYear >= 306 ? 1 : 0)
    }

    /// Reads a date such as `2026-12-19`. Nil unless it is a day between 1970 and 9999.
    package init?(date: String) {
        guard date.utf8.count == 10 else { return nil }
        let numbers = date.split(separator: "-").compactMap { Int64($0) }
        guard numbers.count == 3, numbers[0] >= 1970 else { return nil }
        self.init(year: numbers[0], month: numbers[1], day: numbers[2])
        guard self.date == date else { return nil }
    }

    /// The date, such as `2026-12-19`.
    package var date: String {
        String(Timestamp(millisecondsSince1970: localSeconds * 1_000).description.prefix(10))
    }

    static func isLeap(_ year: Int64) -> Bool {
        year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
    }

    package static func < (left: CivilDay, right: CivilDay) -> Bool { left.number < right.number }
}

/// Divides and rounds down, even for negative values such as times before 1970.
func floorDivide(_ value: Int64, _ divisor: Int64) -> Int64 {
    let quotient = value / divisor
    return value % divisor < 0 ? quotient - 1 : quotient
}

/// Returns the remainder of `floorDivide`, which is never negative for a positive divisor.
func floorRemainder(_ value: Int64, _ divisor: Int64) -> Int64 {
    value - floorDivide(value, divisor) * divisor
}
