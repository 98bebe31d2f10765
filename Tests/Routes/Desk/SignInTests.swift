import CaseClient
import Foundation
import Primitives
import TestTraits
import Testing

/// The setup link, invitations, and the sign-in links of staff and customers.
@Suite(.short) struct SignInTests {
    @Test func theSetupLinkCreatesOnlyTheFirstAccount() async throws {
        try await withNode { node in
            let (eva, secret) = (Session(node), try require(node.node.setupSecret))
            try await eva.open(link: "/setup#\(secret)0")
            try await eva.press(
                "Create account",
                [
                    "Your name": "Eva Lind", "Email address": "eva@example.com",
                    "Company name": "Tallvik Fibre",
                ]
            )
            check(try eva.field("Setup code").accessibleDescription, has: "not the code")
            try await eva.press("Create account", ["Setup code": secret, "Email address": "eva"])
            check(
                try eva.field("Email address").accessibleDescription,
                has: "Enter an email address"
            )
            try await eva.press("Create account", ["Email address": "eva@example.com"])
            check(eva.path, is: "/desk/mine")
            let made = try await node.ctl("agent list").having("name", "eva")[0]
            check(
                made.pick("role", "admin", "teams", "display_name"),
                is: ["supervisor", true, ["default"], "Eva Lind"]
            )
            try await eva.request(.get, "/setup")
            eva.see(["This desk is already set up"], in: "h1")
            try await eva.visit("/signin")
            eva.see(["Tallvik Fibre"], in: "header")
        }
    }

    @Test func anInvitationWorksOnceInAnyBrowser() async throws {
        try await withNode { node in
            let mia = try await node.add("mia", .supervisor) {
                ($0.admin, $0.displayName) = (true, "Mia Ek")
            }
            try await node.ctl("agent add nils --email nils@example.com", as: mia)
            let unsent = try await node.ctl("agent invite nils", as: mia)[0]
            check(unsent.pick("emailed", "not_sent_reason"), is: [false, "no_mailbox"])
            check(unsent["secret"].text.hasPrefix("cc"))
            let outbox = try await furnish(node)
            try await node.ctl(
                "agent set nils --email help+nils@example.com",
                refuses: "used by queue default"
            )
            let sent = try await node.ctl("agent invite nils --email-language sv", as: mia)[0]
            check(sent.pick("emailed", "secret"), is: [true, .null])
            let email = try await outbox.email { $0.recipient == "nils@example.com" }
            check(email.text, has: "Mia Ek har bjudit in dig")
            check(email["From"], has: "Tallvik Fibre")
            let (link, nils) = (try email.text.match(Self.link), Session(node))
            try await nils.open(link: link)
            check(nils.path, is: "/desk/mine")
            try await checkRefused(link, in: Session(node))
        }
    }

    @Test func aRequestedLinkNamesItsAccountAndWorksOnceInAnyBrowser() async throws {
        try await withNode { node in
            let outbox = try await furnish(node)
            for (path, address, home) in [
                ("/signin", "eva@example.com", "/desk/mine"), ("/my", "ann@kund.example", "/my"),
                ("/my", "never.wrote@kund.example", "/my"),
            ] {
                _ = try await ask(node, path, for: address)
                let (link, phone) = (try await link(to: address, outbox), Session(node))
                // A mail scanner does all that the page does before the press.
                let (scanner, secret) = (Session(node), try link.match("#(.+)"))
                try await scanner.visit(link)
                try await scanner.request(
                    .post,
                    "/signin/account",
                    body: Array("token=\(secret)".utf8)
                )
                check(scanner.html, has: address)
                check(scanner.cookies["session"], is: nil)
                try await phone.open(link: link)
                check(phone.path, is: home)
                try await checkRefused(link, in: Session(node))
            }
        }
    }

