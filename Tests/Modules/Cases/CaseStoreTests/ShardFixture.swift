import CaseModel
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import TestSupport
import Testing

@testable import CaseStore

extension TemporaryDirectory {
    func location(_ name: String = "shard") -> StoreLocation {
        StoreLocation(directory: path, name: name)
    }

    /// Opens a store of the shard under test.
    func open(
        _ name: String = "shard",
        _ configuration: StoreConfiguration = StoreConfiguration(),
        retention: StoreRetention = StoreRetention()
    ) throws -> ShardStore {
        try ShardStore(
            at: location(name),
            shard: shardUnderTest,
            configuration: configuration,
            retention: retention
        )
    }
}

/// The actors, teams and queues used in these tests.
enum People {
    static let team = TeamID("support")
    static let otherTeam = TeamID("sales")
    static let queue = QueueRef(id: QueueID("mail"), team: team)
    static let otherQueue = QueueRef(id: QueueID("orders"), team: otherTeam)
    static let anna = Actor(id: UserID("anna"), role: .agent, teams: [team])
    static let bo = Actor(id: UserID("bo"), role: .agent, teams: [team])
    static let sven = Actor(id: UserID("sven"), role: .agent, teams: [otherTeam])
    static let boss = Actor(id: UserID("boss"), role: .supervisor, teams: [team])
    static let quality = Actor(id: UserID("quality"), role: .reviewer, teams: [team])
    static let robot = Actor(
        id: UserID("robot"),
        role: .aiAgent,
        teams: [team],
        queues: [queue.id]
    )
    static let kim = Actor(id: UserID("mailto:kim@example.org"), role: .requester)
    static let lee = Actor(id: UserID("mailto:lee@example.org"), role: .requester)
    static let mail = Actor(id: UserID("channel:mail"), role: .intake)
    static let system = Actor(id: UserID("system"), role: .system)

    static func facts(_ actor: Actor) -> AgentInfo {
        AgentInfo(id: actor.id, role: actor.role, teams: actor.teams)
    }
}

/// 2026-03-01T12:00:00Z, where the tests' clock begins.
let noon = Timestamp(millisecondsSince1970: 1_772_366_400_000)
let shardUnderTest = ShardID(7)
let firstEpoch = Epoch(incarnation: 1, term: Term(3))

/// Builds a log by giving each command an index, a timestamp and an idempotency key.
struct LogMaker {
    private(set) var entries: [LogEntry] = []
    var now = noon
    var term = Term(1)
    private var keyCount = 0

    /// Encodes a command as the next entry.
    mutating func add(_ command: ShardCommand) {
        let stamped = StampedShardCommand(at: now, command: command)
        add(payload: stamped.encodedBytes)
    }

    mutating func add(payload: [UInt8], configuration: [UInt8]? = nil) {
        let index = LogIndex(UInt64(entries.count) + 1)
        entries.append(
            LogEntry(
                term: term,
                index: index,
                payload: payload,
                configuration: configuration
            )
        )
    }

    /// Appends a case command with the given idempotency key, or with a new key if `key` is nil.
    mutating func add(_ command: CaseCommand, key: String? = nil, hash: String? = nil) {
        keyCount += 1
        add(.onCase(command, scope(command, key: key ?? "key-\(keyCount)", hash: hash)))
    }

    func scope(_ command: CaseCommand, key: String, hash: String? = nil) -> IdempotencyScope {
        let content = hash.map { Array($0.utf8) } ?? command.encodedBytes
        return IdempotencyScope(
            user: command.actor.id,
            method: "/casecluster.v1.Cases/\(command.action.name)",
            key: key,
            requestHash: SHA256Digest(hashing: content)
        )
    }
}

/// A store with its own log. Each command is normally applied as a separate batch.
final class ShardFixture {
    let directory: TemporaryDirectory
    let location: StoreLocation
    let retention: StoreRetention
    var store: ShardStore
    var log = LogMaker()

    init(retention: StoreRetention = StoreRetention(), pagesMax: Int? = nil) throws {
        directory = try TemporaryDirectory()
        location = directory.location()
        self.retention = retention
        var configuration = StoreConfiguration()
        configuration.pagesMax = pagesMax
        store = try directory.open("shard", configuration, retention: retention)
    }

    func reopen() throws {
        try store.close()
        store = try directory.open(retention: retention)
    }

    /// Applies the log entries that the store has not applied yet.
    @discardableResult
    func applyPending() throws -> [AppliedResult] {
        let pending = log.entries.filter { $0.index > store.appliedIndex }
        return try store.apply(pending)
    }

