import ArgumentParser
import CaseClient

struct ExportCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write cases and their full history to standard output.",
        discussion: """
            Writes one JSON object per line, regardless of --output: a case as in "case show", \
            then its entries as in "case history --full", each with the case's id as case_id. The \
            oldest case comes first, and archived cases are included. Each case is written in the \
            state it has when the export reaches it.

            EXAMPLES
              casectl export > everything.jsonl
              casectl export --since 2026-03-01 | gzip > spring.jsonl.gz
            """
    )

    @OptionGroup var filter: FilterOptions

    @Option(
        help: """
            Only cases changed since a date or time (2026-03-01) or within a duration (2d).
            """
    )
    var since: String?

    @Flag(help: "Show progress even without a terminal.")
    var progress = false

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        var query = filter.query
        if query.statuses.isEmpty {
            query.statuses = CaseStatus.allCases
        }
        if let since {
            query.updatedSinceMs = try Times.instant(since, now: Times.now, isPast: true)
        }
        query.order = .oldest
        query.pageSize = 500
        var meter = ProgressMeter(isShown: progress || Terminal.isWatched)
        var done = 0
        for try await found in session.client.cases.all(query) {
            do {
                try await write(found.id, session.client)
                done += 1
            } catch let error as CaseClientError where error.code == .notFound {
                continue  // The case is no longer visible to this caller.
            }
            meter.show("\(done) cases")
        }
        meter.end("\(done) cases")
    }

    private func write(_ id: CaseID, _ client: CaseClient) async throws {
        let record = try await client.cases.get(id)
        try Terminal.write(record.json.text + "\n")
        for try await entry in client.cases.entries(of: id, includeQuoted: true) {
            // Skip entries that were added after the case was read. They belong to a later version.
            guard entry.version <= record.version else { break }
            try Terminal.write((["case_id": id] + entry.json).text + "\n")
        }
    }
}
