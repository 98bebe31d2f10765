import Primitives
import RaftCore

/// Receives nil once the store may be read, or otherwise the failure.
package typealias ReadReply = @Sendable (ReplicaFailure?) -> Void
/// Tries to serve a read from a memory that has all entries through the index. If it returns true,
/// the read is done and gets no `ReadReply`.
package typealias MemoryRead = @Sendable (LogIndex) -> Bool
/// Receives the read index for a linearizable read.
package typealias IndexReply = @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
/// Receives the membership that results from a change.
package typealias ChangeReply = @Sendable (Result<Configuration, ReplicaFailure>) -> Void

/// The caller that waits for a proposal or a read.
///
/// It is not generic, because the compiler does not specialise `package` types across modules, and
/// the driver would look its layout up for every entry.
package enum Ticket: Sendable {
    /// `stamp` is the time in the command's entry. `at` is the monotonic time of the proposal, in
    /// nanoseconds.
    case command(any PendingCommand, stamp: Timestamp, at: UInt64)
    case read(ReadReply, MemoryRead? = nil)
    case readIndex(IndexReply)
    case change(ChangeReply)
}

/// A command of any state machine, and its caller.
package protocol PendingCommand: AnyObject, Sendable {
    func fail(_ failure: ReplicaFailure)
}
