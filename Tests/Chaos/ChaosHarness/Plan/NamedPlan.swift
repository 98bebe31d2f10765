/// A fixed sequence of process faults under heavy write load.
///
/// Unlike a `FaultPlan`, it follows the cluster instead of a clock: a step picks its node by role,
/// and begins when every shard has recovered from the previous step. So each fault's time without
/// service is its own, and can be held to a limit.
package struct NamedPlan: Sendable {
    enum Step: Hashable, Sendable {
        /// Kills a node, and starts it again when the others serve every shard.
        case kill(Target)
        /// Like `kill`, but kills the node a second time while it starts.
        case killWhileStarting
        /// Kills the only node while it is in the storage operation of this name (`PhaseFile`).
        case killDuring(String)
        /// Kills all nodes at once and starts them again.
        case killAll
        /// Stops the node in this slot gracefully, and starts it again. No call may fail.
        case restart(slot: Int)
        /// Pauses the leader of most shards for ten seconds. It must serve no stale read afterwards.
        case pauseLeader
    }

    enum Target: Sendable { case leaderOfMost, leaderOfFewest, coordinator, random }

    package let name: String
    package let summary: String
    var nodes = 3
    /// The node's program, if it is the negative control that does not sync its log.
    var control: String?
    /// Options for the nodes. Small limits make log rotation and checkpoints frequent.
    var arguments: [String] = []
    /// Whether a kill also throws away the data that the node has not synced.
    var losesUnsynced = false
    /// The steps of one round.
    let steps: [Step]
    var rounds = 1
    var roundsForRelease = 1
    /// The longest time for which a shard may acknowledge nothing. It holds only for release builds
    /// on an idle machine, so only a run for a release enforces it.
    var silenceMax: Duration?

    static let shards = 16
    /// The number of writers. It exceeds `inFlightMin`, because some are always between two calls.
    static let writers = 80
    /// The number of writes that must be in flight when a step begins.
    static let inFlightMin = 64

    private static let oneNode = ["--log-segment-bytes", "262144", "--checkpoint-entries", "64"]
    private static let three = ["--log-segment-bytes", "1048576", "--checkpoint-entries", "256"]
    /// One kill in each operation that changes files.
    private static let storageKills = ["sync", "roll", "retire", "checkpoint", "store checkpoint"]
        .map(Step.killDuring)

    /// The plans that must pass.
    package static let all = [
        NamedPlan(
            name: "kill",
            summary: "kill -9 of a leader, a follower, the coordinator and a starting node",
            arguments: three,
            steps: [
                .kill(.leaderOfMost), .kill(.leaderOfFewest), .kill(.coordinator),
                .killWhileStarting, .kill(.random),
            ],
            roundsForRelease: 10,
            silenceMax: .seconds(2)
        ),
        NamedPlan(
            name: "power-cut",
            summary: "kill -9 of all three nodes at once, with unsynced data thrown away",
            arguments: three,
            losesUnsynced: true,
            steps: [.killAll],
            rounds: 2,
            roundsForRelease: 10,
            silenceMax: .seconds(2)
        ),
        NamedPlan(
            name: "restart",
            summary: "a graceful restart of each node in turn, which no client may notice",
            steps: (0..<3).map { .restart(slot: $0) },
            silenceMax: .milliseconds(300)
        ),
        NamedPlan(
            name: "pause",
            summary: "SIGSTOP of the leader of most shards, with reads waiting when it resumes",
            steps: [.pauseLeader],
            silenceMax: .seconds(2)
        ),
        NamedPlan(
            name: "kill-alone",
            summary: "kill -9 of a single node inside each kind of storage operation",
            nodes: 1,
            arguments: oneNode,
            steps: storageKills,
            rounds: 2,
            roundsForRelease: 10
        ),
        NamedPlan(
            name: "power-cut-alone",
            summary: "the same, with unsynced data thrown away",
            nodes: 1,
            arguments: oneNode,
            losesUnsynced: true,
            steps: storageKills,
            roundsForRelease: 5
        ),
    ]

    /// The negative control. It must fail, or the other plans would not notice a missing sync.
    package static let noSync = NamedPlan(
        name: "no-sync",
        summary: "a power cut of a node that does not sync; this plan must fail",
        nodes: 1,
        control: "casenode-control",
        arguments: oneNode,
        losesUnsynced: true,
        steps: [.killAll]
    )
}
