// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import ArgumentParser
import CaseClient

extension CaseCommand {
    static let verbs = [
        CommandGroup(name: "Write", subcommands: [ReplyVerb.self, SendLaterVerb.self, SendNowVerb.self, CancelSendVerb.self, MacroVerb.self, NoteVerb.self, DraftVerb.self, RequestInfoVerb.self, ForwardVerb.self, RateVerb.self]),
        CommandGroup(name: "Hand over", subcommands: [AssignVerb.self, AcceptVerb.self, DeclineVerb.self, AssignToMeVerb.self, EscalateVerb.self, TransferToQueueVerb.self, TransferToAgentVerb.self, ReassignVerb.self, UndoTransferVerb.self, DismissAlertVerb.self]),
        CommandGroup(name: "Change status", subcommands: [ParkVerb.self, WaitOnThirdPartyVerb.self, ResumeVerb.self, ResolveVerb.self, NoReplyNeededVerb.self, AcceptSolutionVerb.self, RejectSolutionVerb.self, MarkReadVerb.self, ReopenVerb.self, CloseVerb.self, WithdrawVerb.self]),
        CommandGroup(name: "Delete", subcommands: [DeleteVerb.self, MarkSpamVerb.self, RestoreVerb.self, EraseVerb.self, RedactVerb.self]),
        CommandGroup(name: "Describe", subcommands: [UpdateVerb.self, AddTagVerb.self, RemoveTagVerb.self, LinkVerb.self, MarkSenderVerb.self, SplitVerb.self, MergeVerb.self, UndoMergeVerb.self, ReviewVerb.self])
    ]
}

extension ReplyVerb: TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "reply",
        abstract: "Reply to the customer.",
        discussion: "If no person has accepted the case, you become its assignee, even above your case limit. A reply sets the case to pending, unless the queue or the reply says to keep it open. The email also goes to everyone on the customer's Cc list. An integration's reply leaves in the company's name, changes neither status nor assignee, and is no first response.\n\nEXAMPLES\n  casectl case reply ID \"We are looking into it\"\n  casectl case reply ID Done --cc caretaker@example.net\n  casectl case reply ID \"I will check and get back to you\" --keep-open\n  casectl case reply ID - < answer.txt"
    )
    static let textHelp = "The text."
    static let isTextRequired = true
}

extension SendLaterVerb: TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "send-later",
        abstract: "Reply to the customer at a later time.",
        discussion: "You become the assignee as with a reply now. The customer sees nothing until then. The reply becomes a draft if the customer writes first, or if the case gets another assignee or reply, or ends. A case has one scheduled reply at a time.\n\nEXAMPLES\n  casectl case send-later ID \"Your parcel has left\" --at 2h\n  casectl case send-later ID \"It works again\" --at 3d --resolve"
    )
    static let textHelp = "The reply."
    static let isTextRequired = true
}

struct SendNowVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "send-now",
        abstract: "Send the scheduled reply now, as your own."
    )
    @Option(name: .customLong("entry"), help: .init("Do it only if the scheduled reply has this number in the case's history.", valueName: "entry"))
    var entry: UInt64 = 0
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .sendNow(entry: entry)
    }
}

struct CancelSendVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "cancel-send",
        abstract: "Cancel the scheduled reply; it stays on the case as a draft."
    )
    @Option(name: .customLong("entry"), help: .init("Do it only if the scheduled reply has this number in the case's history.", valueName: "entry"))
    var entry: UInt64 = 0
    @Flag(name: .customLong("discard"), help: .init("Remove the reply or its draft from the case.", valueName: "discard"))
    var discard: Bool = false
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .cancelSend(entry: entry, discard: discard)
    }
}

extension MacroVerb {
    static let configuration = CommandConfiguration(
        commandName: "macro",
        abstract: "Send a saved reply to the customer, and run its steps.",
        discussion: "The reply, the status, the tags, the priority and the queue are one change. If one of them is refused, nothing happens.\n\nEXAMPLES\n  casectl case macro ID Refund"
    )
}

struct NoteVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "note",
        abstract: "Write an internal note, which only staff can read.",
        discussion: "@name mentions a colleague who may read the case, and puts it into their list of mentions."
    )
    static let textHelp = "The text."
    static let isTextRequired = true
    @OptionGroup var attached: AttachmentOptions
    var files: [String] { attached.paths }
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .note(try text.read())
    }
}

