import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import NIOCore
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Cases/Search`.
///
/// Each shard offers candidates from its index, and from a scan of its latest titles and names for
/// parts of words. The newest candidates are then read from the store, which decides: an index
/// that is behind can miss a case, but can't show a word that is gone.
struct SearchService: Sendable {
    /// The default and the maximum number of cases per page.
    static let (pageDefault, pageMax) = (20, 100)
    /// The maximum number of profiles above the cases.
    static let customersMax = 5
    /// The maximum number of profiles that `from:` stands for, and of `from:` filters that do.
    static let (profilesMax, profileFiltersMax) = (20, 2)
    /// The number of cases, over all shards, that are scanned for parts of words (about 15 ms).
    static let partsMax = 32_000
    /// A call asks the shards again for this long to fill a page that has hits. For an empty page
    /// it tries as long as a list does.
    static let fillMilliseconds: Int64 = 50

    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        context.serve(&router, CasesMethods.search, search)
    }

    @Sendable
    private func search(_ request: SearchRequest, _ actor: Actor) async throws -> SearchResponse {
        guard actor.role.readsCases else {
            throw WireError.forbidden(
                actor.role,
                needs: "staff's or an integration's token"
            )
        }
        guard request.pageSize <= Self.pageMax else {
            throw WireError.invalid("page_size", "must be at most \(Self.pageMax)")
        }
        let state = context.system.machine.version.state
        let plan = SearchPlan(request.query, for: actor, in: state, at: context.clock.now())
        var query = plan.query
        query.limit = request.pageSize == 0 ? Self.pageDefault : Int(request.pageSize)
        query.below = try cursor(request.pageToken)
        query.customerIdentities = try await context.requesters(namedBy: query.customer, for: actor)
        var response = SearchResponse.with {
            ($0.unknownFilters, $0.suggestedFilters) = (plan.unknownFilters, plan.suggestedFilters)
            $0.unsupported = plan.unsupported
        }
        if plan.words.utf8.count <= RequestLimits.wordsBytesMax { response.words = plan.words }
        let isFirst = query.below == nil && !plan.words.isEmpty
        async let customers =
            isFirst
            ? context.findProfiles(plan.words, for: actor, limit: Self.customersMax, inNotes: true)
            : []
        let next = try await fill(&response, query, plan, actor)
        response.customers = try await customers
        // The digits may also be an order's number, so the other hits stay.
        if let number = CaseNumber(request.query),
            let record = try await context.record(numbered: number, for: actor), !record.isErased
        {
            response.hits.removeAll { $0.case.number == number }
            if query.below == nil { response.hits.insert(SearchHit(record, [], nil), at: 0) }
        }
        for index in response.hits.indices { response.hits[index].finish(context) }
        if let next {
            // The cursor may name a matching case that the caller may not see, so it is sealed and
            // its time is rounded up to the hour.
            response.nextPageToken = PageToken.encode(context.seal.seal(Array("\(next)".utf8)))
            let hour: Int64 = 3_600_000
            response.searchedSinceMs = (next.madeAt.rawValue / hour + 1) * hour
        }
        return response
    }

    private func cursor(_ token: String) throws(WireError) -> CaseID? {
        guard !token.isEmpty else { return nil }
        guard let bytes = PageToken.decode(token).flatMap(context.seal.open),
            let id = CaseID(String(decoding: bytes, as: UTF8.self))
        else { throw .invalid("page_token", "was not issued by this cluster") }
        return id
    }

    /// Adds hits until the page is full or the time is up. Returns the next page's cursor.
    private func fill(
        _ response: inout SearchResponse,
        _ first: TextQuery,
        _ plan: SearchPlan,
        _ actor: Actor
    ) async throws -> CaseID? {
        let began = NIODeadline.now()
        var (query, budget) = (first, PageBudget(itemsMax: first.limit))
        // One case more tells whether there is a next page.
        query.limit += 1
        var parts: [TextPage]?
        while true {
            let question = SearchTexts(query)
            async let indexed = plan.asksIndex ? context.queryAll(question) : []
            if parts == nil, let words = plan.parts {
                let share = Self.partsMax / context.shards.count
                let answers = try await context.queryAll(
                    SearchParts(query: query, words: words, textsMax: share)
                )
                parts = answers.map(\.page)
                response.partsLimited = answers.contains(where: \.isLimited)
            }
            let pages = try await indexed + (parts ?? [])
            response.noteReach(of: pages)
            var (taken, next) = Self.merge(pages, below: query.below, within: budget)
            let (hits, unread) = try await read(taken.map(\.id), plan, actor)
            if let unread {
                // Each shard reads at least one case, so the search advances.
                taken.removeAll { $0.id <= unread }
                next = taken.last?.id
            }
            for record in taken {
                guard let hit = hits[record.id], budget.take(record.pageBytes) else { continue }
                response.hits.append(hit)
            }
            let time =
                response.hits.isEmpty ? ListService.searchMilliseconds : Self.fillMilliseconds
            guard let next, budget.items < first.limit, !taken.isEmpty || next != query.below,
                NIODeadline.now() < began + .milliseconds(time), !Task.isCancelled
            else { return next }
            query.below = next
            if parts?.contains(where: { $0.next == next }) == true { parts = nil }
        }
    }

    /// Returns the newest cases that fit the budget, and the cursor after them. The merge stops at
    /// the end of any page that has more, because its next case may be newer than the others.
    static func merge(
        _ pages: [TextPage],
        below: CaseID?,
        within budget: PageBudget
    ) -> (taken: [CaseRecord], next: CaseID?) {
        let bound = pages.compactMap(\.next).max()
        var (seen, budget) = (Set<CaseID>(), budget)
        let records = pages.flatMap(\.records).filter { record in
            record.id >= bound ?? .zero && below.map { record.id < $0 } != false
                && seen.insert(record.id).inserted
        }
        let taken = Array(records.sorted { $0.id > $1.id }.prefix { budget.take($0.pageBytes) })
        return (taken, taken.count < records.count ? taken.last?.id ?? below : bound)
    }

    /// Reads cases and their passages. Leaves out those that no longer match.
    /// - Returns: the hits, and the newest case that a shard has left unread.
    private func read(
        _ ids: [CaseID],
        _ plan: SearchPlan,
        _ actor: Actor
    ) async throws -> (hits: [CaseID: SearchHit], unread: CaseID?) {
        try await withThrowingTaskGroup(of: ReadHits.Answer.self) { group in
            for (shard, ids) in Dictionary(grouping: ids, by: \.shard) {
                let read = ReadHits(
                    caller: actor,
                    ids: ids,
                    terms: plan.query.terms,
                    words: plan.parts,
                    excluded: plan.query.excluded
                )
                group.addTask {
                    try await context.query(read, of: context.shards[Int(shard.rawValue)])
                }
            }
            var (hits, unread): ([CaseID: SearchHit], [CaseID]) = ([:], [])
            for try await answer in group {
                for hit in answer.hits { hits[CaseID(hit.case.idText) ?? .zero] = hit }
                if let id = answer.unread { unread.append(id) }
            }
            return (hits, unread.max())
        }
    }
}

extension ServiceContext {
    /// Returns the requesters of the profiles that every `from:` names.
    fileprivate func requesters(
        namedBy terms: [SearchTerm],
        for actor: Actor
    ) async throws -> [UserID] {
        guard terms.count <= SearchService.profileFiltersMax else { return [] }
        var common: [UserID]?
        for term in terms {
            let named = try await requesters(
                withProfile: term.text,
                term,
                for: actor,
                limit: SearchService.profilesMax
            )
            common = common?.filter(named.contains) ?? named
        }
        return common ?? []
    }

    /// Returns the search in a list's `words`, if it has any.
    func search(of list: ListRequest, for actor: Actor) -> ListSearch? {
        guard !list.query.isEmpty else { return nil }
        let state = system.machine.version.state
        let plan = SearchPlan(list.query, for: actor, in: state, at: clock.now())
        return plan.ofList(shardCount: shards.count)
    }

    /// Passes on the lists with the profiles that their searches name by `from:`. It needs no task
    /// unless one does.
    func withProfiles<Response>(
        _ lists: [ListCases],
        for actor: Actor,
        _ reply: MessageReply<Response>,
        _ done: @escaping @Sendable ([ListCases]) -> Void
    ) {
        guard lists.contains(where: { $0.search?.query.customer.isEmpty == false }) else {
            return done(lists)
        }
        Task {
            var named = lists
            do {
                for (index, list) in lists.enumerated() {
                    guard let terms = list.search?.query.customer else { continue }
                    let found = try await requesters(namedBy: terms, for: actor)
                    named[index].search?.query.customerIdentities = found
                }
                done(named)
            } catch { reply.fail(RPCStatus(outcomeOf: error)) }
        }
    }
}

extension SearchResponse {
    fileprivate mutating func noteReach(of pages: [TextPage]) {
        for page in pages where page.rebuiltSince != nil || page.behindSince != nil {
            incomplete = true
            indexedSinceMs = max(indexedSinceMs, page.rebuiltSince?.rawValue ?? 0)
        }
    }
}

extension SearchHit {
    fileprivate mutating func finish(_ context: ServiceContext) {
        let state = context.system.machine.state
        self.case.finish(context)
        for index in passages.indices {
            guard let author = state.user(UserID(passages[index].author)),
                author.role != .requester
            else { continue }
            passages[index].author = author.title
        }
    }
}
