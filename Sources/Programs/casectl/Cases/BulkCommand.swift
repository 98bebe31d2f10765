import ArgumentParser
import CaseClient
import CaseJSON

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

            The same command with the same --idempotency-key does nothing twice. Every case that fails is named \
            with its reason, and the exit status is then 2. JSON: one line for each case.

            EXAMPLES
              casectl case bulk ID OTHER_ID --add-tag outage --priority high
              casectl case bulk ID OTHER_ID --assign eva
              casectl case list --tag outage --status open --all -o json > outage.json
              casectl case bulk - --saved-reply Fixed --idempotency-key x1 < outage.json
            """
    )

    /// The number of cases in one call. The progress is shown after each.
    private static let batchCases = 50
    /// Fits the JSON of 10,000 cases.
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
            var named: Set<String> = []
            var targets = try words.map { try BulkCase(line: $0) }
                .filter { named.insert($0.caseIDText).inserted }
            let (action, isReply, endsCase) = try await choice.action(session, isSure: yes)
            // Only an action that answers or ends a case must not pass over an unread message.
            if !isReply, !endsCase {
                for index in targets.indices { targets[index].seenVersion = nil }
            }
            let total = targets.count
            if isReply, total > 1, !yes {
                try Terminal.confirm("Send this reply to the customers of \(total) cases?")
            }
            let key = keyOption.idempotencyKey ?? session.client.makeKey()
            // The key comes first, because an interrupted run can be finished only with it.
            if keyOption.idempotencyKey == nil {
                Terminal.note("to repeat this safely, add --idempotency-key \(key)")
            }
            var meter = ProgressMeter(isShown: Terminal.isWatched)
            var (done, failed) = (0, 0)
            var line: String { "\(done) of \(total) done, \(failed) failed" }
            var request = BulkRequest()
            (request.idempotencyKey, request.keepOpen) = (key, choice.keepOpen)
            request.action = action
            var failures: [BulkCaseResult] = []
            for start in stride(from: 0, to: total, by: Self.batchCases) {
                request.cases = Array(targets.dropFirst(start).prefix(Self.batchCases))
                for result in try await session.client.cases.bulk(request) {
                    try session.show(result.json, "")
                    if result.outcome == .done { done += 1 } else { failures.append(result) }
                }
                failed = failures.count
                meter.show(line)
            }
            meter.end(line)
            for result in failures { Terminal.note("\(result.caseID): \(result.reason)") }
            if session.format == .table { try Terminal.write(line + "\n") }
            guard failed > 0 else { return }
            let isOpen = failures.contains { $0.outcome != .refused }
            throw Failure(
                .someFailed,
                "\(failed) of \(total) cases failed",
                hints: [
                    isOpen
                        ? "repeat the command with --idempotency-key \(key); it does nothing twice"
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

extension BulkCaseResult {
    fileprivate var reason: String {
        guard let error else { return "" }
        let isUnread = error.kind == ErrorKind.staleVersion.rawValue
        let text = isUnread ? "a message came after your version: read it first" : error.message
        return "\(text) (\(error.kind))" + (outcome == .unknown ? "; it may have been done" : "")
    }
}
