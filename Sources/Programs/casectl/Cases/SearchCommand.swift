import ArgumentParser
import CaseClient

struct SearchCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "search",
        abstract: "Search the messages, notes and details of all cases that you may see.",
        discussion: """
            Lists the cases that have all the words, newest first, archived ones too. Letter case \
            and accents are ignored, and the last word may be the beginning of a word. Each case \
            is followed by its passages, with the entry's number and the matches in [brackets]. \
            -WORD leaves out the cases with that word; put -- before it. \
            JSON: one case per line, with "passages".

            FILTERS
              from:CUSTOMER  queue:NAME  tag:TAG  status:STATUS  priority:PRIORITY
              channel:CHANNEL  assignee:NAME  after:DAY  before:DAY  on:DAY
              KEY:VALUE for a custom field; DAY is 2026-03-31, or 7d for a week ago

            EXAMPLES
              casectl search orange lamp
              casectl search '"orange lamp"' status:open
              casectl search -- lamp -orange
              casectl search 070-174 06 12
              casectl search refund from:ann after:2026-03-31
            """
    )

    /// The largest page that the cluster returns.
    private static let pageMax = 100

    @Argument(help: "Words, \"quoted phrases\" and filters. Any text is valid.")
    var query: [String]

    @Option(help: "At most this many.")
    var limit: Int = 20

    @Flag(help: "List all matching cases, without a limit.")
    var all = false

    @OptionGroup var global: GlobalOptions

    func validate() throws {
        guard limit >= 1 else { throw ValidationError("--limit: at least 1") }
    }

    func run(_ session: Session) async throws {
        var left = all ? Int.max : limit
        var (token, warnings) = ("", [String]())
        repeat {
            let page = try await session.client.cases.search(
                query.joined(separator: " "),
                pageSize: UInt32(min(left, Self.pageMax)),
                pageToken: token
            )
            for hit in page.hits { try session.show(hit.flattened, Self.text(of: hit, session)) }
            warnings += page.warnings.filter { !warnings.contains($0) }
            left -= page.hits.count
            token = page.nextPageToken
        } while left > 0 && !token.isEmpty
        if session.format == .table {
            if left == (all ? Int.max : limit) { warnings.append("no cases found") }
            if !token.isEmpty { warnings.append("there may be more: --all") }
        }
        for warning in warnings { Terminal.note("casectl: \(warning)") }
    }

    private static func text(of hit: SearchHit, _ session: Session) -> String {
        func marked(_ runs: [TextRun]) -> String {
            runs.map { $0.isMatch ? "[\($0.text)]" : $0.text }.joined()
        }
        let record = hit.case
        let head = [
            record.idText, record.number.description,
            String(Times.text(record.createdAtMs).prefix(10)),
            record.mergedInto.map { "merged into \($0)" } ?? session.label(record.statusIfKnown),
            record.marking(marked(hit.title)),
        ]
        let passages = hit.passages.map { passage in
            let author = passage.author + (passage.isNote ? " (internal note)" : "")
            return "    " + (passage.entry == 0 ? "" : "#\(passage.entry) ")
                + (author.isEmpty ? "" : "\(author): ") + marked(passage.parts)
        }
        return ([head.joined(separator: "  ")] + passages)
            .map { printable($0, keepLines: false) }.joined(separator: "\n") + "\n"
    }
}

extension SearchHit {
    /// The case's keys come first, so that a hit can be piped to wherever a case can.
    fileprivate var flattened: JSONValue { self.case.json + ["passages": passages] }
}

extension SearchResponse {
    /// The reasons why cases may be missing.
    fileprivate var warnings: [String] {
        var lines = unknownFilters.map { "\($0) has an unknown value, and was searched as words" }
        if !suggestedFilters.isEmpty {
            lines.append("you can type: \(suggestedFilters.joined(separator: ", "))")
        }
        lines += unsupported.map { part in
            part.hasSuffix("*")
                ? "\(part) is too short: the beginning of a word needs four letters"
                : "\(part) is not supported, and was searched as words"
        }
        if incomplete {
            lines.append("the results may be incomplete: the search index is catching up")
        }
        return lines
    }
}
