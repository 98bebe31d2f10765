// Written by Protocol/generate from casecluster/v1/reports.proto. Do not edit.

import Primitives

/// The length of each point of a series.
public enum ReportInterval: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// An hour.
    case hour = 1
    /// A day.
    case day = 2
    /// A week that begins on Monday.
    case week = 3
    /// A calendar month.
    case month = 4

    public var label: String {
        switch self {
        case .hour: "hour"
        case .day: "day"
        case .week: "week"
        case .month: "month"
        }
    }
}

/// A dimension that statistics can be grouped by.
public enum Dimension: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The case's queue.
    case queue = 1
    /// The queue's team.
    case team = 2
    /// The agent who replied or was the assignee.
    case agent = 3
    /// The channel of the case's first contact.
    case channel = 4
    /// The case's tags. A case counts under each of its tags, and without one under none.
    case tag = 5

    public var label: String {
        switch self {
        case .queue: "queue"
        case .team: "team"
        case .agent: "agent"
        case .channel: "channel"
        case .tag: "tag"
        }
    }
}

/// One of a report's counts. Each names its field of `Metrics`.
public enum ReportCount: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// `created`.
    case created = 1
    /// `resolved`, and the cases behind `resolution_time`.
    case resolved = 2
    /// `closed`.
    case closed = 3
    /// `reopened`.
    case reopened = 4
    /// `resolved_by_ai`.
    case resolvedByAI = 5
    /// `first_contact_resolutions`.
    case firstContact = 6
    /// The cases behind `first_response_time`.
    case firstResponses = 7
    /// `no_reply_needed`.
    case noReplyNeeded = 8
    /// `sla_targets`. A case has a line for each of its targets.
    case slaTargets = 9
    /// `sla_met`.
    case slaMet = 10
    /// `sla_targets` less `sla_met`.
    case slaMissed = 11
    /// `rating_count`.
    case ratings = 12
    /// `satisfied`.
    case satisfied = 13
    /// `rating_count` less `satisfied`.
    case dissatisfied = 14
    /// `replies`. A case has a line for each reply.
    case replies = 15
    /// `missed_calls`. A case has a line for each call.
    case missedCalls = 16
    /// `reviews`.
    case reviews = 17
    /// `unassigned`.
    case unassigned = 18
    /// `open`.
    case open = 19
    /// `pending`.
    case pending = 20
    /// `unassigned`, `open` and `pending` together.
    case backlog = 21

    public var label: String {
        switch self {
        case .created: "created"
        case .resolved: "resolved"
        case .closed: "closed"
        case .reopened: "reopened"
        case .resolvedByAI: "resolved-by-ai"
        case .firstContact: "first-contact"
        case .firstResponses: "first-responses"
        case .noReplyNeeded: "no-reply-needed"
        case .slaTargets: "sla-targets"
        case .slaMet: "sla-met"
        case .slaMissed: "sla-missed"
        case .ratings: "ratings"
        case .satisfied: "satisfied"
        case .dissatisfied: "dissatisfied"
        case .replies: "replies"
        case .missedCalls: "missed-calls"
        case .reviews: "reviews"
        case .unassigned: "unassigned"
        case .open: "open"
        case .pending: "pending"
        case .backlog: "backlog"
        }
    }
}

/// One of a case's SLA targets.
public enum ReportTarget: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The first response.
    case firstResponse = 1
    /// All later responses together.
    case nextResponse = 2
    /// The resolution.
    case resolution = 3

    public var label: String {
        switch self {
        case .firstResponse: "first-response"
        case .nextResponse: "next-response"
        case .resolution: "resolution"
        }
    }
}

