import CaseAPI
import CaseDirectory
import DirectorySupport
import NextVersion
import Primitives
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct UpgradeTests {
    private struct NextCommand: ProtoMessage {
        var versionNeeded: ClusterVersion { .next }

        init() {}
        init(fields reader: inout ProtoReader) {}
        func writeFields(to writer: inout ProtoWriter) {}
    }

    @Test func aCommandOfTheNextVersionIsRefusedUntilTheUpgrade() {
        var cluster = TestCluster.founded()
        cluster.must(.reportVersion(NodeID(1), known: .next))
        #expect(cluster.state.versionError(of: NextCommand())?.detail.kind == "version")
        cluster.must(.raiseClusterVersion(.next))
        #expect(cluster.state.versionError(of: NextCommand()) == nil)
    }
}
