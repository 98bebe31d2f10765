import CaseClient
import FoundationEssentials

/// Holds chats through the HTTP routes of the widget and the desk, while email waits.
///
/// Each agent has one email in hand, and the capacity that is kept for two chats. A chat therefore
/// begins only if it rings before the waiting email.
struct ChatWorkload: Workload {
    static let name = "chat"
    static let chatsPerAgent = 2

    struct Plan: Sendable {
        let desk: CaseEndpoint
        let chats: Int
        let idle: Int
        let emails: Int
        let teams: Int
        /// The time between two lines of one chat.
        let pause: Duration
        let payloadBytes: Int
    }

    /// The response to a visitor's line.
    struct Receipt: Decodable {
        let token: String?
        let `case`: String?
        let version: UInt64
    }

    /// A chat that an agent has accepted.
    struct Chat: Sendable {
        let id: CaseID
        let widget: String
        let agent: Int
        /// The version that the first line made.
        let version: UInt64
        let visitor: WebConnection
        let desk: WebConnection
    }

    /// The number of chats that begin at the same time.
    private static let beginsInFlight = 4

    let stage: BenchDirectory
    let plan: Plan
    let arrivals = ChatDeliveries()
    let start = ContinuousClock.now
    private var chats: [Chat] = []
    private var streams: [WebConnection] = []

    init(stage: BenchDirectory, _ plan: Plan) async throws {
        (self.stage, self.plan) = (stage, plan)
        let teams = (0..<plan.teams).map { "\(stage.queue)-\($0)" }
        // The idle frames belong to a team without agents, so their cases ring nowhere.
        let idle = "\(stage.queue)-idle"
        try await furnish(teams, idle: idle)
        let desks = try await inParallel(stage.agents.count, inFlight: 16) { [self] in
            try await openDesk($0)
        }
        streams += desks
        streams += try await inParallel(plan.idle, inFlight: 16) { [self] index in
            let receipt = try await begin(in: idle, "Idle frame \(index)")
            return try await openFrame(idle, receipt, plan.chats + index)
        }
        let begun = try await inParallel(plan.chats, inFlight: Self.beginsInFlight) { [self] in
            try await ring($0, in: teams[$0 / Self.chatsPerAgent % teams.count], desks)
        }
        chats = begun.map(\.chat)
        streams += begun.map(\.frame)
        let times = begun.map { Double(Meter.nanoseconds($0.time) / 10_000) / 100 }.sorted()
        print(
            """
            a chat rings, with \(plan.emails) emails waiting: p50 \(times[times.count / 2]) ms, \
            longest \(times[times.count - 1]) ms
            """
        )
    }

    private func furnish(_ teams: [String], idle: String) async throws {
        let admin = stage.clients[0]
        for limit in ["visitor-cases", "widget-cases", "visitor-lines"] {
            try await admin.cluster.setSetting(limit, to: "1000000")
        }
        for name in teams + [idle] {
            try await admin.directory.put(Team.with { $0.name = name })
            try await admin.directory.put(Queue.with { ($0.name, $0.team) = (name, name) })
            try await admin.directory.put(Widget.with { ($0.name, $0.queue) = (name, name) })
        }
        _ = try await inParallel(stage.agents.count, inFlight: 16) { index in
            try await admin.directory.put(
                User.with {
                    ($0.name, $0.role) = (stage.agents[index].name, .agent)
                    $0.teams = [teams[index % teams.count]]
                    $0.caseLimit = UInt32(Self.chatsPerAgent + 1)
                }
            )
        }
        _ = try await inParallel(plan.emails + stage.agents.count, inFlight: 16) { index in
            let agent = index % stage.agents.count
            return try await stage.client(index).cases.create(
                CreateRequest.with {
                    $0.message = "Email \(index) waits."
                    $0.requester = .init(name: "Bench", email: "bench-\(index)@example.com")
                    ($0.queue, $0.channel) = (teams[agent % teams.count], .email)
                    $0.assignToMe = index == agent
                },
                options: stage.agents[agent].call
            )
        }
    }

