import CaseServices
import Primitives
import ShardRuntime
import Synchronization

/// Reports the node's liveness and readiness. A probe does not query the shards, so it causes no
/// Raft round trip and no write.
final class NodeHealth: Sendable {
    /// The timeout for a thread to respond to a ping, in milliseconds. It is far longer than a sync
    /// or a burst of work, and shorter than the usual probe timeout.
    static let answerMillisecondsMax: Int64 = 2_000
    /// The node is not ready if a read waits this long for a thread, in milliseconds. One slow read
    /// ends sooner (`StoreConfiguration.readerAgeMax`).
    static let readerMillisecondsMax: Int64 = 6_000
    /// The interval for checking whether the threads have responded, in milliseconds.
    private static let pollMilliseconds: Int64 = 5

    /// The components that health checks inspect on a running node.
    struct Running: Sendable {
        let livenessCheck: LivenessCheck
        /// Counts only for readiness: a restart would not help readers that are merely overloaded.
        let readerCheck: LivenessCheck
        let context: ServiceContext
        let metrics: MetricSources
    }

    private enum Phase {
        case starting
        case running(Running)
        case stopping(Running?)
    }

    private let phase = Mutex(Phase.starting)
    /// The reasons why an empty node is not admitted yet.
    let admissionProblems = Mutex<[String]>([])

    /// Records that the node has recovered and is listening.
    func started(_ running: Running) {
        phase.withLock { phase in
            if case .starting = phase { phase = .running(running) }
        }
    }

    /// Records that a shutdown was requested.
    func stops() {
        phase.withLock { phase in
            switch phase {
            case .starting: phase = .stopping(nil)
            case .running(let running): phase = .stopping(running)
            case .stopping: break
            }
        }
    }

    /// Records that the node is shutting its components down, so that health checks stop querying
    /// them.
    func ends() { phase.withLock { $0 = .stopping(nil) } }

    /// Runs the liveness check. A node that is still recovering at startup counts as alive.
    /// - Returns: the problems found, or an empty array if the node is alive. Waits at most
    ///   `answerMillisecondsMax`.
    func failures() async throws -> [String] {
        guard let livenessCheck = known?.livenessCheck else { return [] }
        livenessCheck.ask()
        let end = SystemClock.monotonicMilliseconds() + Self.answerMillisecondsMax
        while !livenessCheck.owing.isEmpty, SystemClock.monotonicMilliseconds() < end {
            try await Task.sleep(for: .milliseconds(Self.pollMilliseconds))
        }
        // Report only pings that have gone unanswered for the full timeout. A concurrent health
        // check may have just sent newer ones.
        return livenessCheck.owing.filter { $0.milliseconds >= Self.answerMillisecondsMax }.map {
            "\($0.name): no sign of life for \($0.milliseconds) ms"
        }
    }

    /// The node's components, available while the node is running or shutting down.
    private var known: Running? {
        phase.withLock { phase in
            switch phase {
            case .starting: nil
            case .running(let running): running
            case .stopping(let running): running
            }
        }
    }

    /// The page of metrics; nil before the node runs.
    func metrics() async throws -> String? { try await sources?.page().text }

    /// The sources of metrics, or nil before the node is running.
    var sources: MetricSources? { known?.metrics }

    /// The reasons why the node is not ready for calls. Empty if it is ready.
    var notReadyReasons: [String] {
        switch phase.withLock({ $0 }) {
        case .starting:
            ["the node is starting: it is recovering its data or waiting for its cluster"]
                + admissionProblems.withLock { $0 }
        case .stopping: ["the node is stopping"]
        case .running(let running): running.notReadyReasons
        }
    }
}

extension NodeHealth.Running {
    fileprivate var notReadyReasons: [String] {
        var objections: [String] = []
        if context.system.machine.state.drainedNode == context.node {
            objections.append("the node is drained: casectl node undrain \(context.node) ends that")
        }
        for leaving in context.system.machine.state.members where leaving.isLeaving {
            if leaving.member.id == context.node, leaving.isDecommissioned {
                objections.append("the node is decommissioned")
            }
            // A rolling restart must not go on while shards lack their third replica.
            if leaving.successor == context.node {
                objections.append("the node is still taking over from node \(leaving.member.id)")
            }
        }
        if !context.isDirectoryCurrent {
            objections.append(
                "the directory is behind, or its leader was not heard, for "
                    + Self.silence(context.system.replica.ageMilliseconds)
                    + ": this node can't check permissions"
            )
        }
        readerCheck.ask()
        for (name, waited) in readerCheck.owing where waited >= NodeHealth.readerMillisecondsMax {
            objections.append("\(name): none has been free for \(waited) ms, so reads wait")
        }
        if !context.clock.mayLead {
            objections.append(
                "its clock was not compared with the others' yet, so it can't lead a group"
            )
        }
        let silent = context.shards.compactMap { route -> (ShardID, Int64?)? in
            guard let replica = route.local else { return nil }
            let silence = replica.silentMilliseconds
            let isHeard = silence.map { $0 <= ServiceContext.directoryAgeMillisecondsMax } ?? false
            return isHeard ? nil : (route.shard, silence)
        }
        for (shard, silence) in silent {
            objections.append(
                "shard \(shard): its leader was not heard for \(Self.silence(silence))"
            )
        }
        // An operator who waits for this node must not take down the last copy of a write.
        for route in context.shards where route.local?.isCatchingUpAfterStart == true {
            guard !silent.contains(where: { $0.0 == route.shard }) else { continue }
            objections.append("shard \(route.shard): it has not caught up since the node started")
        }
        return objections
    }

    private static func silence(_ milliseconds: Int64?) -> String {
        milliseconds.map { "\($0) ms" } ?? "as long as the node runs"
    }
}
