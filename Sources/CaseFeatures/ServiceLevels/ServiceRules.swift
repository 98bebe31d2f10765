import CaseModel
import ShardRuntime

/// Gives the shards that this node leads their copy of whose queues are, and what they promise customers: apply reads nothing of
/// the node.
struct ServiceRules: Sendable {
    /// From a change of the directory, or of who leads, until a shard knows.
    static let look = Duration.seconds(1)

    let context: ServiceContext
    let log: SparseLog

    /// Until its task is cancelled.
    func run() async {
        var version: UInt64 = 0
        var service: [QueueID: QueueService] = [:]
        while !Task.isCancelled {
            let state = context.system.machine.state
            if state.directoryVersion != version {
                (version, service) = (state.directoryVersion, state.service)
            }
            for shard in context.shards where shard.isLeader {
                guard let told = shard.local?.machine.store.state, told.service != service,
                    told.serviceVersion < version
                else { continue }
                do {
                    try await Self.tell(shard, version, service, context)
                } catch {
                    // The next look tries again, at the node that leads the shard then.
                    log.notice(
                        "a shard was not told what queues promise",
                        metadata: ["error": "\(error)"]
                    )
                }
            }
            do { try await Task.sleep(for: Self.look) } catch { return }
        }
    }

    /// Until all cases have followed queues that went to another team.
    private static func tell(
        _ shard: GroupRoute<ShardMachine>,
        _ version: UInt64,
        _ service: [QueueID: QueueService],
        _ context: ServiceContext
    ) async throws {
        let command = ShardCommand.setService(version: version, QueueServices(service))
        while case .swept(_, true, _) = try await context.propose(command, to: shard) {}
    }

    /// Tells all shards at once, whoever leads them: the next case has what its queue promises now.
    static func tellAll(_ context: ServiceContext) async {
        let failure = await withCheckedContinuation { waiter in
            context.system.read { waiter.resume(returning: $0) }
        }
        let state = context.system.machine.state
        let (version, service) = (state.directoryVersion, state.service)
        guard failure == nil else { return }
        await withDiscardingTaskGroup { group in
            for shard in context.shards {
                group.addTask {
                    do { try await tell(shard, version, service, context) } catch {
                        // Its leader finds out by itself, a second later.
                    }
                }
            }
        }
    }
}
