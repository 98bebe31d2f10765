import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import ShardRuntime

/// Puts and removes queues. Unlike other items, they also concern the shards.
extension DirectoryService {
    private func record(of found: Queue) throws(WireError) -> WorkQueue {
        var recipients: [String] = []
        for (position, address) in found.addresses.enumerated() {
            guard let uri = ContactURI.typed(address, countryCode: countryCode) else {
                throw WireError.invalid(
                    "queue.addresses[\(position)]",
                    "is not an email address, telephone number or widget:NAME"
                )
            }
            recipients.append(uri)
        }
        let acceptTimeout =
            found.acceptTimeout.isEmpty
            ? SystemLimits.acceptTimeoutDefault : TimeSpan(found.acceptTimeout)
        guard let acceptTimeout else {
            throw WireError.invalid("queue.accept_timeout", "must be like 30s or 10m")
        }
        let unassignAfter =
            found.unassignAfter.isEmpty
            ? SystemLimits.unassignAfterDefault : TimeSpan(found.unassignAfter)
        guard let unassignAfter else {
            throw WireError.invalid("queue.unassign_after", "must be like 30m or 2h")
        }
        try EmailNames.check(found.signature, field: "queue.signature")
        return WorkQueue(
            id: QueueID(try named(found.name, "queue.name")),
            title: found.displayName,
            team: TeamID(try named(found.team, "queue.team")),
            recipients: recipients,
            requiredSkills: found.skills,
            aiAutoReply: found.aiAutoReply,
            isAIFirst: found.aiFirst,
            acceptTimeout: acceptTimeout,
            keepsOpen: found.keepOpen,
            signature: found.signature,
            overrides: try overrides(of: found),
            unassignAfter: unassignAfter,
            supervisors: found.supervisors.map { UserID($0) },
            hasAssistant: found.aiAgent,
            assignsChatsOnly: found.chatsOnly
        )
    }

    private func overrides(of queue: Queue) throws(WireError) -> RuleOverrides {
        try checkTargets(of: queue)
        let given = QueueRule.allCases.map { NamedValue($0.rawValue, queue[$0]) }
        let pairs = try QueueRuleSync.checked(given, now: context.clock.now()) {
            "queue.\($0.field)"
        }
        do throws(SystemRefusal) {
            return try RuleOverrides(pairs)
        } catch { throw WireError(error) }
    }

    private func checkTargets(of queue: Queue) throws(WireError) {
        guard !queue.noSla || queue.slaTargets.isEmpty else {
            throw .invalid("queue.no_sla", "must be false if there are sla_targets")
        }
        for (position, target) in queue.slaTargets.enumerated() where ServiceLevel(target) == nil {
            let field = "queue.sla_targets[\(position)]"
            guard target.metric != nil else { throw .invalid("\(field).metric", "is required") }
            throw .invalid("\(field).within", "takes 1s to 90d, as 30m or 4h")
        }
    }

    /// How long a queue stays closed to new cases if its removal is never completed.
    private static let removalTime = TimeSpan.seconds(60)

    /// Adds or replaces a queue.
    @Sendable
    func putQueue(
        _ request: PutQueueRequest,
        _ actor: Actor
    ) async throws -> DirectoryReceipt {
        let queue = try record(of: try request.requiredItem())
        let known = context.system.machine.state.queue(queue.id)
        let receipt = try await propose(
            .put(queue, renaming: request.renameFrom),
            request,
            by: actor,
            method: DirectoryMethods.putQueue.path
        )
        await notifyShards(of: queue, before: known)
        return receipt
    }

    /// Sends an added or changed queue to the shards. For a new queue, also tells the shards to
    /// accept its cases. They may still be refusing them if a queue of the same name was recently
    /// removed.
    func notifyShards(of queue: WorkQueue, before: WorkQueue?) async {
        if before == nil { await reopen(queue.id) }
        let isSame =
            before?.overrides == queue.overrides && before?.keepsOpen == queue.keepsOpen
            && before?.team == queue.team
        if !isSame { await QueueRuleSync.notifyAll(context) }
    }

    /// Closes the queue to new cases in all shards. Then removes it if it has no active cases, or
    /// reopens it otherwise.
    @Sendable
    func removeQueue(
        _ request: NameRequest,
        _ actor: Actor
    ) async throws -> DirectoryReceipt {
        let id = QueueID(try named(request.name, "name"))
        let command = SystemCommand.remove(id)
        if let refusal = context.system.machine.state.refusal(of: command, by: actor.id) {
            throw WireError(refusal)
        }
        do {
            let count = try await close(id, until: context.clock.now() + Self.removalTime)
            guard count == 0 else {
                let cases = count == 1 ? "a case that has" : "\(count) cases that have"
                throw WireError(
                    .inUse(field: "name", id: "queue \(id)", by: "\(cases) not ended")
                )
            }
        } catch {
            await reopen(id)
            throw error
        }
        do {
            return try await propose(
                command,
                request,
                by: actor,
                method: DirectoryMethods.removeQueue.path
            )
        } catch let error as WireError
            where !error.detail.outcomeUnknown && error.code != WireError.Code.notFound
        {
            // This error proves that the queue still exists, so let it accept cases again. After
            // errors not caught here, the queue stays closed until `removalTime` expires.
            await reopen(id)
            throw error
        }
    }

    /// Proposes a system command and waits for its receipt.
    private func propose(
        _ command: SystemCommand,
        _ request: some KeyedRequest,
        by actor: Actor,
        method: String
    ) async throws -> DirectoryReceipt {
        let scope = try context.scope(actor, method, request)
        let receipt = try await withCheckedThrowingContinuation { waiter in
            context.proposeSystem(
                command,
                by: actor,
                scope: scope,
                condition: request.condition
            ) { waiter.resume(with: $0) }
        }
        return DirectoryReceipt(receipt)
    }

    /// Makes all shards accept cases for the queue again.
    private func reopen(_ queue: QueueID) async {
        do {
            _ = try await close(queue, until: nil)
        } catch {
            // Ignore the error: shards reopen the queue by themselves after `removalTime`.
        }
    }

    /// Makes all shards refuse new cases for the queue until the given time. Nil reopens the queue.
    /// - Returns: the number of cases in the queue that have not ended.
    private func close(_ queue: QueueID, until: Timestamp?) async throws -> UInt64 {
        try await withThrowingTaskGroup(of: UInt64.self) { [context] group in
            for shard in context.shards {
                group.addTask {
                    let outcome = try await context.propose(
                        .closeQueue(queue, until: until),
                        to: shard
                    )
                    return UInt64(try outcome.refusalAsError.get().liveCases)
                }
            }
            return try await group.reduce(0, +)
        }
    }
}
