import CaseClient
import CaseLabels
import Foundation
import Translations

/// The admin page for staff and queues. It also guides the initial setup of a new cluster.
struct PeopleDesk: Sendable {
    /// The name of the samples' queue, and of the first team that is set up at the desk.
    static let team = "support"
    /// The team that every cluster begins with.
    private static let builtInTeam = "default"

    let client: CaseClient
    let session: Session

    private var options: CaseCallOptions { CaseCallOptions(token: session.token) }
    private var t: Language { session.t }

    /// A credential that is shown only once: a sign-in link for a person, or a token for a program.
    struct Access {
        let name: String
        let secret: String
        /// The sign-in URL for a person. Nil if the credential is an API token for a program.
        let link: String?
    }

    /// Applies a submitted form and renders the page with any newly issued links and tokens.
    func change(_ what: String, _ form: FormValues, at host: String) async throws -> HTML {
        let title = form["name"].trimmingCharacters(in: .whitespaces)
        let name = Self.name(from: title)
        var people: [String] = []
        switch what {
        case "queue": try await addQueue(name, title: title, address: form["address"])
        case "silence": try await changeNoReplyFollowUp(form)
        case "agent":
            let role = Role(label: form["role"]) ?? .agent
            try await addAgent(name, role, title: title, team: form.given("team"))
            people = [name]
        case "link": people = [form["name"]]
        case "centre":
            try await client.cluster.setSetting("centre-name", to: title, options: options)
        case "samples": people = try await addSamples()
        case "end-token": return try await page(try await endToken(form["id"]))
        case "clock":
            let seen = ClockJump.with { $0.aheadMs = Int64(form["ahead"]) ?? 0 }
            let isRight = form["answer"] == "right"
            try await client.cluster.judgeClock(
                isRight: isRight,
                aheadMs: seen.aheadMs,
                options: options
            )
        default: break
        }
        var given: [Access] = []
        let settings = people.isEmpty ? [] : try await client.cluster.settings(options: options)
        let address = settings.first { $0.name == "desk-address" }?.value ?? ""
        for person in people {
            let role = try await client.directory.principal(named: person, options: options)?.role
            // Programs need a reusable token: they use no browser and authenticate again after
            // every restart.
            let isProgram = role == .intake || role == .aiAgent
            let token = try await client.directory.issueToken(
                for: person,
                signsInOnce: !isProgram,
                options: options
            )
            let desk = address.isEmpty ? host : address
            let link = isProgram ? nil : "\(desk)/signin#\(token.secret)"
            given.append(Access(name: person, secret: token.secret, link: link))
        }
        return try await page(given)
    }

    /// Revokes an admin token that a node generated. If the current admin has no permanent token,
    /// first issues one so that they are not locked out.
    private func endToken(_ id: String) async throws -> [Access] {
        let name = session.me.name
        let hasOwn = try await client.directory.tokens(options: options).contains {
            $0.principal == name && $0.kind == .access && !$0.revoked && $0.expiresAtMs == 0
        }
        var given: [Access] = []
        if !hasOwn {
            let own = try await client.directory.issueToken(for: name, options: options)
            given = [Access(name: name, secret: own.secret, link: nil)]
        }
        try await client.directory.revokeToken(id, options: options)
        return given
    }

    /// Returns the valid tokens that nodes have generated and saved in their data directories.
    /// Omits those of the signed-in admin.
    private func tokensOnDisk() async throws -> [Token] {
        let now = Int64(session.now.timeIntervalSince1970 * 1_000)
        return try await client.directory.tokens(options: options).filter {
            $0.kind == .node && !$0.revoked && $0.principal != session.me.name
                && ($0.expiresAtMs == 0 || $0.expiresAtMs > now)
        }
    }

    /// Converts a display name to an identifier: `Customer Service` becomes `customer-service`.
    private static func name(from title: String) -> String {
        title.lowercased().split(separator: " ").joined(separator: "-")
    }

    private func addQueue(_ name: String, title: String = "", address: String) async throws {
        let team = try await usualTeam()
        let queue = Queue.with {
            $0.name = name
            $0.team = team
            $0.displayName = title
            $0.addresses = address.isEmpty ? [] : [address]
        }
        // A new cluster has only a catch-all queue. The first added queue replaces it as the
        // default.
        let isFirst = try await client.directory.queues(options: options).count <= 1
        try await client.directory.put(queue, if: .isNew, options: options)
        if isFirst {
            try await client.cluster.setSetting("default-queue", to: name, options: options)
        }
    }

