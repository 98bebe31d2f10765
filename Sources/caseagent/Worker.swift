import CaseClient
import ClusterPrimitives
import Foundation

/// What the agent does about cases, one at a time.
///
/// The cluster says with each case what it may do (`CaseDetails.actions`): where the queue lets it, it takes a new case and
/// answers; everywhere else it writes drafts, which people send.
struct Worker {
    /// From a lost connection until it gives up.
    private static let patience = Duration.seconds(3_600)
    /// Between two looks for customers who don't answer.
    private static let silenceLook = Duration.seconds(600)
    /// Tries to leave a draft while others change the case.
    private static let triesMax = 10
    /// After these the customer may wait for an answer that nobody has suggested yet.
    private static let news: Set<String> = [
        "create", "comment", "reject-solution", "transfer-to-queue",
    ]

    let client: CaseClient
    let texts: Texts
    let model: LanguageModel?
    let silence: TimeSpan

    /// At once, also into a file or a pipe.
    static func say(_ line: String) {
        print(line)
        fflush(nil)
    }

    /// Works on what waits, and then on what comes, until its task is cancelled.
    func run() async throws {
        let me = try await client.me()
        guard me.role == .aiAgent else {
            throw Fault("\(me.name) is not an AI agent: use an AI agent's token")
        }
        var changes = try client.watch(patience: Self.patience, includesHeartbeats: true)
            .makeAsyncIterator()
        // From its first event on the stream has every change: the lists have what was before.
        _ = try await changes.next()
        try await client.setPresence(.available)
        Self.say("\(me.name) serves \(me.queues.joined(separator: ", ")) with \(texts.count) texts")
        let unanswered = CaseFilter.with {
            $0.statuses = [.new, .assigned, .open]
            $0.order = .created
        }
        for try await record in client.cases(unanswered) { try await work(on: record.id, me) }
        var nextLook = ContinuousClock.now
        while let event = try await changes.next() {
            if event.heartbeat {
                guard nextLook <= .now else { continue }
                try await handOverTheSilent(me)
                nextLook = .now + min(Self.silenceLook, .milliseconds(silence.milliseconds))
            } else if !event.gone, Self.news.contains(event.action) {
                try await work(on: event.caseID, me)
            }
        }
    }

    /// Takes no cases any more, and gives back what it has.
    func end() async throws {
        let me = try await client.me()
        try await client.setPresence(.offline)
        let mine = CaseFilter.with {
            $0.owner = me.name
            $0.statuses = [.assigned, .open, .parked, .pending]
            $0.order = .created
        }
        for try await record in client.cases(mine) {
            try await unlessRefused(record.id) {
                try await handOver(record, because: "The AI agent was stopped.")
            }
        }
    }

    private func work(on id: String, _ me: Principal) async throws {
        try await unlessRefused(id) {
            let record = try await client.get(id)
            guard record.lastMessage.customers else { return }
            if record.owner == me.name { return try await goOn(record) }
            guard record.actions.contains("draft"), record.draft.at < record.lastMessage.at else {
                return
            }
            let talk = try await Conversation(of: record, client)
            switch try await answer(talk) {
            // A case that came back from it is for people.
            case .text(let text)
            where record.actions.contains("assign-to-me") && !talk.owners.contains(me.name):
                try await take(record, text)
            case .text(let text): try await suggest(text, on: record)
            case .person(let reason):
                // Else somebody has it, or it was handed up already.
                guard record.actions.contains("escalate") else {
                    return Self.say("\(id): no draft: \(reason)")
                }
                try await handOver(record, because: reason)
            }
        }
    }

    /// Goes on where somebody was faster, or the case is not for this agent.
    private func unlessRefused(_ id: String, _ work: () async throws -> Void) async throws {
        do { try await work() } catch let error as CaseClientError
            where error.refused || error.code == .notFound
        { Self.say("\(id): left alone: \(error.message)") }
    }

    /// Its own case: the customer wrote again, or it was stopped between taking the case and the answer.
    private func goOn(_ record: CaseDetails) async throws {
        guard record.status == .open else { return }
        guard record.firstResponseAt == 0 else {
            return try await handOver(record, because: "The customer wrote again.")
        }
        guard record.actions.contains("request-info") else {
            return try await handOver(record, because: "No AI agent may answer in this queue.")
        }
        switch try await answer(try await Conversation(of: record, client)) {
        case .text(let text): try await send(text, on: record)
        case .person(let reason): try await handOver(record, because: reason)
        }
    }

    private func take(_ record: CaseDetails, _ answer: String) async throws {
        try await whole {
            try await client.execute(.assignToMe, on: record.id, expecting: record.version)
            try await send(answer, on: record)
        }
    }

    private func send(_ answer: String, on record: CaseDetails) async throws {
        try await whole {
            do {
                try await client.execute(.requestInfo(answer), on: record.id)
                Self.say("\(record.id): answered")
            } catch let error as CaseClientError where error.code == .invalidArgument {
                let taken = try await client.get(record.id)
                try await handOver(taken, because: "The answer was refused: \(error.message)")
            }
        }
    }

    /// Leaves a draft, unless somebody has said something since.
    private func suggest(_ answer: String, on read: CaseDetails) async throws {
        var record = read
        for _ in 0..<Self.triesMax {
            do {
                try await client.execute(.draft(answer), on: record.id, expecting: record.version)
                return Self.say("\(record.id): draft written")
            } catch {
                guard error.kind == "stale-version" else { throw error }
            }
            record = try await client.get(record.id)
            guard record.lastMessage == read.lastMessage, record.actions.contains("draft") else {
                return
            }
        }
    }

    private func answer(_ talk: Conversation) async throws -> Answer {
        guard let model else {
            return texts.answer(to: talk.question).map { .text($0) } ?? .person(Texts.noAnswer)
        }
        do {
            return try await model.answer(to: talk, from: texts)
        } catch  where !Task.isCancelled {
            return .person("The language model failed: \(error)")
        }
    }

    private func handOver(_ record: CaseDetails, because reason: String) async throws {
        let summary = try await Conversation(of: record, client).summary
        try await whole {
            try await client.execute(
                .escalate(to: .queue(record.queue), reason: reason, summary: summary),
                on: record.id,
                expecting: record.version
            )
        }
        Self.say("\(record.id): handed over: \(reason)")
    }

    /// Is not cut short when the program is stopped: only what is known to have ended can be given back.
    private func whole(_ work: @escaping @Sendable () async throws -> Void) async throws {
        try await Task(operation: work).value
    }

    private func handOverTheSilent(_ me: Principal) async throws {
        let now = Int64(Date().timeIntervalSince1970 * 1_000)
        let pending = CaseFilter.with {
            $0.owner = me.name
            $0.statuses = [.pending]
            $0.order = .created
            $0.pageSize = 500
        }
        for try await record in client.cases(pending)
        where record.updatedAt + silence.milliseconds < now {
            try await unlessRefused(record.id) {
                try await handOver(record, because: "The customer has not answered.")
            }
        }
    }
}

/// An answer to a customer, or the reason for none.
enum Answer {
    case text(String)
    /// A person should answer: why.
    case person(String)
}
