import TestTraits
import Testing

@testable import RaftCore

/// Goal: the core behaves exactly as etcd's published Raft scripts specify, message by message.
/// Method: each script drives a cluster of cores, and the output must match exactly.
@Suite(
    "Interaction scripts",
    .short,
    .enabled(if: OracleScripts.areThere, "needs the folder that CASECLUSTER_SHARED names")
)
struct InteractionScriptTests {
    @Test(arguments: OracleScripts.names("interaction"))
    func script(name: String) throws {
        var cluster = InteractionCluster()
        try OracleScripts.play("interaction", name) { cluster.run($0) }
    }
}
