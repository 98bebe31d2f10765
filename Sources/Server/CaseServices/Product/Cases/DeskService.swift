import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Cases/Desk`, which returns the data for one page of the agents' web
/// UI. It runs the handlers of the individual RPCs concurrently, so their permission checks apply.
struct DeskService: Sendable {
    /// The maximum number of queues whose cases are counted, beside the page's other counts.
    private static let queuesMax = RequestLimits.countsMax - RequestLimits.deskCountsMax
    /// The maximum number of saved views whose cases are counted, because every page counts them.
    private static let countedViewsMax = 12

    private typealias Reply = MessageReply<DeskResponse>

    let cases: CasesService
    let directory: DirectoryService
    let hints: ChatHints

    private var context: ServiceContext { cases.context }
    private var lists: ListService { ListService(cases: cases) }

    @Sendable func answer(_ request: DeskRequest, _ reply: MessageReply<DeskResponse>) {
        Task {
            do {
                let page = try await page(request, reply)
                let bytes = page.encodedBytes
                guard bytes.count > PageBudget.bytesMax else { return reply.call.complete(bytes) }
                reply.complete(
                    .with {
                        ($0.counts, $0.unassigned, $0.viewers) = (
                            page.counts, page.unassigned, page.viewers
                        )
                        ($0.opened, $0.views) = (page.opened, page.views)
                    }
                )
            } catch {
                reply.fail(RPCStatus(outcomeOf: error))
            }
        }
    }

    private func page(_ request: DeskRequest, _ reply: Reply) async throws -> DeskResponse {
        // Wait until this node's directory has every change that was acknowledged before the call.
        let actor = try await withCheckedThrowingContinuation { waiter in
            context.catchUp(reply.context) { waiter.resume(with: $0) }
        }
        guard actor.role.isStaff || actor.role == .reviewer else {
            throw WireError.forbidden(actor.role, needs: "staff")
        }
        let state = context.system.machine.state
        let isSupervisor = actor.role == .supervisor
        let teams = state.user(actor.id)?.teams ?? []
        let queues = state.queues.filter { isSupervisor || teams.contains($0.team) }.prefix(
            Self.queuesMax
        ).map(\.id.rawValue)

        async let first = list(request.lists.first, reply)
        async let second = list(request.lists.dropFirst().first, reply)
        async let counts = count(request, in: queues, reply)
        async let views = views(request.views ? state.views(for: actor.id) : [], actor, reply)
        var page = try await open(request, by: actor, reply)
        page.views = try await views
        page.lists = try await first + second
        page.counts = Array(try await counts.prefix(request.counts.count))
        page.unassigned = zip(queues, try await counts.dropFirst(request.counts.count)).map {
            pair in
            .with { ($0.queue, $0.count) = pair }
        }
        page.queues = try ItemPage(firstOf: DirectoryMethods.listQueues.path)
            .items(WorkQueue.self, of: state, into: \.queues)
        page.hasTargets = state.queues.contains { !state.rules(of: $0).service.levels.isEmpty }
        if request.users, request.isUpdate {
            let names = page.names.union(request.lists.map(\.assignee))
            page.users.users = directory.users(state, named: names)
        } else if request.users {
            let people = try ItemPage(firstOf: DirectoryMethods.listUsers.path)
            page.users = directory.users(state, people, actor)
        }
        if page.opened != nil {
            if !request.isUpdate {
                page.replies = try ItemPage(firstOf: DirectoryMethods.listSavedReplies.path)
                    .items(SavedReply.self, of: state, into: \.savedReplies)
            }
            page.fields = state.all(CustomField.self).sorted { $0.sortKey < $1.sortKey }
            page.aids = .with {
                $0.hasArticles = state.articleCount > 0
                $0.hasLanguageModel = state.settings.languageModel.isSet
            }
        }
        return page
    }

    private func list(_ request: ListRequest?, _ reply: Reply) async throws -> [ListResponse] {
        guard let request else { return [] }
        return [try await reply.part(lists.list, request)]
    }

    private func count(
        _ request: DeskRequest,
        in queues: [String],
        _ reply: Reply
    ) async throws -> [UInt64] {
        guard !request.counts.isEmpty else { return [] }
        let each = queues.map { name in
            var list = request.perQueue ?? .with { $0.order = .queue }
            list.queue = name
            return list
        }
        return try await reply.part(lists.count, .with { $0.lists = request.counts + each }).counts
    }

    /// Counts the first views that can be counted. One whose queue was removed gets no count,
    /// because its query would fail the whole page.
    private func views(
        _ views: [SavedView],
        _ actor: Actor,
        _ reply: Reply
    ) async throws -> [CountedView] {
        let state = context.system.machine.state
        var result = views.map { view in CountedView.with { $0.view = view } }
        let counted = views.indices.filter { index in
            let queue = views[index].queue
            return views[index].isCountable && (queue.isEmpty || state.queue(QueueID(queue)) != nil)
        }.prefix(Self.countedViewsMax)
        guard !counted.isEmpty else { return result }
        let request = CountRequest.with { $0.lists = counted.map { views[$0].list } }
        for (index, count) in zip(counted, try await reply.part(lists.count, request).counts) {
            result[index].count = count
        }
        return result
    }

    /// Reads the selected case, its latest history entries, its current viewers and its customer's
    /// other cases.
    private func open(
        _ request: DeskRequest,
        by actor: Actor,
        _ reply: Reply
    ) async throws -> DeskResponse {
        var page = DeskResponse()
        guard !request.caseIDText.isEmpty else { return page }
        let record = try await reply.part(
            cases.handler(GetCase.self),
            .with { $0.caseIDText = request.caseIDText }
        )
        let entries = ListEntriesRequest.with {
            $0.caseIDText = record.idText
            let older = record.entryCount - min(record.entryCount, request.entries)
            $0.afterEntry = max(older, min(request.afterEntry, record.entryCount))
            $0.pageSize = UInt32(CasesService.pageMax)
        }
        async let history = reply.part(cases.handler(GetHistory.self), entries)
        let id = try cases.locate(record.idText).0
        async let viewers = viewers(of: id, besides: actor)
        try await addCustomer(of: record, cases: request.customersCases, to: &page, by: actor)
        (page.opened, page.history, page.viewers) = try await (record, history, viewers)
        // The others fetch an update then, which must not announce them in turn.
        if !request.isUpdate, !page.viewers.isEmpty { hints.announce(actor.id, at: id) }
        return page
    }

    private func addCustomer(
        of record: Case,
        cases count: UInt32,
        to page: inout DeskResponse,
        by actor: Actor
    ) async throws {
        // An erased case has no customer.
        let identity = record.requester.identity
        guard !identity.rawValue.isEmpty else { return }
        let customers = CustomerService(context: context)
        let found = try await customers.page(of: identity, .with { $0.pageSize = count }, by: actor)
        (page.customersCases.cases, page.customersCaseCount) = (found.cases, found.caseCount)
        page.customersCases.nextPageToken = found.nextPageToken
        guard actor.role != .aiAgent else { return }
        page.customer = found.customer
        page.customer?.history = []
        page.otherTeamsCaseCount = found.otherTeamsCaseCount
    }

    /// Returns the other staff who are viewing the case. Returns an empty list if the coordinator
    /// is unavailable, so that the page does not wait for a failover.
    private func viewers(of id: CaseID, besides actor: Actor) async -> [String] {
        guard actor.role.isStaff else { return [] }
        return await withCheckedContinuation { waiter in
            cases.assignments.viewers(actor.id, at: id) { result in
                guard case .success(let others) = result else {
                    return waiter.resume(returning: [])
                }
                waiter.resume(returning: others.names.map(\.rawValue))
            }
        }
    }
}

extension DeskResponse {
    /// Every text of the opened case that may be a colleague's name.
    fileprivate var names: Set<String> {
        guard let record = opened else { return [] }
        var names = Set(viewers)
        names.formUnion([
            record.assignee, record.draft?.author ?? "", record.scheduledReply?.author ?? "",
        ])
        for entry in history.entries {
            names.formUnion([entry.author.id, entry.oldValue, entry.newValue])
            names.formUnion([entry.call?.agent ?? "", entry.detail("agent") ?? ""])
            names.formUnion(entry.mentioned + entry.notMentioned)
        }
        return names
    }
}
