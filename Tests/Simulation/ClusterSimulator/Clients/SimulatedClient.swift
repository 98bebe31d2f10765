import CaseModel
import Primitives

/// A client that runs one operation at a time. It retries with the same idempotency key until it
/// gets a response or gives up.
final class SimulatedClient {
    /// The maximum number of cases that clients create. With more cases, each would get fewer
    /// operations, which would weaken the test.
    private static let casesMax = 40
    /// The average pause between the reads of a read-only client, in microseconds.
    private static let pollInterval: Int64 = 25_000
    /// The timeout of a read-only client, in microseconds.
    private static let pollTimeout: Int64 = 300_000

    let endpoint: UInt64
    unowned let world: World
    /// The last known leader of each shard.
    var leaders: [ShardID: NodeID] = [:]
    private(set) var isFinishing = false
    private(set) var isBusy = false
    private var said = 0
    private let readPercent: Int
    /// If set, the client never writes and reads continuously from this node, like an agent's open
    /// browser tab.
    let home: NodeID?

    init(_ endpoint: UInt64, _ world: World, home: NodeID? = nil) {
        self.endpoint = endpoint
        self.world = world
        self.home = home
        readPercent = world.pick(world.options.readPercents)
    }

    func start() { rest() }

    /// Stops the client from starting new operations.
    func finish() { isFinishing = true }

    func rest() {
        isBusy = false
        let thinkTime = home == nil ? world.options.thinkTime : Self.pollInterval
        world.plan(after: world.draw(0...2 * thinkTime)) { [self] in
            if !isFinishing { act() }
        }
    }

    private func act() {
        isBusy = true
        if let shard = world.book.untoldShard { return tellRules(to: shard) }
        let ids = world.book.caseIDs
        if home != nil { return poll(ids) }
        if world.options.hasChats, world.chance(15) {
            let (shard, command) = world.chats.next(words: nextWords())
            return attempt(shard, until: world.now + 3_000_000, command) { [self] reply in
                if case .result(.refused(let refusal)) = reply {
                    world.fail("a chat's command is refused: \(refusal)")
                }
                rest()
            }
        }
        if world.options.hasChats, world.chance(10) {
            let (shard, command) = world.schedules.next(words: nextWords())
            return attempt(shard, until: world.now + 3_000_000, command) { [self] _ in rest() }
        }
        if world.options.hasChats, world.chance(10) {
            let (shard, command) = world.triggers.next(words: nextWords())
            return attempt(shard, until: world.now + 3_000_000, command) { [self] _ in rest() }
        }
        if world.options.hasMerges, world.chance(world.options.mergePercent) {
            return actOnMerges()
        }
        if ids.isEmpty || ids.count < Self.casesMax && world.chance(12) {
            return world.chance(25) ? submitMail() : create()
        }
        if world.chance(3) { return submitMail() }
        let id = ids[
            ids.count - 1 - Int(world.draw(0...Int64(min(ids.count, world.options.hotCases)) - 1))
        ]
        if world.chance(readPercent) {
            return read(id, until: world.now + 3_000_000) { [self] _ in rest() }
        }
        if world.options.givesCasesOut, world.chance(40) { return workAsStaff(on: id) }
        if world.chance(4), reuseKey() { return }
        let command = Conversation.command(on: id, words: nextWords(), world)
        perform(command, key: key())
    }

    /// Sends the queue's rule for unresponsive customers to a shard. Each shard must have the rule
    /// before a case is created on it.
    private func tellRules(to shard: ShardID) {
        let command = ShardCommand.setService(version: 1, QueueServices(Conversation.service))
        attempt(shard, until: world.now + 3_000_000, command) { [self] reply in
            if case .result = reply { world.book.told.insert(shard) }
            rest()
        }
    }

    private func poll(_ ids: [CaseID]) {
        guard let id = ids.suffix(world.options.hotCases).randomElement(using: &world.random) else {
            return rest()
        }
        if let home, world.chance(30) { return readStale(id, at: home) }
        read(id, until: world.now + Self.pollTimeout) { [self] _ in rest() }
    }

    /// Returns how long to wait for a response before trying another node.
    func attemptTime() -> Int64 {
        home == nil || world.isHealing
            ? world.draw(world.options.attemptTime) : Self.pollTimeout
    }

    func nextWords() -> String {
        said += 1
        return "word \(endpoint - SimulatedNetwork.clientsFrom)-\(said)"
    }

    private func key() -> String { "key-\(world.drawSeed())" }

