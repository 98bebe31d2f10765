import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore

/// The state that a replica applies its entries to. All calls except `encode`, `applyInMemory` and
/// the read-only properties run on the store's serial queue.
package protocol StateMachine: AnyObject, Sendable {
    associatedtype Command: Sendable
    associatedtype Answer: Sendable

    /// The index and term of the last applied entry. At startup they come from the store.
    var applied: SnapshotID { get }
    /// The latest timestamp applied. New commands are stamped with this time or a later one.
    var time: Timestamp { get }
    /// The index of the last entry that erased data from the store. Earlier log entries may still
    /// contain that data, so the log must be compacted up to this index.
    var erasedIndex: LogIndex { get }
    /// The index of the last entry that a node must know at startup, before it can apply its log,
    /// or that has freed much space. A checkpoint follows such an entry at once.
    var urgentIndex: LogIndex { get }
    /// The machine's file, for taking and installing snapshots. Nil if the machine does not support
    /// snapshots.
    var file: (any MachineFile)? { get }

    /// Encodes the command and its timestamp for the log. Runs on the replica's event loop.
    func encode(_ command: Command, at: Timestamp) -> [UInt8]

    /// Applies the entries and stores the applied index and the membership with them. Returns one
    /// result per entry, which is nil for a leader's empty entry and for a membership change.
    ///
    /// Readers might not see the changes before `commit`. If `apply` or `commit` fails, all changes
    /// since the last commit are rolled back. Any error other than a full disk stops the node,
    /// because no later entry may be applied.
    func apply(_ entries: [LogEntry]) throws -> [Answer?]

    /// Applies the leading proposals that need no I/O, as `apply` would, and returns their results.
    /// Runs on the replica's event loop: never during `apply`, but perhaps during `commit`.
    func applyInMemory(_ proposals: [Proposal<Command>]) throws -> [Answer?]

    /// Atomically makes the entries that were applied before this call visible to readers.
    func commit() throws

    /// Whether a listener is waiting for every change. If so, commits should not be deferred.
    var isCommitWanted: Bool { get }

    /// Makes the applied entries durable in the store itself. Runs on the checkpoint thread,
    /// concurrently with `apply`.
    func checkpoint() throws -> MachineCheckpoint
}

extension StateMachine {
    package var erasedIndex: LogIndex { .zero }
    package var urgentIndex: LogIndex { .zero }

    package func applyInMemory(_ proposals: [Proposal<Command>]) throws -> [Answer?] { [] }
}

/// A committed entry that this replica proposed, with the command and time that its payload encodes.
package struct Proposal<Command> {
    package let entry: LogEntry
    package let command: Command
    package let at: Timestamp
}

/// The result of a checkpoint.
package struct MachineCheckpoint: Sendable {
    /// The index up to which the store is now durable. Nil if no new durable index is known.
    package var durable: LogIndex?
    /// True if the checkpoint must be repeated, because readers blocked it or the store's
    /// write-ahead log still contains erased text.
    var isUnfinished = false

    package init(durable: LogIndex? = nil, isUnfinished: Bool = false) {
        self.durable = durable
        self.isUnfinished = isUnfinished
    }
}

/// A state machine's file.
package protocol MachineFile: Sendable {
    /// The installer that replaces this file with a snapshot.
    var installer: SnapshotInstaller { get }

    /// The last entry applied to the file.
    var applied: SnapshotID { get }

    /// The encoded membership, which is stored with the applied index. Empty before the first
    /// membership change.
    var membership: [UInt8] { get }

    /// Returns a checksum of all rows that must be identical on every replica.
    func replicaChecksum() throws(StoreError) -> SHA256Digest

    /// Writes a consistent snapshot of the file to `destination`, where no file may exist yet. Runs on
    /// the snapshot thread, concurrently with `apply`.
    func copy(to destination: StoreLocation) throws -> SnapshotInfo

    /// Closes the file permanently. No other thread may still be using it.
    func close() throws

    /// Closes the file, calls `swap` to replace it, and opens the new file. Runs on the store's
    /// serial queue. Waits for running reads, which have a time limit.
    func replace(_ swap: () throws -> Void) throws
}

extension Configuration {
    /// Decodes a stored membership. Returns nil if `bytes` is empty.
    /// - Throws: `ProtoDecodingError` if the store is corrupt.
    package init?(stored bytes: [UInt8]) throws(ProtoDecodingError) {
        guard !bytes.isEmpty else { return nil }
        try self.init(decoding: bytes)
    }
}
