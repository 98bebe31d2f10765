import ArgumentParser
import CaseClient
import Primitives

struct ShowCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show one case.",
        discussion: "JSON with --full: the case, then one entry per line."
    )

    @Argument(help: "The case's number, such as 104217, or its id.")
    var caseID: String

    @Flag(help: "Include the whole conversation, with the quoted text in emails.")
    var full = false

    @OptionGroup var staleness: StaleOptions

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let id = try await session.caseID(caseID)
        let (record, age) = try await staleness.read { limit in
            try await session.client.cases.getStale(id, ageMax: limit)
        } _: {
            try await session.client.cases.get(id)
        }
        try session.show(record.json.aged(age), session.text(record))
        if full {
            let pages = HistoryPages(caseID: caseID, includeQuoted: true, staleness: staleness)
            _ = try await pages.read(session) { entry, age in
                try session.show(entry.json.aged(age), entry.conversation)
            }
        } else if session.format == .table, record.escalation?.cause != nil {
            // The agent who takes over from an AI agent needs its summary.
            var summary = ""
            let pages = HistoryPages(caseID: caseID, includeQuoted: false, staleness: staleness)
            _ = try await pages.read(session) { entry, _ in
                if entry.handOver != nil { summary = entry.conversation }
            }
            try session.show(.null, summary)
        }
        session.noteAge(age)
    }
}

/// The options that select cases.
struct FilterOptions: ParsableArguments {
    @Option(help: "Only in this status. Repeatable.", transform: CaseStatus.parse)
    var status: [CaseStatus] = []

    @Option(help: "Only with this priority. Repeatable.", transform: Priority.parse)
    var priority: [Priority] = []

    @Option(help: "Only in this queue.")
    var queue: String = ""

    @Option(help: "Only this team's cases.")
    var team: String = ""

    @Option(help: "Only this assignee's cases; me for yourself.")
    var assignee: String = ""

    @Option(help: "Only this requester's cases.")
    var requester: String = ""

    @Option(help: "Only cases that have an alert for this supervisor; me for yourself.")
    var alerted: String = ""

    var query: ListRequest {
        ListRequest.with {
            $0.statuses = status
            $0.priorities = priority
            $0.queue = queue
            $0.team = team
            $0.assignee = assignee
            $0.requester = requester
            $0.alerted = alerted
        }
    }
}