/// A request for a report. Days are those of the company's time zone, written as 2026-12-19.
public struct ReportRequest: Hashable, Sendable, CallMessage {
    /// The period's first day. Leave it out for the period of `days` days that ends with `last_day`.
    public var firstDay: String = ""
    /// The period's last day. Leave it out for today.
    public var lastDay: String = ""
    /// The period's length if `first_day` is empty. The default is 7. A period has at most 3,660 days.
    public var days: UInt32 = 0
    /// The length of each point of the series. If unset: hours for up to 2 days, days for up to 62,
    /// weeks for up to 182, and else months. A series by hour covers at most 31 days.
    public var interval: ReportInterval?
    /// The dimension of the breakdown. If unset, the report has none.
    public var groupBy: Dimension?
    /// Counts only this queue. All filters apply together, and to the whole report.
    public var queue: String = ""
    /// Counts only this team.
    public var team: String = ""
    /// Counts only this agent.
    public var agent: String = ""
    /// Counts only this channel, if set.
    public var channel: CaseChannel?
    /// Counts only cases with this tag. It can't be combined with a breakdown by tag.
    public var tag: String = ""
    /// In place of `group_by`: breaks each point of the series down by all of these dimensions. The
    /// series may then have at most 750 points.
    public var seriesBy: [Dimension] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(11, self.seriesBy)
        writer.plain(10, self.tag)
        writer.optional(9, self.channel)
        writer.plain(8, self.agent)
        writer.plain(7, self.team)
        writer.plain(6, self.queue)
        writer.optional(5, self.groupBy)
        writer.optional(4, self.interval)
        writer.plain(3, self.days)
        writer.plain(2, self.lastDay)
        writer.plain(1, self.firstDay)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.firstDay = try reader.plain(1)
        self.lastDay = try reader.plain(2)
        self.days = try reader.plain(3)
        self.interval = try reader.known(4)
        self.groupBy = try reader.known(5)
        self.queue = try reader.plain(6)
        self.team = try reader.plain(7)
        self.agent = try reader.plain(8)
        self.channel = try reader.known(9)
        self.tag = try reader.plain(10)
        self.seriesBy = try reader.repeated(11)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "first_day", 2: "last_day", 3: "days", 4: "interval", 5: "group_by", 6: "queue", 7: "team", 8: "agent", 9: "channel", 10: "tag", 11: "series_by"] }
}

/// The statistics of a period.
public struct CaseReport: Hashable, Sendable, CallMessage {
    /// The period's first day.
    public var firstDay: String = ""
    /// The period's last day.
    public var lastDay: String = ""
    /// The name of the company's time zone.
    public var timeZone: String = ""
    /// The length of each point of `series`.
    public var interval: ReportInterval?
    /// The whole period. Its `unassigned`, `open` and `pending` are the backlog at the period's end.
    public var total: Metrics = .init()
    /// One point for each interval, also for an empty one, oldest first. The period may cut the first
    /// and the last one short. The backlog of each point gives the backlog trend.
    public var series: [Metrics] = []
    /// The whole period for each value of the request's `group_by` that has any data, sorted by name.
    /// With `series_by`: a row for each point and combination, oldest first. At most 10,000 rows.
    public var groups: [Metrics] = []
    /// The cases created in each hour of the week: 168 numbers, beginning with Monday 00:00.
    public var busiestHours: [UInt64] = []
    /// The present backlog, whatever the period: only `unassigned`, `open` and `pending` are set.
    public var now: Metrics = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(9, self.now)
        writer.repeated(8, self.busiestHours)
        writer.repeated(7, self.groups)
        writer.repeated(6, self.series)
        writer.unlessEmpty(5, self.total)
        writer.optional(4, self.interval)
        writer.plain(3, self.timeZone)
        writer.plain(2, self.lastDay)
        writer.plain(1, self.firstDay)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.firstDay = try reader.plain(1)
        self.lastDay = try reader.plain(2)
        self.timeZone = try reader.plain(3)
        self.interval = try reader.known(4)
        if let value: Metrics = try reader.optional(5) { self.total = value }
        self.series = try reader.repeated(6)
        self.groups = try reader.repeated(7)
        self.busiestHours = try reader.repeated(8)
        if let value: Metrics = try reader.optional(9) { self.now = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "first_day", 2: "last_day", 3: "time_zone", 4: "interval", 5: "total", 6: "series", 7: "groups", 8: "busiest_hours", 9: "now"] }
}

