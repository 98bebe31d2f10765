import CaseAPI
import CaseDirectory
import CaseModel
import Mail
import Primitives
import ShardRuntime
import Synchronization

/// This node's compiled triggers. They are compiled again only after a trigger has changed.
final class CompiledTriggers: Sendable {
    private let last = Mutex((version: UInt64.max, triggers: [Trigger](), set: TriggerSet([])))

    func current(in state: SystemState) -> TriggerSet {
        last.withLock { last in
            guard last.version != state.directoryVersion else { return last.set }
            let triggers = state.triggers
            let set = triggers == last.triggers ? last.set : TriggerSet(triggers)
            last = (state.directoryVersion, triggers, set)
            return set
        }
    }
}

extension TriggerSet {
    /// Returns the triggers that match a case before its creation, or a stored one in a test.
    func candidates(
        for new: NewCase,
        saying ownText: String?,
        at: Timestamp,
        _ state: SystemState
    ) -> [Trigger] {
        guard !isEmpty, !new.isSample else { return [] }
        var facts = TriggerInput(new, saying: ownText, at: at, state)
        if let mail = new.firstMessage.interaction, mail.channel == .email {
            facts.headers = MailParser.headers(named: headerNames, in: mail.raw)
        }
        return candidates(for: facts)
    }
}

// Runs the triggers on a case that is about to be created. The command's idempotency key does not
// cover their result, so a retry gets the case as the first attempt made it.
extension ServiceContext {
    /// Lets the triggers act on `new`. `ownText` is an email's text without its quoted history.
    /// `creator` is the person who may take the case. `acted` names the triggers that have acted on an
    /// earlier line of a chat. With `acknowledges`, the caller makes a trigger's email the acknowledgement.
    @discardableResult
    func runTriggers(
        on new: inout NewCase,
        saying ownText: String? = nil,
        keeping chosen: ExplicitValues = [],
        by creator: UserID? = nil,
        acted: [String] = [],
        acknowledges: Bool = false
    ) async -> TriggerOutcome {
        let state = system.machine.state
        var found = compiledTriggers.current(in: state)
            .candidates(for: new, saying: ownText, at: clock.now(), state)
        do {
            found = try await matchingCompany(found, of: new.requester)
        } catch {
            // A shard can't be read. A case that is routed less well is better than none.
            found = found.matching(company: "")
        }
        let outcome = new.apply(found, keeping: chosen, by: creator, state)
        let triggers = outcome.triggers.filter { !acted.contains($0.name) }
        guard new.spam == nil, triggers.contains(where: \.actsOnStoredCase) else { return outcome }
        var actions = TriggerActions(following: triggers, new, state)
        if acknowledges { actions.email = nil }
        new.triggerOrder = await order(actions, for: new, state)
        return outcome
    }

    /// Runs the triggers anew if the AI agent has found `new` urgent after them, so that they see that.
    /// `arrived` is the case before any trigger. Returns nil if nothing has changed.
    @discardableResult
    func rerunTriggersIfUrgent(
        on new: inout NewCase,
        routed priority: Priority,
        arrived: NewCase,
        saying ownText: String? = nil,
        keeping chosen: ExplicitValues = [],
        acknowledges: Bool = false
    ) async -> TriggerOutcome? {
        guard new.priority == .urgent, priority != .urgent else { return nil }
        new = arrived
        new.priority = .urgent
        return await runTriggers(
            on: &new,
            saying: ownText,
            keeping: chosen.union(.priority),
            acknowledges: acknowledges
        )
    }

