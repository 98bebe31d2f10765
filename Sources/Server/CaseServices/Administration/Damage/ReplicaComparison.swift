import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import RPC
import RPCServer
import ReplicaStore
import ShardRuntime

/// Compares the replicas of every group, on the coordinator: after each nightly run, and for
/// `casecluster.v1.Cluster/VerifyReplicas`. The findings are recorded in the system group.
///
/// Only a requested run repairs files. The nightly one leaves the problem for an operator to see,
/// because a disk that has changed one file will change more.
struct ReplicaComparison: Sendable {
    private static let pollInterval = Duration.milliseconds(250)
    /// The attempts to find a group's replicas at one applied index, and the time for all of them.
    /// An attempt fails if a write becomes visible within about a round trip.
    private static let triesMax = 40
    private static let tryingTimeMax = Duration.seconds(600)
    /// The attempts that wait for a replica that is behind. Later ones go on without it.
    private static let waitsMax = 10
    /// The timeout for reading a whole replica: twice `StoreConfiguration.snapshotAgeMax`.
    private static let checkMilliseconds: Int64 = 1_200_000

    let files: FileRepairs
    let log: RateLimitedLogger
    private var context: ServiceContext { files.context }
    private var state: SystemState { context.system.machine.state }

    func register(in router: inout RPCRouter) {
        context.serveAdmin(&router, ClusterMethods.verifyReplicas) { request, actor in
            if !request.watchOnly {
                try await context.proposeSystem(.requestVerification, by: actor)
                try await context.catchUpDirectory()
            }
            let current = state
            let last = current.verification.last
            var response = VerifyReplicasResponse()
            response.running = current.verification.requests > last.request
            response.problems = current.damageProblems.map(\.summarized)
            response.repaired = last.repaired
            response.incomplete = last.incomplete.map { GroupID(rawValue: $0).description }
            return response
        }
    }

    /// Runs until its task is cancelled.
    func run() async {
        let alarm = JobAlarm()
        while await context.wait(for: alarm, after: Self.pollInterval) {
            guard context.system.isLeader, let due = state.dueVerification else { continue }
            alarm.ring()
            do {
                try await perform(due)
            } catch is CancellationError {
                // The node stops, or is no longer the coordinator. The next one begins again.
            } catch {
                log.notice(
                    "failed to compare the replicas; retrying",
                    metadata: ["reason": "\(error)"]
                )
                _ = await pause(.seconds(5))
            }
        }
    }

    /// Takes one group at a time, so that no node reads more than one store.
    private func perform(_ due: VerificationRun) async throws {
        var run = due
        let repairs = run.request > state.verification.last.request
        for group in [GroupID.system] + context.shards.map(\.group) {
            var answers = await check(group)
            if repairs, let shard = group.shard {
                let count = await repair(answers, of: context.shards[Int(shard.rawValue)])
                if count > 0 { answers = await check(group) }
                run.repaired += count
            }
            guard context.system.isLeader, !Task.isCancelled else { throw CancellationError() }
            let holderCount = state.holders(of: group).count
            let verdict = ReplicaVerdict(of: group, answers, holderCount: holderCount)
            if !verdict.isComplete { run.incomplete.append(group.rawValue) }
            try await record(verdict, of: group)
        }
        try await context.proposeSystem(.finishVerification(run))
    }

    private func repair(
        _ answers: [NodeID: CheckReplica.Answer],
        of shard: GroupRoute<ShardMachine>
    ) async -> UInt32 {
        var (count, seen): (UInt32, Set<FilePart>) = (0, [])
        for (node, answer) in answers {
            let new = answer.files.filter { seen.insert($0.part).inserted }
            do { count += try await files.repair(new, of: shard, on: node) } catch {
                // The file stays damaged, and is recorded as a problem.
                log.notice("failed to repair a damaged file", metadata: ["reason": "\(error)"])
            }
        }
        return count
    }

    private func record(_ verdict: ReplicaVerdict, of group: GroupID) async throws {
        let known = state.damage.filter {
            $0.group == group.rawValue && verdict.checked.contains($0.node)
        }
        guard known != verdict.damage else { return }
        if let found = verdict.damage.first {
            log.notice(
                "a replica is damaged; see casectl cluster status",
                metadata: ["group": "\(group)", "damaged_node": "\(found.node)"]
            )
        }
        try await context.proposeSystem(
            .reportDamage(group: group.rawValue, checked: verdict.checked, damage: verdict.damage)
        )
    }

