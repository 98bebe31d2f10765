import CaseAPI
import Primitives

/// Cases: commands and reads.
extension CaseClient {
    /// Creates a case. A customer needs to set only `new.message`. Staff must also name the
    /// requester.
    ///
    /// Generates an idempotency key unless `options` or `new` has one.
    @discardableResult
    public func create(
        _ new: CreateRequest,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Receipt {
        try await command(CasesMethods.create, new, options)
    }

    /// Performs one action on a case.
    ///
    /// - Parameters:
    ///   - action: the action to perform.
    ///   - caseID: the 13-character case ID. It is validated before anything is sent.
    ///   - version: the case version that the caller last read; nil skips the check.
    ///   - options: key, deadline and token of this call.
    /// - Returns: the case's version, status and owner after the action.
    /// - Throws: `stale-version` with `currentVersion` if another caller changed the case first.
    @discardableResult
    public func execute(
        _ action: CaseOperation,
        on caseID: String,
        expecting version: UInt64? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Receipt {
        var request = action.wire
        request.caseID = try Self.checked(caseID)
        request.expectedVersion = version
        return try await command(CasesMethods.execute, request, options)
    }

    /// Moves an agent's active cases to a colleague or back to their queues, for example when the
    /// agent is ill. The agent is first set to away, so that they get no new cases. For
    /// supervisors.
    ///
    /// A case that changes concurrently is skipped. After a failure, call this again to move the
    /// remaining cases.
    /// - Parameters:
    ///   - agent: the current owner.
    ///   - colleague: the new owner, whose case limit is ignored; nil returns the cases to their
    ///     queues.
    ///   - reason: recorded in each case's history.
    ///   - options: deadline and token of each call.
    ///   - moved: called after each case.
    /// - Throws: as soon as a call fails. Completed moves are not rolled back.
    public func relieve(
        _ agent: String,
        to colleague: String? = nil,
        reason: String = "",
        options: CaseCallOptions = CaseCallOptions(),
        moved: (Receipt) -> Void
    ) async throws(CaseClientError) {
        // Clear the idempotency key, so that each command below generates its own.
        var options = options
        options.idempotencyKey = nil
        if try await principal(named: agent, options: options)?.takesCases == true {
            try await setPresence(.away, of: agent, options: options)
        }
        var query = ListRequest.with {
            $0.owner = agent
            $0.statuses = [.assigned, .open, .parked, .pending]
            $0.order = .created
        }
        repeat {
            let page = try await list(query, options: options)
            for record in page.cases {
                let action =
                    colleague.map { CaseOperation.reassign(to: $0, reason: reason) }
                    ?? .transfer(toQueue: record.queue, reason: reason)
                do {
                    let version = record.version
                    moved(
                        try await execute(
                            action,
                            on: record.id,
                            expecting: version,
                            options: options
                        )
                    )
                } catch {
                    guard error.kind == "stale-version" || error.kind == "wrong-status" else {
                        throw error
                    }
                }
            }
            query.pageToken = page.nextPageToken
        } while !query.pageToken.isEmpty
    }

    /// Returns one case, using a linearizable read.
    public func get(
        _ caseID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Case {
        var request = GetRequest()
        request.caseID = try Self.checked(caseID)
        return try await read(CasesMethods.get, request, options)
    }

    /// Reads one page of a list. See `cases(_:)` for all pages.
    public func list(
        _ query: ListRequest = ListRequest(),
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> ListResponse {
        try await read(CasesMethods.list, query, options)
    }

    /// Reports that the caller is viewing a case. Returns the other staff who viewed it in the last
    /// minute.
    public func look(
        at caseID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [String] {
        let request = GetRequest.with { $0.caseID = caseID }
        return try await read(CasesMethods.look, request, options).names
    }

    /// Returns case statistics for the last `days` days, including today, grouped by `parts`.
    public func figures(
        days: UInt32 = 1,
        by parts: [StatisticsDimension] = [],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Statistics] {
        let request = FiguresRequest.with {
            $0.days = days
            $0.by = parts
        }
        return try await read(CasesMethods.figures, request, options).rows
    }

    /// Counts the cases that match each of 1 to 50 filters. The counts are in the order of the
    /// filters.
    public func count(
        _ lists: [ListRequest],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [UInt64] {
        let request = CountRequest.with { $0.lists = lists }
        return try await read(CasesMethods.count, request, options).counts
    }

    /// Returns the oldest undelivered mails to customers, and the total number of undelivered
    /// mails. For supervisors and admins.
    public func mails(
        limit: UInt32 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> (waiting: [PendingDelivery], count: UInt64) {
        let request = MailsRequest.with { $0.limit = limit }
        let page = try await read(CasesMethods.mails, request, options)
        return (page.mails, page.count)
    }

    /// Returns the incoming mails that the cluster rejected, newest first. For supervisors and
    /// admins.
    public func refusedMails(
        limit: UInt32 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [RefusedMail] {
        try await read(IntakeMethods.refused, .with { $0.limit = limit }, options).mails
    }

    /// Immediately retries the failed mails of one case, or of all cases. Returns the number of
    /// mails.
    @discardableResult
    public func retryMails(
        of caseID: String? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        var request = RetryMailsRequest()
        if let caseID { request.caseID = try Self.checked(caseID) }
        return try await read(CasesMethods.retryMails, request, options).count
    }

    /// Reads one page of history entries after `number`. See `entries(of:)` for all pages. Quoted
    /// text in mails is collapsed unless `wholeTexts` is true.
    public func history(
        _ caseID: String,
        after number: UInt64 = 0,
        pageSize: UInt32 = 0,
        wholeTexts: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> HistoryResponse {
        var request = HistoryRequest()
        request.caseID = try Self.checked(caseID)
        request.afterNumber = number
        request.pageSize = pageSize
        request.wholeTexts = wholeTexts
        return try await read(CasesMethods.history, request, options)
    }

    /// Asks the cluster to verify a case's audit chain.
    public func verify(
        _ caseID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> VerifyResponse {
        var request = VerifyRequest()
        request.caseID = try Self.checked(caseID)
        return try await read(CasesMethods.verify, request, options)
    }

    /// The raw message that came with entry `number`: at most 4 MiB.
    public func raw(
        _ caseID: String,
        entry number: UInt64,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [UInt8] {
        var request = GetRawRequest()
        request.caseID = try Self.checked(caseID)
        request.number = number
        let reply = try await read(CasesMethods.getRaw, request, options)
        return Array(reply.raw)
    }

    /// The canonical form of an id, or a typed error that says what is wrong with it.
    static func checked(_ caseID: String) throws(CaseClientError) -> String {
        do {
            return try CaseID(parsing: caseID).description
        } catch {
            throw CaseClientError(
                code: .invalidArgument,
                kind: "invalid-request",
                field: "case_id",
                message: "'\(caseID.prefix(40))' is not a case id: \(error)"
            )
        }
    }
}
