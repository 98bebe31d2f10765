import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RaftCore

/// Checks that timers never fire early or twice. It computes the due times independently from the
/// committed commands. Each command is examined once, when the first replica applies it.
final class TimerCheck {
    /// How late a timer may fire in a healthy cluster, allowing for elections and for refusals
    /// caused by clock skew.
    private static let latenessMax = TimeSpan(milliseconds: 10_000)
    /// The interval at which the coordinator polls each shard for due timers, in case it missed a
    /// notification.
    private static let recheckTime = TimeSpan(
        milliseconds: Int64(PlannerLimits.recheckTicks) * PlannerLimits.tickMillisecondsMax
    )

    private unowned let world: World
    private var seen: [ShardID: LogIndex] = [:]
    /// The entries of each case that are automatic emails: reminders, and an integration's replies.
    private var unawaited: [CaseID: Set<UInt64>] = [:]
    /// Each case's changes, for the message of a failure.
    private var steps: [CaseID: [(action: ActionName, at: Timestamp)]] = [:]
    /// The time at which each case is due: a resolved case closes, a parked case resumes, or the
    /// wait for a reply ends.
    private var due: [CaseID: Timestamp] = [:]
    /// For each resolved case, the length of the period in which it can be reopened.
    private var windows: [CaseID: TimeSpan] = [:]
    /// For each case, the number of the history entry at which its latest proposed solution starts.
    private var solutions: [CaseID: UInt64] = [:]
    private var lastWords: [CaseID: Timestamp] = [:]
    private var undelivered: [CaseID: Int] = [:]
    private var solvedAt: [CaseID: Timestamp] = [:]
    /// The time each case started waiting for a reply, and whether a reminder may still be sent to
    /// the customer.
    private var silences: [CaseID: (since: Timestamp, isToRemind: Bool)] = [:]
    private var closedAt: [CaseID: Timestamp] = [:]
    /// The saved timers of cases in the trash. They apply again if a case is restored.
    private var binned: [CaseID: (status: CaseStatus?, due: Timestamp?, closedAt: Timestamp?)] = [:]
    /// The timers of cases that were moved to another queue. They are needed again if a move is
    /// undone.
    private var moved: [CaseID: (due: Timestamp?, noReply: (Timestamp, Bool)?)] = [:]
    private var archived: Set<CaseID> = []
    /// The chats that are still ringing: no agent has worked on them yet.
    private var rings: Set<CaseID> = []
    private var creates: [SHA256Digest: CaseID] = [:]
    private var epochs: [ShardID: Epoch] = [:]
    private var times: [ShardID: Timestamp] = [:]
    /// The assignee of each assigned or open case. A case is listed only if the coordinator chose its
    /// assignee, or confirmed that the assignee had room for it.
    private(set) var given: [CaseID: UserID] = [:]

    init(_ world: World) { self.world = world }

    /// Whether the coordinator has nothing left to do.
    var isSettled: Bool {
        due.isEmpty && closedAt.keys.allSatisfy { archived.contains($0) }
    }

    /// Describes an overdue timer, or returns nil if there is none. `calm` is the time since which
    /// no fault has occurred.
    ///
    /// Case timers are allowed extra time. A shard's notification about a timer can be lost during
    /// a coordinator failover, and the new coordinator then finds the timer only at its next poll.
    /// The archive run gets no extra time, because its state is persisted.
    func late(at now: Timestamp, calm: Timestamp) -> String? {
        let archivedBy = TimeSpan(milliseconds: world.options.nightSeconds * 1_000)
        for (id, time) in closedAt.sorted(by: { $0.key < $1.key }) where !archived.contains(id) {
            guard max(time, calm) + archivedBy + Self.latenessMax < now else { continue }
            return "case \(id) closed at \(time), and the night after is over"
        }
        for (id, time) in due.sorted(by: { $0.key < $1.key }) {
            guard max(time, calm) + Self.recheckTime + Self.latenessMax < now else { continue }
            return "case \(id) was due at \(time)"
        }
        return nil
    }

