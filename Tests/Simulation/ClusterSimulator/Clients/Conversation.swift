import CaseDirectory
import CaseModel
import Primitives

/// Generates client commands that move a case through its lifecycle. Occasionally the actor lacks
/// permission for the command.
enum Conversation {
    private static let team = TeamID("default")
    static let queue = QueueRef(id: QueueID("default"), team: team)
    private static let agents = [UserID("anna"), leaver.id].map {
        Actor(id: $0, role: .agent, teams: [team])
    }
    /// The agent whom the simulation may remove from the user directory.
    static let leaver = UserRecord(
        id: UserID("bo"),
        role: .agent,
        teams: [team],
        caseLimit: 5
    )
    /// The agents who are offered cases in simulations with automatic assignment.
    static let staff = ["dina", "emil"].map {
        UserRecord(id: UserID($0), role: .agent, teams: [team], caseLimit: 2)
    }
    /// The queue that all simulated cases use. Two timeouts are set to their minimum: the time to
    /// accept an offered case, and the time that an absent agent keeps a case.
    static let shortOffers = WorkQueue(
        id: queue.id,
        team: team,
        acceptTimeout: SystemLimits.acceptTimeoutBounds.lowerBound,
        unassignAfter: SystemLimits.slaTargetBounds.lowerBound
    )
    /// The queue's rule for customers who do not reply. The times are short enough to expire during
    /// a simulation.
    static let noReply = NoReplyRule(
        remindsAfter: TimeSpan(milliseconds: 300),
        reminder: "Are you there?",
        endsAfter: TimeSpan(milliseconds: 1_500)
    )
    static let service = [queue.id: QueueService(noReply: noReply)]
    private static let requester = Actor(
        id: UserID("mailto:kim@example.org"),
        role: .requester
    )
    private static let supervisor = Actor(id: UserID("boss"), role: .supervisor, teams: [team])
    private static let robot = Actor(
        id: UserID("robot"),
        role: .aiAgent,
        teams: [team],
        queues: [queue.id]
    )

    private static let integration = Actor(id: UserID("crm"), role: .integration)

    /// Returns a command that creates a case.
    static func creation(words: String, _ world: World) -> CaseCommand {
        let new = NewCase(
            title: words,
            requester: Requester(
                identity: requester.id,
                name: "Kim",
                email: world.options.sendsMail ? "kim@example.org" : ""
            ),
            channel: world.options.givesCasesOut && world.chance(40) ? .chat : .email,
            firstMessage: CaseMessage(text: words),
            queue: queue,
            priority: world.chance(20) ? .urgent : .normal
        )
        return make(new.priority == .urgent ? integration : requester, nil, .create(new), world)
    }

    /// Returns a random command for an existing case.
    static func command(on id: CaseID, words: String, _ world: World) -> CaseCommand {
        let agent = world.pick(agents)
        let action: CaseAction
        var actor = world.chance(60) ? supervisor : agent
        switch world.draw(0...99) {
        case 0..<4:
            var message = CaseMessage(text: words)
            message.isFromCustomer = true
            (actor, action) = (integration, .reply(message))
        case 4..<5: (actor, action) = (integration, .reply(CaseMessage(text: words)))
        case 5..<6:
            var update = FieldUpdate()
            update.externalID = words
            (actor, action) = (integration, .update(update))
        case 6..<18:
            actor = requester
            action = .reply(CaseMessage(text: words))
        case 18..<26: action = .reply(CaseMessage(text: words))
        case 26..<32: action = .note(words)
        case 32..<34:
            actor = robot
            action = .draft(words)
        case 34..<50:
            actor = agent
            action = .assignToMe
        case 50..<64:
            action = .resolve(note: "n", message: world.chance(75) ? "m" : "")
        case 64..<68: action = .resolve(note: "", message: "")
        case 68..<72:
            actor = requester
            action = .rejectSolution(reason: "no")
        case 72..<75: action = .reopen(reason: "again")
        case 75..<79: action = .close(notes: "done")
        case 79..<82: action = .update(FieldUpdate(title: words))
        case 82..<87: action = .requestInfo(question: world.chance(40) ? "q" : "Which one?")
        case 87..<94:
            let later = TimeSpan(milliseconds: world.draw(200...6_000))
            let until = world.chance(80) ? world.latestTime + later : nil
            action = .park(reason: world.chance(80) ? "stock" : "", until: until)
        case 94..<96: action = .resume
        case 96..<97:
            actor = supervisor
            action =
                world.isUpgraded && world.chance(50)
                ? .markSpam : .delete(reason: "a mistake")
        case 97..<98:
            actor = supervisor
            action = world.chance(50) ? .restore : .erase(reason: "asked for")
        default:
            switch world.draw(0...5) {
            case 0: action = .transferToQueue(queue, reason: "wrong")
            case 1: action = .undoTransfer
            case 2: action = .update(FieldUpdate(priority: .urgent))
            case 3: (actor, action) = (supervisor, .dismissAlert)
            case 4: (actor, action) = (supervisor, .reply(CaseMessage(text: words)))
            default: action = .addTag("tag")
            }
        }
        var command = make(actor, id, action, world)
        if action.name == .reply, world.isUpgraded {
            command.setsPending = world.chance(50)
        }
        if action.name == .note { command.named = [agent] }
        if actor.role.isPerson { command.changes = changes(after: command) }
        if world.chance(15) { command.expectedVersion = UInt64(world.draw(1...12)) }
        return command
    }

    /// Gives half of the replies, solutions and updates further parts, of which some change nothing.
    /// The salt picks them, so that they leave the other draws alone.
    private static func changes(after command: CaseCommand) -> CaseChanges? {
        let (name, draw) = (command.action.name, Int(command.salt[0]))
        guard [.reply, .resolve, .update].contains(name), draw % 2 == 0 else {
            return nil
        }
        var changes = CaseChanges()
        (changes.addTags, changes.removeTags) = (["tag\(draw % 3)"], ["tag\((draw + 1) % 3)"])
        // A resolved or closed case refuses this part, and with it the others.
        changes.unassigns = name == .update && draw % 4 == 0
        return changes
    }

    /// Returns a random command by the agent to whom the case was assigned.
    static func work(on id: CaseID, by assignee: UserID, _ world: World) -> CaseCommand {
        let action: CaseAction =
            switch world.draw(0...99) {
            case 0..<50: .accept
            case 50..<60: .decline(reason: "no time")
            case 60..<80: .resolve(note: "n", message: "m")
            default: .close(notes: "done")
            }
        return make(Actor(id: assignee, role: .agent, teams: [team]), id, action, world)
    }

    /// Returns a command in which a random agent claims the case.
    static func claim(_ id: CaseID, _ world: World) -> CaseCommand {
        make(
            Actor(id: world.pick(staff).id, role: .agent, teams: [team]),
            id,
            .assignToMe,
            world
        )
    }

    static func make(
        _ actor: Actor,
        _ id: CaseID?,
        _ action: CaseAction,
        _ world: World
    ) -> CaseCommand {
        CaseCommand(
            actor: actor,
            target: id,
            action: action,
            salt: (0..<CaseLimits.saltBytes).map { _ in UInt8(world.draw(0...255)) },
            reopenWindow: world.options.reopenWindow,
            shardCount: action.name == .create ? UInt32(world.options.shards) : 0,
            mail: world.options.sendsMail
                ? MailContext(domain: "example.com", incarnation: 1) : nil,
            clusterVersion: world.clusterVersion
        )
    }
}
