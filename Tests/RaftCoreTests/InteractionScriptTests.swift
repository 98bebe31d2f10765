import Testing

@testable import RaftCore

/// Goal: the core behaves exactly as etcd's published Raft scripts specify, message by message.
/// Method: each script drives a cluster of cores, and the output must match exactly.
@Suite("Interaction scripts", .enabled(if: OracleScripts.areThere, "the oracle folder is absent"))
struct InteractionScriptTests {
    @Test(arguments: OracleScripts.names("interaction"))
    func script(name: String) throws {
        let steps = try OracleScripts.steps("interaction", name)
        #expect(!steps.isEmpty, "\(name) has no steps")
        var cluster = InteractionCluster()
        for step in steps {
            let printed = Script.comparable(cluster.run(step))
            let expected = Script.comparable(step.expected)
            #expect(printed == expected, "\(name):\(step.line)")
            // Stop at the first mismatch, because later ones would follow from it.
            guard printed == expected else { return }
        }
    }
}
