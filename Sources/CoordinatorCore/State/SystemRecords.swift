import CaseModel
import ClusterPrimitives

/// The name of one row of the system group's store.
package struct SystemRecordKey: Hashable, Sendable {
    /// What the row is; the numbers are stored, never renumbered.
    package var kind: UInt8
    /// Which one, unique within its kind. Compared byte for byte.
    package var key: String

    package init(kind: UInt8, key: String) {
        self.kind = kind
        self.key = key
    }
}

/// One change of the store: writes a row, or deletes it.
package struct SystemMutation: Hashable, Sendable {
    /// Which row.
    package var key: SystemRecordKey
    /// Its value from now on; nil deletes it.
    package var value: [UInt8]?

    package init(key: SystemRecordKey, value: [UInt8]?) {
        self.key = key
        self.value = value
    }
}

/// The kinds of rows. The raw values are stored; never renumber.
enum RecordKind: UInt8 {
    case meta = 1
    case cluster = 2
    case member = 3
    case shard = 4
    case settings = 5
    case team = 6
    case queue = 7
    case principal = 8
    case presence = 9
    case token = 10
    case notice = 11
    case night = 12
    case result = 13
    case formerName = 14
    case reply = 15
    case change = 16
}

extension SystemRecord {
    var key: SystemRecordKey {
        switch self {
        case .meta: Self.key(.meta, "")
        case .cluster: Self.key(.cluster, "")
        case .member(let record): Self.key(.member, "\(record.member.id)")
        case .shard(let placement): Self.key(.shard, "\(placement.shard)")
        case .settings: Self.key(.settings, "")
        case .team(let team): Self.key(.team, team.id.rawValue)
        case .queue(let queue): Self.key(.queue, queue.id.rawValue)
        case .principal(let entry): Self.key(.principal, entry.id.rawValue)
        case .presence(let record): Self.key(.presence, record.principal.rawValue)
        case .token(let token): Self.key(.token, token.id)
        case .notice(let notice): Self.key(.notice, notice.principal.rawValue)
        case .night(let night): Self.key(.night, "\(night.number)")
        case .result(let result): Self.key(.result, "\(result.digest)")
        case .formerName(let id): Self.key(.formerName, id.rawValue)
        case .reply(let reply): Self.key(.reply, reply.name)
        case .change(let change): Self.changeKey(change.number)
        }
    }

    static func key(_ kind: RecordKind, _ key: String) -> SystemRecordKey {
        SystemRecordKey(kind: kind.rawValue, key: key)
    }

    /// Sorted as the numbers are.
    static func changeKey(_ number: UInt64) -> SystemRecordKey {
        let digits = "\(number)"
        return key(.change, String(repeating: "0", count: 20 - digits.utf8.count) + digits)
    }

    /// Reads a row; its key must be the one that its content has.
    init(key: SystemRecordKey, value: [UInt8]) throws(DecodingFault) {
        try self.init(decoding: value)
        guard self.key.kind == key.kind, TextKey(self.key.key) == TextKey(key.key) else {
            throw DecodingFault(
                offset: 0,
                reason: "a row of kind \(key.kind) under another row's key"
            )
        }
    }
}

extension SystemState {
    /// The version that the cluster follows.
    package var clusterVersion: ClusterVersion { cluster?.version ?? .first }

    /// The same from stored rows, of which a newer program may have written some that this one can't read.
    package static func clusterVersion(
        in records: [(SystemRecordKey, [UInt8])]
    ) throws(DecodingFault) -> ClusterVersion {
        guard let row = records.first(where: { $0.0.kind == RecordKind.cluster.rawValue }),
            case .cluster(let identity) = try SystemRecord(decoding: row.1, unknownFields: .skip)
        else { return .first }
        return identity.version
    }
}
