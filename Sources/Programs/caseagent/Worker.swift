import CaseClient
import FoundationEssentials
import Glibc
import Primitives

/// Processes the agent's cases, one at a time.
///
/// Each case lists the actions that the agent may perform (`Case.actions`). If the queue
/// allows it, the agent takes a new case and replies. Otherwise it writes a draft for a person to
/// send.
struct Worker {
    /// How long the agent tries to reconnect after losing its connection.
    private static let reconnectTimeout = Duration.seconds(3_600)
    /// The interval between checks for customers who have not replied.
    private static let noReplyPollInterval = Duration.seconds(600)
    /// The maximum number of attempts to save a draft while other users are changing the case.
    private static let triesMax = 10
    /// The actions after which a case may need a new suggested reply.
    private static let relevantActions: Set<String> = [
        "create", "comment", "reject-solution", "transfer-to-queue",
    ]

    let client: CaseClient
    let texts: Texts
    let model: LanguageModel?
    let silence: TimeSpan

    /// Prints a line and flushes it, so that it appears immediately even in a file or a pipe.
    static func log(_ line: String) {
        print(line)
        fflush(nil)
    }

    /// Processes the waiting cases, then each new change, until the task is cancelled.
    func run() async throws {
        let me = try await client.directory.me()
        guard me.role == .aiAgent else {
            throw AgentError("\(me.name) is not an AI agent: use an AI agent's token")
        }
        var changes = try client.cases.watch(
            timeout: Self.reconnectTimeout,
            includesHeartbeats: true
        )
        .makeAsyncIterator()
        // Wait for the first event, which proves that the change stream is open, before listing
        // cases. Otherwise a change made between the listing and the start of the stream would be
        // missed.
        _ = try await changes.next()
        try await client.directory.setPresence(.available)
        Self.log("\(me.name) serves \(me.queues.joined(separator: ", ")) with \(texts.count) texts")
        let unanswered = ListRequest.with {
            $0.statuses = [.new, .assigned, .open]
            $0.order = .created
        }
        for try await record in client.cases.all(unanswered) { try await work(on: record.id, me) }
        var nextPoll = ContinuousClock.now
        while let event = try await changes.next() {
            if event.heartbeat {
                guard nextPoll <= .now else { continue }
                try await handOverUnanswered(me)
                nextPoll = .now + min(Self.noReplyPollInterval, .milliseconds(silence.milliseconds))
            } else if let id = event.caseID, !event.gone,
                Self.relevantActions.contains(event.action)
            {
                try await work(on: id, me)
            }
        }
    }

    /// Stops accepting cases and hands the agent's own cases over to people.
    func end() async throws {
        let me = try await client.directory.me()
        try await client.directory.setPresence(.offline)
        let mine = ListRequest.with {
            $0.owner = me.name
            $0.statuses = [.assigned, .open, .parked, .pending]
            $0.order = .created
        }
        for try await record in client.cases.all(mine) {
            try await unlessRefused(record.id) {
                try await handOver(record, because: "The AI agent was stopped.")
            }
        }
    }

    private func work(on id: CaseID, _ me: Principal) async throws {
        try await unlessRefused(id) {
            let record = try await client.cases.get(id)
            guard let last = record.lastMessage, last.customers else { return }
            if record.owner == me.name { return try await goOn(record) }
            guard record.actions.contains("draft"), record.draft?.atMs ?? 0 < last.atMs else {
                return
            }
            let talk = try await Conversation(of: record, client)
            switch try await answer(talk) {
            // The agent does not take a case that it has owned before. A person must handle that
            // case.
            case .text(let text)
            where record.actions.contains("assign-to-me") && !talk.owners.contains(me.name):
                try await take(record, text)
            case .text(let text): try await suggest(text, on: record)
            case .person(let reason):
                // `escalate` is not available if the case has an owner or was already escalated.
                guard record.actions.contains("escalate") else {
                    return Self.log("\(id): no draft: \(reason)")
                }
                try await handOver(record, because: reason)
            }
        }
    }

    /// Runs `work`. If the cluster refuses the command, logs the refusal instead of throwing. A
    /// refusal means that another user acted first, or that this agent may not handle the case.
    private func unlessRefused(_ id: CaseID, _ work: () async throws -> Void) async throws {
        do { try await work() } catch let error as CaseClientError
            where error.refused || error.code == .notFound
        { Self.log("\(id): left alone: \(error.message)") }
    }

    /// Handles a case that this AI agent already owns. This is needed if the customer wrote again,
    /// or if the process stopped between taking the case and replying.
    private func goOn(_ record: Case) async throws {
        guard record.status == .open else { return }
        guard record.firstResponseAtMs == 0 else {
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

    private func take(_ record: Case, _ answer: String) async throws {
        try await whole {
            try await client.cases.execute(.assignToMe, on: record.id, expecting: record.version)
            try await send(answer, on: record)
        }
    }

    private func send(_ answer: String, on record: Case) async throws {
        try await whole {
            do {
                try await client.cases.execute(.requestInfo(answer), on: record.id)
                Self.log("\(record.id): answered")
            } catch let error as CaseClientError where error.code == .invalidArgument {
                let taken = try await client.cases.get(record.id)
                try await handOver(taken, because: "The answer was refused: \(error.message)")
            }
        }
    }

    /// Saves a draft, unless a new message has arrived since the case was read.
    private func suggest(_ answer: String, on read: Case) async throws {
        var record = read
        for _ in 0..<Self.triesMax {
            do {
                try await client.cases.execute(
                    .draft(answer),
                    on: record.id,
                    expecting: record.version
                )
                return Self.log("\(record.id): draft written")
            } catch {
                guard error.kind == .staleVersion else { throw error }
            }
            record = try await client.cases.get(record.id)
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

    private func handOver(_ record: Case, because reason: String) async throws {
        let summary = try await Conversation(of: record, client).summary
        try await whole {
            try await client.cases.execute(
                .escalate(to: .queue(.init(record.queue)), reason: reason, summary: summary),
                on: record.id,
                expecting: record.version
            )
        }
        Self.log("\(record.id): handed over: \(reason)")
    }

    /// Runs `work` to completion even if the task is cancelled. At shutdown, the AI agent passes
    /// its cases to human agents, and its own commands on those cases must finish first.
    private func whole(_ work: @escaping @Sendable () async throws -> Void) async throws {
        try await Task(operation: work).value
    }

    private func handOverUnanswered(_ me: Principal) async throws {
        let now = Int64(Date().timeIntervalSince1970 * 1_000)
        let pending = ListRequest.with {
            $0.owner = me.name
            $0.statuses = [.pending]
            $0.order = .created
            $0.pageSize = 500
        }
        for try await record in client.cases.all(pending)
        where record.updatedAtMs + silence.milliseconds < now {
            try await unlessRefused(record.id) {
                try await handOver(record, because: "The customer has not answered.")
            }
        }
    }
}

/// A reply to a customer, or the reason why the agent has no reply.
enum Answer {
    case text(String)
    /// A person should reply, for the given reason.
    case person(String)
}
