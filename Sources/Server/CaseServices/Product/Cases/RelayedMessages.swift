import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime

// Gives the customer's words that an integration hands in the treatment that an email gets: triggers,
// the AI agent's articles, the acknowledgement, and a follow-up for a closed case.
extension ServiceContext {
    /// The longest chain of closed follow-ups that a reply passes along.
    private static let followUpsMax = 32

    /// Refuses a new case in a queue outside the integration's teams.
    func requireReach(of actor: Actor, to queue: QueueRef, isChosen: Bool) throws(WireError) {
        guard !actor.covers(queue.team) else { return }
        guard isChosen else {
            throw .invalid("queue", "is required: the default queue belongs to another team")
        }
        throw WireError(CaseRefusal.wrongTeam(team: queue.team))
    }

    /// Returns an integration's new case with all that is decided before its creation.
    func receive(
        _ given: NewCase,
        keeping chosen: ExplicitValues,
        _ scope: IdempotencyScope
    ) async throws -> NewCase {
        var new = given
        let customer = new.requester.identity
        let known = directory.details(of: customer)
        if new.requester.email.isEmpty { new.requester.email = known.address }
        if new.requester.name.isEmpty {
            new.requester.name = await profileDetails(of: customer).name
        }
        if new.requester.name.isEmpty { new.requester.name = known.name }
        let arrived = new
        var outcome = await runTriggers(on: &new, keeping: chosen, acknowledges: true)
        let state = system.machine.state
        guard new.spam == nil, outcome.acknowledgement != .withheld, state.mailContext != nil,
            let uri = ContactURI.mail(new.requester.email),
            !state.isOwn(address: new.requester.email)
        else { return new }
        let question = NewCase.question(titled: new.title, new.firstMessage.text)
        let routed = new.priority
        await consultAssistant(on: &new, saying: question, language: nil)
        if chosen.contains(.priority) { new.priority = given.priority }
        outcome =
            await rerunTriggersIfUrgent(
                on: &new,
                routed: routed,
                arrived: arrived,
                keeping: chosen,
                acknowledges: true
            ) ?? outcome
        // The system's own form may pass on any name, so the greeting takes only one word of it.
        var greeting = Greeting(new.requester.name)
        greeting.name = ""
        new.acknowledgement = try await acknowledgement(
            of: new,
            outcome.acknowledgement,
            to: uri,
            key: Hex.encode(scope.digest.bytes),
            greeting: greeting,
            language: nil
        )
        return new
    }

    /// Adds the customer's reply, which their closed case has refused, to its follow-up. Creates that
    /// case if there is none. A repeated call gets the same receipt.
    /// - Returns: nil unless an integration hands the reply in, and may see the case.
    func followUp(_ reply: CaseCommand, _ scope: IdempotencyScope) async throws -> CaseReceipt? {
        guard reply.actor.role == .integration, let id = reply.target, let home = shard(of: id),
            var ended = try await caseRecord(id), CaseMachine.maySee(reply.actor, ended),
            ended.status == .closed || ended.status == .archived
        else { return nil }
        var creation = scope
        creation.method += " follow-up"
        let earlier = try await query(ReadKey(creation, isClients: true), of: home)
        for _ in 0..<Self.followUpsMax {
            guard let next = try await latestFollowUp(of: ended, for: reply.actor),
                let shard = shard(of: next.id)
            else { break }
            if case .remembered(.accepted(let made)) = earlier, made.id == next.id { return made }
            var (command, step) = (reply, scope)
            (command.target, command.expectedVersion) = (next.id, nil)
            step.method += " on \(next.id)"
            // An attempt that has created a case must not add the words to another one.
            if case .unknown = earlier {
                try await copy(reply.attachments, from: home, to: shard)
                let outcome = try await propose(.onCase(command, step), to: shard)
                guard case .failure(.wrongStatus) = outcome else {
                    return try outcome.refusalAsError.get()
                }
                if let receipt = try await passOn(command, step) { return receipt }
            }
            ended = next
        }
        return try await createFollowUp(of: ended, saying: reply, creation, in: home)
    }

    private func latestFollowUp(of ended: CaseRecord, for actor: Actor) async throws -> CaseRecord?
    {
        guard let link = ended.links.last(where: { $0.kind == .followedUpBy }),
            let next = try await caseRecord(link.other), CaseMachine.maySee(actor, next),
            next.requester.identity == ended.requester.identity
        else { return nil }
        return next
    }

    /// Creates the follow-up in `home`, which holds the reply's files, and links `ended` to it.
    private func createFollowUp(
        of ended: CaseRecord,
        saying reply: CaseCommand,
        _ scope: IdempotencyScope,
        in home: GroupRoute<ShardMachine>
    ) async throws -> CaseReceipt? {
        let state = system.machine.state
        guard case .reply(let message) = reply.action, let queue = state.defaultQueueRef,
            let old = shard(of: ended.id)
        else { return nil }
        var new = NewCase(
            title: ended.isTitleInternal ? "" : ended.title,
            requester: ended.requesterOfNewCase,
            channel: .api,
            firstMessage: CaseMessage(text: message.text),
            queue: queue,
            senders: ended.senders,
            isSample: ended.isSample
        )
        new.follow(ended, state)
        await runTriggers(on: &new, keeping: .queue)
        var creation = command(reply.actor, target: nil, action: .create(new))
        creation.attachments = reply.attachments
        let receipt = try await propose(.onCase(creation, scope), to: home).refusalAsError.get()
        var channel = Actor(id: reply.actor.id, role: .intake)
        channel.via = reply.actor.id
        let link = CaseAction.link(CaseLinkRecord(kind: .followedUpBy, other: receipt.id))
        var linking = scope
        linking.method += " link"
        let linkBack = command(channel, target: ended.id, action: link)
        // A refusal means that the link exists, or that the closed case takes no more.
        _ = try await propose(.onCase(linkBack, linking), to: old)
        return receipt
    }
}
