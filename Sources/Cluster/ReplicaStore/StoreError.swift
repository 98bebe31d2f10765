import GRDB
import GRDBSQLite
import Primitives

/// A failure of a store operation. Each enum case documents what the caller should do.
///
/// These errors concern only this replica's file. A refusal by a business rule is not an error but
/// a result, and is the same on every replica. Errors never contain stored content, tokens or keys.
package enum StoreError: Error, Equatable, Sendable {
    /// The file is not a store of the expected kind. Point the node at its own data directory.
    case foreignFile(path: String)
    /// The file belongs to another shard. Point the node at its own data directory.
    case wrongShard(expected: ShardID, found: ShardID)
    /// Another version of the program wrote the file. Run that version; this version must not
    /// modify the file.
    case otherFormat(found: Int, known: Int)
    /// The cluster uses a version that this program does not support. Stop the node and upgrade it.
    case newerVersion(found: ClusterVersion, known: ClusterVersion)
    /// The log carries a command that this program doesn't know. Stop the replica; start a newer program.
    case undecodableCommand(index: LogIndex, error: ProtoDecodingError)
    /// The caller skipped log entries, which is a bug. Stop the replica.
    case gap(expected: LogIndex, got: LogIndex)
    /// The disk is full and the transaction was rolled back. Free some space, then apply the batch
    /// again.
    case diskFull
    /// A read or write failed. The store accepts no more writes. Stop the node.
    case inputOutput(code: Int32, message: String)
    /// The file's contents are inconsistent. Stop the replica and restore it from another replica.
    case corrupt(detail: String)
    /// Another connection held a lock for longer than the configured wait. Try again later.
    case busy
    /// The read exceeded its timeout. Request a smaller page.
    case readerTooOld
    /// The store has stopped because of an earlier error. Stop the node, and see that error for the
    /// cause.
    case stopped
    /// SQLite returned an unexpected error, which indicates a bug in this program.
    case sqlite(code: Int32, message: String)

    /// Throws `.newerVersion` if `version` is newer than `known`.
    package static func require(_ version: ClusterVersion, known: ClusterVersion) throws(StoreError)
    {
        guard version <= known else { throw .newerVersion(found: version, known: known) }
    }

    /// True if the state on disk is uncertain after this error, so the store must not be written
    /// again.
    var isFatal: Bool {
        switch self {
        case .inputOutput, .corrupt, .undecodableCommand, .newerVersion, .gap, .sqlite: true
        default: false
        }
    }

    /// The value of `SQLITE_IOERR_NOMEM`. Swift can't import it because it is a compound macro.
    private static let outOfMemory = SQLITE_IOERR | 12 << 8

    /// True if the file is unreadable or corrupt. Running out of descriptors or memory does not
    /// count, because that may be temporary.
    package var isDamage: Bool {
        switch self {
        case .corrupt: true
        case .inputOutput(let code, _): code & 0xFF == SQLITE_IOERR && code != Self.outOfMemory
        default: false
        }
    }

    /// Creates the error from SQLite's extended result code.
    package init(code: Int32, message: String) {
        switch code & 0xFF {
        case SQLITE_FULL: self = .diskFull
        case SQLITE_BUSY, SQLITE_LOCKED: self = .busy
        case SQLITE_INTERRUPT: self = .readerTooOld
        case SQLITE_NOTADB: self = .foreignFile(path: "")
        case SQLITE_CORRUPT: self = .corrupt(detail: message)
        case SQLITE_IOERR, SQLITE_CANTOPEN, SQLITE_READONLY, SQLITE_PERM, SQLITE_NOMEM:
            self = .inputOutput(code: code, message: message)
        default: self = .sqlite(code: code, message: message)
        }
    }
}

extension StoreError: CustomStringConvertible {
    /// Tells the operator what happened and what to do.
    package var description: String {
        switch self {
        case .foreignFile(let path): "\(path) is not this kind of case store"
        case .wrongShard(let expected, let found):
            "the file holds shard \(found), not shard \(expected)"
        case .otherFormat(let found, let known):
            "the file has format \(found); this program knows \(known)"
        case .newerVersion(let found, let known):
            "the cluster has version \(found), and this program knows versions up to \(known): run a newer one"
        case .undecodableCommand(let index, let error):
            "log entry \(index) is no command that this program knows; run a newer one: \(error)"
        case .gap(let expected, let got): "expected log entry \(expected), got \(got)"
        case .diskFull: "the disk is full; nothing was changed"
        // SQLite reports a full disk as an I/O error while it opens a file's shared memory.
        case .inputOutput(let code, let message):
            "input or output failed (\(code)): \(message); check the disk and its free space"
        case .corrupt(let detail): "the store is corrupt: \(detail)"
        case .busy: "the store was locked for too long"
        case .readerTooOld: "the read took too long; ask for a smaller page"
        case .stopped: "the store was stopped by an earlier failure"
        case .sqlite(let code, let message): "SQLite refused (\(code)): \(message)"
        }
    }
}

/// Runs `body` and converts its errors, including GRDB's, to `StoreError`.
package func translating<Value>(_ body: () throws -> Value) throws(StoreError) -> Value {
    do {
        return try body()
    } catch let error as StoreError {
        throw error
    } catch let error as DatabaseError {
        throw StoreError(
            code: error.extendedResultCode.rawValue,
            message: error.message ?? "no message"
        )
    } catch let error as ProtoDecodingError {
        throw .corrupt(detail: "a row can't be read back: \(error)")
    } catch {
        throw .sqlite(code: SQLITE_ERROR, message: String(describing: type(of: error)))
    }
}
