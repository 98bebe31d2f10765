import CaseAPI
import CaseModel
import CaseStore
import Primitives

extension TextPage {
    /// Returns the page, cut to `limit` cases and to the size of one message.
    fileprivate func fitting(_ limit: Int) -> TextPage {
        var (page, budget) = (self, PageBudget(itemsMax: limit))
        page.records = Array(records.prefix { budget.take($0.pageBytes) })
        if page.records.count < records.count { page.next = page.records.last?.id }
        return page
    }
}

extension SearchTexts: ShardQuery {
    func read(_ shard: ShardReader) throws -> TextPage {
        try shard.search(query).fitting(query.limit)
    }
}

extension SearchParts: ShardQuery {
    func read(_ shard: ShardReader) throws -> Answer {
        let (records, isLimited) = try shard.recent(with: words, query, textsMax: textsMax)
        return Answer(page: TextPage(records: records).fitting(query.limit), isLimited: isLimited)
    }
}

extension ReadHits: ShardQuery {
    /// Most cases have all terms within this many bytes of their latest texts, so the rest of a
    /// long case is read only if one is missing.
    private static let firstBytes = 32 << 10
    /// The work of one read in bytes of text (about 50 ms), after which the other cases are left
    /// unread. A hundred long cases would keep a reader thread from others for seconds.
    static let costMax = 1_000_000

    func read(_ shard: ShardReader) throws -> Answer { try read(shard, costMax: Self.costMax) }

    /// Returns the hits with each author's user in place of the name, which only the
    /// directory knows.
    func read(_ shard: ShardReader, costMax: Int) throws -> Answer {
        var (hits, cost): ([SearchHit], Int) = ([], 0)
        for id in ids {
            guard cost < costMax else { return Answer(hits: hits, unread: id) }
            guard let record = try shard.record(id), !record.isErased,
                CaseMachine.maySee(caller, record)
            else { continue }
            let latest = try shard.texts(of: record, bytesMax: Self.firstBytes, cost: &cost)
            var (texts, passages) = (latest, Passages(of: terms, in: latest))
            let isCut = latest.reduce(0) { $0 + $1.text.utf8.count } >= Self.firstBytes
            if isCut, !passages.hasAllTerms || !excluded.isEmpty {
                texts = try shard.texts(of: record, bytesMax: CaseText.bytesMax, cost: &cost)
                if !passages.hasAllTerms { passages = Passages(of: terms, in: texts) }
            }
            guard passages.hasAllTerms || words?.fit(record) == true,
                !Passages(of: excluded, in: texts).hasAnyTerm
            else { continue }
            var hit = SearchHit(record, terms, words)
            hit.passages = try passages.best(title: record.title).map { number, runs in
                try passage(runs, entry: number, of: record, in: shard)
            }
            hits.append(hit)
        }
        return Answer(hits: hits, unread: nil)
    }

    private func passage(
        _ runs: [TextRun],
        entry number: UInt64,
        of record: CaseRecord,
        in shard: ShardReader
    ) throws -> Passage {
        var passage = Passage.with { $0.entry = number }
        passage.append(runs)
        guard number > 0 else { return passage }
        let found = try shard.entries(
            of: record.id,
            after: number - 1,
            limit: 1,
            includeStaff: true
        )
        guard let entry = found.first.map(Entry.init) else { return passage }
        passage.internal = entry.internal || number <= record.publicAfter
        let customer = record.requester
        let sender =
            entry.author.type == .thirdParty && entry.kind != .note
            ? (entry.author.email.isEmpty ? entry.author.name : entry.author.email) : ""
        let isOutside = entry.role == .requester || entry.role == .intake
        let isCustomer =
            isOutside && number > record.publicAfter
            && ["", customer.email, customer.identity.rawValue].contains(sender)
        let name = [customer.name, customer.email, customer.phone].first { !$0.isEmpty }
        passage.author = isCustomer ? name ?? "" : isOutside ? sender : entry.author.id
        passage.isNote = entry.internal && !isOutside
        // If the match is the sender's address, the message's beginning tells more than it does.
        if runs.map(\.text).joined() == passage.author {
            passage.author = ""
            if !entry.text.isEmpty {
                passage.append(Passages.beginning(of: ": " + entry.shownText))
            }
        }
        return passage
    }
}

extension Passage {
    fileprivate mutating func append(_ runs: [TextRun]) {
        parts += runs
        text += runs.map(\.text).joined()
        matches += runs.filter(\.isMatch).map(\.text)
    }
}

extension SearchHit {
    init(_ record: CaseRecord, _ terms: [SearchTerm], _ words: SubstringFilter?) {
        self.init()
        self.case = Case(record, forStaff: true)
        let parts = words?.fit(record) == true ? words : nil
        title = Passages.marking(terms, parts, in: self.case.title)
    }
}
