import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import NIOCore
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Cases/List` and `Count`. Queries all shards, then merges the lists by
/// sort key or sums the counts.
struct ListService: Sendable {
    /// The default number of cases per page.
    static let pageDefault = 50
    /// The number of extra cases requested from each shard, because matches may be spread unevenly.
    /// Each shard is asked for `2 * page size / shard count` cases plus this number.
    static let shareReserve = 10
    /// How long one call keeps searching to fill a page. After that, the caller gets the results so
    /// far and can request more.
    static let searchMilliseconds: Int64 = 500
    /// A call stops fetching pages once its results reach this many bytes. The last page can
    /// overshoot this limit, so it is well below the maximum response size.
    static let searchBytesMax = 1 << 19

    let cases: CasesService

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.list, calling: list)
        router.unary(CasesMethods.count, calling: count)
    }

    @Sendable
    func count(_ request: CountRequest, _ reply: MessageReply<CountResponse>) {
        cases.context.answering(reply) { actor throws(WireError) in
            try CasesService.requireReader(actor)
            guard !request.lists.isEmpty else { throw WireError.invalid("lists", "is required") }
            let lists = try request.lists.map { list throws(WireError) -> ListCases in
                let query = try cases.context.query(list, actor)
                let readsArchive = query.statuses.contains(.archived) && query.alertedIn == nil
                guard !readsArchive, !query.statuses.contains(.deleted) else {
                    throw WireError.invalid(
                        "statuses",
                        "archived and deleted cases can't be counted"
                    )
                }
                return ListCases(query, search: cases.context.search(of: list, for: actor))
            }
            cases.context.withProfiles(lists, for: actor, reply) { sum($0, reply) }
        }
    }

    private func sum(_ lists: [ListCases], _ reply: MessageReply<CountResponse>) {
        let context = cases.context
        let consistency = context.consistency(reply.context, context.shards)
        let plain = lists.indices.filter { lists[$0].search == nil }
        let searched = lists.indices.filter { lists[$0].search != nil }
        let count = CountCases(plain.map { lists[$0].query }, searches: searched.map { lists[$0] })
        context.queryAll(count, consistency, for: reply.context) { result in
            reply.answer(result, metadata: consistency.guidance) { shards in
                var response = CountResponse()
                response.counts = lists.map { _ in 0 }
                for (place, index) in (plain + searched).enumerated() {
                    response.counts[index] = shards.reduce(0) { $0 + $1[place] }
                }
                return response
            }
        }
    }

    @Sendable
    func list(_ request: ListRequest, _ reply: MessageReply<ListResponse>) {
        cases.context.answering(reply) { actor throws(WireError) in
            try CasesService.requireReader(actor)
            var query = try cases.context.query(request, actor)
            if request.statuses.isEmpty, !request.isOfWork, query.alertedIn == nil {
                query.statuses.append(.archived)
            }
            let list = ListCases(query, search: cases.context.search(of: request, for: actor))
            cases.context.withProfiles([list], for: actor, reply) { answer($0[0], actor, reply) }
        }
    }

    private func answer(_ list: ListCases, _ actor: Actor, _ reply: MessageReply<ListResponse>) {
        let query = list.query
        let deadline = NIODeadline.now() + .milliseconds(Self.searchMilliseconds)
        pages(list, [], by: deadline, reply) { [cases] page, consistency in
            reply.complete(
                ListResponse.with {
                    $0.cases = page.records.map { Case(row: $0, for: actor, cases.context) }
                    $0.incomplete = page.isIncomplete
                    guard let next = page.next else { return }
                    $0.nextPageToken = Self.token(next, query.sort)
                    if query.sort == .activeFirst { $0.searchProgress = SearchProgress(next) }
                },
                metadata: consistency.guidance
            )
        }
    }

    /// Fetches pages until the limit or the deadline is reached. Shards return a short page when
    /// they have scanned many cases and found few matches.
    private func pages(
        _ list: ListCases,
        _ found: [CaseRecord],
        by deadline: NIODeadline,
        _ reply: MessageReply<ListResponse>,
        _ done: @escaping @Sendable (CasePage, ReadConsistency) -> Void
    ) {
        let query = list.query
        page(list, isWhole: !query.isByIndexes, reply) { [self] page, consistency in
            let found = found + page.records
            let remaining = query.limit - page.records.count
            let bytes = found.reduce(0) { $0 + $1.pageBytes }
            let isTime = NIODeadline.now() < deadline && bytes < Self.searchBytesMax
            guard let next = page.next, remaining > 0, isTime, !reply.context.isCancelled else {
                var all = page
                all.records = found
                return done(all, consistency)
            }
            var rest = list
            (rest.query.after, rest.query.limit) = (next, remaining)
            pages(rest, found, by: deadline, reply, done)
        }
    }

    /// Fetches cases from all shards and merges them into one page. To save reads, each shard is
    /// first asked for only a fraction of a page. If that is not enough to fill the page, each
    /// shard is asked again for a full page.
    private func page(
        _ list: ListCases,
        isWhole: Bool,
        _ reply: MessageReply<ListResponse>,
        _ done: @escaping @Sendable (CasePage, ReadConsistency) -> Void
    ) {
        let context = cases.context
        let consistency = context.consistency(reply.context, context.shards)
        let query = list.query
        var part = list
        if !isWhole {
            let share = query.limit / context.shards.count
            part.query.limit = min(query.limit, share * 2 + Self.shareReserve)
        }
        context.queryAll(part, consistency, for: reply.context) { [self] result in
            switch result {
            case .success(let pages):
                let page = Self.merge(pages, query.sort, limit: query.limit)
                guard page.records.count < query.limit, page.next != nil, !isWhole else {
                    return done(page, consistency)
                }
                self.page(list, isWhole: true, reply, done)
            case .failure(let error): reply.fail(RPCStatus(error))
            }
        }
    }

    // MARK: Tokens

    /// Encodes a list position and its sort order as a page token.
    static func token(_ cursor: CaseSortKey, _ sort: CaseSort) -> String {
        PageToken.encode([sort.rawValue] + cursor.encodedBytes)
    }

    /// Decodes a client's page token.
    static func cursor(_ token: String, _ sort: CaseSort) throws(WireError) -> CaseSortKey {
        let invalid = RequestError("page_token", "was not issued by this cluster")
        guard let bytes = PageToken.decode(token), let order = bytes.first else {
            throw WireError(invalid)
        }
        guard order == sort.rawValue else {
            throw WireError.invalid("page_token", "belongs to a list in another order")
        }
        do {
            return try CaseSortKey(decoding: Array(bytes.dropFirst()))
        } catch { throw WireError(invalid) }
    }

    // MARK: Merging

    /// Merges the shards' pages in sort order. The merge stops when it reaches the end of a page
    /// whose shard has more results. Those unfetched results may sort before the cases that remain
    /// on the other pages.
    static func merge(
        _ pages: [CasePage],
        _ sort: CaseSort,
        limit: Int
    ) -> CasePage {
        var items: [(key: CaseSortKey, record: CaseRecord)] = []
        for page in pages {
            for record in page.records { items.append((CaseSortKey(of: record, in: sort), record)) }
        }
        items.sort { $0.key < $1.key }
        let bound = pages.compactMap(\.next).min()
        if let bound { items.removeAll { $0.key > bound } }
        var budget = PageBudget(itemsMax: limit)
        let taken = items.prefix { budget.take($0.record.pageBytes) }
        let next = items.count > taken.count ? taken.last?.key : bound
        let isIncomplete = pages.contains(where: \.isIncomplete)
        return CasePage(records: taken.map(\.record), next: next, isIncomplete: isIncomplete)
    }
}

extension ListRequest {
    /// True if the request is for a work list, such as the cases of a queue, team or assignee, and not
    /// a search by text or customer.
    fileprivate var isOfWork: Bool {
        let isNarrowed = !queue.isEmpty || !team.isEmpty || !assignee.isEmpty
        return query.isEmpty && requester.isEmpty && externalID.isEmpty
            && (isNarrowed || order == .queue || order == .due || order == .work)
    }
}

extension Case {
    /// Creates a row of a list. The query's scope has checked that `actor` may see the case.
    init(row record: CaseRecord, for actor: Actor, _ context: ServiceContext) {
        self.init(record, forStaff: actor.role != .requester)
        finish(context)
    }
}

extension SearchProgress {
    init(_ cursor: CaseSortKey) {
        self.init()
        let reach = cursor.reach
        (ended, sinceMs) = (reach.hasEnded, reach.since.rawValue)
    }
}

extension ServiceContext {
    /// Converts a list request to a query. Rejects unknown names, and filters that the caller's
    /// role may not use.
    func query(_ request: ListRequest, _ actor: Actor) throws(WireError) -> CaseQuery {
        var query = CaseQuery(scope: actor)
        (query.statuses, query.priorities) = (request.statuses, request.priorities)
        query.channel = request.channel
        if request.updatedSinceMs != 0 {
            query.updatedSince = Timestamp(rawValue: request.updatedSinceMs)
        }
        guard request.pageSize <= CasesService.pageMax else {
            throw .invalid("page_size", "must be at most \(CasesService.pageMax)")
        }
        if query.statuses.isEmpty {
            query.statuses = CaseStatus.allCases.filter { $0 != .archived && $0 != .deleted }
            // A bad rating's alert must not vanish with the night's archive run.
            if !request.alerted.isEmpty { query.statuses.append(.archived) }
        }
        do throws(RequestError) {
            try addFilters(request, actor, to: &query)
        } catch { throw WireError(error) }
        switch request.order {
        case nil:
            let isSearch = !(request.query + request.requester).isEmpty
            query.sort = isSearch ? .activeFirst : .createdDescending
        case .newest: query.sort = .createdDescending
        case .activeFirst: query.sort = .activeFirst
        case .oldest: query.sort = .created
        case .updated: query.sort = .updatedDescending
        case .work:
            guard actor.role != .requester else {
                throw WireError.invalid("order", "is for staff: a case's stage is internal")
            }
            query.sort = .work
        case .due:
            guard actor.role != .requester else {
                throw WireError.invalid(
                    "order",
                    "is for staff: SLA deadlines are internal"
                )
            }
            query.sort = .due
        case .queue:
            guard actor.role != .requester else {
                throw WireError.invalid("order", "is for staff: a queue's order is internal")
            }
            query.sort = .queue
            query.statuses = query.statuses.filter { $0 == .new || $0 == .escalated }
            guard !query.statuses.isEmpty else {
                throw WireError.invalid("statuses", "only new and escalated cases wait in a queue")
            }
        }
        query.limit = request.pageSize == 0 ? ListService.pageDefault : Int(request.pageSize)
        if !request.pageToken.isEmpty {
            query.after = try ListService.cursor(request.pageToken, query.sort)
        }
        return query
    }

    /// Adds the request's filters to `query`. An unknown name in a filter is an error. Customers do
    /// not get this error, because they must not learn which names exist.
    private func addFilters(
        _ request: ListRequest,
        _ actor: Actor,
        to query: inout CaseQuery
    ) throws(RequestError) {
        let state = system.machine.version.state
        func require(_ isKnown: Bool, _ field: String, _ name: String) throws(RequestError) {
            guard isKnown || actor.role == .requester else {
                throw RequestError(field, "there is no \(field) named \(name)")
            }
        }
        if !request.queue.isEmpty {
            let id = QueueID(request.queue)
            try require(state.queue(id) != nil, "queue", request.queue)
            query.queue = id
        }
        if !request.team.isEmpty {
            let id = TeamID(request.team)
            try require(state.team(id) != nil, "team", request.team)
            query.team = id
        }
        if !request.assignee.isEmpty {
            let id = request.assignee == "me" ? actor.id : UserID(request.assignee)
            try require(state.hasKnown(id) || id == .assistant, "assignee", request.assignee)
            query.assignee = id
        }
        if !request.alerted.isEmpty {
            guard actor.role.isStaff else { throw RequestError("alerted", "is for staff") }
            let id =
                request.alerted == "me" ? actor.id : UserID(request.alerted)
            guard state.user(id)?.role == .supervisor else {
                throw RequestError("alerted", "must name a supervisor")
            }
            query.alertedIn = QueueList(state.queuesCalling(id))
        }
        if !request.requester.isEmpty {
            let given = request.requester
            let isName = state.hasKnown(UserID(given))
            let uri =
                isName ? nil : ContactURI.typed(given, countryCode: state.settings.countryCode)
            let found = state.requesters(named: uri ?? given)
            try require(!found.isEmpty, "requester", request.requester)
            query.requesters = found.isEmpty ? [UserID(request.requester)] : found
        }
        query.isUnread = request.hasUnreadFeedback && actor.role != .requester
        if request.mentionsMe {
            guard actor.role != .requester else {
                throw RequestError("mentions_me", "is for staff")
            }
            query.mentioned = actor.id
        }
        if request.inCall {
            guard actor.role != .requester else { throw RequestError("in_call", "is for staff") }
            query.isInCall = true
        }
        guard request.query.isEmpty || actor.role != .requester else {
            throw RequestError("query", "is for staff")
        }
        if !request.externalID.isEmpty {
            guard actor.role != .requester else {
                throw RequestError("external_id", "is for staff")
            }
            query.externalID = request.externalID
        }
        guard !request.tag.isEmpty else { return }
        guard actor.role != .requester else { throw RequestError("tag", "is for staff") }
        query.tag = request.tag
    }
}
