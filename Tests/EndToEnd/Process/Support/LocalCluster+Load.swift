import CaseClient
import ProcessSupport
import Testing

extension LocalCluster {
    /// Starts workers that continuously add replies, using a client that knows all nodes.
    func load(workers: Int, shards: Int) async throws -> ReplyLoad {
        try await ReplyLoad(enrol("load", .agent), workers: workers, shards: shards)
    }

    /// Stops the load. Checks that every reply was stored exactly once, that the replicas are
    /// equal, and that all nodes stop cleanly.
    func finish(_ load: ReplyLoad) async throws {
        try await load.expectIntact()
        try await expectEqualReplicas()
        try await stopAll()
    }
}

extension ReplyLoad {
    /// Stops the workers and checks that the stored replies match the acknowledged ones.
    func expectIntact(_ context: String = "") async throws {
        let problems = try await audit()
        #expect(problems.isEmpty, "\(context)")
    }
}
