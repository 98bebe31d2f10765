import Primitives
import Synchronization

/// The node's disk has lost writes that it had synced, and so perhaps acknowledgements and votes.
/// The node must stop, and must never run on this data again.
package struct RollbackError: Error, Equatable, Sendable, CustomStringConvertible {
    /// How the loss showed. It holds only ids and numbers.
    package let evidence: String

    package init(evidence: String) { self.evidence = evidence }

    /// Tells the operator what happened and what to do.
    package var description: String {
        """
        this node's disk was rolled back to a snapshot, or has lost what it had synced: \
        \(evidence). The node must not run with this data. If the other nodes serve, move its data \
        directory aside or empty it, and start the node: it rejoins by itself. See \
        Deploy/Guide/runbooks/lost-node.md
        """
    }
}

/// Detects that this node's disk was rolled back, whoever leads its groups by now.
///
/// Nodes tell each other in their responses to probes how far their logs are synced. Each node
/// remembers the highest position of every peer, in memory, and tells it back. A synced log never
/// shrinks, so a node that is told more than it has was rolled back.
package final class RollbackWatch: Sendable {
    private let log: LogWriter
    private let positionAtStart: UInt64
    private let onFailure: @Sendable (any Error) -> Void
    /// The highest position that each peer has reported. A peer is listed once it has answered.
    private let highest = Mutex<[NodeID: UInt64]>([:])

    /// Create the watch before any replica writes to `log`. `onFailure` gets a `RollbackError`, on
    /// any thread, and must stop the node.
    package init(log: LogWriter, onFailure: @escaping @Sendable (any Error) -> Void) {
        self.log = log
        positionAtStart = log.syncedPosition
        self.onFailure = onFailure
    }

    /// Returns the positions for the response to a peer's probe or greeting.
    package func positions(for caller: NodeID) -> LogPositions {
        // Keep the own position back until the caller has said what it remembers of earlier runs.
        guard let seen = highest.withLock({ $0[caller] }) else { return LogPositions() }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsLogPositions.isOn { return LogPositions() }
        #endif
        return LogPositions(responder: log.syncedPosition, caller: seen)
    }

    /// Checks and records the positions in a peer's response.
    /// - Returns: False if they show a rollback, which has then been reported.
    package func accept(_ reported: LogPositions, from peer: NodeID) -> Bool {
        let isSound = highest.withLock { highest -> Bool in
            // A first response is about earlier runs. Compare it with the log as it was found,
            // because catching up may have made the log long enough again.
            let own = highest[peer] == nil ? positionAtStart : log.syncedPosition
            guard reported.caller <= own else { return false }
            highest[peer] = max(highest[peer] ?? 0, reported.responder)
            return true
        }
        if !isSound {
            onFailure(RollbackError(evidence: "node \(peer) has seen a longer log here"))
        }
        return isSound
    }
}

/// How far two nodes' logs are synced, as the responder to a probe knows it. 0 means unknown.
package struct LogPositions: Equatable, Sendable {
    /// The responder's present position.
    package var responder: UInt64
    /// The highest position that the caller has reported to the responder.
    package var caller: UInt64

    package init(responder: UInt64 = 0, caller: UInt64 = 0) {
        self.responder = responder
        self.caller = caller
    }
}
