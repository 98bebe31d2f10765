import ClusterPrimitives

/// How an actor stands to a case: what the table's rows ask for. One actor may stand in several ways.
package struct Standing: OptionSet, Hashable, Sendable {
    /// One bit each.
    package let rawValue: UInt16
    /// Wraps bits.
    package init(rawValue: UInt16) { self.rawValue = rawValue }

    /// R: who asked.
    package static let requester = Standing(rawValue: 1 << 0)
    /// A: a human agent of the case's team (or its owner from another team).
    package static let teamAgent = Standing(rawValue: 1 << 1)
    /// O: the owner, an agent or a supervisor.
    package static let owner = Standing(rawValue: 1 << 2)
    /// AIO: the owner, an AI agent.
    package static let aiOwner = Standing(rawValue: 1 << 3)
    /// S: any supervisor.
    package static let supervisor = Standing(rawValue: 1 << 4)
    /// AI: any AI agent of the queue.
    package static let aiAgent = Standing(rawValue: 1 << 5)
    /// An AI agent whose queue lets it answer customers by itself, where nobody else has the case.
    package static let aiSender = Standing(rawValue: 1 << 6)
    /// SYS: timers, rules, dispatcher.
    package static let system = Standing(rawValue: 1 << 7)
    /// A channel that speaks for nobody known here: a third party.
    package static let intake = Standing(rawValue: 1 << 8)
    /// A channel that brings the answer of the party that the case waits for.
    package static let awaitedParty = Standing(rawValue: 1 << 9)
    /// The bearer of the link in a mail to the requester: a mail is passed on easily, and its link with it.
    package static let link = Standing(rawValue: 1 << 11)
    /// A channel that brings somebody else's answer to a mail of ours about the case.
    package static let correspondent = Standing(rawValue: 1 << 10)

    /// Moved the case to its queue a moment ago.
    package static let mover = Standing(rawValue: 1 << 12)
    /// A reviewer of the case's team.
    package static let reviewer = Standing(rawValue: 1 << 13)

    /// All standings that an actor can have to cases.
    static func possible(for actor: Actor) -> Standing {
        switch actor.role {
        case .requester: actor.isByLink ? .link : .requester
        case .agent: [.teamAgent, .owner, .mover]
        case .supervisor: [.supervisor, .owner, .mover]
        case .aiAgent: [.aiAgent, .aiOwner, .aiSender]
        case .system: .system
        case .intake: [.intake, .awaitedParty, .correspondent]
        case .reviewer: .reviewer
        case .admin: []
        }
    }

    /// What `actor`, who may see the case, is to it.
    static func of(_ actor: Actor, in record: CaseRecord, saying action: CaseAction) -> Standing {
        guard actor.role == .intake else { return of(actor, in: record, doing: action.name) }
        var standing = Standing.intake
        if isAwaited(action, in: record) { standing.insert(.awaitedParty) }
        if actor.isCorrespondent { standing.insert(.correspondent) }
        return standing
    }

    /// The same for whom it does not depend on what they say.
    static func of(_ actor: Actor, in record: CaseRecord, doing action: ActionName) -> Standing {
        let owns = record.owner == actor.id
        let mover: Standing = record.moved?.by == actor.id ? .mover : []
        switch actor.role {
        case .requester: return possible(for: actor)
        case .agent:
            if owns { return [.teamAgent, .owner] }
            return isOfTeam(actor, in: record, doing: action)
                ? mover.union(.teamAgent) : mover
        case .supervisor: return owns ? [.supervisor, .owner] : mover.union(.supervisor)
        case .aiAgent:
            let isFree = owns || record.owner == nil && record.returnedFrom != .aiAgent
            return [
                .aiAgent, owns ? .aiOwner : [],
                isFree && actor.sendsIn.contains(record.queue) ? .aiSender : [],
            ]
        case .system: return .system
        case .intake: return .intake
        case .reviewer: return .reviewer
        case .admin: return []
        }
    }

    /// An agent of another team that the contact was sent to may read and take the case, also by answering it. Whoever moved it
    /// here from another team may read it.
    private static func isOfTeam(
        _ actor: Actor,
        in record: CaseRecord,
        doing action: ActionName
    ) -> Bool {
        guard record.isShared else { return true }
        var own = record
        own.moved = nil
        if action != .assignToMe && action != .comment { own.alsoFor = [] }
        return CaseMachine.maySee(actor, own)
    }

    /// What `actor` is to a case that doesn't exist yet.
    static func of(_ actor: Actor, creating new: NewCase) throws(CaseRefusal) -> Standing {
        switch actor.role {
        case .requester:
            guard actor.answers(to: new.requester.principal) else { throw .notRequester }
            return possible(for: actor)
        case .agent:
            // A caller's matter may be another team's: it waits there.
            guard !new.asOwner || actor.teams.contains(new.queue.team) else {
                throw .wrongTeam(team: new.queue.team)
            }
            return .teamAgent
        case .aiAgent:
            guard actor.queues.contains(new.queue.id) else {
                throw .wrongTeam(team: new.queue.team)
            }
            return actor.sendsIn.contains(new.queue.id) ? [.aiAgent, .aiSender] : .aiAgent
        case .supervisor: return .supervisor
        case .intake: return .intake
        case .system, .reviewer, .admin: return []
        }
    }

    /// Brings the answer of whom the case waits for: the same address, however it is written around, unless the mail server
    /// calls it forged.
    private static func isAwaited(_ action: CaseAction, in record: CaseRecord) -> Bool {
        guard case .comment(let message) = action, message.interaction?.isForged != true,
            case .external(let party, _) = record.pendingReason
        else { return false }
        let awaited = bareAddress(party)
        return !awaited.isEmpty && awaited == bareAddress(message.from)
    }

    /// `Support <Help@Example.com>` and `mailto:help@example.com` to `help@example.com`, as bytes.
    private static func bareAddress(_ text: String) -> [UInt8] {
        var bytes = text.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }
        if let end = bytes.lastIndex(of: UInt8(ascii: ">")),
            let start = bytes[..<end].lastIndex(of: UInt8(ascii: "<"))
        {
            bytes = Array(bytes[(start + 1)..<end])
        }
        bytes.removeAll { $0 == 0x20 || (0x09...0x0D).contains($0) }
        for scheme in ["mailto:", "tel:"] where bytes.starts(with: scheme.utf8) {
            bytes.removeFirst(scheme.utf8.count)
        }
        return bytes
    }
}

extension Actor {
    /// Came by the link in a mail.
    package var isByLink: Bool { role == .requester && onlyCase != nil }
    /// A channel that brings somebody else's answer to a mail of ours.
    var isCorrespondent: Bool { role == .intake && onlyCase != nil }

    /// Is known by this name: its own, or a verified address or number.
    func answers(to principal: PrincipalID) -> Bool {
        !principal.rawValue.isEmpty && (id == principal || aliases.contains(principal))
    }
}
