import Primitives

/// Removes erased data from the log's files, both from live segments and from retired segments that
/// await reuse.
extension ReplicationLog {
    /// Whether `overwrite` has something left to do.
    package var isBeingOverwritten: Bool { erasedGeneration != nil }

    /// Starts replacing all current log files, so that erased data disappears from the disk. The
    /// caller must first compact the entries that hold this data. Otherwise they would be copied to
    /// the new files.
    package func beginOverwriting() {
        erasedGeneration = current.generation
        replacesUsedFiles = true
    }

    /// Performs the next step of the purge started by `beginOverwriting`. Call it until
    /// `isBeingOverwritten` is false, and compact the groups that `compactionWanted` returns.
    ///
    /// Progress is not persisted, so the caller must begin again after a restart.
    package func overwrite() throws(LogError) {
        try writing { () throws(LogError) in
            guard erasedGeneration != nil else { return }
            if replacesUsedFiles {
                // Spare files from previously retired segments may also contain erased data.
                guard try free.replaceUsed() else { return }
                replacesUsedFiles = false
                // Extend the purge to the current segment. Since the purge began, the log may have
                // started a segment in a recycled file, whose unwritten part still holds erased
                // data.
                erasedGeneration = current.generation
                try commitBatch()
                try roll(takesReserve: true)
            }
            guard let last = erasedGeneration else { return }
            var count = 0
            while segments.count != count, segments[0].generation <= last {
                count = segments.count
                retirementIsDue = true
                try retireOldest(isIdle: true)
            }
            if segments[0].generation > last { erasedGeneration = nil }
        }
    }
}
