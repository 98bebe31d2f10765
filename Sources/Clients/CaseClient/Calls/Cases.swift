import CaseAPI
import Primitives

// The calls that are more than one request and its response. Generated/Calls.swift has the others.
extension CaseClient.Cases {
    /// Performs one action on a case.
    ///
    /// - Parameters:
    ///   - action: the action to perform.
    ///   - caseID: the case.
    ///   - version: the case version that the caller last read; nil skips the check.
    ///   - options: key, deadline and token of this call.
    /// - Returns: the case's version, status and owner after the action.
    /// - Throws: `staleVersion` with `currentVersion` if another caller changed the case first.
    @discardableResult
    public func execute(
        _ action: CaseOperation,
        on caseID: CaseID,
        expecting version: UInt64? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Receipt {
        var request = action.wire
        request.caseID = caseID
        request.expectedVersion = version
        return try await client.command(CasesMethods.execute, request, options)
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
        if try await Principal.named(agent, on: client, options: options)?.takesCases == true {
            try await client.directory.setPresence(.away, of: agent, options: options)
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
                    guard error.kind == .staleVersion || error.kind == .wrongStatus else {
                        throw error
                    }
                }
            }
            query.pageToken = page.nextPageToken
        } while !query.pageToken.isEmpty
    }

    /// Uploads a file and returns a token, which is valid for a day. Pass the token to
    /// `CaseOperation.attaching` or put it in `CreateRequest.files`.
    ///
    /// If the case does not exist yet, omit `caseID`. Instead, set the idempotency key in `options`
    /// to the key that you will use for `create`.
    public func upload(
        _ content: some Collection<UInt8>,
        named name: String,
        for caseID: CaseID? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> String {
        let request = UploadRequest.with {
            ($0.caseID, $0.createKey) = (caseID, options.idempotencyKey ?? "")
            ($0.fileName, $0.content) = (name, .init(content))
        }
        return try await client.read(CasesMethods.upload, request, options.slow).token
    }

    /// Returns the id of the case that a person named, by its id or by its number. Only a number
    /// costs a call.
    /// - Throws: `notFound` if no case that the caller may read has the number, and
    ///   `invalidArgument` if the text is neither an id nor a number.
    public func id(
        of text: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> CaseID {
        guard CaseNumber(text) != nil else { return try CaseID(checking: text) }
        let request = GetRequest.with { $0.caseIDText = text }
        return try await client.read(CasesMethods.get, request, options).id
    }
}

extension CaseID {
    /// Parses an id that a person typed. The error is the one that a node would give.
    package init(checking text: String) throws(CaseClientError) {
        do {
            try self.init(parsing: text)
        } catch {
            throw CaseClientError(
                code: .invalidArgument,
                kind: ErrorKind.invalid.rawValue,
                field: "case_id",
                message: "'\(text.prefix(40))' is not a case id: \(error)"
            )
        }
    }
}
