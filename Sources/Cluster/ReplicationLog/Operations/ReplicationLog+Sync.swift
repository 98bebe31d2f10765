import Primitives
@_spi(StableStorage) import RaftCore

extension ReplicationLog {
    /// Makes all appended records durable and issues their receipts.
    ///
    /// This takes one write and one fdatasync. Occasionally it also prepares part of the next
    /// segment or retires the oldest one. That work runs after `acknowledge`, so that it does not
    /// delay the receipts.
    ///
    /// - Parameter acknowledge: Called with the receipts as soon as the records are durable.
    /// - Returns: One receipt for each group written since the last call, sorted by group.
    /// - Throws: `.diskFull` if even a write to preallocated space fails. Nothing is lost, so retry
    ///   when space is free. Any other error stops the log, and the node must stop.
    @discardableResult
    package func sync(
        acknowledge: ([StorageReceipt]) -> Void = { _ in }
    ) throws(LogError) -> [StorageReceipt] {
        try writing { () throws(LogError) in
            let bytes = batch.isEmpty ? 0 : batch.count
            if bytes > 0 { try commitBatch() }
            let receipts = takeReceipts()
            acknowledge(receipts)
            if bytes > 0 { try tidy() }
            return receipts
        }
    }

    /// Syncs, then records the log's end position in the metadata file. Call it when the log goes
    /// idle.
    ///
    /// Recovery reports any damage before this position as corruption. Without the position, it
    /// could mistake a corrupt last batch for a write that a crash interrupted.
    ///
    /// - Returns: The same receipts as `sync`.
    package func mark() throws(LogError) -> [StorageReceipt] {
        let receipts = try sync()
        try writing { () throws(LogError) in
            if metadata.current.mark != durableEnd {
                try checkpoint(firstGeneration: metadata.current.firstGeneration)
            }
        }
        return receipts
    }

    private func takeReceipts() -> [StorageReceipt] {
        var receipts: [StorageReceipt] = []
        for index in touched {
            index.isTouched = false
            guard groups[index.group] === index else { continue }
            receipts.append(
                StorageReceipt(group: index.group, last: index.last, term: index.hardState.term)
            )
        }
        touched.removeAll(keepingCapacity: true)
        receipts.sort { $0.group < $1.group }
        return receipts
    }

    /// Writes and syncs the open batch.
    func commitBatch() throws(LogError) {
        guard !batch.isEmpty else { return }
        let bytes = batch.sealed()
        precondition(batch.position == durableEnd && UInt64(bytes.count) <= current.freeBytes)
        observe(.write, .begin)
        try current.file.write(bytes, at: current.end)
        observe(.write, .end)
        observe(.sync, .begin)
        try makeDurable(bytes.count)
        observe(.sync, .end)
        current.end += UInt64(bytes.count)
        batch.clear()
    }

    private func makeDurable(_ bytes: Int) throws(LogError) {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.skipsLogSync.isOn { return }
        if DeliberateFault.skipsVoteSync.isOn, bytes <= 128 { return }
        #endif
        try current.file.synchronize()
    }

    func checkpoint(firstGeneration: UInt64) throws(LogError) {
        observe(.checkpoint, .begin)
        try metadata.write(firstGeneration: firstGeneration, mark: durableEnd)
        observe(.checkpoint, .end)
    }

    /// Opens the next segment. All earlier batches must already be durable.
    func roll(takesReserve: Bool) throws(LogError) {
        precondition(batch.isEmpty)
        observe(.roll, .begin)
        let header = SegmentHeader(
            generation: current.generation + 1,
            segmentBytes: UInt64(configuration.segmentBytes),
            previousEnd: current.end,
            batchBytesMax: UInt64(configuration.batchBytesMax),
            isReused: false,
            identity: identity
        )
        current = try createSegment(header, from: takeFree(takesReserve: takesReserve))
        segments.append(current)
        try checkpoint(firstGeneration: metadata.current.firstGeneration)
        retirementIsDue = true
        observe(.roll, .end)
    }

    private func takeFree(takesReserve: Bool) throws(LogError) -> FreeFiles.File {
        try free.fill(to: takesReserve ? 1 : configuration.reserveSegments + 1)
        guard let file = free.take() else { throw .diskFull(file: directory) }
        return file
    }

    private func createSegment(
        _ header: SegmentHeader,
        from file: FreeFiles.File
    ) throws(LogError) -> Segment {
        precondition(header.generation < UInt64(UInt32.max))
        var header = header
        header.isReused = file.isReused
        return try Segment.create(
            from: file,
            header: header,
            in: directory,
            fileSystem: fileSystem,
            scratch: scratch
        )
    }

    /// Moves the filling of spare segments off the log's thread. The log waits for it only if it
    /// needs the file.
    package func fillSpareFiles(by background: @escaping BackgroundWork) {
        free.background = background
    }

    /// Whether the current segment is more than half full, so that the next one should be prepared.
    var isNextSegmentDue: Bool { current.freeBytes < current.header.segmentBytes / 2 }

    /// Frees the oldest segment and prepares the next one, if due. Runs after the writes were
    /// acknowledged. A disk-full error is ignored here, because a later write reports it if it
    /// needs the space.
    private func tidy() throws(LogError) {
        do {
            try retireOldest()
            // Fill the next segment file with zeros four times as fast as the log grows, so that it
            // is ready when this one is three quarters full.
            guard isNextSegmentDue, free.files.count < free.wanted else { return }
            try free.prepare(bytes: 4 * (current.header.segmentBytes / 2 - current.freeBytes))
        } catch {
            guard case .diskFull = error else { throw error }
        }
    }
}
