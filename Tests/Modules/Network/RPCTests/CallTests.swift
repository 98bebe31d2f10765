import HTTP2Transport
import NIOCore
import Primitives
import RPC
import TestTraits
import Testing

/// Tests each kind of call over each kind of connection.
@Suite(.short, .timeLimit(.minutes(2)))
struct CallTests {
    @Test(arguments: Security.allCases)
    func unary(security: Security) async throws {
        try await Harness.run(security) { harness in
            for size in [0, 1, 5, 1_000, 16_384, 16_385, 70_000, 3_000_000] {
                let message = (0..<size).map { UInt8(truncatingIfNeeded: $0 &* 31) }
                let reply = try await harness.client.unary(Echo.unary, message)
                #expect(reply.message == message, "\(size) bytes")
            }
        }
    }

    @Test func metadata() async throws {
        try await Harness.run { harness in
            var metadata: RPCMetadata = ["echo": "a b", "authorization": "secret"]
            metadata.add("echo-bin", bytes: [0, 1, 255])
            let reply = try await harness.client.unary(Echo.unary, [1], metadata: metadata)
            #expect(reply.trailers["echo"] == "a b")
            #expect(reply.trailers.bytes("echo-bin") == [0, 1, 255])
        }
    }

    @Test(arguments: Security.allCases)
    func peer(security: Security) async throws {
        try await Harness.run(security) { harness in
            let reply = try await harness.client.unary(Echo.peer, [])
            let text = String(decoding: reply.message, as: UTF8.self)
            switch security {
            case .plain: #expect(text == "- [] true false")
            case .tls: #expect(text == "- [] true true")
            case .mutualTLS: #expect(text == "agent [\"case://client/7\"] true true")
            }
        }
    }

    @Test func statusAndItsDetail() async throws {
        try await Harness.run { harness in
            let failed = await status { try await harness.client.unary(Echo.fail, []) }
            #expect(failed?.code == .aborted)
            #expect(failed?.message == "väry %bad\n")
            #expect(failed?.metadata["retry"] == "no")
            let missing = await status { try await harness.client.unary("/test.Echo/Nothing", []) }
            #expect(missing?.code == .unimplemented)
            let dropped = await status { try await harness.client.unary(Echo.drop, []) }
            #expect(dropped?.code == .internalError)
        }
    }

    /// A long error message is truncated. Most clients accept only 8 KiB of headers, and would
    /// otherwise not receive the status at all.
    @Test func longErrorMessageIsTruncated() async throws {
        try await Harness.run { harness in
            let failed = await status { try await harness.client.unary(Echo.talk, []) }
            #expect(failed?.code == .aborted)
            let text = failed?.message ?? ""
            #expect(text.hasSuffix("å…") && (1_000...1_100).contains(text.utf8.count))
        }
    }

    @Test(
        arguments: [
            ("anna", 100, nil), ("later", 100, nil), ("never", 1, .permissionDenied),
            ("bo", 1, .unauthenticated), ("anna", 101, .resourceExhausted),
            ("later", 101, .resourceExhausted),
        ] as [(String, Int, RPCStatusCode?)]
    )
    func authorizationAndSizeLimitDependOnTheCaller(
        who: String,
        bytes: Int,
        refusal: RPCStatusCode?
    ) async throws {
        try await Harness.run { harness in
            let message = [UInt8](repeating: 7, count: bytes)
            let failed = await status {
                let reply = try await harness.client.unary(
                    Echo.gated,
                    message,
                    metadata: ["who": who]
                )
                #expect(reply.message == message)
            }
            #expect(failed?.code == refusal)
        }
    }

    @Test(arguments: Security.allCases)
    func concurrentCallsBeyondTheStreamLimitSucceed(security: Security) async throws {
        try await Harness.run(security) { harness in
            // Exceed the server's limit on concurrent streams. The extra calls wait in the client.
            try await withThrowingTaskGroup(of: Void.self) { group in
                for number in 0..<2_000 {
                    group.addTask {
                        let message = Array("\(number)".utf8)
                        let reply = try await harness.client.unary(Echo.unary, message)
                        #expect(reply.message == message)
                    }
                }
                try await group.waitForAll()
            }
        }
    }

    @Test(arguments: Security.allCases)
    func serverStreaming(security: Security) async throws {
        try await Harness.run(security) { harness in
            var received: [[UInt8]] = []
            for try await message in harness.client.serverStream(Echo.count, [200]).messages {
                received.append(message)
            }
            #expect(received == (0..<200).map { [UInt8($0)] })
        }
    }

    @Test(arguments: Security.allCases)
    func bidirectionalStreaming(security: Security) async throws {
        try await Harness.run(security) { harness in
            for path in [Echo.chat, Echo.push] {
                let call = harness.client.stream(path)
                var messages = call.messages.makeAsyncIterator()
                for number in 0..<100 {
                    let message = [UInt8](repeating: UInt8(number), count: number * 1_000)
                    try await call.writer.send(message)
                    #expect(try await messages.next() == message, "\(path) \(number)")
                }
                call.writer.finish()
                #expect(try await messages.next() == nil)
            }
        }
    }

    @Test func clientStreaming() async throws {
        try await Harness.run { harness in
            let call = harness.client.stream(Echo.sum)
            for _ in 0..<300 { try await call.writer.send([UInt8](repeating: 1, count: 20_000)) }
            call.writer.finish()
            var messages = call.messages.makeAsyncIterator()
            #expect(try await messages.next() == Array("6000000".utf8))
            #expect(try await messages.next() == nil)
        }
    }