struct DraftVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "draft",
        abstract: "As an AI agent, suggest an answer.",
        discussion: "Staff see it beside the answer field until the next draft or answer. The customer never sees it."
    )
    static let textHelp = "The text."
    static let isTextRequired = true
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .draft(try text.read())
    }
}

struct RequestInfoVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "request-info",
        abstract: "Ask the customer a question; the case waits for the answer."
    )
    static let textHelp = "The question."
    static let isTextRequired = true
    @OptionGroup var attached: AttachmentOptions
    var files: [String] { attached.paths }
    @OptionGroup var copies: CcOptions
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .requestInfo(try text.read()).copying(copies)
    }
}

struct ForwardVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "forward",
        abstract: "Email a message and its attachments to a third party.",
        discussion: "The email is kept as an internal note. Replies come back into the case; the customer sees neither."
    )
    static let textHelp = "Your own text, above the forwarded message."
    static let isTextRequired = true
    @Option(name: .customLong("to"), help: .init("The third party's email address.", valueName: "to"))
    var to: String
    @Option(name: .customLong("entry"), help: .init("The number of the message to forward; 0 sends only your text. Internal notes are refused.", valueName: "entry"))
    var entry: UInt64 = 0
    @OptionGroup var attached: AttachmentOptions
    var files: [String] { attached.paths }
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .forward(to: to, text: try text.read(), entry: entry)
    }
}

struct RateVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "rate",
        abstract: "As the customer, rate a resolved or closed case. The rating can be changed until the case closes."
    )
    static let textHelp = "An optional comment."
    static let isTextRequired = false
    @Option(name: .customLong("rating"), help: .init("The rating, from 1 to 5.", valueName: "rating"))
    var rating: UInt8
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .rate(rating: rating, text: try text.read())
    }
}

struct AssignVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "assign",
        abstract: "Assign a case to an agent.",
        discussion: "A supervisor offers an unassigned case to an available agent. On a case that has an assignee, this is a `reassign`. For an agent it is always a `transfer_to_agent`."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @Option(name: .customLong("to"), help: .init("The agent's user name.", valueName: "agent"))
    var agent: String
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .assign(to: agent, reason: try text.read())
    }
}

struct AcceptVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "accept",
        abstract: "Start work on a case that was offered to you."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .accept
    }
}

struct DeclineVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "decline",
        abstract: "Give back a case that was offered to you."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .decline(reason: try text.read())
    }
}

extension AssignToMeVerb {
    static let configuration = CommandConfiguration(
        commandName: "assign-to-me",
        abstract: "Assign a case to yourself and start work on it.",
        discussion: "A case can be taken from its queue, from an AI agent, or from a colleague who has not accepted it or is offline."
    )
}

extension EscalateVerb: TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "escalate",
        abstract: "Escalate a case to a queue, a team or a supervisor.",
        discussion: "EXAMPLES\n  casectl case escalate ID --to-team second-line \"Needs a refund\"\n  casectl case escalate ID --to-supervisor Threat --summary -"
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
}

struct TransferToQueueVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer-to-queue",
        abstract: "Transfer a case to another queue, with the status new.",
        discussion: "`undo_transfer` can undo the transfer within ten minutes, unless work on the case has begun."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @Option(name: .customLong("to"), help: .init("The queue's name.", valueName: "queue"))
    var queue: String
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .transfer(toQueue: queue, reason: try text.read())
    }
}

struct TransferToAgentVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer-to-agent",
        abstract: "Transfer a case to another agent."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @Option(name: .customLong("to"), help: .init("The agent's user name.", valueName: "agent"))
    var agent: String
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .transfer(toAgent: agent, reason: try text.read())
    }
}

struct ReassignVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "reassign",
        abstract: "As a supervisor, assign a case to any agent, even above their case limit.",
        discussion: "A resolved case stays resolved."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @Option(name: .customLong("to"), help: .init("The agent's user name.", valueName: "agent"))
    var agent: String
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .reassign(to: agent, reason: try text.read())
    }
}

struct UndoTransferVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "undo-transfer",
        abstract: "Undo your transfer of a case to another queue.",
        discussion: "The case gets its status and assignee back. Works for ten minutes, unless work on the case has begun."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .undoTransfer
    }
}

struct DismissAlertVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "dismiss-alert",
        abstract: "As a supervisor, dismiss a case's supervisor alert."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .dismissAlert
    }
}

