import CaseAPI
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import NIOPosix
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements `Cases/PreviewRedaction`, and the action `redact` for words.
///
/// The node finds the words and proposes only their places, so that no log or backup gets the words
/// once more.
struct RedactionService: Sendable {
    /// The most runs of characters that one request overwrites. They make a command of about 60 kB.
    static let rangesMax = 10_000

    let cases: CasesService

    private var context: ServiceContext { cases.context }

    /// The places in one case, as of one version.
    private struct Findings: Sendable {
        let record: CaseRecord
        var places = WordPlaces()
    }

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.previewRedaction) { request, reply in
            context.answering(reply) { actor throws(WireError) in
                let (id, _) = try cases.locate(request.caseIDText)
                context.detached { (result: Result<RedactionPreview, WireError>) in
                    reply.answer(result) { $0 }
                } _: {
                    try await find(request.words, "words", in: id, by: actor).preview
                }
            }
        }
    }

    /// Redacts words in the command's case, and then in those that are merged with it. After a
    /// failure, the caller repeats it with the same key.
    func redact(
        _ words: [String],
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ reply: MessageReply<Receipt>
    ) {
        context.detached { (result: Result<CaseReceipt, WireError>) in
            reply.answer(result) { Receipt($0, key: scope.key) }
        } _: {
            guard let id = command.target, let home = context.shard(of: id) else {
                throw WireError.notFound
            }
            let all = try await find(words, "redact.words", in: id, by: command.actor).all
            guard all.contains(where: { !$0.places.entries.isEmpty }) else {
                let earlier = try await context.query(ReadKey(scope, isClients: true), of: home)
                if case .remembered(.accepted(let receipt)) = earlier { return receipt }
                throw WireError.invalid("redact.words", "are not in this case")
            }
            let own = try await propose(all[0], command, command.expectedVersion, scope)
            let receipt = try own.refusalAsError.get()
            for other in all.dropFirst() where !other.places.entries.isEmpty {
                var step = scope
                step.method += " merged \(other.record.id) \(other.record.version)"
                switch try await propose(other, command, nil, step) {
                case .success, .failure(.alreadyDone): break
                // The caller's retry reads the case again.
                case .failure(.staleVersion): throw WireError(ReplicaFailure.outcomeUnknown)
                case .failure(let refusal): throw WireError(refusal)
                }
            }
            return receipt
        }
    }

    /// The command expects the version that was searched, because a later change may copy the words.
    private func propose(
        _ found: Findings,
        _ given: CaseCommand,
        _ expectedVersion: UInt64?,
        _ scope: IdempotencyScope
    ) async throws -> Result<CaseReceipt, CaseRefusal> {
        guard let shard = context.shard(of: found.record.id) else { throw WireError.notFound }
        let command = context.command(
            given.actor,
            target: found.record.id,
            action: .redact(entry: 0, attachment: 0, words: found.places),
            expectedVersion: expectedVersion ?? found.record.version
        )
        return try await context.propose(.onCase(command, scope), to: shard)
    }

    /// Returns the places in the case `id`, and then in each case that is merged with it.
    private func find(
        _ words: [String],
        _ field: String,
        in id: CaseID,
        by actor: Actor
    ) async throws -> (all: [Findings], preview: RedactionPreview) {
        guard actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        guard WordFinder(words) != nil else {
            throw WireError.invalid(
                field,
                "need at least \(WordFinder.charactersMin) characters each"
            )
        }
        guard let record = try await context.caseRecord(id), CaseMachine.maySee(actor, record)
        else { throw WireError.notFound }
        guard CaseMachine.actions(openTo: actor, on: record).contains(.redact) else {
            throw WireError(CaseRefusal.wrongStatus(action: .redact, status: record.status))
        }
        var (all, preview, ranges) = ([Findings](), RedactionPreview(), 0)
        for part in try await [record] + context.cases(mergedWith: record) {
            guard let shard = context.shard(of: part.id) else { throw WireError.notFound }
            var (found, after) = (Findings(record: part), UInt64(0))
            repeat {
                let query = FindWords(id: part.id, words: words, after: after)
                let page = try await context.query(query, of: shard)
                ranges += page.entries.reduce(0) { $0 + $1.rangeCount }
                guard ranges <= Self.rangesMax else {
                    throw WireError.invalid(field, "are in too many places: choose longer ones")
                }
                found.places.entries += page.entries
                preview.matches += page.places
                preview.originals += page.originals
                let room = WordFinder.excerptsMax - preview.excerpts.count
                preview.excerpts += page.excerpts.prefix(room)
                after = page.next
            } while after > 0
            all.append(found)
        }
        return (all, preview)
    }
}

