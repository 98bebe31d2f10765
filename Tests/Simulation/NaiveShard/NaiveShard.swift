import BinaryCoding
import CaseModel
import Primitives

/// A reference model of a shard, built from arrays and dictionaries without SQL or caches.
/// The store must match its results and contents, and the coordinator's simulations run against it.
/// The model and the store both use `CaseMachine`, which is tested separately.
struct NaiveShard {
    /// The store's limits of the same names. By default, keys expire at once and emails do not
    /// wait.
    struct Limits {
        var keyLifetime = TimeSpan.seconds(0)
        var keySlack = TimeSpan.seconds(0)
        var keyPageMax = Int.max
        var timerPause = TimeSpan.seconds(0)
        var copyDelay = TimeSpan.seconds(0)
        var deliveryTimeout = TimeSpan.seconds(0)
    }

    typealias Delivery = (
        caseID: CaseID, entry: UInt64, copy: UInt32, nextAt: Timestamp, since: Timestamp,
        tries: UInt32, isAwaited: Bool, problem: String
    )

    struct Key {
        var scope: IdempotencyScope
        var at: Timestamp
        var isContact: Bool
        var result: ShardResult
    }

    struct KnownClaim {
        var key: String
        var channel: UserID
        var contentHash: SHA256Digest
        var caseID: CaseID?
    }

    static let system = Actor(id: UserID("system"), role: .system)

    let shard: ShardID
    var limits = Limits()
    var now = Timestamp.zero
    var lastID: CaseID?
    var shardCount: UInt64?
    var epoch = Epoch(incarnation: 0, term: .zero)
    var reservationsEnded: UInt64 = 0
    var night: UInt64 = 0
    var boundary = Timestamp.zero
    /// The cases, sorted by ID.
    var cases: [CaseRecord] = []
    /// The index of each case in `cases`.
    var positions: [CaseID: Int] = [:]
    var dispatch = DispatchView()
    var events: [CaseID: [CaseEvent]] = [:]
    /// The events of erased cases, which still count in the statistics.
    var erasedEvents: [CaseEvent] = []
    /// The erased cases that had needed no reply. Their records no longer say so.
    var erasedAside: Set<CaseID> = []
    var keys: [Key] = []
    var claims: [KnownClaim] = []
    var gone: Set<UserID> = []
    var closed: [QueueID: Timestamp] = [:]
    var service: (version: UInt64, queues: [QueueID: QueueService]) = (0, [:])
    var timers: [(at: Timestamp, id: CaseID, kind: CaseTimer.Kind)] = []
    /// The pending deliveries, sorted by case and entry.
    var deliveries: [Delivery] = []
    var automatic: [String: (hour: Int64, keys: [String])] = [:]
    var refused: Set<String> = []
    /// Each case's latest scheduled reply, with the salt of its command.
    var scheduled: [CaseID: (message: ScheduledMessage, by: SaltedActor)] = [:]

    subscript(id: CaseID) -> CaseRecord? { positions[id].map { cases[$0] } }