struct ParkVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "park",
        abstract: "Put a case on hold for an internal reason.",
        discussion: "EXAMPLES\n  casectl case park ID \"Asked the lab\" --until 2h\n  casectl case park ID \"Part on order\" --until 2030-03-01"
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @Option(name: .customLong("until"), help: .init("The time at which the case resumes by itself. Write 2030-01-31, '2030-01-31 08:00', or a duration such as 2h.", valueName: "until"))
    var until: String?
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .park(reason: try text.read(), until: .init(milliseconds: try Times.future(until)))
    }
}

struct WaitOnThirdPartyVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait-on-third-party",
        abstract: "Wait for a third party."
    )
    static let textHelp = "The reason for waiting. Staff only."
    static let isTextRequired = false
    @Option(name: .customLong("party"), help: .init("Identifies the third party, by address if one is known.", valueName: "party"))
    var party: String
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .waitOnThirdParty(party: party, reason: try text.read())
    }
}

struct ResumeVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Resume work on a parked or pending case."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .resume
    }
}

struct ResolveVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "resolve",
        abstract: "Resolve a case; the customer can object during the reopen window.",
        discussion: "Without a message nothing is sent. If no person has accepted the case, you become its assignee, even above your case limit.\n\nEXAMPLES\n  casectl case resolve ID \"We have changed the fuse.\"\n  casectl case resolve ID \"It works again.\" --note \"Fuse 3\""
    )
    static let textHelp = "The message to the customer. It is required if the customer has had no reply yet, in writing or by phone. It is also required if their last message rejected a solution."
    static let isTextRequired = false
    @Option(name: .customLong("note"), help: .init("The resolution note, for staff. Use - for standard input.", valueName: "note"))
    var note: String = ""
    @OptionGroup var attached: AttachmentOptions
    var files: [String] { attached.paths }
    @OptionGroup var copies: CcOptions
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func validate() throws { try Texts.checkStandardInput(note, text.given) }
    func action() throws -> CaseOperation {
        .resolve(note: try Texts.read(note), message: try text.read()).copying(copies)
    }
}

struct NoReplyNeededVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "no-reply-needed",
        abstract: "Resolve a case whose last message needs no reply, such as a thank-you.",
        discussion: "This is a `resolve` without a message, and the case's history says so."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .noReplyNeeded
    }
}

struct AcceptSolutionVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "accept-solution",
        abstract: "As the customer, accept the solution; the case closes.",
        discussion: "An optional text is kept as the customer's comment."
    )
    static let textHelp = "The text."
    static let isTextRequired = false
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .acceptSolution(saying: try text.read())
    }
}

struct RejectSolutionVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "reject-solution",
        abstract: "As the customer, reject the solution; the case opens again."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .rejectSolution(reason: try text.read())
    }
}

struct MarkReadVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "mark-read",
        abstract: "Mark the customer's comment on an accepted solution as read."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .markRead
    }
}

struct ReopenVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "reopen",
        abstract: "Reopen a resolved case; it returns to its assignee."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .reopen(reason: try text.read())
    }
}

struct CloseVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "close",
        abstract: "Close a case. Staff must give close notes; customers need none."
    )
    static let textHelp = "The close notes, which only staff can read. Staff must give them."
    static let isTextRequired = false
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .close(notes: try text.read())
    }
}

struct WithdrawVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "withdraw",
        abstract: "As the customer, close a resolved case and remove it from your page."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .withdraw
    }
}

extension DeleteVerb: TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Move a case to the trash.",
        discussion: "Only supervisors see the trash. They can restore the case for 30 days, after which it is erased. Agents may delete their own cases and cases on which work has not begun. Supervisors may delete any case."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
}

struct MarkSpamVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "mark-spam",
        abstract: "Move a case to the trash as spam, and block its sender.",
        discussion: "No statistics count the case. A sender is not blocked if the address may be forged, was only typed into a form or chat, differs from the email's Reply-To, or belongs to the company or to a registered customer. `restore` undoes both steps; you may do that yourself for ten minutes. A supervisor also uses it to discard a suspended case, which is then erased after 30 days."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .markSpam
    }
}

struct RestoreVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "As a supervisor, restore a case from the trash.",
        discussion: "If its assignee has left meanwhile, the case waits in its queue. Restoring spam unblocks its sender's address or number, but not a domain."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .restore
    }
}

