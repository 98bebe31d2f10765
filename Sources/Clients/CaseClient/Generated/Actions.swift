// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import CaseAPI
import Primitives

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

extension CaseOperation {
    /// Reply to the customer.
    ///
    /// If no person has accepted the case, you become its assignee, even above your case limit. A reply
    /// sets the case to pending, unless the queue or the reply says to keep it open. The email also
    /// goes to everyone on the customer's Cc list. An integration's reply leaves in the company's name,
    /// changes neither status nor assignee, and is no first response.
    public static func reply(_ text: String, fromCustomer: Bool = false) -> CaseOperation {
        CaseOperation(.reply(.with {
            $0.text = text
            $0.fromCustomer = fromCustomer
        }))
    }

    /// Send the scheduled reply now, as your own.
    public static func sendNow(entry: UInt64 = 0) -> CaseOperation {
        CaseOperation(.sendNow(.with {
            $0.entry = entry
        }))
    }

    /// Cancel the scheduled reply; it stays on the case as a draft.
    public static func cancelSend(entry: UInt64 = 0, discard: Bool = false) -> CaseOperation {
        CaseOperation(.cancelSend(.with {
            $0.entry = entry
            $0.discard = discard
        }))
    }

    /// Write an internal note, which only staff can read.
    ///
    /// @name mentions a colleague who may read the case, and puts it into their list of mentions.
    public static func note(_ text: String) -> CaseOperation {
        CaseOperation(.note(.with {
            $0.text = text
        }))
    }

    /// As an AI agent, suggest an answer.
    ///
    /// Staff see it beside the answer field until the next draft or answer. The customer never sees
    /// it.
    public static func draft(_ text: String) -> CaseOperation {
        CaseOperation(.draft(.with {
            $0.text = text
        }))
    }

    /// Ask the customer a question; the case waits for the answer.
    public static func requestInfo(_ text: String) -> CaseOperation {
        CaseOperation(.requestInfo(.with {
            $0.text = text
        }))
    }

    /// Email a message and its attachments to a third party.
    ///
    /// The email is kept as an internal note. Replies come back into the case; the customer sees neither.
    public static func forward(to: String, text: String, entry: UInt64 = 0) -> CaseOperation {
        CaseOperation(.forward(.with {
            $0.to = to
            $0.text = text
            $0.entry = entry
        }))
    }

    /// As the customer, rate a resolved or closed case. The rating can be changed until the case closes.
    public static func rate(rating: UInt8, text: String = "") -> CaseOperation {
        CaseOperation(.rate(.init(rating: rating, text: text)))
    }

    /// Assign a case to an agent.
    ///
    /// A supervisor offers an unassigned case to an available agent. On a case that has an assignee,
    /// this is a `reassign`. For an agent it is always a `transfer_to_agent`.
    public static func assign(to agent: String, reason: String = "") -> CaseOperation {
        CaseOperation(.assign(.with {
            $0.agent = agent
            $0.reason = reason
        }))
    }

    /// Start work on a case that was offered to you.
    public static let accept = CaseOperation(.accept(.init()))

    /// Give back a case that was offered to you.
    public static func decline(reason: String = "") -> CaseOperation {
        CaseOperation(.decline(.with {
            $0.reason = reason
        }))
    }

    /// Assign a case to yourself and start work on it.
    ///
    /// A case can be taken from its queue, from an AI agent, or from a colleague who has not accepted
    /// it or is offline.
    public static func takeOver(from: String) -> CaseOperation {
        CaseOperation(.assignToMe(.with {
            $0.from = from
        }))
    }

    /// Transfer a case to another queue, with the status new.
    ///
    /// `undo_transfer` can undo the transfer within ten minutes, unless work on the case has begun.
    public static func transfer(toQueue queue: String, reason: String = "") -> CaseOperation {
        CaseOperation(.transferToQueue(.with {
            $0.queue = queue
            $0.reason = reason
        }))
    }

    /// Transfer a case to another agent.
    public static func transfer(toAgent agent: String, reason: String = "") -> CaseOperation {
        CaseOperation(.transferToAgent(.with {
            $0.agent = agent
            $0.reason = reason
        }))
    }

    /// As a supervisor, assign a case to any agent, even above their case limit.
    ///
    /// A resolved case stays resolved.
    public static func reassign(to agent: String, reason: String = "") -> CaseOperation {
        CaseOperation(.reassign(.with {
            $0.agent = agent
            $0.reason = reason
        }))
    }

    /// Undo your transfer of a case to another queue.
    ///
    /// The case gets its status and assignee back. Works for ten minutes, unless work on the case has
    /// begun.
    public static let undoTransfer = CaseOperation(.undoTransfer(.init()))

    /// As a supervisor, dismiss a case's supervisor alert.
    public static let dismissAlert = CaseOperation(.dismissAlert(.init()))

    /// Put a case on hold for an internal reason.
    public static func park(reason: String = "", until: Date? = nil) -> CaseOperation {
        CaseOperation(.park(.with {
            $0.reason = reason
            $0.until = until
        }))
    }

