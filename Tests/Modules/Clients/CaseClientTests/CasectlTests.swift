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
            (["comment", "t"], .comment("t")), (["park", "--text", "r"], .park(reason: "r")),
            (["resolve", "m", "--note", "n"], .proposeSolution(note: "n", message: "m")),
            (["close", "--notes=n"], .close(notes: "n")), (["tag", "t"], .addTag("t")),
            (["park", "--", "--reason"], .park(reason: "--reason")), (["dismiss-alert"], .helped),
            (["comment", "--text", "t"], .comment("t")), (["note", "--text", "t"], .note("t")),
            (["assign", "--to", "anna"], .assign(to: "anna")), (["accept"], .accept),
            (["decline", "--reason", "r"], .decline(reason: "r")),
            (
                ["escalate", "--reason", "r", "--to-team", "t", "--summary", "s"],
                .escalate(to: .team(.init("t")), reason: "r", summary: "s")
            ),
            (
                ["escalate", "--reason", "r", "--to-supervisor"],
                .escalate(to: .supervisor, reason: "r")
            ),
            (["park", "--reason", "r"], .park(reason: "r")),
            (
                ["park", "--reason", "r", "--until", "2025-01-31T12:00:00Z"],
                .park(reason: "r", until: .init(milliseconds: 1_738_324_800_000))
            ),
            (["draft", "--text", "d"], .draft("d")),
            (["request-info", "--text", "q"], .requestInfo("q")),
            (["take-back"], .takeBack), (["helped"], .helped),
            (["split", "--entry", "2"], .split(entry: 2)),
            (["review", "--mark", "4"], .review(mark: 4)),
            (
                ["mark-sender", "--address", "a@b.c", "--as", "machine"],
                .markSender("a@b.c", as: .machine)
            ),
            (["comment", "c", "--keep-open"], .comment("c", keepOpen: true)), (["park"], .park()),
            (
                ["wait-external", "--party", "p", "--reason", "r"],
                .waitForExternal(party: "p", reason: "r")
            ),
            (["resume"], .resume),
            (
                ["propose-solution", "--note", "n", "--message", "m"],
                .proposeSolution(note: "n", message: "m")
            ),
            (["accept-solution"], .acceptSolution),
            (["reject-solution"], .rejectSolution()),
            (["reopen", "--reason", "r"], .reopen(reason: "r")),
            (["close", "--notes", "n"], .close(notes: "n")), (["close"], .close()),
            (["transfer-queue", "--to", "q"], .transfer(toQueue: "q")),
            (["transfer-agent", "--to", "a"], .transfer(toAgent: "a")),
            (["reassign", "--to", "a", "--reason", "r"], .reassign(to: "a", reason: "r")),
            (["delete", "--reason", "r"], .delete(reason: "r")), (["restore"], .restore),
            (["spam"], .markSpam),
            (["erase", "--reason", "r", "--yes"], .erase(reason: "r")), (["withdraw"], .withdraw),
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
            (["tag", "--tag", "t"], .addTag("t")), (["untag", "--tag", "t"], .removeTag("t")),
            (["undo-merge"], .undoMerge),
            (["survey", "--rating", "5", "--text", "t"], .submitSurvey(rating: 5, text: "t")),
        ]
        for (arguments, action) in expected {
            let name = arguments[0]
            let line = [name, Self.id, "--expect-version", "4"] + arguments.dropFirst()
            #expect(try self.action(line) == action, "\(line)")
        }
    }

    @Test(arguments: [
        ["case", "escalate", id, "--reason", "r"],
        ["case", "escalate", id, "--reason", "r", "--to-team", "t", "--to-supervisor"],
        ["case", "escalate", id, "--reason", "-", "--summary", "-", "--to-supervisor"],
        ["case", "propose-solution", id, "--note", "-", "--message", "-"],
        // A former name of an internal text must never reach the customer.
        ["case", "comment", id, "--notes", "n"], ["case", "resolve", id, "--reason", "r"],
        ["case", "comment", id, "a", "--text", "b"], ["case", "comment", id, "two", "words"],
        ["case", "update", id], ["case", "survey", id, "--rating", "6"],
        ["case", "list", "--status", "cheerful"], ["case", "list", "--limit", "0"],
        ["case", "comment", id], ["case", "comment", "--text", "t"],
        ["case", "comment", id, "--text", "t", "--timeout", "soon"],
        ["case", "create"], ["agent", "add", "x", "--role", "requester"],
        ["agent", "add", "x", "--role", "system"],
        ["watch", "--from-start", "--resume-token", "t"],
        ["intake", "mail"], ["intake", "mail", "-", "-"],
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
            "--owner", "me", "--limit", "700",
        ]
        let command = try #require(try Invocation(arguments).parse() as? ListCommand)
        #expect(command.query.statuses == [.new, .escalated])
        #expect(command.query.order == .queue)
        #expect(command.query.owner == "me")
        #expect(command.query.pageSize == 500)
    }

    @Test func everyCommandHasHelp() {
        for command in Casectl.configuration.subcommands {
            #expect(!command.configuration.abstract.isEmpty, "\(command)")
        }
        #expect(Casectl.helpMessage().contains("EXIT STATUS"))
    }
}
