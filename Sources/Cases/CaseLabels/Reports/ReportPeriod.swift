import CaseAPI
import FoundationEssentials
import Translations

/// A day of the calendar, without a time zone.
package struct ReportDay: Hashable, Comparable, Sendable, CustomStringConvertible {
    private static let calendar = {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()
    private static let seconds = 86_400.0

    /// 0 is 1970-01-01.
    private let number: Int

    private init(number: Int) { self.number = number }

    private init(_ date: Date) {
        number = Int((date.timeIntervalSince1970 / Self.seconds).rounded(.down))
    }

    /// Parses exactly the form `2026-12-19`. Returns nil for a day that doesn't exist, or is before
    /// 1970.
    package init?(_ text: String) {
        guard text.utf8.count == 10 else { return nil }
        let parts = text.split(separator: "-").compactMap { Int($0) }
        guard parts.count == 3, parts[0] >= 1_970,
            let date = Self.calendar.date(
                from: .init(year: parts[0], month: parts[1], day: parts[2])
            )
        else { return nil }
        self.init(date)
        guard description == text else { return nil }
    }

    private var date: Date { Date(timeIntervalSince1970: Double(number) * Self.seconds) }

    package var description: String { Date.ISO8601FormatStyle().year().month().day().format(date) }
    package var year: Int { Self.calendar.component(.year, from: date) }
    /// From 1 to 12.
    package var month: Int { Self.calendar.component(.month, from: date) }
    package var day: Int { Self.calendar.component(.day, from: date) }
    /// 0 is Monday.
    package var weekday: Int { (number % 7 + 10) % 7 }

    /// Returns the first day of this month, or of an earlier one.
    func startOfMonth(back months: Int = 0) -> ReportDay {
        (0..<months).reduce(self - (day - 1)) { first, _ in (first - 1).startOfMonth() }
    }

    package static func - (day: Self, days: Int) -> Self { Self(number: day.number - days) }
    package static func - (left: Self, right: Self) -> Int { left.number - right.number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// A period with a name. The raw value is that of the desk's addresses and of `casectl stats --period`.
package enum ReportPeriod: String, CaseIterable, Sendable {
    case today, yesterday
    case thisWeek = "this-week"
    case lastWeek = "last-week"
    case last7Days = "last-7-days"
    case last30Days = "last-30-days"
    case thisMonth = "this-month"
    case lastMonth = "last-month"
    case last12Months = "last-12-months"

    package static let standard = last7Days

    /// Weeks begin on Monday. The last 12 months are this one and the eleven before it.
    package func days(today: ReportDay) -> ClosedRange<ReportDay> {
        let monday = today - today.weekday
        return switch self {
        case .today: today...today
        case .yesterday: (today - 1)...(today - 1)
        case .thisWeek: monday...today
        case .lastWeek: (monday - 7)...(monday - 1)
        case .last7Days: (today - 6)...today
        case .last30Days: (today - 29)...today
        case .thisMonth: today.startOfMonth()...today
        case .lastMonth: today.startOfMonth(back: 1)...(today.startOfMonth() - 1)
        case .last12Months: today.startOfMonth(back: 11)...today
        }
    }

    /// Returns the days to compare with: the same days of the week or month before for this one, the
    /// month before for a whole one, and else as many days just before. Nil if they would begin
    /// before 1970.
    package static func previous(
        to days: ClosedRange<ReportDay>,
        named period: ReportPeriod?
    ) -> ClosedRange<ReportDay>? {
        if period == .lastMonth { return lastMonth.days(today: days.lowerBound) }
        if period == .thisMonth {
            let month = lastMonth.days(today: days.lowerBound)
            return month.lowerBound...(month.upperBound - max(0, month.length - days.length))
        }
        let shift = period == .thisWeek ? 7 : days.length
        let first = days.lowerBound - shift
        return first.year < 1_970 ? nil : first...(days.upperBound - shift)
    }

    package func title(_ t: Language) -> String {
        switch self {
        case .today: t("Today")
        case .yesterday: t("Yesterday")
        case .thisWeek: t("This week")
        case .lastWeek: t("Last week")
        case .last7Days: t("Last \(7) days")
        case .last30Days: t("Last \(30) days")
        case .thisMonth: t("This month")
        case .lastMonth: t("Last month")
        case .last12Months: t("Last 12 months")
        }
    }
}

/// The reason why two dates are no period.
package struct PeriodError: Error, Equatable {
    /// `from` or `to`.
    package let field: String
    package let message: String
}

extension ClosedRange<ReportDay> {
    /// The longest period that the cluster reports on, in days: ten years.
    package static let lengthMax = 3_660

    /// The number of days.
    package var length: Int { upperBound - lowerBound + 1 }

    /// Parses a period's first and last day. A last day that is empty or in the future is today.
    package init(from: String, to: String, today: ReportDay, _ t: Language) throws(PeriodError) {
        let malformed = t("Enter a date such as \(today.description).")
        guard let first = ReportDay(from) else { throw .init(field: "from", message: malformed) }
        guard let last = to.isEmpty ? today : ReportDay(to) else {
            throw .init(field: "to", message: malformed)
        }
        guard first <= today else {
            throw .init(field: "from", message: t("The first day is in the future."))
        }
        guard first <= last else {
            throw .init(field: "to", message: t("The last day is before the first day."))
        }
        self = first...Swift.min(last, today)
        guard length <= Self.lengthMax else {
            throw .init(
                field: "from",
                message: t("A report covers at most \(Self.lengthMax) days.")
            )
        }
    }
}

extension CaseReport {
    /// The period. Nil only if the cluster's response is malformed.
    package var days: ClosedRange<ReportDay>? {
        guard let first = ReportDay(firstDay), let last = ReportDay(lastDay), first <= last else {
            return nil
        }
        return first...last
    }
}

extension ReportRequest {
    /// The cheapest report. It tells the date in the cluster's time zone, which named periods need.
    package static var ofToday: ReportRequest { .with { ($0.days, $0.interval) = (1, .day) } }
}
