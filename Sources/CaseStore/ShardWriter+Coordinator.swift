import CaseModel
import ClusterPrimitives

/// The coordinator's commands: pages of work on cases, fenced by its epoch, each case decided anew.
///
/// Why decided anew: the coordinator acts on what it heard some time ago. A case that was answered in the
/// meantime is not due any more, and the index says so; `decide` has the last word.
extension ShardWriter {
    func coordinate(
        _ command: ShardCommand,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        switch command {
        case .sweep(let epoch, let asOf, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try sweep(asOf: asOf, limit: limit, &changes)
        case .beginNight(let epoch, let night, let boundary):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try beginNight(night, boundary: boundary)
        case .archivePage(let epoch, let night, let boundary, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try archivePage(night, boundary: boundary, limit: limit, &changes)
        case .ownerGone(let epoch, let principal, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            return try ownerGone(principal, limit: limit, &changes)
        case .ownerBack(let epoch, let principal):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            if memory.gone.remove(principal) != nil { try gone.delete(principal) }
            return try answer(count: 0, more: false)
        case .offer(let epoch, let id, let agent, let reservation, let time):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            guard reservation > memory.state.reservationsEnded else {
                return try answer(count: 0, more: false)
            }
            let facts = AssignmentFacts(offerTime: time)
            let isTheirs = try carryOutBySystem(.assign(agent), on: id, assignment: facts, &changes)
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
        case .allowAutomatic(let address, let limit):
            return try allowAutomatic(address, perHour: limit)
        case .refuseMail(let key, let mail): return try refuse(mail, under: key)
        case .raiseVersion:
            return try answer(count: 0, more: false)
        case .onCase, .claim, .recordClaim:
            assertionFailure("a client's command")
            return .refused(.notFound)
        }
    }

    /// Remembers the highest epoch; false for an older one.
    private func admit(_ epoch: Epoch) -> Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsEpoch.isOn { return true }
        #endif
        guard epoch >= memory.state.epoch else { return false }
        if epoch > memory.state.epoch { memory.state.reservationsEnded = 0 }
        memory.state.epoch = epoch
        return true
    }

    /// Does what is due. Each timer that is taken goes, also where nothing may be done about it any more.
    private func sweep(
        asOf: Timestamp,
        limit: UInt32,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        // A clock that is ahead of the shard's may not make anything due.
        guard asOf <= memory.state.shardTime else { return .refused(.notDue(dueAt: asOf)) }
        var count: UInt32 = 0
        #if CASECLUSTER_FAULTS
        let isEarly = DeliberateFault.closesEarly.isOn
        let horizon = isEarly ? asOf + .seconds(1) : asOf
        #else
        let horizon = asOf
        #endif
        for (timer, id) in try timers.due(asOf: horizon, limit: limit) {
            try timers.remove(timer, of: id)
            if timer.kind.isByQueue { try renewTimes(of: id) }
            guard let record = try load(id)?.record else { continue }
            guard let action = timer.action(on: record, asOf: asOf) else {
                if timer.kind == .settle { try settle(id) } else { try forget(id) }
                count += 1
                continue
            }
            if try carryOutBySystem(action, on: id, mail: mail(of: record), &changes) {
                count += 1
                try callForHelp(id, for: timer.kind, &changes)
            } else if isClosed(record.queue) {
                // Where it would go nothing goes just now, because somebody wants to remove the queue.
                let later = memory.state.shardTime + StoreLimits.timerPause
                try timers.add(CaseTimer(at: later, kind: timer.kind), of: id)
            }
        }
        let next = try timers.first()
        // Progress is asked for, so that a row that nothing may be done about can't keep the sweep going.
        let more = count > 0 && next.map { $0 <= asOf } ?? false
        return .swept(count: count, more: more, nextDueAt: next)
    }

    /// How a word leaves that a timer says: as the question did that the customer has not answered.
    private func mail(of record: CaseRecord) -> MailFacts? {
        guard let domain = record.silence?.mailDomain, !domain.isEmpty else { return nil }
        return MailFacts(domain: domain, incarnation: memory.state.epoch.incarnation)
    }

    /// The queue may promise something else since the case changed last: then that is what is late, or not yet.
    private func renewTimes(of id: CaseID) throws(StoreError) {
        let (service, time) = (memory.state.service, memory.state.shardTime)
        try amend(id) { $0.renewed(service[$0.queue], at: time) }
    }

    /// Ends the time in which a move to another queue can be taken back.
    private func settle(_ id: CaseID) throws(StoreError) {
        let time = memory.state.shardTime
        try amend(id) { $0.settled(at: time) }
    }

    /// Changes what follows from time alone: no command, and so no version.
    private func amend(_ id: CaseID, _ change: (CaseRecord) -> CaseRecord) throws(StoreError) {
        guard let stored = try load(id) else { return }
        let record = change(stored.record)
        guard record != stored.record else { return }
        try save(StoredCase(record: record, isArchived: stored.isArchived), over: stored)
    }

    /// Has a case call for help whose time has just run out, where its queue says so.
    private func callForHelp(
        _ id: CaseID,
        for kind: CaseTimer.Kind,
        _ changes: inout [FeedItem]
    ) throws(StoreError) {
        let goals: [CaseTimer.Kind: ServiceGoal] = [.answer: .answer, .solution: .solution]
        guard let goal = goals[kind], let record = try load(id)?.record,
            record.clock(goal)?.stage == .late,
            memory.state.service[record.queue]?.callsForHelp == true
        else { return }
        _ = try carryOutBySystem(.callForHelp(HelpReason(late: goal)), on: id, &changes)
    }

    /// Takes over what the directory says of queues. Where one went to another team its cases go first, a page at a time: until
    /// all have, the shard goes by what it knew, and answers that there is more.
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
            for id in ids { _ = try carryOutBySystem(.followQueue(new), on: id, &changes) }
            count += ids.count
            guard count < StoreLimits.sweepPageMax else {
                return try answer(count: UInt32(count), more: true)
            }
        }
        memory.state.serviceVersion = version
        memory.state.service = queues
        try service.save(memory.state)
        return try answer(count: UInt32(count), more: false)
    }

