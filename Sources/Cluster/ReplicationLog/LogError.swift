import Glibc
import Primitives

/// The file system operation that failed.
package enum LogOperation: String, Hashable, Sendable {
    /// Creating, opening or locking a file, or creating a directory.
    case open
    /// Reading a file, its size, or a directory.
    case read
    case write
    /// Syncing a file's contents to disk.
    case synchronize
    /// Syncing a directory's entries to disk.
    case synchronizeDirectory
    /// Reserving space.
    case preallocate
    case rename
    case remove
}

/// An error from the log. Each case documents how the caller should react.
package enum LogError: Error, Hashable, Sendable {
    /// Durable data is damaged or missing. Never restart the node with this log, because it has
    /// lost acknowledged writes. The node must rejoin under a new node ID.
    case corrupted(file: String, offset: UInt64, reason: String)
    /// The disk is full, and the call had no effect. The log can still be read and compacted. Retry
    /// after compacting.
    case diskFull(file: String)
    /// A system call failed. If this happened during a write, the log stops permanently.
    case io(LogOperation, errno: Int32, file: String)
    /// A newer version of the program wrote this log. Run that version instead.
    case newerFormat(file: String, version: UInt32, known: UInt32)
    /// The file is not a log, or it belongs to another cluster or node. Check the directory path.
    case foreign(file: String, reason: String)
    /// Another process has this log open.
    case locked(file: String)
    /// `LogOpening.existing` found no log. The disk was wiped, or the path is wrong.
    case missing(directory: String)
    /// An earlier error stopped the log; the page cache can't be trusted. Restart the process.
    indirect case poisoned(by: LogError)
    /// The log was used after `close`. This is a bug in the caller.
    case closed(directory: String)
    /// A record exceeds `LogConfiguration.recordBytesMax`. The call had no effect.
    case recordTooLarge(group: GroupID, bytes: Int, max: Int)
    /// A write violates the log's rules, which is a bug in the caller. Earlier writes in the same
    /// call stay buffered.
    case invalidWrite(group: GroupID, reason: String)
    /// The requested entry is compacted or has not been appended yet.
    case unavailable(group: GroupID, index: LogIndex, first: LogIndex, last: LogIndex)
    /// The `LogConfiguration` is invalid.
    case invalidConfiguration(reason: String)

    /// Whether this error forbids further writes, because the state on disk is no longer known.
    var stopsTheLog: Bool {
        switch self {
        case .corrupted, .io, .poisoned, .closed: true
        case .diskFull, .newerFormat, .foreign, .locked, .missing, .recordTooLarge, .invalidWrite,
            .unavailable, .invalidConfiguration:
            false
        }
    }
}

extension LogError: CustomStringConvertible {
    /// A message that tells the operator what happened, where, and what to do.
    package var description: String {
        switch self {
        case .corrupted(let file, let offset, let reason):
            "\(file) is damaged at offset \(offset): \(reason). Nothing was cut away. The node must not "
                + "start with this log again: move its data directory aside, and it joins as a new node"
        case .diskFull(let file): "\(file): no space is left on the disk"
        case .io(let operation, let number, let file):
            "\(file): \(operation) failed: \(String(cString: strerror(number)))"
        case .newerFormat(let file, let version, let known):
            "\(file) has log format \(version), this program knows \(known): run a newer casenode"
        case .foreign(let file, let reason): "\(file) is not this node's log: \(reason)"
        case .locked(let file): "\(file): another process has this log open"
        case .missing(let directory):
            "the log in \(directory) is missing, and this node had one. It must not start without what it "
                + "promised: move its data directory aside, and it joins as a new node"
        case .poisoned(let error): "the log was stopped by an earlier failure: \(error)"
        case .closed(let directory): "\(directory): the log is closed"
        case .recordTooLarge(let group, let bytes, let max):
            "\(group): a record of \(bytes) bytes, the log takes \(max)"
        case .invalidWrite(let group, let reason): "\(group): \(reason)"
        case .unavailable(let group, let index, let first, let last):
            "\(group): entry \(index) is not in the log, which has \(first) to \(last)"
        case .invalidConfiguration(let reason): reason
        }
    }
}
