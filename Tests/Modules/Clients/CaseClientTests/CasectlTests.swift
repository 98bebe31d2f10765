import Foundation
import Primitives
import TestTraits
import Testing

@testable import CaseClient
@testable import casectl

/// Tests casectl's table and JSON output, without a cluster.
@Suite(.short) struct CasectlOutputTests {
    @Test func tableColumnsAlign() {
        var table = Table("ID", "TITLE")
        table.add("1", "one")
        table.add("200", "")
        #expect(table.text == "ID   TITLE\n1    one\n200  -\n")
    }

    @Test func longCellsAreCut() {
        var table = Table("TITLE", "END")
        table.add(String(repeating: "x", count: 500), String(repeating: "y", count: 500))
        let line = table.text.split(separator: "\n")[1]
        #expect(line.count == Table.cellWidthMax + 2 + Table.lastCellWidthMax)
        #expect(line.filter { $0 == "…" }.count == 2)
    }

    /// Escape sequences in an untrusted title must not control the user's terminal.
    @Test func escapesDoNotReachTheTerminal() {
        let nasty = "a\u{1B}[2Jb\u{07}\nc\u{202E}d\u{9B}e"
        var table = Table("TITLE")
        table.add(nasty)
        let shown = table.text.split(separator: "\n")[1]
        #expect(
            !shown.unicodeScalars.contains { $0.value < 0x20 || (0x7F...0x9F).contains($0.value) }
        )
        #expect(!shown.unicodeScalars.contains("\u{202E}"))
        #expect(printable("a\r\nb\u{1B}", keepLines: true) == "a\nb ")
    }

    @Test func times() throws {
        #expect(Times.text(0) == "")
        #expect(Times.utc(1_738_324_800_000) == "2025-01-31T12:00:00.000Z")
        let now = Timestamp(millisecondsSince1970: 1_000)
        #expect(try Times.instant("2h", now: now) == 7_201_000)
        #expect(try Times.instant("2025-01-31T12:00:00Z", now: now) == 1_738_324_800_000)
        #expect(try Times.instant("2025-01-31T12:00:00.250Z", now: now) == 1_738_324_800_250)
        #expect(try Times.instant("2025-01-31T13:00:00+01:00", now: now) == 1_738_324_800_000)
        #expect(try Times.instant("2025-01-31T08:30-03:30", now: now) == 1_738_324_800_000)
        #expect(try Times.text(Times.instant("2025-07-31", now: now)) == "2025-07-31 00:00:00")
        #expect(
            try Times.text(Times.instant("2025-01-31 14:05", now: now)) == "2025-01-31 14:05:00"
        )
        for text in [
            "", "tomorrow", "2025-02-30", "2025-13-01", "2025-01-31T25:00", "2025-01-31x", "-2h",
        ] {
            #expect(throws: Failure.self, "\(text)") { try Times.instant(text, now: now) }
        }
    }
}

/// Exit statuses must stay stable, because scripts depend on them.
@Suite(.short) struct ExitStatusTests {
    @Test(arguments: [
        (CaseClientError.Code.invalidArgument, casectl.ExitStatus.badInput), (.notFound, .notFound),
        (.aborted, .conflict), (.failedPrecondition, .refused), (.alreadyExists, .refused),
        (.permissionDenied, .notPermitted), (.unauthenticated, .notPermitted),
        (.unavailable, .unavailable), (.deadlineExceeded, .unavailable),
        (.internal, .internalError), (CaseClientError.Code(rawValue: 77), .internalError),
    ])
    func errorCodesMapToExitStatuses(code: CaseClientError.Code, status: casectl.ExitStatus) {
        let error = CaseClientError(code: code, kind: "", message: "")
        #expect(error.exitStatus == status)
    }

    @Test func unknownOutcomeExitsAsUnavailable() {
        var error = CaseClientError(code: .internal, kind: "", message: "")
        error.outcomeUnknown = true
        #expect(error.exitStatus == .unavailable)
    }

    @Test func helpListsTheExitStatuses() {
        for status in [0, 1, 2, 64, 65, 66, 69, 75, 76, 77] {
            #expect(casectl.ExitStatus.help.contains("\n  \(status) "), "\(status)")
        }
    }
}

/// Tests the parsing of command-line arguments.
@Suite(.short) struct ParsingTests {
    static let id = CaseID(tick: 7, shard: ShardID(3), sequence: 1).description

    private func action(_ arguments: [String]) throws -> CaseOperation {
        let command = try Invocation(["case"] + arguments).parse()
        return try #require(command as? any CaseVerb, "\(arguments) is no verb").action()
    }