    /// Updates how a queue handles customers who do not reply.
    private func changeNoReplyFollowUp(_ form: FormValues) async throws {
        let version = try await client.directory.directoryVersion(options: options)
        let queues = try await client.directory.queues(options: options)
        guard var queue = queues.first(where: { $0.name == form["name"] }) else { return }
        queue.remindAfter = form["remind-after"]
        queue.reminder = form["reminder"]
        queue.silenceAfter = form["silence-after"]
        try await client.directory.put(queue, if: .directoryVersion(version), options: options)
    }

    private func addAgent(
        _ name: String,
        _ role: Role,
        title: String = "",
        team chosen: String? = nil
    ) async throws {
        let team = if let chosen, !chosen.isEmpty { chosen } else { try await usualTeam() }
        // AI agents belong to queues instead of teams. Admins and channels belong to neither.
        let queues = role == .aiAgent ? try await client.directory.queues(options: options) : []
        let agent = Principal.with {
            $0.name = name
            $0.displayName = title
            $0.role = role
            $0.teams = [.agent, .supervisor, .reviewer].contains(role) ? [team] : []
            $0.queues = queues.map(\.name)
        }
        try await client.directory.put(agent, if: .isNew, options: options)
    }

    /// Returns the team that new people and queues join: that of the default queue.
    ///
    /// If that is still the built-in team and has no members, the team `support` first takes its
    /// queues over. Earlier releases put everyone who was added at the desk into that team.
    private func usualTeam() async throws -> String {
        let queues = try await client.directory.queues(options: options)
        let usual = try await defaultTeam(of: queues)
        guard usual == Self.builtInTeam,
            try await !client.directory.principals(options: options).contains(where: {
                $0.teams.contains(usual)
            })
        else { return usual }
        if try await !client.directory.teams(options: options).contains(where: {
            $0.name == Self.team
        }) {
            try await client.directory.put(
                Team.with { $0.name = Self.team },
                if: .isNew,
                options: options
            )
        }
        for var queue in queues where queue.team == usual {
            queue.team = Self.team
            try await client.directory.put(queue, options: options)
        }
        return Self.team
    }

    private func defaultTeam(of queues: [Queue]) async throws -> String {
        let setting = try await client.cluster.settings(options: options).first {
            $0.name == "default-queue"
        }
        return queues.first { $0.name == setting?.value }?.team ?? Self.builtInTeam
    }

    /// Renders the choice of a new person's team, or nothing if all queues belong to one team.
    private func teamChoice(_ queues: [Queue]) async throws -> HTML {
        guard try await client.directory.soleTeam(options: options) == nil else { return .nothing }
        let usual = try await defaultTeam(of: queues)
        let teams = Set(queues.map(\.team)).sorted().map {
            #"<option\#($0 == usual ? " selected" : "")>\#($0)</option>"# as HTML
        }
        return #"<label>\#(t("Team"))<select name="team">\#(teams)</select></label>"#
    }

    /// Adds two sample staff members and some typical cases.
    private func addSamples() async throws -> [String] {
        if try await !client.directory.queues(options: options).contains(where: {
            $0.name == Self.team
        }) {
            try await addQueue(Self.team, address: "")
        }
        for (name, title, role) in [
            ("eva", "Eva Lind", Role.agent), ("sam", "Sam Holm", .supervisor),
        ] {
            guard try await client.directory.principal(named: name, options: options) == nil else {
                continue
            }
            try await addAgent(name, role, title: title)
        }
        let supervisor = try await client.directory.issueToken(
            for: "sam",
            lifetime: "10m",
            options: options
        )
        for sample in SampleCase.all {
            // The title identifies the sample, so that a reload of the form creates no duplicates.
            let call = CaseCallOptions(idempotencyKey: sample.title, token: supervisor.secret)
            let made = try await client.intake.submit(sample.mail, queue: Self.team, options: call)
            guard sample.isUrgent, !made.duplicate else { continue }
            try await client.cases.execute(
                .update(.with { $0.priority = .urgent }),
                on: CaseID(checking: made.caseIDText),
                options: call
            )
        }
        return ["eva", "sam"]
    }

