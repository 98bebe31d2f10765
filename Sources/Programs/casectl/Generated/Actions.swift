// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import ArgumentParser
import CaseClient
import CaseModel

extension CaseCommand {
    static let verbs = [
        CommandGroup(name: "Write", subcommands: [CommentVerb.self, AnswerWithoutTakingVerb.self, NoteVerb.self, DraftVerb.self, RequestInfoVerb.self, ForwardVerb.self, SubmitSurveyVerb.self]),
        CommandGroup(name: "Hand over", subcommands: [AssignVerb.self, AcceptVerb.self, DeclineVerb.self, AssignToMeVerb.self, EscalateVerb.self, TransferToQueueVerb.self, TransferToAgentVerb.self, ReassignVerb.self, TakeBackVerb.self, HelpedVerb.self]),
        CommandGroup(name: "Change status", subcommands: [ParkVerb.self, WaitForExternalVerb.self, ResumeVerb.self, ProposeSolutionVerb.self, AcceptSolutionVerb.self, RejectSolutionVerb.self, ThanksVerb.self, MarkReadVerb.self, ReopenVerb.self, CloseVerb.self, WithdrawVerb.self]),
        CommandGroup(name: "Delete", subcommands: [DeleteVerb.self, RestoreVerb.self, EraseVerb.self]),
        CommandGroup(name: "Describe", subcommands: [UpdateVerb.self, AddTagVerb.self, RemoveTagVerb.self, LinkVerb.self, MarkSenderVerb.self, SplitVerb.self, ReviewVerb.self])
    ]
}

extension CommentVerb {
    static let configuration = CommandConfiguration(
        commandName: "comment",
        abstract: "Write a comment that the customer reads.",
        discussion: "If the case waits in a queue, you become its owner, even above your case limit. The mail also goes to everyone on the customer's CC list.\n\nEXAMPLES\n  casectl case comment 0H5K2N8QT40V7 --text \"We are looking into it\"\n  casectl case comment 0H5K2N8QT40V7 --text Done --cc caretaker@example.net\n  casectl case comment 0H5K2N8QT40V7 --text - < answer.txt"
    )
}

struct AnswerWithoutTakingVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "answer-without-taking",
        abstract: "As a supervisor, answer a waiting case and leave it in its queue.",
        discussion: "Withdrawn in cluster version 5.",
        shouldDisplay: false
    )
    @Option(name: .customLong("text"), help: .init("The text. Use - for standard input.", valueName: "text"))
    var text: String
    @OptionGroup var attached: FileOptions
    var files: [String] { attached.file }
    @OptionGroup var copies: CopyOptions
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .answerWithoutTaking(try Texts.read(text)).inCopy(copies)
    }
}

struct NoteVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "note",
        abstract: "Write a note that only staff can read."
    )
    @Option(name: .customLong("text"), help: .init("The text. Use - for standard input.", valueName: "text"))
    var text: String
    @OptionGroup var attached: FileOptions
    var files: [String] { attached.file }
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .note(try Texts.read(text))
    }
}

struct DraftVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "draft",
        abstract: "As an AI agent, suggest an answer.",
        discussion: "Staff see it beside the answer field until the next draft or answer. The customer never sees it."
    )
    @Option(name: .customLong("text"), help: .init("The text. Use - for standard input.", valueName: "text"))
    var text: String
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .draft(try Texts.read(text))
    }
}

struct RequestInfoVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "request-info",
        abstract: "Ask the customer a question; the case waits for the answer."
    )
    @Option(name: .customLong("text"), help: .init("The question. Use - for standard input.", valueName: "text"))
    var text: String
    @Flag(name: .customLong("keep-open"), help: .private)
    var keepOpen: Bool = false
    @OptionGroup var attached: FileOptions
    var files: [String] { attached.file }
    @OptionGroup var copies: CopyOptions
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .requestInfo(try Texts.read(text), keepOpen: keepOpen).inCopy(copies)
    }
}

struct ForwardVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "forward",
        abstract: "Mail a message of the case, with its files, to a third party.",
        discussion: "The mail is kept as a note. Replies come back into the case; the customer sees neither."
    )
    @Option(name: .customLong("to"), help: .init("The third party's mail address.", valueName: "to"))
    var to: String
    @Option(name: .customLong("text"), help: .init("Your own text, above the forwarded message. Use - for standard input.", valueName: "text"))
    var text: String
    @Option(name: .customLong("entry"), help: .init("The number of the message to forward; 0 sends only your text. Internal notes are refused.", valueName: "entry"))
    var entry: UInt64 = 0
    @OptionGroup var attached: FileOptions
    var files: [String] { attached.file }
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .forward(to: to, text: try Texts.read(text), entry: entry)
    }
}

struct SubmitSurveyVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "survey",
        abstract: "As the customer, rate a case that has ended. Works once.",
        aliases: ["submit-survey"]
    )
    @Option(name: .customLong("rating"), help: .init("The rating, from 1 to 5.", valueName: "rating"))
    var rating: UInt8
    @Option(name: .customLong("text"), help: .init("An optional comment. Use - for standard input.", valueName: "text"))
    var text: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .submitSurvey(rating: rating, text: try Texts.read(text))
    }
}