    /// A human-readable description of the coordinator's remaining work.
    var unsettled: String {
        let waiting = due.sorted { $0.key < $1.key }
            .map { "case \($0.key) due at \($0.value)" }
        let closed = closedAt.keys.sorted().filter { !archived.contains($0) }
        return (waiting + closed.map { "case \($0) closed" }).prefix(3).joined(separator: ", ")
    }

    /// Checks an applied entry and updates the expected timers.
    func applied(_ shard: ShardID, _ result: AppliedResult, _ entry: LogEntry) {
        guard result.index > seen[shard] ?? .zero else { return }
        seen[shard] = result.index
        guard case .answered(let answer, let remembered) = result.outcome else { return }
        let command: StampedShardCommand
        do throws(ProtoDecodingError) {
            command = try StampedShardCommand(decoding: entry.payload)
        } catch {
            return world.fail("shard \(shard): entry \(entry.index) does not decode: \(error)")
        }
        if remembered, !result.changes.isEmpty {
            world.fail("shard \(shard): a remembered command changed something")
        }
        for item in result.changes {
            if item.at < times[shard] ?? .zero { world.fail("shard \(shard): its time falls") }
            times[shard] = item.at
            steps[item.caseID, default: []].append((item.action, item.at))
        }
        if answer == .refused(.staleEpoch) {
            world.coverage[.epochFenced] += 1
        } else if let epoch = command.command.epoch {
            if let highest = epochs[shard], epoch < highest {
                world.fail("shard \(shard) obeys epoch \(epoch) after \(highest)")
            }
            epochs[shard] = epoch
        }
        // A widget's chat rings and waits by other rules than those below. `ChatBook` takes it.
        var result = result
        result.changes = world.chats.applied(command.command, result.changes)
        result.changes = world.schedules.applied(command.command, result.changes)
        result.changes = world.triggers.applied(command.command, result.changes)
        result.changes = world.merges.applied(command.command, result.changes)
        for item in result.changes { note(item, isGiven: command.command.isGift) }
        if case .onCase(let inner, let scope) = command.command {
            onCase(inner, scope, result)
        } else {
            for item in result.changes { byTimer(item, command.command) }
        }
    }

    /// Checks that no agent is assigned more cases than their case limit. A case does not count if
    /// it became active again because the customer wrote.
    private func note(_ item: FeedItem, isGiven: Bool) {
        if [.open, .parked, .pending, .resolved].contains(item.after.status) {
            rings.remove(item.caseID)
        }
        let assignee = item.after.assignee
        let isInHand = item.after.status == .assigned || item.after.status == .open
        guard isInHand, let assignee, isGiven || given[item.caseID] == assignee else {
            given[item.caseID] = nil
            return
        }
        given[item.caseID] = assignee
        let count = given.values.count { $0 == assignee }
        if let entry = Conversation.staff.first(where: { $0.id == assignee }),
            count > entry.effectiveCaseLimit
        {
            world.fail(
                "\(assignee) was given \(count) cases, and may have \(entry.effectiveCaseLimit)"
            )
        }
    }

