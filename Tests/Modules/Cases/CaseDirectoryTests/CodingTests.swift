import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

/// Tests encoding round trips and the decoding of invalid bytes.
@Suite(.short) struct CodingTests {
    static let epoch = Epoch(incarnation: 2, term: Term(300))
    static let node = NodeID(7)

    static let commands: [SystemCommand] = [
        .initialize(TestCluster.founding(nodes: 3)),
        .addMember(TestCluster.member(4)),
        .updateMember(TestCluster.member(4)),
        .removeMember(node),
        .placeShards([ShardTarget(shard: ShardID(1023), nodes: [node])], epoch: epoch),
        .reportShard(
            shard: ShardID(3),
            voters: [node, NodeID(8)],
            learners: [NodeID(9)],
            configurationIndex: LogIndex(400)
        ),
        .setSettings([NamedValue("archive-time", "every 5s")]),
        .put(TeamRecord(id: TeamID("t"), title: "T")),
        .remove(TeamID("t")),
        .put(
            WorkQueue(
                id: QueueID("q"),
                title: "Q",
                team: TeamID("t"),
                recipients: ["a@b"],
                requiredSkills: ["sv"],
                aiAutoReply: true,
                isAIFirst: true
            )
        ),
        .remove(QueueID("q")),
        .putUser(
            UserRecord(
                id: UserID("p"),
                role: .agent,
                title: "P",
                teams: [TeamID("t")],
                queues: [QueueID("q")],
                contacts: ["a@b"],
                skills: ["sv"],
                caseLimit: 300
            )
        ),
        .removeUser(UserID("p")),
        .setPresence(UserID("p"), .away),
        .issueToken(
            NewToken(
                id: "t",
                secretHash: TestCluster.hash("t"),
                user: UserID("p"),
                expiresAt: TestCluster.start
            )
        ),
        .revokeToken("t"),
        .beginSession(
            NewToken(
                id: "s",
                secretHash: TestCluster.hash("s"),
                user: UserID("p"),
                expiresAt: TestCluster.start + .days(30),
                kind: .session,
                begunWith: "t"
            )
        ),
        .endSession(UserID("p"), "s"), .renewSession("s"),
        .beginEpoch(epoch),
        .beginIncarnation(2),
        .planNight(number: 300, boundary: TestCluster.start, epoch: epoch),
        .nightShardDone(number: 300, shard: ShardID(3), epoch: epoch),
        .nightFinished(number: 300, epoch: epoch),
        .noticeShardDone(
            user: UserID("p"),
            generation: 300,
            shard: ShardID(3),
            epoch: epoch
        ),
        .raiseClusterVersion(2), .reportVersion(node, known: 2),
        .replaceMember(node, with: TestCluster.member(9)), .drainMember(node, isDrained: true),
        .put(SavedReply(name: "Hello there", text: "Hello {customer}!"), renaming: "Hi"),
    ]

    static let refusals: [SystemRefusal] = [
        .notInitialized, .alreadyInitialized, .forbidden(role: .agent),
        .notFound(field: "f", id: "i"), .exists(field: "f", id: "i"),
        .invalid(field: "f", reason: "r"), .tooLong(field: "f", limit: 300),
        .tooMany(field: "f", limit: 300), .inUse(field: "f", id: "i", by: "b"), .lastAdmin,
        .versionUnknown(to: node, known: 1), .keyReused, .staleEpoch(current: epoch),
        .directoryChanged(current: 4), .notDue(boundary: TestCluster.start),
        .wrongNight(expected: 300),
        .nightRunning(number: 300), .nightIncomplete(shardsMissing: 16),
    ]

    static func stamped(_ command: SystemCommand) -> StampedSystemCommand {
        StampedSystemCommand(
            at: TestCluster.start,
            by: UserID("root"),
            scope: IdempotencyScope(
                user: UserID("root"),
                method: "/m",
                key: "k",
                requestHash: TestCluster.hash("r")
            ),
            command: command
        )
    }

    @Test(arguments: commands.indices)
    func commandsRoundTrip(position: Int) throws {
        let command = Self.stamped(Self.commands[position])
        #expect(try StampedSystemCommand(decoding: command.encodedBytes) == command)
        let bare = StampedSystemCommand(at: .zero, command: command.command)
        #expect(try StampedSystemCommand(decoding: bare.encodedBytes) == bare)
    }