    /// Wait for a third party.
    public static func waitOnThirdParty(party: String, reason: String = "") -> CaseOperation {
        CaseOperation(.waitOnThirdParty(.with {
            $0.party = party
            $0.reason = reason
        }))
    }

    /// Resume work on a parked or pending case.
    public static let resume = CaseOperation(.resume(.init()))

    /// Resolve a case; the customer can object during the reopen window.
    ///
    /// Without a message nothing is sent. If no person has accepted the case, you become its assignee,
    /// even above your case limit.
    public static func resolve(note: String = "", message: String = "") -> CaseOperation {
        CaseOperation(.resolve(.with {
            $0.note = note
            $0.message = message
        }))
    }

    /// Resolve a case whose last message needs no reply, such as a thank-you.
    ///
    /// This is a `resolve` without a message, and the case's history says so.
    public static let noReplyNeeded = CaseOperation(.noReplyNeeded(.init()))

    /// As the customer, accept the solution; the case closes.
    ///
    /// An optional text is kept as the customer's comment.
    public static func acceptSolution(saying text: String = "") -> CaseOperation {
        CaseOperation(.acceptSolution(.with {
            $0.text = text
        }))
    }

    /// As the customer, reject the solution; the case opens again.
    public static func rejectSolution(reason: String = "") -> CaseOperation {
        CaseOperation(.rejectSolution(.with {
            $0.reason = reason
        }))
    }

    /// Mark the customer's comment on an accepted solution as read.
    public static let markRead = CaseOperation(.markRead(.init()))

    /// Reopen a resolved case; it returns to its assignee.
    public static func reopen(reason: String = "") -> CaseOperation {
        CaseOperation(.reopen(.with {
            $0.reason = reason
        }))
    }

    /// Close a case. Staff must give close notes; customers need none.
    public static func close(notes: String = "") -> CaseOperation {
        CaseOperation(.close(.with {
            $0.notes = notes
        }))
    }

    /// As the customer, close a resolved case and remove it from your page.
    public static let withdraw = CaseOperation(.withdraw(.init()))

    /// Move a case to the trash.
    ///
    /// Only supervisors see the trash. They can restore the case for 30 days, after which it is
    /// erased. Agents may delete their own cases and cases on which work has not begun. Supervisors
    /// may delete any case.
    public static func delete(reason: String = "") -> CaseOperation {
        CaseOperation(.delete(.with {
            $0.reason = reason
        }))
    }

    /// Move a case to the trash as spam, and block its sender.
    ///
    /// No statistics count the case. A sender is not blocked if the address may be forged, was only
    /// typed into a form or chat, differs from the email's Reply-To, or belongs to the company or to
    /// a registered customer. `restore` undoes both steps; you may do that yourself for ten minutes.
    /// A supervisor also uses it to discard a suspended case, which is then erased after 30 days.
    public static let markSpam = CaseOperation(.markSpam(.init()))

    /// As a supervisor, restore a case from the trash.
    ///
    /// If its assignee has left meanwhile, the case waits in its queue. Restoring spam unblocks its
    /// sender's address or number, but not a domain.
    public static let restore = CaseOperation(.restore(.init()))

    /// As a supervisor, permanently erase a case's contents and customer data.
    ///
    /// The audit trail and the statistics are kept. Running nodes erase the contents within a
    /// minute; a node that is down does so when it returns. If a message was split off into another
    /// case, erase that case too. The reason is kept: leave names out.
    public static func erase(reason: String = "") -> CaseOperation {
        CaseOperation(.erase(.with {
            $0.reason = reason
        }))
    }

    /// As a supervisor, permanently remove one message or attachment, or chosen words.
    ///
    /// With a message go its original email and a title that came from it, and an unsent email is
    /// not sent. Words are overwritten with X in every text of the case and of the cases merged with
    /// it, also in quotations, and the original emails that hold them go. The audit trail is kept. A
    /// follow-up, and a case that was split off, are not changed.
    public static func redact(entry: UInt64 = 0, attachment: UInt32 = 0) -> CaseOperation {
        CaseOperation(.redact(.with {
            $0.entry = entry
            $0.attachment = attachment
        }))
    }

    /// Add a tag.
    public static func addTag(_ tag: String) -> CaseOperation {
        CaseOperation(.addTag(.with {
            $0.tag = tag
        }))
    }

    /// Remove a tag.
    public static func removeTag(_ tag: String) -> CaseOperation {
        CaseOperation(.removeTag(.with {
            $0.tag = tag
        }))
    }

    /// Link a case to another one.
    ///
    /// The caller must be able to read the other case.
    public static func link(_ kind: LinkKind, to id: CaseID) -> CaseOperation {
        CaseOperation(.link(.with {
            $0.kind = kind
            $0.id = id
        }))
    }

