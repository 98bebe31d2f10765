import CaseDirectory
import CaseModel
import Primitives
import Testing

/// One replica of the system state, with an in-memory store that applies its mutations.
package struct TestCluster {
    package var state = SystemState()
    package var rows: [SystemRecordKey: [UInt8]] = [:]
    package var now = TestCluster.start
    package var index = LogIndex.zero
    package var term = Term(1)

    package static let start = Timestamp(millisecondsSince1970: 1_750_000_000_000)
    package static let admin = UserID("root")

    package init() {}

    /// Returns a bootstrapped cluster.
    package static func founded(shards: UInt32 = 4, nodes: UInt64 = 1) -> TestCluster {
        var cluster = TestCluster()
        let result = cluster.apply(.initialize(founding(shards: shards, nodes: nodes)))
        guard case .accepted = result else {
            Issue.record("founding was refused: \(result)")
            return cluster
        }
        return cluster
    }

    package static func founding(shards: UInt32 = 4, nodes: UInt64 = 1) -> ClusterFounding {
        ClusterFounding(
            clusterID: (0..<16).map { UInt8($0) },
            secret: (0..<32).map { UInt8($0) },
            shardCount: shards,
            members: (1...nodes).map { member($0) },
            admin: admin,
            adminToken: NewToken(id: "t-root", secretHash: hash("root"), user: admin)
        )
    }

    package static func member(_ id: UInt64) -> Member {
        Member(id: NodeID(id), peerAddress: "n\(id):7001", clientAddress: "n\(id):7000")
    }

    package static func hash(_ secret: String) -> SHA256Digest {
        SHA256Digest(hashing: Array(secret.utf8))
    }

    package var epoch: Epoch { Epoch(incarnation: state.cluster?.incarnation ?? 1, term: term) }

    /// Applies a command at the current time, after encoding and decoding it as the log would.
    @discardableResult
    package mutating func apply(
        _ command: SystemCommand,
        by user: UserID? = nil,
        scope: IdempotencyScope? = nil,
        condition: SystemCondition? = nil
    ) -> SystemResult {
        index = index.next
        let stamped = StampedSystemCommand(
            at: now,
            by: user,
            origin: user == nil ? "" : "192.0.2.1",
            scope: scope,
            condition: condition,
            command: command
        )
        let read: StampedSystemCommand
        do {
            read = try StampedSystemCommand(decoding: stamped.encodedBytes)
        } catch {
            Issue.record("\(command) does not decode: \(error)")
            return .refused(.notInitialized)
        }
        #expect(read == stamped)
        let outcome = state.apply(read, index: index, term: term)
        for mutation in outcome.mutations { rows[mutation.key] = mutation.value }
        do {
            #expect(try SystemResult(decoding: outcome.result.encodedBytes) == outcome.result)
        } catch {
            Issue.record("\(outcome.result) does not decode: \(error)")
        }
        return outcome.result
    }

    /// Applies a command as the admin, with an idempotency key.
    @discardableResult
    package mutating func ask(
        _ command: SystemCommand,
        key: String,
        content: String = "",
        condition: SystemCondition? = nil
    )
        -> SystemResult
    {
        apply(
            command,
            by: Self.admin,
            scope: IdempotencyScope(
                user: Self.admin,
                method: "/test",
                key: key,
                requestHash: Self.hash(content)
            ),
            condition: condition
        )
    }

    /// Applies setup commands, and fails the test if any is refused.
    package mutating func must(_ commands: SystemCommand...) {
        for command in commands {
            let result = apply(command)
            if case .refused(let refusal) = result { Issue.record("\(command): \(refusal)") }
        }
    }

    package mutating func advance(_ span: TimeSpan) { now = now + span }

    /// Rebuilds the state from the rows, in arbitrary order as a store would return them.
    package func reloaded() throws -> SystemState {
        try SystemState(records: rows.map { ($0.key, $0.value) })
    }
}

extension SystemResult {
    package var refusal: SystemRefusal? {
        if case .refused(let refusal) = self { return refusal }
        return nil
    }
}

extension UserRecord {
    package static func agent(_ id: String, teams: [String] = ["default"]) -> UserRecord {
        UserRecord(
            id: UserID(id),
            role: .agent,
            teams: teams.map { TeamID($0) },
            caseLimit: 5
        )
    }

    package static func requester(_ id: String, contacts: [String]) -> UserRecord {
        UserRecord(id: UserID(id), role: .requester, contacts: contacts)
    }
}
