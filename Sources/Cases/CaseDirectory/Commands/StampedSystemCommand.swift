extension ClusterFounding {
    /// The size of a cluster id in bytes.
    package static let idBytes = 16

    /// The size of a cluster secret in bytes.
    package static let secretBytes = 32

    /// The default number of shards. It divides evenly among four nodes.
    package static let shardCountDefault: UInt32 = 16
}

/// The outcome of applying one system command.
package struct SystemOutcome: Hashable, Sendable {
    /// The result returned to the proposer.
    package var result: SystemResult
    /// The row changes to write, in order. They are written in the same transaction that updates
    /// the applied index.
    package var mutations: [SystemMutation]
}

extension SystemRefusal: Error {}
