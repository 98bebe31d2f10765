/// Identifies a node. Ids are never reused: a node that lost its disk rejoins with a new id.
public struct NodeID: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The node number, starting at 1. In protocol messages, 0 means "no node".
    public let rawValue: UInt64

    /// Wraps a raw id.
    public init(rawValue: UInt64) { self.rawValue = rawValue }

    /// Wraps a raw id.
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }

    /// The placeholder that means "no node".
    public static let none = NodeID(0)

    /// Orders by number.
    public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }

    /// The number, in decimal.
    public var description: String { String(rawValue) }
}

/// Identifies a shard, one partition of the cases. A cluster has at most 1,024 shards, numbered
/// from 0.
public struct ShardID: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The shard number, in 0...1023.
    public let rawValue: UInt16

    /// Wraps a raw id.
    public init(rawValue: UInt16) { self.rawValue = rawValue }

    /// Wraps a raw id.
    public init(_ rawValue: UInt16) { self.rawValue = rawValue }

    /// The most shards a cluster can have: the shard's field in a case id has 10 bits.
    public static let countMax = 1024

    /// Orders by number.
    public static func < (left: ShardID, right: ShardID) -> Bool { left.rawValue < right.rawValue }

    /// The number, in decimal.
    public var description: String { String(rawValue) }
}

/// One replication group: 0 is the system group, shard `s` is group `s + 1`.
public struct GroupID: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// 0 for the system group, otherwise the shard's number plus one.
    public let rawValue: UInt32

    /// Wraps a raw id.
    public init(rawValue: UInt32) { self.rawValue = rawValue }

    /// The group of a shard.
    public init(shard: ShardID) { rawValue = UInt32(shard.rawValue) + 1 }

    /// The system group, which stores the members, the shard map, the directory, the settings and
    /// the nightly runs.
    public static let system = GroupID(rawValue: 0)

    /// The shard, or nil for the system group.
    public var shard: ShardID? { rawValue == 0 ? nil : ShardID(UInt16(rawValue - 1)) }

    /// Orders by number.
    public static func < (left: GroupID, right: GroupID) -> Bool { left.rawValue < right.rawValue }

    /// The group's name, such as `system` or `shard 7`.
    public var description: String { shard.map { "shard \($0)" } ?? "system" }
}

/// A Raft term.
public struct Term: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The term number, which is 0 before the first election.
    public let rawValue: UInt64

    /// Wraps a raw term.
    public init(rawValue: UInt64) { self.rawValue = rawValue }

    /// Wraps a raw term.
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }

    /// The term before the first election.
    public static let zero = Term(0)

    /// The term that follows.
    public var next: Term { Term(rawValue + 1) }

    /// Orders by number.
    public static func < (left: Term, right: Term) -> Bool { left.rawValue < right.rawValue }

    /// The number, in decimal.
    public var description: String { String(rawValue) }
}

/// The position of an entry in one group's log; the first entry is 1.
public struct LogIndex: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The index as a number. 0 is the position before the first entry.
    public let rawValue: UInt64

    /// Wraps a raw index.
    public init(rawValue: UInt64) { self.rawValue = rawValue }

    /// Wraps a raw index.
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }

    /// The position before the first entry.
    public static let zero = LogIndex(0)

    /// The index that follows.
    public var next: LogIndex { LogIndex(rawValue + 1) }

    /// The previous index, or 0 if this index is 0.
    public var previous: LogIndex { LogIndex(rawValue == 0 ? 0 : rawValue - 1) }

    /// Orders by number.
    public static func < (left: LogIndex, right: LogIndex) -> Bool {
        left.rawValue < right.rawValue
    }

    /// The number, in decimal.
    public var description: String { String(rawValue) }
}
