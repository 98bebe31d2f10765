import TestTraits
import Testing

@testable import CaseClient

/// A task that prefers a client's executor stays on the thread where responses arrive.
@Suite(.short) struct TaskExecutorTests {
    @Test func callsDoNotChangeThreads() async throws {
        try await withScript([try .reply(RetryTests.receipt())]) { client, server in
            let loop = client.nodes.eventLoop
            #expect(!loop.inEventLoop)
            try await withTaskExecutorPreference(client.taskExecutor) {
                for _ in 0..<3 {
                    #expect(loop.inEventLoop)
                    try await client.cases.execute(.accept, on: RetryTests.caseID)
                }
                #expect(loop.inEventLoop)
            }
            #expect(!loop.inEventLoop)
            #expect(server.received.count == 3)
        }
    }
}