    /// Set the role of another sender in a case.
    ///
    /// Email from a `customer` (the customer at another address) or a `participant` can change the
    /// case's status. Participants also get a copy of each reply. Email from a `automated` is stored
    /// as notes. `other` clears the role. The role applies to the case and its follow-ups, and gives
    /// no access.
    public static func markSender(_ email: String, as kind: SenderKind) -> CaseOperation {
        CaseOperation(.markSender(.init(email: email, kind: kind)))
    }

    /// Create a new, linked case from one incoming message.
    ///
    /// The message's sender becomes the new case's customer. The result refers to the new case.
    public static func split(entry: UInt64) -> CaseOperation {
        CaseOperation(.split(.with {
            $0.entry = entry
        }))
    }

    /// Close a case, and continue its matter in another one.
    ///
    /// Nothing moves: staff read both cases as one conversation, and replies to either reach the other
    /// case. No customer sees the other's messages. Your replies go to the other case's customer. If
    /// the outcome is unknown, repeat the command with the same key, which finishes it.
    public static func merge(into: CaseID) -> CaseOperation {
        CaseOperation(.merge(.with {
            $0.into = into
        }))
    }

    /// Open a merged case again.
    ///
    /// It returns to its assignee, or else to its queue. An archived case gets a follow-up, to which the
    /// result refers. Messages that came meanwhile stay on the other case, and can be split off.
    public static let undoMerge = CaseOperation(.undoMerge(.init()))

    /// As a reviewer or supervisor, rate a case and add a comment. The customer sees neither.
    public static func review(rating: UInt32, comment: String = "") -> CaseOperation {
        CaseOperation(.review(.init(rating: rating, comment: comment)))
    }

    /// The action of this name, with its fields read from a form; nil for an unknown name.
    package init?(named name: String, _ value: (_ field: String) -> String) {
        switch name {
        case "reply":
            self = .reply(value("text"), fromCustomer: !value("from_customer").isEmpty)
        case "send-now":
            self = .sendNow(entry: UInt64(value("entry")) ?? 0)
        case "cancel-send":
            self = .cancelSend(entry: UInt64(value("entry")) ?? 0, discard: !value("discard").isEmpty)
        case "note":
            self = .note(value("text"))
        case "draft":
            self = .draft(value("text"))
        case "request-info":
            self = .requestInfo(value("text"))
        case "forward":
            self = .forward(to: value("to"), text: value("text"), entry: UInt64(value("entry")) ?? 0)
        case "rate":
            self = .rate(rating: UInt8(value("rating")) ?? 0, text: value("text"))
        case "assign":
            self = .assign(to: value("agent"), reason: value("reason"))
        case "accept":
            self = .accept
        case "decline":
            self = .decline(reason: value("reason"))
        case "assign-to-me":
            self = .takeOver(from: value("from"))
        case "transfer-to-queue":
            self = .transfer(toQueue: value("queue"), reason: value("reason"))
        case "transfer-to-agent":
            self = .transfer(toAgent: value("agent"), reason: value("reason"))
        case "reassign":
            self = .reassign(to: value("agent"), reason: value("reason"))
        case "undo-transfer":
            self = .undoTransfer
        case "dismiss-alert":
            self = .dismissAlert
        case "park":
            self = .park(reason: value("reason"), until: .init(milliseconds: Int64(value("until")) ?? 0))
        case "wait-on-third-party":
            self = .waitOnThirdParty(party: value("party"), reason: value("reason"))
        case "resume":
            self = .resume
        case "resolve":
            self = .resolve(note: value("note"), message: value("message"))
        case "no-reply-needed":
            self = .noReplyNeeded
        case "accept-solution":
            self = .acceptSolution(saying: value("text"))
        case "reject-solution":
            self = .rejectSolution(reason: value("reason"))
        case "mark-read":
            self = .markRead
        case "reopen":
            self = .reopen(reason: value("reason"))
        case "close":
            self = .close(notes: value("notes"))
        case "withdraw":
            self = .withdraw
        case "delete":
            self = .delete(reason: value("reason"))
        case "mark-spam":
            self = .markSpam
        case "restore":
            self = .restore
        case "erase":
            self = .erase(reason: value("reason"))
        case "redact":
            self = .redact(entry: UInt64(value("entry")) ?? 0, attachment: UInt32(value("attachment")) ?? 0)
        case "add-tag":
            self = .addTag(value("tag"))
        case "remove-tag":
            self = .removeTag(value("tag"))
        case "link":
            guard let kind = LinkKind(label: value("kind")) else { return nil }
            guard let id = CaseID(value("id")) else { return nil }
            self = .link(kind, to: id)
        case "mark-sender":
            guard let kind = SenderKind(label: value("kind")) else { return nil }
            self = .markSender(value("email"), as: kind)
        case "split":
            self = .split(entry: UInt64(value("entry")) ?? 0)
        case "merge":
            guard let into = CaseID(value("into")) else { return nil }
            self = .merge(into: into)
        case "undo-merge":
            self = .undoMerge
        case "review":
            self = .review(rating: UInt32(value("rating")) ?? 0, comment: value("comment"))
        default: return nil
        }
    }
}