struct ListCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List cases that you may see.",
        discussion: """
            Without --status, lists all cases except deleted ones, which supervisors find with \
            --status deleted. Work lists (by queue, team or assignee, or with --order work, queue or due) \
            also omit archived cases. --query and --requester list closed cases last, with their closing \
            date. JSON: one case per line.

            EXAMPLES
              casectl case list --query "berg invoice"
              casectl case list --query "070-123 45 67"
              casectl case list --assignee me --status open --status pending
              casectl case list --queue default --order queue --limit 20
              casectl case list --all -o json | jq -r .id
            """
    )

    @OptionGroup var filter: FilterOptions

    @Option(help: "Only cases that this search finds, as in casectl search.")
    var query: String = ""

    @Option(
        help: .init(
            "The cases of this saved view. Other options replace its filters.",
            valueName: "name"
        )
    )
    var view: String?

    @Option(name: .customLong("external-id"), help: "Only with this ID in another system.")
    var externalID: String = ""

    @Option(help: "Only with this tag.")
    var tag: String = ""

    @Option(help: "Only cases that arrived through this channel.", transform: CaseChannel.parse)
    var channel: CaseChannel?

    @Flag(help: "Only cases with a note that mentions you, until you have read it.")
    var mentions = false

    @Flag(help: "Only cases with a phone call that rings or goes on.")
    var inCall = false

    @Option(
        help: """
            newest, oldest, updated (latest change first), work (as the desk: by whose turn it is, \
            urgent and overdue first), queue (next to be served first) or due (earliest SLA \
            target first). Default: newest; --query and --requester list closed cases last.
            """
    )
    var order: Order?

    @Option(help: "At most this many.")
    var limit: Int = 50

    @Flag(help: "List all matching cases, without a limit.")
    var all = false

    @OptionGroup var staleness: StaleOptions

    @OptionGroup var global: GlobalOptions

    enum Order: String, ExpressibleByArgument, CaseIterable {
        case newest
        case oldest
        case updated
        case work
        case queue
        case due

        var value: ListOrder {
            switch self {
            case .newest: .newest
            case .oldest: .oldest
            case .updated: .updated
            case .work: .work
            case .queue: .queue
            case .due: .due
            }
        }
    }

    func validate() throws {
        guard limit >= 1 else { throw ValidationError("--limit: at least 1") }
    }

    var request: ListRequest {
        var query = filter.query
        query.tag = tag
        query.channel = channel
        query.inCall = inCall
        query.mentionsMe = mentions
        query.externalID = externalID
        query.query = self.query
        query.pageSize = all ? 500 : UInt32(min(limit, 500))
        query.order = order?.value
        return query
    }

    func run(_ session: Session) async throws {
        let time = order == .due ? "SLA TARGET" : "UPDATED"
        let ended = showsEnds ? ["CLOSED"] : []
        var table = Table(
            ["ID", "NUMBER", "STATUS", "PRIORITY", "QUEUE", "ASSIGNEE", time] + ended
                + ["CUSTOMER", "TITLE"]
        )
        var oldest: Duration?
        var left = all ? Int.max : limit
        var (reach, isIncomplete): (SearchProgress?, Bool) = (nil, false)
        var query = request
        if let view { query.fill(from: try await session.view(named: view)) }
        repeat {
            let (page, age) = try await staleness.read { limit in
                try await session.client.cases.listStale(query, ageMax: limit)
            } _: {
                try await session.client.cases.list(query)
            }
            if let age { oldest = max(oldest ?? .zero, age) }
            for record in page.cases.prefix(left) {
                try show(record, age, session, &table)
            }
            left -= page.cases.count
            isIncomplete = isIncomplete || page.incomplete
            // Stop if the page token did not advance, to avoid an endless loop.
            if page.nextPageToken == query.pageToken { break }
            query.pageToken = page.nextPageToken
            reach = page.searchProgress
        } while left > 0 && !query.pageToken.isEmpty
        if session.format == .table { try Terminal.write(table.text) }
        if let reach, session.format == .table { Terminal.note("casectl: \(reach.text)") }
        if isIncomplete {
            Terminal.note("casectl: the list may be incomplete: the search index is catching up")
        }
        session.noteAge(oldest)
    }

    private func show(
        _ record: Case,
        _ age: Duration?,
        _ session: Session,
        _ table: inout Table
    ) throws {
        guard session.format == .table else {
            return try Terminal.write(record.json.aged(age).text + "\n")
        }
        let time =
            order == .due ? Times.distance(to: record.slaTargetAt) : Times.text(record.updatedAtMs)
        let (status, priority) = (
            session.label(record.statusIfKnown), session.label(record.priority)
        )
        let ended = showsEnds ? [Times.text(record.closedAtMs)] : []
        let names = [record.idText, record.number.description]
        let customer = record.marking(Self.customer(record.requester))
        let state = [status, priority, record.queue, record.assignee, time]
        table.add(names + state + ended + [customer, record.title])
    }

    /// The customer's name, or else the best of what is known about them.
    private static func customer(_ who: Requester) -> String {
        [who.name, who.email, who.phone].first { !$0.isEmpty } ?? who.identity.rawValue
    }

    /// Whether the table has a column for the closing time. True for searches, because their
    /// results can include old cases.
    private var showsEnds: Bool { !(query + filter.requester).isEmpty }
}

extension SearchProgress {
    /// A note telling the user that the list may be incomplete, and how to see the rest.
    fileprivate var text: String {
        let day = Times.text(sinceMs).prefix(10)
        return ended
            ? "there may be more that were closed before \(day): --all" : "there may be more: --all"
    }
}

