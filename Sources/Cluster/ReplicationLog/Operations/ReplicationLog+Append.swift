import Primitives
import RaftCore

extension ReplicationLog {
    /// Appends records to the open batch. The caller must not acknowledge them until `sync` has
    /// made them durable.
    ///
    /// The writes of one call are atomic if they fit in one batch. Otherwise they are split into
    /// several batches, which become durable in order. In both cases, the next `sync` confirms
    /// them.
    ///
    /// - Throws: `.diskFull` or `.recordTooLarge` before any record is appended. `.invalidWrite`
    ///   for a bug in the caller. Any write or sync error from flushing a full batch.
    package func append(_ writes: [LogWrite]) throws(LogError) {
        try writing { () throws(LogError) in
            try admit(writes)
            observe(.append, .begin)
            for write in writes { try put(write) }
            observe(.append, .end)
        }
    }

    /// Checks record sizes and disk space up front, so that an append does not fail halfway.
    private func admit(_ writes: [LogWrite]) throws(LogError) {
        var bytes = 0
        var hasEntries = false
        for write in writes {
            switch write {
            case .entries(let group, let entries):
                hasEntries = hasEntries || !entries.isEmpty
                for entry in entries {
                    try requireSize(entry.payload.count, group)
                    bytes += Self.recordBytes(of: entry)
                }
            case .configuration(let group, let data):
                try requireSize(data.count, group)
                bytes += RecordHeader.bytes + data.count
            case .hardState, .snapshot, .compact, .removeGroup:
                bytes += LogFormat.recordBytesOverheadMax
            }
        }
        // Before accepting entries, create any missing spare segment files. If the disk is full,
        // this throws and the entries are refused.
        if hasEntries { try free.fill(to: configuration.reserveSegments) }
        if !batch.isEmpty, bytes > batch.freeBytes, bytes <= batch.capacity { try commitBatch() }
        if bytes > 0 { try openBatch(takesReserve: !hasEntries) }
    }

    private func requireSize(_ bytes: Int, _ group: GroupID) throws(LogError) {
        guard bytes <= configuration.recordBytesMax else {
            throw .recordTooLarge(group: group, bytes: bytes, max: configuration.recordBytesMax)
        }
    }

    static func recordBytes(of entry: LogEntry) -> Int {
        RecordHeader.bytes + LogFormat.entryFixedBytes + entry.payload.count
    }

    /// Ensures that a batch is open in a segment with enough space for a maximum-size batch.
    func openBatch(takesReserve: Bool) throws(LogError) {
        guard batch.isEmpty else { return }
        if current.freeBytes < UInt64(configuration.batchBytesMax)
            || current.header.batchBytesMax < UInt64(configuration.batchBytesMax)
        {
            try roll(takesReserve: takesReserve)
        }
        batch.begin(at: durableEnd)
    }

    private func put(_ write: LogWrite) throws(LogError) {
        switch write {
        case .entries(let group, let entries):
            guard !entries.isEmpty else { return }
            let index = index(of: group)
            for entry in entries { try put(entry, index) }
        case .hardState(let group, let given):
            #if CASECLUSTER_FAULTS
            var state = given
            if DeliberateFault.dropsVoteFromLog.isOn { state.vote = .none }
            #else
            let state = given
            #endif
            try put(.hardState(state), index(of: group))
        case .configuration(let group, let bytes):
            try put(.configuration(bytes), index(of: group))
        case .snapshot(let group, let id):
            let index = index(of: group)
            let keepsSuffix = index.term(at: id.index.rawValue) == id.term
            observe(.compact, .begin)
            try put(.snapshot(id, keepsSuffix: keepsSuffix), index)
            observe(.compact, .end)
            retirementIsDue = true
        case .compact(let group, let through):
            try compact(group, through: through)
        case .removeGroup(let group):
            guard groups[group] != nil else { return }
            try makeSpace(LogFormat.recordBytesOverheadMax)
            _ = batch.append(.removal, group: group)
            groups[group] = nil
            retirementIsDue = true
        }
    }

    private func compact(_ group: GroupID, through: LogIndex) throws(LogError) {
        let index = index(of: group)
        guard through > index.base.index else { return }
        guard let term = index.term(at: through.rawValue) else {
            throw .invalidWrite(
                group: group,
                reason: "compaction \(through) passes the last entry \(index.lastIndex)"
            )
        }
        observe(.compact, .begin)
        try put(.compaction(SnapshotID(index: through, term: term)), index)
        observe(.compact, .end)
        retirementIsDue = true
    }

    private func index(of group: GroupID) -> GroupIndex {
        groups[group] ?? GroupIndex(group: group, isProvisional: false)
    }

    private func put(_ entry: LogEntry, _ index: GroupIndex) throws(LogError) {
        let record = LogRecord.entry(term: entry.term, index: entry.index)
        try require(record, index)
        try makeSpace(Self.recordBytes(of: entry))
        let replaces = entry.index.rawValue <= index.lastIndex
        if replaces { observe(.truncate, .begin) }
        index.apply(record, at: batch.append(entry, group: index.group))
        touch(index)
        if replaces { observe(.truncate, .end) }
    }

    private func put(_ record: LogRecord, _ index: GroupIndex) throws(LogError) {
        try require(record, index)
        var bytes = LogFormat.recordBytesOverheadMax
        if case .configuration(let data) = record { bytes += data.count }
        try makeSpace(bytes)
        index.apply(record, at: batch.append(record, group: index.group))
        touch(index)
    }

    private func require(_ record: LogRecord, _ index: GroupIndex) throws(LogError) {
        if let objection = index.objection(to: record) {
            throw .invalidWrite(group: index.group, reason: objection)
        }
    }

    /// Ensures that the open batch has space for a record. A full batch is written and synced
    /// first.
    private func makeSpace(_ bytes: Int) throws(LogError) {
        if !batch.isEmpty, bytes > batch.freeBytes { try commitBatch() }
        // Allow use of the segment files that are reserved for a full disk. `admit` has already
        // accepted this append, so it must not fail halfway.
        try openBatch(takesReserve: true)
    }

    private func touch(_ index: GroupIndex) {
        guard !index.isTouched else { return }
        index.isTouched = true
        touched.append(index)
        groups[index.group] = index
    }
}
