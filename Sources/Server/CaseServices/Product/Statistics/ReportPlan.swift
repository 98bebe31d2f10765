import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC

/// Turns a request for a report into a query for each shard, and the shards' rows into the report.
/// Shards know only quarters of an hour in UTC, so everything about calendars is here.
struct ReportPlan: Sendable {
    /// The maximum length of a period, ten years. It bounds a report's work; nothing expires.
    static let daysMax: Int64 = 3_660
    /// The most points of a series that is broken down. A backlog has a row at each of them.
    private static let brokenDownPointsMax = 750
    /// The maximum length of a series by hour.
    static let hourlyDaysMax: Int64 = 31
    private static let daysDefault: Int64 = 7
    static let quarterSeconds = StatisticsKey.quarterMilliseconds / 1_000
    private static let hoursOfWeek = 168
    /// 1970 began on a Thursday, which is this many hours after Monday 00:00.
    private static let hoursBeforeThursday: Int64 = 72

    /// A part of one point of the series, during which the clocks don't change. Times are seconds.
    private struct Slice: Sendable {
        let start: Int64
        let offset: Int64
        let point: Int
    }

    let query: ReadReport
    /// The report without its numbers.
    private var empty = CaseReport()
    private var slices: [Slice] = []
    /// True if the breakdown has rows for each point of the series.
    private let isByPoint: Bool

    /// - Throws: INVALID_ARGUMENT, which names the field.
    init(_ request: ReportRequest, zone: ZoneRules, now: Timestamp) throws(WireError) {
        let days = try Self.days(of: request, today: zone.day(at: now))
        let interval = request.interval ?? Self.interval(forDays: days.count)
        guard interval != .hour || days.count <= Self.hourlyDaysMax else {
            throw .invalid("interval", "can be hours for at most \(Self.hourlyDaysMax) days")
        }
        var end: Int64 = 0
        for day in days.map(CivilDay.init(number:)) {
            let times = zone.times(of: day)
            var start = times.lowerBound.rawValue / 1_000
            end = times.upperBound.rawValue / 1_000
            var beginsPoint = empty.series.isEmpty || interval.begins(on: day)
            while start < end {
                let offset = zone.offset(at: start)
                let sinceMidnight = start + offset - day.localSeconds
                if beginsPoint {
                    var point = Metrics()
                    point.day = day.date
                    if interval == .hour { point.hour = UInt32(clamping: sinceMidnight / 3_600) }
                    empty.series.append(point)
                }
                if beginsPoint || offset != slices.last?.offset {
                    slices.append(
                        Slice(start: start, offset: offset, point: empty.series.count - 1)
                    )
                }
                let next = interval == .hour ? start + 3_600 - sinceMidnight % 3_600 : end
                start = min(next, zone.nextChange(after: start)?.at ?? next)
                beginsPoint = interval == .hour
            }
        }
        empty.firstDay = CivilDay(number: days.lowerBound).date
        empty.lastDay = CivilDay(number: days.upperBound).date
        empty.interval = interval
        // The time after the period is read too, because the backlog is known only for the present.
        let starts = slices.map { max(0, $0.start) / Self.quarterSeconds }
        let after = [end / Self.quarterSeconds, StatisticsKey.now]
        let filter = Self.filter(of: request)
        isByPoint = !request.seriesBy.isEmpty
        guard !isByPoint || empty.series.count <= Self.brokenDownPointsMax else {
            throw .invalid("series_by", "can break down at most \(Self.brokenDownPointsMax) points")
        }
        let parts = try Self.parts(of: request)
        let points = slices.map(\.point)
        let pointStarts = starts.indices.filter { $0 == 0 || points[$0] != points[$0 - 1] }
        let bounds = pointStarts.prefix(isByPoint ? .max : 1).map { starts[$0] } + after
        query = ReadReport(
            series: StatisticsQuery(bounds: starts + after, filter: filter),
            groups: parts.isEmpty
                ? nil : StatisticsQuery(bounds: bounds, parts: parts, filter: filter)
        )
    }

