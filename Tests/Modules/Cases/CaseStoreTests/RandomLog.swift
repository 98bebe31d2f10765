import CaseModel
import Primitives
import RaftCore

@testable import CaseStore
@testable import NaiveShard

/// A seeded random log, with the result that `NaiveShard` gives for each entry.
struct RandomLog {
    private(set) var maker = LogMaker()
    private(set) var naive: NaiveShard
    private(set) var answers: [ShardResult?] = []
    private var random: SeededGenerator
    private let hasChats: Bool
    private let hasMerges: Bool
    private var sent: [ShardCommand] = []
    /// The merges and undos that have begun. Other commands come between their steps.
    private var mergers: [CaseMerger] = []

    var entries: [LogEntry] { maker.entries }

    /// With `hasChats`, the log begins in the newest version and many of its cases are live chats.
    /// With `hasMerges`, it does so too, and cases are merged and their merges undone.
    init(
        seed: UInt64,
        count: Int,
        retention: StoreRetention = StoreRetention(),
        hasChats: Bool = false,
        hasMerges: Bool = false
    ) {
        (self.hasChats, self.hasMerges) = (hasChats, hasMerges)
        random = SeededGenerator(seed: seed)
        let limits = NaiveShard.Limits(
            keyLifetime: retention.keyLifetime,
            keySlack: retention.keySlack,
            keyPageMax: retention.keyPageMax,
            timerPause: StoreLimits.timerPause,
            copyDelay: StoreLimits.copyDelay,
            deliveryTimeout: StoreLimits.deliveryTimeout
        )
        naive = NaiveShard(shard: shardUnderTest, limits: limits)
        for _ in 0..<count { addOne() }
    }

    private mutating func addOne() {
        advanceClock()
        guard !chance(of: 3) else {
            maker.add(payload: [])
            answers.append(nil)
            return
        }
        if hasMerges, chance(of: 35), addMergeStep() { return }
        add(draw())
    }

    @discardableResult
    private mutating func add(_ command: ShardCommand) -> ShardResult? {
        sent.append(command)
        maker.add(command)
        let answer = naive.apply(command, at: maker.now, index: UInt64(maker.entries.count))
        answers.append(answer)
        return answer
    }

    /// Adds the next command of a merge or an undo. Returns false if the chosen one has ended.
    private mutating func addMergeStep() -> Bool {
        if mergers.isEmpty || chance(of: 10) { beginMerge() }
        guard !mergers.isEmpty else { return false }
        var merger = mergers.remove(at: Int.random(in: mergers.indices, using: &random))
        while case .read(let id) = merger.next { merger.read(naive.cases.first { $0.id == id }) }
        guard case .propose(let command, let scope) = merger.next else { return false }
        switch add(.onCase(command, scope)) {
        case .accepted(let receipt): merger.applied(.success(receipt))
        case .refused(let refusal): merger.applied(.failure(refusal))
        default: preconditionFailure("a command on a case is accepted or refused")
        }
        mergers.append(merger)
        return true
    }

    private mutating func beginMerge() {
        let live = naive.cases.filter(\.status.isLive)
        let merged = naive.cases.filter { $0.mergedInto != nil }
        guard !live.isEmpty else { return }
        let (action, source): (CaseAction, CaseRecord) =
            !merged.isEmpty && chance(of: 35)
            ? (.undoMerge(defaultQueue: People.queue), pick(merged))
            : (.merge(MergeOrder(target: pick(live).id)), pick(live))
        let first = command(pick([People.anna, People.boss]), action, on: source.id)
        if let merger = CaseMerger(first, maker.scope(first, key: "merge \(sent.count)")) {
            mergers.append(merger)
        }
    }