struct AssignVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "assign",
        abstract: "Offer a waiting case to an agent."
    )
    @Option(name: .customLong("to"), help: .init("The agent's name in the directory.", valueName: "agent"))
    var agent: String
    @Option(name: .customLong("reason"), help: .init("The reason. May be empty. Use - for standard input.", valueName: "reason"))
    var reason: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .assign(to: agent, reason: try Texts.read(reason))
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

struct DeclineVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "decline",
        abstract: "Give back a case that was offered to you."
    )
    @Option(name: .customLong("reason"), help: .init("The reason. Use - for standard input.", valueName: "reason"))
    var reason: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .decline(reason: try Texts.read(reason))
    }
}

extension AssignToMeVerb {
    static let configuration = CommandConfiguration(
        commandName: "take",
        abstract: "Take a case and start work on it.",
        discussion: "A case can be taken from its queue, from an AI agent, or from a colleague who is offline.",
        aliases: ["assign-to-me"]
    )
}

extension EscalateVerb {
    static let configuration = CommandConfiguration(
        commandName: "escalate",
        abstract: "Escalate a case to a queue, a team or a supervisor.",
        discussion: "EXAMPLES\n  casectl case escalate 0H5K2N8QT40V7 --to-team second-line --reason \"Needs a refund\"\n  casectl case escalate 0H5K2N8QT40V7 --to-supervisor --reason Threat --summary -"
    )
}

struct TransferToQueueVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "transfer-queue",
        abstract: "Move a case to another queue, with the status new.",
        discussion: "`take-back` can undo the move within ten minutes, unless work on the case has begun.",
        aliases: ["transfer-to-queue"]
    )
    @Option(name: .customLong("to"), help: .init("The queue's name in the directory.", valueName: "queue"))
    var queue: String
    @Option(name: .customLong("reason"), help: .init("The reason. May be empty. Use - for standard input.", valueName: "reason"))
    var reason: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .transfer(toQueue: queue, reason: try Texts.read(reason))
    }
}

struct TransferToAgentVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "transfer-agent",
        abstract: "Offer your case to another agent.",
        aliases: ["transfer-to-agent"]
    )
    @Option(name: .customLong("to"), help: .init("The agent's name in the directory.", valueName: "agent"))
    var agent: String
    @Option(name: .customLong("reason"), help: .init("The reason. May be empty. Use - for standard input.", valueName: "reason"))
    var reason: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .transfer(toAgent: agent, reason: try Texts.read(reason))
    }
}

struct ReassignVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "reassign",
        abstract: "As a supervisor, give a case to any agent, even above their case limit."
    )
    @Option(name: .customLong("to"), help: .init("The agent's name in the directory.", valueName: "agent"))
    var agent: String
    @Option(name: .customLong("reason"), help: .init("The reason. May be empty. Use - for standard input.", valueName: "reason"))
    var reason: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .reassign(to: agent, reason: try Texts.read(reason))
    }
}

struct TakeBackVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "take-back",
        abstract: "Undo your move of a case to another queue.",
        discussion: "The case gets its status and owner back. Works for ten minutes, unless work on the case has begun."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .takeBack
    }
}

struct HelpedVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "helped",
        abstract: "As a supervisor, clear the alert that a case needs help."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .helped
    }
}

struct ParkVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "park",
        abstract: "Put a case on hold for an internal reason.",
        discussion: "EXAMPLES\n  casectl case park 0H5K2N8QT40V7 --reason \"Asked the lab\" --until 2h"
    )
    @Option(name: .customLong("reason"), help: .init("The reason. Use - for standard input.", valueName: "reason"))
    var reason: String
    @Option(name: .customLong("until"), help: .init("The time at which the case resumes by itself. Write 2025-01-31T08:00:00Z, or a span such as 2h.", valueName: "until"))
    var until: String?
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .park(reason: try Texts.read(reason), until: try Times.future(until))
    }
}

struct WaitForExternalVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "wait-external",
        abstract: "Wait for a third party.",
        aliases: ["wait-for-external"]
    )
    @Option(name: .customLong("party"), help: .init("Identifies the external party, by address if one is known.", valueName: "party"))
    var party: String
    @Option(name: .customLong("reason"), help: .init("The reason for waiting. Shown to staff only. Use - for standard input.", valueName: "reason"))
    var reason: String
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .waitForExternal(party: party, reason: try Texts.read(reason))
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

