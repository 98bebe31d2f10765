import CaseAPI
import CaseModel
import CaseStore
import Primitives

/// Derives the old values from the history. Nothing is stored for them, so an erasure or a
/// redaction has no further place to reach.
extension PreviousValues {
    /// The values that one change of a case replaced. `events` are the change's own.
    init(
        before item: FeedItem,
        _ events: [CaseEvent],
        of record: CaseRecord,
        in shard: ShardReader
    ) throws {
        self.init()
        if let old = item.before {
            let new = item.after
            if old.status != new.status { set("status", \.status, old.status) }
            if old.assignee != new.assignee {
                set("assignee", \.assignee, old.assignee?.rawValue ?? "")
            }
            if old.queue != new.queue { set("queue", \.queue, old.queue.rawValue) }
            if old.team != new.team { set("team", \.team, old.team.rawValue) }
            if old.priority != new.priority { set("priority", \.priority, old.priority) }
        }
        var changesTags = false
        // A macro may set a value twice, and the first event has the old one.
        for event in events.reversed() {
            switch event {
            case .fieldChanged(FieldName.title, let old, _) where old.isEmpty:
                // The customer may read this event, so it leaves an internal title out.
                if let title = try shard.title(of: record.id, before: item.firstEntry) {
                    set("title", \.title, title)
                }
            case .fieldChanged(let name, let old, _): set(field: name, old)
            case .tagChanged: changesTags = true
            default: break
            }
        }
        guard changesTags,
            let later = try shard.events(
                of: record.id,
                numbered: item.firstEntry..<record.entryCount + 1
            )
        else { return }
        var old = record.tags
        for case .tagChanged(let tag, let added) in later.reversed() {
            old.removeAll { $0.hasSameBytes(as: tag) }
            if !added { old.append(tag) }
        }
        set("tags", \.tags, old.sorted { $0.precedesByBytes($1) })
    }

    /// The values that the change to `version` replaced, as far as the profile's history has them.
    init(before version: UInt64, of profile: ProfileRecord) {
        self.init()
        var old = Set(profile.identities.map(\.rawValue))
        var changesIdentities = false
        for line in profile.history.reversed() where line.version >= version {
            let isOwn = line.version == version
            switch line.field {
            case "identity", "merge":
                old.remove(line.to)
                old.insert(line.from)
                changesIdentities = changesIdentities || isOwn
            case "name" where isOwn: set("name", \.name, line.from)
            case "company" where isOwn: set("company", \.company, line.from)
            case "language" where isOwn: set("language", \.language, line.from)
            case "external_id" where isOwn: set("external_id", \.externalID, line.from)
            default: break
            }
        }
        guard changesIdentities else { return }
        set("identities", \.identities, old.subtracting(["", ProfileEvent.erased]).sorted())
    }

    private mutating func set(field name: String, _ old: String) {
        switch name {
        case FieldName.title: set("title", \.title, old)
        case FieldName.externalID: set("external_id", \.externalID, old)
        case FieldName.requester: set("requester.identity", \.requester.identity, old)
        case FieldName.requesterName: set("requester.name", \.requester.name, old)
        case FieldName.requesterEmail: set("requester.email", \.requester.email, old)
        case FieldName.requesterPhone: set("requester.phone", \.requester.phone, old)
        case _ where name.hasPrefix(FieldName.customPrefix):
            let custom = String(name.dropFirst(FieldName.customPrefix.count))
            let others = fields.filter { !$0.name.hasSameBytes(as: custom) }
            set("fields", \.fields, [NamedValue(custom, old)] + others)
        default: break
        }
    }

    private mutating func set<Value>(
        _ key: String,
        _ path: WritableKeyPath<PreviousValues, Value>,
        _ value: Value
    ) {
        self[keyPath: path] = value
        if !keys.contains(key) { keys.append(key) }
    }
}

extension ShardReader {
    /// The most entries that one event's old values are looked for in.
    private static let walkedEntriesMax = 2_000

    /// Returns the events of a case's entries with these numbers. Nil if they are too many.
    func events(of id: CaseID, numbered numbers: Range<UInt64>) throws -> [CaseEvent]? {
        guard numbers.count <= Self.walkedEntriesMax else { return nil }
        var (found, next) = ([CaseEvent](), numbers.lowerBound)
        while next < numbers.upperBound {
            let limit = Int(numbers.upperBound - next)
            let page = try entries(of: id, after: next - 1, limit: limit, includeStaff: true)
            guard let last = page.last else { break }
            found += page.filter { numbers.contains($0.number) }.map(\.event)
            next = last.number + 1
        }
        return found
    }

    fileprivate func title(of id: CaseID, before entry: UInt64) throws -> String? {
        for event in (try events(of: id, numbered: 1..<entry) ?? []).reversed() {
            if case .fieldChanged(FieldName.title, _, let title) = event { return title }
            if case .created(let new) = event { return new.title }
        }
        return nil
    }
}