    /// Concurrent bidirectional streams deliver all messages in order, with any window sizes and
    /// watermarks.
    @Test(arguments: UInt64(1)...12)
    func streamsWorkWithAnyFlowControlWindow(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        func limits() -> (HTTP2Limits, RPCLimits) {
            var http2 = HTTP2Limits()
            let windows = [1, 100, 5_000, 65_535, 300_000]
            http2.streamWindowBytes = windows.randomElement(using: &random) ?? 1
            http2.connectionWindowBytes = Bool.random(using: &random) ? 65_535 : 1_000_000
            http2.writeBatchBytes = [1, 1_000, 65_536].randomElement(using: &random) ?? 1
            http2.inboundHeldBytesMax = Bool.random(using: &random) ? 20_000 : 10_000_000
            var rpc = RPCLimits()
            rpc.writerHighWaterBytes = [0, 1_000, 100_000].randomElement(using: &random) ?? 0
            rpc.writerLowWaterBytes = rpc.writerHighWaterBytes / 2
            return (http2, rpc)
        }
        let server = limits()
        let client = limits()
        // If the flow-control window is small, keep the messages small too. Every few bytes then
        // need a round trip, so large messages would make the test slow.
        let bytesMax =
            switch min(server.0.streamWindowBytes, client.0.streamWindowBytes) {
            case 1: 50
            case 100: 2_000
            default: 50_000
            }
        let sizes = (0..<8).map { _ in
            (0..<20).map { _ in Int.random(in: 0...bytesMax, using: &random) }
        }
        try await Harness.run(
            seed % 2 == 0 ? .plain : .tls,
            server: { ($0.http2, $0.rpc) = server },
            client: { ($0.http2, $0.rpc) = client }
        ) { harness in
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                for (worker, sizes) in sizes.enumerated() {
                    tasks.addTask {
                        try await chat(harness, worker: worker, sizes: sizes, seed: seed)
                    }
                }
                try await tasks.waitForAll()
            }
        }
    }

    private func chat(
        _ harness: Harness,
        worker: Int,
        sizes: [Int],
        seed: UInt64
    ) async throws {
        let call = harness.client.stream(worker % 2 == 0 ? Echo.chat : Echo.push)
        let sending = Task {
            for (index, size) in sizes.enumerated() {
                try await call.writer.send([UInt8](repeating: UInt8(index), count: size))
            }
            call.writer.finish()
        }
        var received: [Int] = []
        for try await message in call.messages {
            let isIntact = message.allSatisfy { $0 == UInt8(received.count) }
            #expect(isIntact, "SEED=\(seed)")
            received.append(message.count)
        }
        #expect(received == sizes, "SEED=\(seed)")
        try await sending.value
    }

    /// The server is notified when the client cancels, drops or abandons a stream.
    @Test func serverIsNotifiedOfCancellation() async throws {
        try await Harness.run { harness in
            let first = harness.client.stream(Echo.stuck)
            first.writer.write([1])
            // Make a unary call on the same connection. Once it returns, the server must have
            // started the earlier streaming call too.
            _ = try await harness.client.unary(Echo.unary, [])
            first.cancel()
            await harness.echo.waitCancelled(1)
            let ended = await status { try await first.messages.first { _ in true } }
            #expect(ended?.code == .cancelled)
            if case .closed(let status) = first.writer.write([2]) {
                #expect(status.code == .cancelled)
            } else {
                Issue.record("a cancelled call took a message")
            }
            var dropped: RPCClientStream? = harness.client.stream(Echo.stuck)
            dropped?.writer.write([1])
            _ = try await harness.client.unary(Echo.unary, [])
            dropped = nil
            await harness.echo.waitCancelled(2)
            let deadline = harness.client.stream(
                Echo.stuck,
                deadline: .now() + .milliseconds(50)
            )
            await harness.echo.waitCancelled(3)
            let late = await status { try await deadline.messages.first { _ in true } }
            #expect(late?.code == .deadlineExceeded)
        }
    }

    /// Cancelling a reader's task wakes the reader but does not end the call.
    @Test func cancelledReader() async throws {
        try await Harness.run { harness in
            let call = harness.client.stream(Echo.chat)
            let reading = Task {
                await status { try await call.messages.first { _ in true } }
            }
            reading.cancel()
            #expect(await reading.value?.code == .cancelled)
            var messages = call.messages.makeAsyncIterator()
            try await call.writer.send([1, 2])
            #expect(try await messages.next() == [1, 2])
        }
    }

    /// A draining server aborts unfinished calls when the drain timeout expires.
    @Test func drainTimeoutAbortsUnfinishedCalls() async throws {
        try await Harness.run { harness in
            let hanging = Task {
                await status { try await harness.client.unary(Echo.hold, []) }
            }
            await harness.echo.waitHeld(1)
            await harness.server.drain(within: .milliseconds(50))
            #expect(await hanging.value?.code == .unavailable)
            #expect(harness.server.connections == 0)
        }
    }

    @Test func slowReaderIsNotFlooded() async throws {
        try await Harness.run { harness in
            let call = harness.client.serverStream(Echo.flood, [])
            var messages = call.messages.makeAsyncIterator()
            for _ in 0..<500 { #expect(try await messages.next()?.count == 10_000) }
            // Other streams on the connection keep working in the meantime.
            let reply = try await harness.client.unary(Echo.unary, [1])
            #expect(reply.message == [1])
            call.cancel()
        }
    }
}
