import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Mail
import Primitives
import RPC

/// Turns a request for the cases behind a count into a query for each shard, and the shards' lines
/// into a page. Days and filters are those of `ReportPlan`.
struct CountedPlan: Sendable {
    private static let (pageSizeDefault, pageSizeMax) = (50, 500)

    let query: CountedQuery
    private let zone: ZoneRules
    private let pageSize: Int
    /// The first page's count, which the tokens pass on. Nil on the first page.
    private let total: UInt64?

    /// - Throws: INVALID_ARGUMENT, which names the field.
    init(
        _ request: ReportCasesRequest,
        zone: ZoneRules,
        now: Timestamp,
        shardCount: Int
    ) throws(WireError) {
        guard let count = request.count else { throw .invalid("count", "is required") }
        var filter = ReportPlan.filter(of: request.report)
        if request.withoutAgent {
            guard filter.agent == nil else {
                throw .invalid("without_agent", "can't be combined with an agent")
            }
            filter.agent = UserID("")
        }
        let parts = request.pageToken.split(separator: ".")
        let numbers = parts.compactMap { Int64($0) }.filter { $0 >= 0 }
        let isToken = numbers.count == parts.count && parts.count == 1 + CountedFact.sortKeyLength
        guard isToken || request.pageToken.isEmpty else {
            throw .invalid("page_token", "is not from this list")
        }
        let size =
            request.pageSize == 0
            ? Self.pageSizeDefault : min(Int(request.pageSize), Self.pageSizeMax)
        let days = try ReportPlan.days(of: request.report, today: zone.day(at: now))
        // Cases are spread evenly, so twice a shard's share nearly always fills the page.
        let share = min(size, 2 * size / max(1, shardCount) + 16)
        query = CountedQuery(
            count: count,
            bounds: try Self.bounds(of: request, in: days, zone),
            filter: filter,
            after: Array(numbers.dropFirst()),
            limit: share + 1
        )
        self.zone = zone
        pageSize = size
        total = numbers.first.map { UInt64($0) }
    }

    /// Returns the first quarter of each selected stretch of time, and the quarter after it.
    private static func bounds(
        of request: ReportCasesRequest,
        in days: ClosedRange<Int64>,
        _ zone: ZoneRules
    ) throws(WireError) -> [Int64] {
        guard request.weekday <= 7 else { throw .invalid("weekday", "must be from 1 to 7") }
        guard request.hour ?? 0 < 24 else { throw .invalid("hour", "must be from 0 to 23") }
        guard request.occurrence <= (request.hour == nil ? 0 : 2) else {
            throw .invalid("occurrence", "must be 1 or 2, and needs an hour")
        }
        var bounds: [Int64] = []
        for day in days.map(CivilDay.init(number:))
        where request.weekday == 0 || day.weekday == Int64(request.weekday % 7) {
            for seconds in stretches(of: day, request, zone) {
                let start = max(0, seconds.lowerBound) / ReportPlan.quarterSeconds
                if bounds.last == start { bounds.removeLast() } else { bounds.append(start) }
                bounds.append(max(0, seconds.upperBound) / ReportPlan.quarterSeconds)
            }
        }
        return bounds
    }

    /// Returns the seconds of a day, or of its selected hour.
    private static func stretches(
        of day: CivilDay,
        _ request: ReportCasesRequest,
        _ zone: ZoneRules
    ) -> [Range<Int64>] {
        let times = zone.times(of: day)
        var start = times.lowerBound.rawValue / 1_000
        let end = times.upperBound.rawValue / 1_000
        guard let hour = request.hour else { return [start..<end] }
        var found: [Range<Int64>] = []
        while start < end {
            let sinceMidnight = start + zone.offset(at: start) - day.localSeconds
            let fullHour = start + 3_600 - sinceMidnight % 3_600
            let next = min(fullHour, zone.nextChange(after: start)?.at ?? fullHour)
            if sinceMidnight / 3_600 == Int64(hour) { found.append(start..<next) }
            start = next
        }
        guard request.occurrence > 0 else { return found }
        return Array(found.dropFirst(Int(request.occurrence) - 1).prefix(1))
    }

