import CaseModel
import CaseStore
import Primitives
import ReplicaStore
import Synchronization

/// The part of a drill that reads each object which a restored shard names. It changes nothing.
package final class ObjectCheck: Sendable {
    package typealias UseCheck = @Sendable (StoredObject, ShardID) throws -> Bool

    private let bucket: Result<FileBucket?, any Error>
    private let isInUse: UseCheck
    private let count = Atomic<UInt64>(0)

    /// The number of objects that have matched their digests.
    package var verified: UInt64 { count.load(ordering: .relaxed) }

    /// `isInUse` is called for each missing or damaged object, which may have been erased since the
    /// backup's last entry. It asks the live shard, and may block.
    package init(bucket: Result<FileBucket?, any Error>, isInUse: @escaping UseCheck) {
        (self.bucket, self.isInUse) = (bucket, isInUse)
    }

    /// Adds lost objects to `findings`. So it does with an outage, because the rest of the backup
    /// can be checked without the bucket.
    func run(on store: ShardStore, of shard: ShardID, _ findings: Findings) throws {
        var last: [UInt8] = []
        while true {
            let page = try store.read { reader throws(StoreError) in try reader.objects(after: last)
            }
            guard let end = page.last else { return }
            last = end.name
            let faults: [String?]
            do {
                faults = try page.map(threads: BackupLimits.fetchesMax) { [self] in
                    try fault(of: $0, in: shard)
                }
            } catch {
                let words = "the object storage could not be checked: \(error)"
                return findings.add(Damage(words), of: "object storage")
            }
            for case (let object, let fault?) in zip(page, faults) {
                let file = try store.read { reader throws(StoreError) in
                    try reader.describe(object.part)
                }
                let path = object.path(in: shard)
                findings.add(
                    Damage("\(file) is \(fault) in the object storage (\(path))"),
                    of: path
                )
            }
        }
    }

    private func fault(of object: StoredObject, in shard: ShardID) throws -> String? {
        // A bucket that was set after the drill began is left to the next one.
        guard let bucket = try bucket.get() else { return nil }
        let isIntact: Bool?
        do {
            isIntact = try bucket.get(object.path(in: shard), size: object.size).map(object.matches)
        } catch is Damage {
            isIntact = false
        }
        if isIntact == true {
            count.add(1, ordering: .relaxed)
            return nil
        }
        guard try isInUse(object, shard) else { return nil }
        return isIntact == nil ? "missing" : "damaged"
    }
}
