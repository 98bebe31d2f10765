import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime

/// A client's query about one case, consisting of the request and the caller.
protocol CaseRead: ShardQuery where Answer: CallMessage {
    associatedtype Request: CaseRequest

    /// The RPC method for this query.
    static var method: ProtocolMethod<Request, Answer> { get }

    var caller: Actor { get }
    var id: CaseID { get }
    var request: Request { get }

    init(caller: Actor, id: CaseID, request: Request)

    /// Builds the response. The caller's access to `record` has already been checked.
    func answer(about record: CaseRecord, in shard: ShardReader) throws -> Answer
    /// Adds directory data, which shards do not have, to the response.
    static func finish(_ answer: inout Answer, for reader: Role, _ context: ServiceContext)
    /// Adds what this node has heard of a live chat to the response for staff.
    static func add(_ hints: ChatHintHub, to answer: inout Answer)
    /// Returns the other cases that the response names. Their own shards know their numbers.
    static func otherCases(in answer: Answer) -> [CaseID]
    /// Adds the numbers of `otherCases` to the response.
    static func add(numbers: [CaseID: CaseNumber], to answer: inout Answer)
    /// Returns the case if it is merged, and the response can link to the one that goes on.
    static func mergedCase(in answer: Answer) -> CaseID?
    static func add(onward link: CaseLink, to answer: inout Answer)
}

extension CaseRead {
    static func finish(_ answer: inout Answer, for reader: Role, _ context: ServiceContext) {}
    static func add(_ hints: ChatHintHub, to answer: inout Answer) {}
    static func otherCases(in answer: Answer) -> [CaseID] { [] }
    static func add(numbers: [CaseID: CaseNumber], to answer: inout Answer) {}
    static func mergedCase(in answer: Answer) -> CaseID? { nil }
    static func add(onward link: CaseLink, to answer: inout Answer) {}
}

/// All single-case queries that clients can call.
let caseReads: [any CaseRead.Type] = [
    GetCase.self, GetHistory.self, VerifyCase.self, GetOriginalEmail.self, GetAttachment.self,
]

/// A request about one case.
protocol CaseRequest: CallMessage {
    var caseIDText: String { get set }
}

extension GetRequest: CaseRequest {}
extension ListEntriesRequest: CaseRequest {}
extension VerifyCaseAuditLogRequest: CaseRequest {}
extension GetOriginalEmailRequest: CaseRequest {}

extension CaseRead {
    func read(_ shard: ShardReader) throws -> Answer {
        guard let record = try shard.record(id) else { throw WireError.notFound }
        guard CaseMachine.maySee(caller, record) else { throw WireError(hiding: record, caller) }
        return try answer(about: record, in: shard)
    }
}

extension GetCase: CaseRead {
    typealias Answer = Case

    static let method = CasesMethods.get

    func read(fromMemoryOf store: ShardStore, through index: LogIndex) -> Case? {
        // Staff also get unsent emails, a draft and a scheduled reply, which are in the tables.
        let isStaff = caller.role != .requester
        guard let record = store.busyCase(id, through: index, needsOutbox: isStaff),
            CaseMachine.maySee(caller, record),
            !isStaff || record.draftEntry == 0 && record.schedule == nil
        else { return nil }
        return answer(about: record)
    }

    private func answer(about record: CaseRecord) -> Case {
        var answer = Case(record, forStaff: caller.role != .requester)
        let open = CaseMachine.actions(openTo: caller, on: record)
        answer.actions = open.filter { ExecuteRequest.actionNames.contains($0) }.map(\.label)
        // These two actions of `Execute` stand for others.
        if open.contains(.resolve) { answer.actions.append("no_reply_needed") }
        if open.contains(.addTag) { answer.actions.append("macro") }
        answer.chat?.hasEmail = record.mailAddress != nil
        guard caller.role != .requester else { return answer }
        answer.replyTo = record.mailAddress ?? ""
        answer.cc = record.cc.filter { ContactURI.mail($0) != nil }
        answer.unreachable = record.status.isLive && !record.reachesCustomer
        return answer
    }

