import ArgumentParser
import CaseClient
import Foundation

/// The options of `case bulk` that name its action.
struct BulkChoice: ParsableArguments {
    @Option(help: .init("Reply to each customer. Use - for standard input.", valueName: "text"))
    var reply: String?

    @Option(help: .init("Send this saved reply, or run this macro.", valueName: "name"))
    var savedReply: String?

    @Flag(help: "Leave the cases open after a reply, instead of setting them to pending.")
    var keepOpen = false

    @Flag(help: "Resolve the cases. A customer who has had no reply needs one.")
    var resolve = false

    @Option(help: .init("Add this tag. Repeatable.", valueName: "tag"))
    var addTag: [String] = []

    @Option(help: .init("Remove this tag. Repeatable.", valueName: "tag"))
    var removeTag: [String] = []

    @Option(help: "Set the priority: low, normal, high or urgent.", transform: Priority.parse)
    var priority: Priority?

    @Option(help: .init("Transfer the cases to this queue.", valueName: "name"))
    var queue: String?

    @Option(help: .init("Write an internal note. Use - for standard input.", valueName: "text"))
    var note: String?

    @Option(help: .init("Assign the cases to this agent, or to \"me\".", valueName: "agent"))
    var assign: String?

    @Option(help: .init("Close the cases, with these close notes.", valueName: "text"))
    var close: String?

    @Flag(help: "Move the cases to the trash, and block their senders.")
    var spam = false

    @Flag(help: "Move the cases to the trash.")
    var delete = false

    @Flag(help: "Restore the cases from the trash.")
    var restore = false

    private var hasSteps: Bool {
        resolve || !addTag.isEmpty || !removeTag.isEmpty || priority != nil || queue != nil
    }

    func validate() throws {
        let isMacro = reply != nil || savedReply != nil || hasSteps
        let actions = [isMacro, note != nil, assign != nil, close != nil, spam, delete, restore]
        guard actions.count(where: \.self) == 1 else {
            throw ValidationError("give one action, such as --reply, --assign or --resolve")
        }
        guard reply == nil || savedReply == nil else {
            throw ValidationError("--reply and --saved-reply exclude each other")
        }
        guard !keepOpen || (reply ?? savedReply) != nil && !resolve else {
            throw ValidationError("--keep-open needs a reply, and excludes --resolve")
        }
        guard !resolve || queue == nil else {
            throw ValidationError("--resolve and --queue exclude each other")
        }
    }

    /// Returns the action, whether it writes to customers, and whether it ends their cases.
    /// Refuses a reply with an unknown placeholder, unless `isSure`.
    func action(
        _ session: Session,
        isSure: Bool
    ) async throws -> (BulkRequest.Action, isReply: Bool, endsCase: Bool) {
        if let note {
            let text = try Texts.read(note)
            return (.note(.with { $0.text = text }), false, false)
        }
        if assign == "me" { return (.assignToMe(EmptyAction()), false, false) }
        if let assign { return (.update(.with { $0.assignee = assign }), false, false) }
        if let close {
            let notes = try Texts.read(close)
            return (.close(.with { $0.notes = notes }), false, true)
        }
        if spam { return (.markSpam(EmptyAction()), false, true) }
        if delete { return (.delete(ReasonAction()), false, true) }
        if restore { return (.restore(EmptyAction()), false, false) }
        var macro = SavedReply()
        if let reply {
            macro.text = try Texts.read(reply)
            guard !macro.text.trimmed.isEmpty else { throw Failure(.badInput, "--reply is empty") }
        }
        if let savedReply {
            let replies = try await session.client.directory.savedReplies()
            guard let found = replies.first(where: { $0.name == savedReply }) else {
                throw Failure(
                    .notFound,
                    "there is no saved reply '\(savedReply)'",
                    hints: ["see 'casectl saved-reply list'"]
                )
            }
            macro = found
        }
        if !isSure, let unknown = macro.unknownPlaceholder {
            throw Failure(
                .badInput,
                "\(unknown) is not a known placeholder",
                hints: [
                    "use {customer}, {first_name}, {agent} or {number}, or add --yes to send it as it is"
                ]
            )
        }
        var action = MacroAction()
        if let savedReply { action.name = savedReply } else { action.text = macro.text }
        (action.addTags, action.removeTags) = (addTag, removeTag)
        (action.priority, action.queue) = (priority, queue ?? "")
        if resolve { action.status = .resolved }
        return (.macro(action), !macro.text.isEmpty, resolve || macro.steps.status == .resolved)
    }
}

extension BulkCase {
    private struct Listed: Decodable {
        let id: String
        let version: UInt64?
    }

    /// Reads `ID`, `ID@VERSION`, or a line of `case list -o json`. A number may stand for `ID`.
    init(line: String) throws {
        self.init()
        let bad = Failure(
            .badInput,
            "'\(line.prefix(40))' is not a case id, ID@VERSION or a case's JSON"
        )
        if line.hasPrefix("{") {
            let listed: Listed
            do { listed = try JSONDecoder().decode(Listed.self, from: Data(line.utf8)) } catch {
                throw bad
            }
            (caseID, seenVersion) = (try CaseID(checking: listed.id), listed.version)
            return
        }
        let parts = line.utf8.split(
            separator: UInt8(ascii: "@"),
            maxSplits: 1,
            omittingEmptySubsequences: false
        )
        .map { String(decoding: $0, as: UTF8.self) }
        seenVersion = parts.count == 2 ? UInt64(parts[1]) : nil
        guard parts.count == 1 || seenVersion != nil else { throw bad }
        caseIDText =
            try CaseNumber(parts[0]) != nil ? parts[0] : CaseID(checking: parts[0]).description
    }
}