    /// Usually advances the clock by some seconds. Sometimes moves it back, jumps up to about a day
    /// ahead, or leaves it unchanged.
    private mutating func advanceClock() {
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<40: break
        case 40..<43: maker.now = maker.now + .seconds(-30)
        case 43..<95: maker.now = maker.now + .seconds(Int64.random(in: 0...600, using: &random))
        default: maker.now = maker.now + .seconds(Int64.random(in: 0...100_000, using: &random))
        }
        if chance(of: 1) { maker.term = maker.term.next }
    }

    private mutating func chance(of percent: Int) -> Bool {
        Int.random(in: 0..<100, using: &random) < percent
    }

    private mutating func pick<Value>(_ values: [Value]) -> Value {
        values[Int.random(in: 0..<values.count, using: &random)]
    }

    private mutating func draw() -> ShardCommand {
        if hasChats, chance(of: 35) { return drawChat() }
        if let record = naive.cases.last(where: { !$0.mentions.isEmpty }), chance(of: 2) {
            return .readMention(
                record.id,
                by: pick(record.mentions).name,
                through: record.entryCount
            )
        }
        if chance(of: 6), !sent.isEmpty { return pick(sent) }
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<14: return onCase(drawCreation())
        case 14..<20: return drawClaim()
        case 20..<34: return drawCoordination()
        case 34..<46: return drawDelivery()
        default: return onCase(drawAction())
        }
    }

    private mutating func onCase(_ command: CaseCommand) -> ShardCommand {
        // Choose idempotency keys from a small range, so that different commands sometimes share a
        // key.
        let key = "k\(Int.random(in: 0..<5_000, using: &random))"
        var command = command
        if chance(of: 60) { command.mail = MailContext(domain: "example.com", incarnation: 1) }
        return .onCase(command, maker.scope(command, key: key))
    }

    private mutating func drawCreation() -> CaseCommand {
        let number = Int.random(in: 0..<1_000, using: &random)
        let requester = pick([People.kim, People.lee])
        let text = String(repeating: "word \(number) ", count: pick([1, 5, 900]))
        let raw: [UInt8] = chance(of: 30) ? Array("raw \(number)".utf8) : []
        let byStaff = chance(of: 20)
        let actor = byStaff ? People.anna : pick([requester, People.mail])
        return command(
            actor,
            newCase(
                "Case \(number)",
                by: requester,
                text: text,
                queue: pick([People.queue, People.queue, People.otherQueue]),
                priority: pick(Priority.allCases),
                tags: chance(of: 20) ? ["vip"] : [],
                raw: raw,
                assignToMe: byStaff,
                alsoFor: number.isMultiple(of: 7) ? [People.otherQueue] : [],
                acknowledgement: chance(of: 30) ? "It has come." : ""
            )
        )
    }

    private mutating func drawAction() -> CaseCommand {
        let action = drawCaseAction()
        guard !naive.cases.isEmpty else { return command(People.kim, newCase()) }
        let record = pick(naive.cases)
        var actor = pick([
            People.anna, People.bo, People.boss, People.robot, People.sven, People.mail,
        ])
        switch action {
        case .acceptSolution, .rejectSolution, .rate:
            actor = Actor(id: record.requester.identity, role: .requester)
        default:
            if let assignee = record.assignee, chance(of: 60) {
                actor = [People.anna, People.bo, People.boss].first { $0.id == assignee } ?? actor
            } else if chance(of: 20) {
                actor = Actor(id: record.requester.identity, role: .requester)
            }
        }
        let version: UInt64? = chance(of: 10) ? record.version &- (chance(of: 50) ? 1 : 0) : nil
        var drawn = command(actor, action, on: record.id, version: version)
        if action.name == .note { drawn.named = [People.bo, People.sven] }
        return drawn
    }

    private mutating func drawCaseAction() -> CaseAction {
        let number = Int.random(in: 0..<100, using: &random)
        let until = naive.now + .seconds(Int64.random(in: 1...90_000, using: &random))
        let agent = People.facts(pick([People.anna, People.bo]))
        let raw: [UInt8] = chance(of: 20) ? Array("raw \(number)".utf8) : []
        let mail = Interaction(channel: .email, externalKey: "m\(number)", raw: raw)
        return pick([
            .reply(CaseMessage(text: "comment \(number)")),
            .reply(CaseMessage(text: "mail \(number)", interaction: mail)),
            .note("note \(number)"), .draft("draft \(number)"),
            .assignToMe, .assignToMe, .accept,
            .decline(reason: "no"),
            .assign(agent), .reassign(agent, reason: "r"), .park(reason: "p", until: until),
            .park(reason: "p", until: nil), .resume, .requestInfo(question: "q \(number)"),
            .waitOnThirdParty(party: "depot", reason: "part"),
            .resolve(note: "n \(number)", message: "m \(number)"),
            .resolve(note: "n", message: "m"), .acceptSolution(words: "Thanks"),
            .resolve(note: "once more", message: "m"),
            .resolve(note: "n", message: ""), .resolve(note: "", message: ""),
            .markRead,
            .rejectSolution(reason: "no"), .reopen(reason: "r"), .close(notes: "done"),
            .close(notes: "done"), chance(of: 50) ? .delete(reason: "spam") : .accept, .restore,
            chance(of: 30) ? .markSpam : .accept,
            // Erase rarely, because an erased case accepts no more commands.
            chance(of: 20) ? .erase(reason: "spam") : .resume, .addTag("vip"), .removeTag("vip"),
            .update(FieldUpdate(title: "title \(number)", priority: .urgent)),
            .escalate(reason: "e", target: .supervisor, summary: "s"),
            .transferToQueue(People.otherQueue, reason: "t"), .undoTransfer, .undoTransfer,
            .dismissAlert,
            .update(FieldUpdate(title: "urgent \(number)", priority: .urgent)),
            .rate(SatisfactionRating(rating: 4, text: "fine")),
            .automaticReply(CaseMessage(text: "a")),
            .attachInteraction(mail, text: "a"),
            .sendLater(text: "later \(number)", sendAt: until, resolves: chance(of: 30)),
            chance(of: 50)
                ? .sendNow(entry: 0)
                : .cancelSend(entry: 0, discard: chance(of: 50)),
        ])
    }

    /// Begins a chat, replies in it, or does what its visitor does.
    private mutating func drawChat() -> ShardCommand {
        let chats = naive.cases.filter { $0.isLiveChat && $0.status.isLive }
        guard !chats.isEmpty, !chance(of: 15) else {
            let address = chance(of: 70) ? "kim@example.org" : ""
            var new = NewCase(
                requester: Requester(identity: UserID("visitor:1"), email: address),
                channel: .chat,
                firstMessage: CaseMessage(text: "Hello"),
                queue: People.queue
            )
            new.chatWidget = "shop"
            if address.isEmpty {
                let run = TriggerRun(names: ["A"], addressedTo: new.queue.id)
                new.triggerRun = run
                new.triggerOrder = TriggerOrder(run: run, alerts: true)
            }
            return onCase(command(People.mail, .create(new)))
        }
        let record = pick(chats)
        var visitor = Actor(id: record.requester.identity, role: .requester)
        (visitor.onlyCase, visitor.isVisitor) = (record.id, true)
        let line = CaseAction.reply(CaseMessage(text: "line \(sent.count)"))
        switch Int.random(in: 0..<10, using: &random) {
        case 0..<4:
            var reply = command(People.boss, line, on: record.id)
            reply.setsPending = true
            return onCase(reply)
        case 4: return onCase(command(visitor, line, on: record.id))
        case 5:
            let update = FieldUpdate(requesterEmail: "lee@example.org")
            return onCase(command(visitor, .update(update), on: record.id))
        case 6: return .sweep(epoch: naive.epoch, asOf: naive.now, limit: 6)
        default:
            let number = UInt64.random(in: 0...record.entryCount + 3, using: &random)
            return .markSeen(record.id, through: number)
        }
    }

    private mutating func drawClaim() -> ShardCommand {
        let key = "<\(Int.random(in: 0..<40, using: &random))@example.org>"
        if chance(of: 10) {
            return .rejectEmail(key: key, RejectedEmailRecord(from: "a@b", reason: "r"))
        }
        guard chance(of: 50), let record = naive.cases.last else {
            let hash = SHA256Digest(hashing: [UInt8.random(in: 0..<2, using: &random)])
            return .claim(key: key, channel: People.mail.id, contentHash: hash)
        }
        return .recordClaim(key: key, channel: People.mail.id, caseID: record.id)
    }

    /// Returns a random email delivery command. Most refer to an email that is waiting to be sent.
    /// Some refer to a delivery attempt that is outdated or never started.
    private mutating func drawDelivery() -> ShardCommand {
        let address = pick([People.kim, People.lee]).id.rawValue
        guard !naive.deliveries.isEmpty, !chance(of: 15) else {
            return .allowAutomatic(address: address, perHour: 3, key: pick(["", "", "a", "b"]))
        }
        let known = pick(naive.deliveries)
        if chance(of: 10) {
            return .retryDeliveries(
                of: chance(of: 50) ? known.caseID : nil,
                limit: UInt32.random(in: 1...20, using: &random)
            )
        }
        if chance(of: 50) {
            let attempt = known.tries + (chance(of: 90) ? 1 : 0)
            return .beginDelivery(
                known.caseID,
                entry: known.entry,
                copy: known.copy,
                attempt: attempt,
                lasting: .seconds(40)
            )
        }
        let pause = TimeSpan.seconds(Int64.random(in: 1...90_000, using: &random))
        return .endDelivery(
            DeliveryResult(
                caseID: known.caseID,
                entry: known.entry,
                copy: known.copy,
                attempt: known.tries &- (chance(of: 10) ? 1 : 0),
                recipient: address,
                outcome: pick([.arrived, .refused("550 no"), .postponed("451 later", pause: pause)]
                ),
                salt: [UInt8](repeating: 3, count: CaseLimits.saltBytes)
            )
        )
    }

    private mutating func drawCoordination() -> ShardCommand {
        let term = max(1, naive.epoch.term.rawValue + UInt64(chance(of: 10) ? 1 : 0))
        let epoch = Epoch(incarnation: 1, term: Term(chance(of: 10) ? term - 1 : term))
        let limit = UInt32.random(in: 1...6, using: &random)
        let user = pick([People.anna.id, People.bo.id])
        let boundary = naive.boundary
        switch Int.random(in: 0..<17, using: &random) {
        case 16:
            let span = TimeSpan.seconds(Int64.random(in: 1...50_000, using: &random))
            let service = QueueService(
                levels: SLAMetric.allCases.map { ServiceLevel($0, within: span) },
                alertWhenOverdue: chance(of: 50),
                noReply: NoReplyRule(
                    remindsAfter: chance(of: 80) ? .seconds(span.milliseconds / 3_000) : nil,
                    reminder: chance(of: 50) ? "Hello?" : "",
                    endsAfter: span
                ),
                team: pick([People.team, People.team, People.otherTeam])
            )
            let version = naive.service.version + UInt64.random(in: 0...2, using: &random)
            return .setService(
                version: version,
                QueueServices(chance(of: 80) ? [People.queue.id: service] : [:])
            )
        case 11:
            let number = naive.reservationsEnded + UInt64.random(in: 0...3, using: &random)
            return .endReservations(epoch: epoch, through: number)
        case 12..<16:
            let time: TimeSpan? = chance(of: 80) ? .seconds(30) : nil
            return .offer(
                epoch: epoch,
                naive.cases.last { $0.status == .new || $0.status == .escalated }?.id
                    ?? CaseID.next(after: nil, at: naive.now, in: naive.shard),
                to: People.facts(pick([People.anna, People.bo])),
                reservation: naive.reservationsEnded + UInt64(chance(of: 90) ? 1 : 0),
                lasting: time
            )
        case 10:
            let until = naive.now + .seconds(Int64.random(in: 0...60, using: &random))
            return .closeQueue(
                pick([People.queue.id, People.otherQueue.id]),
                until: chance(of: 60) ? until : nil
            )
        case 0..<4:
            let shift = Int64.random(in: -100_000...10, using: &random)
            return .sweep(epoch: epoch, asOf: naive.now + .seconds(shift), limit: limit)
        case 4..<6:
            let night = naive.night + UInt64.random(in: 0...1, using: &random)
            let instant = naive.now + .seconds(Int64.random(in: -60...60, using: &random))
            return .beginNight(epoch: epoch, night: max(1, night), boundary: instant)
        case 6..<9:
            let night = chance(of: 80) ? naive.night : naive.night + 1
            return .archivePage(epoch: epoch, night: night, boundary: boundary, limit: limit)
        default:
            return chance(of: 40)
                ? .assigneeGone(epoch: epoch, user: user, limit: limit)
                : .assigneeBack(epoch: epoch, user: user)
        }
    }
}