    func page(from shards: [ReadCounted.Answer]) -> ReportCasesResponse {
        func isLater(_ left: [Int64], _ right: [Int64]) -> Bool {
            right.lexicographicallyPrecedes(left)
        }
        let all = shards.flatMap(\.lines).sorted { isLater($0.key, $1.key) }
        // A shard that has reached its limit may have more lines below its last one.
        let ends = shards.filter { $0.lines.count >= query.limit }.compactMap { $0.lines.last?.key }
        let lines = all.prefix(pageSize).filter { line in
            ends.allSatisfy { isLater(line.key, $0) }
        }
        var page = ReportCasesResponse()
        page.total = total ?? shards.reduce(0) { $0 + $1.total }
        page.cases = lines.map { line in
            var shown = line.shown
            shown.localTime = localTime(seconds: shown.countedAtMs / 1_000)
            return shown
        }
        if lines.count < all.count, let last = lines.last {
            let numbers: [Int64] = [Int64(clamping: page.total)] + last.key
            page.nextPageToken = numbers.map { "\($0)" }.joined(separator: ".")
        }
        return page
    }

    private func localTime(seconds: Int64) -> String {
        func padded(_ number: Int64) -> String { number < 10 ? "0\(number)" : "\(number)" }
        let minutes = max(0, seconds + zone.offset(at: seconds)) / 60
        let day = CivilDay(number: minutes / 1_440)
        return "\(day.date) \(padded(minutes / 60 % 24)):\(padded(minutes % 60))"
    }
}

extension ReadCounted: ShardQuery {
    func read(_ shard: ShardReader) throws -> Answer {
        var lines: [Line] = []
        for fact in try shard.counted(query) {
            let shown = CountedCase(fact, of: try shard.record(fact.id), for: caller)
            lines.append(Line(key: fact.sortKey, shown: shown))
        }
        let total = try query.after.isEmpty ? count(in: shard) : 0
        return Answer(lines: lines, total: total)
    }

    /// Reads the count from the statistics, as a report does.
    private func count(in shard: ShardReader) throws -> UInt64 {
        let periods = query.bounds.count
        guard periods > 0 else { return 0 }
        let whole = StatisticsQuery(
            bounds: query.bounds + [StatisticsKey.now],
            filter: query.filter
        )
        let rows = try shard.statistics(whole) ?? [:]
        let found = StatisticsRow.sum(
            rows.map { StatisticsRow(group: $0.key, statistics: $0.value) },
            periods: periods
        )
        // Every second period is the gap between two stretches.
        let first = query.count.isBacklog ? periods - 2 : 0
        var sum: UInt64 = 0
        for period in stride(from: first, to: periods, by: 2) {
            sum += found[StatisticsGroup(period: period)]?[query.count] ?? 0
        }
        return sum
    }
}

extension CountedCase {
    /// The size limit of a comment, so that a page fits into one message.
    private static let commentBytesMax = 4_096

    /// The line of a fact. It has more than the statistics tell only if `caller` may read the case.
    fileprivate init(_ fact: CountedFact, of record: CaseRecord?, for caller: Actor) {
        self.init()
        let milestone = fact.milestone
        countedAtMs = (milestone.kind == .stay ? fact.since : milestone.at).rawValue
        (queue, team) = (milestone.queue.rawValue, milestone.team.rawValue)
        agent = milestone.agent?.rawValue ?? ""
        channel = fact.channel
        isErased = record?.isErased ?? true
        guard let record, !record.isErased, CaseMachine.maySee(caller, record) else { return }
        id = record.id
        number = record.number
        title = record.title
        status = record.status
        let names = [record.requester.name, record.requester.email, record.requester.phone]
        customer = names.first { !$0.isEmpty } ?? ""
        switch milestone.kind {
        case .firstResponse, .resolved:
            let times = record.times(until: record.milestones[milestone.kind] ?? milestone)
            durationMs = UInt64(clamping: times.calendar.milliseconds)
            businessMs = UInt64(clamping: times.business.milliseconds)
        case .firstResponseTarget: target = .firstResponse
        case .nextResponseTarget: target = .nextResponse
        case .resolutionTarget: target = .resolution
        case .rated, .reviewed:
            let text =
                milestone.kind == .rated ? record.satisfactionRating?.text : record.review?.comment
            rating = UInt32(milestone.value)
            comment = TextHygiene.line(text ?? "", bytesMax: Self.commentBytesMax)
        default: break
        }
        isMet = target != nil && milestone.value == 1
    }
}
