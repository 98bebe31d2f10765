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
            let sam = try await node.add("sam", .admin)
            let browser = Session(node)
            browser.proxyHeaders = Self.proxied
            try await browser.post("/signin", ["token": sam.token], follows: false)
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
}
