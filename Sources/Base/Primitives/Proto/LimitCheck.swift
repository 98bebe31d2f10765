/// The reason why a request is refused before its handler sees it. It never holds a value of the
/// request, only keys.
public struct RequestFault: Error, Equatable, Sendable {
    /// A limit that a field exceeds.
    public enum Limit: Equatable, Sendable {
        /// The size of a text or of bytes.
        case bytes(Int)
        /// The length of a list.
        case items(Int)
        /// The last year in which a time may lie.
        case year(Int)
    }

    /// The field, as the `.proto` spells it: `links[0].case_id`.
    public fileprivate(set) var field: String
    /// A description that reads well after `field`.
    public let problem: String
    /// Nil if the request can't be decoded.
    public let limit: Limit?

    package init(_ field: String, _ problem: String, limit: Limit? = nil) {
        (self.field, self.problem, self.limit) = (field, problem, limit)
    }
}

/// The steps of the generated `checkLimits`. They allocate only when they throw.
package enum LimitCheck {
    /// A later time is a typing error, or a number in another unit than milliseconds.
    private static let yearMax = 2199
    /// The milliseconds from 1970 to the end of `yearMax`.
    private static let times: Range<Int64> = 0..<7_258_118_400_000

    package static func size(_ count: Int, _ field: String, max: Int) throws(RequestFault) {
        guard count > max else { return }
        throw RequestFault(field, "has more than \(max) bytes", limit: .bytes(max))
    }

    package static func sizes<Item>(
        _ list: [Item],
        _ field: String,
        max: Int,
        count: (Item) -> Int
    ) throws(RequestFault) {
        guard let position = list.firstIndex(where: { count($0) > max }) else { return }
        try size(count(list[position]), "\(field)[\(position)]", max: max)
    }

    package static func items(_ count: Int, _ field: String, max: Int) throws(RequestFault) {
        guard count > max else { return }
        throw RequestFault(field, "has more than \(max) items", limit: .items(max))
    }

    package static func time(_ milliseconds: Int64, _ field: String) throws(RequestFault) {
        guard !times.contains(milliseconds) else { return }
        let problem = "must be a time in the years 1970 to \(yearMax)"
        throw RequestFault(field, problem, limit: .year(yearMax))
    }

    package static func message<Message: ProtoMessage>(
        _ message: Message?,
        _ field: @autoclosure () -> String
    ) throws(RequestFault) {
        do throws(RequestFault) {
            try message?.checkLimits()
        } catch {
            var fault = error
            fault.field = "\(field()).\(error.field)"
            throw fault
        }
    }

    package static func messages<Message: ProtoMessage>(
        _ list: [Message],
        _ field: String
    ) throws(RequestFault) {
        for position in list.indices { try message(list[position], "\(field)[\(position)]") }
    }

    /// Checks a list that JSON has as an object, in which an item has a name and no position.
    package static func pairs<Pair: ProtoMessage>(
        _ list: [Pair],
        _ field: String,
        name: (Pair) -> String
    ) throws(RequestFault) {
        for pair in list {
            do throws(RequestFault) {
                try pair.checkLimits()
            } catch {
                var fault = error
                fault.field = error.field == "name" ? field : "\(field).\(name(pair))"
                throw fault
            }
        }
    }
}
