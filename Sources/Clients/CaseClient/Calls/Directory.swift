import CaseAPI
import Primitives

/// A precondition for writing a directory entry.
public enum DirectoryCondition: Sendable, Hashable {
    /// Adds the entry unconditionally, and entirely replaces any entry with the same name.
    case always
    /// Requires that no entry has this name. Otherwise the error's kind is `exists`.
    case isNew
    /// Requires that the directory still has this version. Otherwise the error's kind is
    /// `directoryChanged`.
    case directoryVersion(UInt64)

    var fields: (onlyNew: Bool, version: UInt64) {
        switch self {
        case .always: (false, 0)
        case .isNew: (true, 0)
        case .directoryVersion(let version): (false, version)
        }
    }
}

// The calls that are more than one request and its response. Generated/Calls.swift has the others.
extension CaseClient.Directory {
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

    /// The number of tokens that one call issues at most, if their responses keep getting lost.
    private static let issuesMax = 5

    /// Issues a token. The cluster returns a secret only once, so a token whose response was lost
    /// is revoked, and another one is issued.
    /// - Parameters:
    ///   - principal: The token's owner.
    ///   - name: Tells people the token's use, such as `CRM`.
    ///   - lifetime: For example 30d or 12h. Empty means unlimited, or 7d with `signsInOnce`.
    ///   - signsInOnce: If true, the token is valid only for a single sign-in to the desk.
    ///   - options: With an idempotency key of your own, the token of a repeated call stays, because
    ///     you may have its secret from before. The result then has no secret.
    /// - Returns: The token's ID, secret and expiry.
    /// - Throws: The cluster's refusal, or `unavailable` if every response was lost.
    public func issueToken(
        for principal: String,
        name: String = "",
        lifetime: String = "",
        signsInOnce: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> IssueTokenResponse {
        let request = IssueTokenRequest.with {
            ($0.principal, $0.lifetime, $0.signsInOnce) = (principal, lifetime, signsInOnce)
            $0.name = name
        }
        for _ in 0..<Self.issuesMax {
            let token = try await client.command(DirectoryMethods.issueToken, request, options)
            guard token.secret.isEmpty, options.idempotencyKey?.isEmpty ?? true else {
                return token
            }
            try await revokeToken(token.tokenID, options: options)
        }
        throw CaseClientError(code: .unavailable, kind: "", message: "the token's secret was lost")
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

    /// Adds or replaces a saved reply or macro. Without text and steps, it is removed. Supervisors
    /// may also call this.
    @discardableResult
    public func put(
        _ reply: SavedReply,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await put(DirectoryMethods.putReply, condition, options) { $0.reply = reply }
    }

    /// Adds or replaces a widget. It keeps its signing key.
    @discardableResult
    public func put(
        _ widget: Widget,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await put(DirectoryMethods.putWidget, condition, options) { $0.widget = widget }
    }

    /// Adds or replaces the definition of a custom field. Its kind can't be changed.
    @discardableResult
    public func put(
        _ field: CustomField,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await put(DirectoryMethods.putField, condition, options) { $0.field = field }
    }

    /// The definitions of all custom fields, in the order of their positions.
    public func fields(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [CustomField] {
        try await pages(DirectoryMethods.listFields, \.fields, \.name, options).byPosition
    }

    /// All blocked senders, sorted by name. For supervisors and admins.
    public func blockedSenders(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [BlockedSender] {
        try await pages(DirectoryMethods.listBlockedSenders, \.senders, \.name, options)
    }

    /// All widgets, sorted by name.
    public func widgets(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Widget] {
        try await pages(DirectoryMethods.listWidgets, \.widgets, \.name, options)
    }

    /// All saved replies, sorted by name.
    public func replies(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [SavedReply] {
        try await pages(DirectoryMethods.listReplies, \.replies, \.name, options)
    }

    /// Returns the directory's current version. To make a change that fails if the directory was
    /// modified meanwhile, call this before reading the entries, and pass the version with the
    /// change.
    public func directoryVersion(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await client.read(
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
            let page = try await client.read(DirectoryMethods.listPrincipals, request, options)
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

    /// Returns the team of the queues, or nil if they belong to several teams. The built-in queue
    /// counts only while it is in use.
    public func soleTeam(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> String? {
        let setting = try await client.cluster.settings(options: options).first {
            $0.name == "default-queue"
        }
        let inUse = try await queues(options: options).filter {
            $0.name != setting?.defaultValue || $0.name == setting?.value || !$0.addresses.isEmpty
        }
        let teams = Set(inUse.map(\.team))
        return teams.count == 1 ? teams.first : nil
    }

    /// The page size to request, which is the server's maximum.
    private static let pageRows: UInt32 = 500

    private func put<Request: PutRequest>(
        _ method: ProtocolMethod<Request, DirectoryReceipt>,
        _ condition: DirectoryCondition,
        _ options: CaseCallOptions,
        _ fill: (inout Request) -> Void
    ) async throws(CaseClientError) -> UInt64 {
        var request = Request()
        fill(&request)
        (request.onlyNew, request.directoryVersion) = condition.fields
        return try await client.command(method, request, options).directoryVersion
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
            let page = try await client.read(method, request, options)
            all += page[keyPath: rows]
            guard page.more, let last = page[keyPath: rows].last?[keyPath: name],
                last != request.after
            else { return all }
            request.after = last
        }
    }
}
