import CaseModel
import Primitives

/// The dimensions that a row of statistics tells apart. The raw value is stored.
struct StatisticsDimensions: OptionSet, Hashable {
    let rawValue: Int64

    /// The queue and its team.
    static let queue = Self(rawValue: 1)
    static let agent = Self(rawValue: 2)
    static let channel = Self(rawValue: 4)
    static let tag = Self(rawValue: 8)
}

extension StatisticsDimensions {
    /// The dimensions by which a query filters or groups.
    init(_ query: StatisticsQuery) {
        let (parts, filter) = (query.parts, query.filter)
        self = []
        if parts.contains(.queue) || filter.queue != nil { insert(.queue) }
        if parts.contains(.team) || filter.team != nil { insert(.queue) }
        if parts.contains(.agent) || filter.agent != nil { insert(.agent) }
        if parts.contains(.channel) || filter.channel != nil { insert(.channel) }
        if parts.contains(.tag) || filter.tag != nil { insert(.tag) }
    }
}

/// A kind of row: its dimensions, and the number of quarters that it sums.
struct StatisticsLevel: Hashable {
    var dimensions: StatisticsDimensions
    var span: Int64

    static let hour: Int64 = 4
    static let day: Int64 = 96
    /// The longest span. It is a multiple of the others, and each begins at a multiple of itself.
    static let spanMax = 16 * day

    /// The rows of single quarters.
    static let quarters = Self(dimensions: [.queue, .agent, .channel], span: 1)
    /// The same rows for each tag.
    static let quartersOfTags = Self(dimensions: [.queue, .agent, .channel, .tag], span: 1)

    /// The levels that sum up those two, longest span first. A level is left out if it would have
    /// nearly as many rows as there are events.
    static let sums: [Self] = (Int64(0)..<16).flatMap { bits in
        [spanMax, day, hour].dropLast(bits.nonzeroBitCount).map {
            Self(dimensions: StatisticsDimensions(rawValue: bits), span: $0)
        }
    }

    var hasTags: Bool { dimensions.contains(.tag) }

    /// Returns the key of this level's row that includes a quarter's row.
    func key(including fine: StatisticsKey) -> StatisticsKey {
        var key = fine
        key.quarter -= key.quarter % span
        if !dimensions.contains(.queue) { (key.queue, key.team) = (QueueID(""), TeamID("")) }
        if !dimensions.contains(.agent) { key.agent = nil }
        if !dimensions.contains(.channel) { key.channel = .api }
        return key
    }

    /// Returns the fewest rows that add up to `quarters`, as levels and ranges of their keys.
    /// `summedUntil` is the first quarter that no sum includes.
    static func cover(
        _ quarters: Range<Int64>,
        _ dimensions: StatisticsDimensions,
        summedUntil: Int64
    ) -> [(level: Self, quarters: Range<Int64>)] {
        let finest = dimensions.contains(.tag) ? quartersOfTags : Self.quarters
        guard quarters.lowerBound < summedUntil else { return [(finest, quarters)] }
        func up(_ quarter: Int64, _ span: Int64) -> Int64 { (quarter + span - 1) / span * span }
        // The newest sums end early, so a period that goes on after them can take them whole.
        let isOpenEnded = quarters.upperBound >= summedUntil
        var gaps = [
            quarters.lowerBound..<(isOpenEnded ? up(summedUntil, spanMax) : quarters.upperBound)
        ]
        var found: [(level: Self, quarters: Range<Int64>)] = []
        for level in sums where level.dimensions == dimensions {
            gaps = gaps.flatMap { gap -> [Range<Int64>] in
                let start = up(gap.lowerBound, level.span)
                let end = gap.upperBound - gap.upperBound % level.span
                guard start < end else { return [gap] }
                found.append((level, start..<end))
                return [gap.lowerBound..<start, end..<gap.upperBound]
            }
        }
        gaps = gaps.map { $0.clamped(to: quarters.lowerBound..<summedUntil) }
        if isOpenEnded { gaps.append(summedUntil..<quarters.upperBound) }
        return found + gaps.filter { !$0.isEmpty }.map { (finest, $0) }
    }
}

extension StatisticsKey {
    /// The key of a row that `StatisticsTable.scan` has found.
    init(_ group: StatisticsGroup) {
        self.init(
            quarter: Int64(group.period),
            queue: group.queue ?? QueueID(""),
            team: group.team ?? TeamID(""),
            agent: group.agent?.rawValue.isEmpty == false ? group.agent : nil,
            channel: group.channel ?? .api,
            tag: Array((group.tag ?? "").utf8)
        )
    }
}