    private func onCase(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ result: AppliedResult
    ) {
        for item in result.changes {
            if item.action == .create {
                if let other = creates[scope.digest], other != item.caseID {
                    world.fail("one key made two cases, \(other) and \(item.caseID)")
                }
                creates[scope.digest] = item.caseID
                if case .create(let new) = command.action, new.channel == .chat {
                    rings.insert(item.caseID)
                }
            }
            switch command.action {
            // Resolving a resolved case changes nothing, and leaves only the command's further parts.
            case .resolve(_, let message) where item.action != .update:
                windows[item.caseID] = command.reopenWindow
                solutions[item.caseID] = item.firstEntry
                solvedAt[item.caseID] = item.at
                if !message.isEmpty { said(command, item) }
            case .requestInfo:
                silences[item.caseID] = (since: item.at, isToRemind: command.mail != nil)
                said(command, item)
            case .reply where command.actor.role.isStaff:
                if item.after.status == .pending, item.before?.status ?? .pending != .pending {
                    silences[item.caseID] = (since: item.at, isToRemind: command.mail != nil)
                }
                said(command, item)
            case .reply where command.actor.role == .integration:
                unawaited[item.caseID, default: []].insert(item.firstEntry)
            case .park(_, let until):
                due[item.caseID] = until
                silences[item.caseID] = nil
                if until == nil { silences[item.caseID] = (since: item.at, isToRemind: false) }
            case .delete, .markSpam:
                let id = item.caseID
                binned[id] = (status: item.before?.status, due: due[id], closedAt: closedAt[id])
            case .restore:
                let before = binned.removeValue(forKey: item.caseID)
                (due[item.caseID], closedAt[item.caseID]) = (before?.due, before?.closedAt)
            // An update that clears the assignee is a transfer to the case's own queue.
            case .transferToQueue,
                .update where item.before?.assignee != nil && item.after.assignee == nil:
                let noReply = silences[item.caseID].map { ($0.since, $0.isToRemind) }
                moved[item.caseID] = (due[item.caseID], noReply)
            case .undoTransfer:
                let before = moved.removeValue(forKey: item.caseID)
                due[item.caseID] = before?.due
                silences[item.caseID] = before?.noReply.map { (since: $0.0, isToRemind: $0.1) }
            default: break
            }
            settle(item)
            let expected: Timestamp? =
                switch item.action {
                case .delete, .markSpam: item.at + CaseLimits.trashTime
                case .erase: item.at + CaseLimits.erasureNoticeTime
                default: [due[item.caseID], reminder(of: item)].compactMap(\.self).min()
                }
            // If the feed item reports a due time, it must equal the expected one. Skip cases that
            // are urgent or were moved to another queue, because they have timers that `expected`
            // does not cover.
            let hasOthers =
                item.after.priority == .urgent || item.after.movedBy != nil
                || item.action == .undoTransfer
            if let said = item.dueAt, said != expected, !hasOthers {
                world.fail("case \(item.caseID) says it is due at another time than it should")
            }
            if item.after.status == .closed {
                closedAt[item.caseID] = closedAt[item.caseID] ?? item.at
            }
            if item.after.status == .deleted {
                world.coverage[.caseDeleted] += 1
                closedAt[item.caseID] = nil
            }
        }
    }

    /// Records a staff message to the customer, which is delivered either immediately or later by
    /// email.
    private func said(_ command: CaseCommand, _ item: FeedItem) {
        if command.mail == nil {
            lastWords[item.caseID] = item.at
        } else {
            undelivered[item.caseID, default: 0] += 1
        }
    }

    /// Updates the due time of a resolved or waiting case. Clears it if the case is active again.
    private func settle(_ item: FeedItem) {
        let id = item.caseID
        let lastWord = undelivered[id, default: 0] > 0 ? nil : lastWords[id] ?? .zero
        switch item.after.status {
        case .resolved:
            let end = windows[id].flatMap { window in
                lastWord.map { max(solvedAt[id] ?? .zero, $0) + window }
            }
            due[id] = end
        case .pending:
            let since = silences[id]?.since ?? .zero
            due[id] = lastWord.map { max(since, $0) + Conversation.noReply.endsAfter }
        case .parked:
            if let noReply = silences[id] {
                due[id] = noReply.since + Conversation.noReply.endsAfter
            }
        case .assigned: break
        case .deleted: due[id] = nil
        default: (due[id], silences[id]) = (nil, nil)
        }
    }

    /// Returns the time at which the customer should be reminded, if any.
    private func reminder(of item: FeedItem) -> Timestamp? {
        let (id, noReply) = (item.caseID, Conversation.noReply)
        guard item.after.status == .pending, silences[id]?.isToRemind == true, let end = due[id],
            let time = noReply.remindsAfter
        else { return nil }
        return end + time + TimeSpan(milliseconds: -noReply.endsAfter.milliseconds)
    }

