import Primitives

/// A set of up to 1,024 shards, stored as a bitmap.
package struct ShardSet: Hashable, Sendable {
    /// The bitmap. It never ends in a zero byte, so each set has exactly one encoding.
    private var bits: [UInt8] = []

    package init() {}

    package func contains(_ shard: ShardID) -> Bool {
        let byte = Int(shard.rawValue / 8)
        return byte < bits.count && bits[byte] & 1 << (shard.rawValue % 8) != 0
    }

    /// Inserts a shard.
    /// - Precondition: the shard's number is below 1,024.
    package mutating func insert(_ shard: ShardID) {
        precondition(Int(shard.rawValue) < ShardID.countMax)
        let byte = Int(shard.rawValue / 8)
        while bits.count <= byte { bits.append(0) }
        bits[byte] |= 1 << (shard.rawValue % 8)
        assert(contains(shard))
    }

    package var count: Int { bits.reduce(0) { $0 + $1.nonzeroBitCount } }

    /// Returns the shards in `0..<shardCount` that are not in the set, in ascending order.
    package func missing(of shardCount: Int) -> [ShardID] {
        (0..<shardCount).map { ShardID(UInt16($0)) }.filter { !contains($0) }
    }
}

extension ShardSet: ProtoWrapper {
    package var rawValue: [UInt8] { bits }

    package init?(rawValue: [UInt8]) {
        guard rawValue.count <= ShardID.countMax / 8, rawValue.last != 0 else { return nil }
        bits = rawValue
    }
}