    private func scope(_ command: CaseCommand, _ key: String) -> IdempotencyScope {
        IdempotencyScope(
            user: command.actor.id,
            method: "/casecluster.v1.Cases/\(command.action.name)",
            key: key,
            requestHash: SHA256Digest(hashing: command.encodedBytes)
        )
    }

    // MARK: Commands

    /// Returns the shard for a new case, derived from its idempotency key.
    func home(of scope: IdempotencyScope) -> ShardID {
        ShardID(UInt16(scope.digest.prefix64 % UInt64(world.options.shards)))
    }

    private func create() {
        perform(Conversation.creation(words: nextWords(), world), key: key())
    }

    /// Acts as an agent who receives assignments: works on an assigned case or claims another case.
    private func workAsStaff(on id: CaseID) {
        // Skip cases whose create call has not returned yet. The checker has no history for them,
        // so it could not record the operation.
        let given = world.checks.timers.given.filter { world.book.histories[$0.key] != nil }
            .sorted { $0.key < $1.key }
        if world.chance(60), let (id, assignee) = given.randomElement(using: &world.random) {
            return perform(Conversation.work(on: id, by: assignee, world), key: key())
        }
        let command = Conversation.claim(id, world)
        let scope = scope(command, key())
        reserve(for: command.actor.id, id) { [self] room in
            guard let room else { return rest() }
            var command = command
            command.assignment = AssignmentContext(capacity: room)
            perform(command, scope)
        }
    }

    private func perform(_ command: CaseCommand, key: String) {
        perform(command, scope(command, key))
    }

    private func perform(_ command: CaseCommand, _ scope: IdempotencyScope) {
        let shard = command.target?.shard ?? home(of: scope)
        let from = Int64(world.steps)
        let timeout: Int64 =
            world.isHealing ? 60_000_000 : world.pick([400_000, 3_000_000, 9_000_000])
        attempt(shard, until: world.now + timeout, .onCase(command, scope)) { [self] reply in
            if case .result(let result) = reply,
                case .reserved(let reservation) = command.assignment?.capacity
            {
                giveBack(reservation, result)
                // Give up if the coordinator's reservation for this assignment is no longer valid:
                // it was revoked, or there is a new coordinator.
                if result == .refused(.staleEpoch) { return rest() }
            }
            switch reply {
            case .result(let result):
                if command.target == nil {
                    guard case .accepted(let receipt) = result else {
                        world.fail("a creation is answered with \(result)")
                        return
                    }
                    world.book.created(receipt, command, key: scope.digest, from: from)
                    world.book.settled(scope, command)
                    return readBack(receipt.id)
                }
                if let id = command.target {
                    world.book.note(id, .command(command), world.book.output(result, of: id), from)
                    if case .refused(let refusal) = result, !refusal.isRemembered { return rest() }
                    world.book.settled(scope, command)
                    return readBack(id)
                }
            default:
                if let id = command.target {
                    world.book.note(id, .command(command), nil, from, scope: scope)
                }
            }
            rest()
        }
    }

    /// Sometimes reads the case immediately after a write, possibly from another node.
    private func readBack(_ id: CaseID) {
        guard !isFinishing, world.chance(world.options.readBackPercent) else { return rest() }
        read(id, until: world.now + 3_000_000) { [self] _ in rest() }
    }

    /// Reuses the idempotency key of a completed command with different content, and checks that
    /// the shard refuses it.
    private func reuseKey() -> Bool {
        guard let known = world.book.settled.last, let id = known.command.target else {
            return false
        }
        var command = known.command
        command.action = .note("another content")
        command.expectedVersion = nil
        var scope = known.scope
        scope.requestHash = SHA256Digest(hashing: command.encodedBytes)
        attempt(id.shard, until: world.now + 2_000_000, .onCase(command, scope)) { [self] reply in
            if case .result(let result) = reply {
                world.coverage[.keyReuseRefused] += 1
                if result != .refused(.keyReused) {
                    world.fail("a key that was used is taken with other content: \(result)")
                }
            }
            rest()
        }
        return true
    }

    // MARK: Reads

    /// Reads a case linearizably. Passes true to `done` if a response arrived in time.
    func read(_ id: CaseID, until deadline: Int64, _ done: @escaping (Bool) -> Void) {
        let from = Int64(world.steps)
        ask(id.shard, until: deadline, CaseRead(id: id)) { [self] reply in
            if case .seen(let view) = reply {
                world.coverage[.readServed] += 1
                world.book.note(id, .read, .seen(view), from)
                done(true)
            } else {
                done(false)
            }
        }
    }
}