    func report(from shards: [ReadReport.Answer]) throws(WireError) -> CaseReport {
        var report = empty
        let found = StatisticsRow.sum(shards.flatMap(\.series), periods: slices.count + 1)
        func figures(_ period: Int) -> CaseStatistics {
            found[StatisticsGroup(period: period)] ?? CaseStatistics()
        }
        var total = CaseStatistics()
        var points = [CaseStatistics](repeating: total, count: report.series.count)
        var hours = [Int64](repeating: 0, count: Self.hoursOfWeek)
        for (period, slice) in slices.enumerated() {
            let more = figures(period)
            total.add(more)
            points[slice.point].add(more)
            (total.backlog, points[slice.point].backlog) = (more.backlog, more.backlog)
            for (quarter, count) in more.arrivals.bucketCounts {
                let seconds = quarter * Self.quarterSeconds + slice.offset
                let hour = (seconds + Self.hoursBeforeThursday * 3_600) / 3_600
                hours[Int(hour) % Self.hoursOfWeek] += count
            }
        }
        report.series = zip(report.series, points).map { label, figures in
            var point = Metrics(StatisticsGroup(), figures, day: label.day)
            point.hour = label.hour
            return point
        }
        report.total = Metrics(StatisticsGroup(), total, day: report.firstDay)
        let present = CaseStatistics(backlog: figures(slices.count).backlog)
        report.now = Metrics(StatisticsGroup(), present, day: "")
        report.busiestHours = hours.map { UInt64(clamping: $0) }
        let labels = empty.series.prefix(isByPoint ? .max : 1)
        var rows = labels.map { _ in [Metrics]() }
        let groups = StatisticsRow.sum(shards.flatMap(\.groups), periods: labels.count + 1)
        for (group, figures) in groups
        where group.period < labels.count && figures != CaseStatistics() {
            var row = Metrics(group, figures, day: labels[group.period].day)
            if isByPoint { row.hour = labels[group.period].hour }
            rows[group.period].append(row)
        }
        report.groups = rows.flatMap { $0.sorted(by: Metrics.precedes) }
        guard report.groups.count <= StatisticsService.rowsMax else {
            throw StatisticsService.tooMany
        }
        return report
    }

    /// Returns the dimensions of the breakdown.
    private static func parts(of request: ReportRequest) throws(WireError) -> [StatisticsQuery.Part]
    {
        guard request.groupBy == nil || request.seriesBy.isEmpty else {
            throw .invalid("series_by", "can't be combined with group_by")
        }
        let asked = request.groupBy.map { [$0] } ?? request.seriesBy
        guard request.tag.isEmpty || !asked.contains(.tag) else {
            throw .invalid("tag", "can't be combined with a breakdown by tag")
        }
        return StatisticsQuery.Part.allCases.filter { part in
            asked.contains { $0.rawValue == part.rawValue }
        }
    }

    /// Returns the numbers of the period's days.
    static func days(
        of request: ReportRequest,
        today: CivilDay
    ) throws(WireError) -> ClosedRange<Int64> {
        func day(_ date: String, _ field: String) throws(WireError) -> Int64? {
            guard !date.isEmpty else { return nil }
            guard let day = CivilDay(date: date) else {
                throw .invalid(field, "must be a date such as 2026-12-19")
            }
            return day.number
        }
        let last = try day(request.lastDay, "last_day") ?? today.number
        let given = try day(request.firstDay, "first_day")
        let first =
            given ?? max(0, last + 1 - (request.days == 0 ? daysDefault : Int64(request.days)))
        guard first <= last else { throw .invalid("first_day", "is after the last day") }
        guard last - first < daysMax else {
            throw .invalid(given == nil ? "days" : "first_day", "gives over \(daysMax) days")
        }
        return first...last
    }

    private static func interval(forDays count: Int) -> ReportInterval {
        switch count {
        case ...2: .hour
        case ...62: .day
        case ...182: .week
        default: .month
        }
    }

    /// Names are not looked up, because a removed queue or agent still has statistics.
    static func filter(of request: ReportRequest) -> StatisticsGroup {
        func name(_ text: String) -> String? { text.isEmpty ? nil : text }
        return StatisticsGroup(
            queue: name(request.queue).map { QueueID($0) },
            team: name(request.team).map { TeamID($0) },
            agent: name(request.agent).map { UserID($0) },
            channel: request.channel,
            tag: name(request.tag)
        )
    }
}

extension ReportInterval {
    fileprivate func begins(on day: CivilDay) -> Bool {
        switch self {
        case .hour, .day: true
        case .week: day.weekday == 1
        case .month: day.date.hasSuffix("-01")
        }
    }
}
