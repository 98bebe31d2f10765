/// An open log file. Like the log itself, it is not thread-safe.
///
/// Implementations must throw `LogError.diskFull` for `ENOSPC` and `EDQUOT`, and `LogError.io` for
/// all other errors.
package protocol LogFile: AnyObject {
    /// The file's length in bytes.
    func size() throws(LogError) -> UInt64
    /// Reads at `offset` until `buffer` is full or the file ends. Returns the number of bytes read.
    func read(into buffer: UnsafeMutableRawBufferPointer, at offset: UInt64) throws(LogError) -> Int
    /// Writes all of `bytes` at `offset`. After an error any part of them may be in the file.
    func write(_ bytes: UnsafeRawBufferPointer, at offset: UInt64) throws(LogError)
    /// Returns when the file's bytes and length are on stable storage (fdatasync).
    func synchronize() throws(LogError)
    /// Sets the length to at least `bytes` and reserves the space, so that writing can't run out of
    /// it.
    func preallocate(bytes: UInt64) throws(LogError)
    /// Closes the file. Call it only once. Later operations fail.
    func close()
}

/// The file system that a log uses, either real or simulated.
package protocol LogFileSystem {
    /// Durably creates the directory and its parents if they do not exist.
    func makeDirectory(_ path: String) throws(LogError)
    /// The names in a directory, in any order; empty if it does not exist.
    func list(_ directory: String) throws(LogError) -> [String]
    /// Creates an empty file, or truncates an existing file.
    func create(_ path: String) throws(LogError) -> any LogFile
    /// Opens a file for reading and writing.
    func open(_ path: String) throws(LogError) -> any LogFile
    /// Removes a file. The removal is durable after `synchronizeDirectory`.
    func remove(_ path: String) throws(LogError)
    /// Renames a file within its directory, replacing any file at `newPath`. The rename is durable
    /// after `synchronizeDirectory`.
    func rename(_ path: String, to newPath: String) throws(LogError)
    /// Returns when the directory's entries are on stable storage.
    func synchronizeDirectory(_ path: String) throws(LogError)
    /// Locks the file at `path` until the handle is closed or the process exits. Throws
    /// `LogError.locked` if the file is already locked.
    func lock(_ path: String) throws(LogError) -> any LogFile
}