    /// Checks the replicas that respond, if possible at one applied index. No write waits for that.
    private func check(_ group: GroupID) async -> [NodeID: CheckReplica.Answer] {
        let nodes = state.holders(of: group).filter(context.isAlive)
        let end = ContinuousClock.now + Self.tryingTimeMax
        for attempt in 1...Self.triesMax {
            guard nodes.count > 1, ContinuousClock.now < end, !Task.isCancelled else { break }
            let current = await ask(nodes, about: group, at: LogIndex.zero)
            if current.count < nodes.count, attempt <= Self.waitsMax {
                _ = await pause(Self.pollInterval)
                continue
            }
            guard let index = current.values.map(\.index).max() else { break }
            let answers = await ask(Array(current.keys), about: group, at: index)
            if answers.values.allSatisfy(\.isConclusive) { return answers }
        }
        return await ask(nodes, about: group, at: nil)
    }

    private func ask(
        _ nodes: [NodeID],
        about group: GroupID,
        at index: LogIndex?
    ) async -> [NodeID: CheckReplica.Answer] {
        let (context, query) = (self.context, CheckReplica(group: group.rawValue, index: index))
        let time = index == LogIndex.zero ? ServiceContext.askMilliseconds : Self.checkMilliseconds
        return await withTaskGroup(of: (NodeID, CheckReplica.Answer?).self) { tasks in
            for node in nodes {
                tasks.addTask {
                    // A replica without an answer makes its group's comparison incomplete.
                    let route = context.shards[0]
                    return (node, try? await context.ask(query, of: route, at: node, within: time))
                }
            }
            var answers: [NodeID: CheckReplica.Answer] = [:]
            for await (node, answer) in tasks { answers[node] = answer }
            return answers
        }
    }
}

extension CheckReplica.Answer {
    fileprivate var isConclusive: Bool { checksum != nil || !failure.isEmpty }
}

extension CheckReplica: ShardQuery {
    /// Never called, because `ServiceContext.answer` serves this query without a shard's reader.
    func read(_ shard: ShardReader) throws -> Answer { throw WireError.storage }
}

extension ServiceContext {
    /// Checks this node's replica for the coordinator, on a thread of its own.
    func answer(
        _ check: CheckReplica,
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        guard Int(check.group) <= shards.count else {
            return reply(.failure(.notLeader(leader: nil)))
        }
        let shard = GroupID(rawValue: check.group).shard.map { shards[Int($0.rawValue)] }
        let begin: @Sendable (ReadGrant) -> Void = { [self] grant in
            if let failure = grant.failure, check.index == LogIndex.zero {
                return reply(.failure(failure))
            }
            Task { [self] in
                do {
                    let found = try await blocking { [self] in try inspect(shard, at: check.index) }
                    var writer = ProtoWriter()
                    CheckReplica.write(found, to: &writer)
                    reply(.success(writer.bytes))
                } catch {
                    reply(.failure(.notLeader(leader: nil)))
                }
            }
        }
        if let index = check.index, index > LogIndex.zero {
            if let shard {
                shard.catchUp(to: index, begin)
            } else {
                system.catchUp(to: index, begin)
            }
        } else {
            if let shard { shard.grantRead(begin) } else { system.grantRead(begin) }
        }
    }

    /// Reads the store itself. A corrupt page that the machine reads stops the node, but here it is a
    /// finding: no user has needed that page yet.
    private func inspect(
        _ shard: GroupRoute<ShardMachine>?,
        at wanted: LogIndex?
    ) throws -> CheckReplica.Answer {
        var answer = CheckReplica.Answer()
        do {
            let found: IndexedChecksum
            if let shard {
                guard let store = shard.local?.machine.store else { throw WireError.storage }
                found = try store.checksum(at: wanted)
                if found.checksum != nil { answer.files = try store.damagedFiles() }
            } else {
                found = try system.machine.stores.now.checksum(at: wanted)
            }
            (answer.index, answer.checksum) = (found.index, found.checksum)
        } catch let error as StoreError where error.isDamage {
            answer.failure = "\(error)"
        }
        return answer
    }
}
