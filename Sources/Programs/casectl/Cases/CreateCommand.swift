import ArgumentParser
import CaseClient

struct CreateCommand: AsyncParsableCommand, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a case.",
        discussion: """
            EXAMPLES
              casectl case create "The door is stuck" --requester-name "Eva Lind"
              casectl case create - --assign-to-me --channel phone --requester-name "Eva"
              casectl case create "Again" --requester-name Ann --link follow-up-of:ID
            """
    )

    static let textHelp =
        "The first message. From an integration it is the customer's. From staff it is an internal note, unless --send is given."
    static let isTextRequired = true

    @OptionGroup var text: TextOptions<Self>

    @Flag(help: "As staff, send the message to the customer.")
    var send = false

    @Option(help: "With --send: also send it to this email address. Repeatable.")
    var cc: [String] = []

    @Option(help: "As --cc, but only staff can see the address. Repeatable.")
    var bcc: [String] = []

    @Option(
        help: "The title, which the customer sees. Default, for staff: the message's first line."
    )
    var title: String = ""

    @Option(help: "The requester as a directory entry, mailto:…, tel:… or visitor:…")
    var requester: String = ""

    @Option(help: "The requester's name.")
    var requesterName: String = ""

    @Option(help: "The requester's email address.")
    var requesterEmail: String = ""

    @Option(help: "The requester's number, as +46701234567.")
    var requesterPhone: String = ""

    @Option(
        help: "How it came in: email, chat, phone, web-form or api.",
        transform: CaseChannel.parse
    )
    var channel: CaseChannel?

    @Option(help: "A channel detail, such as number=+468123456. Repeatable.")
    var channelInfo: [String] = []

    @Option(help: "The case's queue. If omitted, the default queue is used.")
    var queue: String = ""

    @Option(help: "low, normal, high or urgent.", transform: Priority.parse)
    var priority: Priority?

    @Option(help: "A tag. Repeatable.")
    var tag: [String] = []

    @Option(help: "A custom field, as name=value. Repeatable.")
    var field: [String] = []

    @Option(name: .customLong("external-id"), help: "The case's ID in another system.")
    var externalID: String = ""

    @Option(help: "A link, as follow-up-of:ID or related-to:ID. Repeatable.")
    var link: [String] = []

    @Flag(help: "Assign the case to yourself: for an agent on a call, or an AI agent.")
    var assignToMe = false

    @OptionGroup var attached: AttachmentOptions
    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions

    func run() async throws {
        let facts = try channelInfo.map { try NamedValues.read($0, option: "--channel-info") }
        let fields = try field.map { try NamedValues.read($0, option: "--field") }
        let links = try link.map(Self.readLink)
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            var new = CreateRequest()
            new.message = try text.read()
            new.title = title
            new.channel = channel
            new.channelInfo = facts
            new.queue = queue
            new.priority = priority
            new.tags = tag
            new.fields = fields
            new.links = links
            new.externalID = externalID
            new.assignToMe = assignToMe
            new.send = send
            (new.cc, new.bcc) = (cc, bcc)
            let who = Requester(
                identity: .init(requester),
                name: requesterName,
                email: requesterEmail,
                phone: requesterPhone
            )
            if who != Requester() { new.requester = who }
            let options = CaseCallOptions(idempotencyKey: session.key ?? session.client.makeKey())
            new.attachments = try await session.upload(attached.paths, for: nil, options)
            try session.show(try await session.client.cases.create(new, options: options))
        }
    }

    static func readLink(_ text: String) throws -> CaseLink {
        guard let colon = text.firstIndex(of: ":") else {
            throw ValidationError("--link: '\(text)' is not kind:ID, as follow-up-of:ID")
        }
        let kind = try LinkKind.parse(String(text[..<colon]))
        return CaseLink.with {
            $0.kind = kind
            $0.idText = String(text[text.index(after: colon)...])
        }
    }
}

/// Parses `name=value` options.
enum NamedValues {
    static func read(_ text: String, option: String) throws -> NamedValue {
        let pair = try Texts.pair(text, option: option)
        return NamedValue(pair.name, pair.value)
    }
}
