import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Customers/Export`. It reads through the handlers of `Get`, `ListEntries` and
/// `GetAttachment`, so a case is the same here as there.
///
/// The walk takes the cases by ID. It reads each one's entries twice: first for themselves, and then
/// for their attachments. A file can therefore be written from the pages as they come.
struct ExportService: Sendable {
    private static let casesDefault = 20
    private static let casesMax = 50
    /// The most reads of entries and attachments for one page, which bounds its time.
    private static let readsMax = 200

    /// The next thing to export.
    private struct Cursor {
        var id: UInt64 = 0
        /// The number of the last entry that this pass over the case is done with.
        var entry: UInt64 = 0
        /// The attachment's position in the next entry, from 1. It is 0 in the first pass.
        var attachment: UInt64 = 0
        var chunk: UInt64 = 0
    }

    private struct Walk {
        var cursor: Cursor
        var budget = PageBudget(itemsMax: .max)
        var reads = 0
    }

    private typealias Reply = MessageReply<CustomerExport>

    let cases: CasesService

    private var context: ServiceContext { cases.context }

    func register(in router: inout RPCRouter) {
        context.serveInParts(&router, CustomersMethods.export) { try await page($0, by: $1, $2) }
    }

    private func page(
        _ request: ExportCustomerRequest,
        by actor: Actor,
        _ reply: Reply
    ) async throws -> CustomerExport {
        guard actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        let paging = try Paging(
            "export",
            size: request.pageSize,
            token: request.pageToken,
            default: Self.casesDefault,
            max: Self.casesMax
        )
        var walk = Walk(cursor: Cursor())
        if let n = try paging.numbers(4) {
            guard n[2] <= UInt32.max, n[3] <= UInt32.max else { throw Paging.badToken }
            walk.cursor = Cursor(id: n[0], entry: n[1], attachment: n[2], chunk: n[3])
        }
        var query = CaseQuery(scope: actor)
        (query.statuses, query.sort, query.limit) = (CaseStatus.allCases, .created, paging.size)
        let identity = try await context.identity(named: request.customer, "customer", by: actor)
        var first = GetCustomerRequest()
        first.withDeleted = true
        let found = try await CustomerService(context: context).page(of: identity, first, by: actor)
        guard found.caseCount > 0 || found.customer.version > 0 else {
            throw WireError.noCustomer()
        }
        if walk.cursor.id > 0 { query.after = CaseSortKey([Int64(walk.cursor.id) - 1]) }
        let known = try await context.customer(of: identity, cases: query)
        try known.requirePerson("customer")
        let listed = ListService.merge(known.pages, query.sort, limit: query.limit)

        var export = CustomerExport()
        (export.customer, export.caseCount) = (found.customer, found.caseCount)
        var isFull = false
        for record in listed.records where !isFull {
            let id = UInt64(record.id.rawValue)
            if id != walk.cursor.id { walk.cursor = Cursor(id: id) }
            // The first case is not charged, so that each page gets further than the one before.
            isFull = !export.cases.isEmpty && !walk.budget.take(record.pageBytes)
            guard !isFull else { break }
            var exported = ExportedCase()
            let get = GetRequest.with { $0.caseIDText = record.id.description }
            exported.case = try await reply.part(cases.handler(GetCase.self), get)
            exported.case.scheduledReply?.message = nil
            isFull = try await !fill(&exported, of: record.id, &walk, reply)
            export.cases.append(exported)
            if !isFull { walk.cursor = Cursor(id: id + 1) }
        }
        guard isFull || listed.next != nil else { return export }
        let next = walk.cursor
        export.nextPageToken = paging.token(
            afterNumbers: next.id,
            next.entry,
            next.attachment,
            next.chunk
        )
        return export
    }

    /// Adds a case's entries and attachments from the cursor on. Returns false if the page is full
    /// before their end.
    private func fill(
        _ exported: inout ExportedCase,
        of id: CaseID,
        _ walk: inout Walk,
        _ reply: Reply
    ) async throws -> Bool {
        while walk.reads < Self.readsMax {
            var request = ListEntriesRequest()
            (request.caseIDText, request.afterEntry) = (id.description, walk.cursor.entry)
            let isFirstPass = walk.cursor.attachment == 0
            request.includeQuoted = isFirstPass
            let history = try await reply.part(cases.handler(GetHistory.self), request)
            walk.reads += 1
            for entry in history.entries {
                if entry.kind != .scheduledReply, isFirstPass {
                    guard walk.budget.take(entry.pageBytes) else { return false }
                    // The file is for the customer, who has no need of an agent's own address.
                    var shown = entry
                    if shown.author.type == .agent { shown.author.email = "" }
                    exported.entries.append(shown)
                } else if entry.kind != .scheduledReply {
                    guard try await addFiles(of: entry, in: id, to: &exported, &walk, reply) else {
                        return false
                    }
                }
                walk.cursor.entry = entry.number
            }
            guard history.nextPageToken.isEmpty else { continue }
            guard isFirstPass else { return true }
            (walk.cursor.entry, walk.cursor.attachment) = (0, 1)
        }
        return false
    }

    /// Adds the contents of an entry's attachments from the cursor on. Returns false if the page is
    /// full before their end.
    private func addFiles(
        of entry: Entry,
        in id: CaseID,
        to exported: inout ExportedCase,
        _ walk: inout Walk,
        _ reply: Reply
    ) async throws -> Bool {
        for file in entry.attachments.dropFirst(Int(walk.cursor.attachment) - 1) {
            while !file.isRedacted, walk.cursor.chunk < file.chunkCount {
                guard walk.reads < Self.readsMax else { return false }
                walk.reads += 1
                var request = GetAttachmentRequest()
                (request.caseIDText, request.entry) = (id.description, entry.number)
                request.attachment = UInt32(clamping: walk.cursor.attachment)
                request.chunk = UInt32(clamping: walk.cursor.chunk)
                var part = ExportedAttachment()
                do {
                    part.content = try await reply.part(cases.handler(GetAttachment.self), request)
                        .content
                } catch let status as RPCStatus where [.notFound, .dataLoss].contains(status.code) {
                    // The cluster has only the name, as of a file that was too large to keep, or is lost.
                    guard walk.cursor.chunk == 0 else { throw status }
                    break
                }
                guard walk.budget.take(part.content.count + file.fileName.utf8.count + 32) else {
                    return false
                }
                (part.entry, part.attachment) = (entry.number, request.attachment)
                part.fileName = file.fileName
                part.offset = walk.cursor.chunk * UInt64(CaseLimits.chunkBytes)
                exported.attachments.append(part)
                walk.cursor.chunk += 1
            }
            (walk.cursor.attachment, walk.cursor.chunk) = (walk.cursor.attachment + 1, 0)
        }
        (walk.cursor.attachment, walk.cursor.chunk) = (1, 0)
        return true
    }
}
