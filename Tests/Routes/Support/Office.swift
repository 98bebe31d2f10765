import CaseClient
import Foundation
import Testing

/// Runs `body` with a new node that has the usual people and cases.
func withOffice(
    largeLog: Bool = false,
    _ body: (Office, TestNode) async throws -> Void
) async throws {
    try await withNode(largeLog: largeLog) { try await body(Office($0), $0) }
}

/// The team and default queue "support", the agent Eva Lind, the supervisor Sam Holm, and four
/// unassigned cases, of which the first is urgent. `office.py` has the same for browsers.
final class Office {
    private static let emails = [
        (
            "Ann Berg <ann.berg@example.com>", "Broadband down since last night",
            "Hi! Nothing loads since about eleven last night, though all lamps are green. I work from home."
        ),
        (
            "Kofi Mensah <kofi@example.com>", "Invoice charged twice",
            "Your invoice for November was taken from my account twice. Can you send one back?"
        ),
        (
            "Elin Åkesson <elin@example.com>", "Ny adress från fredag",
            "Hej! Vi flyttar på fredag. Kan ni flytta abonnemanget till Storgatan 4?"
        ),
        (
            "Ann Berg <ann.berg@example.com>", "A contract as PDF",
            "Could you send me my contract as a PDF? My bank asks for it."
        ),
    ]

    let node: TestNode
    let eva: CaseClient
    let sam: CaseClient
    private(set) var cases: [String] = []
    /// The Message-ID of each case's last email from `mail`.
    private var messageIDs: [String: String] = [:]

    init(_ node: TestNode) async throws {
        self.node = node
        try await node.admin.directory.put(Team.with { $0.name = "support" })
        try await node.changeQueue("default") { $0.team = "support" }
        try await node.admin.directory.put(
            Queue.with { ($0.name, $0.team) = ("support", "support") }
        )
        try await node.set("default-queue", to: "support")
        eva = try await node.add("eva") {
            ($0.teams, $0.displayName, $0.caseLimit) = (["support"], "Eva Lind", 1_000)
        }
        sam = try await node.add("sam", .supervisor) {
            ($0.teams, $0.displayName) = (["support"], "Sam Holm")
        }
        for (sender, subject, text) in Self.emails {
            let email = """
                From: \(sender)\nSubject: \(subject)\nContent-Type: text/plain; charset=utf-8
                X-Auto-Response-Suppress: All\n\n\(text)
                """
            let made = try await sam.intake.submit(.email(Array(email.utf8)), queue: "support")
            cases.append(try require(made.id).description)
        }
        try await sam.cases.execute(
            .update(.with { $0.priority = .urgent }),
            on: CaseID(checking: cases[0])
        )
    }

    /// Takes in an email from Kim Ek, and returns its case. `answers` is the case of an earlier one.
    @discardableResult
    func mail(
        _ subject: String,
        answers: String = "",
        text: String = "Please help."
    ) async throws -> String {
        let messageID = "<\(UUID())@kund.example>"
        let thread = messageIDs[answers].map { "In-Reply-To: \($0)\n" } ?? ""
        let email = """
            From: Kim Ek <kim@kund.example>\nTo: support@example.com\nSubject: \(subject)
            Message-ID: \(messageID)\n\(thread)\n\(text)\n
            """
        let id = try require(await node.receive(email: email).id).description
        messageIDs[id] = messageID
        return id
    }

    /// Takes in an email, whose case Eva takes. A session then shows the case.
    @discardableResult
    func open(
        _ subject: String,
        in session: Session? = nil,
        at: SourceLocation = #_sourceLocation
    ) async throws -> String {
        let id = try await mail(subject)
        try await eva.cases.execute(.assignToMe, on: CaseID(checking: id))
        try await session?.visit("/desk/mine/\(id)", at: at)
        return id
    }

    /// A case as casectl shows it to Sam.
    func shown(_ id: String, at: SourceLocation = #_sourceLocation) async throws -> JSON {
        try await node.ctl("case show \(id)", as: sam, at: at)[0]
    }

    /// The texts of a case's comments.
    func said(_ id: String, at: SourceLocation = #_sourceLocation) async throws -> [String] {
        try await node.ctl("case history \(id)", as: sam, at: at).having("kind", "reply").texts(
            "text"
        )
    }

    /// Lets the queue "support" send email.
    @discardableResult
    func openOutbox() async throws -> Outbox {
        try await node.ctl("queue set support --address support@example.com")
        return try await node.openOutbox()
    }
}

extension TestNode {
    /// A link that signs a person in once.
    func link(for name: String) async throws -> String {
        let token = try await admin.directory.issueToken(for: name, singleUse: true)
        return "\(address)/signin#\(token.secret)"
    }

    /// Returns a new session on a person's first page. "admin" signs in with the node's own token.
    func signIn(
        _ name: String,
        language: String = "en",
        at: SourceLocation = #_sourceLocation
    ) async throws -> Session {
        let session = Session(self, language: language)
        let link = name == "admin" ? "/signin#\(adminToken)" : try await link(for: name)
        try await session.open(link: link, at: at)
        _ = try require(
            session.cookies["session"],
            "\(name) is not signed in: \(session.page.text)",
            at: at
        )
        return session
    }

    /// Returns a client with a new token of somebody who is already in the directory.
    func client(for name: String) async throws -> CaseClient {
        client(try await admin.directory.issueToken(for: name).secret)
    }

    func changeQueue(_ name: String, _ change: (inout Queue) -> Void) async throws {
        var queue = try require(await admin.directory.queues().first { $0.name == name })
        change(&queue)
        try await admin.directory.put(queue)
    }
}

extension Session {
    /// The case that the page shows.
    var caseID: String { all("#moves").first?["data-case"] ?? "" }

    /// Adds somebody without an email address in the settings, who then opens the link shown there.
    func invited(
        _ name: String,
        as role: String = "agent",
        at: SourceLocation = #_sourceLocation
    ) async throws -> Session {
        try await visit("/settings/people/new", at: at)
        try await submit(["name": name, "role": role], at: at)
        let invited = Session(node)
        try await invited.open(link: find("#invitation-link", at: at).value, at: at)
        return invited
    }

    /// Opens the stream of live updates for some lists, and waits until it has begun.
    func follow(_ views: [String]) async throws -> RawConnection {
        let query = Self.encode([("views", views.joined(separator: " "))])
        let stream = try await node.connect(
            "GET /events?\(query)",
            headers: ["Cookie": "session=\(cookies["session"] ?? "")"]
        )
        try await until("the stream begins") { stream.text.contains("\nid: ") }
        return stream
    }
}