    /// Signs an agent in, opens their stream, and makes them available.
    private func openDesk(_ index: Int) async throws -> WebConnection {
        let door = WebConnection(plan.desk)
        defer { door.close() }
        let answer = try await door.post("/signin", ["token": stage.agents[index].token])
        let cookie = answer.head.headers["set-cookie"].map { $0.prefix { $0 != ";" } }
        let stream = WebConnection(plan.desk, ["Cookie": cookie.joined(separator: "; ")])
        try await stream.listen("/events?views=mine", until: "id: ") { [arrivals] event in
            if event.hasPrefix("event: rings") { arrivals.take(event, at: .ring, by: index) }
            if event.hasPrefix("event: case") { arrivals.take(event, at: .desk(index), by: index) }
        }
        let page = stream.another()
        defer { page.close() }
        try await page.post("/heartbeat", [:])
        try await page.post("/presence", ["presence": "available"])
        return stream
    }

    private func begin(in widget: String, _ text: String) async throws -> Receipt {
        let door = WebConnection(plan.desk)
        defer { door.close() }
        let answer = try await door.post("/chat/\(widget)/begin", ["key": Self.key, "text": text])
        return try Self.decode(answer.text)
    }

    private func openFrame(
        _ widget: String,
        _ receipt: Receipt,
        _ index: Int
    ) async throws -> WebConnection {
        let frame = WebConnection(plan.desk, ["Authorization": "Bearer \(receipt.token ?? "")"])
        try await frame.listen("/chat/\(widget)/events?after=0", until: #""state""#) { [arrivals] in
            arrivals.take($0, at: .frame(index), by: index)
        }
        return frame
    }

    /// Begins a chat, times how soon it rings, and accepts it.
    private func ring(
        _ index: Int,
        in widget: String,
        _ desks: [WebConnection]
    ) async throws -> (chat: Chat, frame: WebConnection, time: Duration) {
        let (marker, begun) = (
            Marker(run: stage.run, worker: index, sequence: 0), ContinuousClock.now
        )
        let (receipt, ring) = try await arrivals.expect(marker, at: .ring) {
            try await begin(in: widget, marker.text(bytes: plan.payloadBytes))
        }
        let time = ContinuousClock.now - begun
        let (id, desk) = (try CaseID(checking: receipt.case ?? ""), desks[ring.listener].another())
        try await desk.post("/cases/\(id)/accept", ["key": Self.key])
        let frame = try await openFrame(widget, receipt, index)
        let chat = Chat(
            id: id,
            widget: widget,
            agent: ring.listener,
            version: receipt.version,
            visitor: frame.another(),
            desk: desk
        )
        return (chat, frame, time)
    }

    /// A new key of 128 random bits.
    static var key: String {
        String((0..<32).map { _ in Character(String(UInt8.random(in: 0..<16), radix: 16)) })
    }

    static func decode<Value: Decodable>(_ json: some StringProtocol) throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data(json.utf8))
    }

    func worker(_ index: Int) -> ChatWorker { ChatWorker(self, chats[index], index) }

    func audit(_ workers: [ChatWorker]) async throws -> Audit {
        let bytes = try await stage.clients[0].cluster.load().residentBytes
        print("the node's memory, with \(streams.count) streams open: \(bytes >> 20) MB")
        for connection in streams + chats.flatMap({ [$0.visitor, $0.desk] }) { connection.close() }
        let assignees = Dictionary(uniqueKeysWithValues: chats.map { ($0.id, $0.agent) })
        var audit = try await Auditor(stage: stage, payloadBytes: plan.payloadBytes)
            .run(workers.map(\.journal)) { [stage] in stage.agents[assignees[$0] ?? 0] }
        for finding in workers.flatMap(\.wrong) { audit.fail(finding) }
        return audit
    }
}
