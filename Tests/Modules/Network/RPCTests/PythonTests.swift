import Foundation
import HTTP2Server
import HTTP2Transport
import NIOCore
import NIOPosix
import RPC
import TestSupport
import TestTraits
import Testing

/// Tests interoperability with the official gRPC implementation.
@Suite(
    .long,
    .timeLimit(.minutes(2))
)
struct PythonTests {

    private func python(_ script: String, _ arguments: [String] = []) throws -> ChildProcess.Options
    {
        .init(Checkout.python, ["-c", script] + arguments)
    }

    @Test(arguments: Security.allCases)
    func pythonCallsUs(security: Security) async throws {
        let directory = try TemporaryDirectory()
        let certificates = try Certificates()
        let files = try [
            ("ca.pem", certificates.authority.certificatePEM),
            ("key.pem", certificates.client.keyPEM),
            ("certificate.pem", certificates.client.certificatePEM),
        ].map { try directory.write(String(decoding: $1, as: UTF8.self), to: $0) }
        let serverTLS = try certificates.serverContext(security)
        try await Harness.run(server: { $0.tls = serverTLS }) { harness in
            let arguments: [String] =
                switch security {
                case .plain: []
                case .tls: [files[0]]
                case .mutualTLS: files
                }
            let script = try python(
                PythonScripts.client,
                ["localhost:\(harness.server.port)"] + arguments
            )
            let outcome = try await ChildProcess.outcome(script)
            #expect(outcome.status == 0, "\(outcome)")
            #expect(outcome.output.contains("all well"))
        }
    }

    @Test func weCallPython() async throws {
        var script = try python(PythonScripts.server)
        let input = Pipe()
        script.input = input.fileHandleForReading.fileDescriptor
        let (process, output) = try ChildProcess.piped(script)
        let port = try #require(Int(await output.nextLine()))
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let client = RPCClient(.loopback(port), group: group)
        try await callAll(client)
        await client.shutdown()
        try await group.shutdownGracefully()
        try input.fileHandleForWriting.close()
        #expect(await process.end() == 0)
    }

    private func callAll(_ client: RPCClient) async throws {
        for size in [0, 1, 16_384, 3_000_000] {
            let message = [UInt8](repeating: 3, count: size)
            #expect(try await client.unary(Echo.unary, message).message == message)
        }
        var metadata: RPCMetadata = ["echo": "a b"]
        metadata.add("echo-bin", bytes: [0, 1, 255])
        let reply = try await client.unary(Echo.unary, [1], metadata: metadata)
        #expect(reply.trailers["echo"] == "a b")
        #expect(reply.trailers.bytes("echo-bin") == [0, 1, 255])
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for number in 0..<300 {
                tasks.addTask {
                    let message = Array("\(number)".utf8)
                    let reply = try await client.unary(Echo.unary, message)
                    #expect(reply.message == message)
                }
            }
            try await tasks.waitForAll()
        }
        let failed = await status { try await client.unary(Echo.fail, []) }
        #expect(failed == RPCStatus(.aborted, "väry %bad\n", metadata: ["retry": "no"]))
        let missing = await status { try await client.unary("/no/one", []) }
        #expect(missing?.code == .unimplemented)
        var counted: [UInt8] = []
        for try await message in client.serverStream(Echo.count, [200]).messages {
            counted += message
        }
        #expect(counted == Array(0..<200))
        let chat = client.stream(Echo.chat)
        var messages = chat.messages.makeAsyncIterator()
        for number in 0..<100 {
            let message = [UInt8](repeating: UInt8(number), count: number * 1_000)
            try await chat.writer.send(message)
            #expect(try await messages.next() == message)
        }
        chat.writer.finish()
        #expect(try await messages.next() == nil)
    }
}
