import Primitives

/// One thing that the reports count about a case. Shards store the marks, so their numbers and
/// names never change.
package struct AssistanceMark: Hashable, Sendable {
    package enum Kind: UInt8, Sendable {
        /// An AI agent has had the case, or offered articles in it.
        case handled = 1
        /// These three have no name for the case as a whole, or else the ID of an article.
        case answered, resolved, handedOver
        /// The customer closed the case without accepting an answer.
        case ended
        /// The name is the number of a `HandOverReason`.
        case reason
        /// The name is the ID of an article that a person sent.
        case inserted
        /// No article has answered the customer's question.
        case unanswered
        /// The acknowledgement offered articles, and the customer has not said that they helped.
        case acknowledged
        /// An AI agent has the case.
        case working
    }

    package var kind: Kind
    package var name: String

    package init(_ kind: Kind, _ name: String = "") { (self.kind, self.name) = (kind, name) }

    package init(_ reason: HandOverReason) { self.init(.reason, "\(reason.rawValue)") }

    /// The reason that the mark counts, if it counts one.
    package var reason: HandOverReason? {
        kind == .reason ? UInt8(name).flatMap(HandOverReason.init(rawValue:)) : nil
    }

    /// Returns the day under which a case's marks are counted: that of its ID, in UTC.
    package static func day(of id: CaseID) -> Int64 { day(at: id.madeAt) }

    /// Returns the number of days since 1970, in UTC.
    package static func day(at time: Timestamp) -> Int64 {
        time.rawValue / TimeSpan.days(1).milliseconds
    }
}

extension CaseRecord {
    /// The case's marks, each once. A deleted case has none.
    package var assistanceMarks: [AssistanceMark] {
        guard let assistance, status != .deleted else { return [] }
        var marks = assistance.inserted.map { AssistanceMark(.inserted, $0) }
        func add(_ kind: AssistanceMark.Kind, _ articles: some Sequence<String> = []) {
            marks += [AssistanceMark(kind)] + articles.map { AssistanceMark(kind, $0) }
        }
        if assistance.outcome != nil { add(.handled) }
        if !assistance.offered.isEmpty { add(.answered, assistance.offered) }
        switch assistance.outcome {
        case .resolved: add(.resolved, assistance.offered)
        case .handedOver: add(.handedOver, assistance.offered)
        case .ended: add(.ended)
        case .acknowledged: add(.acknowledged)
        case .working: add(.working)
        case nil: break
        }
        if let reason = assistance.handOver { marks.append(AssistanceMark(reason)) }
        if assistance.isUnanswered { add(.unanswered) }
        return marks
    }
}

extension Assistance {
    /// True if the AI agent or a person found no article that helped, and no person has sent one.
    fileprivate var isUnanswered: Bool {
        guard inserted.isEmpty, outcome != .resolved else { return false }
        switch handOver {
        case .noMatch, .triedTwice, .rejected: return true
        default: return lacksArticle
        }
    }
}