/// The statistics of one interval or group. Cases are counted, not events.
public struct Metrics: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var day: String = ""
        internal var queue: String = ""
        internal var team: String = ""
        internal var agent: String = ""
        internal var channel: CaseChannel?
        internal var created: UInt64 = 0
        internal var resolved: UInt64 = 0
        internal var closed: UInt64 = 0
        internal var reopened: UInt64 = 0
        internal var firstContactResolutions: UInt64 = 0
        internal var ratingCount: UInt64 = 0
        internal var ratingSum: UInt64 = 0
        internal var firstResponseTime: Durations = .init()
        internal var resolutionTime: Durations = .init()
        internal var slaTargets: UInt64 = 0
        internal var slaMet: UInt64 = 0
        internal var unassigned: UInt64 = 0
        internal var open: UInt64 = 0
        internal var pending: UInt64 = 0
        internal var noReplyNeeded: UInt64 = 0
        internal var resolvedByAI: UInt64 = 0
        internal var tag: String = ""
        internal var hour: UInt32 = 0
        internal var satisfied: UInt64 = 0
        internal var replies: UInt64 = 0
        internal var missedCalls: UInt64 = 0
        internal var reviews: UInt64 = 0
        internal var reviewRatingSum: UInt64 = 0
        internal var firstResponseBusinessTime: Durations = .init()
        internal var resolutionBusinessTime: Durations = .init()

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(190, self.resolvedByAI)
            writer.unlessEmpty(29, self.resolutionBusinessTime)
            writer.unlessEmpty(28, self.firstResponseBusinessTime)
            writer.plain(27, self.reviewRatingSum)
            writer.plain(26, self.reviews)
            writer.plain(25, self.missedCalls)
            writer.plain(24, self.replies)
            writer.plain(23, self.satisfied)
            writer.plain(22, self.hour)
            writer.plain(21, self.tag)
            writer.plain(20, self.noReplyNeeded)
            writer.plain(19, self.pending)
            writer.plain(18, self.open)
            writer.plain(17, self.unassigned)
            writer.plain(16, self.slaMet)
            writer.plain(15, self.slaTargets)
            writer.unlessEmpty(14, self.resolutionTime)
            writer.unlessEmpty(13, self.firstResponseTime)
            writer.plain(12, self.ratingSum)
            writer.plain(11, self.ratingCount)
            writer.plain(10, self.firstContactResolutions)
            writer.plain(9, self.reopened)
            writer.plain(8, self.closed)
            writer.plain(7, self.resolved)
            writer.plain(6, self.created)
            writer.optional(5, self.channel)
            writer.plain(4, self.agent)
            writer.plain(3, self.team)
            writer.plain(2, self.queue)
            writer.plain(1, self.day)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.day = try reader.plain(1)
            self.queue = try reader.plain(2)
            self.team = try reader.plain(3)
            self.agent = try reader.plain(4)
            self.channel = try reader.known(5)
            self.created = try reader.plain(6)
            self.resolved = try reader.plain(7)
            self.closed = try reader.plain(8)
            self.reopened = try reader.plain(9)
            self.firstContactResolutions = try reader.plain(10)
            self.ratingCount = try reader.plain(11)
            self.ratingSum = try reader.plain(12)
            if let value: Durations = try reader.optional(13) { self.firstResponseTime = value }
            if let value: Durations = try reader.optional(14) { self.resolutionTime = value }
            self.slaTargets = try reader.plain(15)
            self.slaMet = try reader.plain(16)
            self.unassigned = try reader.plain(17)
            self.open = try reader.plain(18)
            self.pending = try reader.plain(19)
            self.noReplyNeeded = try reader.plain(20)
            self.tag = try reader.plain(21)
            self.hour = try reader.plain(22)
            self.satisfied = try reader.plain(23)
            self.replies = try reader.plain(24)
            self.missedCalls = try reader.plain(25)
            self.reviews = try reader.plain(26)
            self.reviewRatingSum = try reader.plain(27)
            if let value: Durations = try reader.optional(28) { self.firstResponseBusinessTime = value }
            if let value: Durations = try reader.optional(29) { self.resolutionBusinessTime = value }
            self.resolvedByAI = try reader.plain(190)
        }
    }

    var box: Box<Fields>

    /// The date, for example 2026-12-19. In a series, the interval's first day within the period.
    public var day: String {
        get { box.value.day }
        _modify { Box.makeUnique(&box); yield &box.value.day }
    }
    /// Set if the statistics are grouped by queue.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// Set if the statistics are grouped by team.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// Set if the statistics are grouped by agent. Null for activity that involved no staff member.
    public var agent: String {
        get { box.value.agent }
        _modify { Box.makeUnique(&box); yield &box.value.agent }
    }
    /// Set if the statistics are grouped by channel.
    public var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// The number of cases created. Spam, samples, merged cases and mere thank-yous don't count.
    public var created: UInt64 {
        get { box.value.created }
        _modify { Box.makeUnique(&box); yield &box.value.created }
    }
    /// The number of cases resolved. A case counts once, with its last resolution, and not while it is
    /// reopened.
    public var resolved: UInt64 {
        get { box.value.resolved }
        _modify { Box.makeUnique(&box); yield &box.value.resolved }
    }
    /// The number of cases that ended.
    public var closed: UInt64 {
        get { box.value.closed }
        _modify { Box.makeUnique(&box); yield &box.value.closed }
    }
    /// The number of cases that were reopened after a solution and got another reply.
    public var reopened: UInt64 {
        get { box.value.reopened }
        _modify { Box.makeUnique(&box); yield &box.value.reopened }
    }
    /// The number of first-contact resolutions among `resolved`: without a transfer, a second question
    /// or a second staff reply. A call or a chat is one reply.
    public var firstContactResolutions: UInt64 {
        get { box.value.firstContactResolutions }
        _modify { Box.makeUnique(&box); yield &box.value.firstContactResolutions }
    }
    /// The number of cases that their customers rated. A changed rating counts once, when it was changed.
    public var ratingCount: UInt64 {
        get { box.value.ratingCount }
        _modify { Box.makeUnique(&box); yield &box.value.ratingCount }
    }
    /// The sum of the customers' ratings, each from 1 to 5.
    public var ratingSum: UInt64 {
        get { box.value.ratingSum }
        _modify { Box.makeUnique(&box); yield &box.value.ratingSum }
    }
    /// The time from case creation to the first reply by human staff. Counted on the day of the reply.
    public var firstResponseTime: Durations {
        get { box.value.firstResponseTime }
        _modify { Box.makeUnique(&box); yield &box.value.firstResponseTime }
    }
    /// The time from case creation to its last resolution. Counted on the day of that resolution.
    public var resolutionTime: Durations {
        get { box.value.resolutionTime }
        _modify { Box.makeUnique(&box); yield &box.value.resolutionTime }
    }
    /// The number of SLA targets that were met or missed. A case has up to three: the first response,
    /// all later ones, and the resolution.
    public var slaTargets: UInt64 {
        get { box.value.slaTargets }
        _modify { Box.makeUnique(&box); yield &box.value.slaTargets }
    }
    /// The number of those targets that were met.
    public var slaMet: UInt64 {
        get { box.value.slaMet }
        _modify { Box.makeUnique(&box); yield &box.value.slaMet }
    }
    /// The number of cases without an assignee at the end of the interval, or now if that is earlier.
    public var unassigned: UInt64 {
        get { box.value.unassigned }
        _modify { Box.makeUnique(&box); yield &box.value.unassigned }
    }
    /// The number of assigned and open cases at the end of the interval, or now if that is earlier.
    public var open: UInt64 {
        get { box.value.open }
        _modify { Box.makeUnique(&box); yield &box.value.open }
    }
    /// The number of parked and pending cases at the end of the interval, or now if that is earlier.
    public var pending: UInt64 {
        get { box.value.pending }
        _modify { Box.makeUnique(&box); yield &box.value.pending }
    }
    /// The number of cases that were resolved without a reply because they needed none, such as a
    /// thank-you or a notice.
    public var noReplyNeeded: UInt64 {
        get { box.value.noReplyNeeded }
        _modify { Box.makeUnique(&box); yield &box.value.noReplyNeeded }
    }
    /// The number of cases that ended with an AI agent's answer, which the customer accepted. They
    /// count in `closed`, but not in `resolved`, `first_contact_resolutions` or `resolution_time`.
    public var resolvedByAI: UInt64 {
        get { box.value.resolvedByAI }
        _modify { Box.makeUnique(&box); yield &box.value.resolvedByAI }
    }
    /// Set if the statistics are grouped by tag.
    public var tag: String {
        get { box.value.tag }
        _modify { Box.makeUnique(&box); yield &box.value.tag }
    }
    /// In a series by hour, the hour of the day on the company's clock, from 0 to 23.
    public var hour: UInt32 {
        get { box.value.hour }
        _modify { Box.makeUnique(&box); yield &box.value.hour }
    }
    /// The number of ratings of 4 or 5. CSAT is their share of `rating_count`.
    public var satisfied: UInt64 {
        get { box.value.satisfied }
        _modify { Box.makeUnique(&box); yield &box.value.satisfied }
    }
    /// The number of messages that people sent to customers, also the lines of chats. It counts
    /// messages, not cases, and is 0 under a tag.
    public var replies: UInt64 {
        get { box.value.replies }
        _modify { Box.makeUnique(&box); yield &box.value.replies }
    }
    /// The number of incoming phone calls that ended unanswered. They have no agent.
    public var missedCalls: UInt64 {
        get { box.value.missedCalls }
        _modify { Box.makeUnique(&box); yield &box.value.missedCalls }
    }
    /// The number of cases with a quality review. Each counts once, for its assignee at the latest review.
    public var reviews: UInt64 {
        get { box.value.reviews }
        _modify { Box.makeUnique(&box); yield &box.value.reviews }
    }
    /// The sum of those reviews' ratings, each from 1 to 5.
    public var reviewRatingSum: UInt64 {
        get { box.value.reviewRatingSum }
        _modify { Box.makeUnique(&box); yield &box.value.reviewRatingSum }
    }
    /// The times of `first_response_time`, within the business hours of the case's queue.
    public var firstResponseBusinessTime: Durations {
        get { box.value.firstResponseBusinessTime }
        _modify { Box.makeUnique(&box); yield &box.value.firstResponseBusinessTime }
    }
    /// The times of `resolution_time`, within the business hours of the case's queue.
    public var resolutionBusinessTime: Durations {
        get { box.value.resolutionBusinessTime }
        _modify { Box.makeUnique(&box); yield &box.value.resolutionBusinessTime }
    }

    public init(
    ) {
        box = Box(Fields())
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "day", 2: "queue", 3: "team", 4: "agent", 5: "channel", 6: "created", 7: "resolved", 8: "closed", 9: "reopened", 10: "first_contact_resolutions", 11: "rating_count", 12: "rating_sum", 13: "first_response_time", 14: "resolution_time", 15: "sla_targets", 16: "sla_met", 17: "unassigned", 18: "open", 19: "pending", 20: "no_reply_needed", 190: "resolved_by_ai", 21: "tag", 22: "hour", 23: "satisfied", 24: "replies", 25: "missed_calls", 26: "reviews", 27: "review_rating_sum", 28: "first_response_business_time", 29: "resolution_business_time"] }
}