    /// Returns the actions that the shard performs once it has the case. Nil if there are none.
    private func order(
        _ actions: TriggerActions,
        for new: NewCase,
        _ state: SystemState
    ) async -> TriggerOrder? {
        var order = TriggerOrder(actions, in: new.queue.id, state)
        if let reply = actions.email {
            let address = new.requester.email
            do {
                // An address that was only typed gets its first email from an agent.
                var obstacle: TriggerRefusal? = .sender
                if !new.isUnverified {
                    obstacle = try await countTriggerEmail(to: address, key: "", isUnanswered: true)
                }
                if let obstacle {
                    order.holdEmail(obstacle)
                } else {
                    let greeting = Greeting(new.requester.name)
                    order.email =
                        await acknowledgementText(
                            reply.text,
                            for: new,
                            greeting: greeting,
                            language: nil
                        )
                }
            } catch {
                // The limits can't be checked, and the case must not wait for that.
                order.holdEmail(.emailLimit)
            }
        }
        let idle = TriggerOrder(run: TriggerRun(names: actions.names, addressedTo: new.queue.id))
        guard order != idle, let run = new.triggerRun else { return nil }
        (order.run.addressedTo, order.run.noAssistant) = (run.addressedTo, run.noAssistant)
        return order
    }

    /// The same for the callback path. It needs no task unless a profile must be read, or a trigger
    /// has further actions.
    func runTriggers(
        on new: NewCase,
        keeping chosen: ExplicitValues,
        by creator: UserID,
        _ done: @escaping @Sendable (NewCase, TriggerOutcome) -> Void
    ) {
        let state = system.machine.state
        let found = compiledTriggers.current(in: state)
            .candidates(for: new, saying: nil, at: clock.now(), state)
        guard found.needCompany || found.contains(where: \.actsOnStoredCase) else {
            var changed = new
            let outcome = changed.apply(found, keeping: chosen, by: creator, state)
            return done(changed, outcome)
        }
        Task {
            var changed = new
            let outcome = await runTriggers(on: &changed, keeping: chosen, by: creator)
            done(changed, outcome)
        }
    }

    /// Returns a visitor's command with the triggers' result, if it adds a line to a chat that has
    /// named no topic yet. All triggers decide again, as if the chat had begun with that line.
    func runningTriggers(
        on command: CaseCommand,
        in record: CaseRecord
    ) async throws -> CaseCommand {
        let state = system.machine.state
        guard record.visitor?.awaitsTitle == true, !compiledTriggers.current(in: state).isEmpty,
            case .reply(let line) = command.action, let shard = shard(of: record.id),
            let creation = try await query(ReadCreation(id: record.id), of: shard),
            let addressed = state.queueRef(creation.new.queue.id)
        else { return command }
        var new = creation.new
        // A chat gets these values from triggers alone.
        (new.queue, new.priority, new.tags, new.fields) = (addressed, .normal, [], [])
        (new.title, new.firstMessage.text, new.spam) = (command.titleFromLine, line.text, nil)
        let chosen: ExplicitValues = new.isFollowUp ? .queue : []
        await runTriggers(on: &new, keeping: chosen, acted: creation.triggerNames)
        // Triggers without words have acted already.
        guard var run = new.triggerRun,
            state.triggers.contains(where: { !$0.words.isEmpty && run.names.contains($0.name) })
        else { return command }
        if new.spam?.reason == .trigger { run.spam = new.spam }
        var changed = command
        changed.lineTriggers = LineTriggers(
            run: run,
            queue: new.queue,
            priority: new.priority,
            tags: new.tags,
            fields: new.fields,
            order: new.triggerOrder
        )
        return changed
    }

    /// Drops the triggers that are for other companies than that in the customer's profile.
    func matchingCompany(_ triggers: [Trigger], of customer: Requester) async throws -> [Trigger] {
        guard triggers.needCompany else { return triggers }
        let profile = try await profiles(of: [customer.identity]).first
        return triggers.matching(company: profile?.details.company ?? "")
    }
}

extension Trigger {
    /// True if the trigger has an action that a new case can't simply begin with.
    fileprivate var actsOnStoredCase: Bool {
        alertSupervisors || ![assignee, note, webhook, savedReply].allSatisfy(\.isEmpty)
    }
}

extension CreateRequest {
    /// The values of this request that win over triggers. A creator who takes the case keeps its
    /// queue, because they may not own a case in every other.
    func chosenValues(by actor: Actor) -> ExplicitValues {
        var chosen: ExplicitValues = actor.role.isStaff ? .notSpam : []
        if !queue.isEmpty || assignToMe || actor.role == .aiAgent { chosen.insert(.queue) }
        if priority != nil { chosen.insert(.priority) }
        return chosen
    }
}
