import Primitives
import RaftCore

extension ReplicationLog {
    /// The IDs of all groups in the log, sorted.
    package var groupIDs: [GroupID] { groups.keys.sorted() }

    /// Returns the index of the group's first retained entry, or of its next entry if it has none.
    /// Returns 1 for an unknown group.
    package func firstIndex(_ group: GroupID) -> LogIndex {
        groups[group]?.base.index.next ?? LogIndex(1)
    }

    /// The last index appended, durable or not; 0 for a group that the log does not know.
    package func lastIndex(_ group: GroupID) -> LogIndex {
        LogIndex(groups[group]?.lastIndex ?? 0)
    }

    /// Returns the term of a stored entry or of the last compacted entry. Returns nil for any other
    /// index.
    package func term(_ group: GroupID, at index: LogIndex) -> Term? {
        guard let held = groups[group] else { return index == .zero ? .zero : nil }
        return held.term(at: index.rawValue)
    }

    /// Returns the last entry of each term among the group's entries through `last`, oldest first.
    package func termEnds(_ group: GroupID, through last: LogIndex) -> [SnapshotID] {
        (groups[group]?.entries.termEnds(through: last.rawValue) ?? [])
            .map { SnapshotID(index: LogIndex($0.index), term: Term($0.term)) }
    }

    /// The size of the group's entries on disk.
    package func entryBytes(_ group: GroupID) -> UInt64 { groups[group]?.entries.bytes ?? 0 }

    /// Reads entries, including those that are not durable yet.
    ///
    /// - Parameters:
    ///   - group: The group to read.
    ///   - from: The first index, which must be in the log.
    ///   - through: The last index, which must be in the log. A value below `from` selects no
    ///     entries.
    ///   - bytesMax: The limit on payload bytes. The first entry is returned regardless of its
    ///     size.
    /// - Returns: At least one entry, unless the range is empty.
    /// - Throws: `.unavailable` if the entries are compacted (send a snapshot instead), or
    ///   `.corrupted` if an entry's checksum is wrong.
    package func entries(
        _ group: GroupID,
        from: LogIndex,
        through: LogIndex,
        bytesMax: Int
    ) throws(LogError) -> [LogEntry] {
        guard from <= through else { return [] }
        guard let index = groups[group], from.rawValue >= index.entries.first,
            through.rawValue <= index.lastIndex
        else {
            throw .unavailable(
                group: group,
                index: from >= firstIndex(group) ? through : from,
                first: firstIndex(group),
                last: lastIndex(group)
            )
        }
        var end = from.rawValue
        var bytes = 0
        while end < through.rawValue {
            bytes += payloadBytes(index, end)
            guard bytes + payloadBytes(index, end + 1) <= bytesMax else { break }
            end += 1
        }
        return try load(index, from: from.rawValue, through: end)
    }

    private func payloadBytes(_ index: GroupIndex, _ entry: UInt64) -> Int {
        let overhead = RecordHeader.bytes + LogFormat.entryFixedBytes
        return Int(index.entries.location(of: entry)?.bytes ?? 0) - overhead
    }

    /// Reads entries that are known to be in the log. Nearby entries are fetched with one file
    /// read.
    func load(_ index: GroupIndex, from: UInt64, through: UInt64) throws(LogError) -> [LogEntry] {
        var found: [LogEntry] = []
        var next = from
        while next <= through, let location = index.entries.location(of: next) {
            if let bytes = batch.bytes(at: location) {
                found.append(try decode(bytes, index, next, location))
                next += 1
                continue
            }
            let last = lastOfRun(index, from: next, through: through)
            let end = index.entries.location(of: last)?.end ?? location.end
            let buffer = try read(location, bytes: Int(end - location.offset))
            while next <= last, let entryLocation = index.entries.location(of: next) {
                let bytes = buffer.slice(
                    Int(entryLocation.offset - location.offset),
                    Int(entryLocation.bytes)
                )
                found.append(try decode(bytes, index, next, entryLocation))
                next += 1
            }
        }
        return found
    }

    /// Returns the last entry that can be fetched in the same file read as `from`.
    private func lastOfRun(_ index: GroupIndex, from: UInt64, through: UInt64) -> UInt64 {
        guard let start = index.entries.location(of: from) else { return from }
        var last = from
        while last < through, let next = index.entries.location(of: last + 1),
            next.generation == start.generation, next.offset > start.offset,
            Int(next.end - start.offset) <= Self.readBytesMax, batch.bytes(at: next) == nil
        {
            last += 1
        }
        return last
    }

    private func read(_ location: EntryLocation, bytes: Int) throws(LogError) -> RawBuffer {
        guard let first = segments.first, UInt64(location.generation) >= first.generation else {
            preconditionFailure("an entry stands in a retired segment")
        }
        let segment = segments[Int(UInt64(location.generation) - first.generation)]
        let buffer = bytes <= Self.readBytesMax ? readBuffer : RawBuffer(count: bytes)
        let count = try segment.file.read(
            into: buffer.region(0, bytes),
            at: UInt64(location.offset)
        )
        guard count == bytes else {
            throw .corrupted(
                file: segment.path,
                offset: UInt64(location.offset) + UInt64(count),
                reason: "the file is cut"
            )
        }
        return buffer
    }

    private func decode(
        _ bytes: UnsafeRawBufferPointer,
        _ index: GroupIndex,
        _ entry: UInt64,
        _ location: EntryLocation
    ) throws(LogError) -> LogEntry {
        guard let header = RecordHeader(bytes), header.kind == .entry, header.group == index.group,
            RecordHeader.bytes + header.bodyBytes == bytes.count,
            header.bodyBytes >= LogFormat.entryFixedBytes,
            header.checks(bytes, position: location.position),
            let kind = PayloadKind(rawValue: header.flags)
        else {
            throw .corrupted(
                file: "\(directory)/\(Segment.name(of: UInt64(location.generation)))",
                offset: UInt64(location.offset),
                reason: "entry \(entry) of \(index.group) does not check"
            )
        }
        let body = bytes.part(RecordHeader.bytes, header.bodyBytes)
        let term = Term(body.word64(at: 0))
        assert(index.term(at: entry) == term && body.word64(at: 8) == entry)
        let payload = body.part(
            LogFormat.entryFixedBytes,
            body.count - LogFormat.entryFixedBytes
        )
        return LogEntry(term: term, index: LogIndex(entry), kind: kind, payload: Array(payload))
    }
}
