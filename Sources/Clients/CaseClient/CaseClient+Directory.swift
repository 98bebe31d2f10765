import CaseAPI
import Primitives

/// A precondition for writing a directory entry.
public enum DirectoryCondition: Sendable, Hashable {
    /// Adds the entry unconditionally, and entirely replaces any entry with the same name.
    case always
    /// Requires that no entry has this name. Otherwise the error's kind is `exists`.
    case isNew
    /// Requires that the directory still has this version. Otherwise the error's kind is
    /// `directory-changed`.
    case directoryVersion(UInt64)

    fileprivate var fields: (onlyNew: Bool, version: UInt64) {
        switch self {
        case .always: (false, 0)
        case .isNew: (true, 0)
        case .directoryVersion(let version): (false, version)
        }
    }
}

/// The directory of principals, teams, queues and tokens. Changes need an admin. Supervisors can
/// list tokens, and all staff can list teams, queues and colleagues.
extension CaseClient {
    /// Adds or replaces a principal. Like every method that changes the directory, it returns the
    /// directory's new version.
    @discardableResult
    public func put(
        _ principal: Principal,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await put(DirectoryMethods.putPrincipal, condition, options) {
            $0.principal = principal
        }
    }

    /// Adds or replaces a team.
    @discardableResult
    public func put(
        _ team: Team,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await put(DirectoryMethods.putTeam, condition, options) { $0.team = team }
    }

    /// Adds or replaces a queue.
    @discardableResult
    public func put(
        _ queue: Queue,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await put(DirectoryMethods.putQueue, condition, options) { $0.queue = queue }
    }

    /// Removes a principal, invalidates its tokens and releases its cases.
    @discardableResult
    public func removePrincipal(
        _ name: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await change(DirectoryMethods.removePrincipal, name, options)
    }

    /// Removes a team that nothing refers to.
    @discardableResult
    public func removeTeam(
        _ name: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await change(DirectoryMethods.removeTeam, name, options)
    }

    /// Restores a removed entry with all of its data except tokens.
    /// - Parameters:
    ///   - subject: `team`, `queue` or `principal`.
    ///   - name: the entry's name.
    ///   - options: key, deadline and token of this call.
    /// - Returns: the directory's version after the change.
    /// - Throws: `not-found` if no entry with this name was removed, or `exists` if the name is in
    ///   use again.
    @discardableResult
    public func restore(
        _ subject: String,
        _ name: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        let request = RestoreRequest.with {
            $0.subject = subject
            $0.name = name
        }
        return try await command(DirectoryMethods.restore, request, options).directoryVersion
    }