    func page(_ given: [Access] = [], failure: CaseClientError? = nil) async throws -> HTML {
        let notice: HTML =
            failure.map { #"<p class="late" role="alert">\#(t.refusal($0))</p>"# } ?? .nothing
        let queues = try await client.directory.queues(options: options)
        let people = try await client.directory.principals(options: options).filter {
            $0.role != .requester
        }
        let isNew = people.allSatisfy { $0.role == .admin }
        let onDisk = try await tokensOnDisk()
        let status = try await client.cluster.status(options: options)
        let teams = try await teamChoice(queues)
        let roles = [Role.agent, .supervisor, .aiAgent, .reviewer, .intake, .admin].map {
            #"<option value="\#($0.label)">\#(t.word(for: $0))</option>"# as HTML
        }
        return Frame.page(
            t,
            in: .settings,
            title: t("People and queues"),
            reader: session.me,
            body: Navigation(session: session, destination: .people, problems: status.problems)
                .body(
                    t("People and queues"),
                    """
                    <main class="page narrow"><header><h1>\(t("People and queues"))</h1></header>\(status.clockStep.map { clock($0) } ?? .nothing)
                    \(notice)\(shown(given))\(onDisk.map { offer(toEnd: $0) })
                    \(isNew ? "<p>\(t("Begin with a queue and the people who work on it."))</p>\(samples)" as HTML : .nothing)
                    <section><h2>\(t("Queues"))</h2><div class="wide"><table><tr><th>\(t("Name"))</th><th>\(t("Mail address"))</th></tr>
                    \(queues.map { "<tr><td>\($0.title)</td><td>\($0.addresses.map { $0.replacing("mailto:", with: "") }.joined(separator: ", "))</td></tr>" as HTML })
                    </table></div>\(queues.map { noReplyForm($0) })
                    <form method="post" action="/people/queue" class="line"><h3>\(t("Add a queue"))</h3>
                    <label>\(t("Name"))<input name="name" required></label>
                    <label>\(t("Mail address"))<input name="address" type="email"></label><button>\(t("Add"))</button></form></section>
                    <section><h2>\(t("Staff"))</h2><div class="wide"><table><tr><th>\(t("Name"))</th><th>\(t("Role"))</th><th></th></tr>
                    \(people.map { person($0) })</table></div>
                    <form method="post" action="/people/agent" class="line"><h3>\(t("Add somebody"))</h3>
                    <label>\(t("Name"))<input name="name" required></label>
                    <label>\(t("Role"))<select name="role">\(roles)</select></label>\(teams)<button>\(t("Add"))</button></form></section>
                    <form method="post" action="/people/centre" class="line"><h2>\(t("What customers know you by"))</h2>
                    <label>\(t("Name"))<input name="name" value="\(session.me.centre)"></label><button>\(t("Save"))</button></form></main>
                    """
                )
        )
    }

    private func shown(_ given: [Access]) -> HTML {
        guard !given.isEmpty else { return .nothing }
        let rows = given.map { access -> HTML in
            guard let link = access.link else {
                return "<p><b>\(access.name)</b> <code>\(access.secret)</code></p>"
            }
            return #"<p><b>\#(access.name)</b> <a href="\#(link)">\#(link)</a></p>"#
        }
        let hint =
            given.contains { $0.link != nil }
            ? t(
                "Give them this link. It signs them in once, for 30 days in that browser, and is shown this once."
            )
            : t(
                "Keep this access token where nobody else reads it. It works until it is revoked, and is shown this once."
            )
        return #"<section class="links" id="links"><p>\#(hint)</p>\#(rows)</section>"#
    }

    private func offer(toEnd token: Token) -> HTML {
        """
        <form method="post" action="/people/end-token" class="line">\(Frame.hidden("id", token.tokenID))
        <p>\(t("An admin token that a node has made still works. It lies on that node's disk, and you have come in without it.")) <b>\(token.principal)</b> \(Frame.time(token.createdAtMs))</p>
        <button>\(t("End it"))</button></form>
        """
    }

    /// Formats a timestamp with its year. The usual timestamp format of the web UI omits the year.
    private static func day(_ milliseconds: Int64) -> String {
        let date = Date(timeIntervalSince1970: Double(milliseconds) / 1_000)
        return date.ISO8601Format().prefix(16).replacing("T", with: " ") + " UTC"
    }

    /// Renders the warning that the machine's clock has jumped ahead, with buttons to mark the
    /// clock as right or wrong. After an admin marks it as wrong, only the "right" button remains.
    private func clock(_ step: ClockJump) -> HTML {
        """
        <section class="links" id="clock" role="alert"><h2>\(t("Is this machine's clock right?"))</h2>
        <p>\(t("It has stepped ahead, and shows")) <b>\(Self.day(step.timeMs + step.aheadMs))</b>. \(t("Cases go by")) <b>\(Self.day(step.timeMs))</b>.</p>
        <p>\(t("Everybody can go on working. If the clock is right, whatever is due by then is done at once: cases close, and sign-ins end. That can't be taken back."))</p><form method="post" action="/people/clock" class="line">
        \(Frame.hidden("ahead", "\(step.aheadMs)"))
        \(step.refused ? .nothing : #"<button name="answer" value="wrong">\#(t("It is wrong: I'll set it"))</button>"# as HTML)
        <button name="answer" value="right">\(t("It is right"))</button></form></section>
        """
    }

    private var samples: HTML {
        """
        <form method="post" action="/people/samples" class="line"><h2>\(t("Try it with samples"))</h2>
        <p>\(t("Makes a queue, two colleagues and some cases to play with."))</p><button>\(t("Try it with samples"))</button></form>
        """
    }

    /// The form that sets how a queue handles customers who do not reply. The browser saves unsent
    /// input per form URL, so the URL includes the queue name.
    private func noReplyForm(_ queue: Queue) -> HTML {
        func field(_ name: String, _ title: String, _ value: String) -> HTML {
            #"<label>\#(title)<input name="\#(name)" value="\#(value)"></label>"#
        }
        return """
            <details><summary>\(queue.title): \(t("when customers don't answer"))</summary><form method="post" action="/people/silence?\(DeskView.queue(queue.name).address)" class="line">
            \(Frame.hidden("name", queue.name))\(field("remind-after", t("Remind them after (3d: 3 working days; never)"), queue.remindAfter))
            \(field("reminder", t("Words of the reminder, if not the usual ones"), queue.reminder))\(field("silence-after", t("Wait no longer after (7d: 7 working days)"), queue.silenceAfter))
            <button>\(t("Save"))</button></form></details>
            """
    }

    private func person(_ person: Principal) -> HTML {
        """
        <tr><td><span class="row">\(Frame.face(person.title, isOurs: true))\(person.title)</span></td>
        <td>\(t.word(for: person.role))</td><td class="number"><form method="post" action="/people/link">
        \(Frame.hidden("name", person.name))<button>\(t("Give a way in"))</button></form></td></tr>
        """
    }
}

/// A sample case for trying out the web UI.
private struct SampleCase {
    let name: String
    let address: String
    let title: String
    let message: String
    var isUrgent = false

