import ArgumentParser
import CaseClient
import CaseLabels
import CommonMark
import Foundation

// These case subcommands are written by hand, because their options differ from the fields of their
// protocol messages. Only their help texts are generated. All other case subcommands are generated
// entirely from cases.proto.

struct ReplyVerb: CaseVerb {
    @Flag(help: "Leave the case open instead of setting it to pending.")
    var keepOpen = false

    @Flag(help: "As an integration, hand in the customer's own words.")
    var fromCustomer = false

    @Option(
        help: .init(
            "Add this public article's text and link after your own text, which is then optional.",
            valueName: "slug"
        )
    )
    var article: String?

    @OptionGroup var attached: AttachmentOptions
    var files: [String] { attached.paths }
    @OptionGroup var copies: CcOptions
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<OwnText>

    /// An article can stand in for the text, so `validate` checks for it.
    enum OwnText: TextCommand {
        static let textHelp = ReplyVerb.textHelp
        static let isTextRequired = false
    }

    func validate() throws {
        if article == nil { try text.require() }
    }

    func action() throws -> CaseOperation { operation(try text.read()) }

    func run() async throws {
        try await target.perform { session in
            let said = if let article { try await quoting(article, session) } else { try action() }
            return try await said.attaching(session.upload(files, for: target.caseID, session.call))
        }
    }

    private func operation(_ text: String) -> CaseOperation {
        let reply: CaseOperation =
            fromCustomer ? .reply(text, fromCustomer: true) : .reply(text, keepOpen: keepOpen)
        return reply.copying(copies)
    }

    private func quoting(_ name: String, _ session: Session) async throws -> CaseOperation {
        var article = try await session.client.articles.get(name)
        guard article.public else {
            throw Failure(.badInput, "the article \(name) is internal: customers must not see it")
        }
        if let summary = Markdown.summary(of: article.text),
            try await session.client.directory.me().role == .aiAgent
        {
            article.text = "\(Markdown.escaped(text: article.title))\n\n\(summary)"
        }
        let quote = ArticleQuote(try await session.client.cluster.settings()).text(of: article)
        let own = try text.read()
        var use = ArticleUse()
        use.article = ArticleReference(slug: name, title: "", version: article.version)
        return operation(own.isEmpty ? quote : "\(own)\n\n\(quote)").using(use)
    }
}

struct SendLaterVerb: AsyncParsableCommand {
    @Option(
        help: .init(
            "The time to send it, at most 90 days from now. Write 'YYYY-MM-DD 08:00', or a duration such as 2h.",
            valueName: "time"
        )
    )
    var at: String

    @Flag(help: "Resolve the case when the reply is sent.")
    var resolve = false

    @Flag(help: "Leave the case open then, instead of setting it to pending.")
    var keepOpen = false

    @OptionGroup var attached: AttachmentOptions
    @OptionGroup var copies: CcOptions
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>

    func validate() throws {
        if resolve, keepOpen { throw ValidationError("Give --resolve or --keep-open, not both.") }
    }

    func run() async throws {
        var sendAtMs: Int64 = 0
        try await target.perform { session in
            sendAtMs = try Times.future(at)
            let time = Date(timeIntervalSince1970: Double(sendAtMs) / 1_000)
            return
                try await CaseOperation
                .sendLater(text.read(), at: time, resolves: resolve, keepOpen: keepOpen)
                .copying(copies)
                .attaching(session.upload(attached.paths, for: target.caseID, session.call))
        }
        Terminal.note("scheduled for \(Times.text(sendAtMs))")
    }
}

struct AssignToMeVerb: AsyncParsableCommand {
    @OptionGroup var target: VerbOptions

    func run() async throws {
        try await target.perform { session in
            let found = try await session.client.cases.get(session.caseID(target.caseID))
            guard !found.assignee.isEmpty,
                found.assignee != (try await session.client.directory.me().name)
            else {
                return .assignToMe
            }
            return .takeOver(from: found.assignee)
        }
    }
}

