import CaseClient
import CaseServer
import HTTPTypes
import TestTraits
import Testing

/// The desk behind a proxy that ends TLS.
@Suite(.short) struct ProxyTests {
    private static let proxied = ["Host": "help.example.com", "X-Forwarded-Proto": "https"]

    @Test(arguments: [true, false]) func onlyATrustedProxyMakesTheDeskSecure(
        isTrusted: Bool
    )
        async throws
    {
        try await withNode { node in
            try await node.set("trusted-proxies", to: isTrusted ? "127.0.0.1" : "10.0.0.1")
            let browser = Session(node)
            browser.proxyHeaders = Self.proxied
            try await browser.post("/signin", ["token": node.adminToken], follows: false)
            let cookie = browser.header("Set-Cookie")
            #expect(cookie.hasPrefix("__Host-session=") == isTrusted, "\(cookie)")
            #expect(cookie.contains("; Secure") == isTrusted, "\(cookie)")
            for path in ["/settings/people", "/help", "/no-such-page"] {
                try await browser.request(.get, path)
                let expected = isTrusted ? "max-age=31536000" : ""
                #expect(browser.header("Strict-Transport-Security") == expected, "\(path)")
            }
            try await browser.visit("/settings/people/new")
            try await browser.submit(["name": "Nils", "role": "agent"])
            let link = try browser.find("#invitation-link").value
            let origin = isTrusted ? "https://help.example.com/" : "http://127.0.0.1:"
            #expect(link.hasPrefix(origin), "\(link)")
        }
    }

    @Test func anUptimeCheckMayAskWithHEAD() async throws {
        try await withNode { node in
            for path in ["/", "/signin"] {
                check(try await node.request(.head, path).status, is: 200)
            }
        }
    }

    @Test func aNodesOptionsSetTheAddressAndTheProxies() async throws {
        func configure(_ options: inout NodeConfiguration) {
            options.settings = [
                "public-url": "https://help.example.com", "trusted-proxies": "127.0.0.0/8",
            ]
            (options.consoleListenHost, options.consolePlaintext) = ("0.0.0.0", true)
        }
        try await withNode(configure: configure) { node in
            #expect(node.address.hasPrefix("http://localhost:"))
            try await until("the settings are changed") { !node.node.trustedProxies.isEmpty }
            let response = try await node.request(.get, "/signin", headers: Self.proxied)
            #expect(response["Strict-Transport-Security"] != nil)
            let settings = try await node.admin.cluster.settings()
            #expect(
                settings.first { $0.name == "public-url" }?.value == "https://help.example.com"
            )
        }
    }
}
