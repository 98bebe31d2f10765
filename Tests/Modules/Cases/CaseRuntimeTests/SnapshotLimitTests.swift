import CaseRuntime
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

@Suite(.short) struct SnapshotLimitTests {
    /// Each copy takes as much space as its store, so a node that owes all its shards to a follower
    /// must not make them all at once.
    @Test func aNodeHoldsOnlySomeSnapshotsAndADroppedOneFreesItsPlace() async throws {
        let (directory, lane, slots) = (
            try TemporaryDirectory(), SerialThread(name: "test"), SnapshotSlots()
        )
        let machines = try (0...PeerLimits.snapshotsMax).map {
            let location = StoreLocation(directory: directory.path, name: "shard-\($0)")
            return ShardMachine(store: try ShardStore(at: location, shard: ShardID(UInt16($0)))) {
                Issue.record($0)
            }
        }
        let shards = machines.map {
            SnapshotTraffic(file: $0, lane: lane, slots: slots) { Issue.record($0) }
        }
        // A place is freed by a job on the lane, so wait for those before and after.
        func make(_ traffic: SnapshotTraffic) async -> SnapshotID? {
            await withCheckedContinuation { done in lane.submit { done.resume() } }
            let info = await withCheckedContinuation { done in
                traffic.make { done.resume(returning: $0) }
            }
            await withCheckedContinuation { done in lane.submit { done.resume() } }
            return info.map { SnapshotID(index: $0.index, term: $0.term) }
        }

        let first = try #require(await make(shards[0]))
        #expect(await make(shards[0]) == first, "a second copy of the same state takes no place")
        for traffic in shards.dropFirst().dropLast() { #expect(await make(traffic) != nil) }
        let last = try #require(shards.last)
        #expect(await make(last) == nil)

        let path = try #require(shards[0].path(of: first))
        #expect(FileManager.default.fileExists(atPath: path))
        shards[0].drop(first)
        #expect(await make(last) != nil)
        #expect(!FileManager.default.fileExists(atPath: path))
        lane.close()
        for machine in machines { try machine.close() }
    }
}
