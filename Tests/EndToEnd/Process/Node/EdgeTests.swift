import CaseClient
import Foundation
import HTTP2Server
import ProcessSupport
import TestTraits
import Testing

/// Tests unauthenticated connections to a node's listeners, and certificate renewal for the web UI.
@Suite(.long, .timeLimit(.minutes(2)))
struct EdgeTests {
    /// Goal: idle and slow connections do not lock users out, break the node's log or crash the
    /// node.
    /// Method: limit the node's file descriptors, then open several times more connections than
    /// that limit. The connections stay idle or send incomplete forms, and they come from the same
    /// IP address as an agent. Meanwhile, check that the agent's pages and API calls and the health
    /// probes still work.
    @Test func idleAndSlowConnectionsDoNotLockUsersOut() async throws {
        // The node's file descriptor limit. It covers the node's internal needs, plus only a few
        // connections per listening port.
        let descriptors = 330 + 6 * ProcessInfo.processInfo.processorCount
        let desk = freePort()
        var options = try NodeProcess.Options(["--shards", "1", "--console-listen-port", "\(desk)"])
        options.wrapper = [
            "/bin/sh", "-c", #"ulimit -n "$EDGE_DESCRIPTORS"; exec "$0" "$@""#,
        ]
        options.environment["EDGE_DESCRIPTORS"] = String(descriptors)
        let cast = try await Cast(options)
        let anna = try Browser(port: desk, token: cast.anna.token)
        #expect(try anna.status("/desk/mine") == "200")

        let form = """
            POST /signin HTTP/1.1\r\nHost: desk\r\nSec-Fetch-Site: same-origin\r
            Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 1000000\r\n\r\ntoken=
            """
        var strangers: [RawSocket] = []
        for round in 0..<descriptors / 8 {
            for port in [desk, desk, desk, options.port, options.port, options.port + 90] {
                strangers.append(try RawSocket(port: port))
            }
            for _ in 0..<3 {
                let slow = try RawSocket(port: desk)
                slow.send(Array(form.utf8))
                strangers.append(slow)
            }
            #expect(try anna.status("/desk/mine") == "200", "round \(round)")
        }
        #expect(strangers.count > descriptors)
        #expect(strangers[0].isClosedByPeer(), "the one that was silent longest")
        let created = try await cast.kim.cases.create(.saying("written meanwhile"))
        #expect(try await cast.kim.cases.get(created.id).title == "a case")
        let ready = try RawSocket(port: options.port + 90)
        ready.send(Array("GET /readyz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n".utf8))
        #expect(String(decoding: ready.receive(), as: UTF8.self).hasPrefix("HTTP/1.1 200"))
        try await cast.node.stop()
    }

    /// The web server presents a renewed certificate to browsers without a restart. Its calls to
    /// the node's API also keep working after the renewal.
    @Test func webUIReloadsARenewedCertificate() async throws {
        let (open, local) = (freePort(), freePort())
        func start(_ host: String, _ desk: Int) async throws -> NodeProcess {
            let console = ["--console-listen-host", host, "--console-listen-port", "\(desk)"]
            return try await NodeProcess.start(.init(["--shards", "1"] + console, hasTLS: true))
        }
        let nodes = try await [start("0.0.0.0", open), start("127.0.0.1", local)]
        // Check the certificate on the first node's web port and on the second node's API port. The
        // second node's web port has no certificate, because it uses plain HTTP.
        let ports = [open, nodes[1].options.port]
        var before: [String] = []
        for port in ports { before.append(try await certificate(port: port)) }
        for node in nodes {
            let folder = node.options.dataDirectory + "/tls"
            let authority = try CertificateAuthority(
                certificatePEM: Array(Data(contentsOf: URL(filePath: folder + "/ca.pem"))),
                keyPEM: Array(Data(contentsOf: URL(filePath: folder + "/ca.key")))
            )
            let file = URL(filePath: folder + "/node.pem")
            let renewed = try authority.extendIfDue(Array(Data(contentsOf: file)), days: 3_000)
            try Data(#require(renewed)).write(to: file, options: .atomic)
        }
        for (port, old) in zip(ports, before) {
            while try await certificate(port: port) == old {
                try await Task.sleep(for: .milliseconds(200))
            }
        }
        // This is the web server's first call to the node's API, so it opens a new connection and
        // sees the renewed certificate.
        let admin = try Browser(port: local, token: try nodes[1].adminToken)
        #expect(try admin.status("/settings/people") == "200")
        for node in nodes { try await node.stop() }
    }

    /// Returns the certificate that a listener presents, as PEM.
    private func certificate(port: Int) async throws -> String {
        let program =
            "import ssl, sys; print(ssl.get_server_certificate(('127.0.0.1', int(sys.argv[1]))))"
        let answer = try await Command.run(
            "/usr/bin/env",
            ["python3", "-c", program, String(port)]
        )
        #expect(answer.status == 0, "\(answer)")
        return answer.output
    }
}