    @Test func aStrangersRequestsKeepNobodyOut() async throws {
        try await withNode { node in
            let outbox = try await furnish(node)
            for number in 0..<40 {
                try await request(node, "stranger@\(number).example", forCustomer: true)
            }
            try await until("the shared limit and one more") { try outbox.emails().count >= 31 }
            try await request(node, "new@kund.example", forCustomer: true, from: "203.0.113.2")
            _ = try await link(to: "new@kund.example", outbox)

            var oldest: [String] = []
            for (address, isCustomer) in [("eva@example.com", false), ("ann@kund.example", true)] {
                try await request(node, address, forCustomer: isCustomer)
                oldest.append(try await link(to: address, outbox))
                for _ in 0..<5 { try await request(node, address, forCustomer: isCustomer) }
                try await until("three links") {
                    try outbox.emails().filter { $0.recipient == address }.count >= 3
                }
            }
            // The longest wait for the next link is 80 minutes.
            node.advance(by: .seconds(90 * 60))
            for (link, home) in zip(oldest, ["/desk/mine", "/my"]) {
                let session = Session(node)
                try await session.open(link: link)
                check(session.path, is: home)
            }
        }
    }

    @Test func signOutAndErasureEndACustomersSession() async throws {
        try await withNode { node in
            let (outbox, sam) = try await (furnish(node), node.add("sam", .supervisor))
            let address = "ann@kund.example"
            for _ in 0..<3 { try await request(node, address, forCustomer: true) }
            try await until("three links") { try outbox.emails().count == 3 }
            let links = try outbox.emails().map { try $0.text.match(Self.link) }
            let (phone, laptop, copy) = (Session(node), Session(node), Session(node))
            try await phone.open(link: links[0])
            try await laptop.open(link: links[1])
            copy.cookies = phone.cookies
            check(try await home(of: copy), is: "/my")
            try await phone.press("Sign out")
            check(try await [home(of: copy), home(of: laptop)], is: ["/signin", "/my"])

            try await node.ctl("customer erase \(address) --yes", as: sam)
            check(try await home(of: laptop), is: "/signin")
            try await checkRefused(links[2], in: Session(node))
        }
    }