struct EscalateVerb: CaseVerb {

    @Option(help: "Escalate to this queue's team.")
    var toQueue: String?

    @Option(help: "Escalate to this team.")
    var toTeam: String?

    @Flag(help: "Escalate to a supervisor.")
    var toSupervisor = false

    @Option(help: "A hand-over summary, kept as an internal note; or - for standard input.")
    var summary: String = ""

    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>

    func validate() throws {
        let targets = [toQueue != nil, toTeam != nil, toSupervisor].filter { $0 }.count
        guard targets == 1 else {
            throw ValidationError("say to whom: one of --to-queue, --to-team, --to-supervisor")
        }
        try Texts.checkStandardInput(text.given, summary)
    }

    func action() throws -> CaseOperation {
        let whom: EscalationTarget =
            if let toQueue { .queue(.init(toQueue)) } else if let toTeam {
                .team(.init(toTeam))
            } else {
                .supervisor
            }
        return .escalate(
            to: whom,
            reason: try text.read(),
            summary: try Texts.read(summary)
        )
    }
}

struct DeleteVerb: CaseVerb {
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>

    func action() throws -> CaseOperation { .delete(reason: try text.read()) }
}

struct EraseVerb: CaseVerb {

    @Flag(help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>

    func action() throws -> CaseOperation { .erase(reason: try text.read()) }

    func run() async throws {
        try await target.perform { session in
            if !yes, text.given != "-", Terminal.canAsk {
                let name = try await session.name(ofCase: target.caseID)
                try Terminal.confirm("Erase all that case \(name) says, for good?")
            }
            return try action()
        }
    }
}

struct RedactVerb: CaseVerb {
    @Option(help: "The message's number in the case's history.")
    var entry: UInt64?

    @Option(help: "Remove only the attachment at this position, starting at 1.")
    var attachment: UInt32?

    @Option(
        help: """
            Remove these words from every text of the case. Repeatable. Use - for standard input, \
            one phrase a line, which keeps them out of your shell's history.
            """
    )
    var words: [String] = []

    @Flag(help: "Only show where the words are.")
    var dryRun = false

    @Flag(help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var target: VerbOptions

    func validate() throws {
        guard attachment != 0 else { throw ValidationError("--attachment starts at 1.") }
        guard words.isEmpty ? entry != nil : entry == nil && attachment == nil else {
            throw ValidationError("Give either --entry or --words.")
        }
        guard !dryRun || !words.isEmpty else { throw ValidationError("--dry-run needs --words.") }
    }

    func action() throws -> CaseOperation {
        let number = entry ?? 0
        let what = (attachment.map { "attachment \($0) of " } ?? "") + "entry \(number)"
        if !yes { try Terminal.confirm("Remove \(what) from case \(target.caseID), for good?") }
        return .redact(entry: number, attachment: attachment ?? 0)
    }

    func run() async throws {
        guard !words.isEmpty else { return try await target.perform { _ in try action() } }
        var lines: [String] = []
        for given in words {
            lines += try Texts.read(given).split(whereSeparator: \.isNewline).map(String.init)
        }
        let phrases = lines
        guard dryRun else {
            return try await target.perform { session in
                if !yes, !words.contains("-"), Terminal.canAsk {
                    let summary = try await preview(phrases, session).summary
                    try Terminal.confirm("\(summary). Remove the words, for good?")
                }
                return .redact(words: phrases)
            }
        }
        try await Session.run(target.global, key: nil) { session in
            let found = try await preview(phrases, session)
            let places = found.excerpts.map { place -> String in
                let text = place.text.map(\.text).joined()
                return "\(place.caseIDText)  entry \(place.entry)  \(text)\n"
            }
            try session.show(
                found.json,
                printable(places.joined() + found.summary + "\n", keepLines: true)
            )
        }
    }

    private func preview(_ phrases: [String], _ session: Session) async throws -> RedactionPreview {
        let id = try await session.caseID(target.caseID)
        return try await session.client.cases.previewRedaction(
            id,
            words: phrases,
            options: session.call
        )
    }
}

extension RedactionPreview {
    fileprivate var summary: String { "Places: \(matches). Originals to delete: \(originals)" }
}

struct UpdateVerb: CaseVerb {
    @Option(help: "The title, which the customer sees.")
    var title: String?

