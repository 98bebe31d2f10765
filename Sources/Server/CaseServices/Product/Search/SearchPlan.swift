import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import CaseStore
import Primitives
import Translations
import WordMatch

/// A typed query, translated into the conditions that shards check.
///
/// No text is refused. A `key:value` pair that is no filter, such as a link or a time of day, is
/// searched as words. Filters are understood in every language of the desk.
struct SearchPlan {
    private enum Filter: CaseIterable {
        case from, queue, tag, status, priority, channel, assignee, after, before, on

        func name(_ t: Language) -> String {
            switch self {
            case .from: t("from", context: "search filter")
            case .queue: t("queue", context: "search filter")
            case .tag: t("tag", context: "search filter")
            case .status: t("status", context: "search filter")
            case .priority: t("priority", context: "search filter")
            case .channel: t("channel", context: "search filter")
            case .assignee: t("assignee", context: "search filter")
            case .after: t("after", context: "search filter")
            case .before: t("before", context: "search filter")
            case .on: t("on", context: "search filter")
            }
        }
    }

    /// The words that people know from Zendesk and from `casectl case list`.
    private static let otherFilters: [String: Filter] = [
        "requester": .from, "group": .queue, "tags": .tag, "via": .channel,
    ]
    private static let otherStatuses: [String: CaseStatus] = [
        "solved": .resolved, "hold": .parked, "on-hold": .parked, "trash": .deleted,
        "papperskorg": .deleted,
    ]
    private static let suggestionsMax = 32

    private(set) var query: TextQuery
    /// The words outside quotes and filters, as typed.
    private(set) var words = ""
    private(set) var unknownFilters: [String] = []
    private(set) var suggestedFilters: [String] = []
    private(set) var unsupported: [String] = []
    private var hasPhrase = false
    private var asksUnassigned = false

    private let caller: Actor
    private let state: SystemState
    private let now: Timestamp

    init(_ text: String, for caller: Actor, in state: SystemState, at now: Timestamp) {
        (self.caller, self.state, self.now) = (caller, state, now)
        query = TextQuery(filter: CaseQuery(scope: caller))
        var loose: [String] = []
        for part in SearchSyntax.parts(of: text) where part != .init(value: "AND") {
            if part.isNegated, part.key == nil {
                guard query.excluded.count < TextQuery.termsMax else { continue }
                let term =
                    part.isQuoted ? SearchTerm(phrase: part.value) : SearchTerm(word: part.value)
                if let term { query.excluded.append(term) }
                continue
            }
            if !part.isNegated, let key = part.key, addFilter(key, part) { continue }
            if part.isNegated || part.looksLikeSyntax && !unknownFilters.contains(part.text) {
                unsupported.append((part.isNegated ? "-" : "") + part.text)
            }
            guard part.isQuoted else {
                if part.text.hasSuffix("*"), part.text.dropLast().last?.isLetter == true,
                    SearchTerm(phrase: part.text, isPrefix: true)?.endsInPrefix == false
                {
                    unsupported.append(part.text)
                }
                loose.append(part.text)
                continue
            }
            if let key = part.key { loose.append(key) }
            guard let phrase = SearchTerm(phrase: part.value) else { continue }
            query.terms.append(phrase)
            hasPhrase = true
        }
        words = loose.map { $0.count > 1 && $0.hasSuffix("*") ? String($0.dropLast()) : $0 }
            .joined(separator: " ")
        query.terms += SearchTerm.terms(in: loose.joined(separator: " "), endsInPrefix: true)
        query.terms = Array(query.terms.prefix(TextQuery.termsMax))
        // The index finds the cases that wait for an assignee by their status.
        if asksUnassigned {
            let statuses = query.filter.statuses
            query.unassignedIn = statuses.isEmpty ? [.new, .escalated] : statuses
        }
    }

    /// False if the query has nothing that an index knows, such as only punctuation.
    var asksIndex: Bool {
        !query.terms.isEmpty
            || words.isEmpty && query != TextQuery(filter: CaseQuery(scope: caller))
    }

    /// The words that may also be parts of a title, name or number. A phrase asks for whole words.
    var parts: SubstringFilter? { words.isEmpty || hasPhrase ? nil : SubstringFilter(words) }

    /// Returns this search as that of a list.
    func ofList(shardCount: Int) -> ListSearch {
        var search = query
        // The list checks the caller's rights, and may be the trash.
        search.filter.scope = nil
        if search.filter.statuses.isEmpty { search.filter.statuses = CaseStatus.allCases }
        let share = SearchService.partsMax / shardCount
        return ListSearch(query: search, words: parts, textsMax: share)
    }

