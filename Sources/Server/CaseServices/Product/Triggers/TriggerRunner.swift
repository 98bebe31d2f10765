import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import ShardRuntime

/// Turns the triggers that match a stored case into one command, and proposes it.
///
/// The command expects the version that was read, and the case marks what it has answered. A runner
/// therefore keeps nothing, and may repeat any step.
struct TriggerRunner: Sendable {
    let context: ServiceContext

    /// Runs the triggers on a shard's next changes.
    func perform(_ step: WebhookSchedule.Step) async throws -> WebhookSchedule.Outcome {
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
        let found = try await context.matchingCompany(candidates, of: record.requester)
        guard !found.isEmpty, stop(of: record) == nil else { return true }
        let actions = TriggerActions(found, state)
        var order = TriggerOrder(actions, in: record.queue, state)
        order.run.answersVersion = cause.version
        cause.dropOutdated(from: &order)
        if let reply = actions.email {
            order.email = await text(of: reply, on: record, state)
            if state.withholdsMail(writtenAt: cause.event.at) {
                order.holdEmail(.restored)
            } else if let obstacle = cause.obstacle(toEmail: order.email, on: record) {
                order.holdEmail(obstacle)
            }
        }
        return try await propose(order, on: record, key: "\(cause.version)")
    }

    /// Runs the time triggers that are due on a case, which must have been read after `reads`.
    /// Returns the time at which to look at the case again, if one of them must wait.
    func runWaits(
        on record: CaseRecord,
        due candidates: [Trigger],
        _ set: TriggerSet,
        reads: [MailboxRead],
        at now: Timestamp
    ) async throws -> Timestamp? {
        let state = context.system.machine.state
        var due = try await context.matchingCompany(candidates, of: record.requester)
        guard !due.isEmpty else { return nil }
        if let end = stop(of: record) { return end }
        var isForThirdParty = false
        if case .external? = record.pendingReason { isForThirdParty = true }
        var retryAt: Timestamp?
        for wait in set.waits where !isForThirdParty {
            guard let index = due.firstIndex(where: { $0.id == wait.id }),
                !due[index].savedReply.isEmpty,
                let later = delay(of: wait, on: record, reads, at: now, state)
            else { continue }
            due.remove(at: index)
            retryAt = min(retryAt ?? later, later)
        }
        guard !due.isEmpty else { return retryAt }
        let ran = set.triggers.filter { record.triggerMarks?.waits.contains($0.id) == true }
        let actions = TriggerActions(due: due, of: record, ran: ran, state)
        var order = TriggerOrder(actions, in: record.queue, state)
        order.run.waits = due.map(\.id)
        if let reply = actions.email {
            order.email = await text(of: reply, on: record, state)
        } else if due.contains(where: { !$0.savedReply.isEmpty }) {
            order.holdEmail(isForThirdParty ? .thirdParty : .outdated)
        }
        let key = "\(record.statusSince.rawValue) \(order.run.waits)"
        return try await propose(order, on: record, key: key) ? retryAt : now
    }

    /// Returns the time until which a wait's email must wait, as a reminder would. Nil if it may leave.
    private func delay(
        of wait: TriggerWait,
        on record: CaseRecord,
        _ reads: [MailboxRead],
        at now: Timestamp,
        _ state: SystemState
    ) -> Timestamp? {
        let nextScan = now + TriggerWaitJob.interval
        guard let since = record.emailWaitSince else { return nextScan }
        let end = wait.end(from: since, state.rules(of: record.queue).service.hours)
        if end > now { return end }
        if let opening = state.recentOpening(at: now), end <= opening { return nextScan }
        let readAt = reads.readAt(for: record.queue.rawValue, orAnyWorking: true, at: now)
        guard readAt < end, now < end + MailboxRead.waitMax else { return nil }
        // A new coordinator has read no mailbox yet.
        return readAt == .zero || readAt + MailboxRead.workingAge > now ? now : nextScan
    }

    /// Returns the time until which the case has stopped its triggers, and raises the problem.
    private func stop(of record: CaseRecord) -> Timestamp? {
        guard let end = record.triggersStoppedUntil(at: context.clock.now()) else { return nil }
        context.nodeProblems.noteTriggersStopped(on: record.number, until: end)
        return end
    }

    private func text(
        of reply: SavedReply,
        on record: CaseRecord,
        _ state: SystemState
    ) async -> String {
        var name = ""
        if !record.isUnverified {
            name = await context.profileDetails(of: record.requester.identity).name
            if name.isEmpty { name = record.requester.name }
        }
        let company = state.companyName(for: record.queue)
        return reply.text(customer: Greeting(name), agent: company, number: record.number)
    }

    /// Returns false if the case has changed since it was read. `key` names the run within its case,
    /// so that its email counts once however often it is tried.
    private func propose(
        _ wanted: TriggerOrder,
        on record: CaseRecord,
        key: String
    ) async throws -> Bool {
        guard let shard = context.shard(of: record.id) else { return true }
        var order = wanted
        let isLast =
            record.triggerRunCount(at: context.clock.now()) >= CaseLimits.triggerRunsPerDayMax
        if !order.email.isEmpty, !isLast {
            // Until a person has answered, nobody has judged whether the sender is a customer.
            let isDoubtful =
                record.isUnverified || record.tags.contains("automatic")
                || record.channelInfo.contains { $0.name == EmailImporter.backlogDetail }
            if isDoubtful, record.answers == 0 {
                order.holdEmail(.sender)
            } else if let obstacle = try await context.countTriggerEmail(
                to: record.mailAddress ?? "",
                key: "\(record.id) \(key)"
            ) {
                order.holdEmail(obstacle)
            }
        }
        var command = context.command(.triggers, target: record.id, action: .runTriggers(order))
        command.expectedVersion = record.version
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
    /// not leave, or nil. Only a new case's counts for the whole company, because anybody can create one.
    func countTriggerEmail(
        to address: String,
        key: String,
        isOfNewCase: Bool = false
    ) async throws -> TriggerRefusal? {
        let state = system.machine.state
        guard state.mailContext != nil, let uri = ContactURI.mail(address) else {
            return .noAddress
        }
        guard !state.isOwn(address: address) else { return .sender }
        let isAllowed = try await allowsAcknowledgement(to: uri, key: key, forAll: isOfNewCase)
        return isAllowed ? nil : .emailLimit
    }
}
