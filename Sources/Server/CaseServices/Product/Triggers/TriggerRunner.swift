import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import Primitives
import ShardRuntime
import Translations

/// Turns the triggers that match a stored case into one command, and proposes it.
///
/// The command expects the version that was read, and the case marks what it has answered. A runner
/// therefore keeps nothing, and may repeat any step.
struct TriggerRunner: Sendable {
    /// The latest entries of a case that are searched for the triggers' earlier runs and emails.
    private static let recentEntriesMax: UInt64 = 200
    /// The pause for an email whose mailbox does not work.
    private static let longPause = TimeSpan.seconds(300)

    let context: ServiceContext

    /// Runs the triggers on a shard's next changes.
    func perform(_ step: FeedSchedule.Step) async throws -> FeedSchedule.Outcome {
        let state = context.system.machine.state
        let set = context.compiledTriggers.current(in: state)
        let triggers = set.triggers.filter { $0.runsOn != .created && $0.runsOn != .timeInStatus }
        let query = ReadTriggerChanges(
            after: step.after,
            since: triggers.map(\.activeSince).min() ?? .zero,
            kinds: TriggerWhen.allCases.filter(set.kinds.contains)
        )
        let page = try await context.query(query, of: context.shards[step.shard])
        // A trigger that was saved during the read must see the changes that came after it.
        guard context.system.machine.state.directoryVersion == state.directoryVersion else {
            return .read(position: step.after, hasMore: true, delivery: nil)
        }
        for change in page.changes {
            guard try await answer(change, set, state) else {
                return .read(position: change.position - 1, hasMore: true, delivery: nil)
            }
        }
        return .read(position: page.position, hasMore: page.hasMore, delivery: nil)
    }

    /// Returns false if the case must be read again.
    private func answer(
        _ change: ReadTriggerChanges.Change,
        _ set: TriggerSet,
        _ state: SystemState
    ) async throws -> Bool {
        let record = change.record
        guard let cause = TriggerCause(change.versions[...], of: record) else { return true }
        let candidates = set.candidates(for: cause.event, of: record, state)
        var found = try await context.matchingCompany(candidates, of: record.requester)
        guard !found.isEmpty, stop(of: record) == nil else { return true }
        let isChatLine = record.isLiveChat && cause.isReply
        if isChatLine {
            // A chat's lines are one message, or they would use up the case's runs in a minute.
            let acted = try await recentEntries(of: record)
                .filter { $0.createdAtMs > (cause.event.at - .days(1)).rawValue }
                .flatMap { $0.triggerNames ?? [] }
            found.removeAll { acted.contains($0.name) }
            guard !found.isEmpty else { return true }
        }
        let actions = TriggerActions(found, state)
        var order = TriggerOrder(actions, in: record.queue, state)
        order.run.answersVersion = cause.version
        cause.dropOutdated(from: &order)
        if let reply = actions.email {
            order.email = try await text(of: reply, on: record, state)
            if state.withholdsMail(writtenAt: cause.event.at) {
                order.holdEmail(.restored)
            } else if let obstacle = isChatLine ? .sender : cause.obstacleToEmail(on: record) {
                order.holdEmail(obstacle)
            } else if try await recentEntries(of: record).repeats(
                order.email,
                since: context.clock.now() - .days(1)
            ) {
                order.holdEmail(.alreadySent)
            }
        }
        try await countEmail(in: &order, on: record, key: "\(cause.version)")
        return try await propose(order, on: record, checksVersion: !cause.isBusy)
    }

