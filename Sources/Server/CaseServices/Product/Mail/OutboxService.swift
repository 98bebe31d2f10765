import CaseAPI
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements `casecluster.v1.Cases/ListOutbox` and `RetryOutbox`, which list and retry undelivered email
/// to customers.
struct OutboxService: Sendable {
    /// The maximum number of emails that one command retries.
    static let retriesMax = UInt32(StoreLimits.sweepPageMax)

    let cases: CasesService

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.listOutbox, calling: mails)
        router.unary(CasesMethods.retryOutbox, calling: retry)
        EmailPreviews(cases: cases).register(in: &router)
    }

    private func require(_ actor: Actor) throws(WireError) {
        guard actor.role == .supervisor || cases.context.isAdmin(actor) else {
            throw .forbidden(actor.role, needs: "a supervisor or an admin")
        }
    }

    @Sendable
    private func mails(_ request: ListOutboxRequest, _ reply: MessageReply<ListOutboxResponse>) {
        cases.context.answering(reply) { actor throws(WireError) in
            try require(actor)
            let paging = try Paging("outbox", size: request.pageSize, token: request.pageToken)
            let query = ListOutbox(limit: paging.size + 1, after: try paging.numbers(4) ?? [])
            cases.context.queryAll(query, for: reply.context) { result in
                reply.answer(result) { shards in
                    let mails = shards.flatMap(\.emails).sorted { $0.sortKey < $1.sortKey }
                    var response = ListOutboxResponse()
                    response.emails = Array(mails.prefix(paging.size))
                    response.count = shards.reduce(0) { $0 + $1.count }
                    if mails.count > paging.size {
                        let (since, id, entry, copy) = mails[paging.size - 1].sortKey
                        response.nextPageToken = paging.token(afterNumbers: since, id, entry, copy)
                    }
                    return response
                }
            }
        }
    }

    @Sendable
    private func retry(_ request: RetryOutboxRequest, _ reply: MessageReply<RetryOutboxResponse>) {
        cases.context.answering(reply) { actor throws(WireError) in
            try require(actor)
            var (id, shards): (CaseID?, _) = (nil, cases.context.shards[...])
            if !request.caseIDText.isEmpty {
                let (found, shard) = try cases.locate(request.caseIDText)
                (id, shards) = (found, [shard])
            }
            retry(id, in: shards, count: 0, reply)
        }
    }

    /// Retries waiting emails in batches, one shard after another. Running in parallel would not
    /// help, because the email relay is the bottleneck.
    private func retry(
        _ id: CaseID?,
        in shards: ArraySlice<GroupRoute<ShardMachine>>,
        count: UInt64,
        _ reply: MessageReply<RetryOutboxResponse>
    ) {
        guard let shard = shards.first else { return reply.complete(.with { $0.count = count }) }
        let command = ShardRequest.retryDeliveries(of: id, limit: Self.retriesMax)
        cases.context.propose(command, to: shard) { result in
            switch result.flatMap(\.refusalAsError) {
            case .success(let batch):
                let rest = batch.hasMore ? shards : shards.dropFirst()
                retry(id, in: rest, count: count + UInt64(batch.count), reply)
            case .failure(let error): reply.fail(RPCStatus(error))
            }
        }
    }
}

extension ListOutbox: ShardQuery {
    typealias Answer = ListOutboxResponse

    func read(_ shard: ShardReader) throws -> ListOutboxResponse {
        let (mails, count) = try shard.waitingDeliveries(after: after, limit: limit)
        return .with {
            $0.emails = mails.map { Delivery($0) }
            $0.count = UInt64(count)
        }
    }
}

extension Delivery {
    fileprivate var sortKey: (UInt64, UInt64, UInt64, UInt64) {
        (UInt64(clamping: sinceMs), CaseID(caseIDText)?.rawValue ?? 0, entry, UInt64(recipient))
    }

    init(_ delivery: OutboxRow) {
        self.init()
        caseIDText = delivery.caseID.description
        entry = delivery.entry
        recipient = delivery.copy
        sinceMs = delivery.since.rawValue
        attempts = delivery.tries
        nextAtMs = delivery.nextAt.rawValue
        error = delivery.problem
    }
}
