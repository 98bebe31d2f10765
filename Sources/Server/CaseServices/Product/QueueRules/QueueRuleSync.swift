import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import ShardRuntime

/// Copies each queue's team and SLA targets to the shards that this node leads. Shards need
/// their own copy, because applying a command must not read node-local state.
struct QueueRuleSync: Sendable {
    /// The pause between checks for shards whose copy of the queue settings is outdated.
    private static let roundPause = Duration.seconds(1)

    let context: ServiceContext
    let log: RateLimitedLogger

    /// Runs until its task is cancelled.
    func run() async {
        var version: UInt64 = 0
        var service: [QueueID: QueueService] = [:]
        let alarm = JobAlarm()
        repeat {
            let state = context.system.machine.state
            if state.directoryVersion != version {
                (version, service) = (state.directoryVersion, state.service)
                // A command with the previous settings may still be on its way, so check twice.
                alarm.ring()
            }
            for shard in context.shards where shard.isLeader {
                guard let applied = shard.local?.machine.store.state, applied.service != service,
                    applied.serviceVersion < version
                else { continue }
                alarm.ring()
                do {
                    try await Self.notify(shard, version, service, context)
                } catch {
                    // Only log the error. The next round tries again.
                    log.notice(
                        "failed to send SLA targets to a shard",
                        metadata: ["error": "\(error)"]
                    )
                }
            }
        } while await context.wait(for: alarm, after: Self.roundPause)
    }

    /// Sends each queue's team and SLA targets to a shard. If a queue has a new team, its cases
    /// must be updated too, so the command is repeated until none are left.
    private static func notify(
        _ shard: GroupRoute<ShardMachine>,
        _ version: UInt64,
        _ service: [QueueID: QueueService],
        _ context: ServiceContext
    ) async throws {
        let command = ShardRequest.setService(version: version, QueueServices(service))
        while case .success(let batch) = try await context.propose(command, to: shard),
            batch.hasMore
        {}
    }

    /// Updates all shards immediately, including those led by other nodes, so that the next case
    /// gets the current SLA targets.
    static func notifyAll(_ context: ServiceContext) async {
        guard await context.system.isCurrent() else { return }
        let state = context.system.machine.state
        let (version, service) = (state.directoryVersion, state.service)
        await withDiscardingTaskGroup { group in
            for shard in context.shards {
                group.addTask {
                    do { try await notify(shard, version, service, context) } catch {
                        // Ignore the error. The shard's leader also sends the new SLA targets.
                    }
                }
            }
        }
    }
}

extension QueueRuleSync {
    /// Makes the checks of rules that a replica can't make, and adds its UTC offsets to a zone.
    /// Other settings pass as they are. `field` names a rule in an error.
    static func checked(
        _ pairs: [NamedValue],
        now: Timestamp,
        field: (QueueRule) -> String
    ) throws(WireError) -> [NamedValue] {
        var checked: [NamedValue] = []
        for pair in pairs {
            checked.append(pair)
            guard pair.name != QueueRules.offsetsName else {
                throw WireError(SystemRefusal.notFound(field: "setting", id: pair.name))
            }
            guard let rule = QueueRule(rawValue: pair.name), !pair.value.isEmpty else { continue }
            if rule == .timeZone {
                guard let zone = ZoneFiles.rules(named: pair.value) else {
                    throw WireError.invalid(
                        field(rule),
                        "this node's zone database does not have it: write it as Europe/Stockholm"
                    )
                }
                checked.append(QueueRules.offsets(of: zone, now: now))
            } else if rule == .reminderText {
                // A shard writes the reminder, and can't read the customer's profile.
                guard let found = pair.value.firstMatch(of: /\{\w{1,40}\}/) else { continue }
                throw WireError.invalid(field(rule), "takes no placeholder such as \(found.output)")
            } else if rule == .acknowledgementText {
                let reply = SavedReply.with { $0.text = pair.value }
                guard let unknown = reply.unknownPlaceholder else { continue }
                throw WireError.invalid(
                    field(rule),
                    "has the unknown placeholder \(unknown): use {first_name}, {customer}, {number} or {agent}"
                )
            }
        }
        return checked
    }
}

extension SystemCommand {
    /// True if the command sets one of the company's rules, of which the shards have a copy.
    var setsRules: Bool {
        guard case .setSettings(let pairs) = self else { return false }
        return pairs.contains { QueueRule(rawValue: $0.name) != nil }
    }
}
