import CaseProtocol

/// One thing to do to a case. What is possible when, and for whom, the server decides.
///
/// Texts have at most 262,144 bytes; see `ExecuteRequest` in Protocol/casecluster/v1/cases.proto.
public struct CaseOperation: Sendable, Hashable {
    /// The action, and whom its text goes to in copy.
    let wire: PBExecuteRequest

    init(_ wire: PBExecuteRequest.OneOf_Action) { self.wire = .with { $0.action = wire } }

    private init(_ wire: PBExecuteRequest) { self.wire = wire }

    /// The same in both: the protocol's messages compare by content.
    public static func == (left: CaseOperation, right: CaseOperation) -> Bool {
        left.wire == right.wire
    }

    /// Feeds the action's request into a hasher.
    public func hash(into hasher: inout Hasher) {
        wire.hash(into: &hasher)
    }
}

extension CaseOperation {
    /// The same comment, question or solution for others too. Those whom the customer had in copy get it by themselves.
    /// - Parameters:
    ///   - added: mail addresses that get it in copy as well.
    ///   - removed: those that get it no more.
    /// - Returns: the same action, for them too.
    public func inCopy(to added: [String], without removed: [String] = []) -> CaseOperation {
        var wire = wire
        wire.copyTo = added
        wire.without = removed
        return CaseOperation(wire)
    }
}

// What people say.
extension CaseOperation {
    /// A public comment. Staff who answer a waiting case have it then.
    public static func comment(_ text: String) -> CaseOperation {
        CaseOperation(.comment(.of(text)))
    }

    /// A supervisor's public comment on a case that goes on waiting.
    public static func answerWithoutTaking(_ text: String) -> CaseOperation {
        CaseOperation(.answerWithoutTaking(.of(text)))
    }

    /// An internal note: staff only.
    public static func note(_ text: String) -> CaseOperation { CaseOperation(.note(.of(text))) }

    /// An AI agent's suggested answer: a person sends it, or not.
    public static func draft(_ answer: String) -> CaseOperation {
        CaseOperation(.draft(.of(answer)))
    }

    /// A question to the requester; the case waits for the answer.
    ///
    /// `keepOpen`: where the queue says that silence solves a case, not this one.
    public static func requestInfo(_ question: String, keepOpen: Bool = false) -> CaseOperation {
        CaseOperation(
            .requestInfo(
                .with {
                    $0.text = question
                    $0.keepOpen = keepOpen
                }
            )
        )
    }

    /// The requester's word after the end: 1...5 and a text.
    public static func submitSurvey(rating: UInt32, text: String = "") -> CaseOperation {
        CaseOperation(
            .submitSurvey(
                .with {
                    $0.rating = rating
                    $0.text = text
                }
            )
        )
    }
}

// Who works on it.
extension CaseOperation {
    /// Gives it to an agent, who has yet to accept.
    public static func assign(to agent: String, reason: String = "") -> CaseOperation {
        CaseOperation(.assign(.of(agent, reason)))
    }

    /// The owner starts on it.
    public static let accept = CaseOperation(.accept(PBEmptyAction()))

    /// The owner hands an offer back.
    public static func decline(reason: String = "") -> CaseOperation {
        CaseOperation(.decline(.of(reason)))
    }

    /// Takes it from its queue and starts.
    public static let assignToMe = CaseOperation(.assignToMe(PBTakeAction()))

    /// Takes it over from its owner, who is an AI agent or not available, and goes on.
    public static func takeOver(from owner: String) -> CaseOperation {
        CaseOperation(.assignToMe(.with { $0.from = owner }))
    }

    /// Hands it up. `summary` becomes an internal note.
    public static func escalate(
        to target: EscalationTarget,
        reason: String,
        summary: String = ""
    ) -> CaseOperation {
        CaseOperation(
            .escalate(
                .with {
                    $0.reason = reason
                    $0.target = target.wire
                    $0.summary = summary
                }
            )
        )
    }

    /// To whom a case is handed up.
    public enum EscalationTarget: Sendable, Hashable {
        /// Any human of this queue's team.
        case queue(String)
        /// Any human of this team.
        case team(String)
        /// A supervisor.
        case supervisor

        var wire: PBEscalationTarget {
            switch self {
            case .queue(let name): .with { $0.queue = name }
            case .team(let name): .with { $0.team = name }
            case .supervisor: .with { $0.supervisor = true }
            }
        }
    }

    /// Moves it to another queue, where it is new.
    public static func transfer(toQueue queue: String, reason: String = "") -> CaseOperation {
        CaseOperation(
            .transferToQueue(
                .with {
                    $0.queue = queue
                    $0.reason = reason
                }
            )
        )
    }

    /// Takes it back from the queue to which the caller moved it a moment ago.
    public static let takeBack = CaseOperation(.takeBack(PBEmptyAction()))

    /// Says which part the sender with this mail address plays in the case; `.other` takes a mark back.
    public static func markSender(_ address: String, as kind: CaseSenderKind) -> CaseOperation {
        CaseOperation(.markSender(.with { ($0.address, $0.kind) = (address, kind) }))
    }

