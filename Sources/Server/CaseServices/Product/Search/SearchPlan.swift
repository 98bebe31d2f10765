import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import CaseStore
import Primitives
import Translations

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

    private(set) var query: TextQuery
    /// The words outside quotes and filters, as typed.
    private(set) var words = ""
    private(set) var unknownFilters: [String] = []
    private var hasPhrase = false

    private let caller: Actor
    private let state: SystemState

    init(_ text: String, for caller: Actor, in state: SystemState) {
        (self.caller, self.state) = (caller, state)
        query = TextQuery(filter: CaseQuery(scope: caller))
        var loose: [String] = []
        for part in SearchSyntax.parts(of: text) {
            if let key = part.key, addFilter(key, part) { continue }
            guard part.isQuoted else {
                loose.append(part.key.map { "\($0):\(part.value)" } ?? part.value)
                continue
            }
            if let key = part.key { loose.append(key) }
            guard let phrase = SearchTerm(phrase: part.value) else { continue }
            query.terms.append(phrase)
            hasPhrase = true
        }
        words = loose.joined(separator: " ")
        query.terms += SearchTerm.terms(in: words, endsInPrefix: true)
        query.terms = Array(query.terms.prefix(TextQuery.termsMax))
    }

    /// False if the query has nothing that an index knows, such as only punctuation.
    var asksIndex: Bool {
        !query.terms.isEmpty
            || words.isEmpty && query != TextQuery(filter: CaseQuery(scope: caller))
    }

    /// The words that may also be parts of a title, name or number. A phrase asks for whole words.
    var parts: CaseWords? { words.isEmpty || hasPhrase ? nil : CaseWords(words) }

    /// Returns false if the pair is no filter.
    private mutating func addFilter(_ key: String, _ part: SearchSyntax.Part) -> Bool {
        let fields = state.all(CustomFieldRecord.self)
        // `casectl case list` calls the assignee the owner.
        let filter =
            key == "owner"
            ? .assignee
            : Self.find(key, in: Filter.allCases) { filter in
                Language.all.map(filter.name)
            }
        // A field's own name comes first, because a new language must not take it away.
        let named = Self.find(key, in: fields) { [$0.name] }
        let isAdded: Bool
        if let field = named ?? (filter == nil ? Self.find(key, in: fields) { [$0.title] } : nil) {
            let term = SearchTerm(phrase: field.definition.value(from: part.value) ?? part.value)
            if let term { query.fields.append(FieldTerm(key: field.name, value: term)) }
            isAdded = term != nil
        } else if let filter {
            isAdded = add(filter, part.value)
        } else {
            return false
        }
        if !isAdded { unknownFilters.append("\(key):\(part.value)") }
        return isAdded
    }

    /// Returns false if the value is unknown. Several statuses or priorities are alternatives; of
    /// several queues, channels or assignees the last counts.
    private mutating func add(_ filter: Filter, _ value: String) -> Bool {
        func take<Value>(_ found: Value?, _ body: (Value) -> Void) -> Bool {
            found.map(body) != nil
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
            return take(queue) { query.filter.queue = $0.id }
        case .status:
            let status: CaseStatus? = labelled { $0.word(for: $1 as CaseStatus) }
            return take(status) { query.filter.statuses.append($0) }
        case .priority:
            let priority: Priority? = labelled { $0.word(for: $1 as Priority) }
            return take(priority) { query.filter.priorities.append($0) }
        case .channel:
            let channel: CaseChannel? = labelled { $0.word(for: $1 as CaseChannel) }
            return take(channel) { query.filter.channel = $0 }
        case .assignee: return take(assignee(value)) { query.filter.owner = $0 }
        case .after, .before, .on:
            guard let day = CivilDay(value) else { return false }
            let times = (ZoneFiles.rules(named: state.settings.zone) ?? .utc).times(of: day)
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

    private func assignee(_ name: String) -> PrincipalID? {
        let me = Self.find(name, in: [caller.id]) { _ in
            Language.all.map { $0("me", context: "search filter") }
        }
        if let me { return me }
        if state.hasKnown(PrincipalID(name)) { return PrincipalID(name) }
        return Self.find(name, in: state.owners) { [$0.id.rawValue, $0.title] }?.id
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