    /// Applies one shard command and returns its result.
    @discardableResult
    func apply(_ command: ShardCommand) throws -> ShardResult {
        log.add(command)
        return try answer(of: applyPending())
    }

    /// Applies one case command and returns its result.
    @discardableResult
    func act(
        _ actor: Actor,
        _ action: CaseAction,
        on id: CaseID? = nil,
        key: String? = nil,
        version: UInt64? = nil
    ) throws -> ShardResult {
        log.add(command(actor, action, on: id, version: version), key: key)
        return try answer(of: applyPending())
    }

    /// Applies a command that must be accepted.
    @discardableResult
    func succeed(
        _ actor: Actor,
        _ action: CaseAction,
        on id: CaseID? = nil,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CaseReceipt {
        let result = try act(actor, action, on: id)
        guard case .accepted(let receipt) = result else {
            Issue.record("\(action.name): \(result)", sourceLocation: sourceLocation)
            throw FixtureError.refused
        }
        return receipt
    }

    func record(_ id: CaseID) throws -> CaseRecord {
        let record = try store.read { reader throws(StoreError) in try reader.record(id) }
        return try #require(record)
    }

    /// Runs `body` in one read transaction. Unlike `ShardStore.read`, this method accepts a closure
    /// that throws any error.
    func read<Value>(_ body: (ShardReader) throws -> Value) throws -> Value {
        try store.read { reader throws(StoreError) in Result { try body(reader) } }.get()
    }

    /// Returns the feed's items after `position`. Throws if that position is not available.
    func feedItems(after position: UInt64 = 0) throws -> [FeedItem] {
        let page = try read { try $0.feed(after: position, limit: 1_000) }
        guard case .items(let items) = page else { throw FixtureError.noAnswer }
        return items
    }

    /// Verifies the case's audit chain and returns the number of versions whose contents were
    /// verified. Returns nil if the chain is broken.
    func verifiedVersions(of id: CaseID) throws -> Int? {
        if case .intact(_, let count) = try read({ try $0.verify(id) }) { count } else { nil }
    }

    /// Runs the first archive run, which archives the cases that were closed before `boundary`.
    func archive(before boundary: Timestamp) throws {
        try apply(.beginNight(epoch: firstEpoch, night: 1, boundary: boundary))
        try apply(.archivePage(epoch: firstEpoch, night: 1, boundary: boundary, limit: 10))
    }

    private func answer(of results: [AppliedResult]) throws -> ShardResult {
        guard case .answered(let result, _) = results.last?.outcome else {
            throw FixtureError.noAnswer
        }
        return result
    }
}

enum FixtureError: Error {
    case refused
    case noAnswer
}

/// Builds a case command. Its salt is derived from the action's name, so it is the same in every
/// run.
func command(
    _ actor: Actor,
    _ action: CaseAction,
    on id: CaseID? = nil,
    version: UInt64? = nil
) -> CaseCommand {
    CaseCommand(
        actor: actor,
        target: id,
        action: action,
        expectedVersion: version,
        salt: Array(SHA256Digest(hashing: Array("\(action.name)".utf8)).bytes.prefix(16))
    )
}

func newCase(
    _ title: String = "No light",
    by requester: Actor = People.kim,
    text: String = "The lamp is dark.",
    queue: QueueRef = People.queue,
    priority: Priority = .normal,
    tags: [String] = [],
    raw: [UInt8] = [],
    assignToMe: Bool = false,
    alsoFor: [QueueRef] = [],
    acknowledgement: String = ""
) -> CaseAction {
    let interaction = raw.isEmpty ? nil : Interaction(channel: .email, externalKey: "m1", raw: raw)
    return .create(
        NewCase(
            title: title,
            requester: Requester(
                identity: requester.id,
                name: "Kim",
                email: ContactURI.address(in: requester.id.rawValue) ?? ""
            ),
            channel: .email,
            firstMessage: CaseMessage(text: text, interaction: interaction),
            queue: queue,
            priority: priority,
            tags: tags,
            assignToMe: assignToMe,
            alsoFor: alsoFor,
            acknowledgement: acknowledgement
        )
    )
}

extension ShardReader {
    /// Returns a chunk of a stored file, or nil unless it is there and intact.
    func chunk(_ number: UInt64, of file: SHA256Digest) throws(StoreError) -> [UInt8]? {
        try content(of: .chunk(file: file, number: number)).bytes
    }
}
