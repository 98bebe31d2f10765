import CaseModel
import Primitives
import RaftCore
import ReplicaStore

/// The changes since the last transaction, taken from the writer so that it can go on meanwhile.
struct SealedChanges {
    /// The writer's state after these changes.
    let memory: ShardWriter.Memory
    let writes: [ShardTables.Write]
    let tables: ShardTables
}

/// Applies commands without the file. They run through the same code as all others, but their rows
/// wait in `deferred`.
extension ShardWriter {
    /// The largest command that is applied in memory, in bytes. It bounds the time that one command
    /// takes from an event loop.
    private static let inMemoryBytesMax = 16 << 10

    /// Applies the next entry, whose payload encodes `stamped`.
    /// - Returns: nil, with nothing changed, if the result depends on the file.
    func applyInMemory(
        _ entry: LogEntry,
        _ stamped: StampedShardCommand
    ) throws(StoreError) -> AppliedResult? {
        guard entry.index == memory.state.appliedIndex.next,
            entry.payload.count <= Self.inMemoryBytesMax, !needsFile(stamped)
        else { return nil }
        assert(isEncoding(entry.payload, of: stamped), "followers apply the same command")
        isInMemory = true
        defer { isInMemory = false }
        return try apply(entry, stamped)
    }

    private func isEncoding(_ bytes: [UInt8], of stamped: StampedShardCommand) -> Bool {
        Result { () throws(ProtoDecodingError) in try StampedShardCommand(decoding: bytes) }
            == .success(stamped)
    }

    private func needsFile(_ stamped: StampedShardCommand) -> Bool {
        guard case .onCase(let command, let scope) = stamped.command,
            command.action.name.readsOnlyItsRecord, command.claim == nil,
            command.attachments.isEmpty,
            !Self.isContact(command, scope),
            stamped.command.clusterVersion <= memory.state.version,
            command.retention == nil || command.retention == memory.state.retention,
            let keyFilter, !keyFilter.isFull, !keyFilter.mayContain(scope.digest.prefix64)
        else { return true }
        let time = max(memory.state.shardTime, stamped.at)
        return command.target.map { busyCase($0) == nil } ?? false || hasExpiredKeys(at: time)
            || isFeedFull(adding: 1) || hasExpiredFeed(at: time) || hourToSum(at: time) != nil
    }

    /// Returns the latest state of a case that has changed recently.
    func busyCase(_ id: CaseID) -> StoredCase? { cache.find(id) ?? unwritten.find(id) }

    /// Writes rows now, or later if the command is applied in memory. The order stays the same.
    @inline(__always)
    func writeRows(_ write: @escaping ShardTables.Write) throws(StoreError) {
        if isInMemory { deferred.append(write) } else { try write(tables) }
    }

    /// Removes and returns the writes that wait.
    func takeDeferred() -> [ShardTables.Write] {
        defer { deferred = [] }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.losesUnwrittenRow.isOn, deferred.count > 6 { deferred.removeFirst() }
        #endif
        return deferred
    }

    /// Takes everything that the file lacks. Returns nil if no entry was applied since `written`.
    func seal() throws(StoreError) -> SealedChanges? {
        guard memory.state.appliedIndex > written.state.appliedIndex else { return nil }
        let tables = tables
        isInMemory = true
        defer { (isInMemory, memory.hasErased, memory.hasFiles) = (false, false, false) }
        try writeCases()
        try writeCounts()
        var state = memory.state
        #if CASECLUSTER_FAULTS
        if DeliberateFault.storesAppliedIndexLate.isOn {
            state.appliedIndex = written.state.appliedIndex
        }
        #endif
        try writeRows { [state, shard] tables throws(StoreError) in
            try StateTable(sql: tables.sql).save(state, shard: shard)
        }
        return SealedChanges(memory: memory, writes: takeDeferred(), tables: tables)
    }
}

extension ActionName {
    /// True for the everyday actions, which change one case and read nothing but its record.
    fileprivate var readsOnlyItsRecord: Bool {
        switch self {
        case .create, .createAssigned, .reply, .note, .assign, .accept, .decline, .assignToMe,
            .escalate, .park, .requestInfo, .waitOnThirdParty, .resume, .resolve,
            .acceptSolution, .rejectSolution, .reopen, .close, .transferToQueue, .transferToAgent,
            .reassign, .update, .addTag, .removeTag, .markRead:
            true
        default: false
        }
    }
}