    /// The sample as the customer's own email, because a text that staff enter would be a note.
    var mail: SubmitRequest.Contact {
        let text = """
            From: \(name) <\(address)>
            Subject: \(title)
            Content-Type: text/plain; charset=utf-8
            X-Auto-Response-Suppress: All

            \(message)
            """
        return .mail(Array(text.utf8))
    }

    static let all = [
        SampleCase(
            name: "Ann Berg",
            address: "ann.berg@example.com",
            title: "Broadband down since last night",
            message:
                "Hi! Nothing loads since about eleven last night, though all lamps are green. I work from home.",
            isUrgent: true
        ),
        SampleCase(
            name: "Kofi Mensah",
            address: "kofi@example.com",
            title: "Invoice charged twice",
            message:
                "Your invoice for November was taken from my account twice. Can you send one back?"
        ),
        SampleCase(
            name: "Elin Åkesson",
            address: "elin@example.com",
            title: "Ny adress från fredag",
            message: "Hej! Vi flyttar på fredag. Kan ni flytta abonnemanget till Storgatan 4?"
        ),
        SampleCase(
            name: "Ann Berg",
            address: "ann.berg@example.com",
            title: "A contract as PDF",
            message: "Could you send me my contract as a PDF? My bank asks for it."
        ),
    ]
}