extension EraseVerb: TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "As a supervisor, permanently erase a case's contents and customer data.",
        discussion: "The audit trail and the statistics are kept. Running nodes erase the contents within a minute; a node that is down does so when it returns. If a message was split off into another case, erase that case too. The reason is kept: leave names out."
    )
    static let textHelp = "The reason."
    static let isTextRequired = false
}

extension RedactVerb {
    static let configuration = CommandConfiguration(
        commandName: "redact",
        abstract: "As a supervisor, permanently remove one message or attachment, or chosen words.",
        discussion: "With a message go its original email and a title that came from it, and an unsent email is not sent. Words are overwritten with X in every text of the case and of the cases merged with it, also in quotations, and the original emails that hold them go. The audit trail is kept. A follow-up, and a case that was split off, are not changed.\n\nEXAMPLES\n  casectl case redact ID --entry 4\n  casectl case redact ID --entry 4 --attachment 1\n  casectl case redact ID --words - < words.txt"
    )
}

extension UpdateVerb {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change a case's fields, tags, queue and assignee; the others keep their values.",
        discussion: "All of it is one change. If one part is refused, nothing happens.\n\nEXAMPLES\n  casectl case update ID --title \"Door stuck, floor 3\" --priority high\n  casectl case update ID --field floor=3 --field color=\n  casectl case update ID --add-tag vip --queue billing --assignee eva"
    )
}

struct AddTagVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "add-tag",
        abstract: "Add a tag."
    )
    static let textHelp = "The tag."
    static let isTextRequired = true
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .addTag(try text.read())
    }
}

struct RemoveTagVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove-tag",
        abstract: "Remove a tag."
    )
    static let textHelp = "The tag."
    static let isTextRequired = true
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .removeTag(try text.read())
    }
}

extension LinkVerb {
    static let configuration = CommandConfiguration(
        commandName: "link",
        abstract: "Link a case to another one.",
        discussion: "The caller must be able to read the other case."
    )
}

struct MarkSenderVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "mark-sender",
        abstract: "Set the role of another sender in a case.",
        discussion: "Email from a `customer` (the customer at another address) or a `participant` can change the case's status. Participants also get a copy of each reply. Email from a `automated` is stored as notes. `other` clears the role. The role applies to the case and its follow-ups, and gives no access."
    )
    @Option(name: .customLong("email"), help: .init("The address, without a display name.", valueName: "email"))
    var email: String
    @Option(name: .customLong("as"), help: .init("The sender's role in the case. One of: \(SenderKind.choices).", valueName: "kind"), transform: SenderKind.parse)
    var kind: SenderKind
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .markSender(email, as: kind)
    }
}

struct SplitVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "split",
        abstract: "Create a new, linked case from one incoming message.",
        discussion: "The message's sender becomes the new case's customer. The result refers to the new case."
    )
    @Option(name: .customLong("entry"), help: .init("The message's number in the case's history.", valueName: "entry"))
    var entry: UInt64
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .split(entry: entry)
    }
}

extension MergeVerb {
    static let configuration = CommandConfiguration(
        commandName: "merge",
        abstract: "Close a case, and continue its matter in another one.",
        discussion: "Nothing moves: staff read both cases as one conversation, and replies to either reach the other case. No customer sees the other's messages. Your replies go to the other case's customer. If the outcome is unknown, repeat the command with the same key, which finishes it.\n\nEXAMPLES\n  casectl case merge ID --into OTHER_ID"
    )
}

struct UndoMergeVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "undo-merge",
        abstract: "Open a merged case again.",
        discussion: "It returns to its assignee, or else to its queue. An archived case gets a follow-up, to which the result refers. Messages that came meanwhile stay on the other case, and can be split off."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .undoMerge
    }
}

struct ReviewVerb: CaseVerb, TextCommand {
    static let configuration = CommandConfiguration(
        commandName: "review",
        abstract: "As a reviewer or supervisor, rate a case and add a comment. The customer sees neither."
    )
    static let textHelp = "The reviewer's comment."
    static let isTextRequired = false
    @Option(name: .customLong("rating"), help: .init("1 (poor) to 5 (excellent).", valueName: "rating"))
    var rating: UInt32
    @OptionGroup var target: VerbOptions
    @OptionGroup var text: TextOptions<Self>
    func action() throws -> CaseOperation {
        .review(rating: rating, comment: try text.read())
    }
}
