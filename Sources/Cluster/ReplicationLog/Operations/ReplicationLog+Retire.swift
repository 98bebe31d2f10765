import Primitives
import RaftCore

extension ReplicationLog {
    /// Returns the groups that the caller should checkpoint and compact so that old segments can be
    /// freed, with the size of each group's entries. These groups have entries beyond the budget, in a
    /// segment with erased data, or, if the disk is short of space, in any closed segment.
    package func compactionWanted(
        isShortOfSpace: Bool = false
    ) -> [(group: GroupID, entryBytes: UInt64)] {
        let last = max(erasedGeneration ?? 0, isShortOfSpace ? current.generation - 1 : 0)
        func isUnwanted(_ position: LogPosition) -> Bool {
            let end =
                (current.generation - position.generation) * UInt64(configuration.segmentBytes)
                + current.end
            return position.generation <= last
                || end > position.offset + UInt64(configuration.retainedBytesMax)
        }
        guard isUnwanted(LogPosition(generation: segments[0].generation, offset: 0)) else {
            return []
        }
        // Only groups with entries in the old segments need to compact. Other records in those
        // segments, such as votes, are later copied to the end of the log.
        return groups.values.filter {
            $0.entries.firstLocation.map { isUnwanted($0.position) } == true
        }
        .sorted { $0.group < $1.group }
        .map { (group: $0.group, entryBytes: $0.entries.bytes) }
    }

    /// Frees as many old segments as possible. Call it when no writes are waiting. In contrast,
    /// `sync` frees at most one segment per call.
    package func retireAll() throws(LogError) {
        try writing { () throws(LogError) in try retireAll(isIdle: false) }
    }

    /// Minimizes disk usage. Frees old segments by copying their live records to the end of the
    /// log, and deletes unneeded spare files. Call it only after a long idle period, because the
    /// next burst of writes would have to recreate those files.
    package func shrink() throws(LogError) {
        try writing { () throws(LogError) in
            retirementIsDue = true
            try retireAll(isIdle: true)
            try free.trim(to: isNextSegmentDue ? free.wanted : configuration.reserveSegments)
        }
    }

    private func retireAll(isIdle: Bool) throws(LogError) {
        var count = 0
        while segments.count != count {
            count = segments.count
            try retireOldest(isIdle: isIdle)
        }
    }

    private func holders(of segment: Segment) -> [GroupIndex] {
        groups.values
            .filter { ($0.oldestGeneration ?? .max) <= segment.generation }
            .sorted { $0.group < $1.group }
    }

    /// Retires the oldest segment if it has no live records, or few enough to copy forward.
    ///
    /// The order is: sync the copied records, record the new first segment in the metadata, then
    /// free the file. A crash between these steps can duplicate records, but cannot lose them.
    func retireOldest(isIdle: Bool = false) throws(LogError) {
        guard retirementIsDue, segments.count > 1, let oldest = segments.first else { return }
        #if CASECLUSTER_FAULTS
        let holders = DeliberateFault.retiresWithoutMoving.isOn ? [] : holders(of: oldest)
        #else
        let holders = holders(of: oldest)
        #endif
        guard holders.isEmpty || canMove(holders, from: oldest, isIdle: isIdle) else {
            retirementIsDue = false
            return
        }
        observe(.retire, .begin)
        for index in holders { try move(index, from: oldest) }
        try commitBatch()
        assert(self.holders(of: oldest).isEmpty)
        try checkpoint(firstGeneration: oldest.generation + 1)
        segments.removeFirst()
        oldest.file.close()
        if oldest.generation <= erasedGeneration ?? 0 {
            try free.remove(oldest.name)
        } else {
            try free.give(back: oldest.name, bytes: oldest.header.segmentBytes)
        }
        observe(.retire, .end)
    }

    private func entriesMove(_ index: GroupIndex, from segment: Segment) -> Bool {
        guard let first = index.entries.firstLocation else { return false }
        return UInt64(first.generation) <= segment.generation
    }

    private func movedBytes(_ index: GroupIndex, from segment: Segment) -> Int {
        RecordHeader.bytes + index.state(resets: false).bodyBytes
            + (entriesMove(index, from: segment) ? Int(index.entries.bytes) : 0)
    }

    private func canMove(_ holders: [GroupIndex], from segment: Segment, isIdle: Bool) -> Bool {
        guard isIdle || segments.count >= configuration.moveSegmentsMin else { return false }
        var total = 0
        for index in holders {
            let bytes = movedBytes(index, from: segment)
            total += bytes
            guard total <= configuration.moveBytesMax, bytes <= batch.capacity else { return false }
            if entriesMove(index, from: segment) {
                guard index.entries.bytes <= UInt64(configuration.moveGroupBytesMax) else {
                    return false
                }
            }
        }
        return true
    }

    /// Copies a group's state to the end of the log, so that `segment` can be freed. If the group's
    /// first entry is in `segment`, all of its entries are copied too. The copy replaces the old
    /// entries, so it is written in one atomic batch: a partial copy would lose entries.
    private func move(_ index: GroupIndex, from segment: Segment) throws(LogError) {
        let resets = entriesMove(index, from: segment)
        let entries =
            resets ? try load(index, from: index.entries.first, through: index.lastIndex) : []
        let bytes = movedBytes(index, from: segment)
        if !batch.isEmpty, bytes > batch.freeBytes { try commitBatch() }
        try openBatch(takesReserve: true)
        let record = LogRecord.state(index.state(resets: resets))
        index.apply(record, at: batch.append(record, group: index.group))
        for entry in entries {
            let location = batch.append(entry, group: index.group)
            index.apply(.entry(term: entry.term, index: entry.index), at: location)
        }
    }
}
