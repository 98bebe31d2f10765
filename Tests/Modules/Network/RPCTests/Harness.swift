import HTTP2Server
import HTTP2Transport
import NIOCore
import NIOPosix
import RPC
import RPCServer
import Synchronization
import TestSupport
import Testing

/// How the connections of a test are secured.
enum Security: CaseIterable, Sendable {
    case plain
    case tls
    case mutualTLS
}

/// A certificate authority for the tests, with one server certificate and one client certificate.
struct Certificates {
    let authority: CertificateAuthority
    let server: IssuedCertificate
    let client: IssuedCertificate

    init() throws {
        authority = try CertificateAuthority.make(commonName: "test authority", days: 2)
        server = try authority.issue(
            CertificateRequest(
                commonName: "node-1",
                dnsNames: ["localhost"],
                addresses: ["127.0.0.1"],
                usage: .both,
                days: 1
            )
        )
        client = try authority.issue(
            CertificateRequest(
                commonName: "agent",
                dnsNames: ["agent.test"],
                uris: ["case://client/7"],
                usage: .client,
                days: 1
            )
        )
    }

    func serverContext(_ security: Security) throws -> TLSContext? {
        switch security {
        case .plain: nil
        case .tls:
            try TLSContext(
                .server(
                    certificate: .bytes(server.certificatePEM),
                    key: .bytes(server.keyPEM)
                )
            )
        case .mutualTLS:
            try TLSContext(
                .server(
                    certificate: .bytes(server.certificatePEM),
                    key: .bytes(server.keyPEM),
                    clientRoots: .bytes(authority.certificatePEM),
                    clients: .required
                )
            )
        }
    }

    func clientContext(_ security: Security) throws -> TLSContext? {
        switch security {
        case .plain: nil
        case .tls: try TLSContext(.client(roots: .bytes(authority.certificatePEM)))
        case .mutualTLS:
            try TLSContext(
                .client(
                    roots: .bytes(authority.certificatePEM),
                    certificate: .bytes(client.certificatePEM),
                    key: .bytes(client.keyPEM)
                )
            )
        }
    }
}

/// An echo server and its client, with their own event loops.
struct Harness {
    let group: MultiThreadedEventLoopGroup
    let server: RPCServer
    let client: RPCClient
    let echo: Echo

    /// Starts the server and client, runs `body`, and shuts everything down.
    static func run(
        _ security: Security = .plain,
        router: RPCRouter? = nil,
        server adjustServer: (inout RPCServer.Configuration) -> Void = { _ in },
        client adjustClient: (inout RPCClient.Configuration) -> Void = { _ in },
        _ body: (Harness) async throws -> Void
    ) async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let certificates = try Certificates()
        let echo = Echo()
        var configuration = RPCServer.Configuration(
            host: "127.0.0.1",
            port: 0,
            tls: try certificates.serverContext(security)
        )
        adjustServer(&configuration)
        let router = router ?? echo.router()
        let server = try await RPCServer.start(configuration, router: router, group: group)
        var clientConfiguration = RPCClient.Configuration.loopback(server.port)
        clientConfiguration.tls = try certificates.clientContext(security)
        adjustClient(&clientConfiguration)
        let client = RPCClient(clientConfiguration, group: group)
        let harness = Harness(group: group, server: server, client: client, echo: echo)
        do {
            try await body(harness)
        } catch {
            await harness.stop()
            throw error
        }
        await harness.stop()
    }

    private func stop() async {
        echo.releaseHeld()
        await client.shutdown(within: .seconds(2))
        await server.drain(within: .seconds(2))
        do {
            try await group.shutdownGracefully()
        } catch {
            Issue.record("the event loops did not stop: \(error)")
        }
    }
}

/// The service under test.
final class Echo: Sendable {
    private let held = Mutex<[UnaryCall]>([])
    private let heldCalls = Locked(0)
    private let cancelledCalls = Locked(0)

    static let unary = "/test.Echo/Unary"
    static let hold = "/test.Echo/Hold"
    static let fail = "/test.Echo/Fail"
    static let peer = "/test.Echo/Peer"
    static let drop = "/test.Echo/Drop"
    static let count = "/test.Echo/Count"
    static let flood = "/test.Echo/Flood"
    static let overrun = "/test.Echo/Overrun"
    static let chat = "/test.Echo/Chat"
    static let push = "/test.Echo/Push"
    static let sum = "/test.Echo/Sum"
    static let stuck = "/test.Echo/Stuck"
    /// A method that requires authorization. A call with the metadata `who: anna` is authorized
    /// immediately, and a call with `who: later` is authorized asynchronously. Messages are limited
    /// to `gatedBytesMax`.
    static let gated = "/test.Echo/Gated"
    static let gatedBytesMax = 100
    /// Fails with an error message longer than clients accept.
    static let talk = "/test.Echo/Talk"

