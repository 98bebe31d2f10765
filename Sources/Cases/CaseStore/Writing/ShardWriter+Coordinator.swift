import BinaryCoding
import CaseModel
import Primitives
import ReplicaStore

/// Applies the coordinator's commands. Each command processes a limited batch of cases. Commands
/// with an outdated coordinator epoch are rejected.
///
/// The coordinator's information may be stale, so the shard checks each case again with
/// `CaseMachine.decide`. For example, a case answered in the meantime is no longer due.
extension ShardWriter {
    func coordinate(
        _ command: ShardCommand,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        switch command {
        case .sweep(let epoch, let asOf, let limit, let held, let reads):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try sweep(asOf: asOf, limit: limit, heldThrough: held, reads: reads, &changes)
        case .putChunk(let file, let number, let bytes, let upload):
            if let id = upload?.caseID, try load(id)?.record.isErased != false {
                return .refused(.notFound)
            }
            if let upload, try !files.admit(upload, of: file, at: memory.state.shardTime) {
                return try answer(count: 0, more: false)
            }
            try files.put(bytes, as: number, of: file, at: memory.state.shardTime)
            try files.expire(at: memory.state.shardTime, limit: 1)
            return try answer(count: 1, more: false)
        case .addImage(let file, let size):
            let image = Attachment(size: size, sha256: file)
            let isStored = try files.addImage(image, at: memory.state.shardTime)
            return try answer(count: isStored ? 1 : 0, more: false)
        case .keepImages(let images):
            return try answer(count: try files.keepImages(images), more: false)
        case .releaseImages(let images):
            let count = try files.releaseImages(images, at: memory.state.shardTime)
            return try answer(count: count, more: false)
        case .repairFile(let part, let content):
            let isStored = try files.repair(part, with: content)
            // An erasure came first, so this entry has brought erased content back into the log.
            if !isStored { memory.state.erasedIndex = memory.state.appliedIndex }
            return try answer(count: isStored ? 1 : 0, more: false)
        case .reserveObjects(let names):
            try objects.reserve(names, at: memory.state.shardTime)
            return try answer(count: 0, more: false)
        case .moveFiles(let moved, let lost):
            (memory.hasFiles, memory.shrunkIndex) = (true, memory.state.appliedIndex)
            return try answer(count: try objects.move(moved, lost: lost), more: false)
        case .forgetObjects(let names):
            try objects.forget(names, at: memory.state.shardTime)
            return try answer(count: 0, more: false)
        case .beginNight(let epoch, let night, let boundary):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            try files.expire(at: memory.state.shardTime, limit: StoreLimits.uploadsExpiredMax)
            return try beginNight(night, boundary: boundary)
        case .archivePage(let epoch, let night, let boundary, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try archivePage(night, boundary: boundary, limit: limit, &changes)
        case .erasePage(let epoch, let cutoff, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try erasePage(closedBefore: cutoff, limit: limit, &changes)
        case .assigneeGone(let epoch, let user, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try assigneeGone(user, limit: limit, &changes)
        case .assigneeBack(let epoch, let user):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            if memory.gone.remove(user) != nil {
                try RemovedUsers(sql: sql).delete(user)
            }
            return try answer(count: 0, more: false)
        case .offer(let epoch, let id, let agent, let reservation, let time):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            guard reservation > memory.state.reservationsEnded else {
                return try answer(count: 0, more: false)
            }
            let facts = AssignmentContext(acceptTimeout: time)
            let isTheirs = try executeAsSystem(.assign(agent), on: id, assignment: facts, &changes)
            return try answer(count: isTheirs ? 1 : 0, more: false)
        case .endReservations(let epoch, let number):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            memory.state.reservationsEnded = max(memory.state.reservationsEnded, number)
            return try answer(count: 0, more: false)
        case .closeQueue(let queue, let until): return try close(queue, until: until)
        case .setService(let version, let queues):
            return try setService(queues.byQueue, version: version, &changes)
        case .beginDelivery(let id, let entry, let copy, let attempt, let time):
            return try beginDelivery(id, entry, copy: copy, attempt: attempt, lasting: time)
        case .endDelivery(let result): return try endDelivery(result, &changes)
        case .retryDeliveries(let id, let limit):
            guard let limit = pageLimit(limit) else { return Self.badLimit }
            return try retryDeliveries(of: id, limit: limit)
        case .allowAutomatic(let address, let limit, let key):
            return try allowAutomatic(address, perHour: limit, key: key)
        case .rejectEmail(let key, let mail): return try refuse(mail, under: key)
        case .readMention(let id, let person, let number):
            let read = try load(id)?.record.readingMention(by: person, through: number)
            if let read { try amend(id) { _ in read } }
            return try answer(count: read == nil ? 0 : 1, more: false)
        case .markSeen(let id, let number):
            return try answer(count: try markSeen(id, through: number) ? 1 : 0, more: false)
        case .raiseVersion:
            return try answer(count: 0, more: false)
        case .skipNumbers(let number):
            memory.state.lastNumber = max(memory.state.lastNumber, number)
            return try answer(count: 0, more: false)
        case .eraseProfile(let id):
            return try answer(count: try eraseProfile(id) ? 1 : 0, more: false)
        case .importCase(let order): return try importCase(order, &changes)
        case .importMessages(let page): return try importMessages(page, &changes)
        case .importProfile(let order): return try importProfile(order)
        case .onCase, .claim, .recordClaim, .onProfile:
            assertionFailure("a client's command")
            return .refused(.notFound)
        }
    }

    /// Returns false if `epoch` belongs to an outdated coordinator. Otherwise stores it as the
    /// newest epoch seen.
    private func admit(_ epoch: Epoch) -> Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsEpoch.isOn { return true }
        #endif
        guard epoch >= memory.state.epoch else { return false }
        if epoch > memory.state.epoch { memory.state.reservationsEnded = 0 }
        memory.state.epoch = epoch
        return true
    }

    /// Fires the timers that are due. Each fired timer is removed, even if its action no longer
    /// applies.
    private func sweep(
        asOf: Timestamp,
        limit: UInt32,
        heldThrough held: Timestamp,
        reads: [MailboxRead],
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        // Refuse the command if the coordinator's clock is ahead of the shard's time. Otherwise
        // timers would fire early.
        guard asOf <= memory.state.shardTime else { return .refused(.notDue(dueAt: asOf)) }
        var count: UInt32 = 0
        #if CASECLUSTER_FAULTS
        let isEarly = DeliberateFault.closesEarly.isOn
        let horizon = isEarly ? asOf + .seconds(1) : asOf
        #else
        let horizon = asOf
        #endif
        var unread = TimerTable.UnreadMail(reads, now: asOf)
        let due = try timers.due(asOf: horizon, limit: limit, heldThrough: held, unread: &unread)
        for (timer, id) in due {
            try timers.remove(timer, of: id)
            if timer.kind.isByQueue { try renewTimes(of: id) }
            guard let record = try load(id)?.record else { continue }
            guard var action = timer.action(on: record, asOf: asOf) else {
                if timer.kind == .settle { try settle(id) } else { try forget(id) }
                count += 1
                continue
            }
            if timer.kind == .sendReply {
                if timer.at <= held {
                    action = .holdReply(.restored)
                } else if unread.readAt(for: timer, in: record.queue.rawValue) < timer.at {
                    action = .holdReply(.mailboxUnread)
                }
            }
            let mail = record.mailContext(
                for: timer.kind,
                incarnation: memory.state.epoch.incarnation
            )
            if try executeAsSystem(action, on: id, mail: mail, &changes) {
                count += 1
                try alertSupervisors(id, for: timer.kind, &changes)
            } else if isClosed(record.queue) {
                // The timer's action was refused while the case's queue is closed for removal. Fire
                // the timer again later.
                let later = memory.state.shardTime + StoreLimits.timerPause
                try timers.add(CaseTimer(at: later, kind: timer.kind), of: id)
            }
        }
        let first = try timers.due(
            asOf: .distantFuture,
            limit: 1,
            heldThrough: held,
            unread: &unread
        )
        let next = [first.first?.timer.at, unread.retryAt].compactMap { $0 }.min()
        // Report more work only if this pass made progress. Otherwise a timer whose action is
        // always refused would cause an endless loop.
        let more = count > 0 && next.map { $0 <= asOf } ?? false
        return .swept(count: count, more: more, nextDueAt: next)
    }

    /// Records what a chat's visitor has seen. Returns true if a reply is newly seen.
    private func markSeen(_ id: CaseID, through number: UInt64) throws(StoreError) -> Bool {
        guard let record = try load(id)?.record else { return false }
        let (service, time) = (memory.state.service[record.queue], memory.state.shardTime)
        guard let seen = record.seen(through: number, service: service, at: time) else {
            return false
        }
        try amend(id) { _ in seen }
        return true
    }

    /// Recomputes a case's deadlines, because its queue's service targets may have changed since
    /// the case's last update.
    private func renewTimes(of id: CaseID) throws(StoreError) {
        let (service, time) = (memory.state.service, memory.state.shardTime)
        try amend(id) { $0.renewed(service[$0.queue], at: time) }
    }

    /// Ends the period in which a move to another queue can be undone.
    private func settle(_ id: CaseID) throws(StoreError) {
        let time = memory.state.shardTime
        try amend(id) { $0.settled(at: time) }
    }

    /// Applies a change caused only by the passing of time. It is not a command, so the case's
    /// version stays the same.
    private func amend(_ id: CaseID, _ change: (CaseRecord) -> CaseRecord) throws(StoreError) {
        guard let stored = try load(id) else { return }
        let record = change(stored.record)
        guard record != stored.record else { return }
        try save(StoredCase(record: record, isArchived: stored.isArchived), over: stored)
    }

    /// Alerts the supervisors that a case has just missed its deadline, if its queue is configured
    /// for such alerts.
    private func alertSupervisors(
        _ id: CaseID,
        for kind: CaseTimer.Kind,
        _ changes: inout [FeedItem]
    ) throws(StoreError) {
        let goals: [CaseTimer.Kind: ServiceGoal] = [.answer: .answer, .solution: .solution]
        guard let goal = goals[kind], let record = try load(id)?.record,
            record.clock(goal)?.stage == .late,
            memory.state.service[record.queue]?.alertWhenOverdue == true
        else { return }
        _ = try executeAsSystem(.supervisorAlert(AlertReason(late: goal)), on: id, &changes)
    }

    /// Stores new queue settings from the directory. If a queue now belongs to another team, its
    /// cases must first be transferred to that team, one batch per command. Until all are
    /// transferred, the shard keeps the old settings and returns `more: true`.
    private func setService(
        _ queues: [QueueID: QueueService],
        version: UInt64,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard version > memory.state.serviceVersion else {
            return try answer(count: 0, more: false)
        }
        var count = 0
        for queue in queues.keys.sorted() {
            guard let old = memory.state.service[queue]?.team, let new = queues[queue]?.team,
                old != new
            else { continue }
            let limit = StoreLimits.sweepPageMax - count
            let ids = limit > 0 ? try cases.live(in: queue, of: old, limit: limit) : []
            for id in ids { _ = try executeAsSystem(.followQueue(new), on: id, &changes) }
            count += ids.count
            guard count < StoreLimits.sweepPageMax else {
                return try answer(count: UInt32(count), more: true)
            }
        }
        memory.state.serviceVersion = version
        memory.state.service = queues
        try StateTable(sql: sql).saveService(of: memory.state)
        return try answer(count: UInt32(count), more: false)
    }

    /// Begins an archive run. Advances the shard's time to the cutoff time `boundary`, so
    /// that cases closed from now on are left for the next run.
    private func beginNight(_ night: UInt64, boundary: Timestamp) throws(StoreError) -> ShardResult
    {
        guard night > 0 else { return .refused(.missing(field: "night")) }
        if night > memory.state.night {
            guard boundary <= memory.state.shardTime + StoreLimits.nightAheadMax else {
                return .refused(.invalid(field: "boundary", reason: "more than a day ahead"))
            }
            memory.state.night = night
            memory.state.nightBoundary = boundary
            memory.state.shardTime = max(memory.state.shardTime, boundary)
        }
        // A repeated command for an archive run leaves the stored cutoff time unchanged. New or
        // repeated, the response says whether cases remain to be archived.
        let more = try !cases.closed(before: memory.state.nightBoundary, limit: 1).isEmpty
        return try answer(count: 0, more: night == memory.state.night && more)
    }

    /// Archives one batch of the cases that were closed before the archive run's cutoff time.
    private func archivePage(
        _ night: UInt64,
        boundary: Timestamp,
        limit: UInt32,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        guard night == memory.state.night, boundary == memory.state.nightBoundary else {
            // The command is not for this shard's current archive run. If it is for an earlier run,
            // report that nothing is left, because the current run archives those cases too.
            // Otherwise refuse it, because its run has not begun here.
            return night < memory.state.night
                ? try answer(count: 0, more: false)
                : .refused(.invalid(field: "night", reason: "it has not begun with this boundary"))
        }
        var count: UInt32 = 0
        for id in try cases.closed(before: boundary, limit: limit)
        where try executeAsSystem(.archive(boundary: boundary), on: id, &changes) {
            count += 1
        }
        let more = try !cases.closed(before: boundary, limit: 1).isEmpty
        return try answer(count: count, more: count > 0 && more)
    }

    /// Erases one batch of the archived cases that were closed before `cutoff`.
    private func erasePage(
        closedBefore cutoff: Timestamp,
        limit: UInt32,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        guard cutoff + StoreLimits.caseRetentionMin <= memory.state.shardTime else {
            return .refused(.invalid(field: "closed_before", reason: "less than a year ago"))
        }
        let erase = CaseAction.erase(reason: "Its retention period has ended.")
        var count: UInt32 = 0
        for id in try cases.archived(closedBefore: cutoff, limit: limit)
        where try executeAsSystem(erase, on: id, &changes) {
            count += 1
        }
        let more = try !cases.archived(closedBefore: cutoff, limit: 1).isEmpty
        return try answer(count: count, more: count > 0 && more)
    }

    /// Records that a user was removed, and releases one page of their cases.
    private func assigneeGone(
        _ user: UserID,
        limit: UInt32,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        if memory.gone.insert(user).inserted {
            try RemovedUsers(sql: sql).insert(user)
        }
        var count: UInt32 = 0
        for id in try cases.owned(by: user, limit: limit)
        where try executeAsSystem(.release(note: Self.releaseNote), on: id, &changes) {
            count += 1
        }
        let more = try !cases.owned(by: user, limit: 1).isEmpty
        return try answer(count: count, more: count > 0 && more)
    }

    /// Closes a queue until the given time, or reopens it if `until` is nil. Returns the number of
    /// its cases that have not ended.
    private func close(_ queue: QueueID, until: Timestamp?) throws(StoreError) -> ShardResult {
        let now = memory.state.shardTime
        memory.state.closedQueues.removeAll { $0.queue == queue || $0.until <= now }
        if let until {
            guard memory.state.closedQueues.count < StoreLimits.closedQueuesMax else {
                let limit = UInt32(StoreLimits.closedQueuesMax)
                return .refused(.tooLong(field: "queues that are being removed", limit: limit))
            }
            memory.state.closedQueues.append(ClosedQueue(queue: queue, until: until))
        }
        let count = try cases.countLive(in: queue)
        return .swept(count: count, more: false, nextDueAt: try timers.first())
    }

    /// Returns true if the queue currently accepts no cases.
    func isClosed(_ queue: QueueID) -> Bool {
        memory.state.closedQueues.contains {
            $0.queue == queue && $0.until > memory.state.shardTime
        }
    }

    private static let releaseNote = "The assignee was removed from the directory."

    /// Executes an action with the system as the actor. `salt` is for the audit hash. The default
    /// salt is predictable, so pass a random one if the action contains personal data.
    func executeAsSystem(
        _ action: CaseAction,
        on id: CaseID,
        salt: [UInt8]? = nil,
        assignment: AssignmentContext? = nil,
        mail: MailContext? = nil,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> Bool {
        let actor = Actor(id: UserID(StoreLimits.systemName), role: .system)
        let salt = salt ?? self.salt(for: id)
        let command = CaseCommand(
            actor: actor,
            target: id,
            action: action,
            salt: salt,
            mail: mail,
            assignment: assignment
        )
        guard case .success = try execute(command, &changes) else { return false }
        // Write the buffered case rows now, because the caller will query the tables. Buffering
        // longer would save no writes, because the caller changes each case only once.
        try writeCases()
        return true
    }

    /// Derives a salt that is the same on every replica. It need not be secret, because the
    /// coordinator's texts contain no personal data.
    private func salt(for id: CaseID) -> [UInt8] {
        var writer = ByteWriter(reserving: 32)
        writer.write(memory.state.appliedIndex.rawValue)
        writer.write(id.rawValue)
        return Array(SHA256Digest(hashing: writer.bytes).bytes.prefix(CaseLimits.saltBytes))
    }

    private func answer(count: UInt32, more: Bool) throws(StoreError) -> ShardResult {
        .swept(count: count, more: more, nextDueAt: try timers.first())
    }

    private func pageLimit(_ limit: UInt32) -> Int? {
        (1...UInt32(StoreLimits.sweepPageMax)).contains(limit) ? Int(limit) : nil
    }

    private static let badLimit = ShardResult.refused(
        .invalid(field: "limit", reason: "1 to \(StoreLimits.sweepPageMax)")
    )
}