    @Test func aForwardedLinkNeitherSignsTheCustomerOutNorSpendsHerBudget() async throws {
        try await withNode(largeLog: true) { node in
            let (outbox, sam) = try await (furnish(node), node.add("sam", .supervisor))
            let id = try await node.ctl("case list --all", as: sam)[0]["id"].text
            try await node.ctl("case reply \(id) --text 'Change the bulb.'", as: sam)
            let email = try await outbox.email { $0.text.contains("Change the bulb.") }
            let holder = node.client(try email.text.match(#"/case#(\S+)"#))
            let ann = try await ask(node, "/my", for: "ann@kund.example")
            let own = try await outbox.email { $0.text.contains("/my/signin#") }
            try await ann.open(link: own.text.match(Self.link))

            for _ in 0..<20 {
                let session = try await holder.directory.signIn().secret
                try await node.client(session).directory.signOut()
            }
            check(try await home(of: ann), is: "/my")
            let long = String(repeating: "x", count: 250_000)
            let caseID = try require(CaseID(id))
            let refusal = await #expect(throws: CaseClientError.self) {
                for _ in 0..<3 { try await holder.cases.execute(.reply(long), on: caseID) }
            }
            check(refusal?.field, is: "requester-budget")
            try await node.client(require(ann.cookies["session"])).cases
                .execute(.reply(long), on: caseID)
        }
    }

    @Test func forgedCasesOfPlusAddressesNeitherFloodAMailboxNorLockItsOwnerOut() async throws {
        try await withNode { node in
            let outbox = try await furnish(node)
            func sent() throws -> [SentEmail] {
                try outbox.emails().filter { $0.text.contains("/my/signin#") }
            }
            for tag in 0..<8 {
                let address = "vic+\(tag)@kund.example"
                try await node.receive(email: "From: \(address)\nSubject: \(tag)\n\nHello.")
                try await request(node, address, forCustomer: true)
                if tag < 4 { try await until("the link") { try sent().count == tag + 1 } }
            }
            try await request(node, "vic+shop@kund.example", forCustomer: true, from: "192.0.2.7")
            _ = try await link(to: "vic+shop@kund.example", outbox)
            check(try sent().count, is: 5)
        }
    }

    @Test func aNewTokenKeyEndsCustomersLinksAndSessionsAndOffersANewLink() async throws {
        try await withNode { node in
            let (outbox, sam) = try await (furnish(node), node.add("sam", .supervisor))
            let id = try await node.ctl("case list --all", as: sam)[0]["id"].text
            try await node.ctl("case reply \(id) --text 'Change the bulb.'", as: sam)
            let email = try await outbox.email { $0.text.contains("Change the bulb.") }
            let (old, ann) = (try email.text.match(#"http\S+/case#\S+"#), Session(node))
            try await ann.open(link: old)
            check(ann.path, is: "/my/\(id)")

            try await node.ctl("token rotate-key", as: sam, refuses: "wrong-role")
            let admin = try await node.signIn("admin")
            try await admin.visit("/settings/api-tokens")
            try await admin.press("Rotate token key")
            admin.see("The token key was rotated.", in: "[role=status]")
            try await admin.visit("/settings/audit")
            admin.see("rotated the token key")
            try await ann.reload()
            check(ann.path, is: "/my/signin")

            try await ann.open(link: old)
            ann.see("Ask for a new link", in: "[role=alert]")
            try await ann.press("Email me a sign-in link", ["email": "ann@kund.example"])
            let new = try await outbox.email { $0.text.contains("/my/signin#") }
            try await ann.open(link: new.text.match(Self.link))
            ann.see("Lamp", in: "main")
            try await node.ctl("token rotate-key")
            check(try await home(of: ann), is: "/signin")
        }
    }

    @Test func aRequestDoesNotRevealWhoHasAnAccount() async throws {
        try await withNode { node in
            let outbox = try await furnish(node)
            let unknown = try await ask(node, "/signin", for: "ghost@example.com").page.text
            let known = try await ask(node, "/signin", for: "EVA@example.com").page.text
            check(unknown.replacing("ghost", with: "EVA"), is: known)
            _ = try await link(to: "eva@example.com", outbox)
            check(try outbox.emails().map(\.recipient), is: ["eva@example.com"])
        }
    }

    @Test func aCustomersLinkOpensOnlyTheirOwnCases() async throws {
        try await withNode { node in
            let (outbox, sam) = try await (furnish(node), node.add("sam", .supervisor))
            try await node.receive(email: "From: bo@kund.example\nSubject: Router\n\nIt blinks.")
            let ann = try await ask(node, "/my", for: "ann@kund.example")
            try await ann.open(link: link(to: "ann@kund.example", outbox))
            ann.see("Lamp", in: "main")
            ann.see(no: "Router", in: "main")
            let id = try await node.ctl(
                "case create --title Invoice --text Why? --requester-email bo@kund.example",
                as: node.client(require(ann.cookies["session"]))
            )[0]["id"].text
            check(
                try await node.ctl("case show \(id)", as: sam)[0]["requester"]["email"],
                is: "ann@kund.example"
            )
            try await ann.reload()
            ann.see("Invoice", in: "main")
            try await node.ctl("case update \(id) --requester-name 'Ann Ek'", as: sam)
            try await ann.click("New case")
            try await ann.press(
                "Send",
                ["Subject": "Moving", "How can we help?": "We move in May."]
            )
            ann.see(["Moving"], in: "h1")
            check(
                try await node.ctl("case show", ann.caseID, as: sam)[0]["requester"]["name"],
                is: "Ann Ek"
            )
            check(try await node.ctl("requester list"), is: [])

            // The case gets another customer while Ann has its link open.
            try await node.ctl("case reply \(id) --text 'It is paid.'", as: sam)
            let (former, email) = (
                Session(node), try await outbox.email { $0.text.contains("It is paid.") }
            )
            try await former.open(link: email.text.match(#"http\S+/case#\S+"#))
            former.see("Tallvik Fibre")
            try await former.visit("/my/\(id)/entries/1/attachments/1", status: 404)
            former.see(["There is no such page."], in: "h1")
            try await former.visit("/my/\(id)")
            try await node.ctl("case update \(id) --requester-email bo@kund.example", as: sam)
            try await former.visit(former.path, status: 404)
            check(former.path, is: "/my/\(id)")
            former.see(["This link no longer opens the case"], in: "h1")
            former.see("Tallvik Fibre", in: ".top")
        }
    }

    @Test func linksExpireAndNobodyIsLockedOutOnDay31() async throws {
        try await withNode { node in
            func invite(_ name: String) async throws -> String {
                try await "/signin#"
                    + node.ctl("agent invite \(name) --without-email")[0]["secret"].text
            }
            let outbox = try await furnish(node)
            for name in ["sam", "tom"] { try await node.add(name) }
            let (replaced, sams, toms) = try await (invite("sam"), invite("sam"), invite("tom"))
            let sam = Session(node)
            try await checkRefused(replaced, in: sam)
            let eva = try await ask(node, "/signin", for: "eva@example.com")
            let ann = try await ask(node, "/my", for: "ann@kund.example")
            let evas = try await link(to: "eva@example.com", outbox)
            let anns = try await link(to: "ann@kund.example", outbox)
            node.advance(by: .seconds(2 * 3_600 + 1))
            try await checkRefused(evas, in: eva)
            try await checkRefused(anns, in: ann)
            try await eva.open(link: invite("eva"))
            node.advance(by: .days(6))
            try await sam.open(link: sams)
            node.advance(by: .days(23))
            try await checkRefused(toms, in: Session(node))
            sam.cookieLifetimes = [:]
            check(try await [home(of: eva), home(of: sam)], is: ["/desk/mine", "/desk/mine"])
            check(try require(sam.cookieLifetimes["session"]) > 29 * 86_400)
            // Sam has no address to get a new link at, so his session must go on.
            node.advance(by: .days(11))
            check(try await [home(of: eva), home(of: sam)], is: ["/signin", "/desk/mine"])
            try await eva.press("Email me a sign-in link", ["email": "eva@example.com"])
            let new = try await outbox.email {
                $0.recipient == "eva@example.com" && !$0.text.contains(evas)
            }
            try await eva.open(link: new.text.match(Self.link))
            check(eva.path, is: "/desk/mine")
        }
    }

    @Test func usedLinksAndEndedSessionsLetNobodyIn() async throws {
        try await withNode { node in
            try await node.add("eva")
            let (eva, copy, link) = (Session(node), Session(node), try await node.link(for: "eva"))
            try await eva.open(link: link)
            try await checkRefused(link, in: Session(node))
            copy.cookies = eva.cookies
            check(try await home(of: copy), is: "/desk/mine")
            try await eva.press("Sign out")
            check(eva.path, is: "/signin")
            check(try await home(of: copy), is: "/signin")

            // Only a second admin can end the first token, and its sessions end with it.
            let admin = try await node.signIn("admin")
            admin.see(no: "Revoke token")
            let ida = try await admin.invited("Ida", as: "admin")
            try await ida.press("Revoke token")
            check(try await home(of: admin), is: "/signin")
            try await node.ctl("token list", as: node.client(ida.find("#secret").value))
        }
    }

    private static let link = #"http\S+/signin#\S+"#

    /// Adds the agent Eva, a case of the customer Ann, and a way to send email.
    private func furnish(_ node: TestNode) async throws -> Outbox {
        try await node.add("eva") { $0.email = "eva@example.com" }
        try await node.receive(email: "From: ann@kund.example\nSubject: Lamp\n\nIt is dark.")
        try await node.set("company-name", to: "Tallvik Fibre")
        try await node.ctl("queue set default --address help@example.com")
        return try await node.openOutbox()
    }

    /// Asks for a link in a new session.
    private func ask(_ node: TestNode, _ path: String, for address: String) async throws -> Session
    {
        let session = Session(node)
        try await session.visit(path)
        session.see(["Tallvik Fibre"], in: "header")
        try await session.press("Email me a sign-in link", ["email": address])
        session.see("is on its way", in: "[role=status]")
        return session
    }

    /// Asks for a link through the API, as a browser at `network` does.
    private func request(
        _ node: TestNode,
        _ address: String,
        forCustomer: Bool,
        from network: String = "203.0.113.1"
    ) async throws {
        let request = RequestLinkRequest.with {
            ($0.email, $0.forCustomer) = (address, forCustomer)
        }
        var options = CaseCallOptions()
        options.sender = HostAddress(network)
        try await node.admin.access.requestLink(request, options: options)
    }

    private func link(to address: String, _ outbox: Outbox) async throws -> String {
        try await outbox.email { $0.recipient == address }.text.match(Self.link)
    }

    private func home(of session: Session) async throws -> String {
        try await session.visit("/")
        return session.path
    }

    private func checkRefused(
        _ link: String,
        in session: Session,
        at: SourceLocation = #_sourceLocation
    ) async throws {
        try await session.open(link: link, at: at)
        session.see("was already used", in: "[role=alert]", at: at)
        check(session.cookies["session"], is: nil, at: at)
    }
}
