import CaseAPI
import Primitives

extension CaseClient.Directory {
    /// The number of tokens that one call issues at most, if their responses keep getting lost.
    private static let issuesMax = 5

    /// Issues a token. The cluster returns a secret only once, so a token whose response was lost
    /// is revoked, and another one is issued.
    /// - Parameters:
    ///   - user: The token's user.
    ///   - name: Tells people the token's use, such as `CRM`.
    ///   - lifetime: For example 30d or 12h. Empty means unlimited, or 7d with `singleUse`.
    ///   - singleUse: If true, the token is valid only for a single sign-in to the desk.
    ///   - options: With an idempotency key of your own, the token of a repeated call stays, because
    ///     you may have its secret from before. The result then has no secret.
    /// - Returns: The token's ID, secret and expiry.
    /// - Throws: The cluster's refusal, or `unavailable` if every response was lost.
    public func issueToken(
        for user: String,
        name: String = "",
        lifetime: String = "",
        singleUse: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> IssueTokenResponse {
        let request = IssueTokenRequest.with {
            ($0.user, $0.lifetime, $0.singleUse) = (user, lifetime, singleUse)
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
}
