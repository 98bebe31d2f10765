import Dispatch
import Mail
import TestTraits
import Testing

@Suite(.short, .timeLimit(.minutes(1))) struct ParserThreadsTests {
    private let parsers = ParserThreads()
    private let gate = DispatchSemaphore(value: 0)
    private let large = ParserThreads.smallBytes + 1

    /// Starts parses that last until `gate` is signalled, and returns once `waiting` inputs wait.
    private func block(_ count: Int, bytes: Int, waiting: Int) async -> [Task<Void, any Error>] {
        let tasks = (0..<count).map { _ in
            Task { [parsers, gate] in try await parsers.run(bytes: bytes) { gate.wait() } }
        }
        while parsers.waiting < waiting { await Task.yield() }
        return tasks
    }

    /// Lets the blocked parses end, and returns how many had been refused.
    private func finish(_ tasks: [Task<Void, any Error>]) async -> Int {
        for _ in tasks { gate.signal() }
        var refused = 0
        for task in tasks {
            if case .failure(is ParserThreads.Full) = await task.result { refused += 1 }
        }
        return refused
    }

    @Test func anOrdinaryEmailPassesLargeOnesThatHang() async throws {
        let slow = await block(10, bytes: large, waiting: 10 - ParserThreads.largeThreadsMax)
        #expect(try await parsers.run(bytes: 2_000) { "parsed" } == "parsed")
        #expect(await finish(slow) == 0)
    }

    @Test func aFullQueueRefusesItsLargestInput() async throws {
        let half = ParserThreads.waitingBytesMax / 2
        let slow = await block(ParserThreads.largeThreadsMax + 2, bytes: half, waiting: 2)
        await #expect(throws: ParserThreads.Full.self) { try await parsers.run(bytes: half + 1) {} }
        let smaller = await block(1, bytes: large, waiting: 2)
        // The smaller input displaces a large one, whose task is the first that can end.
        await withTaskGroup { group in
            for task in slow { group.addTask { _ = await task.result } }
            await group.next()
            #expect(await finish(slow + smaller) == 1)
        }
    }
}
