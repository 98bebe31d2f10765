// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import CaseAPI
import CaseModel
import Primitives

extension ExecuteRequest {
    /// The action, checked field by field, with names resolved in the directory.
    package func caseAction(directory: some DirectoryLookup) throws(RequestError) -> CaseAction {
        switch action {
        case nil: throw RequestError("action", "is required, or is not known here")
        case .comment(let body): try .comment(directory.resolve(Check.name(body.text, "comment.text", bytesMax: CaseLimits.textBytesMax), "comment.text"))
        case .scheduleReply(let body): try body.action(directory)
        case .sendScheduledReply(let body): .sendScheduledReply(entry: body.entry)
        case .cancelScheduledReply(let body): .cancelScheduledReply(entry: body.entry, discard: body.discard)
        case .note(let body): try .note(Check.name(body.text, "note.text", bytesMax: CaseLimits.textBytesMax))
        case .draft(let body): try .draft(Check.name(body.text, "draft.text", bytesMax: CaseLimits.textBytesMax))
        case .requestInfo(let body): try .requestInfo(question: Check.name(body.text, "request_info.text", bytesMax: CaseLimits.textBytesMax))
        case .forward(let body): try .forward(to: Check.name(body.to, "forward.to", bytesMax: CaseLimits.nameBytesMax), text: Check.name(body.text, "forward.text", bytesMax: CaseLimits.textBytesMax), entry: body.entry)
        case .submitSurvey(let body): try body.action(directory)
        case .assign(let body): try .assign(directory.resolve(Check.name(body.agent, "assign.agent", bytesMax: CaseLimits.nameBytesMax), "assign.agent"), reason: Check.length(body.reason, "assign.reason", bytesMax: CaseLimits.textBytesMax))
        case .accept: .accept
        case .decline(let body): try .decline(reason: Check.length(body.reason, "decline.reason", bytesMax: CaseLimits.textBytesMax))
        case .assignToMe(let body): try body.action(directory)
        case .escalate(let body): try .escalate(reason: Check.length(body.reason, "escalate.reason", bytesMax: CaseLimits.textBytesMax), target: directory.resolve(Check.present(body.target, "escalate.target"), "escalate.target"), summary: Check.length(body.summary, "escalate.summary", bytesMax: CaseLimits.textBytesMax))
        case .transferToQueue(let body): try .transferToQueue(directory.resolve(Check.name(body.queue, "transfer_to_queue.queue", bytesMax: CaseLimits.nameBytesMax), "transfer_to_queue.queue"), reason: Check.length(body.reason, "transfer_to_queue.reason", bytesMax: CaseLimits.textBytesMax))
        case .transferToAgent(let body): try .transferToAgent(directory.resolve(Check.name(body.agent, "transfer_to_agent.agent", bytesMax: CaseLimits.nameBytesMax), "transfer_to_agent.agent"), reason: Check.length(body.reason, "transfer_to_agent.reason", bytesMax: CaseLimits.textBytesMax))
        case .reassign(let body): try .reassign(directory.resolve(Check.name(body.agent, "reassign.agent", bytesMax: CaseLimits.nameBytesMax), "reassign.agent"), reason: Check.length(body.reason, "reassign.reason", bytesMax: CaseLimits.textBytesMax))
        case .takeBack: .takeBack
        case .helped: .helped
        case .park(let body): try .park(reason: Check.length(body.reason, "park.reason", bytesMax: CaseLimits.textBytesMax), until: directory.resolve(body.untilMs, "park.until"))
        case .waitForExternal(let body): try .waitForExternal(party: Check.name(body.party, "wait_for_external.party", bytesMax: CaseLimits.nameBytesMax), reason: Check.length(body.reason, "wait_for_external.reason", bytesMax: CaseLimits.textBytesMax))
        case .resume: .resume
        case .proposeSolution(let body): try .proposeSolution(note: Check.length(body.note, "propose_solution.note", bytesMax: CaseLimits.textBytesMax), message: Check.length(body.message, "propose_solution.message", bytesMax: CaseLimits.textBytesMax))
        case .acceptSolution(let body): try .acceptSolution(words: Check.length(body.text, "accept_solution.text", bytesMax: CaseLimits.textBytesMax))
        case .rejectSolution(let body): try .rejectSolution(reason: Check.length(body.reason, "reject_solution.reason", bytesMax: CaseLimits.textBytesMax))
        case .thanks: .thanks
        case .markRead: .markRead
        case .reopen(let body): try .reopen(reason: Check.length(body.reason, "reopen.reason", bytesMax: CaseLimits.textBytesMax))
        case .close(let body): try .close(notes: Check.length(body.text, "close.text", bytesMax: CaseLimits.textBytesMax))
        case .withdraw: .withdraw
        case .delete(let body): try .delete(reason: Check.length(body.reason, "delete.reason", bytesMax: CaseLimits.textBytesMax))
        case .markSpam: .markSpam
        case .restore: .restore
        case .erase(let body): try .erase(reason: Check.length(body.reason, "erase.reason", bytesMax: CaseLimits.textBytesMax))
        case .redact(let body): .redact(entry: body.entry, attachment: body.attachment)
        case .update(let body): try body.action(directory)
        case .addTag(let body): try .addTag(Check.name(body.text, "add_tag.text", bytesMax: CaseLimits.nameBytesMax))
        case .removeTag(let body): try .removeTag(Check.name(body.text, "remove_tag.text", bytesMax: CaseLimits.nameBytesMax))
        case .link(let body): try body.action(directory)
        case .markSender(let body): try .markSender(.init(address: Check.name(body.address, "mark_sender.address", bytesMax: CaseLimits.nameBytesMax), kind: body.kind))
        case .split(let body): try body.action(directory)
        case .merge(let body): try body.action(directory)
        case .undoMerge(let body): try body.action(directory)
        case .review(let body): try .review(.init(mark: body.mark, remarks: Check.length(body.remarks, "review.remarks", bytesMax: CaseLimits.textBytesMax)))
        }
    }
}
