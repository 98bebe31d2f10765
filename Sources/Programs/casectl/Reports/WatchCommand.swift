import ArgumentParser
import CaseClient

struct WatchCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Follow changes of cases as they happen.",
        discussion: """
            By default, shows changes from now on. After a lost connection the watch resumes \
            without gaps. Each JSON line has a resume_token from which a later run can resume. Runs until \
            --count is reached or it is interrupted.

            EXAMPLES
              casectl watch --queue default --status new
              casectl watch --from-start --count 100 -o json
              casectl watch --resume-token "$token" -o json | jq -r .id
            """
    )

    @Flag(help: "Begin with the oldest change that is kept.")
    var fromStart = false

    @Option(help: "Resume after the event that carried this token.")
    var resumeToken: String = ""

    @Option(name: .customLong("case"), help: "Only this case.")
    var caseID: String = ""

    @OptionGroup var filter: FilterOptions

    @Option(help: "End after this many events.")
    var count: Int?

    @OptionGroup var global: GlobalOptions

    func validate() throws {
        guard !fromStart || resumeToken.isEmpty else {
            throw ValidationError("--from-start and --resume-token exclude each other")
        }
        if let count, count < 1 { throw ValidationError("--count: at least 1") }
    }

    func run(_ session: Session) async throws {
        let only = try await session.caseID(ifGiven: caseID.isEmpty ? nil : caseID)
        let request = WatchRequest.with {
            $0.fromStart = fromStart
            $0.resumeToken = resumeToken
            $0.caseID = only
            if filter.query != ListRequest() { $0.list = filter.query }
        }
        // An admin's watch is accepted and stays empty, which would leave a person wondering.
        if Terminal.isWatched, try await session.client.directory.me().role == .admin {
            Terminal.note("hint: \(Session.adminHint)")
        }
        let following = Task { try await follow(request, session) }
        Terminal.whenOutputCloses { following.cancel() }
        try await following.value
    }

    private func follow(_ request: WatchRequest, _ session: Session) async throws {
        // Like any other command, give up if no node responds within the call timeout.
        let events = try session.client.cases.watch(request, timeout: session.deadline)
        var seen = 0
        for try await event in events {
            try show(event, session)
            seen += 1
            if let count, seen >= count { break }
        }
    }

    private func show(_ event: WatchEvent, _ session: Session) throws {
        let what =
            event.removed
            ? "no longer visible to you"
            : "\(event.action)  \(session.label(event.status))  version \(event.version)  "
                + "assignee \(event.assignee.isEmpty ? "nobody" : event.assignee)  by \(event.actor)"
        try session.show(
            event.json,
            printable(
                "\(Times.text(event.createdAtMs))  \(event.idText)  \(what)\n",
                keepLines: true
            )
        )
    }
}
