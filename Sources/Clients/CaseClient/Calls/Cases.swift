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
    /// - Returns: the case's version, status and assignee after the action.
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

    /// Uploads a file and returns a token, which is valid for a day. Pass the token to
    /// `CaseOperation.attaching` or put it in `CreateRequest.attachments`.
    ///
    /// If the case does not exist yet, omit `caseID`. Instead, set the idempotency key in `options`
    /// to the key that you will use for `create`.
    public func upload(
        _ content: some Collection<UInt8>,
        named name: String,
        for caseID: CaseID? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> String {
        let request = UploadAttachmentRequest.with {
            ($0.caseID, $0.createKey) = (caseID, options.idempotencyKey ?? "")
            ($0.fileName, $0.content) = (name, .init(content))
        }
        return try await client.read(CasesMethods.uploadAttachment, request, options.slow).token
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