    /// Returns up to `limit` (1 to 500) changes to the directory and the settings, newest first,
    /// with their authors. For admins.
    public func changes(
        below number: UInt64 = 0,
        limit: UInt32 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [DirectoryChange] {
        let request = ChangesRequest.with {
            $0.below = number
            $0.limit = limit
        }
        return try await read(DirectoryMethods.changes, request, options).changes
    }

    /// Asks the cluster to verify the audit chain of directory changes. For admins.
    public func verifyChanges(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> VerifyChangesResponse {
        try await read(DirectoryMethods.verifyChanges, VerifyChangesRequest(), options)
    }

    /// Sets whether an agent accepts new cases.
    ///
    /// - Parameters:
    ///   - presence: `available` accepts new cases; `away` and `offline` do not. `offline` also
    ///     marks the agent as absent until their next activity.
    ///   - name: the agent's name in the directory; nil for the caller.
    ///   - options: the idempotency key, deadline and token of this call.
    /// - Returns: the directory's version after the change.
    /// - Throws: a permission error if a caller who is not a supervisor sets another agent's
    ///   presence.
    @discardableResult
    public func setPresence(
        _ presence: Presence,
        of name: String? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        let request = SetPresenceRequest.with {
            $0.presence = presence
            $0.name = name ?? ""
        }
        return try await command(DirectoryMethods.setPresence, request, options).directoryVersion
    }

    /// Reports that the caller has typed or clicked and is therefore present.
    ///
    /// - Parameters:
    ///   - caseID: the case on which the caller is typing, if any.
    ///   - options: deadline and token of this call.
    /// - Throws: a permission error if the caller is not staff.
    public func stay(
        typingOn caseID: String? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        let request = HereRequest.with { $0.caseID = caseID ?? "" }
        _ = try await read(DirectoryMethods.here, request, options)
    }

    /// Returns the principal that owns the call's token.
    public func me(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Principal {
        try await read(DirectoryMethods.me, MeRequest(), options)
    }

    /// Adds or replaces a canned reply; an empty text removes it.
    @discardableResult
    public func put(
        _ reply: SavedReply,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        let request = PutReplyRequest.with { $0.reply = reply }
        return try await command(DirectoryMethods.putReply, request, options).directoryVersion
    }

    /// All canned replies, sorted by name.
    public func replies(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [SavedReply] {
        try await pages(DirectoryMethods.listReplies, \.replies, \.name, options)
    }

    /// Returns each agent's case load and the waiting cases.
    public func board(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BoardResponse {
        try await read(DirectoryMethods.board, BoardRequest(), options)
    }

    /// Removes a queue that is not the default one.
    @discardableResult
    public func removeQueue(
        _ name: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await change(DirectoryMethods.removeQueue, name, options)
    }

    /// Revokes a token and the sessions that were started with it.
    @discardableResult
    public func revokeToken(
        _ tokenID: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await change(DirectoryMethods.revokeToken, tokenID, options)
    }

    /// Issues a token. The secret is returned only once; a repeated call with the same key omits
    /// it.
    ///
    /// - Parameters:
    ///   - principal: the directory name of the token's owner.
    ///   - lifetime: for example `30d` or `12h`. Nil means unlimited, or one week for a one-time
    ///     sign-in token.
    ///   - signsInOnce: if true, the token is valid only for a single sign-in at the desk.
    ///   - options: key, deadline and token of this call.
    /// - Returns: the token's ID, secret and expiry time.
    /// - Throws: `not-found` for a name that is not in the directory.
    public func issueToken(
        for principal: String,
        lifetime: String? = nil,
        signsInOnce: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> IssueTokenResponse {
        let request = IssueTokenRequest.with {
            $0.principal = principal
            $0.lifetime = lifetime ?? ""
            $0.signsInOnce = signsInOnce
        }
        return try await command(DirectoryMethods.issueToken, request, options)
    }

    /// Starts a session with the call's token, as a browser does. Use the returned secret as the
    /// token of later calls.
    public func signIn(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> SignInResponse {
        try await command(DirectoryMethods.signIn, SignInRequest(), options)
    }

    /// Ends the session whose token is used for this call. The user's other sessions and tokens
    /// stay valid.
    public func signOut(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await command(DirectoryMethods.signOut, SignOutRequest(), options)
    }

    /// Returns the directory's current version. To make a change that fails if the directory was
    /// modified meanwhile, call this before reading the entries, and pass the version with the
    /// change.
    public func directoryVersion(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await read(
            DirectoryMethods.listTeams,
            ListDirectoryRequest.with { $0.pageSize = 1 },
            options
        ).directoryVersion
    }

    /// All principals, sorted by name.
    public func principals(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Principal] {
        try await pages(DirectoryMethods.listPrincipals, \.principals, \.name, options)
    }

    /// Returns the principal with this name, or nil if there is none.
    public func principal(
        named name: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Principal? {
        var request = ListDirectoryRequest()
        request.pageSize = Self.pageRows
        // The listing starts after `request.after`. Drop the name's last character to get a value
        // that sorts before the name.
        request.after = String(name.dropLast())
        while true {
            let page = try await read(DirectoryMethods.listPrincipals, request, options)
            if let found = page.principals.first(where: { $0.name == name }) { return found }
            guard page.more, let last = page.principals.last?.name, last != request.after,
                last.utf8.lexicographicallyPrecedes(name.utf8)
            else { return nil }
            request.after = last
        }
    }

    /// All teams, sorted by name.
    public func teams(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Team] {
        try await pages(DirectoryMethods.listTeams, \.teams, \.name, options)
    }

    /// All queues, sorted by name.
    public func queues(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Queue] {
        try await pages(DirectoryMethods.listQueues, \.queues, \.name, options)
    }

    /// All tokens, sorted by id, without secrets.
    public func tokens(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Token] {
        try await pages(DirectoryMethods.listTokens, \.tokens, \.tokenID, options)
    }

    /// The page size to request, which is the server's maximum.
    private static let pageRows: UInt32 = 500

    private func change(
        _ method: ProtocolMethod<NameRequest, DirectoryReceipt>,
        _ name: String,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> UInt64 {
        try await command(method, NameRequest.with { $0.name = name }, options).directoryVersion
    }

    private func put<Request: PutRequest>(
        _ method: ProtocolMethod<Request, DirectoryReceipt>,
        _ condition: DirectoryCondition,
        _ options: CaseCallOptions,
        _ fill: (inout Request) -> Void
    ) async throws(CaseClientError) -> UInt64 {
        var request = Request()
        fill(&request)
        (request.onlyNew, request.directoryVersion) = condition.fields
        return try await command(method, request, options).directoryVersion
    }

    /// Reads all pages. Stops at a page that is empty or makes no progress, even if `more` is true.
    private func pages<Page: DirectoryPage, Row>(
        _ method: ProtocolMethod<ListDirectoryRequest, Page>,
        _ rows: KeyPath<Page, [Row]>,
        _ name: KeyPath<Row, String>,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> [Row] {
        var request = ListDirectoryRequest()
        request.pageSize = Self.pageRows
        var all: [Row] = []
        while true {
            let page = try await read(method, request, options)
            all += page[keyPath: rows]
            guard page.more, let last = page[keyPath: rows].last?[keyPath: name],
                last != request.after
            else { return all }
            request.after = last
        }
    }
}
