import CaseAPI
import CaseJSON
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Replaces the case numbers in a request with IDs, so that handlers know only IDs.
///
/// A number can be guessed, so one whose case the caller may not read fails exactly as an unknown
/// one does. An ID may get a more helpful refusal, such as the name of the case's team.
/// The other case of a link is looked up here too, because no shard's rule can read it.
struct CaseNumberResolver: RequestResolver {
    let context: ServiceContext

    func hasAliases(in request: inout some CallMessage) -> Bool {
        // A bulk call looks up its own numbers, so that an unknown one fails only its case.
        guard !(request is BulkRequest) else { return false }
        var found = !Self.links(in: request).isEmpty
        request.visitCaseIDs { found = found || CaseNumber($0) != nil }
        return found
    }

    func resolving<Request: CallMessage>(
        _ request: Request,
        for call: RPCContext
    ) async throws -> Request {
        var request = request
        var numbers: Set<CaseNumber> = []
        request.visitCaseIDs { if let number = CaseNumber($0) { numbers.insert(number) } }
        var ids: [CaseNumber: CaseID] = [:]
        do {
            let actor = try await context.authenticated(call, asAdmin: false)
            try await checkLinks(in: request, for: actor)
            for number in numbers.sorted() {
                guard let record = try await context.record(numbered: number, for: actor) else {
                    throw Self.notFound(number, in: request.encodedBytes, of: call)
                }
                ids[number] = record.id
            }
        } catch let error as WireError {
            throw RPCStatus(error)
        }
        request.visitCaseIDs { text in
            if let number = CaseNumber(text), let id = ids[number] { text = id.description }
        }
        return request
    }

    /// The error names the field that has the number, such as `merge.into`.
    private static func notFound(
        _ number: CaseNumber,
        in request: [UInt8],
        of call: RPCContext
    ) -> WireError {
        let type = APISchema.shared.methods[call.path]?.request
        let field = type?.path(toCase: { CaseNumber($0) == number }, in: request[...])
        return WireError(
            code: WireError.Code.notFound,
            kind: .notFound,
            field: field ?? WireError.notFound.detail.field,
            message: WireError.notFound.message
        )
    }
}

extension CaseNumberResolver {
    /// The links that a request adds, with the names of their fields.
    private static func links(in request: some CallMessage) -> [(field: String, link: CaseLink)] {
        if let create = request as? CreateRequest {
            return create.links.enumerated().map { ("links[\($0.offset)].id", $0.element) }
        }
        guard case .link(let link)? = (request as? ExecuteRequest)?.action else { return [] }
        return [("link.id", link)]
    }

    /// Refuses a link to a case that the caller may not read, because a link shows its number.
    private func checkLinks(in request: some CallMessage, for actor: Actor) async throws {
        for (field, link) in Self.links(in: request) where link.kind != nil {
            let record: CaseRecord?
            if let number = CaseNumber(link.idText) {
                record = try await context.record(numbered: number, for: actor)
            } else if let id = CaseID(link.idText) {
                record = try await context.caseRecord(id)
            } else {
                continue
            }
            if let record, CaseMachine.maySee(actor, record) { continue }
            throw WireError.invalid(field, "there is no such case")
        }
    }
}

extension ServiceContext {
    /// Returns the case with this number. Nil if there is none, or if `actor` may not read it.
    func record(numbered number: CaseNumber, for actor: Actor) async throws -> CaseRecord? {
        let shard = shards[Int(number.shard(of: shards.count).rawValue)]
        return try await query(ReadNumbered(caller: actor, number: number), of: shard)
    }

    /// Returns the numbers of cases. It leaves out those whose shard does not answer, because the
    /// case that links to them must stay readable.
    func numbers(of ids: [CaseID]) async -> [CaseID: CaseNumber] {
        await withTaskGroup(of: [(CaseID, CaseNumber)].self) { group in
            for ids in Dictionary(grouping: Set(ids), by: \.shard).values {
                guard let shard = shard(of: ids[0]) else { continue }
                group.addTask { [self] in
                    // A number never changes, so any replica that has the case knows it.
                    var found = await numbers(of: ids, in: shard, .stale(milliseconds: 0))
                    if found.contains(.zero) {
                        found = await numbers(of: ids, in: shard, .linearizable)
                    }
                    return Array(zip(ids, found))
                }
            }
            var all: [CaseID: CaseNumber] = [:]
            for await part in group {
                for (id, number) in part { all[id] = number }
            }
            return all
        }
    }

    private func numbers(
        of ids: [CaseID],
        in shard: GroupRoute<ShardMachine>,
        _ consistency: ReadConsistency
    ) async -> [CaseNumber] {
        await withCheckedContinuation { waiter in
            query(ReadNumbers(ids: ids), of: shard, consistency) { result in
                switch result {
                case .success(let numbers): waiter.resume(returning: numbers)
                case .failure: waiter.resume(returning: [])
                }
            }
        }
    }
}

extension ReadNumbered: ShardQuery {
    func read(_ shard: ShardReader) throws -> CaseRecord? {
        guard let record = try shard.record(numbered: number) else { return nil }
        return CaseMachine.maySee(caller, record) ? record : nil
    }
}

extension ReadNumbers: ShardQuery {
    func read(_ shard: ShardReader) throws -> [CaseNumber] {
        try ids.map { try shard.number(of: $0) ?? .zero }
    }
}

extension Entry {
    /// The other case, if the entry links, merges or separates two cases.
    var otherCase: CaseID? {
        guard kind == .field, LinkKind(label: field) != nil else { return nil }
        return CaseID(newValue.isEmpty ? oldValue : newValue)
    }
}