    /// Raises the shard's time to the boundary: what closes from now on belongs to the next night.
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
            let oldest = boundary.rawValue - StoreLimits.figuresLifetime.milliseconds
            try figures.remove(before: oldest / FigureKey.quarterMilliseconds)
        }
        // Begun before: the same answer, and the first boundary stands.
        let more = try !cases.closed(before: memory.state.nightBoundary, limit: 1).isEmpty
        return try answer(count: 0, more: night == memory.state.night && more)
    }

    /// Archives a page of what was closed before the night began.
    private func archivePage(
        _ night: UInt64,
        boundary: Timestamp,
        limit: UInt32,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        guard night == memory.state.night, boundary == memory.state.nightBoundary else {
            // An earlier night is covered by the one that runs; a later one has not begun here.
            return night < memory.state.night
                ? try answer(count: 0, more: false)
                : .refused(.invalid(field: "night", reason: "it has not begun with this boundary"))
        }
        var count: UInt32 = 0
        for id in try cases.closed(before: boundary, limit: limit)
        where try carryOutBySystem(.archive(boundary: boundary), on: id, &changes) {
            count += 1
        }
        let more = try !cases.closed(before: boundary, limit: 1).isEmpty
        return try answer(count: count, more: count > 0 && more)
    }

    /// Releases a page of what somebody owned who is gone, and remembers that they are.
    private func ownerGone(
        _ principal: PrincipalID,
        limit: UInt32,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard let limit = pageLimit(limit) else { return Self.badLimit }
        if memory.gone.insert(principal).inserted { try gone.insert(principal) }
        var count: UInt32 = 0
        for id in try cases.owned(by: principal, limit: limit)
        where try carryOutBySystem(.release(note: Self.releaseNote), on: id, &changes) {
            count += 1
        }
        let more = try !cases.owned(by: principal, limit: 1).isEmpty
        return try answer(count: count, more: count > 0 && more)
    }

    /// Closes a queue for a while, or opens it, and counts what is in it that has not ended.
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

    /// Whether a queue takes no case in now.
    func isClosed(_ queue: QueueID) -> Bool {
        memory.state.closedQueues.contains {
            $0.queue == queue && $0.until > memory.state.shardTime
        }
    }

    private static let releaseNote = "The owner was removed from the directory."

    /// Give a random salt where the action says something of somebody.
    func carryOutBySystem(
        _ action: CaseAction,
        on id: CaseID,
        salt: [UInt8]? = nil,
        assignment: AssignmentFacts? = nil,
        mail: MailFacts? = nil,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> Bool {
        let actor = Actor(id: PrincipalID(StoreLimits.systemName), role: .system)
        let salt = salt ?? self.salt(for: id)
        let command = CaseCommand(
            actor: actor,
            target: id,
            action: action,
            salt: salt,
            mail: mail,
            assignment: assignment
        )
        guard case .success = try carryOut(command, &changes) else { return false }
        // The page's end asks the tables again; at most a page's rows, each written once all the same.
        try writeCases()
        return true
    }

    /// The coordinator's texts say nothing of anybody, so their salt need not be secret, only the same on
    /// every replica.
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
