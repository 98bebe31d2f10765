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
    /// Progress is not persisted, so the caller must begin again after a restart, unless
    /// `wasOverwritten` says that the purge had ended.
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

    /// Records that a completed purge covers the group's entries through `index`. The record is the
    /// name of an empty file. It needs no sync, because its loss only repeats the purge.
    package func noteOverwritten(_ group: GroupID, through index: LogIndex) throws(LogError) {
        try writing { () throws(LogError) in
            let prefix = Self.overwrittenPrefix(group)
            for name in try fileSystem.list(directory) where name.hasPrefix(prefix) {
                try fileSystem.remove("\(directory)/\(name)")
            }
            // The purged files must be gone for good first.
            try fileSystem.synchronizeDirectory(directory)
            try fileSystem.create("\(directory)/\(prefix)\(index.rawValue)").close()
        }
    }

    /// Whether `noteOverwritten` was last called with these values, in this or an earlier run.
    package func wasOverwritten(_ group: GroupID, through index: LogIndex) throws(LogError) -> Bool
    {
        try fileSystem.list(directory).contains("\(Self.overwrittenPrefix(group))\(index.rawValue)")
    }

    private static func overwrittenPrefix(_ group: GroupID) -> String {
        "purged-\(group.rawValue)-"
    }
}
