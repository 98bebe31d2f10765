/// A step in the log's work. Crash tests use it to kill the process during a specific step.
package enum LogPhase: String, CaseIterable, Hashable, Sendable {
    /// Records are appended to the open batch in memory.
    case append
    /// The open batch is written to the file.
    case write
    /// The file's bytes are made durable.
    case sync
    /// The log switches to a new segment.
    case roll
    /// The oldest segment is freed. Any of its records that are still needed are first copied to
    /// the end of the log.
    case retire
    /// A group's last entries are replaced by entries from a newer leader.
    case truncate
    /// A group's oldest entries are dropped.
    case compact
    /// The metadata file is updated with the last durable position and the oldest segment in use.
    case checkpoint
    /// Bytes of an unfinished batch are wiped when the log is opened.
    case tailCut
}

/// The start or end of a `LogPhase`.
package enum LogPhaseEdge: Hashable, Sendable {
    /// The phase is about to start.
    case begin
    /// The phase has completed.
    case end
}

/// Called at the start and end of every phase, on the thread that runs the phase. It must not call
/// back into the log.
package typealias LogPhaseObserver = (LogPhase, LogPhaseEdge) -> Void
