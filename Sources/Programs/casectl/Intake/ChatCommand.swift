import ArgumentParser
import CaseClient

/// Commands that act as a site's visitor.
struct ChatCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "chat",
        abstract: "Chat as a site's visitor, to try a widget.",
        discussion: """
            "start" and "resume" need no token, and give you the visitor's. The limits for visitors apply.

            EXAMPLES
              casectl chat start shop "My parcel is late" --name Ann --to ann.token
              casectl chat send "The number is 4711" --token-file ann.token
              casectl chat show --token-file ann.token
              casectl chat read delivery-times
              casectl chat helped --token-file ann.token
              casectl chat resume shop --identity JWT --to ann.token
              casectl chat end --token-file ann.token
            """,
        subcommands: [
            Start.self, Resume.self, Send.self, Show.self, Read.self, Helped.self, Person.self,
            End.self,
        ]
    )

    struct Start: SessionCommand, TextCommand {
        static let configuration = CommandConfiguration(
            commandName: "start",
            abstract: "Send the first message, which creates the case."
        )

        static let textHelp = "The first message."
        static let isTextRequired = true

        @Argument(help: "The widget's name.") var widget: String
        @OptionGroup var text: TextOptions<Self>

        @Option(help: "The visitor's name.") var name = ""
        @Option(help: "The email address that replies go to if the visitor has left.")
        var email = ""
        @Option(help: "A JWT that the site has signed for its user.") var identity = ""
        @Flag(help: "Send the web form instead. It needs an address, and gives no token.")
        var form = false

        @Option(help: "The chat's secret, 32 random characters or more, to repeat the command.")
        var idempotencyKey: String?

        @Option(
            help: "Write the token to a new file that only you can read, instead of showing it."
        )
        var to: String?

        @OptionGroup var attached: AttachmentOptions
        @OptionGroup var global: GlobalOptions

        func validate() throws {
            guard !form || to == nil else { throw ValidationError("--to: a form gives no token") }
        }

        func run(_ session: Session) async throws {
            try Files.requireNew(to)
            var request = StartRequest.with {
                ($0.widget, $0.idempotencyKey, $0.form) = (
                    widget, idempotencyKey ?? session.client.makeKey(), form
                )
                ($0.name, $0.email, $0.identity) = (name, email, identity)
            }
            request.text = try text.read()
            let files = try attached.paths.map {
                (name: $0, content: try Files.read($0, bytesMax: Attachment.bytesMax))
            }
            let receipt = try await session.client.visitors.start(request, attaching: files)
            try session.show(receipt, savingTokenTo: to)
        }
    }

    struct Resume: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume",
            abstract: "Find a signed-in customer's chat, as another device does.",
            discussion:
                "With --guest-case and --guest-key, a guest's chat becomes that customer's."
        )

        @Argument(help: "The widget's name.") var widget: String
        @Option(help: "A JWT that the site has signed for its user.") var identity = ""
        @Option(help: "The ID of a case that began as a guest's chat.") var guestCase = ""
        @Option(help: "The secret with which that chat began.") var guestKey = ""

        @Option(
            help: "Write the token to a new file that only you can read, instead of showing it."
        )
        var to: String?

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try Files.requireNew(to)
            let request = ResumeChatRequest.with {
                ($0.widget, $0.identity) = (widget, identity)
                ($0.guestCase, $0.guestKey) = (guestCase, guestKey)
            }
            let receipt = try await session.client.visitors.resume(request)
            guard !receipt.token.isEmpty else {
                throw Failure(.notFound, "no chat goes on for this person")
            }
            try session.show(receipt, savingTokenTo: to)
        }
    }

    struct End: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "end",
            abstract: "Press \"End chat\". The case stays, and later replies leave by email."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let id = try await session.visitorsCase()
            _ = try await session.client.visitors.end()
            let receipt = VisitorReceipt.with { $0.idText = id }
            try session.show(receipt.json, "The chat has ended.\n")
        }
    }

    struct Send: AsyncParsableCommand, TextCommand {
        static let configuration = CommandConfiguration(
            commandName: "send",
            abstract: "Send another message, with the visitor's token.",
            discussion: "If the case is closed, shows its follow-up and the token for that."
        )

        static let textHelp = "The message."
        static let isTextRequired = true

        @OptionGroup var text: TextOptions<Self>
        @OptionGroup var attached: AttachmentOptions
        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func run() async throws {
            let text = try text.read()
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                let id = try await session.visitorsCase()
                let files = try await session.upload(attached.paths, for: id, session.call)
                try session.show(
                    try await session.client.visitors.send(
                        text,
                        attachments: files,
                        options: session.call
                    )
                )
            }
        }
    }

    struct Show: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the conversation as the visitor reads it. Its replies count as seen.",
            discussion: "JSON: one entry per line."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let id = try await session.visitorsCase()
            let pages = HistoryPages(caseID: id, includeQuoted: false, staleness: try .parse([]))
            var last: UInt64 = 0
            _ = try await pages.read(session) { entry, _ in
                last = entry.number
                guard entry.kind == .created || entry.kind == .reply else { return }
                var shown = entry
                let isOwn = entry.kind == .created || entry.role == .requester
                if isOwn || !entry.author.name.isEmpty {
                    shown.author.id = isOwn ? "You" : entry.author.name
                }
                try session.show(entry.json, shown.conversation)
            }
            try await session.client.cases.markSeen(CaseID(checking: id), through: last)
        }
    }

    struct Read: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "read",
            abstract: "Open an article that the AI agent has offered. Needs no token."
        )

        @Argument(help: "The article's slug, as \"chat show\" lists it.") var article: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            guard let found = try await session.client.helpCenter.read(article).articles.first
            else {
                throw Failure(.notFound, "there is no public article \(article)")
            }
            let text = printable("\(found.title)\n\n\(found.text)\n", keepLines: true)
            try session.show(found.json, text)
        }
    }

    struct Helped: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "helped",
            abstract: "Press \"That helped\" after the AI agent's articles. It closes the case."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let id = try CaseID(checking: await session.visitorsCase())
            let receipt = try await session.client.cases.execute(.acceptSolution, on: id)
            try session.show(receipt.json, "The case is closed.\n")
        }
    }

    struct Person: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "person",
            abstract: "Press \"Talk to a person\". The AI agent escalates the chat."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            _ = try await session.visitorsCase()
            try session.show(try await session.client.visitors.send("Talk to a person"))
        }
    }
}

extension Session {
    /// Returns the id of the one case that the session's token opens.
    fileprivate func visitorsCase() async throws -> String {
        let me = try await client.directory.me()
        guard me.name.hasPrefix("visitor:") else {
            throw Failure(
                .notPermitted,
                "the token is not a visitor's",
                hints: ["get one with chat start --to FILE, and pass it with --token-file"]
            )
        }
        return me.onlyCase
    }

    fileprivate func show(_ given: VisitorReceipt, savingTokenTo file: String? = nil) throws {
        var receipt = given
        if let file {
            try Files.create(file, with: receipt.token + "\n")
            receipt.token = ""
        }
        let token = receipt.token.isEmpty ? "" : "token  \(receipt.token)\n"
        let state = receipt.suspended ? " (suspended: it waits in the Trash for review)" : ""
        let number = receipt.number == .zero ? "" : "  \(receipt.number)"
        try show(receipt.json, "case   \(receipt.idText)\(number)\(state)\n" + token)
    }
}
