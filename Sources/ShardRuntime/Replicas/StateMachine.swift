import CaseStore
import ClusterPrimitives
import RaftCore
import ReplicaDriver

/// What a replica applies its entries to. Every call but `encode` and the views runs on the replica's store lane.
package protocol StateMachine: Sendable {
    associatedtype Command: Sendable
    associatedtype Answer: Sendable

    /// The last applied entry, and its term: what the store holds when the node starts.
    var applied: SnapshotID { get }
    /// The highest time that was applied. Stamps start there.
    var time: Timestamp { get }
    /// The last entry that took something erased out of the store: the log has to let go of all up to there.
    var erasedIndex: LogIndex { get }
    /// Its file, where it can be copied and replaced; nil for one that can't.
    var file: (any MachineFile)? { get }

    /// The command with its stamp, as the log carries it. On the replica's event loop.
    func encode(_ command: Command, at: Timestamp) -> [UInt8]

    /// Applies, the applied index and the membership with it, and answers for each entry; nil for a leader's empty
    /// one and for a change of the membership. Readers may not see it before `commit`: until then a failure of
    /// either undoes everything since the last one.
    /// An error other than a full disk stops the node: nothing after it may be applied.
    func apply(_ entries: [Entry]) throws -> [Answer?]

    /// Lets readers see everything that was applied, all of it or nothing.
    func commit() throws

    /// Whether somebody waits for every change, so that nothing should be put off.
    var isCommitWanted: Bool { get }

    /// Makes what was applied durable in the store itself. On the checkpoint thread, beside `apply`.
    func checkpoint() throws -> MachineCheckpoint
}

extension StateMachine {
    package var erasedIndex: LogIndex { .zero }
}

/// How a checkpoint ended.
package struct MachineCheckpoint: Sendable {
    /// What is durable in the store now; nil if nothing new can be said.
    package var durable: LogIndex?
    /// Something is left to do: readers were in the way, or erased text still stands in the store's own log.
    var isUnfinished = false

    package init(durable: LogIndex? = nil, isUnfinished: Bool = false) {
        self.durable = durable
        self.isUnfinished = isUnfinished
    }
}

/// A state machine's file.
package protocol MachineFile: Sendable {
    /// What puts another file in its place.
    var installer: SnapshotInstaller { get }

    /// The last entry that it has applied.
    var applied: SnapshotID { get }

    /// The membership that it keeps with the applied index, encoded; empty before the first change.
    var membership: [UInt8] { get }

    /// The checksum over all rows that replicas must share.
    func replicaChecksum() throws(StoreError) -> SHA256Digest

    /// Copies it, as one snapshot, to a place where there is none. Beside `apply`, on the snapshot thread.
    func copy(to place: StoreLocation) throws -> SnapshotInfo

    /// Closes it for good. Nothing of it is under way on any lane.
    func close() throws

    /// Closes it, lets `swap` put another in its place, and opens that. On the store's lane. Reads that run
    /// are waited for; they have a maximum age.
    func replace(_ swap: () throws -> Void) throws
}

extension Configuration {
    /// What a store keeps of a membership; nil for nothing.
    /// - Throws: `DecodingFault`: the store is damaged.
    package init?(stored bytes: [UInt8]) throws(DecodingFault) {
        guard !bytes.isEmpty else { return nil }
        try self.init(decoding: bytes)
    }
}
