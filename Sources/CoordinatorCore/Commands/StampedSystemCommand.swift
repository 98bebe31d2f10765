import CaseModel
import ClusterPrimitives

extension ClusterFounding {
    /// Bytes of a cluster's id.
    package static let idBytes = 16

    /// Bytes of a cluster's secret.
    package static let secretBytes = 32

    /// The number of shards where nobody says otherwise: four nodes can share it evenly.
    package static let shardCountDefault: UInt32 = 16
}

/// What applying one system command gave.
package struct SystemOutcome: Hashable, Sendable {
    /// The answer to whoever proposed it.
    package var result: SystemResult
    /// The rows to write, in order, in the transaction that raises the applied index.
    package var mutations: [SystemMutation]
}

extension SystemRefusal: Error {}