    mutating func apply(_ command: ShardCommand, at: Timestamp, index: UInt64) -> ShardResult {
        now = max(now, at)
        expire()
        switch command {
        case .putChunk, .repairFile, .erasePage, .onProfile, .eraseProfile, .skipNumbers,
            .importCase, .importMessages, .importProfile,
            .addImage, .keepImages, .releaseImages, .reserveObjects, .moveFiles, .forgetObjects:
            preconditionFailure("neither the random log nor a simulation sends this")
        case .raiseVersion: return swept(0, false)
        case .onCase(let command, let scope): return once(command, scope)
        case .claim(let key, let channel, let hash): return claim(key, channel, hash)
        case .recordClaim(let key, let channel, let id):
            guard let found = claims.firstIndex(where: { $0.key == key && $0.channel == channel })
            else { return .refused(.notFound) }
            if claims[found].caseID == nil { claims[found].caseID = id }
            return .claimed(caseID: claims[found].caseID)
        case .sweep(let epoch, let asOf, let limit, _, _):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            guard asOf <= now else { return .refused(.notDue(dueAt: asOf)) }
            let count = sweep(asOf, limit, index)
            return swept(count, timers.contains { $0.at <= asOf })
        case .beginNight(let epoch, let night, let boundary):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            if night > self.night {
                self.night = night
                self.boundary = boundary
                now = max(now, boundary)
            }
            return swept(0, night == self.night && !closedBefore(self.boundary).isEmpty, true)
        case .archivePage(let epoch, let night, let boundary, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            guard night == self.night, boundary == self.boundary else {
                return night < self.night
                    ? swept(0, false)
                    : .refused(
                        .invalid(field: "night", reason: "it has not begun with this boundary")
                    )
            }
            let count = work(closedBefore(boundary), limit, index) { _ in
                .archive(boundary: boundary)
            }
            return swept(count, !closedBefore(boundary).isEmpty)
        case .assigneeGone(let epoch, let user, let limit):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            gone.insert(user)
            let count = work(owned(by: user), limit, index) { _ in
                .release(note: "The assignee was removed from the directory.")
            }
            return swept(count, !owned(by: user).isEmpty)
        case .assigneeBack(let epoch, let user):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            gone.remove(user)
            return swept(0, false)
        case .offer(let epoch, let id, let agent, let reservation, let time):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            guard reservation > reservationsEnded, let record = self[id] else {
                return swept(0, false)
            }
            let facts = AssignmentContext(acceptTimeout: time)
            let count = work([record], 1, index, assignment: facts) { _ in .assign(agent) }
            return swept(count, false)
        case .endReservations(let epoch, let number):
            guard admit(epoch) else { return .refused(.staleEpoch) }
            reservationsEnded = max(reservationsEnded, number)
            return swept(0, false)
        case .closeQueue(let queue, let until):
            closed[queue] = until
            let ended: [CaseStatus] = [.closed, .archived, .deleted]
            let live = cases.filter { record in
                let isBinned = record.status == .deleted && !record.isErased
                return record.queue == queue && (isBinned || !ended.contains(record.status))
            }
            return swept(UInt32(live.count), false)
        case .setService(let version, let all):
            let queues = all.byQueue
            guard version > service.version else { return swept(0, false) }
            var count: UInt32 = 0
            for queue in queues.keys.sorted() {
                guard let old = service.queues[queue]?.team, let new = queues[queue]?.team,
                    old != new
                else { continue }
                let theirs = cases.filter { record in
                    let isOver = [.closed, .archived].contains(record.status) || record.isErased
                    return record.queue == queue && record.team == old && !isOver
                }
                _ = work(theirs, UInt32(theirs.count), index) { _ in .followQueue(new) }
                count += UInt32(theirs.count)
            }
            service = (version, queues)
            return swept(count, false)
        case .beginDelivery(let id, let entry, let copy, let attempt, let time):
            guard
                let position = deliveries.firstIndex(where: {
                    ($0.caseID, $0.entry, $0.copy) == (id, entry, copy)
                }),
                deliveries[position].tries + 1 == attempt, deliveries[position].nextAt <= now
            else { return swept(0, false) }
            deliveries[position].tries += 1
            deliveries[position].nextAt = now + time
            deliveries[position].problem = ""
            return swept(1, false)
        case .retryDeliveries(let id, let limit):
            let failed = deliveries.indices.filter { position in
                let known = deliveries[position]
                return (id == nil || known.caseID == id) && !known.problem.isEmpty
                    && known.nextAt > now
            }.prefix(Int(limit))
            for position in failed { deliveries[position].nextAt = now }
            return swept(UInt32(failed.count), failed.count == Int(limit))
        case .endDelivery(let result):
            let count: UInt32 = end(result) ? 1 : 0
            return swept(count, false)
        case .allowAutomatic(let address, let limit, let key):
            let hour = now.rawValue / 3_600_000
            let known = automatic[address].map { $0.hour == hour ? $0.keys : [] } ?? []
            if !key.isEmpty, known.contains(key) { return swept(1, false) }
            guard known.count < limit else { return swept(0, false) }
            automatic[address] = (hour, known + [key])
            return swept(1, false)
        case .readMention(let id, let person, let number):
            guard let read = self[id]?.readingMention(by: person, through: number) else {
                return swept(0, false)
            }
            amend(id) { _ in read }
            return swept(1, false)
        case .markSeen(let id, let number):
            guard let record = self[id],
                let seen = record.seen(
                    through: number,
                    service: service.queues[record.queue],
                    at: now
                )
            else { return swept(0, false) }
            amend(id) { _ in seen }
            return swept(1, false)
        case .rejectEmail(let key, _): return swept(refused.insert(key).inserted ? 1 : 0, false)
        }
    }

    private mutating func sweep(_ asOf: Timestamp, _ limit: UInt32, _ index: UInt64) -> UInt32 {
        let due = timers.filter { $0.at <= asOf }.sorted { left, right in
            (left.at, left.id, left.kind.rawValue) < (right.at, right.id, right.kind.rawValue)
        }
        var count: UInt32 = 0
        for timer in due.prefix(Int(limit)) {
            timers.removeAll { $0 == timer }
            if [.answer, .solution, .remind, .noReply].contains(timer.kind) {
                renewTimes(of: timer.id)
            }
            guard let record = self[timer.id] else { continue }
            if timer.kind == .settle { amend(timer.id) { [now] in $0.settled(at: now) } }
            if timer.kind == .forget || timer.kind == .settle {
                count += 1
                continue
            }
            let action: CaseAction =
                switch timer.kind {
                case .erase: .erase(reason: "It has been in the trash for 30 days.")
                case .forget, .settle, .resume: .resume
                case .close: .closeByTimer(asOf: asOf)
                case .remind: .remind
                case .call: .reportCall(CallReport(event: .timeout, at: asOf))
                case .noReply, .assistant: .noReply
                case .emailReplies: .emailReplies
                case .sendReply: .sendNow(entry: 0)
                case .decline: .decline(reason: "")
                case .answer: .sla(.answer)
                case .solution: .sla(.solution)
                case .urgent: .supervisorAlert(.urgent)
                }
            if work([record], 1, index, { _ in action }) == 1 {
                count += 1
                alertSupervisors(timer.id, action, index)
            } else if closed[record.queue].map({ $0 > now }) ?? false {
                timers.append((now + limits.timerPause, timer.id, timer.kind))
            }
        }
        return count
    }

    private mutating func renewTimes(of id: CaseID) {
        let (queues, time) = (service.queues, now)
        amend(id) { $0.renewed(queues[$0.queue], at: time) }
    }

    private mutating func amend(_ id: CaseID, _ change: (CaseRecord) -> CaseRecord) {
        guard let position = positions[id] else { return }
        let old = cases[position]
        cases[position] = change(old)
        retime(cases[position], after: old)
    }

    private mutating func alertSupervisors(_ id: CaseID, _ action: CaseAction, _ index: UInt64) {
        guard case .sla(let goal) = action,
            let record = self[id], record.clock(goal)?.stage == .late,
            service.queues[record.queue]?.alertWhenOverdue == true
        else { return }
        _ = work([record], 1, index) { _ in .supervisorAlert(AlertReason(late: goal)) }
    }

    private mutating func end(_ result: DeliveryResult) -> Bool {
        guard
            let position = deliveries.firstIndex(where: {
                ($0.caseID, $0.entry, $0.copy) == (result.caseID, result.entry, result.copy)
            })
        else { return false }
        let known = deliveries[position]
        var report = DeliveryReport(
            entry: known.entry,
            recipient: result.recipient,
            isAwaited: known.isAwaited,
            isAnswer: known.isAwaited
        )
        var action = CaseAction.delivered(report)
        if result.outcome != .arrived {
            guard known.tries == result.attempt else { return false }
            switch result.outcome {
            case .postponed(let problem, let pause)
            where now + pause < known.since + limits.deliveryTimeout:
                deliveries[position].nextAt = now + pause
                deliveries[position].problem = problem
                return true
            case .postponed(let reason, _), .refused(let reason): report.failure = reason
            case .arrived: break
            }
            action = .deliveryFailed(report)
        }
        deliveries.remove(at: position)
        if known.copy > 0, result.outcome == .arrived { return true }
        let command = CaseCommand(
            actor: Self.system,
            target: result.caseID,
            action: action,
            salt: result.salt
        )
        guard case .accepted = carryOut(command) else { return false }
        return true
    }

    private func closedBefore(_ boundary: Timestamp) -> [CaseRecord] {
        cases.filter { $0.status == .closed && $0.closedAt.map { $0 < boundary } ?? false }
            .sorted { ($0.closedAt ?? .zero, $0.id) < ($1.closedAt ?? .zero, $1.id) }
    }

    private func owned(by user: UserID) -> [CaseRecord] {
        cases.filter { record in
            record.assignee == user
                && [.assigned, .open, .parked, .pending].contains(record.status)
        }
        .sorted { ($0.status.rawValue, $0.id) < ($1.status.rawValue, $1.id) }
    }

    private func swept(_ count: UInt32, _ more: Bool, _ always: Bool = false) -> ShardResult {
        let next = timers.map(\.at).min()
        return .swept(count: count, more: more && (count > 0 || always), nextDueAt: next)
    }

    private mutating func admit(_ epoch: Epoch) -> Bool {
        guard epoch >= self.epoch else { return false }
        if epoch > self.epoch { reservationsEnded = 0 }
        self.epoch = epoch
        return true
    }

    private mutating func work(
        _ records: [CaseRecord],
        _ limit: UInt32,
        _ index: UInt64,
        assignment: AssignmentContext? = nil,
        _ action: (CaseRecord) -> CaseAction
    ) -> UInt32 {
        var count: UInt32 = 0
        for record in records.prefix(Int(limit)) {
            var writer = ByteWriter()
            writer.write(index)
            writer.write(record.id.rawValue)
            let salt = Array(SHA256Digest(hashing: writer.bytes).bytes.prefix(16))
            let action = action(record)
            var command = CaseCommand(
                actor: Self.system,
                target: record.id,
                action: action,
                salt: salt,
                assignment: assignment
            )
            if action == .remind,
                let domain = record.noReply?.mailDomain, !domain.isEmpty
            {
                command.mail = MailContext(domain: domain, incarnation: epoch.incarnation)
            }
            if action == .emailReplies, let domain = record.chat?.mailDomain, !domain.isEmpty {
                command.mail = MailContext(domain: domain, incarnation: epoch.incarnation)
            }
            if case .accepted = carryOut(command) { count += 1 }
        }
        return count
    }

    private mutating func retime(_ record: CaseRecord, after old: CaseRecord?) {
        guard old?.timers != record.timers else { return }
        for timer in old?.timers ?? [] {
            timers.removeAll { $0 == (timer.at, record.id, timer.kind) }
        }
        timers += record.timers.map { ($0.at, record.id, $0.kind) }
    }

    /// Records the timers and outgoing emails that a step produces.
    private mutating func note(_ step: CaseStep, after old: CaseRecord?, _ command: CaseCommand) {
        let id = step.record.id
        retime(step.record, after: old)
        for (position, event) in step.events.enumerated() {
            guard let mail = event.outgoingMail?.mail else { continue }
            let before: UInt64 = old?.entryCount ?? 0
            let entry = before + UInt64(position) + 1
            let isReply = command.actor.role.isStaff || command.action == .emailReplies
            deliveries += (0...mail.allCopies.count).map { (copy: Int) in
                Delivery(
                    caseID: id,
                    entry: entry,
                    copy: UInt32(copy),
                    nextAt: copy == 0 ? now : now + limits.copyDelay,
                    since: now,
                    tries: 0,
                    isAwaited: copy == 0 && isReply,
                    problem: ""
                )
            }
        }
        deliveries.sort { ($0.caseID, $0.entry, $0.copy) < ($1.caseID, $1.entry, $1.copy) }
    }

    private mutating func expire() {
        guard let oldest = keys.first(where: { !$0.isContact }),
            oldest.at + limits.keyLifetime + limits.keySlack <= now
        else { return }
        var left = limits.keyPageMax
        let limit = now.rawValue - limits.keyLifetime.milliseconds
        keys.removeAll { key in
            guard !key.isContact, left > 0, key.at.rawValue <= limit else { return false }
            left -= 1
            return true
        }
    }

    private mutating func once(_ command: CaseCommand, _ scope: IdempotencyScope) -> ShardResult {
        let isContact = command.actor.role == .intake || scope.isContact
        let known = keys.first {
            $0.isContact == isContact && $0.scope.user == scope.user
                && $0.scope.method == scope.method && $0.scope.key == scope.key
        }
        if let known {
            return known.scope.requestHash == scope.requestHash
                ? known.result : .refused(.keyReused)
        }
        if case .reserved(let reservation) = command.assignment?.capacity,
            reservation.epoch != epoch || reservation.number <= reservationsEnded
        {
            return .refused(.staleEpoch)
        }
        let result = carryOut(command)
        if case .refused(let refusal) = result, !refusal.isRemembered { return result }
        keys.append(Key(scope: scope, at: now, isContact: isContact, result: result))
        return result
    }

    private mutating func claim(
        _ key: String,
        _ channel: UserID,
        _ hash: SHA256Digest
    ) -> ShardResult {
        if let known = claims.first(where: { $0.key == key && $0.channel == channel }) {
            return known.contentHash == hash
                ? .claimed(caseID: known.caseID) : .refused(.keyReused)
        }
        claims.append(KnownClaim(key: key, channel: channel, contentHash: hash))
        return .claimed(caseID: nil)
    }

    private mutating func sendScheduledReply(
        of record: CaseRecord,
        _ command: CaseCommand
    ) -> ShardResult {
        guard let (message, by) = scheduled[record.id] else { return .refused(.notFound) }
        let reply = command.reply(
            scheduled: message,
            on: record,
            scheduler: by,
            incarnation: epoch.incarnation
        )
        guard command.actor.role == .system else { return carryOut(reply) }
        var hold = command
        hold.action = .holdReply(gone.contains(by.id) ? .authorRemoved : .refused)
        let result = carryOut(gone.contains(by.id) ? hold : reply)
        if case .accepted = result { return result }
        return carryOut(hold)
    }

    private mutating func carryOut(_ command: CaseCommand) -> ShardResult {
        let position = command.target.flatMap { positions[$0] }
        let old = position.map { cases[$0] }
        let newID = CaseID.next(after: lastID, at: now, in: shard)
        if command.shardCount > 0 { shardCount = UInt64(command.shardCount) }
        let own = UInt64(shard.rawValue)
        var number = cases.last.map { $0.number.rawValue + 1 } ?? CaseNumber.first.rawValue
        while number % (shardCount ?? own + 1) != own { number += 1 }
        let facts = ShardContext(
            assigneeIsGone: (old?.assignee ?? old?.moved?.assignee).map { gone.contains($0) }
                ?? false,
            candidateIsGone: gone.contains(command.candidate),
            service: service.queues,
            newNumber: CaseNumber(rawValue: number)
        )
        switch CaseMachine.step(old, command, at: now, facts: facts, newID: newID) {
        case .failure(let refusal):
            guard refusal == .unchanged, let old else { return .refused(refusal) }
            return .accepted(old.unchangedReceipt(at: now))
        case .success(let step)
        where
            (old?.queue != step.record.queue || command.action == .restore
            || command.action.name == .undoMerge && step.record.status.isLive)
            && closed[step.record.queue].map { $0 > now } ?? false:
            return .refused(.queueClosed(step.record.queue))
        case .success(let step):
            if command.action.name == .sendNow, let old {
                return sendScheduledReply(of: old, command)
            }
            if case .replyScheduled(let message) = step.events.first {
                let actor = command.actor
                let by = SaltedActor(salt: command.salt, id: actor.id, origin: actor.origin)
                scheduled[step.record.id] = (message, by)
            }
            let followUp = command.followUp(of: step.record, service.queues).map { carryOut($0) }
            if case .refused(let refusal) = followUp { return .refused(refusal) }
            if let position {
                cases[position] = step.record
            } else {
                positions[newID] = cases.count
                cases.append(step.record)
                lastID = newID
            }
            let erases = step.events.contains { if case .erased = $0 { true } else { false } }
            if erases {
                erasedEvents += events[step.record.id] ?? []
                if old?.milestones[.setAside] != nil { erasedAside.insert(step.record.id) }
                events[step.record.id] = []
                deliveries.removeAll { $0.caseID == step.record.id }
            }
            note(step, after: old, command)
            dispatch.note(step)
            events[step.record.id, default: []] += step.events
            if let further = command.triggerCommand(after: step) { return carryOut(further) }
            return followUp ?? .accepted(step.receipt)
        }
    }
}