    /// Runs the time triggers that are due on a case, which must have been read after `mail`.
    /// Returns the time at which to look at the case again, if one of them must wait.
    func runWaits(
        on record: CaseRecord,
        due candidates: [Trigger],
        _ set: TriggerSet,
        mail: TriggerWaitJob.Mailboxes,
        at now: Timestamp
    ) async throws -> Timestamp? {
        let state = context.system.machine.state
        var due = try await context.matchingCompany(candidates, of: record.requester)
        guard !due.isEmpty else { return nil }
        if let end = stop(of: record) { return end }
        var isForThirdParty = false
        if case .external? = record.pendingReason { isForThirdParty = true }
        func emails(_ trigger: Trigger) -> Bool { !trigger.savedReply.isEmpty && !isForThirdParty }
        let hours = state.rules(of: record.queue).service.hours
        func end(of trigger: Trigger) -> Timestamp {
            guard let wait = set.waits.first(where: { $0.id == trigger.id }),
                let since = emails(trigger) ? record.emailWaitSince : record.statusSince
            else { return now + TriggerWaitJob.interval }
            // Two hours in a queue are not over for a case that has just been moved there.
            return wait.end(
                from: trigger.queues.isEmpty ? since : max(since, record.queuedAt),
                hours
            )
        }
        var retries = due.map { end(of: $0) }.filter { $0 > now }
        due.removeAll { end(of: $0) > now }
        let ran = set.triggers.filter { record.triggerMarks?.waits.contains($0.id) == true }
        var entries: [Entry] = []
        // The emails wait together, or a shorter wait's would leave just before a longer one's.
        if let last = due.filter(emails).map({ end(of: $0) }).max() {
            var later = delay(after: last, on: record, mail, at: now, state)
            if later == nil { entries = try await recentEntries(of: record) }
            // After an email that left late, the next keeps their distance, up to a day.
            if let earlier = ran.filter(emails).map({ end(of: $0) }).max(),
                let sent = entries.last(where: \.isAutomaticEmail)
            {
                let distance = min(last - earlier, .days(1))
                let ripe = Timestamp(rawValue: sent.createdAtMs) + distance - Self.longPause
                if ripe > now { later = ripe }
            }
            if let later {
                retries.append(later)
                due.removeAll(where: emails)
            }
        }
        guard !due.isEmpty else { return retries.min() }
        let actions = TriggerActions(due: due, of: record, ran: ran, state)
        var order = TriggerOrder(actions, in: record.queue, state)
        order.run.waits = due.map(\.id)
        if let reply = actions.email {
            order.email = try await text(of: reply, on: record, state)
            // A customer who has taken another's place has read no question.
            if entries.changesCustomer(after: record.emailWaitSince ?? now) {
                order.holdEmail(.outdated)
            } else if entries.repeats(order.email, since: record.statusSince) {
                order.holdEmail(.alreadySent)
            }
        } else if due.contains(where: { !$0.savedReply.isEmpty }) {
            order.holdEmail(isForThirdParty ? .thirdParty : .outdated)
        }
        try await countEmail(
            in: &order,
            on: record,
            key: "\(record.statusSince.rawValue) \(order.run.waits)"
        )
        // The limit only postpones a wait's email, which is as good an hour later.
        guard !order.run.refused.contains(where: { $0.reason == .emailLimit }) else {
            return now + Self.longPause
        }
        return try await propose(order, on: record) ? retries.min() : now
    }

    /// Returns the time until which the email of a wait that is over at `end` must wait, as a reminder
    /// would. Nil if it may leave.
    private func delay(
        after end: Timestamp,
        on record: CaseRecord,
        _ mail: TriggerWaitJob.Mailboxes,
        at now: Timestamp,
        _ state: SystemState
    ) -> Timestamp? {
        if let opening = state.recentOpening(at: now), end <= opening {
            return now + Self.longPause
        }
        let readAt = mail.reads.readAt(for: record.queue.rawValue, orAnyWorking: true, at: now)
        guard readAt < end else { return nil }
        // A new coordinator has read no mailbox yet, however long ago the wait ended.
        if max(readAt, mail.since) + MailboxRead.workingAge > now { return now }
        return now < end + MailboxRead.waitMax ? now + Self.longPause : nil
    }

    private func recentEntries(of record: CaseRecord) async throws -> [Entry] {
        guard let shard = context.shard(of: record.id) else { return [] }
        var page = ListEntriesRequest()
        page.afterEntry = record.entryCount - min(record.entryCount, Self.recentEntriesMax)
        page.pageSize = UInt32(CasesService.pageMax)
        var entries: [Entry] = []
        while page.afterEntry < record.entryCount {
            let query = GetHistory(caller: .triggers, id: record.id, request: page)
            let found = try await context.query(query, of: shard).entries
            guard let last = found.last else { break }
            entries += found
            page.afterEntry = last.number
        }
        return entries
    }

    /// Returns the time until which the case has stopped its triggers, and raises the problem.
    private func stop(of record: CaseRecord) -> Timestamp? {
        guard let end = record.triggersStoppedUntil(at: context.clock.now()) else { return nil }
        context.nodeProblems.noteTriggersStopped(on: record.number, until: end)
        return end
    }

    private func text(
        of saved: SavedReply,
        on record: CaseRecord,
        _ state: SystemState
    ) async throws -> String {
        var (reply, name, language) = (saved, "", "")
        if !record.isUnverified {
            let profile = await context.profileDetails(of: record.requester.identity)
            (name, language) = (profile.name, profile.language)
            if name.isEmpty { name = record.requester.name }
        }
        // A template's text follows the customer's language, as the built-in reminder does.
        if TriggerTemplate.translation(of: reply.text, into: .english) != nil {
            if language.isEmpty, let shard = context.shard(of: record.id) {
                let creation = try await context.query(ReadCreation(id: record.id), of: shard)
                let details = creation?.new.firstMessage.interaction?.info ?? []
                language = details.first { $0.name == "language" }?.value ?? ""
            }
            if let t = Language.named(language) {
                reply.text = TriggerTemplate.translation(of: reply.text, into: t) ?? reply.text
            }
        }
        var greeting = Greeting(name)
        // A stranger may have written an advertisement as the name. One word is too little for that.
        if record.channel == .email, record.answers == 0 { greeting.name = greeting.firstName }
        let company = state.companyName(for: record.queue)
        return reply.text(customer: greeting, agent: company, number: record.number)
    }