    /// Makes a linked case of the message with this number, for its sender. The receipt is the new case's.
    public static func split(entry: UInt64) -> CaseOperation {
        CaseOperation(.split(.with { $0.entry = entry }))
    }

    /// A reviewer's mark, 1 to 5, and remarks of at most 4,096 bytes. Customers see neither.
    public static func review(mark: UInt32, remarks: String = "") -> CaseOperation {
        CaseOperation(.review(.with { ($0.mark, $0.remarks) = (mark, remarks) }))
    }

    /// A supervisor says that the help has come for which it called.
    public static let helped = CaseOperation(.helped(PBEmptyAction()))

    /// Moves it to another agent.
    public static func transfer(toAgent agent: String, reason: String = "") -> CaseOperation {
        CaseOperation(.transferToAgent(.of(agent, reason)))
    }

    /// A supervisor gives it to anybody.
    public static func reassign(to agent: String, reason: String = "") -> CaseOperation {
        CaseOperation(.reassign(.of(agent, reason)))
    }
}

// Where it stands.
extension CaseOperation {
    /// Puts it on hold; `until` (ms since 1970) resumes it by itself.
    public static func park(reason: String, until: Int64 = 0) -> CaseOperation {
        CaseOperation(
            .park(
                .with {
                    $0.reason = reason
                    $0.until = until
                }
            )
        )
    }

    /// Waits for somebody who is not the requester.
    public static func waitForExternal(party: String, reason: String) -> CaseOperation {
        CaseOperation(
            .waitForExternal(
                .with {
                    $0.party = party
                    $0.reason = reason
                }
            )
        )
    }

    /// Back to work.
    public static let resume = CaseOperation(.resume(PBEmptyAction()))

    /// A solution: a note for staff and a message to the customer, which may be empty where they have had an answer.
    public static func proposeSolution(note: String, message: String = "") -> CaseOperation {
        CaseOperation(
            .proposeSolution(
                .with {
                    $0.note = note
                    $0.message = message
                }
            )
        )
    }

    /// The requester is content.
    public static let acceptSolution = CaseOperation(.acceptSolution(PBTextAction()))

    /// The same, with words that whoever solved it reads.
    public static func acceptSolution(saying words: String) -> CaseOperation {
        CaseOperation(.acceptSolution(.of(words)))
    }

    /// Staff have read what the requester wrote when they accepted.
    public static let markRead = CaseOperation(.markRead(PBEmptyAction()))

    /// The requester is not.
    public static func rejectSolution(reason: String = "") -> CaseOperation {
        CaseOperation(.rejectSolution(.of(reason)))
    }

    /// The customer's answer to a solution, or after the end, was a thank-you.
    public static let thanks = CaseOperation(.thanks(PBEmptyAction()))

    /// Back from resolved.
    public static func reopen(reason: String) -> CaseOperation {
        CaseOperation(.reopen(.of(reason)))
    }

    /// Ends it. Staff must give notes.
    public static func close(notes: String = "") -> CaseOperation {
        CaseOperation(.close(.of(notes)))
    }

    /// Puts it into the bin, where supervisors find it for 30 days.
    public static func delete(reason: String) -> CaseOperation {
        CaseOperation(.delete(.of(reason)))
    }

    /// Takes it out of the bin, as it was. For supervisors.
    public static let restore = CaseOperation(.restore(PBEmptyAction()))

    /// Erases its content for good; who did what when stays. For supervisors.
    public static func erase(reason: String) -> CaseOperation {
        CaseOperation(.erase(.of(reason)))
    }

    /// The requester ends a resolved case and takes it off their page.
    public static let withdraw = CaseOperation(.withdraw(PBEmptyAction()))
}

// What it says.
extension CaseOperation {
    /// Changes fields; what is not set stays.
    public static func update(_ update: CaseUpdate) -> CaseOperation {
        CaseOperation(.update(update))
    }

    /// Adds a tag.
    public static func addTag(_ tag: String) -> CaseOperation { CaseOperation(.addTag(.of(tag))) }

    /// Removes a tag.
    public static func removeTag(_ tag: String) -> CaseOperation {
        CaseOperation(.removeTag(.of(tag)))
    }

    /// Points at another case.
    public static func link(_ kind: CaseLinkKind, to caseID: String) -> CaseOperation {
        CaseOperation(
            .link(
                .with {
                    $0.kind = kind
                    $0.caseID = caseID
                }
            )
        )
    }
}

extension PBTextAction {
    fileprivate static func of(_ text: String) -> PBTextAction { .with { $0.text = text } }
}

extension PBReasonAction {
    fileprivate static func of(_ reason: String) -> PBReasonAction { .with { $0.reason = reason } }
}

extension PBAgentAction {
    fileprivate static func of(_ agent: String, _ reason: String) -> PBAgentAction {
        .with {
            $0.agent = agent
            $0.reason = reason
        }
    }
}