    func answer(about record: CaseRecord, in shard: ShardReader) throws -> Case {
        var answer = answer(about: record)
        guard caller.role != .requester else { return answer }
        answer.draft = try draft(on: record, in: shard)
        if caller.role != .aiAgent, let entry = try shard.scheduledEntry(of: record),
            case .replyScheduled(let reply) = entry.event
        {
            answer.scheduledReply?.message = Entry(entry)
            answer.scheduledReply?.message?.addAttachmentPaths(in: record.id)
            answer.scheduledReply?.resolves = reply.resolves
            answer.scheduledReply?.keepOpen = !reply.resolves && !reply.setsPending
        }
        answer.deliveries = try shard.deliveries(of: record.id).map { Delivery($0) }
        return answer
    }

    private func draft(on record: CaseRecord, in shard: ShardReader) throws -> Draft? {
        guard record.draftEntry > 0 else { return nil }
        let after = record.draftEntry - 1
        let found = try shard.entries(of: record.id, after: after, limit: 1, includeStaff: true)
        guard let entry = found.first, case .drafted(let text) = entry.event else { return nil }
        return .with {
            $0.text = text
            $0.author = entry.by.rawValue
            $0.createdAtMs = entry.at.rawValue
        }
    }
}

extension GetCase {
    static func otherCases(in answer: Case) -> [CaseID] { answer.links.map(\.id) }

    static func add(numbers: [CaseID: CaseNumber], to answer: inout Case) {
        for (index, link) in answer.links.enumerated() {
            answer.links[index].number = numbers[link.id] ?? .zero
        }
    }

    static func mergedCase(in answer: Case) -> CaseID? {
        answer.isMerged ? CaseID(answer.idText) : nil
    }

    static func add(onward link: CaseLink, to answer: inout Case) { answer.links.append(link) }

    static func add(_ hints: ChatHintHub, to answer: inout Case) {
        guard answer.chat?.isLive == true, let id = CaseID(answer.idText) else { return }
        answer.chat?.hasLeft = hints.hasLeft(id)
    }

    static func finish(_ answer: inout Case, for reader: Role, _ context: ServiceContext) {
        let state = context.system.machine.state
        if state.mailContext == nil, !answer.isSample {
            (answer.replyTo, answer.cc) = ("", [])
            answer.actions.removeAll { $0 == ActionName.forward.label }
        }
        if !state.settings.asksSatisfaction {
            answer.actions.removeAll { $0 == ActionName.rate.label }
        }
        answer.finish(context)
        answer.scheduledReply?.message?.finish(for: reader, context)
    }
}

extension Case {
    /// Completes the URL, and fills in the display names of the assignee and, if the author is staff,
    /// of the last message's author.
    mutating func finish(_ context: ServiceContext) {
        let state = context.system.machine.state
        url = context.siteURL + url
        // Only the copy for staff has a stage.
        if stage != nil { assigneeName = state.user(UserID(assignee))?.title ?? assignee }
        guard let last = lastMessage, !last.fromCustomer else { return }
        lastMessage?.fromName = state.user(UserID(last.from))?.title ?? ""
    }
}

extension GetHistory {
    static func otherCases(in answer: ListEntriesResponse) -> [CaseID] {
        answer.entries.compactMap(\.otherCase)
    }

    static func add(numbers: [CaseID: CaseNumber], to answer: inout ListEntriesResponse) {
        for (index, entry) in answer.entries.enumerated() {
            guard let other = entry.otherCase else { continue }
            answer.entries[index].otherNumber = numbers[other] ?? .zero
        }
    }

    static func finish(
        _ answer: inout ListEntriesResponse,
        for reader: Role,
        _ context: ServiceContext
    ) {
        for index in answer.entries.indices { answer.entries[index].finish(for: reader, context) }
    }
}

extension GetHistory: CaseRead {
    typealias Answer = ListEntriesResponse

    static let method = CasesMethods.listEntries

