// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import CaseAPI
import CaseModel
import Primitives

extension ExecuteRequest {
    /// The actions that `Execute` takes. The others are the system's, or steps of other calls.
    static let actionNames: Set<ActionName> = [
        .reply,
        .sendLater,
        .sendNow,
        .cancelSend,
        .note,
        .draft,
        .requestInfo,
        .forward,
        .rate,
        .assign,
        .accept,
        .decline,
        .assignToMe,
        .escalate,
        .transferToQueue,
        .transferToAgent,
        .reassign,
        .undoTransfer,
        .dismissAlert,
        .park,
        .waitOnThirdParty,
        .resume,
        .resolve,
        .acceptSolution,
        .rejectSolution,
        .markRead,
        .reopen,
        .close,
        .withdraw,
        .delete,
        .markSpam,
        .restore,
        .erase,
        .redact,
        .update,
        .addTag,
        .removeTag,
        .link,
        .markSender,
        .split,
        .merge,
        .undoMerge,
        .review
    ]

    /// The action, checked field by field, with names resolved in the directory.
    package func caseAction(directory: some DirectoryLookup) throws(RequestError) -> CaseAction {
        switch action {
        case nil: throw RequestError("action", "is required, or is not known here")
        case .reply(let body): try body.action(directory)
        case .sendLater(let body): try body.action(directory)
        case .sendNow(let body): .sendNow(entry: body.entry)
        case .cancelSend(let body): .cancelSend(entry: body.entry, discard: body.discard)
        case .macro(let body): try body.action(directory)
        case .note(let body): try .note(Check.required(body.text, "note.text"))
        case .draft(let body): try .draft(Check.required(body.text, "draft.text"))
        case .requestInfo(let body): try .requestInfo(question: Check.required(body.text, "request_info.text"))
        case .forward(let body): try .forward(to: Check.required(body.to, "forward.to"), text: Check.required(body.text, "forward.text"), entry: body.entry)
        case .rate(let body): try body.action(directory)
        case .assign(let body): try .assign(directory.resolve(Check.required(body.agent, "assign.agent"), "assign.agent"), reason: body.reason)
        case .accept: .accept
        case .decline(let body): .decline(reason: body.reason)
        case .assignToMe(let body): try body.action(directory)
        case .escalate(let body): try .escalate(reason: body.reason, target: directory.resolve(Check.present(body.target, "escalate.target"), "escalate.target"), summary: body.summary)
        case .transferToQueue(let body): try .transferToQueue(directory.resolve(Check.required(body.queue, "transfer_to_queue.queue"), "transfer_to_queue.queue"), reason: body.reason)
        case .transferToAgent(let body): try .transferToAgent(directory.resolve(Check.required(body.agent, "transfer_to_agent.agent"), "transfer_to_agent.agent"), reason: body.reason)
        case .reassign(let body): try .reassign(directory.resolve(Check.required(body.agent, "reassign.agent"), "reassign.agent"), reason: body.reason)
        case .undoTransfer: .undoTransfer
        case .dismissAlert: .dismissAlert
        case .park(let body): .park(reason: body.reason, until: Timestamp(unlessZero: body.untilMs))
        case .waitOnThirdParty(let body): try .waitOnThirdParty(party: Check.required(body.party, "wait_on_third_party.party"), reason: body.reason)
        case .resume: .resume
        case .resolve(let body): .resolve(note: body.note, message: body.message)
        case .noReplyNeeded(let body): try body.action(directory)
        case .acceptSolution(let body): .acceptSolution(words: body.text)
        case .rejectSolution(let body): .rejectSolution(reason: body.reason)
        case .markRead: .markRead
        case .reopen(let body): .reopen(reason: body.reason)
        case .close(let body): .close(notes: body.notes)
        case .withdraw: .withdraw
        case .delete(let body): .delete(reason: body.reason)
        case .markSpam: .markSpam
        case .restore: .restore
        case .erase(let body): .erase(reason: body.reason)
        case .redact(let body): try body.action(directory)
        case .update(let body): try body.action(directory)
        case .addTag(let body): try .addTag(Check.required(body.tag, "add_tag.tag"))
        case .removeTag(let body): try .removeTag(Check.required(body.tag, "remove_tag.tag"))
        case .link(let body): try body.action(directory)
        case .markSender(let body): try .markSender(.init(email: Check.required(body.email, "mark_sender.email"), kind: body.kind))
        case .split(let body): try body.action(directory)
        case .merge(let body): try body.action(directory)
        case .undoMerge(let body): try body.action(directory)
        case .review(let body): .review(.init(rating: body.rating, comment: body.comment))
        }
    }
}