extension EntryPlaces {
    /// A raw message counts as one.
    fileprivate var rangeCount: Int { max(1, texts.reduce(0) { $0 + $1.bounds.count / 2 }) }
}

extension FindWords: ShardQuery {
    /// One query ends after this many entries or bytes, so that it holds a reader thread briefly.
    private static let entriesMax = 50
    private static let bytesMax = 256 << 10
    static let readsFile = true

    func read(_ shard: ShardReader) throws -> Answer {
        var (answer, bytes) = (Answer(), 0)
        guard let finder = WordFinder(words) else { return answer }
        let page = try shard.entries(
            of: id,
            after: after,
            limit: Self.entriesMax,
            includeStaff: true
        )
        for entry in page where bytes < Self.bytesMax {
            answer.next = entry.number
            bytes += entry.event.freeTexts.reduce(0) { $0 + $1.text.utf8.count }
            let found = finder.places(in: entry.event, by: entry.role)
            if found.texts.isEmpty {
                // A raw message has more than its entry, such as the subject of a reply.
                guard entry.hasRaw,
                    let raw = try shard.original(of: id, entry: entry.number, includeStaff: true)
                        .checked()
                else { continue }
                let isEmail = entry.event.interaction?.channel == .email
                if let object = raw.object {
                    let all = EntryPlaces(
                        entry: entry.number,
                        writtenAt: entry.writtenAt,
                        texts: []
                    )
                    answer.moved.append(Moved(places: all, object: object, isEmail: isEmail))
                    continue
                }
                bytes += raw.content.count
                guard finder.isIn(raw: raw.content, isEmail: isEmail) else { continue }
            }
            answer.entries.append(
                EntryPlaces(entry: entry.number, writtenAt: entry.writtenAt, texts: found.texts)
            )
            answer.places += UInt32(found.count)
            if entry.hasRaw { answer.originals += 1 }
            for runs in found.excerpts.prefix(WordFinder.excerptsMax - answer.excerpts.count) {
                var excerpt = RedactionExcerpt()
                excerpt.caseIDText = id.description
                excerpt.entry = entry.number
                excerpt.text = runs
                answer.excerpts.append(excerpt)
            }
        }
        return answer
    }

    func needsBucket(for answer: Answer) -> Bool { !answer.moved.isEmpty }

    func fetch(
        into answer: inout Answer,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws {
        var isDown = false
        for moved in answer.moved {
            // An original that can't be read counts as a match, so that the words go in any case.
            do {
                if !isDown {
                    let raw = try await context.content(of: moved.object, in: shard)
                    let hasWords = try await context.readers.runIfActive {
                        WordFinder(words)?.isIn(raw: raw, isEmail: moved.isEmail) == true
                    }
                    guard hasWords else { continue }
                }
            } catch let error as WireError where error.isFileDamaged || error.isBucketUnavailable {
                isDown = error.isBucketUnavailable
            }
            answer.entries.append(moved.places)
            answer.originals += 1
        }
        answer.entries.sort { $0.entry < $1.entry }
    }
}

extension WordFinder {
    fileprivate func isIn(raw: [UInt8], isEmail: Bool) -> Bool {
        guard isEmail else { return isIn(raw, .json) }
        return MailParser.hasText(in: raw) { text, isHTML in isIn(text, isHTML ? .html : .plain) }
    }
}

extension ExecuteRequest {
    /// The request as its idempotency record digests it. Words could be guessed from their digest.
    var withoutRedactedWords: ExecuteRequest {
        guard case .redact(var redact)? = action else { return self }
        var request = self
        redact.words = redact.words.map { "\($0.utf8.count)" }
        request.action = .redact(redact)
        return request
    }
}
