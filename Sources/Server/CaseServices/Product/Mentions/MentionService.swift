import CaseAPI
import CaseDirectory
import CaseModel
import CommonMark
import Primitives
import RPC
import RPCServer

/// Implements `Cases/Mentionable` and `Cases/ReadMention`.
struct MentionService: Sendable {
    /// The maximum number of people in one response.
    static let peopleMax = 20

    let cases: CasesService

    private var context: ServiceContext { cases.context }

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.mentionable) { request, reply in
            inCase(request.caseIDText, reply) { actor, record in
                let people = people(on: record, matching: request.query, besides: actor.id)
                reply.complete(MentionableResponse.with { $0.people = people })
            }
        }
        router.unary(CasesMethods.readMention) { request, reply in
            inCase(request.caseIDText, reply) { actor, record in
                // Clamp here, because a note that is written meanwhile has not been read.
                let number = min(request.through == 0 ? .max : request.through, record.entryCount)
                guard record.readingMention(by: actor.id, through: number) != nil,
                    let shard = context.shard(of: record.id)
                else { return reply.complete(ReadMentionResponse()) }
                context.propose(.readMention(record.id, by: actor.id, through: number), to: shard) {
                    reply.answer($0.flatMap(\.refusalAsError)) { _ in ReadMentionResponse() }
                }
            }
        }
    }

    private func inCase<Response>(
        _ idText: String,
        _ reply: MessageReply<Response>,
        _ body: @escaping @Sendable (Actor, CaseRecord) -> Void
    ) {
        context.answering(reply) { actor throws(WireError) in
            guard actor.role.isStaff || actor.role == .reviewer else {
                throw .forbidden(actor.role, needs: "staff")
            }
            let (id, shard) = try cases.locate(idText)
            context.query(ReadRecord(id), of: shard, for: reply.context) { found in
                switch found {
                case .failure(let error): reply.fail(RPCStatus(error))
                case .success(let record):
                    guard let record, CaseMachine.maySee(actor, record) else {
                        return reply.fail(RPCStatus(WireError.notFound))
                    }
                    body(actor, record)
                }
            }
        }
    }

    private func people(
        on record: CaseRecord,
        matching words: String,
        besides author: UserID
    ) -> [User] {
        let (state, typed) = (context.system.machine.state, words.lowercased())
        let found = state.users.lazy.filter { person in
            guard person.role.hasTeams, person.id != author else { return false }
            let texts = [person.name[...]] + person.title.split(separator: " ")
            return texts.contains { $0.lowercased().hasPrefix(typed) }
                && MentionText.canSpell(person.name)
                && state.actor(person.id).map { CaseMachine.maySee($0, record) } == true
        }
        return found.prefix(Self.peopleMax).map { person in
            .with { ($0.name, $0.displayName, $0.role) = (person.name, person.title, person.role) }
        }
    }
}

extension SystemState {
    /// Returns the agents, supervisors and reviewers whom a note names with `@`, besides its author.
    /// The list ends one past the limit, which makes the shard refuse the note.
    func people(namedIn note: String, by author: UserID) -> [Actor] {
        var people: [Actor] = []
        guard note.utf8.contains(UInt8(ascii: "@")) else { return people }
        for match in MentionText.matches(in: Markdown(message: note).plainText()) {
            guard
                let person = user(UserID(match.name))
                    ?? user(UserID(match.name.lowercased())),
                person.role.hasTeams, person.id != author,
                !people.contains(where: { $0.id == person.id }), let actor = actor(person.id)
            else { continue }
            people.append(actor)
            if people.count > CaseLimits.mentionsPerNoteMax { break }
        }
        return people
    }
}
