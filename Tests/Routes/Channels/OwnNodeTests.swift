import CaseClient
import CaseDesk
import CaseHTTP
import CaseServer
import HTTP2Server
import Logging
import NIOCore
import RPC
import TestSupport
import TestTraits
import Testing

/// The way from the desk and the channels to their node.
@Suite(.short) struct OwnNodeTests {
    @Test func pagesStreamsAndClientsWorkWithACertificateForAPublicNameAlone() async throws {
        let files = try TemporaryDirectory()
        defer { withExtendedLifetime(files) {} }
        let name = "help.example.com"
        let issued = try CertificateAuthority.make(commonName: "Public", days: 90)
            .issue(CertificateRequest(commonName: name, dnsNames: [name], usage: .server, days: 90))
        let certificate = try files.write(
            String(decoding: issued.certificatePEM, as: UTF8.self),
            to: "help.pem"
        )
        let key = try files.write(String(decoding: issued.keyPEM, as: UTF8.self), to: "help.key")
        try await withNode(
            configure: {
                ($0.plaintext, $0.certificatePath, $0.keyPath) = (false, certificate, key)
            },
            { node in
                try await checkPagesAndStreams(node)
                let data = String(node.node.adminTokenPath.dropLast("admin.token".count))
                let client = try CaseClient(
                    node.node.clientAddress,
                    token: try await node.add("eva", .supervisor).token,
                    security: .tls(roots: data + "tls/ca.pem")
                )
                check(try await client.directory.me().name, is: "eva")
                await client.shutdown()
            }
        )
    }

    @Test func pagesAndStreamsWorkIfTheAdvertisedAddressCannotBeReached() async throws {
        try await withNode(configure: { $0.advertise = "127.0.0.1:1" }, checkPagesAndStreams)
    }

    private func checkPagesAndStreams(_ node: TestNode) async throws {
        try await node.admin.directory.put(Widget.with { $0.name = "shop" })
        let sam = try await node.add("sam", .supervisor)
        try await Session(node).visit("/form/shop")
        let chat = try await node.beginChat("My lamp is dark")
        let desk = try await node.signIn("sam")
        try await desk.visit("/desk/all/\(chat.id)")
        desk.see("My lamp is dark")
        let stream = try await node.connect(
            "GET /chat/shop/events",
            headers: ["Authorization": "Bearer \(chat.visitor.token)"]
        )
        try await until("the stream begins") { stream.text.contains(#""state""#) }
        try await node.call(
            "Cases/Execute",
            ["case_id": "\(chat.id)", "reply": ["text": "Plug it in"]],
            as: sam
        )
        try await until("the reply arrives") { stream.text.contains("Plug it in") }
    }

    @Test func aChatsTokenIsNoSessionAtTheDesk() async throws {
        try await withNode { node in
            try await node.admin.directory.put(Widget.with { $0.name = "shop" })
            let (chat, stranger) = (try await node.beginChat("My lamp is dark"), Session(node))
            for (path, signIn) in ["/my/\(chat.id)": "/my/signin", "/events": "/signin"] {
                stranger.cookies["session"] = chat.visitor.token
                try await stranger.visit(path)
                check(stranger.path, is: signIn)
            }
        }
    }

    /// `LocalChannelTests` shows that one channel can't use up another's share.
    @Test func staffStrangersAndThePhoneSystemCallThroughDifferentChannels() async throws {
        try await withNode { node in
            try await node.admin.directory.put(Widget.with { $0.name = "shop" })
            let pbx = try await node.add("pbx", .intake)
            let session = try require(await node.signIn("admin").cookies["session"])
            let used = Locked<Set<ObjectIdentifier>>([])
            let configuration = DeskServer.Configuration(
                host: "127.0.0.1",
                port: 0,
                tls: nil,
                connections: ConnectionTable(descriptorsMax: 16),
                nodeHost: "",
                makeClient: {
                    CaseClient(local: ObservedChannel(node.node.localCalls.channel(), used))
                },
                api: HTTPAPI(node.node.localCalls),
                now: { node.now },
                trustedProxies: { [] }
            )
            let desk = try await DeskServer(configuration, logger: Logger(label: "test"))
            var counts: [Int] = []
            for line in [
                "GET /settings/people", "GET /form/shop", "GET /help", "POST /calls/\(pbx.token)",
            ] {
                let connection = try await RawConnection(to: desk.address)
                connection.send(
                    line,
                    headers: ["Cookie": "session=\(session)"],
                    body: Array("event=dtmf&callId=1".utf8)
                )
                check(try await connection.awaitStatus(), is: 200)
                counts.append(used.value.count)
            }
            await desk.server.stop()
            check(counts, is: [1, 2, 2, 3])
        }
    }
}

private final class ObservedChannel: RPCChannel {
    private let channel: any RPCChannel
    private let used: Locked<Set<ObjectIdentifier>>

    init(_ channel: any RPCChannel, _ used: Locked<Set<ObjectIdentifier>>) {
        (self.channel, self.used) = (channel, used)
    }

    func unary(_ request: RPCRequest) async throws(RPCStatus) -> RPCReply {
        used.withLock { _ = $0.insert(ObjectIdentifier(self)) }
        return try await channel.unary(request)
    }

    func serverStream(_ request: RPCRequest) -> RPCMessages { channel.serverStream(request) }
    func shutdown(within time: TimeAmount) async { await channel.shutdown(within: time) }
}
