import CaseClient
import CaseModel
import Primitives

/// A user's action on a case, in both the client's and the model's representation.
typealias Deed = (who: String, asClient: ClientAction, asModel: CaseAction)

/// Generates random actions for all roles, including actions that the user is not permitted to
/// perform.
enum LifecycleDraw {
    static let teams = [TeamID(BenchDirectory.team)]
    static let queue = QueueRef(
        id: QueueID(BenchDirectory.queue),
        team: TeamID(BenchDirectory.team)
    )

    /// Returns the actor as a node would build it from the directory.
    static func actor(_ name: String) -> Actor {
        let id = UserID(name)
        if People.requesters.contains(name) {
            return Actor(
                id: id,
                role: .requester,
                aliases: [UserID("mailto:\(name)@example.com")]
            )
        }
        if name == People.robot {
            return Actor(id: id, role: .aiAgent, teams: teams, queues: [queue.id])
        }
        let role: Role = name == People.supervisor ? .supervisor : .agent
        return Actor(id: id, role: role, teams: teams)
    }

    private static func agent(_ name: String) -> AgentInfo {
        AgentInfo(id: UserID(name), role: .agent, teams: teams)
    }

    /// Returns the next random action.
    static func deed(words: String, _ random: inout SeededGenerator) -> Deed {
        let agents = People.agents
        let agent = agents[Int.random(in: agents.indices, using: &random)]
        let other = agents[Int.random(in: agents.indices, using: &random)]
        let boss = People.supervisor
        let staff = Int.random(in: 0..<5, using: &random) == 0 ? boss : agent
        let requester = People.requesters[0]
        let mark = BenchDirectory.staffMark
        let secret = "\(mark) \(words)"
        return switch Int.random(in: 0..<100, using: &random) {
        case 0..<12:
            (requester, .reply(words), comment(words))
        case 12..<22: (staff, .reply(words), comment(words))
        case 22..<30: (staff, .note(secret), .note(secret))
        case 30..<31:
            (People.robot, .note(secret), .note(secret))
        case 31..<33:
            (People.robot, .draft(secret), .draft(secret))
        case 33..<43: (agent, .assignToMe, .assignToMe)
        case 43..<48:
            (boss, .assign(to: other, reason: mark), .assign(self.agent(other), reason: mark))
        case 48..<54: (agent, .accept, .accept)
        case 54..<57:
            (agent, .decline(reason: mark), .decline(reason: mark))
        case 57..<61:
            (
                staff, .escalate(to: .supervisor, reason: mark, summary: ""),
                .escalate(reason: mark, target: .supervisor, summary: "")
            )
        case 61..<65:
            (boss, .reassign(to: other, reason: mark), .reassign(self.agent(other), reason: mark))
        case 65..<69:
            (staff, .park(reason: mark), .park(reason: mark, until: nil))
        case 69..<73:
            (agent, .requestInfo(words), .requestInfo(question: words))
        case 73..<77: (staff, .resume, .resume)
        case 77..<86:
            (
                staff, .resolve(note: mark, message: words),
                .resolve(note: mark, message: words)
            )
        case 86..<90:
            (requester, .rejectSolution(reason: words), .rejectSolution(reason: words))
        case 90..<93:
            (staff, .reopen(reason: mark), .reopen(reason: mark))
        case 93..<96:
            // This customer did not open the case, so the reply must always be refused.
            (People.requesters[1], .reply(words), comment(words))
        case 96..<98:
            (staff, .close(notes: mark), .close(notes: mark))
        default: (staff, .addTag("blue"), .addTag("blue"))
        }
    }

    private static func comment(_ text: String) -> CaseAction {
        .reply(CaseMessage(text: text))
    }
}