struct ProposeSolutionVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "resolve",
        abstract: "Resolve a case; the customer can object during the reopen window.",
        discussion: "EXAMPLES\n  casectl case resolve 0H5K2N8QT40V7 --message \"We have changed the fuse.\"",
        aliases: ["propose-solution"]
    )
    @Option(name: .customLong("note"), help: .init("The resolution note, for staff. Optional. Use - for standard input.", valueName: "note"))
    var note: String = ""
    @Option(name: .customLong("message"), help: .init("The message to the customer. It is required if the customer has had no reply yet, in writing or by phone. It is also required if their last message rejected a solution. Use - for standard input.", valueName: "message"))
    var message: String = ""
    @OptionGroup var attached: FileOptions
    var files: [String] { attached.file }
    @OptionGroup var copies: CopyOptions
    @OptionGroup var target: VerbOptions
    func validate() throws { try Texts.checkStandardInput(note, message) }
    func action() throws -> CaseOperation {
        .proposeSolution(note: try Texts.read(note), message: try Texts.read(message)).inCopy(copies)
    }
}

struct AcceptSolutionVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "accept-solution",
        abstract: "As the customer, accept the solution; the case closes.",
        discussion: "An optional text is kept as the customer's comment."
    )
    @Option(name: .customLong("text"), help: .init("The text. Use - for standard input.", valueName: "text"))
    var text: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .acceptSolution(saying: try Texts.read(text))
    }
}

struct RejectSolutionVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "reject-solution",
        abstract: "As the customer, reject the solution; the case opens again."
    )
    @Option(name: .customLong("reason"), help: .init("The reason. Use - for standard input.", valueName: "reason"))
    var reason: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .rejectSolution(reason: try Texts.read(reason))
    }
}

struct ThanksVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "no-reply-needed",
        abstract: "Resolve a case whose last message needs no reply, such as a thank-you.",
        discussion: "This works if the customer wrote after a solution and staff have not replied since, and on a follow-up case without a reply. Nothing is sent. The reopen window starts again.",
        aliases: ["thanks"]
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .thanks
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

struct ReopenVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "reopen",
        abstract: "Reopen a resolved case."
    )
    @Option(name: .customLong("reason"), help: .init("The reason. Use - for standard input.", valueName: "reason"))
    var reason: String
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .reopen(reason: try Texts.read(reason))
    }
}

struct CloseVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "close",
        abstract: "Close a case. Staff must give close notes; customers need none."
    )
    @Option(name: .customLong("notes"), help: .init("The text. Use - for standard input.", valueName: "text"))
    var text: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .close(notes: try Texts.read(text))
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

extension DeleteVerb {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Put a case into the bin.",
        discussion: "Only supervisors see the bin. They can restore the case for 30 days, after which it is erased. Agents may delete their own cases and cases on which work has not begun. Supervisors may delete any case."
    )
}

struct RestoreVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "As a supervisor, restore a case from the bin.",
        discussion: "If its owner has left meanwhile, the case waits in its queue."
    )
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .restore
    }
}

extension EraseVerb {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "As a supervisor, permanently erase a case's contents and customer data.",
        discussion: "The audit trail and the statistics are kept. Running nodes erase the contents within a minute; a node that is down does so when it returns. If a message was split off into another case, erase that case too."
    )
}

extension UpdateVerb {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change a case's fields; the others keep their values.",
        discussion: "EXAMPLES\n  casectl case update 0H5K2N8QT40V7 --title \"Door stuck, floor 3\" --priority high\n  casectl case update 0H5K2N8QT40V7 --field floor=3 --field colour="
    )
}

struct AddTagVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "tag",
        abstract: "Adds a tag.",
        aliases: ["add-tag"]
    )
    @Option(name: .customLong("tag"), help: .init("The text.", valueName: "text"))
    var text: String
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .addTag(text)
    }
}

struct RemoveTagVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "untag",
        abstract: "Removes a tag.",
        aliases: ["remove-tag"]
    )
    @Option(name: .customLong("tag"), help: .init("The text.", valueName: "text"))
    var text: String
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .removeTag(text)
    }
}

extension LinkVerb {
    static let configuration = CommandConfiguration(
        commandName: "link",
        abstract: "Link a case to another one."
    )
}

struct MarkSenderVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "mark-sender",
        abstract: "Set the role of another sender in a case.",
        discussion: "Mail from a `customer` (the customer at another address) or a `participant` can change the case's status. Participants also get a copy of each reply. Mail from a `machine` is stored as notes. `other` clears the role. The role applies to the case and its follow-ups, and gives no access."
    )
    @Option(name: .customLong("address"), help: .init("The address, without a display name.", valueName: "address"))
    var address: String
    @Option(name: .customLong("as"), help: .init("The sender's role in the case. One of: \(SenderKind.choices).", valueName: "kind"), transform: SenderKind.parse)
    var kind: SenderKind
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .markSender(address, as: kind)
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

struct ReviewVerb: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "review",
        abstract: "As a reviewer, grade a case and add remarks. The customer sees neither."
    )
    @Option(name: .customLong("mark"), help: .init("1 (poor) to 5 (excellent).", valueName: "mark"))
    var mark: UInt32
    @Option(name: .customLong("remarks"), help: .init("At most 4,096 bytes; may be empty. Use - for standard input.", valueName: "remarks"))
    var remarks: String = ""
    @OptionGroup var target: VerbOptions
    func action() throws -> CaseOperation {
        .review(mark: mark, remarks: try Texts.read(remarks))
    }
}