    /// Returns false if the pair is no filter.
    private mutating func addFilter(_ key: String, _ part: SearchSyntax.Part) -> Bool {
        let fields = state.all(CustomField.self)
        let filter =
            Self.otherFilters[key.lowercased()]
            ?? Self.find(key, in: Filter.allCases) { filter in Language.all.map(filter.name) }
        // A field's own name comes first, because a new language must not take it away.
        let named = Self.find(key, in: fields) { [$0.name] }
        let isAdded: Bool
        var valid: [String] = []
        if let field = named ?? (filter == nil ? Self.find(key, in: fields) { [$0.title] } : nil) {
            let value = field.value(from: part.value)
            let number = field.kind == .number ? value ?? "" : ""
            // The index is asked for a number's whole part, because its decimals may end in zeros.
            let text = number.isEmpty ? value ?? part.value : String(number.prefix { $0 != "." })
            let term = SearchTerm(phrase: text)
            if let term {
                query.fields.append(FieldTerm(key: field.name, value: term, number: number))
            }
            isAdded = term != nil
        } else if let filter {
            isAdded = add(filter, part.value)
            if !isAdded { valid = values(of: filter) }
        } else {
            return false
        }
        if !isAdded { unknownFilters.append(part.text) }
        for pair in valid.map({ "\(key):\($0)" })
        where suggestedFilters.count < Self.suggestionsMax && !suggestedFilters.contains(pair) {
            suggestedFilters.append(pair)
        }
        return isAdded
    }

    /// Returns the values that a filter takes, or examples of them.
    private func values(of filter: Filter) -> [String] {
        switch filter {
        case .from, .tag: []
        case .queue: state.queues.map(\.id.rawValue)
        case .status: CaseStatus.allCases.filter { $0 != .deleted }.map(\.label)
        case .priority: Priority.allCases.map(\.label)
        case .channel: CaseChannel.allCases.map(\.label)
        case .assignee: ["me", "none", caller.id.rawValue]
        case .after, .before, .on: ["2026-03-31", "7d"]
        }
    }

    /// Returns false if the value is unknown. Several statuses, priorities, queues, channels or
    /// assignees are alternatives.
    private mutating func add(_ filter: Filter, _ value: String) -> Bool {
        func take<Value>(_ found: Value?, _ body: (Value) -> Void) -> Bool {
            found.map(body) != nil
        }
        func offer<Value: Equatable>(_ found: Value?, _ choices: inout [Value]) -> Bool {
            if let found, !choices.contains(found) { choices.append(found) }
            return found != nil
        }
        func labelled<Value: ProtoEnumeration>(_ word: (Language, Value) -> String) -> Value? {
            Self.find(value, in: Array(Value.allCases)) { one in
                [one.label] + Language.all.map { word($0, one) }
            }
        }
        switch filter {
        case .from:
            return take(SearchTerm(phrase: value, isPrefix: true)) { query.customer.append($0) }
        case .tag: return take(value.isEmpty ? nil : value) { query.tags.append($0) }
        case .queue:
            let queue =
                state.queue(QueueID(value))
                ?? Self.find(value, in: state.queues) { [$0.id.rawValue, $0.title] }
            return offer(queue?.id, &query.queues)
        case .status:
            let status: CaseStatus? = labelled { $0.word(for: $1 as CaseStatus) }
            return offer(status ?? Self.otherStatuses[value.lowercased()], &query.filter.statuses)
        case .priority:
            let priority: Priority? = labelled { $0.word(for: $1 as Priority) }
            return offer(priority, &query.filter.priorities)
        case .channel:
            let channel: CaseChannel? = labelled { $0.word(for: $1 as CaseChannel) }
            return offer(channel ?? CaseChannel(label: value), &query.channels)
        case .assignee:
            if offer(assignee(value), &query.assignees) { return true }
            let isNone = Self.find(value, in: Language.all) { t in
                [t("none", context: "search filter")]
            }
            return take(isNone) { _ in asksUnassigned = true }
        case .after, .before, .on:
            let zone = ZoneFiles.rules(named: state.settings.timeZone) ?? .utc
            // `7d` is the day a week ago, so the period of a saved view moves with the date.
            let daysAgo = value.hasSuffix("d") ? UInt16(value.dropLast()) : nil
            let past = daysAgo.map {
                CivilDay(number: max(0, zone.day(at: now).number - Int64($0)))
            }
            guard let day = past ?? CivilDay(value) else { return false }
            let times = zone.times(of: day)
            if filter != .before {
                let since = filter == .on ? times.lowerBound : times.upperBound
                query.createdSince = max(query.createdSince ?? since, since)
            }
            if filter != .after {
                let before = filter == .on ? times.upperBound : times.lowerBound
                query.createdBefore = min(query.createdBefore ?? before, before)
            }
            return true
        }
    }

    private func assignee(_ name: String) -> UserID? {
        let me = Self.find(name, in: [caller.id]) { _ in
            Language.all.map { t in t("me", context: "search filter") }
        }
        if let me { return me }
        if state.hasKnown(UserID(name)) { return UserID(name) }
        if name.lowercased() == UserID.assistant.rawValue.lowercased() { return .assistant }
        return Self.find(name, in: state.assignees) { [$0.id.rawValue, $0.title] }?.id
    }

    /// Returns the first value that has the typed name, ignoring letter case and accents.
    private static func find<Value>(
        _ typed: String,
        in values: [Value],
        names: (Value) -> [String]
    ) -> Value? {
        let wanted = TextFold.fold(Array(typed.utf8))
        return values.first { names($0).contains { TextFold.fold(Array($0.utf8)) == wanted } }
    }
}
