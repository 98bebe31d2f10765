import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct ReplicaVerdictTests {
    private func answer(
        _ rows: UInt8,
        at index: UInt64 = 7,
        isDamaged: Bool = false
    )
        -> CheckReplica.Answer
    {
        let file = DamagedFile(part: .chunk(file: .zero, number: 0), name: "a.txt")
        return CheckReplica.Answer(
            index: LogIndex(index),
            checksum: SHA256Digest(hashing: [rows]),
            files: isDamaged ? [file] : []
        )
    }

    /// Judges the answers of nodes 1 and up, in a group of three.
    private func judge(_ answers: CheckReplica.Answer...) -> ReplicaVerdict {
        var byNode: [NodeID: CheckReplica.Answer] = [:]
        for (offset, answer) in answers.enumerated() { byNode[NodeID(UInt64(offset + 1))] = answer }
        return ReplicaVerdict(of: .system, byNode, holderCount: 3)
    }

    private func named(_ verdict: ReplicaVerdict) -> [UInt64] {
        verdict.damage.map(\.node.rawValue)
    }

    @Test func theMajorityNamesTheOddNode() {
        let verdict = judge(answer(1), answer(2), answer(1))
        #expect(named(verdict) == [2])
        #expect(verdict.isComplete && verdict.checked.count == 4)
    }

    @Test func withoutAMajorityNoNodeIsBlamedOrCleared() {
        for verdict in [judge(answer(1), answer(2)), judge(answer(1), answer(2), answer(3))] {
            #expect(named(verdict) == [0])
            #expect(verdict.checked == [NodeID.none])
        }
    }

    @Test func aReplicaAtAnotherIndexIsNeitherBlamedNorCleared() {
        let verdict = judge(answer(1), answer(1), answer(2, at: 8))
        #expect(verdict.damage.isEmpty && !verdict.isComplete)
        #expect(verdict.checked == [NodeID(1), NodeID(2)])
        #expect(judge(answer(1)).checked.isEmpty)
    }

    @Test func aDamagedFileOnTwoNodesDoesNotOutvoteTheGoodOne() {
        let damaged = answer(2, isDamaged: true)
        let verdict = judge(damaged, damaged, answer(1))
        #expect(named(verdict) == [1, 2])
        #expect(verdict.damage.map(\.isLostFile) == [false, false])
        #expect(judge(damaged, damaged, damaged).damage.map(\.isLostFile) == [true, true, true])
    }
}
