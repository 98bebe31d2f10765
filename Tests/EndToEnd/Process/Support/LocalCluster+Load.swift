import CaseClient
import ProcessSupport
import Testing

extension LocalCluster {
    /// Starts workers that continuously add comments, using a client that knows all nodes.
    func load(workers: Int, shards: Int) async throws -> CommentLoad {
        try await CommentLoad(enrol("load", .agent), workers: workers, shards: shards)
    }

    /// Stops the load. Checks that every comment was stored exactly once, that the replicas are
    /// equal, and that all nodes stop cleanly.
    func finish(_ load: CommentLoad) async throws {
        try await load.expectIntact()
        try await expectEqualReplicas()
        try await stopAll()
    }
}

extension CommentLoad {
    /// Stops the workers and checks that the stored comments match the acknowledged ones.
    func expectIntact(_ context: String = "") async throws {
        let problems = try await audit()
        #expect(problems.isEmpty, "\(context)")
    }
}
