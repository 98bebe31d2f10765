import ArgumentParser
import CaseClient

struct TriggerLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "triggers",
        abstract: "The time that a full list of triggers adds to an incoming email.",
        discussion: """
            Give it a new node of its own: the run replaces all triggers. It submits one email at \
            a time, in rounds with the triggers switched off and on, and compares the medians. A \
            line says MISSES if they add 1 ms. The exit status is 1 only if a case was wrong.
            """
    )

    @OptionGroup var target: TargetOptions

    @Option(help: "The number of pairs of rounds.")
    var rounds: Int = 5

    @Option(help: "The number of emails in each round.")
    var emails: Int = 300

    @Option(help: "The size of each email's text, in bytes.")
    var bytes: Int = 4_000

    private static let triggerCount = 200
    private static let phraseCount = 20
    private static let limit = Duration.milliseconds(1)

    func validate() throws {
        guard (1...100).contains(rounds) else { throw ValidationError("--rounds: 1 to 100") }
        guard (1...10_000).contains(emails) else { throw ValidationError("--emails: 1 to 10000") }
        guard (0...250_000).contains(bytes) else { throw ValidationError("--bytes: 0 to 250000") }
    }

    func run() async throws {
        let clients = try target.clients()
        do {
            let run = String(UInt32.random(in: 0 ... .max), radix: 36)
            let stage = try await BenchDirectory.set(
                run: run,
                clients: clients,
                agents: 1,
                requesters: 0
            )
            let isRight = try await measure(stage)
            for client in clients { await client.shutdown() }
            guard isRight else { throw ExitCode(1) }
        } catch let error as CaseClientError {
            throw BenchOptions.exit(after: error)
        }
    }

    private func measure(_ stage: BenchDirectory) async throws -> Bool {
        let client = stage.client(0)
        for old in try await client.triggers.list() {
            try await client.triggers.remove(old.name)
        }
        var times: [[Duration]] = [[], []]
        var isRight = true
        for round in 0..<2 * rounds {
            let isOn = round % 2 == 1
            for number in 0..<Self.triggerCount {
                try await client.triggers.put(trigger(number, isOn: isOn))
            }
            for turn in 0..<emails {
                let number = turn % Self.triggerCount
                let mail = email(for: number, id: "\(stage.run).\(round).\(turn)")
                let start = ContinuousClock.now
                let made = try await client.intake.submit(.email(mail), queue: stage.queue)
                times[round % 2].append(.now - start)
                let id = try CaseID(checking: made.idText)
                let tags = try await client.cases.get(id, options: stage.agents[0].call).tags
                guard tags != (isOn ? ["t\(number)"] : []) else { continue }
                BenchOptions.say("wrong tags on \(id): \(tags)")
                isRight = false
            }
        }
        let medians = times.map { $0.sorted()[$0.count / 2] }
        let (off, on) = (medians[0], medians[1])
        func text(_ time: Duration) -> String { "\(Int(time / .microseconds(1))) µs" }
        print(
            "an email of \(bytes) bytes: p50 \(text(off)) without triggers, \(text(on)) with "
                + "\(Self.triggerCount): \(text(on - off)) more, \((on / off * 100).rounded() / 100) "
                + "times as long\(on - off < Self.limit ? "" : "; MISSES 1 ms")"
        )
        return isRight
    }

    /// Each has phrases that begin with the text's common words, so that the search must follow them.
    private func trigger(_ number: Int, isOn: Bool) -> Trigger {
        .with {
            ($0.name, $0.disabled, $0.addTags) = ("bench \(number)", !isOn, ["t\(number)"])
            $0.words = (0..<Self.phraseCount).map { "\(SuggestLoad.word($0 + 1)) key\(number)" }
            $0.from = ["shop\(number).example", "customer.example"]
            $0.channels = [.email]
            if number % 2 == 0 { ($0.header, $0.headerValue) = ("X-Kind-\(number % 20)", "yes") }
        }
    }

    /// An email that only the trigger of this number matches, by its last words.
    private func email(for number: Int, id: String) -> [UInt8] {
        let received = (0..<20).map { "Received: from relay\($0).example by mx.example; \(id)\n" }
        let mail = """
            \(received.joined())From: Ann <ann@customer.example>
            To: help@centre.example
            Subject: A question
            Message-ID: <\(id)@customer.example>
            X-Kind-\(number % 20): yes

            \(SuggestLoad.text(bytes: bytes, seed: number))
            \(SuggestLoad.word(1)) key\(number)

            """
        return Array(mail.utf8)
    }
}