    func router() -> RPCRouter {
        var router = RPCRouter()
        let health = HealthService()
        health.set("", serving: true)
        health.register(in: &router)
        router.unary(Self.unary) { call in
            var trailers = RPCMetadata()
            if let echo = call.context.metadata["echo"] { trailers["echo"] = echo }
            if let bytes = call.context.metadata.bytes("echo-bin") {
                trailers.add("echo-bin", bytes: bytes)
            }
            call.complete(call.message, metadata: trailers)
        }
        router.unary(Self.hold) { call in
            call.context.onCancel { self.cancelledCalls.withLock { $0 += 1 } }
            self.held.withLock { $0.append(call) }
            self.heldCalls.withLock { $0 += 1 }
        }
        router.unary(Self.fail) { call in
            call.fail(
                RPCStatus(.aborted, "väry %bad\n", metadata: ["retry": "no"])
            )
        }
        router.unary(Self.talk) { call in
            call.fail(RPCStatus(.aborted, String(repeating: "å", count: 100_000)))
        }
        router.unary(Self.peer) { call in
            let peer = call.context.peer
            let text =
                "\(peer.identity?.commonName ?? "-") \(peer.identity?.uris ?? []) "
                + "\(peer.isLoopback) \(peer.isEncrypted)"
            call.complete(Array(text.utf8))
        }
        router.unary(Self.drop) { _ in }
        router.serverStream(Self.count) { call in
            for index in 0..<(call.message.first ?? 0) { call.writer.write([index]) }
            call.writer.finish(metadata: ["counted": "yes"])
        }
        // Writes forever, as fast as backpressure allows.
        router.serverStream(Self.flood) { call in
            let piece = [UInt8](repeating: 7, count: 10_000)
            let task = Task {
                while true { try await call.writer.send(piece) }
            }
            call.context.onCancel { task.cancel() }
        }
        // Writes without regard to backpressure: 30 messages if the request is `[0]`, otherwise
        // until the stream closes.
        router.stream(Self.overrun) { call in
            let piece = [UInt8](repeating: 7, count: 10_000)
            call.messages.receive { inbound in
                guard case .message(let order) = inbound else { return }
                for _ in 0..<(order == [0] ? 30 : Int.max) {
                    if case .closed(let status) = call.writer.write(piece) {
                        return call.writer.finish(status)
                    }
                }
            }
        }
        router.stream(Self.chat) { call in
            Task {
                do throws(RPCStatus) {
                    for try await message in call.messages { try await call.writer.send(message) }
                    call.writer.finish()
                } catch {
                    call.writer.finish(error)
                }
            }
        }
        router.stream(Self.push) { call in
            call.messages.receive { inbound in
                switch inbound {
                case .message(let message): call.writer.write(message)
                case .end: call.writer.finish()
                case .failed(let status): call.writer.finish(status)
                }
            }
        }
        router.stream(Self.sum) { call in
            Task {
                var bytes = 0
                do throws(RPCStatus) {
                    for try await message in call.messages { bytes += message.count }
                    call.writer.write(Array("\(bytes)".utf8))
                    call.writer.finish()
                } catch {
                    call.writer.finish(error)
                }
            }
        }
        // Accepts the call and reads nothing until it is cancelled.
        router.stream(Self.stuck) { call in
            call.context.onCancel {
                self.cancelledCalls.withLock { $0 += 1 }
                call.writer.finish(RPCStatus(.cancelled))
            }
        }
        router.messageBytesMax = Self.gatedBytesMax
        router.gate = { context in
            switch context.metadata["who"] {
            case "anna": .granted(.staff)
            case "later": .asked { decide in Task { decide(nil) } }
            case "never": .asked { decide in Task { decide(RPCStatus(.permissionDenied)) } }
            default: .refused(RPCStatus(.unauthenticated))
            }
        }
        router.unary(Self.gated) { call in call.complete(call.message) }
        return router
    }

    /// Waits until `count` calls to `hold` have arrived.
    func waitHeld(_ count: Int) async { await heldCalls.wait { $0 >= count } }

    /// Waits until `count` handlers have been notified of cancellation.
    func waitCancelled(_ count: Int) async { await cancelledCalls.wait { $0 >= count } }

    /// The number of calls to `hold` that are waiting for `releaseHeld`.
    var heldCount: Int { held.withLock { $0.count } }

    /// Completes each held call by echoing its message.
    func releaseHeld() {
        let calls = held.withLock { held in
            defer { held = [] }
            return held
        }
        for call in calls { call.complete(call.message) }
    }
}

/// Returns the status that an operation throws, or nil if it succeeds.
func status<Value>(_ operation: () async throws -> Value) async -> RPCStatus? {
    await thrown(RPCStatus.self, by: operation)
}

extension RPCClient.Configuration {
    static func loopback(_ port: Int) -> Self {
        .init(targets: [RPCTarget(host: "127.0.0.1", port: port)])
    }
}