    private func byTimer(_ item: FeedItem, _ command: ShardCommand) {
        switch (item.action, command) {
        case (_, .endDelivery(let result))
        where unawaited[item.caseID]?.contains(result.entry) == true:
            // The case does not wait for an automatic email, and its delivery moves no time.
            settle(item)
        case (.delivered, .endDelivery(let result)):
            undelivered[item.caseID, default: 0] -= 1
            // A delivered email restarts the time that the customer has to reply. Exception: the
            // case is resolved, and the email was written before the solution was proposed.
            let status = binned[item.caseID]?.status ?? item.after.status
            if status != .resolved || result.entry >= solutions[item.caseID] ?? 0 {
                lastWords[item.caseID] = item.at
            }
            settle(item)
        case (.deliveryFailed, .endDelivery(let result)) where result.copy == 0:
            undelivered[item.caseID, default: 0] -= 1
            settle(item)
        case (.closeByTimer, .sweep(_, let asOf, _, _, _)):
            world.coverage[.closedByTimer] += 1
            check(item, asOf)
            closedAt[item.caseID] = item.at
        case (.resume, .sweep(_, let asOf, _, _, _)):
            world.coverage[.resumedByTimer] += 1
            check(item, asOf)
        case (.remind, .sweep(_, let asOf, _, _, _)):
            world.coverage[.customerReminded] += 1
            guard let time = reminder(of: item), time <= asOf else {
                return fail(item, "the customer is reminded early, or twice")
            }
            silences[item.caseID]?.isToRemind = false
            unawaited[item.caseID, default: []].insert(item.firstEntry)
        case (.noReply, .sweep(_, let asOf, _, _, _)):
            world.coverage[.silenceEnded] += 1
            check(item, asOf)
            settle(item)
        case (.assign, .offer(_, _, _, _, let time)):
            world.coverage[.caseOffered] += 1
            // An offer to an agent expires only if the case is a chat that no agent has
            // answered yet.
            due[item.caseID] = rings.contains(item.caseID) ? time.map { item.at + $0 } : nil
        case (.decline, .sweep(_, let asOf, _, _, _)):
            world.coverage[.offerEnded] += 1
            check(item, asOf)
        case (.release, .assigneeGone):
            world.coverage[.assigneeLeft] += 1
            // The case has lost its assignee and is back in the queue. If it was parked, its timer for
            // resuming no longer applies.
            due[item.caseID] = nil
        case (.archive, .archivePage(_, _, let boundary, _)):
            world.coverage[.archived] += 1
            if !archived.insert(item.caseID).inserted {
                world.fail("case \(item.caseID) is archived twice")
            }
            if let closed = closedAt[item.caseID], closed >= boundary {
                world.fail("case \(item.caseID) closed at \(closed) is archived by \(boundary)")
            }
        default: break
        }
    }

    private func check(_ item: FeedItem, _ asOf: Timestamp) {
        guard let time = due.removeValue(forKey: item.caseID) else {
            return fail(item, "the timer acts without a reason, or twice")
        }
        if item.at < time || asOf < time { fail(item, "the timer acts before \(time)") }
    }

    private func fail(_ item: FeedItem, _ problem: String) {
        let history = steps[item.caseID, default: []].map { "\($0.action) at \($0.at)" }
        world.fail("case \(item.caseID): \(problem): \(history)")
    }
}

extension ShardCommand {
    /// Whether this command assigns a case with the coordinator's approval. Either the coordinator
    /// offers the case to an agent, or it has reserved room for the case within the agent's limit.
    fileprivate var isGift: Bool {
        switch self {
        case .offer: true
        case .onCase(let command, _): command.assignment?.capacity != nil
        default: false
        }
    }

    /// The coordinator's epoch, or nil if the command does not come from the coordinator.
    fileprivate var epoch: Epoch? {
        switch self {
        case .sweep(let epoch, _, _, _, _), .beginNight(let epoch, _, _),
            .archivePage(let epoch, _, _, _), .erasePage(let epoch, _, _),
            .assigneeGone(let epoch, _, _), .assigneeBack(let epoch, _),
            .offer(let epoch, _, _, _, _), .endReservations(let epoch, _):
            epoch
        case .onCase, .claim, .recordClaim, .closeQueue, .beginDelivery, .endDelivery,
            .allowAutomatic, .rejectEmail, .setService, .retryDeliveries, .raiseVersion, .putChunk,
            .repairFile, .markSeen, .readMention, .onProfile, .eraseProfile, .skipNumbers,
            .importCase, .importMessages, .importProfile,
            .addImage, .keepImages, .releaseImages, .reserveObjects, .moveFiles, .forgetObjects:
            nil
        }
    }
}