    /// Holds the order's email back unless its recipient may have one. `key` names the run within its
    /// case, so that the email counts once however often it is tried.
    private func countEmail(
        in order: inout TriggerOrder,
        on record: CaseRecord,
        key: String
    ) async throws {
        guard !order.email.isEmpty else { return }
        // Until a person has answered, nobody has judged whether the sender is a customer.
        let isDoubtful =
            record.isUnverified || record.tags.contains("automatic")
            || record.channelInfo.contains { $0.name == EmailImporter.backlogDetail }
        guard !isDoubtful || record.answers > 0 else { return order.holdEmail(.sender) }
        let address = record.mailAddress ?? ""
        if let obstacle = try await context.countTriggerEmail(
            to: address,
            key: "\(record.id) \(key)",
            isUnanswered: record.answers == 0
        ) {
            order.holdEmail(obstacle)
        }
    }

    /// Returns false if the case has changed since it was read.
    private func propose(
        _ order: TriggerOrder,
        on record: CaseRecord,
        checksVersion: Bool = true
    ) async throws -> Bool {
        guard let shard = context.shard(of: record.id) else { return true }
        let isLast =
            record.triggerRunCount(at: context.clock.now()) >= CaseLimits.triggerRunsPerDayMax
        var command = context.command(.triggers, target: record.id, action: .runTriggers(order))
        if checksVersion { command.expectedVersion = record.version }
        // The case's marks tell a repetition, so each attempt has a key of its own.
        let scope = IdempotencyScope(
            user: command.actor.id,
            method: "triggers",
            key: Hex.encode(command.salt),
            requestHash: .zero
        )
        switch try await context.propose(.onCase(command, scope), to: shard) {
        case .failure(.staleVersion): return false
        case .failure(let refusal) where !refusal.isRemembered: throw WireError(refusal)
        case .failure, .success: break
        }
        if isLast, let end = record.triggerMarks?.dayEndsAt {
            context.nodeProblems.noteTriggersStopped(on: record.number, until: end)
        }
        return true
    }
}

extension Entry {
    fileprivate var isAutomaticEmail: Bool { kind == .reply && role == .system }
}

extension [Entry] {
    /// True if an automatic email with this text has left since the time, and no person has written to
    /// the customer after it.
    fileprivate func repeats(_ text: String, since time: Timestamp) -> Bool {
        let latest = last {
            $0.kind == .reply
                && ($0.author.type == .agent || $0.isAutomaticEmail && $0.text == text)
        }
        return latest.map { $0.isAutomaticEmail && $0.createdAtMs >= time.rawValue } ?? false
    }

    fileprivate func changesCustomer(after time: Timestamp) -> Bool {
        contains { $0.field == FieldName.requester && $0.createdAtMs >= time.rawValue }
    }
}

extension TriggerOrder {
    /// Resolves the names in the actions, except for the email. `queue` is the case's.
    init(_ actions: TriggerActions, in queue: QueueID, _ state: SystemState) {
        self.init(run: TriggerRun(names: actions.names, addressedTo: queue))
        (removeTags, addTags, fields) = (actions.removeTags, actions.addTags, actions.fields)
        (priority, self.queue, alerts) = (actions.priority, actions.queue, actions.alerts)
        notes = actions.notes.map {
            Note(text: $0, named: state.people(namedIn: $0, by: Actor.triggers.id))
        }
        run.notices = actions.webhooks.compactMap { notice in
            state.webhook(notice.webhook).map {
                TriggerNotice(webhook: $0.serial, trigger: notice.trigger)
            }
        }
        guard let agent = actions.assignee else { return }
        assignee = state.agentInfo(agent)
        if assignee == nil { refuse("assignee", .unsuitableAgent) }
    }
}

extension ServiceContext {
    /// Counts a trigger's email against the limits of automatic emails. Returns the reason why it may
    /// not leave, or nil. Until a person has answered the case, it also counts for the whole company,
    /// because anybody can write in a stranger's name.
    func countTriggerEmail(
        to address: String,
        key: String,
        isUnanswered: Bool
    ) async throws -> TriggerRefusal? {
        let state = system.machine.state
        guard state.mailContext != nil, let uri = ContactURI.mail(address) else {
            return .noAddress
        }
        guard !state.isOwn(address: address) else { return .sender }
        let isAllowed = try await allowsAcknowledgement(to: uri, key: key, forAll: isUnanswered)
        return isAllowed ? nil : .emailLimit
    }
}