    @Option(help: "The requester's name.")
    var requesterName: String?

    @Option(
        help:
            "The requester's email address. A new address gets access to what is written from then on."
    )
    var requesterEmail: String?

    @Option(help: "The requester's telephone number.")
    var requesterPhone: String?

    @Option(help: "low, normal, high or urgent; staff only.", transform: Priority.parse)
    var priority: Priority?

    @Option(
        help: "A custom field, as name=value; an empty value removes it. Repeatable; staff only."
    )
    var field: [String] = []

    @Option(
        name: .customLong("external-id"),
        help: "The case's ID in another system; also on a closed case."
    )
    var externalID: String?

    @Option(help: .init("Add this tag. Repeatable; staff only.", valueName: "tag"))
    var addTag: [String] = []

    @Option(help: .init("Remove this tag. Repeatable; staff only.", valueName: "tag"))
    var removeTag: [String] = []

    @Option(help: .init("Transfer the case to this queue; staff only.", valueName: "name"))
    var queue: String?

    @Option(
        help: .init("Assign it to this agent, to \"me\", or to \"\" for none.", valueName: "agent")
    )
    var assignee: String?

    @OptionGroup var target: VerbOptions

    func validate() throws {
        let texts = [
            title, requesterName, requesterEmail, requesterPhone, externalID, queue, assignee,
        ]
        let lists = field + addTag + removeTag
        guard texts.contains(where: { $0 != nil }) || priority != nil || !lists.isEmpty
        else { throw ValidationError("say what to change: --title, --priority, --field …") }
    }

    func action() throws -> CaseOperation {
        var update = UpdateAction()
        update.title = title
        update.requesterName = requesterName
        update.requesterEmail = requesterEmail
        update.requesterPhone = requesterPhone
        update.priority = priority
        (update.addTags, update.removeTags) = (addTag, removeTag)
        (update.queue, update.assignee) = (queue ?? "", assignee)
        update.fields = try field.map { try NamedValues.read($0, option: "--field") }
        update.externalID = externalID
        return .update(update)
    }
}

struct LinkVerb: AsyncParsableCommand {
    @Option(help: "The other case's number or id.")
    var to: String

    @Option(help: "related-to or follow-up-of.", transform: LinkKind.parse)
    var kind: LinkKind = .relatedTo

    @OptionGroup var target: VerbOptions

    func run() async throws {
        try await target.perform { session in .link(kind, to: try await session.caseID(to)) }
    }
}

struct MergeVerb: AsyncParsableCommand {
    @Option(help: .init("The case that goes on. It must not be closed.", valueName: "id"))
    var into: String

    @Flag(help: "Do not ask for confirmation when a case is named by its number.")
    var yes = false

    @OptionGroup var target: VerbOptions

    func run() async throws {
        try await target.perform { session in
            let isByNumber = CaseNumber(target.caseID) != nil || CaseNumber(into) != nil
            if isByNumber, !yes, Terminal.canAsk {
                let source = try await session.name(ofCase: target.caseID)
                let kept = try await session.name(ofCase: into)
                try Terminal.confirm("Merge \(source) into \(kept)?")
            }
            return .merge(into: try await session.caseID(into))
        }
    }
}

extension Session {
    /// Names a case with its title, because a mistyped number is that of another case.
    fileprivate func name(ofCase text: String) async throws -> String {
        let record = try await client.cases.get(caseID(text))
        return "\(record.number) “\(record.title)”"
    }
}

extension RateVerb {
    func validate() throws {
        guard (1...5).contains(rating) else { throw ValidationError("--rating: 1 to 5") }
    }
}
