import CaseClient
import Foundation

/// The checks that run on the whole cluster after all faults are removed, regardless of the
/// workloads.
struct FinalChecks: Sendable {
    let stage: BenchDirectory

    init(_ stage: BenchDirectory) { self.stage = stage }

    func violations() async throws -> [Violation] {
        let unequal = try await replicas()
        let cases = try await stage.allCases()
        let broken = try await chains(of: cases)
        return unequal + broken + Self.wrongNumbers(of: cases)
    }

    /// Checks that each case has a number of six digits, and that no other case has the same.
    static func wrongNumbers(of cases: [Case]) -> [Violation] {
        var given: Set<CaseNumber> = []
        return cases.compactMap { found -> Violation? in
            let isNew = given.insert(found.number).inserted
            guard !isNew || found.number.digits.count != 6 else { return nil }
            return Violation(
                check: "case numbers",
                subject: "case \(found.id)",
                message: "\(found.number) " + (isNew ? "lacks six digits" : "was given twice")
            )
        }
    }

    /// How long replicas may take to reach the same applied index after all faults are healed.
    static let levelLimit = Duration.seconds(60)

    /// Checks that each shard has all its replicas, and that they have the same rows once they have
    /// applied the same index.
    private func replicas() async throws -> [Violation] {
        // A checksum reads every row, which may take longer than a command's deadline, and than the
        // pause between two archive runs. Each run moves the shards' indexes.
        _ = try await stage.insist("the end of the archive runs") {
            try await stage.client("admin").cluster.setSetting("archive-time", to: "every 7d")
        }
        let clock = ContinuousClock()
        let end = clock.now + Self.levelLimit
        var found: [UInt32: [UInt64: ShardChecksum]] = [:]
        repeat {
            found = [:]
            for slot in stage.cluster.slots {
                let admin = try stage.client(
                    "admin",
                    first: slot.index,
                    alone: true,
                    deadline: Self.levelLimit
                )
                let rows = try await stage.insist("checksums of node \(slot.nodeID)") {
                    try await admin.cluster.checksums()
                }
                for row in rows { found[row.shard, default: [:]][slot.nodeID] = row }
            }
            let copies = min(3, stage.cluster.slots.count)
            let isComplete = found.values.allSatisfy { $0.count >= copies }
            if isComplete, Self.isLevel(found) { return Self.unequal(found) }
            await stage.cluster.pause(ChaosCluster.pollInterval)
        } while clock.now < end
        return [
            Violation(
                check: "replicas equal",
                subject: "all shards",
                message: "a replica is missing or behind after \(Self.levelLimit)"
            )
        ]
    }

    static func isLevel(_ found: [UInt32: [UInt64: ShardChecksum]]) -> Bool {
        found.values.allSatisfy { Set($0.values.map(\.appliedIndex)).count == 1 }
    }

    static func unequal(_ found: [UInt32: [UInt64: ShardChecksum]]) -> [Violation] {
        found.sorted { $0.key < $1.key }.compactMap { shard, rows in
            guard Set(rows.values.map(\.checksum)).count > 1 else { return nil }
            let lines = rows.sorted { $0.key < $1.key }.map { node, row in
                "node \(node): \(row.checksum.prefix(4).map { String($0, radix: 16) }.joined())"
            }
            return Violation(
                check: "replicas equal",
                subject: "shard \(shard)",
                message: "rows differ at the same index",
                operations: lines
            )
        }
    }

    /// Checks that every case's audit chain is intact.
    private func chains(of cases: [Case]) async throws -> [Violation] {
        let client = try stage.client(People.supervisor)
        var violations: [Violation] = []
        for found in cases {
            let answer = try await stage.insist("the chain of \(found.id)") {
                try await client.cases.verifyAuditLog(found.id)
            }
            guard !answer.valid else { continue }
            violations.append(
                Violation(
                    check: "audit chain",
                    subject: "case \(found.id)",
                    message: "broken at version \(answer.brokenVersion)"
                )
            )
        }
        return violations
    }
}
