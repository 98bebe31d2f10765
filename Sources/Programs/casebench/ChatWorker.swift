import CaseClient

/// Plays both sides of one chat, which take turns. A line is timed until the other side could show
/// it, and a line that does not arrive fails the run.
struct ChatWorker: LoadWorker {
    /// A line in the frame's stream.
    private struct Line: Decodable {
        let number: UInt64
        let version: UInt64
    }

    private let load: ChatWorkload
    private let chat: ChatWorkload.Chat
    private let index: Int
    private var sequence = 0
    private(set) var journal = Journal()
    private(set) var wrong: [String] = []

    init(_ load: ChatWorkload, _ chat: ChatWorkload.Chat, _ index: Int) {
        (self.load, self.chat, self.index) = (load, chat, index)
        journal.add(chat.id, marker, .acknowledged(version: chat.version))
    }

    private var marker: Marker { Marker(run: load.stage.run, worker: index, sequence: sequence) }
    private var text: String { marker.text(bytes: load.plan.payloadBytes) }
    private var pane: String { "/desk/mine/\(chat.id)?only=case" }

    /// The time of this chat's next line. The chats are spread evenly over each pause.
    private var nextTurn: ContinuousClock.Instant {
        let pause = load.plan.pause
        let first = load.start + pause * index / load.plan.chats
        return first + pause * Int(((ContinuousClock.now - first) / pause).rounded(.up))
    }

    mutating func step(_ meter: inout Meter) async {
        do { try await Task.sleep(until: nextTurn) } catch { return }
        sequence += 1
        do {
            let isVisitors = (sequence + index).isMultiple(of: 2)
            let version = isVisitors ? try await write(&meter) : try await reply(&meter)
            journal.add(chat.id, marker, .acknowledged(version: version))
            meter.rounds += 1
        } catch {
            journal.add(chat.id, marker, .unknown)
            if wrong.count < Audit.findingsMax { wrong.append("\(error)") }
        }
    }

    /// Sends the visitor's line. The desk hears of it, and then fetches the open case.
    private func write(_ meter: inout Meter) async throws -> UInt64 {
        let begun = ContinuousClock.now
        let (answer, _) = try await load.arrivals.expect(marker, at: .desk(chat.agent)) {
            let form: KeyValuePairs = ["key": ChatWorkload.key, "text": text]
            return try await chat.visitor.post("/chat/\(chat.widget)/lines", form)
        }
        let page = try await chat.desk.get(pane)
        meter.record(ContinuousClock.now - begun)
        guard Marker.all(in: page.text).contains(marker) else {
            throw WebConnection.Refusal(description: "the desk does not show a line of \(chat.id)")
        }
        return (try ChatWorkload.decode(answer.text) as ChatWorkload.Receipt).version
    }

    /// Sends the agent's line. The desk then shows it, and the frame reports it as seen.
    private func reply(_ meter: inout Meter) async throws -> UInt64 {
        let begun = ContinuousClock.now
        let (_, arrival) = try await load.arrivals.expect(marker, at: .frame(index)) {
            let form: KeyValuePairs = ["key": ChatWorkload.key, "text": text, "only": "case"]
            return try await chat.desk.post("/cases/\(chat.id)/reply", form)
        }
        meter.record(ContinuousClock.now - begun)
        let line: Line = try ChatWorkload.decode(arrival.event.drop { $0 != "{" })
        _ = try await chat.desk.get(pane)
        try await chat.visitor.post("/chat/\(chat.widget)/seen", ["number": "\(line.number)"])
        return line.version
    }
}
