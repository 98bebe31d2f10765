import ArgumentParser
import CaseClient

/// Commands that issue, list and revoke access tokens.
struct TokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token",
        abstract: "Access tokens of people and programs.",
        discussion: """
            EXAMPLES
              casectl token issue anna --to anna.token
              casectl token issue eva --lifetime 30d -o json
              casectl agent add crm --role integration && casectl token issue crm
              casectl token issue eva --single-use      # one sign-in at the desk

            A browser that signs in gets a session, which "token list" shows as well. It ends \
            after 30 days, at "Sign out", or when you revoke the session or the token that started \
            it. The last working admin token can't be revoked. If it is lost, create another with \
            "casenode admin-token".
            """,
        subcommands: [Issue.self, List.self, Revoke.self, RotateKey.self]
    )

    struct Issue: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "issue",
            abstract:
                "Create a token. Its secret is shown only once; the cluster keeps only a hash."
        )

        @Argument(help: "The token's user: a name in the directory.")
        var user: String

        @Option(help: "A name that tells people the token's use, such as CRM.")
        var name: String?

        @Option(
            help: """
                How long the token is valid, such as 30d or 12h. Default: forever, or 7d with \
                --single-use.
                """
        )
        var lifetime: String?

        @Flag(help: "Create a token that is valid only for one sign-in at the desk.")
        var singleUse = false

        @Option(
            help: "Write the secret to a new file that only you can read, instead of showing it."
        )
        var to: String?

        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                try Files.requireNew(to)
                let token = try await session.client.directory.issueToken(
                    for: user,
                    name: name ?? "",
                    lifetime: lifetime ?? "",
                    singleUse: singleUse,
                    options: session.call
                )
                guard !token.secret.isEmpty else {
                    throw Failure(
                        .refused,
                        "this key's token \(token.tokenID) was issued before; its secret is not shown "
                            + "again: revoke it and issue another"
                    )
                }
                if let to { try Files.create(to, with: token.secret + "\n") }
                let json: JSONValue = [
                    "id": token.tokenID, "user": user,
                    "secret": JSONValue.optional(to == nil ? token.secret : ""), "file": to,
                    "expires_at": Times.json(token.expiresAtMs),
                ]
                let ends = token.expiresAtMs == 0 ? "never" : Times.text(token.expiresAtMs)
                try session.show(
                    json,
                    """
                    id      \(token.tokenID)
                    secret  \(to.map { "in \($0)" } ?? token.secret)
                    ends    \(ends)

                    """
                )
            }
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List tokens, without their secrets."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.directory.tokens(),
                columns: ["id", "user", "kind", "created_at", "expires_at", "revoked", "name"]
            )
        }
    }

    struct Revoke: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "revoke",
            abstract: "Revoke a token by its id, and end the sessions started with it."
        )

        @OptionGroup var target: NameOptions

        func run() async throws {
            try await target.change("is revoked") { session, name in
                try await session.client.directory.revokeToken(name, options: session.call)
            }
        }
    }

    struct RotateKey: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-key",
            abstract: "Replace the key of customers' links, sessions and chats.",
            discussion: """
                Do this if a node's disk or a backup may be in the wrong hands. Customers are \
                signed out, open chats end, and the links in earlier emails lead to a page where \
                customers ask for a new one. The tokens in "token list" are not affected.
                """
        )

        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                try await session.client.directory.rotateTokenKey(options: session.call)
                let json: JSONValue = ["rotated": true]
                try session.show(json, "the token key is rotated\n")
            }
        }
    }
}
