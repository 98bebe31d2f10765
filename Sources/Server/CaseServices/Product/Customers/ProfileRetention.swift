import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import ShardRuntime

/// Applies the setting `erase-after` to customers' profiles, after each archive run.
///
/// The leader of the system group does it, because a profile's cases can be in any shard. It stores
/// no progress: a new leader starts over, and finds what is left.
struct ProfileRetention: Sendable {
    private static let pageMax = 100
    private static let roundPause = Duration.seconds(1)

    let context: ServiceContext
    let log: RateLimitedLogger
    private var state: SystemState { context.system.machine.state }

    /// The cutoff that cases have too. Nil if this node must erase nothing now.
    private var cutoff: Timestamp? {
        guard context.system.isLeader, !state.isClosed,
            state.recentOpening(at: context.clock.now()) == nil
        else { return nil }
        return state.erasureCutoff
    }

    /// Runs until its task is cancelled.
    func run() async {
        let alarm = JobAlarm()
        var done: UInt64?
        while await context.wait(for: alarm, after: Self.roundPause) {
            // This number changes when a run ends, even if the next one begins at once.
            let number = state.activeArchiveRun?.number ?? state.nextNightNumber
            guard cutoff != nil, number != done else { continue }
            do {
                for shard in context.shards.indices { try await sweep(shard) }
                done = number
            } catch {
                log.notice(
                    "old profiles were not erased; retrying",
                    metadata: ["reason": "\(error)"]
                )
            }
        }
    }

    private func sweep(_ shard: Int) async throws {
        var query = ListUpdatedProfiles(afterTime: 0, afterID: -1, limit: Self.pageMax)
        while true {
            let page = try await context.query(query, of: context.shards[shard])
            for profile in page {
                guard let cutoff, profile.updatedAt < cutoff, !Task.isCancelled else { return }
                guard try await isAbandoned(profile, since: cutoff) else { continue }
                try await CustomerService(context: context).eraseProfile(profile.id)
            }
            guard page.count == Self.pageMax, let last = page.last else { return }
            (query.afterTime, query.afterID) = (last.updatedAt.rawValue, Int64(last.id.rawValue))
        }
    }

    /// True if the customer has no case, not even in the Trash, is no user in the directory, and has
    /// no change since `cutoff`. A merge leaves several profiles, which all count.
    private func isAbandoned(_ profile: ProfileRecord, since cutoff: Timestamp) async throws -> Bool
    {
        let related = try await context.profiles(of: profile.identities)
        var cases = CaseQuery(scope: nil, limit: 1)
        cases.statuses = CaseStatus.allCases
        cases.requesters = context.requesters(of: related.flatMap(\.identities))
        let isUser = cases.requesters.contains {
            state.user($0) != nil
                || ContactURI.address(in: $0.rawValue).flatMap(state.staff(withEmail:)) != nil
        }
        guard !isUser, !related.isEmpty else { return false }
        // The profiles are read again with the cases, as the last step before the erasure.
        let read = ReadCustomer(identities: cases.requesters, cases: cases)
        return try await context.queryAll(read).allSatisfy { shard in
            shard.cases.records.isEmpty && shard.cases.next == nil
                && shard.profiles.allSatisfy { $0.updatedAt < cutoff }
        }
    }
}
