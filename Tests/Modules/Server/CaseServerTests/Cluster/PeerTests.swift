import BinaryCoding
import CaseAPI
import Foundation
import NIOCore
import Primitives
import ProcessSupport
import RPC
import RaftCore
import TestSupport
import TestTraits
import Testing

@testable import CaseServer
@testable import ShardRuntime

@Suite(.short) struct PeerOutboxTests {
    /// Goal: within the outbox's limits no message is lost, duplicated or reordered, and frames
    /// respect their size limit.
    /// Method: add messages and take frames at random. The decoded output must equal the input.
    @Test(arguments: UInt64(1)...16)
    func outboxKeepsAllMessagesInOrderWithinItsLimits(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var outbox = PeerOutbox()
        var given: [PeerBatch.Item] = []
        var taken: [PeerBatch.Item] = []
        func take() throws {
            guard let frame = outbox.takeFrame() else { return }
            let items = try Self.decode(frame)
            #expect(!items.isEmpty)
            #expect(frame.count <= PeerLimits.frameBytesMax + 16 || items.count == 1)
            taken += items
        }
        for number in 0..<400 {
            let bytes = Int.random(in: 0...40_000, using: &random)
            let item = Self.item(UInt32(number % 5), commit: UInt64(number), bytes: bytes)
            outbox.add(PeerBatch.encode(item.message, group: item.group), isBulk: bytes > 0)
            given.append(item)
            if Int.random(in: 0..<20, using: &random) == 0 { try take() }
        }
        while !outbox.isEmpty { try take() }
        #expect(taken == given, "SIM_SEED=\(seed)")
        #expect(outbox.bytes == 0 && outbox.dropped == 0)
    }

    @Test func aFloodOfEntriesLeavesRoomForHeartbeats() {
        var outbox = PeerOutbox()
        let large = [UInt8](repeating: 1, count: 1 << 20)
        var count = 0
        while outbox.add(large, isBulk: true) { count += 1 }
        #expect(count == PeerLimits.outboxBytesMax / large.count)
        #expect(outbox.dropped == 1)
        let tookHeartbeat = outbox.add([1], isBulk: false)
        let whole = [UInt8](repeating: 1, count: PeerLimits.outboxReserveBytes)
        let tookMore = outbox.add(whole, isBulk: false)
        #expect(tookHeartbeat && !tookMore)
        outbox.clear()
        #expect(outbox.isEmpty && outbox.bytes == 0 && outbox.dropped == UInt64(count) + 3)
        let frame = outbox.takeFrame()
        #expect(frame == nil)
    }

    /// Decoding must never trap, because a peer may send arbitrary bytes.
    @Test(arguments: UInt64(1)...16)
    func decodingArbitraryBytesNeverTraps(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let sound = Self.item(3, commit: 9, bytes: 40)
        let bytes = PeerBatch.encode(sound.message, group: sound.group)
        #expect(try PeerBatch.decode(bytes) == [sound])
        for _ in 0..<2_000 {
            var damaged = bytes
            let position = Int.random(in: 0..<damaged.count, using: &random)
            damaged[position] = UInt8.random(in: 0...255, using: &random)
            if Bool.random(using: &random) { damaged.removeLast(position % 7) }
            _ = try? PeerBatch.decode(damaged)
        }
    }

    private static func item(_ group: UInt32, commit: UInt64, bytes: Int) -> PeerBatch.Item {
        let entry = LogEntry(
            term: Term(1),
            index: LogIndex(1),
            payload: [UInt8](repeating: 5, count: bytes)
        )
        return PeerBatch.Item(
            group: GroupID(rawValue: group),
            message: Message(
                bytes > 0 ? .append : .heartbeat,
                from: NodeID(1),
                to: NodeID(2),
                term: Term(1),
                commit: LogIndex(commit),
                entries: bytes > 0 ? [entry] : []
            )
        )
    }

    /// Decodes a frame's only field, which consists of a tag, a length and the messages.
    private static func decode(_ frame: [UInt8]) throws -> [PeerBatch.Item] {
        var reader = ByteReader(frame)
        #expect(try reader.byte() == 0x12)
        let items = try PeerBatch.decode(try reader.data())
        try reader.finish()
        return items
    }
}

