import CaseModel
import Primitives

/// The key of a row in the system group's store.
package struct SystemRecordKey: Hashable, Sendable {
    /// The row's field number in `SystemRecord`. The numbers are persisted and must never change.
    package var kind: UInt8
    /// The row's name, unique within its kind. Compared byte for byte.
    package var key: String

    /// The kinds of rows that the in-memory state leaves out. They are read when they are needed.
    package static let kindsOnDisk = [RecordKind.change, .articleVersion].map(\.rawValue)

    package init(kind: UInt8, key: String) {
        self.kind = kind
        self.key = key
    }
}

/// One change of the store: writes a row, or deletes it.
package struct SystemMutation: Hashable, Sendable {
    package var key: SystemRecordKey
    /// The row's new value, or nil to delete the row.
    package var value: [UInt8]?

    package init(key: SystemRecordKey, value: [UInt8]?) {
        self.key = key
        self.value = value
    }
}

/// The kinds of rows, except those of a ``DirectoryItem``, whose `DirectoryKind.subject` has the
/// number. Each is the row's field number in `SystemRecord`. They are stored; never renumber.
enum RecordKind: UInt8 {
    case meta = 1
    case cluster = 2
    case member = 3
    case shard = 4
    case settings = 5
    case presence = 9
    case token = 10
    case notice = 11
    case night = 12
    case result = 13
    case formerName = 14
    case change = 16
    case backup = 19
    case restoration = 20
    case storage = 24
    case tokenKey = 52
    case endedSessions = 53
    case verification = 75
    case triggerProgress = 155
    case articleVersion = 161
    case notificationMark = 240
}

extension SystemRecord {
    var key: SystemRecordKey {
        switch self {
        case .meta: Self.key(.meta, "")
        case .cluster: Self.key(.cluster, "")
        case .member(let record): Self.key(.member, "\(record.member.id)")
        case .shard(let placement): Self.key(.shard, "\(placement.shard)")
        case .settings: Self.key(.settings, "")
        case .backup: Self.key(.backup, "")
        case .restoration: Self.key(.restoration, "")
        case .storage: Self.key(.storage, "")
        case .tokenKey: Self.key(.tokenKey, "")
        case .endedSessions(let row): Self.key(.endedSessions, "\(row.customer)")
        case .verification: Self.key(.verification, "")
        case .triggerProgress: Self.key(.triggerProgress, "")
        case .presence(let record): Self.key(.presence, record.user.rawValue)
        case .notificationMark(let mark): Self.key(.notificationMark, mark.user.rawValue)
        case .token(let token): Self.key(.token, token.id)
        case .notice(let notice): Self.key(.notice, notice.user.rawValue)
        case .night(let night): Self.key(.night, "\(night.number)")
        case .result(let result): Self.key(.result, "\(result.digest)")
        case .formerName(let id): Self.key(.formerName, id.rawValue)
        case .change(let change): Self.changeKey(change.number)
        case .articleVersion(let article): ArticleRecord.key(of: article.name, article.version)
        default: Self.key(of: requiredItem)
        }
    }

    private static func key<Item: DirectoryItem>(of item: Item) -> SystemRecordKey {
        SystemRecordKey(kind: Item.directoryKind.subject.rawValue, key: item.name)
    }

    static func key(_ kind: RecordKind, _ key: String) -> SystemRecordKey {
        SystemRecordKey(kind: kind.rawValue, key: key)
    }

    /// Returns a change's key. It is zero-padded so that keys sort in numeric order.
    static func changeKey(_ number: UInt64) -> SystemRecordKey {
        let digits = "\(number)"
        return key(.change, String(repeating: "0", count: 20 - digits.utf8.count) + digits)
    }

    /// Decodes a row. Throws if `key` does not match the row's content.
    init(key: SystemRecordKey, value: [UInt8]) throws(ProtoDecodingError) {
        try self.init(decoding: value)
        guard self.key.kind == key.kind, TextKey(self.key.key) == TextKey(key.key) else {
            throw ProtoDecodingError(
                offset: 0,
                reason: "a row of kind \(key.kind) under another row's key"
            )
        }
    }
}

extension SystemState {
    /// The cluster's active version.
    package var clusterVersion: ClusterVersion { cluster?.version ?? .first }

    /// Reads the cluster version from stored rows. Works even if a newer program wrote rows that
    /// this program can't decode.
    package static func clusterVersion(
        in records: [(SystemRecordKey, [UInt8])]
    ) throws(ProtoDecodingError) -> ClusterVersion {
        guard let row = records.first(where: { $0.0.kind == RecordKind.cluster.rawValue }),
            case .cluster(let identity) = try SystemRecord(decoding: row.1, from: .response)
        else { return .first }
        return identity.version
    }
}