    /// Checks that the sample commands and refusals cover every enum case, by comparing their
    /// protobuf field numbers with the expected set.
    @Test func samplesCoverEveryEnumCase() {
        let numbers: [UInt8] = Array(1...10) + Array(14...28) + [33, 51]
        #expect(Set(Self.commands.map(\.fieldNumber)) == Set(numbers))
        #expect(Self.refusals.map(\.fieldNumber).sorted() == (1...18).map { UInt8($0) })
    }

    @Test(arguments: refusals.indices)
    func refusalsRoundTripAndHaveDescriptions(position: Int) throws {
        let refusal = Self.refusals[position]
        #expect(try SystemRefusal(decoding: refusal.encodedBytes) == refusal)
        #expect(!refusal.description.isEmpty)
    }

    @Test func aNewerFormatStopsTheNode() {
        var bytes = Self.stamped(.raiseClusterVersion(1)).encodedBytes
        bytes += [15 << 3, 1]
        #expect(throws: ProtoDecodingError.self) { try StampedSystemCommand(decoding: bytes) }
        #expect(throws: ProtoDecodingError.self) { try SystemCommand(decoding: [24]) }
        #expect(throws: ProtoDecodingError.self) { try SystemCommand(decoding: [0]) }
    }

    /// Goal: decoding never traps, and every decoded value survives a round trip.
    /// Method: truncate the bytes of real commands, flip bits and insert bytes.
    @Test(arguments: UInt64(1)...8)
    func corruptBytesNeverTrap(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let samples = Self.commands.map { Self.stamped($0).encodedBytes }
        for _ in 0..<2_000 {
            var bytes = samples.randomElement(using: &random) ?? []
            for _ in 0..<Int.random(in: 1...3, using: &random) where !bytes.isEmpty {
                let place = Int.random(in: 0..<bytes.count, using: &random)
                switch Int.random(in: 0..<3, using: &random) {
                case 0: bytes.removeSubrange(place...)
                case 1: bytes[place] ^= 1 << UInt8.random(in: 0..<8, using: &random)
                default: bytes.insert(UInt8.random(in: 0...255, using: &random), at: place)
                }
            }
            do {
                let command = try StampedSystemCommand(decoding: bytes)
                let again = try StampedSystemCommand(decoding: command.encodedBytes)
                #expect(again == command, "SIM_SEED=\(seed)")
            } catch {
                #expect(error.offset <= bytes.count, "SIM_SEED=\(seed)")
            }
        }
    }
}

@Suite(.short) struct RecordTests {
    private func rows() -> [(SystemRecordKey, [UInt8])] {
        var cluster = TestCluster.founded()
        cluster.ask(.putUser(.agent("anna")), key: "k")
        return cluster.rows.map { ($0.key, $0.value) }
    }

    @Test func noRowsLoadAsTheInitialState() throws {
        #expect(try SystemState(records: []) == SystemState())
    }

    @Test func inconsistentRowsAreRejected() {
        let good = rows()
        #expect(throws: Never.self) { try SystemState(records: good) }
        let twice = good + [good[0]]
        #expect(throws: ProtoDecodingError.self) { try SystemState(records: twice) }
        let shard = RecordKind.shard.rawValue
        let lost = good.filter { $0.0 != SystemRecordKey(kind: shard, key: "2") }
        #expect(throws: ProtoDecodingError.self) { try SystemState(records: lost) }
        for position in good.indices {
            var bad = good
            bad[position].0.key += "x"
            #expect(throws: ProtoDecodingError.self) { try SystemState(records: bad) }
            bad = good
            bad[position].0.kind = 99
            #expect(throws: ProtoDecodingError.self) { try SystemState(records: bad) }
            bad = good
            bad[position].1[0] += 1
            #expect(throws: ProtoDecodingError.self) { try SystemState(records: bad) }
            bad = good
            bad[position].1.append(0)
            #expect(throws: ProtoDecodingError.self) { try SystemState(records: bad) }
        }
    }

    /// Goal: loading a corrupted row never traps.
    @Test(arguments: UInt64(1)...4)
    func corruptRowsNeverTrap(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let good = rows().sorted { ($0.0.kind, $0.0.key) < ($1.0.kind, $1.0.key) }
        for _ in 0..<500 {
            var bad = good
            let position = Int.random(in: 0..<bad.count, using: &random)
            let place = Int.random(in: 0..<bad[position].1.count, using: &random)
            bad[position].1[place] ^= UInt8.random(in: 1...255, using: &random)
            do {
                _ = try SystemState(records: bad)
            } catch {
                #expect(error.offset >= 0, "SIM_SEED=\(seed)")
            }
        }
    }
}
