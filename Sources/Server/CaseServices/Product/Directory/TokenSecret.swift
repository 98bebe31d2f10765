import CaseDirectory
import CaseModel
import Primitives

/// A bearer token of 256 random bits. Only its SHA-256 hash is stored.
package struct TokenSecret {
    /// The secret that the client sends.
    package let text: String

    /// The hash that the directory stores.
    package var hash: SHA256Digest { SHA256Digest(hashing: Array(text.utf8)) }

    /// Wraps an existing token.
    package init(text: String) { self.text = text }

    /// Generates a new token. The prefix lets secret scanners detect leaked tokens.
    package static func make() -> TokenSecret {
        TokenSecret(text: "cct_" + Hex.encode(ServiceContext.randomBytes(32)))
    }

    /// Generates a random token ID, used to list and revoke the token.
    package static func makeID() -> String { "t-" + Hex.encode(ServiceContext.randomBytes(8)) }

    /// A token ID derived from the secret, so a retry after a crash produces the same ID.
    package var derivedID: String { "t-" + Hex.encode(Array(hash.bytes.prefix(8))) }

    /// Derives a token that only somebody who knows both this secret and `more` can make.
    func derived(_ more: String) -> TokenSecret {
        TokenSecret(text: "cct_" + Hex.encode(TokenSecret(text: "token " + text + more).hash.bytes))
    }

    /// Describes this secret to the directory as a one-time sign-in token.
    func signIn(_ user: UserID, until end: Timestamp) -> NewToken {
        NewToken(
            id: derivedID,
            secretHash: hash,
            user: user,
            expiresAt: end,
            kind: .signIn
        )
    }

    /// Derives a session token from this token and an idempotency key, so a retry gets the same
    /// session.
    func session(key: String) -> TokenSecret {
        let digest = SHA256Digest(hashing: Array((text + key).utf8))
        return TokenSecret(text: "ccs_" + Hex.encode(digest.bytes))
    }
}