/// A summary of durations. The average is exact, and the percentiles are accurate to 3%.
public struct Durations: Hashable, Sendable, CallMessage {
    /// The number of durations.
    public var count: UInt64 = 0
    /// The average, in milliseconds.
    public var averageMs: UInt64 = 0
    /// The median, in milliseconds.
    public var medianMs: UInt64 = 0
    /// The 90th percentile, in milliseconds.
    public var p90Ms: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.p90Ms)
        writer.plain(3, self.medianMs)
        writer.plain(2, self.averageMs)
        writer.plain(1, self.count)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.count = try reader.plain(1)
        self.averageMs = try reader.plain(2)
        self.medianMs = try reader.plain(3)
        self.p90Ms = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "count", 2: "average_ms", 3: "median_ms", 4: "p90_ms"] }
}

/// Selects the cases behind one of a report's counts.
public struct ReportCasesRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var report: ReportRequest = .init()
        internal var count: ReportCount?
        internal var withoutAgent: Bool = false
        internal var weekday: UInt32 = 0
        internal var hour: UInt32?
        internal var occurrence: UInt32 = 0
        internal var pageSize: UInt32 = 0
        internal var pageToken: String = ""

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(8, self.pageToken)
            writer.plain(7, self.pageSize)
            writer.plain(6, self.occurrence)
            writer.optional(5, self.hour)
            writer.plain(4, self.weekday)
            writer.plain(3, self.withoutAgent)
            writer.optional(2, self.count)
            writer.unlessEmpty(1, self.report)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            if let value: ReportRequest = try reader.optional(1) { self.report = value }
            self.count = try reader.known(2)
            self.withoutAgent = try reader.plain(3)
            self.weekday = try reader.plain(4)
            self.hour = try reader.optional(5)
            self.occurrence = try reader.plain(6)
            self.pageSize = try reader.plain(7)
            self.pageToken = try reader.plain(8)
        }
    }

    var box: Box<Fields>

    /// The period and the filters. For a row of a breakdown, add its filter; for a point of a series,
    /// name its days. `interval`, `group_by` and `series_by` are ignored.
    public var report: ReportRequest {
        get { box.value.report }
        _modify { Box.makeUnique(&box); yield &box.value.report }
    }
    /// The count.
    public var count: ReportCount? {
        get { box.value.count }
        _modify { Box.makeUnique(&box); yield &box.value.count }
    }
    /// Selects the row of a breakdown by agent that has no agent. Not together with `report.agent`.
    public var withoutAgent: Bool {
        get { box.value.withoutAgent }
        _modify { Box.makeUnique(&box); yield &box.value.withoutAgent }
    }
    /// Selects only this day of each week, from 1 for Monday to 7. Leave it out for all days.
    public var weekday: UInt32 {
        get { box.value.weekday }
        _modify { Box.makeUnique(&box); yield &box.value.weekday }
    }
    /// Selects only this hour of each day on the company's clock, from 0 to 23.
    public var hour: UInt32? {
        get { box.value.hour }
        _modify { Box.makeUnique(&box); yield &box.value.hour }
    }
    /// Selects only the first or the second of an `hour` that is repeated when the clocks go back.
    /// Leave it out for both.
    public var occurrence: UInt32 {
        get { box.value.occurrence }
        _modify { Box.makeUnique(&box); yield &box.value.occurrence }
    }
    /// The most lines on the page, up to 500. The default is 50.
    public var pageSize: UInt32 {
        get { box.value.pageSize }
        _modify { Box.makeUnique(&box); yield &box.value.pageSize }
    }
    /// The `next_page_token` of the previous page.
    public var pageToken: String {
        get { box.value.pageToken }
        _modify { Box.makeUnique(&box); yield &box.value.pageToken }
    }

    public init(
    ) {
        box = Box(Fields())
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "report", 2: "count", 3: "without_agent", 4: "weekday", 5: "hour", 6: "occurrence", 7: "page_size", 8: "page_token"] }
}

