import CaseModel
import Primitives
import ReplicaStore

/// Applies case commands, exactly once per idempotency key. Also records the keys of incoming
/// messages, to detect duplicates.
extension ShardWriter {
    /// Executes a command, or returns the stored result if its idempotency key is known. Refusals
    /// are stored too.
    func once(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ index: LogIndex,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> AppliedResult.Outcome {
        let (digest, isContact) = (scope.digest, Self.isContact(command, scope))
        switch try lookUp(digest, scope.requestHash, isContact: isContact) {
        case .remembered(let result): return .answered(result, remembered: true)
        case .otherContent: return .answered(.refused(.keyReused), remembered: false)
        case .unknown: break
        }
        if case .reserved(let reservation) = command.assignment?.capacity, !isKept(reservation) {
            return .answered(.refused(.staleEpoch), remembered: false)
        }
        // Do not store this refusal under the idempotency key, so that a retry can succeed after
        // the file is uploaded again.
        for file in command.attachments where try !files.isComplete(file) {
            return .answered(
                .refused(
                    .invalid(field: "attachments", reason: "one has expired: upload it again")
                ),
                remembered: false
            )
        }
        let result: ShardResult
        switch try execute(command, &changes) {
        case .success(let receipt): result = .accepted(receipt)
        case .failure(let refusal) where !refusal.isRemembered:
            return .answered(.refused(refusal), remembered: false)
        case .failure(let refusal):
            result = .refused(refusal)
        }
        try remember(result, digest, scope.requestHash, isContact: isContact, index)
        return .answered(result, remembered: false)
    }

    /// Returns whether a reservation of an agent's capacity is still valid. It becomes invalid when
    /// the coordinator ends it, or when the shard hears from a newer coordinator.
    private func isKept(_ reservation: Reservation) -> Bool {
        reservation.epoch == memory.state.epoch
            && reservation.number > memory.state.reservationsEnded
    }

    /// Runs the command through the state machine and writes the case, its history, the audit entry
    /// and the feed item.
    func execute(
        _ command: CaseCommand,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> Result<CaseReceipt, CaseRefusal> {
        let stored = try command.target.flatMap { id throws(StoreError) in try load(id) }
        let time = memory.state.shardTime
        let newID = CaseID.next(after: memory.state.lastCaseID, at: time, in: shard)
        if command.shardCount > 0 { memory.state.shardCount = command.shardCount }
        // A case that was just moved to another queue has no assignee. Check its previous assignee
        // instead, who gets the case back if the move is undone.
        let assignee = stored?.record.assignee ?? stored?.record.moved?.assignee
        let isAssigneeGone = assignee.map { memory.gone.contains($0) } ?? false
        let facts = ShardContext(
            assigneeIsGone: isAssigneeGone,
            candidateIsGone: memory.gone.contains(command.candidate),
            service: memory.state.service,
            newNumber: memory.state.nextNumber(in: shard)
        )
        let step = CaseMachine.step(
            stored?.record,
            command,
            at: time,
            facts: facts,
            newID: newID
        )
        switch step {
        case .failure(let refusal):
            guard refusal == .unchanged, let stored else { return .failure(refusal) }
            return .success(stored.record.unchangedReceipt(at: time))
        case .success(let step)
        where (stored?.record.queue != step.record.queue || step.revives)
            && isClosed(step.record.queue):
            return .failure(.queueClosed(step.record.queue))
        case .success(let step):
            if case .forward(_, _, let entry) = command.action, entry > 0,
                try !isForwardable(entry, of: step.record)
            {
                return .failure(.invalid(field: "entry", reason: "is internal, or no message"))
            }
            if case .redact(let entry, let attachment, let words) = command.action, let stored {
                return try redact(entry, attachment, words, command, on: stored, facts, &changes)
            }
            if case .sendNow = command.action, let stored {
                return try sendScheduledReply(of: stored.record, command, &changes)
            }
            if case .split(let entry, let queue) = command.action {
                // Create the new case before updating the case being split, so that nothing is
                // written if the creation is refused.
                let made = try split(entry, of: step.record, command, defaultQueue: queue, &changes)
                if case .success = made { try write(step, command, over: stored, &changes) }
                return made
            }
            if let followUp = command.followUp(of: step.record, memory.state.service) {
                let made = try execute(followUp, &changes)
                if case .success = made { try write(step, command, over: stored, &changes) }
                return made
            }
            if stored == nil {
                assert(step.record.id == newID, "a new case has the shard's next id")
                memory.state.lastCaseID = newID
                memory.state.lastNumber = step.record.number
            }
            let isErasure = step.events.contains { if case .erased = $0 { true } else { false } }
            if isErasure, let stored {
                memory.hasErased = true
                try history.erase(stored.record.id)
                try files.erase(stored.record.id)
                try deliveries.removeAll(of: stored.record.id)
                memory.state.nextDeliveryAt = try deliveries.first()
            }
            try write(step, command, over: stored, &changes)
            if let further = command.triggerCommand(after: step),
                case .success(let receipt) = try execute(further, &changes)
            {
                return .success(receipt)
            }
            return .success(step.receipt)
        }
    }

    /// Whether an entry is a message that may leave the help desk. Internal notes never do.
    private func isForwardable(_ number: UInt64, of record: CaseRecord) throws(StoreError) -> Bool {
        let found = try ShardReader(db: sql.db)
            .entries(of: record.id, after: number - 1, limit: 1, includeStaff: true).first
        return switch found?.event {
        case .created: found?.role.isStaff == false && record.publicAfter == 0
        case .commentAdded: true
        default: false
        }
    }

    /// Creates a new case from one message of an existing case.
    private func split(
        _ number: UInt64,
        of record: CaseRecord,
        _ command: CaseCommand,
        defaultQueue: QueueRef,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> Result<CaseReceipt, CaseRefusal> {
        let reader = ShardReader(db: sql.db)
        guard
            let entry = try reader.entries(
                of: record.id,
                after: number - 1,
                limit: 1,
                includeStaff: true
            ).first,
            case .commentAdded(var message, let byThirdParty) = entry.event,
            byThirdParty ? !message.from.isEmpty : entry.role == .requester
        else {
            return .failure(.invalid(field: "entry", reason: "is no later message from outside"))
        }
        // A former customer's message must not become a case of the present one.
        if !byThirdParty, number <= record.publicAfter {
            let author = entry.by.rawValue
            message.from = ContactURI.address(in: author) ?? author
        }
        // A damaged original is left out, or it would get a new digest that vouches for it. The
        // nightly comparison then finds that this replica differs.
        let original = try reader.original(of: record.id, entry: number, includeStaff: true)
        message.interaction?.raw = original.bytes ?? []
        message.interaction?.movedRaw = original.object?.digest
        let queue = memory.state.service[record.queue]?.team.map {
            QueueRef(id: record.queue, team: $0)
        }
        let made = try execute(
            command.creation(from: message, of: record, in: queue ?? defaultQueue),
            &changes
        )
        if let object = original.object, case .success(let receipt) = made {
            try objects.insert(object, for: .original(caseID: receipt.id, digest: object.digest))
        }
        return made
    }

    // Avoid copying `step` or its record into local variables. Each copy costs about twenty
    // reference count increments.
    func write(
        _ step: CaseStep,
        _ command: CaseCommand,
        over stored: StoredCase?,
        _ changes: inout [FeedItem]
    ) throws(StoreError) {
        let before = stored?.record.version ?? 0
        assert(step.record.version == before + 1, "one version a command")
        let count = stored?.record.entryCount ?? 0
        memory.state.feedPosition += 1
        let change = ChangeTable.Change(step, at: memory.state.feedPosition)
        try writeRows { tables throws(StoreError) in try tables.history.append(change) }
        if memory.oldestFeedItem == nil { memory.oldestFeedItem = step.audit.at }
        // Record which files the case uses. A new case may have attachments even if the command
        // lists no files: a split copies them from another case.
        let isImport = step.audit.action == .imported
        if !command.attachments.isEmpty || stored == nil || isImport {
            for file in step.events.flatMap({ $0.interaction?.attachments ?? [] }) {
                try writeRows { tables throws(StoreError) in
                    try tables.files.use(file, in: step.record.id, at: step.audit.at)
                }
            }
        }
        if command.mail != nil || step.record.isSample {
            let isAwaited =
                command.actor.role.isStaff && step.audit.action != .forward
                || step.audit.action == .emailReplies
            try sendMails(of: step, isAwaited: isAwaited, after: count)
        }
        memory.state.recount(from: stored?.record.status, to: step.record.status)
        memory.state.suspendedSize += step.record.suspendedSize
        memory.state.suspendedSize -= stored?.record.suspendedSize ?? 0
        if stored?.record.status != step.record.status || stored?.record.queue != step.record.queue
            || stored?.record.team != step.record.team
        {
            if let old = stored?.record { memory.tallies[TallyKey(old), default: 0] -= 1 }
            memory.tallies[TallyKey(step.record), default: 0] += 1
        }
        let contribution = step.contribution(after: stored?.record)
        for (key, more) in contribution.statistics {
            memory.statistics[key, default: CaseStatistics()].add(more)
        }
        if !contribution.added.isEmpty || !contribution.removed.isEmpty {
            let (removed, added) = (contribution.removed, contribution.added)
            try writeRows { tables throws(StoreError) in
                try CountedTable(sql: tables.sql).replace(removed, with: added)
            }
        }
        if step.record.assistance != nil || stored?.record.assistance != nil {
            try writeRows { tables throws(StoreError) in
                try AssistanceTable(sql: tables.sql).update(step.record, over: stored?.record)
            }
        }
        // Only an import takes a case out of the archive.
        let isArchived =
            stored?.isArchived == true && (!isImport || step.record.status == .archived)
        let changed = StoredCase(record: step.record, isArchived: isArchived)
        try save(changed, over: stored)
        changes.append(FeedItem(step.audit, step.names, position: memory.state.feedPosition))
    }

    /// Removes the customer's names from the change feed after a case is erased. The Raft log still
    /// holds the names, so this also marks the log for compaction.
    func forget(_ id: CaseID) throws(StoreError) {
        guard let stored = try load(id), stored.record.isErased else { return }
        try history.forgetCustomers(of: id)
        memory.hasErased = true
        memory.state.erasedIndex = memory.state.appliedIndex
    }

    func load(_ id: CaseID) throws(StoreError) -> StoredCase? {
        if let known = busyCase(id) { return known }
        return try CaseTable.load(id, sql)
    }

    func save(_ stored: StoredCase, over old: StoredCase?) throws(StoreError) {
        // Write timers in the order of their commands, although case rows are buffered until the
        // commit. Firing a timer also changes the timer table, and replicas commit at different
        // times, so they would diverge.
        let (id, before, after) = (stored.record.id, old?.record.timers ?? [], stored.record.timers)
        if before != after {
            try writeRows { tables throws(StoreError) in
                try tables.timers.replace(before, with: after, of: id)
            }
        }
        if stored.record.status == .archived, !stored.isArchived {
            return try archive(stored)
        }
        guard let old, old.isArchived == stored.isArchived else {
            try writeRows { tables throws(StoreError) in
                if let old { try tables.cases.remove(archived: old) }
                try tables.cases.insert(stored)
            }
            return cache.insert(stored)
        }
        cache.insert(stored)
        guard !stored.isArchived else {
            return try writeRows { tables throws(StoreError) in
                try tables.cases.update(stored, over: old)
            }
        }
        unwritten.keep(stored, over: old)
        if unwritten.isFull { try writeCases() }
    }

    private func archive(_ stored: StoredCase) throws(StoreError) {
        unwritten.drop(stored.record.id)
        let archived = StoredCase(record: stored.record, isArchived: true)
        try writeRows { tables throws(StoreError) in try tables.cases.archive(archived) }
        cache.insert(archived)
    }

    /// Registers an incoming message's key, creates a case for the message, and stores the case ID
    /// under the key. Creates nothing if the key is already registered.
    func claimAndCreate(
        _ contact: ContactClaim,
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ index: LogIndex,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> AppliedResult.Outcome {
        let channel = scope.user
        let isNew = try claims.find(Claim.digest(key: contact.key, channel: channel)) == nil
        let claimed = try claim(contact.key, channel, contact.contentHash, index)
        // An event of a call may have claimed the call to join a case, and then have been
        // interrupted. The first one to record a case decides for all events.
        var isFree = isNew
        if case .create(let new) = command.action, new.call != nil { isFree = true }
        guard isFree, claimed == .claimed(caseID: nil) else {
            return .answered(claimed, remembered: false)
        }
        let outcome = try once(command, scope, index, &changes)
        if case .answered(.accepted(let receipt), _) = outcome {
            _ = try recordClaim(contact.key, channel, receipt.id)
        }
        return outcome
    }

    /// Registers an incoming message's key, such as its Message-ID, to detect duplicates. If the
    /// key is already registered, returns the case recorded for it, if any.
    func claim(
        _ key: String,
        _ channel: UserID,
        _ contentHash: SHA256Digest,
        _ index: LogIndex
    ) throws(StoreError) -> ShardResult {
        guard !key.isEmpty else { return .refused(.missing(field: "idempotency_key")) }
        guard key.utf8.count <= StoreLimits.claimKeyBytesMax else {
            let limit = UInt32(StoreLimits.claimKeyBytesMax)
            return .refused(.tooLong(field: "idempotency_key", limit: limit))
        }
        let digest = Claim.digest(key: key, channel: channel)
        if let (_, claim) = try claims.find(digest) {
            guard claim.contentHash == contentHash else { return .refused(.keyReused) }
            return .claimed(caseID: claim.caseID)
        }
        try claims.insert(
            digest,
            contentHash: contentHash,
            at: memory.state.shardTime,
            index: index
        )
        return .claimed(caseID: nil)
    }

    /// Records the case that an incoming message was added to. If a case is already recorded, keeps
    /// that case and returns its ID.
    func recordClaim(
        _ key: String,
        _ channel: UserID,
        _ caseID: CaseID
    ) throws(StoreError) -> ShardResult {
        guard let (seq, claim) = try claims.find(Claim.digest(key: key, channel: channel)) else {
            return .refused(.notFound)
        }
        if let first = claim.caseID { return .claimed(caseID: first) }
        try claims.record(caseID, seq: seq)
        return .claimed(caseID: caseID)
    }
}
