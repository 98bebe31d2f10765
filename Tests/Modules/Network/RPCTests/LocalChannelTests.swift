import NIOCore
import Primitives
import RPC
import TestSupport
import TestTraits
import Testing

@testable import RPCServer

@Suite(.short, .timeLimit(.minutes(2)))
struct LocalChannelTests {
    private let held = Locked<[UnaryCall]>([])
    private let streams = Locked<[ServerStreamCall]>([])
    private let calls: LocalCalls

    init() {
        var router = RPCRouter()
        router.messageBytesMax = 10
        router.unary("/t/Hold") { [held] call in held.withLock { $0.append(call) } }
        router.unary("/t/Echo") {
            $0.complete($0.message, metadata: ["from": $0.context.peer.address])
        }
        router.serverStream("/t/Stream") { [streams] call in streams.withLock { $0.append(call) } }
        router.gate = { _ in .refused(RPCStatus(.unauthenticated)) }
        router.serverStream("/t/Closed") { $0.writer.finish() }
        calls = LocalCalls(router: router, observer: nil)
    }

    private func request(
        _ name: String,
        bytes: Int = 0,
        within time: TimeAmount = .minutes(2)
    ) -> RPCRequest {
        RPCRequest(
            "/t/\(name)",
            Array(repeating: 7, count: bytes),
            deadline: .now() + time,
            sender: HostAddress("192.0.2.1")
        )
    }

    private func code(_ channel: any RPCChannel, _ request: RPCRequest) async -> RPCStatusCode {
        await thrown(RPCStatus.self) { try await channel.unary(request) }?.code ?? .ok
    }

    private func end(of messages: RPCMessages) async -> RPCStatusCode {
        await thrown(RPCStatus.self) { for try await _ in messages {} }?.code ?? .ok
    }

    @Test func aCallHasItsSenderTrailersSizeLimitAndAccessCheck() async throws {
        let channel = calls.channel()
        let reply = try await channel.unary(request("Echo", bytes: 2))
        #expect(reply.message == [7, 7] && reply.trailers["from"] == "192.0.2.1")
        #expect(await code(channel, request("Echo", bytes: 11)) == .resourceExhausted)
        #expect(await code(channel, request("Stream")) == .unimplemented)
        #expect(await end(of: channel.serverStream(request("Closed"))) == .unauthenticated)
        await channel.shutdown(within: .seconds(5))
        #expect(await code(channel, request("Echo")) == .cancelled)
    }

    @Test func shutdownWaitsForTheLastCallOrItsTimeLimit() async {
        let channel = calls.channel()
        let call = Task { await code(channel, request("Hold")) }
        let handler = await held.first { $0.first }
        await channel.shutdown(within: .milliseconds(1))
        let isAnswered = Locked(false)
        let shutdown = Task {
            await channel.shutdown(within: .hours(1))
            return isAnswered.value
        }
        #expect(await code(channel, request("Echo")) == .cancelled)
        isAnswered.withLock { $0 = true }
        handler.complete([])
        #expect(await shutdown.value)
        #expect(await call.value == .ok)
    }

    @Test func aDeadlineEndsACallAndAStream() async {
        let (channel, time) = (calls.channel(), TimeAmount.milliseconds(30))
        #expect(await code(channel, request("Hold", within: time)) == .deadlineExceeded)
        #expect(
            await end(of: channel.serverStream(request("Stream", within: time)))
                == .deadlineExceeded
        )
        let contexts = held.value.map(\.context) + streams.value.map(\.context)
        #expect(contexts.allSatisfy { $0.isCancelled })
    }

    @Test func aFloodUsesUpOnlyItsOwnChannelsShareEvenIfItsCallersLeave() async {
        let strangers = LocalChannel(calls, waitingMax: 1)
        let flood = (0..<LocalChannel.runningMax).map { _ in
            Task { await code(strangers, request("Hold")) }
        }
        await held.wait { $0.count == LocalChannel.runningMax }
        for call in flood { call.cancel() }
        for call in flood { #expect(await call.value == .cancelled) }
        #expect(held.value.allSatisfy { $0.context.isCancelled })
        await withTaskGroup(of: RPCStatusCode.self) { group in
            for _ in 1...2 { group.addTask { await code(strangers, request("Echo")) } }
            var codes = [await group.next(), await code(calls.channel(), request("Echo"))]
            held.value[0].complete([])
            codes.append(await group.next())
            #expect(codes == [.resourceExhausted, .ok, .ok])
        }
        for _ in 1...2 { #expect(await code(strangers, request("Echo")) == .ok) }
    }

    @Test func aStreamKeepsItsOrderAndWaitsForItsReader() async throws {
        let messages = calls.channel().serverStream(request("Stream"))
        let writer = await streams.first { $0.first }.writer
        for number: UInt8 in 0..<5 { writer.write(Array(repeating: number, count: 100_000)) }
        #expect(!writer.isWritable)
        writer.onDrained { writer.finish() }
        var numbers: [UInt8] = []
        for try await message in messages { numbers.append(message[0]) }
        #expect(numbers == [0, 1, 2, 3, 4])
    }

    @Test func anUnreadStreamEndsAtItsBuffersLimit() async {
        let messages = calls.channel().serverStream(request("Stream"))
        let call = await streams.first { $0.first }
        for _ in 1...2 {
            call.writer.write(Array(repeating: 0, count: RPCLimits().writerQueueBytesMax / 2))
        }
        #expect(await end(of: messages) == .resourceExhausted)
        #expect(call.context.isCancelled)
    }

    @Test func releasingAStreamCancelsItsHandler() async {
        let messages = Locked<RPCMessages?>(calls.channel().serverStream(request("Stream")))
        let context = await streams.first { $0.first }.context
        #expect(!context.isCancelled)
        messages.withLock { $0 = nil }
        await awaitCallback { done in context.onCancel { done(()) } }
    }
}
