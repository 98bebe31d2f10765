import ClusterPrimitives

/// Removes erased data from the log's files, both from live segments and from retired segments that
/// await reuse.
extension ReplicationLog {
    /// Whether `overwrite` has something left to do.
    package var isBeingOverwritten: Bool { erasedGeneration != nil }

    /// Starts purging all current log files from the disk. Compact the erased entries first,
    /// because live records are copied to new segments.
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
                // Purge the current segment too. Since the purge began, the log may have switched
                // to a reused file, whose unwritten part still holds old data.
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