    @Test func everyVerbParsesToItsOperation() throws {
        let expected: [([String], CaseOperation)] = [
            (["reply", "t"], .reply("t")), (["park", "--text", "r"], .park(reason: "r")),
            (["resolve", "m", "--note", "n"], .resolve(note: "n", message: "m")),
            (["close", "--text=n"], .close(notes: "n")), (["add-tag", "t"], .addTag("t")),
            (["park", "--", "--text"], .park(reason: "--text")), (["dismiss-alert"], .dismissAlert),
            (["reply", "--text", "t"], .reply("t")), (["note", "--text", "t"], .note("t")),
            (["assign", "--to", "anna"], .assign(to: "anna")), (["accept"], .accept),
            (["decline", "--text", "r"], .decline(reason: "r")),
            (
                ["escalate", "--text", "r", "--to-team", "t", "--summary", "s"],
                .escalate(to: .team(.init("t")), reason: "r", summary: "s")
            ),
            (
                ["escalate", "--text", "r", "--to-supervisor"],
                .escalate(to: .supervisor, reason: "r")
            ),
            (["park", "--text", "r"], .park(reason: "r")),
            (
                ["park", "--text", "r", "--until", "2025-01-31T12:00:00Z"],
                .park(reason: "r", until: .init(milliseconds: 1_738_324_800_000))
            ),
            (["draft", "--text", "d"], .draft("d")),
            (["request-info", "--text", "q"], .requestInfo("q")),
            (["undo-transfer"], .undoTransfer),
            (["split", "--entry", "2"], .split(entry: 2)),
            (["review", "--rating", "4", "Good"], .review(rating: 4, comment: "Good")),
            (
                ["mark-sender", "--email", "a@b.c", "--as", "automated"],
                .markSender("a@b.c", as: .automated)
            ),
            (["reply", "c", "--keep-open"], .reply("c", keepOpen: true)), (["park"], .park()),
            (
                ["wait-on-third-party", "--party", "p", "--text", "r"],
                .waitOnThirdParty(party: "p", reason: "r")
            ),
            (["resume"], .resume),
            (
                ["resolve", "--note", "n", "--text", "m"],
                .resolve(note: "n", message: "m")
            ),
            (["accept-solution"], .acceptSolution),
            (["reject-solution"], .rejectSolution()),
            (["reopen", "--text", "r"], .reopen(reason: "r")),
            (["close", "--text", "n"], .close(notes: "n")), (["close"], .close()),
            (["transfer-to-queue", "--to", "q"], .transfer(toQueue: "q")),
            (["transfer-to-agent", "--to", "a"], .transfer(toAgent: "a")),
            (["reassign", "--to", "a", "--text", "r"], .reassign(to: "a", reason: "r")),
            (["delete", "--text", "r"], .delete(reason: "r")), (["restore"], .restore),
            (["mark-spam"], .markSpam),
            (["erase", "--text", "r", "--yes"], .erase(reason: "r")), (["withdraw"], .withdraw),
            (["mark-read"], .markRead),
            (
                ["update", "--title", "t", "--priority", "high", "--field", "a=b=c"],
                .update(
                    .with {
                        $0.title = "t"
                        $0.priority = .high
                        $0.fields = [
                            .init("a", "b=c")
                        ]
                    }
                )
            ),
            (["add-tag", "--text", "t"], .addTag("t")), (["remove-tag", "t"], .removeTag("t")),
            (["undo-merge"], .undoMerge),
            (["rate", "--rating", "5", "--text", "t"], .rate(rating: 5, text: "t")),
        ]
        for (arguments, action) in expected {
            let name = arguments[0]
            let line = [name, Self.id, "--expect-version", "4"] + arguments.dropFirst()
            #expect(try self.action(line) == action, "\(line)")
        }
    }

    @Test(arguments: [
        ["case", "escalate", id, "--text", "r"],
        ["case", "escalate", id, "--text", "r", "--to-team", "t", "--to-supervisor"],
        ["case", "escalate", id, "--text", "-", "--summary", "-", "--to-supervisor"],
        ["case", "resolve", id, "--note", "-", "--text", "-"],
        // A text that was meant to be internal must never reach the customer.
        ["case", "reply", id, "--notes", "n"], ["case", "resolve", id, "--reason", "r"],
        ["case", "reply", id, "a", "--text", "b"], ["case", "reply", id, "two", "words"],
        ["case", "update", id], ["case", "rate", id, "--rating", "6"],
        ["case", "list", "--status", "cheerful"], ["case", "list", "--limit", "0"],
        ["case", "reply", id], ["case", "reply", "--text", "t"],
        ["case", "reply", id, "--text", "t", "--timeout", "soon"],
        ["case", "create"], ["agent", "add", "x", "--role", "requester"],
        ["agent", "add", "x", "--role", "system"],
        ["watch", "--from-start", "--resume-token", "t"],
        ["intake", "email"], ["intake", "email", "-", "-"],
        ["cluster", "status", "--token", "a", "--token-file", "b"],
    ])
    func wrongUsage(arguments: [String]) {
        #expect(throws: (any Error).self, "\(arguments)") {
            _ = try Invocation(arguments).parse()
        }
    }

    @Test func listQuery() throws {
        let arguments = [
            "case", "list", "--status", "new", "--status", "escalated", "--order", "queue",
            "--assignee", "me", "--limit", "700",
        ]
        let command = try #require(try Invocation(arguments).parse() as? ListCommand)
        #expect(command.request.statuses == [.new, .escalated])
        #expect(command.request.order == .queue)
        #expect(command.request.assignee == "me")
        #expect(command.request.pageSize == 500)
    }

    @Test func everyCommandHasHelp() {
        for command in Casectl.configuration.subcommands {
            #expect(!command.configuration.abstract.isEmpty, "\(command)")
        }
        #expect(Casectl.helpMessage().contains("EXIT STATUS"))
    }
}
