import CaseModel
import Primitives
import WordMatch

/// A case's row in the search index: its labels and its folded words, each between spaces.
struct IndexRow {
    var id: CaseID
    /// Empty if the case must have no row.
    var text: String

    init(id: CaseID, text: String) { (self.id, self.text) = (id, text) }

    init(_ record: CaseRecord, _ texts: [CaseText]) {
        var bytes: [UInt8] = []
        if !record.isErased {
            bytes += " \(IndexLabel.all(of: record).map(\.word).joined(separator: " ")) ".utf8
            for text in texts { bytes += SearchWords(text.text).bytes }
        }
        if bytes.count > CaseText.bytesMax {
            let end = bytes[..<CaseText.bytesMax].lastIndex(of: 0x20) ?? 0
            bytes.removeSubrange((end + 1)...)
        }
        self.init(id: record.id, text: String(decoding: bytes, as: UTF8.self))
    }
}

extension CaseID {
    /// The id without its shard. FTS5 stores the differences between row numbers, so each word of
    /// each case takes a byte less.
    var indexRow: Int64 { Int64(tick << 10 | sequence) }

    /// Returns nil if `indexRow` is no case's.
    init?(indexRow: Int64, in shard: ShardID) {
        guard (0..<1 << 50).contains(indexRow) else { return nil }
        self.init(tick: UInt64(indexRow >> 10), shard: shard, sequence: UInt64(indexRow & 1023))
    }
}

/// A fact about a case that is indexed like a word. Without labels, a common word in a small queue
/// would make a search read thousands of cases. They only select candidates; the record decides.
enum IndexLabel {
    case queue(QueueID)
    case team(TeamID)
    case assignee(UserID)
    case requester(UserID)
    case status(CaseStatus)
    case channel(CaseChannel)
    case priority(Priority)
    case tag(String)
    case field(key: String)
    /// Agents of other teams may be allowed to read the case.
    case elsewhere

    static func all(of record: CaseRecord) -> [IndexLabel] {
        var labels: [IndexLabel] = [
            .queue(record.queue), .team(record.team), .requester(record.requester.identity),
            .channel(record.channel),
        ]
        if let assignee = record.assignee { labels.append(.assignee(assignee)) }
        // Nearly all cases are archived and of normal priority, so those labels would select nothing.
        if record.status != .archived { labels.append(.status(record.status)) }
        if record.priority != .normal { labels.append(.priority(record.priority)) }
        if record.isShared || record.status == .escalated || record.status == .assigned {
            labels.append(.elsewhere)
        }
        return labels + record.tags.map(tag) + record.fields.map { .field(key: $0.name) }
    }

    /// An underscore, which no word of a text has, and 20 bits of the label's FNV-1a hash.
    var word: String {
        let name =
            switch self {
            case .queue(let queue): "q" + queue.rawValue
            case .team(let team): "t" + team.rawValue
            case .assignee(let assignee): "o" + assignee.rawValue
            case .requester(let requester): "r" + requester.rawValue
            case .status(let status): "s\(status.rawValue)"
            case .channel(let channel): "c\(channel.rawValue)"
            case .priority(let priority): "p\(priority.rawValue)"
            case .tag(let tag): "g" + tag
            case .field(let key): "f" + key
            case .elsewhere: "e"
            }
        let hash = TextFold.fold(Array(name.utf8)).reduce(UInt32(0x811C_9DC5)) {
            ($0 ^ UInt32($1)) &* 0x0100_0193
        }
        return "_" + String((hash >> 20 ^ hash) & 0xF_FFFF, radix: 32)
    }
}

extension TextQuery {
    /// The labels of every match: at least one of each group.
    var labels: [[IndexLabel]] {
        var groups: [[IndexLabel]] = [
            filter.queue.map { [.queue($0)] } ?? [], filter.team.map { [.team($0)] } ?? [],
            filter.assignee.map { [.assignee($0)] } ?? [], filter.tag.map { [.tag($0)] } ?? [],
            filter.requesters.map(IndexLabel.requester),
            filter.statuses.contains(.archived) ? [] : filter.statuses.map(IndexLabel.status),
            filter.priorities.contains(.normal) ? [] : filter.priorities.map(IndexLabel.priority),
            filter.channel.map { [.channel($0)] } ?? [],
        ]
        groups += [queues.map(IndexLabel.queue), channels.map(IndexLabel.channel)]
        if !unassignedIn.contains(.archived) {
            groups.append(assignees.map(IndexLabel.assignee) + unassignedIn.map(IndexLabel.status))
        }
        groups += tags.map { [.tag($0)] } + fields.map { [.field(key: $0.key)] }
        // As in `CaseSelection`, these must not exclude a case that `CaseMachine.maySee` allows.
        if let actor = filter.scope {
            let teams = actor.teams.map(IndexLabel.team)
            switch actor.role {
            case .agent: groups.append(teams + [.assignee(actor.id), .elsewhere])
            case .reviewer, .integration: groups.append(teams)
            case .aiAgent: groups.append(actor.queues.map(IndexLabel.queue))
            case .supervisor, .system, .intake, .admin, .requester: break
            }
        }
        return groups.filter { !$0.isEmpty }
    }
}
