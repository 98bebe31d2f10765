import CaseLabels
import CaseModel
import Translations

/// Renders the transition table as the guide's page for supervisors.
enum LifecyclePage {
    /// The diagram names a step that the table does not have.
    struct MissingStep: Error { let status: CaseStatus, action: ActionName }

    private static let rows = CaseMachine.table

    /// The steps that the diagram shows. The table supplies their targets.
    private static let mainPath: [(CaseStatus, ActionName)] = [
        (.new, .assign), (.new, .assignToMe), (.assigned, .accept), (.open, .escalate),
        (.escalated, .assign), (.open, .park), (.parked, .resume), (.open, .requestInfo),
        (.pending, .resume), (.open, .resolve), (.resolved, .rejectSolution),
        (.resolved, .acceptSolution), (.resolved, .closeByTimer), (.closed, .archive),
    ]

    static func markdown() throws -> String {
        let statuses = CaseStatus.allCases.map {
            "| \(name($0)) | \(Language.named("sv")?.word(for: $0) ?? "") | \(meaning($0)) |"
        }
        let steps = try mainPath.map { status, action in
            let row = rows.first { $0.on == action && $0.from.contains(status) && $0.when == nil }
            guard let row else { throw MissingStep(status: status, action: action) }
            return "    \(name(status)) --> \(name(row.to)): \(name(action))"
        }
        return """
            <!-- Generated from TransitionTable.swift by LifecyclePageTests. Do not edit. -->
            # The lifecycle of a case

            Look up what a status means, and who may do what in it. The server refuses anything that this page does not list.

            ## Statuses

            A case passes through nine statuses, unless it is deleted.

            | Status | Swedish | Meaning |
            |---|---|---|
            \(statuses.joined(separator: "\n"))

            ## The main path

            ```mermaid
            stateDiagram-v2
                [*] --> New: Create
            \(steps.joined(separator: "\n"))
                Archived --> [*]
            ```

            If you know the lifecycle as Comments, Propose Solution, Request Info, Transfer and Reassign: Comments is Reply, Propose Solution is Resolve,
            and Transfer is Transfer to queue or Transfer to agent. Request info and Reassign have the same names here.

            ## Every transition

            The *assignee* is the person who has the case. An *agent* belongs to the case's team. The *system* is the timers and
            automatic assignment. A *channel* delivers email, chats and calls. The *email link* is in our emails to the customer.
            An *integration* is another system, such as a CRM; a reply that it hands in from the customer counts as the customer's.
            A *chat visitor* may also do what the email link allows. A case is *accepted* once its assignee is a person who has begun to work on it.
            Where several rows fit, the first one applies. A case that would return to an assignee who has been removed becomes New.
            Assign on a case that has an assignee is a Reassign, and by an agent it is always a Transfer to agent. An update or a macro with
            several parts needs the row of each part. An action that asks for what the case has already succeeds in any status, and changes nothing.

            \(table(rows.filter { $0.to != .same }))

            ### Actions that keep the status

            \(table(rows.filter { $0.to == .same }))

            """
    }

    private static func table(_ rows: [Transition]) -> String {
        let lines = rows.map { row in
            let who = people.filter { row.by.contains($0.0) }.map(\.1).joined(separator: ", ")
            let notes =
                [row.when.map(text)] + row.guards.map(text)
                + effects.map { row.effects.contains($0.0) ? $0.1 : nil }
            let cells = [
                name(row.on), name(row.from), who, name(row.to),
                notes.compactMap(\.self).joined(separator: " "),
            ]
            return "| \(cells.joined(separator: " | ")) |"
        }
        return (["| Action | From | Who | To | Notes |", "|---|---|---|---|---|"] + lines)
            .joined(separator: "\n")
    }

    // MARK: - Words

    private static let people: [(Relationship, String)] = [
        (.requester, "customer"), (.link, "email link"), (.visitor, "chat visitor"),
        (.assignee, "assignee"), (.teamAgent, "agent"),
        (.supervisor, "supervisor"), (.mover, "whoever moved it there"), (.reviewer, "reviewer"),
        (.aiAgent, "AI agent"), (.aiAssignee, "AI agent that is the assignee"),
        (.aiSender, "AI agent that may send"), (.system, "system"), (.intake, "channel"),
        (.integration, "integration"),
        (.awaitedParty, "awaited third party"), (.correspondent, "anybody who answers our email"),
    ]

    private static let effects: [(Transition.Effects, String)] = [
        (.takes, "They become the assignee."), (.reopens, "Counts as reopened."),
        (.internalNote, "Kept as an internal note."), (.thirdParty, "Shown as a third party's."),
        (.followUp, "A follow-up case is created."),
        (.claims, "If not accepted, they become the assignee."),
    ]

    private static func sentence(_ label: String) -> String {
        label.prefix(1).uppercased()
            + label.dropFirst().split(whereSeparator: { $0 == "-" || $0 == "_" }).joined(
                separator: " "
            )
    }

    private static func name(_ status: CaseStatus) -> String { sentence(status.label) }

    private static func name(_ statuses: [CaseStatus]) -> String {
        let isRange = statuses.count > 4 && CaseStatus.allCases.starts(with: statuses)
        if isRange, let last = statuses.last { return "New to \(name(last))" }
        return statuses.isEmpty ? "–" : statuses.map(name).joined(separator: ", ")
    }