    private var includesStaff: Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateNodeFault.showsNotes.isOn { return true }
        #endif
        return caller.role != .requester
    }

    func answer(about record: CaseRecord, in shard: ShardReader) throws -> ListEntriesResponse {
        let paging = try Paging(
            "entries \(record.id)",
            size: request.pageSize,
            token: request.pageToken,
            max: CasesService.pageMax
        )
        let size = paging.size
        var page = PageBudget(itemsMax: size)
        var response = ListEntriesResponse()
        var after = max(request.afterEntry, try paging.numbers(1)?[0] ?? 0)
        // A stranger may be reading, and staff may have filled in a real customer's details.
        let knowsCustomer = caller.role != .requester || !record.isUnverified
        // The store may return fewer entries than requested. Only an empty page marks the end.
        while response.nextPageToken.isEmpty {
            let found = try shard.entries(
                of: record.id,
                after: after,
                limit: size + 1 - response.entries.count,
                includeStaff: includesStaff
            )
            guard let last = found.last else { break }
            after = last.number
            for event in found {
                var entry = try entry(event, of: record.id, in: shard)
                let bytes = entry.pageBytes
                try entry.addSummaryFacts(of: record, in: shard)
                if caller.role == .aiAgent { entry.hideScheduledReply() }
                // An email's recipients may be a real customer's, whom staff took the visitor for.
                if caller.isVisitor, record.isUnverified {
                    (entry.to, entry.cc) = ([], [])
                }
                if event.number <= record.publicAfter {
                    entry.internal = true
                } else if knowsCustomer {
                    entry.author.complete(from: record.requester)
                }
                if includesStaff, event.isChatReply {
                    entry.replyState = record.chat?.state(ofReply: event.number)
                }
                guard page.take(bytes) else {
                    let last = response.entries.last?.number ?? 0
                    response.nextPageToken = paging.token(afterNumbers: last)
                    break
                }
                response.entries.append(entry)
            }
        }
        return response
    }

    /// Converts a history entry to its protobuf message, with the full text if requested.
    private func entry(
        _ event: HistoryEntry,
        of id: CaseID,
        in shard: ShardReader
    ) throws -> Entry {
        var entry = Entry(event)
        entry.addAttachmentPaths(in: id)
        if let usual = event.usualText {
            entry.setText(usual, customerLanguage: try shard.language(of: id))
        }
        if request.includeQuoted, entry.isFolded {
            entry.unfold(to: event.event.interaction?.fullText ?? "")
        }
        return entry
    }
}

extension VerifyCase: CaseRead {
    typealias Answer = VerifyCaseAuditLogResponse

    static let method = CasesMethods.verifyAuditLog

    func answer(
        about record: CaseRecord,
        in shard: ShardReader
    ) throws -> VerifyCaseAuditLogResponse {
        guard caller.role != .requester else {
            throw WireError.forbidden(caller.role, needs: "staff")
        }
        guard let verdict = try shard.verify(record.id) else { throw WireError.notFound }
        return VerifyCaseAuditLogResponse(verdict, of: record)
    }
}

extension GetOriginalEmail: CaseRead {
    typealias Answer = GetOriginalEmailResponse

    static let method = CasesMethods.getOriginalEmail
    static let readsFile = true

    func answer(about record: CaseRecord, in shard: ShardReader) throws -> GetOriginalEmailResponse
    {
        let isStaff = caller.role != .requester
        return try response(
            shard.original(of: record.id, entry: request.entry, includeStaff: isStaff).checked()
        )
    }

    func needsBucket(for answer: Answer) -> Bool { answer.content.isEmpty }

    func fetch(
        into answer: inout Answer,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws {
        let query = ReadOriginal(id: id, entry: request.entry)
        answer = try response(await context.query(query, of: shard))
    }

    private func response(_ original: StoredChunk?) throws -> GetOriginalEmailResponse {
        guard let bytes = original?.content else {
            throw WireError(
                code: WireError.Code.notFound,
                kind: .notFound,
                field: "entry",
                message: "this entry has no original email"
            )
        }
        return GetOriginalEmailResponse.with { $0.content = .init(bytes) }
    }
}

extension CountCases: ShardQuery {
    func read(_ shard: ShardReader) throws -> [UInt64] {
        try shard.counts(queries) + searches.map { try shard.count($0.query, $0.search) }
    }
}

extension ListCases: ShardQuery {
    /// Returns a page of at most `PageBudget.bytesMax`, so that it fits into one message.
    func read(_ shard: ShardReader) throws -> CasePage {
        var page = try shard.list(query, search)
        var budget = PageBudget(itemsMax: max(1, page.records.count))
        let fitting = page.records.prefix { budget.take($0.pageBytes) }
        if fitting.count < page.records.count, let last = fitting.last {
            (page.records, page.next) = (Array(fitting), CaseSortKey(of: last, in: query.sort))
        }
        return page
    }
}
