import CaseModel
import CaseServices
import Primitives
import RaftCore
import ShardRuntime
import Synchronization

/// Statistics of one local replica, for metrics and for `casectl cluster top`.
struct GroupStatistics: Sendable {
    var status: RaftStatus
    var isReady: Bool
    var silentMilliseconds: Int64?
    var checkpointIndex: LogIndex
    var uncoveredMilliseconds: Int64
    /// The path of the replica's SQLite file. The write-ahead log is in the same directory.
    var storePath: String
    /// The number of cases per status, in the order of `CaseStatus.allCases`. Empty for the system
    /// group.
    var cases: [UInt64]

    /// The group's metric label, such as `system` or `shard-3`.
    var label: String { Self.label(status.group) }

    /// The number of entries that each other member lacks. Empty unless this replica is the leader.
    var lags: [(node: NodeID, entries: UInt64)] {
        status.progress.filter { $0.id != status.id }.map { member in
            let match = min(member.progress.match, status.lastIndex)
            return (member.id, status.lastIndex.rawValue - match.rawValue)
        }
    }

    /// Bytes of the group's SQLite file.
    var storeBytes: UInt64 { ProcessStatistics.bytes(of: storePath) }

    /// The size of SQLite's write-ahead log in bytes.
    var storeWALBytes: UInt64 { ProcessStatistics.bytes(of: storePath + "-wal") }

    static func label(_ group: GroupID) -> String {
        group.shard.map { "shard-\($0)" } ?? "system"
    }
}

extension ServiceContext {
    /// How long to wait for the replicas' status, in milliseconds. If an event loop stalls, the
    /// metrics page is served without that loop's replicas.
    static let statisticsTimeoutMilliseconds: Int64 = 1_000
    /// The interval for checking whether all replicas have responded, in milliseconds.
    private static let statisticsPollMilliseconds: Int64 = 2

    /// Collects the status of each local replica on its event loop, sorted by group. Needs no Raft
    /// round trip and no database read.
    func groupStatistics() async throws -> [GroupStatistics] {
        let box = StatisticsBox()
        var wanted = 1
        let system = system.replica
        system.status { status in
            box.add(
                GroupStatistics(
                    status: status,
                    isReady: system.leadership.isReady,
                    silentMilliseconds: system.silentMilliseconds,
                    checkpointIndex: system.checkpointIndex,
                    uncoveredMilliseconds: system.uncoveredMilliseconds,
                    storePath: system.machine.storePath,
                    cases: []
                )
            )
        }
        for route in shards {
            guard let replica = route.local else { continue }
            wanted += 1
            replica.status { status in
                let state = replica.machine.store.state
                box.add(
                    GroupStatistics(
                        status: status,
                        isReady: replica.leadership.isReady,
                        silentMilliseconds: replica.silentMilliseconds,
                        checkpointIndex: replica.checkpointIndex,
                        uncoveredMilliseconds: replica.uncoveredMilliseconds,
                        storePath: replica.machine.storePath,
                        cases: CaseStatus.allCases.map { state.count($0) }
                    )
                )
            }
        }
        let end = SystemClock.monotonicMilliseconds() + Self.statisticsTimeoutMilliseconds
        while box.count < wanted, SystemClock.monotonicMilliseconds() < end {
            try await Task.sleep(for: .milliseconds(Self.statisticsPollMilliseconds))
        }
        return box.all
    }
}

private final class StatisticsBox: Sendable {
    private let statistics = Mutex<[GroupStatistics]>([])

    var count: Int { statistics.withLock { $0.count } }

    var all: [GroupStatistics] {
        statistics.withLock { $0 }.sorted { $0.status.group < $1.status.group }
    }

    func add(_ one: GroupStatistics) { statistics.withLock { $0.append(one) } }
}
