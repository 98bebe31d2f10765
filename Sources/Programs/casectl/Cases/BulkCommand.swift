import ArgumentParser
import CaseClient

struct BulkCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bulk",
        abstract: "Reply to, assign, tag or resolve many cases at once.",
        discussion: """
            Give one action. --reply, --saved-reply, --resolve, --add-tag, --remove-tag, --priority and \
            --queue can be combined, as in a macro. {customer}, {first_name}, {agent} and {number} in a reply are \
            filled in for each case.

            A case is its id, or ID@VERSION: then it is not answered or ended if a message came after \
            that version. A single dash reads the cases from standard input, one on each line, also as \
            the JSON of "case list".

            The same command with the same --key does nothing twice. Every case that fails is named \
            with its reason, and the exit status is then 2. JSON: one line for each case.

            EXAMPLES
              casectl case bulk ID OTHER_ID --add-tag outage --priority high
              casectl case bulk ID OTHER_ID --assign eva
              casectl case list --tag outage --status open --all -o json > outage.json
              casectl case bulk - --saved-reply Fixed --resolve --key fix < outage.json
            """
    )

    /// Fits the JSON of the most cases that one bulk action takes.
    private static let inputBytesMax = 64 << 20

    @Argument(help: .init("The cases, or - for standard input.", valueName: "case"))
    var cases: [String]

    @OptionGroup(title: "Action") var choice: BulkChoice

    @Flag(help: "Do not ask before replying to several cases, and allow unknown placeholders.")
    var yes = false

    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions

    func validate() throws {
        guard cases == ["-"] || !cases.contains("-") else {
            throw ValidationError("give the cases as arguments or on standard input, not both")
        }
        try Texts.checkStandardInput(cases.first, choice.reply, choice.note, choice.close)
    }

    func run() async throws {
        try await Session.run(global, waitsForNodes: true) { session in
            let words = try cases == ["-"] ? Self.standardInput() : cases
            var targets: [BulkTarget] = []
            for line in words { targets.append(try await BulkTarget(line: line, session)) }
            let (action, isReply) = try await choice.action(session, isSure: yes)
            let total = Set(targets.map(\.id)).count
            if isReply, total > 1, !yes {
                try Terminal.confirm("Send this reply to the customers of \(total) cases?")
            }
            let key = keyOption.key ?? session.client.makeKey()
            // The key comes first, because an interrupted run can be finished only with it.
            if keyOption.key == nil { Terminal.note("to repeat this safely, add --key \(key)") }
            var meter = ProgressMeter(isShown: Terminal.isWatched)
            var (done, failed) = (0, 0)
            var line: String { "\(done) of \(total) done, \(failed) failed" }
            let outcomes = try await session.client.cases.bulk(action, on: targets, key: key) {
                if $0.isDone { done += 1 } else { failed += 1 }
                meter.show(line)
            }
            meter.end(line)
            for outcome in outcomes {
                try session.show(outcome.json, "")
                if !outcome.isDone { Terminal.note("\(outcome.target.id): \(outcome.reason)") }
            }
            if session.format == .table { try Terminal.write(line + "\n") }
            guard failed > 0 else { return }
            let isOpen = outcomes.contains { $0.error?.refused == false }
            throw Failure(
                .someFailed,
                "\(failed) of \(total) cases failed",
                hints: [
                    isOpen
                        ? "repeat the command with --key \(key); it does nothing twice"
                        : "a refusal is stored under its key: to try again, name only those cases, with another key"
                ]
            )
        }
    }

    private static func standardInput() throws(Failure) -> [String] {
        try Files.read("-", bytesMax: inputBytesMax).split(separator: UInt8(ascii: "\n"))
            .map { String(decoding: $0, as: UTF8.self).trimmed }.filter { !$0.isEmpty }
    }
}

extension BulkOutcome {
    fileprivate var reason: String {
        if error?.kind == .staleVersion {
            return
                "a message came after version \(target.version ?? 0): read it first (stale-version)"
        }
        // The error's own description would name the key of one command, which --key does not take.
        let own = error.map { error in
            var error = error
            error.idempotencyKey = nil
            return "\(error)"
        }
        return own ?? refusedSteps.map { "\($0.error)" }.joined(separator: "; ")
    }

    fileprivate var json: JSONValue {
        let outcome =
            if let error {
                error.outcomeUnknown ? "unknown" : error.refused ? "refused" : "failed"
            } else {
                isDone ? "done" : "partly-done"
            }
        let kind = (error ?? refusedSteps.first?.error)?.kindName
        return [
            "id": target.id, "outcome": outcome, "kind": kind, "reason": JSONValue.optional(reason),
        ]
    }
}
