import ArgumentParser
import CaseClient

struct UpdateCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change fields; what is not given stays.",
        discussion: """
            EXAMPLES
              casectl case update 0H5K2N8QT40V7 --title "Door stuck, floor 3" --priority high
              casectl case update 0H5K2N8QT40V7 --field floor=3 --field colour=
            """
    )

    @Option(help: "The title.")
    var title: String?

    @Option(help: "The requester's name.")
    var requesterName: String?

    @Option(
        help:
            "The requester's mail address. Changed by staff, whoever has it sees the case from then on."
    )
    var requesterAddress: String?

    @Option(help: "The requester's telephone number.")
    var requesterPhone: String?

    @Option(help: "low, normal, high or urgent; staff only.", transform: CasePriority.parse)
    var priority: CasePriority = .unspecified

    @Option(
        help: "A custom field, as name=value; an empty value removes it. Repeatable; staff only."
    )
    var field: [String] = []

    @OptionGroup var target: VerbOptions

    func validate() throws {
        let texts = [title, requesterName, requesterAddress, requesterPhone]
        guard texts.contains(where: { $0 != nil }) || priority != .unspecified || !field.isEmpty
        else { throw ValidationError("say what to change: --title, --priority, --field …") }
    }

    func action() throws -> CaseOperation {
        var update = CaseUpdate()
        if let title { update.title = title }
        if let requesterName { update.requesterName = requesterName }
        if let requesterAddress { update.requesterAddress = requesterAddress }
        if let requesterPhone { update.requesterPhone = requesterPhone }
        update.priority = priority
        update.fields = try field.map { try NamedValues.read($0, option: "--field") }
        return .update(update)
    }
}

struct TagCommand: CaseVerb {
    static let configuration = CommandConfiguration(commandName: "tag", abstract: "Add a tag.")

    @Option(help: "The tag.")
    var tag: String

    @OptionGroup var target: VerbOptions

    func action() throws -> CaseOperation { .addTag(tag) }
}

struct UntagCommand: CaseVerb {
    static let configuration = CommandConfiguration(commandName: "untag", abstract: "Remove a tag.")

    @Option(help: "The tag.")
    var tag: String

    @OptionGroup var target: VerbOptions

    func action() throws -> CaseOperation { .removeTag(tag) }
}

struct LinkCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "link",
        abstract: "Point at another case."
    )

    @Option(help: "The other case's id.")
    var to: String

    @Option(help: "related-to or follow-up-of.", transform: CaseLinkKind.parse)
    var kind: CaseLinkKind = .relatedTo

    @OptionGroup var target: VerbOptions

    func action() throws -> CaseOperation { .link(kind, to: to) }
}

/// `case mark-sender`.
struct MarkSenderCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "mark-sender",
        abstract: "Say which part another sender plays in a case.",
        discussion: """
              customer     the customer at another address: their mails move the case
              participant  their mails move the case, and they get answers in copy
              machine      its mails are kept as notes, and move nothing
              other        takes the mark back

            A mark holds for this case and its follow-ups. It gives access to nothing.
            """
    )

    @OptionGroup var target: VerbOptions
    @Option(help: "The sender's mail address.")
    var address: String
    @Option(name: .customLong("as"), help: "customer, participant, machine or other.")
    var kind: String

    func action() throws -> CaseOperation {
        guard let kind = CaseSenderKind(label: kind) else {
            throw Failure(.usage, "--as: takes customer, participant, machine or other")
        }
        return .markSender(address, as: kind)
    }
}

/// `case split`.
struct SplitCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "split",
        abstract: "Make a case of its own from one message, and show the new case.",
        discussion:
            "The message's sender is the new case's customer. Staff see the two cases linked."
    )

    @OptionGroup var target: VerbOptions
    @Option(help: "The message's number, as casectl case history shows it.")
    var entry: UInt64

    func action() throws -> CaseOperation { .split(entry: entry) }
}

/// `case review`.
struct ReviewCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "review",
        abstract: "As a reviewer, leave a mark and remarks. The customer sees neither."
    )

    @OptionGroup var target: VerbOptions
    @Option(help: "1 (poor) to 5 (excellent).")
    var mark: UInt32
    @Option(help: "Remarks on the conversation.")
    var remarks = ""

    func action() throws -> CaseOperation { .review(mark: mark, remarks: remarks) }
}
