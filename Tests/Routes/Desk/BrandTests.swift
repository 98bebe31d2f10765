import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct BrandTests {
    private static let gif = "GIF89a, a logo"

    @Test func oneBrandIsOnEveryPublicPageAndInEveryEmail() async throws {
        try await withOffice { office, node in
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            try await node.ctl("widget add shop")
            try node.directory.write(Self.gif, to: "logo.gif")
            try await node.ctl("brand set --logo logo.gif", as: office.sam, refuses: "wrong-role")
            try await node.ctl("brand set --website javascript:x", refuses: "website")
            let set = try await node.ctl(
                "brand set --name Tallvik --color FD0 --website https://tallvik.example --logo logo.gif"
            )[0]
            check(set.pick("name", "color"), is: ["Tallvik", "#ffdd00"])
            let logo = set["logo"].text

            try await node.ctl("case resolve \(id) --text 'A new bulb.'", as: office.eva)
            let reply = try await outbox.email { $0.text.contains("A new bulb.") }
            let holder = node.client(try reply.text.match(#"#(ccl_\S+)"#))
            for command in ["brand set --logo logo.gif", "brand set --color 000", "team add x"] {
                try await node.ctl(command, as: holder, refuses: "wrong-role")
            }
            let kim = Session(node)
            try await kim.visit("/my/signin")
            try await kim.press("Email me a sign-in link", ["email": "kim@kund.example"])
            let automatic = try await outbox.email { $0.text.contains("/my/signin#") }
            for email in [reply, automatic] {
                check(email.html, has: #"\#(logo)" alt="Tallvik""#)
                check(email.html, has: "background:#ffdd00")
                check(email.html, has: #"href="https://tallvik.example""#)
                check(email.files.isEmpty && !email.raw.contains("image/gif"))
            }
            // A person's email begins with their words, and shows the number but not the ID.
            check(Element(html: reply.html).all("body")[0].text.hasPrefix("A new bulb."))
            check(String(reply.html.split(separator: "A new bulb.")[0]), lacks: "<img")
            check(Element(html: reply.html).all("[aria-hidden]").last?.text, is: "[Case \(id)]")

            try await kim.open(link: reply.text.match(#"http\S+/case/works#\S+"#))
            let pages = [
                "/my/\(id)", "/my/signin", "/case", "/help", "/form/shop", "/chat/shop/frame",
            ]
            for path in pages + ["/no-such-page"] {
                check(try await kim.request(.get, path), is: pages.contains(path) ? 200 : 404)
                kim.see(1, of: "link[href='/brand/ffdd00.css']")
                kim.see(1, of: "header img[src='\(logo)']")
                check(kim.header("Content-Security-Policy"), has: "style-src 'self';")
                check(kim.header("Content-Security-Policy"), has: "img-src 'self'")
            }
            try await kim.visit("/help")
            kim.see(1, of: "header a[href='https://tallvik.example']")
            try await kim.visit("/widget.js")
            check(kim.html, has: "#ffdd00")
            try await kim.visit("/brand/ffdd00.css")
            check(kim.html, has: "--brand:#ffdd00;--on-brand:#000000")
            try await kim.visit("/brand/red.css", status: 404)

            try await kim.visit(logo)
            check([kim.html, kim.header("Content-Type")], is: [Self.gif, "image/gif"])
            check(kim.header("Cache-Control"), has: "immutable")
            // An old email shows the new logo.
            try await node.admin.directory.setLogo(Array("GIF89a, another".utf8))
            try await kim.visit(logo)
            check([kim.html, kim.header("Cache-Control")], is: ["GIF89a, another", "no-cache"])
            try await node.ctl("brand set --no-logo")
            try await kim.visit(logo, status: 404)
        }
    }

    @Test func anUnfitLogoGetsItsMessageAndTheFormKeepsWhatWasTyped() async throws {
        try await withNode { node in
            let admin = try await node.signIn("admin")
            func save(_ content: [UInt8]) async throws -> Int {
                var form = Multipart()
                form.add("brand-color", Array("#0B1F4D".utf8))
                form.add("logo", content, fileName: "logo.png")
                return try await admin.request(
                    .post,
                    "/settings/brand",
                    body: form.bytes,
                    headers: Multipart.headers
                )
            }
            let gif = Array(Self.gif.utf8)
            let unfit: [[UInt8]] = [
                Array("<svg onload='alert(1)'/>".utf8), Array("%PDF-1.7".utf8), [],
                gif + [UInt8](repeating: 0, count: RequestLimits.logoBytesMax),
            ]
            for content in unfit {
                check(try await save(content), is: 400)
                check(
                    try admin.find("[name=logo][aria-invalid]").accessibleDescription,
                    has: "Choose a PNG, JPEG, GIF or WebP image"
                )
                check(try admin.field("brand-color").value, is: "#0B1F4D")
            }
            check(
                try await node.ctl("brand show")[0].pick("color", "logo"),
                is: ["#2257c4", .null]
            )

            check(try await save(gif), is: 200)
            let logo = try require(admin.find("#present-logo img")["src"])
            check(try await node.ctl("brand show")[0]["color"], is: "#0b1f4d")
            try await admin.visit("/email/frame?brand-color=fd0")
            check(admin.html, has: #"<img src="\#(logo)""#)
            check(admin.html, has: "background:#ffdd00")
            try await admin.visit("/settings/brand")
            try await admin.submit(["remove-logo": "on"])
            admin.see(0, of: "#present-logo")
            try await admin.visit("/settings/audit")
            for words in ["changed the logo", "removed the logo", "changed the brand color"] {
                admin.see(words)
            }
        }
    }
}