@Suite(.short, .timeLimit(.minutes(1))) struct PeerLinkTests {
    private typealias Identity = PeerRig.Identity

    private let authority: PeerAuthority

    init() throws { authority = try PeerAuthority() }

    /// Sends heartbeats until one arrives, because messages are dropped until the link is
    /// connected.
    private func deliver(_ sender: PeerRig, to receiver: PeerRig, commit: UInt64) async -> Message?
    {
        let ticking = Task {
            while !Task.isCancelled {
                sender.send(to: receiver.identity.node, commit: commit)
                try await Task.sleep(for: .milliseconds(5))
            }
        }
        defer { ticking.cancel() }
        for await message in receiver.receiver.messages
        where message.commit == LogIndex(commit) {
            return message
        }
        return nil
    }

    @Test func messagesGoBothWaysAndAgainAfterARestart() async throws {
        let one = try await PeerRig.start(authority.identity(1))
        var two = try await PeerRig.start(authority.identity(2), port: freePort())
        one.links.update([NodeID(1): one.address, NodeID(2): two.address])
        two.links.update([NodeID(1): one.address])
        #expect(await deliver(one, to: two, commit: 1)?.from == NodeID(1))
        #expect(await deliver(two, to: one, commit: 2)?.from == NodeID(2))
        #expect(one.links.isAlive(NodeID(2)) && !one.links.isAlive(NodeID(3)))
        let port = two.server.port
        await two.stop()
        two = try await PeerRig.start(authority.identity(2), port: port)
        #expect(await deliver(one, to: two, commit: 3) != nil)
        // The connection to a peer follows it to a new address. After the peer is removed, it is no
        // longer known or reported as alive.
        let moved = try await PeerRig.start(authority.identity(2))
        one.links.update([NodeID(2): moved.address])
        #expect(await deliver(one, to: moved, commit: 4) != nil)
        one.links.update([:])
        #expect(!one.links.knows(NodeID(2)) && !one.links.isAlive(NodeID(2)))
        for rig in [one, two, moved] { await rig.stop() }
    }

    @Test func heldHeartbeatsShareAFrameAndABrokenLinkIsReported() async throws {
        let one = try await PeerRig.start(authority.identity(1))
        let two = try await PeerRig.start(authority.identity(2))
        one.links.update([NodeID(2): two.address])
        #expect(await deliver(one, to: two, commit: 1) != nil)
        func receive(commit: UInt64) async {
            for await message in two.receiver.messages where message.commit == LogIndex(commit) {
                return
            }
        }
        // A call takes the link's event loop, so a frame that was due has left when it returns.
        func sentBytes() async -> UInt64? {
            _ = await awaitCallback {
                one.links.call(NodeID(2), "/none/None", [], within: .seconds(30), reply: $0)
            }
            return one.links.statistics.first?.sentBytes
        }
        let before = await sentBytes()
        let release = one.links.holdHeartbeats()
        one.send(to: 2, commit: 2)
        #expect(await sentBytes() == before)
        release()
        await receive(commit: 2)

        // Any other message leaves at once, and takes the heartbeats along.
        _ = one.links.holdHeartbeats()
        one.send(to: 2, commit: 3)
        let vote = Message(.preVote, from: NodeID(1), to: NodeID(2), term: Term(2))
        one.links.send([vote], group: .system)
        await receive(commit: 3)

        let (failures, sink) = AsyncStream.makeStream(of: Void.self)
        one.links.onLinkFailure.set { sink.finish() }
        await two.stop()
        for await _ in failures {}
        #expect(!one.links.isAlive(NodeID(2)))
        await one.stop()
    }

    @Test func aRemovedNodeThatSendsNothingIsTold() async throws {
        let isMember = Locked(true)
        let one = try await PeerRig.start(authority.identity(1), removes: true) { _ in
            isMember.value
        }
        let two = try await PeerRig.start(authority.identity(2))
        two.links.update([NodeID(1): one.address])
        while !two.links.isAlive(NodeID(1)) { try await Task.sleep(for: .milliseconds(5)) }
        let (told, continuation) = AsyncStream.makeStream(of: Void.self)
        two.links.whenRemoved { continuation.finish() }
        isMember.withLock { $0 = false }
        one.service.endLinksOfFormerMembers()
        for await _ in told {}
        #expect(two.links.isRemoved)
        for rig in [one, two] { await rig.stop() }
    }

    /// The receiver refuses invalid peers, and the link fails with the matching status code.
    @Test func invalidPeersAreRefused() async throws {
        let two = try await PeerRig.start(try authority.identity(2)) { $0 != NodeID(5) }
        func refusal(
            _ identity: Identity,
            from: UInt64,
            cluster: UInt8 = 7,
            to: UInt64 = 2
        ) async throws
            -> RPCStatusCode?
        {
            let handshake = PeerHandshake(
                cluster: Array(repeating: cluster, count: 16),
                node: NodeID(from),
                publicKey: { _ in [] }
            )
            let client = RPCClient(
                RPCClient.Configuration(
                    targets: [
                        RPCTarget(
                            host: "127.0.0.1",
                            port: two.server.port,
                            serverName: PeerName.of(NodeID(2))
                        )
                    ],
                    tls: identity.client
                ),
                group: NIOSingletons.posixEventLoopGroup
            )
            let call = client.stream(PeerMethods.link.path)
            let frame = PeerFrame.with { $0.hello = handshake.hello(to: NodeID(to)) }
            let bytes = frame.encodedBytes
            let found = await thrown(RPCStatus.self) {
                // This throws if the handshake has already failed.
                try await call.writer.send(bytes)
                for try await _ in call.messages { break }
            }
            call.cancel()
            await client.shutdown(within: .zero)
            return found?.code
        }
        #expect(try await refusal(try authority.identity(1), from: 1) == nil)
        #expect(try await refusal(try authority.identity(1), from: 3) == .permissionDenied)
        #expect(try await refusal(try authority.identity(5), from: 5) == .permissionDenied)
        let other = try authority.identity(1, named: "node-1.elsewhere")
        #expect(try await refusal(other, from: 1) == .permissionDenied)
        let foreign = try PeerAuthority().identity(1)
        #expect(try await refusal(foreign, from: 1) == .unavailable)
        #expect(
            try await refusal(authority.identity(1), from: 1, cluster: 8) == .failedPrecondition
        )
        #expect(try await refusal(authority.identity(1), from: 1, to: 3) == .failedPrecondition)
        #expect(try await refusal(authority.identity(1), from: 2) == .invalidArgument)
        await two.stop()
    }

    /// A message is counted and dropped if it has a forged sender, an unknown receiver, or a kind
    /// that is never sent between nodes.
    @Test func forgedOrMisaddressedMessagesAreDropped() async throws {
        let one = try await PeerRig.start(authority.identity(1))
        let two = try await PeerRig.start(authority.identity(2))
        one.links.update([NodeID(2): two.address])
        #expect(await deliver(one, to: two, commit: 1) != nil)
        let forged = Message(.vote, from: NodeID(3), to: NodeID(2), term: Term(9))
        let passedOn = Message(.readIndex, from: NodeID(1), to: NodeID(2), term: Term(9))
        one.links.send([forged, passedOn], group: .system)
        let sound = Message(.heartbeat, from: NodeID(1), to: NodeID(2), term: Term(9))
        one.links.send([sound], group: GroupID(rawValue: 77))
        #expect(await deliver(one, to: two, commit: 2)?.term == Term(1))
        #expect(two.service.strayMessages == 3)
        for rig in [one, two] { await rig.stop() }
    }

    /// Goal: a node that belongs to the cluster but not to a Raft group can't overwrite that
    /// group's store with a snapshot.
    @Test func snapshotFromOutsideTheGroupIsRefused() async throws {
        let temporary = try TemporaryDirectory()
        let source = temporary.path + "/source"
        try Data([1, 2, 3]).write(to: URL(filePath: source))
        let one = try await PeerRig.start(authority.identity(1))
        let three = try await PeerRig.start(authority.identity(3))
        let two = try await PeerRig.start(
            authority.identity(2),
            snapshotPath: temporary.path + "/target",
            belongs: { node, _ in node != NodeID(3) }
        )
        for rig in [one, three] { rig.links.update([NodeID(2): two.address]) }
        #expect(await deliver(one, to: two, commit: 1) != nil)
        var isTaken = true
        repeat {
            three.send(to: 2, commit: 9)
            isTaken = await three.sendSnapshot(source) != nil
        } while two.service.strayMessages == 0 && !isTaken
        #expect(!isTaken && two.receiver.snapshots.isEmpty)
        #expect(await deliver(one, to: two, commit: 10)?.from == NodeID(1))
        for rig in [one, two, three] { await rig.stop() }
    }

    @Test func aSnapshotArrivesWholeOrNotAtAll() async throws {
        let temporary = try TemporaryDirectory()
        let source = temporary.path + "/source"
        let target = temporary.path + "/target"
        var random = SeededGenerator(seed: 3)
        let bytes = (0..<700_000).map { _ in UInt8.random(in: 0...255, using: &random) }
        try Data(bytes).write(to: URL(filePath: source))
        let one = try await PeerRig.start(authority.identity(1))
        let two = try await PeerRig.start(authority.identity(2), snapshotPath: target)
        one.links.update([NodeID(2): two.address])
        #expect(await deliver(one, to: two, commit: 1) != nil)
        let message = try #require(await one.sendSnapshot(source))
        #expect(two.receiver.snapshots == [message])
        #expect(try Data(contentsOf: URL(filePath: target)) == Data(bytes))
        // Sending fails if the file is missing or the receiver is busy.
        #expect(await one.sendSnapshot(temporary.path + "/missing") == nil)
        #expect(two.receiver.beginSnapshot() != nil)
        #expect(await one.sendSnapshot(source) == nil)
        two.receiver.abandonSnapshot()
        #expect(await one.sendSnapshot(source) != nil)
        #expect(two.receiver.snapshots.count == 2)
        for rig in [one, two] { await rig.stop() }
    }
}
