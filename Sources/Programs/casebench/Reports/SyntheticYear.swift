import CaseModel
import Primitives

/// One shard's cases of a year. They arrive around the clock, and each agent serves two queues.
struct SyntheticYear {
    static let days: Int64 = 364

    static func queue(_ number: Int) -> String { "bench-queue-\(number)" }
    static func agent(_ number: Int) -> String { "bench-agent-\(number)" }
    static func tag(_ number: Int) -> String { "bench-tag-\(number)" }

    private static let (queueCount, teamCount, agentCount, tagCount) = (10, 5, 50, 30)
    private static let salt = [UInt8](repeating: 1, count: CaseLimits.saltBytes)
    private static let intake = Actor(id: UserID("channel:bench"), role: .intake)
    private static let customer = Actor(id: UserID("mailto:ann@example.net"), role: .requester)

    private let shard: ShardID
    private let cases: Int
    private let now: Timestamp
    private let facts: ShardContext
    private var random: SeededGenerator

    /// `cases` is the number in all shards together.
    init(shard: ShardID, cases: Int, until now: Timestamp) {
        (self.shard, self.cases, self.now) = (shard, cases, now)
        random = SeededGenerator(seed: UInt64(shard.rawValue) + 1)
        let service = QueueService(levels: [
            ServiceLevel(.firstResponse, within: .seconds(8 * 3_600)),
            ServiceLevel(.resolution, within: .days(3)),
        ])
        let queues = (0..<Self.queueCount).map { (QueueID(Self.queue($0)), service) }
        facts = ShardContext(service: Dictionary(uniqueKeysWithValues: queues))
    }

    /// Runs the lives of some cases until now, and returns their statistics.
    mutating func statistics(of numbers: ArraySlice<Int>) throws -> [StatisticsKey: CaseStatistics]
    {
        var found: [StatisticsKey: CaseStatistics] = [:]
        let year = TimeSpan.days(Self.days).milliseconds
        for number in numbers {
            var at = now + TimeSpan(milliseconds: year / Int64(cases) * Int64(number) - year)
            let id = CaseID.next(after: nil, at: at, in: shard)
            var record: CaseRecord?
            for (actor, action) in life() where at <= now {
                let command = CaseCommand(
                    actor: actor,
                    target: record?.id,
                    action: action,
                    salt: Self.salt
                )
                let step = try CaseMachine.step(record, command, at: at, facts: facts, newID: id)
                    .get()
                for (key, more) in step.statistics(after: record) {
                    found[key, default: CaseStatistics()].add(more)
                }
                record = step.record
                // Pauses from a minute to three days fill most buckets of the histograms.
                let pause = Int64(60) << Int64.random(in: 0...11, using: &random)
                at = at + .seconds(Int64.random(in: pause...2 * pause, using: &random))
            }
        }
        return found
    }

    private mutating func life() -> [(Actor, CaseAction)] {
        func draw(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
        let queue = draw(Self.queueCount)
        let team = TeamID("bench-team-\(queue % Self.teamCount)")
        let number =
            draw(Self.agentCount / Self.teamCount) * Self.teamCount + queue % Self.teamCount
        let agent = Actor(id: UserID(Self.agent(number)), role: .agent, teams: [team])
        let new = NewCase(
            title: "No light",
            requester: Requester(identity: Self.customer.id, email: "ann@example.net"),
            channel: CaseChannel.allCases[draw(CaseChannel.allCases.count)],
            firstMessage: CaseMessage(text: "It is dark."),
            queue: QueueRef(id: QueueID(Self.queue(queue)), team: team),
            tags: (0..<draw(3)).map { _ in Self.tag(draw(Self.tagCount)) }
        )
        let resolution = (agent, CaseAction.resolve(note: "", message: "Change the fuse."))
        var steps: [(Actor, CaseAction)] = [(Self.intake, .create(new))]
        if draw(2) == 0 { steps.append((agent, .reply(CaseMessage(text: "We look into it.")))) }
        steps.append(resolution)
        if draw(10) == 0 { steps += [(Self.customer, .rejectSolution(reason: "")), resolution] }
        steps.append((Self.customer, .acceptSolution()))
        if draw(5) == 0 {
            steps.append(
                (Self.customer, .rate(SatisfactionRating(rating: .init(1 + draw(5)), text: "")))
            )
        }
        return steps
    }
}
