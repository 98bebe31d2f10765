import CaseModel
import CaseStore
import Foundation
import Primitives
import ReplicaStore

/// Checks that every shard would reject commands from an outdated coordinator. It reads the shard
/// files of stopped nodes.
///
/// A shard stores the newest coordinator epoch that it has seen, and rejects older epochs. The
/// current coordinator contacts every shard in each nightly job. After a few such jobs, every
/// stored epoch must therefore be at least `term`.
struct FencingCheck: Sendable {
    /// The system group's Raft term after all faults were removed. Every shard must have seen this
    /// term, because the coordinator has since contacted every shard for the nightly job.
    let term: Term

    func violations(node: UInt64, epochs: [ShardID: Epoch]) -> [Violation] {
        epochs.sorted { $0.key.rawValue < $1.key.rawValue }.compactMap { shard, epoch in
            guard epoch.term < term else { return nil }
            return Violation(
                check: "coordinators are fenced",
                subject: "node \(node), shard \(shard)",
                message:
                    "it remembers the epoch \(epoch), and should remember one of term \(term) or later"
            )
        }
    }

    /// Reads the epochs out of a stopped node's files.
    static func epochs(
        dataDirectory: String,
        shards: Int
    ) throws -> [ShardID: Epoch] {
        var found: [ShardID: Epoch] = [:]
        for number in 0..<shards {
            let shard = ShardID(UInt16(number))
            let digits = String(number + 10_000).dropFirst()
            let location = StoreLocation(
                directory: dataDirectory + "/store",
                name: "shard-\(digits)"
            )
            // Not every node has every shard, and opening a missing store would create it.
            guard FileManager.default.fileExists(atPath: location.path) else { continue }
            found[shard] = try ShardStore(at: location, shard: shard).state.epoch
        }
        return found
    }
}