/// A page of the cases behind a count.
public struct ReportCasesResponse: Hashable, Sendable, CallMessage {
    /// The lines, latest first. A backlog is that at the end of the selected time, newest case first.
    /// Even a page with fewer lines than were asked for may have a next one.
    public var cases: [CountedCase] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The count as a report had it when the first page was read. All pages together have as many
    /// lines, unless the count changes meanwhile.
    public var total: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.total)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.cases)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cases = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.total = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cases", 2: "next_page_token", 3: "total"] }
}

/// One line of the list behind a count. A case that is erased, or that the caller may not read, keeps
/// its line, but only with the times, `queue`, `team`, `agent`, `channel` and `is_erased`.
public struct CountedCase: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var idText: String = ""
        internal var number: CaseNumber = 0
        internal var title: String = ""
        internal var status: CaseStatus?
        internal var customer: String = ""
        internal var isErased: Bool = false
        internal var countedAtMs: Int64 = 0
        internal var localTime: String = ""
        internal var queue: String = ""
        internal var team: String = ""
        internal var agent: String = ""
        internal var channel: CaseChannel?
        internal var target: ReportTarget?
        internal var isMet: Bool = false
        internal var rating: UInt32 = 0
        internal var comment: String = ""
        internal var durationMs: UInt64?
        internal var businessMs: UInt64?

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(18, self.businessMs)
            writer.optional(17, self.durationMs)
            writer.plain(16, self.comment)
            writer.plain(15, self.rating)
            writer.plain(14, self.isMet)
            writer.optional(13, self.target)
            writer.optional(12, self.channel)
            writer.plain(11, self.agent)
            writer.plain(10, self.team)
            writer.plain(9, self.queue)
            writer.plain(8, self.localTime)
            writer.plain(7, self.countedAtMs)
            writer.plain(6, self.isErased)
            writer.plain(5, self.customer)
            writer.optional(4, self.status)
            writer.plain(3, self.title)
            writer.plain(2, self.number)
            writer.plain(1, self.idText)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.idText = try reader.plain(1)
            self.number = try reader.plain(2)
            self.title = try reader.plain(3)
            self.status = try reader.known(4)
            self.customer = try reader.plain(5)
            self.isErased = try reader.plain(6)
            self.countedAtMs = try reader.plain(7)
            self.localTime = try reader.plain(8)
            self.queue = try reader.plain(9)
            self.team = try reader.plain(10)
            self.agent = try reader.plain(11)
            self.channel = try reader.known(12)
            self.target = try reader.known(13)
            self.isMet = try reader.plain(14)
            self.rating = try reader.plain(15)
            self.comment = try reader.plain(16)
            self.durationMs = try reader.optional(17)
            self.businessMs = try reader.optional(18)
        }
    }

    var box: Box<Fields>

    /// The case. Null if it is erased, or if the caller may not read it.
    package var idText: String {
        get { box.value.idText }
        _modify { Box.makeUnique(&box); yield &box.value.idText }
    }
    /// Its number, or null.
    public var number: CaseNumber {
        get { box.value.number }
        _modify { Box.makeUnique(&box); yield &box.value.number }
    }
    /// Its present title.
    public var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    /// Its present status.
    public var status: CaseStatus? {
        get { box.value.status }
        _modify { Box.makeUnique(&box); yield &box.value.status }
    }
    /// Its customer's name, or else their address or phone number.
    public var customer: String {
        get { box.value.customer }
        _modify { Box.makeUnique(&box); yield &box.value.customer }
    }
    /// True if the case has been erased.
    public var isErased: Bool {
        get { box.value.isErased }
        _modify { Box.makeUnique(&box); yield &box.value.isErased }
    }
    /// The time at which it is counted. In a backlog, the time since which it was counted there.
    package var countedAtMs: Int64 {
        get { box.value.countedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.countedAtMs }
    }
    /// The same time on the company's clock, such as 2026-12-19 14:05.
    public var localTime: String {
        get { box.value.localTime }
        _modify { Box.makeUnique(&box); yield &box.value.localTime }
    }
    /// The queue under which it is counted, which it may have left since.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The team under which it is counted.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// The agent for whom it is counted, if any.
    public var agent: String {
        get { box.value.agent }
        _modify { Box.makeUnique(&box); yield &box.value.agent }
    }
    /// The channel of its first contact.
    public var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// In a list of SLA targets: the target.
    public var target: ReportTarget? {
        get { box.value.target }
        _modify { Box.makeUnique(&box); yield &box.value.target }
    }
    /// True if that target was met.
    public var isMet: Bool {
        get { box.value.isMet }
        _modify { Box.makeUnique(&box); yield &box.value.isMet }
    }
    /// In a list of ratings or reviews: the rating, from 1 to 5. Else null.
    public var rating: UInt32 {
        get { box.value.rating }
        _modify { Box.makeUnique(&box); yield &box.value.rating }
    }
    /// The first 4,096 bytes of the comment of the rating or review, on one line.
    public var comment: String {
        get { box.value.comment }
        _modify { Box.makeUnique(&box); yield &box.value.comment }
    }
    /// In a list of first responses or resolutions: the time that it took.
    public var durationMs: UInt64? {
        get { box.value.durationMs }
        _modify { Box.makeUnique(&box); yield &box.value.durationMs }
    }
    /// The part of that time within business hours.
    public var businessMs: UInt64? {
        get { box.value.businessMs }
        _modify { Box.makeUnique(&box); yield &box.value.businessMs }
    }

    public init(
    ) {
        box = Box(Fields())
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "number", 3: "title", 4: "status", 5: "customer", 6: "is_erased", 7: "counted_at", 8: "local_time", 9: "queue", 10: "team", 11: "agent", 12: "channel", 13: "target", 14: "is_met", 15: "rating", 16: "comment", 17: "duration_ms", 18: "business_ms"] }

    /// The case. Null if it is erased, or if the caller may not read it.
    public var id: CaseID? {
        get { CaseID(idText) }
        set { idText = newValue?.description ?? "" }
    }
}
