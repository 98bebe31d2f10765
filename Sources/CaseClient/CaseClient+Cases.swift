import CaseProtocol
import ClusterPrimitives

/// Cases: commands and reads.
extension CaseClient {
    /// Makes a case. Only `message` must be set; staff also name the requester.
    ///
    /// Sets the idempotency key unless the options or the message bring one.
    @discardableResult
    public func create(
        _ new: CaseDraft,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CommandReceipt {
        try await command(CasesMethods.create, new, options)
    }

    /// Does one action on a case.
    ///
    /// - Parameters:
    ///   - action: what to do.
    ///   - caseID: 13 characters, as people read it out; checked before anything is sent.
    ///   - version: the version that the decision was made on; nil for whatever it is now.
    ///   - options: key, deadline and token of this call.
    /// - Returns: the case's version, status and owner after it.
    /// - Throws: `stale-version` with `currentVersion` when somebody was faster.
    @discardableResult
    public func execute(
        _ action: CaseOperation,
        on caseID: String,
        expecting version: UInt64? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CommandReceipt {
        var request = action.wire
        request.caseID = try Self.checked(caseID)
        if let version { request.expectedVersion = version }
        return try await command(CasesMethods.execute, request, options)
    }

    /// Gives what somebody has in hand to a colleague, or back to its queues: they are ill, or had to leave. For supervisors.
    /// Their switch is turned off first, so that they get no new cases.
    ///
    /// A case that changes hands meanwhile is left alone. Done again after a failure, it goes on with the rest.
    /// - Parameters:
    ///   - agent: who has it.
    ///   - colleague: who gets it, also beyond their maximum; nil for the queues.
    ///   - reason: stands in each case's history.
    ///   - options: deadline and token of each call.
    ///   - moved: called after each case.
    /// - Throws: what ended it; what was moved until then stays where it is.
    public func relieve(
        _ agent: String,
        to colleague: String? = nil,
        reason: String = "",
        options: CaseCallOptions = CaseCallOptions(),
        moved: (CommandReceipt) -> Void
    ) async throws(CaseClientError) {
        // Each command needs a key of its own.
        var options = options
        options.idempotencyKey = nil
        if try await principal(named: agent, options: options)?.takesCases == true {
            try await setPresence(.away, of: agent, options: options)
        }
        var query = CaseFilter.with {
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

    /// Reads one case; linearizable.
    public func get(
        _ caseID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CaseDetails {
        var request = PBGetRequest()
        request.caseID = try Self.checked(caseID)
        return try await read(CasesMethods.get, request, options)
    }

    /// Reads one page of a list. See `cases(_:)` for all pages.
    public func list(
        _ query: CaseFilter = CaseFilter(),
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CaseListPage {
        try await read(CasesMethods.list, query, options)
    }

    /// Says that the caller looks at a case. Returns who else of staff has in the last minute.
    public func look(
        at caseID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [String] {
        let request = PBGetRequest.with { $0.caseID = caseID }
        return try await read(CasesMethods.look, request, options).names
    }

    /// What was counted of cases in the last days, today included, parted as asked for.
    public func figures(
        days: UInt32 = 1,
        by parts: [FigurePart] = [],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Figures] {
        let request = PBFiguresRequest.with {
            $0.days = days
            $0.by = parts
        }
        return try await read(CasesMethods.figures, request, options).rows
    }

    /// Counts what each of some lists would have: 1 to 50 of them, in their order.
    public func count(
        _ lists: [CaseFilter],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [UInt64] {
        let request = PBCountRequest.with { $0.lists = lists }
        return try await read(CasesMethods.count, request, options).counts
    }

    /// The mails to customers that wait longest, and how many wait in all. For supervisors and admins.
    public func mails(
        limit: UInt32 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> (waiting: [PendingDelivery], count: UInt64) {
        let request = PBMailsRequest.with { $0.limit = limit }
        let page = try await read(CasesMethods.mails, request, options)
        return (page.mails, page.count)
    }

    /// The mails that became no case, the latest first. For supervisors and admins.
    public func refusedMails(
        limit: UInt32 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [RefusedContact] {
        try await read(IntakeMethods.refused, .with { $0.limit = limit }, options).mails
    }

    /// Has mails tried at once whose last try failed: those of one case, or all. Returns how many.
    @discardableResult
    public func retryMails(
        of caseID: String? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        var request = PBRetryMailsRequest()
        if let caseID { request.caseID = try Self.checked(caseID) }
        return try await read(CasesMethods.retryMails, request, options).count
    }

    /// Reads one page of a history: entries above `number`. See `entries(of:)` for all pages. `wholeTexts` gives mail
    /// with what it quotes, which is folded otherwise.
    public func history(
        _ caseID: String,
        after number: UInt64 = 0,
        pageSize: UInt32 = 0,
        wholeTexts: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CaseHistoryPage {
        var request = PBHistoryRequest()
        request.caseID = try Self.checked(caseID)
        request.afterNumber = number
        request.pageSize = pageSize
        request.wholeTexts = wholeTexts
        return try await read(CasesMethods.history, request, options)
    }

    /// Has the cluster recompute a case's audit chain.
    public func verify(
        _ caseID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CaseVerification {
        var request = PBVerifyRequest()
        request.caseID = try Self.checked(caseID)
        return try await read(CasesMethods.verify, request, options)
    }

    /// The raw message that came with entry `number`: at most 4 MiB.
    public func raw(
        _ caseID: String,
        entry number: UInt64,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [UInt8] {
        var request = PBGetRawRequest()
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