struct HistoryCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show what happened to a case, oldest first.",
        discussion: "JSON: one entry per line."
    )

    @Argument(help: "The case's number or id.")
    var caseID: String

    @Option(help: "Only entries above this number.")
    var after: UInt64 = 0

    @Flag(help: "Show the quoted text in emails, which is hidden by default.")
    var full = false

    @OptionGroup var staleness: StaleOptions

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        var table = Table("NR", "VERSION", "AT", "ACTION", "AUTHOR", "WHAT")
        let pages = HistoryPages(caseID: caseID, includeQuoted: full, staleness: staleness)
        let oldest = try await pages.read(session, after: after) { entry, age in
            try show(entry, age, session, &table)
        }
        if session.format == .table { try Terminal.write(table.text) }
        session.noteAge(oldest)
    }

    private func show(
        _ entry: Entry,
        _ age: Duration?,
        _ session: Session,
        _ table: inout Table
    ) throws {
        guard session.format == .table else {
            return try Terminal.write(entry.json.aged(age).text + "\n")
        }
        table.add(
            "\(entry.number)",
            "\(entry.version)",
            Times.text(entry.createdAtMs),
            entry.title,
            entry.authorText,
            entry.summary
        )
    }
}

/// Reads a case's history page by page.
struct HistoryPages {
    /// The page size. It is the maximum that the server allows.
    private static let rows: UInt32 = 500

    let caseID: String
    let includeQuoted: Bool
    let staleness: StaleOptions

    /// Calls `show` for each history entry after `number`. With `--stale`, `show` also receives how
    /// far out of date the data may be. Returns the largest such value.
    func read(
        _ session: Session,
        after number: UInt64 = 0,
        _ show: (Entry, Duration?) throws -> Void
    ) async throws -> Duration? {
        var oldest: Duration?
        var after = number
        let id = try await session.caseID(caseID)
        while true {
            let (page, age) = try await staleness.read { limit in
                try await session.client.cases.listEntriesStale(
                    id,
                    after: after,
                    pageSize: Self.rows,
                    includeQuoted: includeQuoted,
                    ageMax: limit
                )
            } _: {
                try await session.client.cases.listEntries(
                    id,
                    after: after,
                    pageSize: Self.rows,
                    includeQuoted: includeQuoted
                )
            }
            if let age { oldest = max(oldest ?? .zero, age) }
            for entry in page.entries { try show(entry, age) }
            guard !page.nextPageToken.isEmpty, let last = page.entries.last else { return oldest }
            after = last.number
        }
    }
}

struct VerifyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Have the cluster recompute a case's audit chain.",
        discussion: "Exits with status 2 if the chain is broken."
    )

    @Argument(help: "The case's number or id.")
    var caseID: String

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let found = try await session.client.cases.verifyAuditLog(session.caseID(caseID))
        let head = Hex.encode(found.head)
        let verdict =
            found.valid ? "holds" : "is BROKEN at version \(found.brokenVersion)"
        try session.show(
            found.json,
            "the chain \(verdict): \(found.links) links, \(found.erased) with erased content, "
                + "head \(head)\n"
        )
        guard found.valid else { throw Failure(.someFailed) }
    }
}

struct OriginalEmailCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "original-email",
        abstract: "Write an entry's original email, or chat or call record, to standard output.",
        discussion: """
            An email above 4 MiB is kept without its large attachments: casectl case attachment has them.

            EXAMPLES
              casectl case original-email ID 1 > first.eml
            """
    )

    @Argument(help: "The case's number or id.")
    var caseID: String

    @Argument(help: "The entry's number, as case history shows it.")
    var number: UInt64

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let bytes = try await session.client.cases.originalEmail(
            session.caseID(caseID),
            entry: number
        )
        try Terminal.write(bytes)
    }
}
