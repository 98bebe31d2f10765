import Primitives
import ReplicaStore

extension ClusterVersion {
    /// A version that exists only in tests, so that they can run a rolling upgrade.
    package static var next: ClusterVersion { ClusterVersion(rawValue: newest.rawValue + 1) }
}

extension StoreConfiguration {
    /// Makes a store know `ClusterVersion.next`. Its migration adds an index, and a row that differs
    /// between replicas unless they all run it at the same point of the log.
    package mutating func addNextVersion() {
        versionKnown = .next
        migrations[.next] = """
            CREATE INDEX cases_of_next_version ON cases (channel, id);
            INSERT INTO gone SELECT 'upgraded after change ' || count(*) FROM changes
            """
    }
}