    private static func name(_ destination: Transition.Destination) -> String {
        switch destination {
        case .same: "unchanged"
        case .status(let status): name(status)
        case .work: name(CaseStatus.open)
        case .origin, .asBefore, .asBeforeMove: "as before"
        }
    }

    private static func name(_ action: ActionName) -> String {
        switch action {
        case .resolve: "Resolve"
        case .reply: "Reply"
        case .note: "Internal note"
        case .reportCall: "Event of a phone call"
        case .noReply: "No reply came"
        case .emailReplies: "Email unseen chat replies"
        case .signIn: "A chat's guest signs in"
        case .sendLater: "Send later"
        case .runTriggers: "Triggers act"
        case .holdReply: "A scheduled reply can't be sent"
        case .supervisorAlert: "Alert supervisors"
        case .markSpam: "Spam"
        case .dismissAlert: "Dismiss alert"
        case .sla: "SLA warning or breach"
        case .rate: "Rate (CSAT)"
        case .merge: "Merge into another case"
        case .receiveMerge: "Another case is merged into it"
        case .unlinkMerge: "Another case's merge is undone"
        case .followQueue: "Follow the queue to another team"
        default: sentence(action.label)
        }
    }

    private static func meaning(_ status: CaseStatus) -> String {
        switch status {
        case .new: "Waits in a queue for an assignee."
        case .escalated: "Was handed to a queue, a team or a supervisor, and has no assignee yet."
        case .assigned: "Has an assignee who has not started."
        case .open: "Its assignee works on it."
        case .parked: "On hold for internal input."
        case .pending: "Waits for the customer or a third party."
        case .resolved: "The customer has a solution, and may still reply (7 days by default)."
        case .closed: "Finished. A reply opens a follow-up case."
        case .archived: "Moved to the archive in the night after closing. Still searchable."
        case .deleted: "In the Trash, where supervisors can restore it until it is erased."
        }
    }

    private static func text(_ condition: Transition.Condition) -> String {
        switch condition {
        case .replySetsPending:
            "Unless the reply or the queue says to keep it open, or a chat's visitor is there."
        case .replyAwaitsPending: "If the last reply left it open only for the visitor's sake."
        case .answerIsMissing: "If the customer is left without a reply."
        case .aiAgentOwns: "If the assignee is an AI agent."
        case .aiAgentSaidNothing: "If the assignee is an AI agent that has said nothing."
        case .aiAgentOwnsUnmerged:
            "If the assignee is an AI agent, and no case is merged into this one."
        case .aiAgentAnswered:
            "If an AI agent has offered articles or an answer, and no case is merged into this one."
        case .agentAnswered:
            "If an agent answers a transfer, or the call of a case that no teammate has accepted. They become the assignee, even above their limit. An AI agent gets only a New case."
        case .callerWaits: "If the customer's call is answered or missed, or leaves a voicemail."
        case .callChangesQueue: "If the call is transferred to a queue's number."
        case .answeredItsCall: "If it has answered a phone call of the case."
        case .sourceAwaitsReply: "If the other case's customer waits for a reply."
        }
    }

    /// Returns nil for a guard that goes without saying.
    private static func text(_ rule: Transition.Guard) -> String? {
        switch rule {
        case .carries(.notes): "Needs close notes."
        case .carries(let field): field == .text ? nil : "Needs a \(field.rawValue)."
        case .agentForOffer: "To an available agent of the team, or a supervisor."
        case .agentForTransfer: "To an agent of the team, or a supervisor."
        case .anyAgent: "To any agent, even above their case limit."
        case .hasCapacity: "Within the new assignee's case limit."
        case .assigneeIsAbsent: "If accepted, only if the assignee is absent."
        case .ownIfAccepted: "If accepted, only by the assignee or a supervisor."
        case .notForSupervisors: "If escalated to a supervisor, only by a supervisor."
        case .due, .dueAtSweep: "When it is due."
        case .closedBeforeBoundary: "In the nightly archive run."
        case .trashTimeOver:
            "After \(CaseLimits.trashTime.milliseconds / 86_400_000) days, unless it is suspended."
        case .ownDetailsOnly: "Only the title and their contact details."
        case .addressAndNameOnly: "Only their name and a first address, unless signed in."
        case .sameGuest:
            "If the chat has their address, or none and a message from the last hour. It is then verified."
        case .contactStays: "An AI agent can't change contact details."
        case .externalIDOnly: "Only the external ID."
        case .linkFromFollowUp: "Only to a later case."
        case .targetIsLinked: "The other case must not be closed."
        case .merged: "Only if a merge closed it."
        case .notOwn: "Not their own case."
        case .notMerged: "Unless a merge closed it."
        case .replyWaits: "Unless it has become a draft. It then acts as a reply or a solution."
        case .hasScheduledReply: "It stays as a draft, unless it is discarded."
        case .notRunYet: "Once for each change or wait, and 20 times a day."
        case .once: "Unless this resolution has been rated."
        case .notAlertedYet: "Once for each reason."
        case .undoesSpam: "For ten minutes after Spam."
        case .suspended: "Only if it is suspended."
        case .notErased: "Unless it is erased."
        case .carriesMessage, .linkByStaff, .unread, .hasOpenAlert, .noNotes: nil
        }
    }
}
