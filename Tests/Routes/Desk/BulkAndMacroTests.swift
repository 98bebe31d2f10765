import CaseClient
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct BulkAndMacroTests {
    @Test func aBulkActionWaitsForTheRateLimitRepeatsNothingAndNamesWhatFailed() async throws {
        try await withOffice { office, node in
            let listed = try await node.runCtl("case list", as: office.sam)
            let ids = try listed.lines.texts("id")
            func bulk(_ words: String) async throws -> ChildProcess.Outcome {
                try await node.runCtl("case bulk - \(words)", as: office.sam, input: listed.output)
            }
            let wrong = try await bulk("--reply 'Hello {name}'")
            check(wrong.output, is: "")
            check(wrong.errors, has: "{name} is not a known placeholder")
            try await node.ctl("case close \(ids[0]) Duplicate", as: office.sam)
            try await node.set("staff-rate", to: "10")
            for _ in 1...2 {
                let run = try await bulk("--note 'Same outage' --idempotency-key one")
                check(run.status, is: 2)
                check(try run.lines.texts("case_id"), is: ids)
                check(try run.lines.texts("outcome"), is: ["refused", "done", "done", "done"])
                check(run.errors, has: "\(ids[0]): ")
                check(run.errors, has: "wrong-status")
            }
            try await node.set("staff-rate", to: "2000")
            let history = try await node.ctl("case history \(ids[1])", as: office.sam)
            check(history.having("text", "Same outage").items.count, is: 1)
            for words in ["--delete", "--restore"] {
                let run = try await bulk(words)
                check(run.status, is: 0)
                check(try run.lines.having("outcome", "done").texts("case_id"), is: ids)
            }
        }
    }

    @Test func aMacroGoesFromTheSettingsToACaseAndKeepsItsQueue() async throws {
        try await withOffice { office, node in
            try await node.ctl("queue add billing --team support")
            let sam = try await node.signIn("sam")
            try await sam.visit("/settings/saved-replies/new")
            try await sam.submit([
                "name": "Refund", "text": "It is on its way, {first_name}.", "priority": "high",
                "queue": "billing", "status": "resolved", "add-tags": "refund, paid out",
            ])
            sam.see("Choose a queue or a status", in: "#field-status-error")
            try await sam.submit(["queue": ""])
            sam.see("Add tag paid out, Add tag refund", in: "main")
            let id = try await office.open("Money back")
            try await node.ctl("case macro \(id) Refund", as: office.eva)
            check(
                try await office.shown(id).pick("status", "tags", "priority"),
                is: ["resolved", ["paid out", "refund"], "high"]
            )
            check(try await office.said(id), is: ["It is on its way, Kim."])
            try await node.ctl("saved-reply set 'To billing' --queue billing --add-tag moved")
            try await node.ctl("queue remove billing", refuses: "macro To billing")
        }
    }

    @Test func theComposerSendsNothingIfAStepIsRefused() async throws {
        try await withOffice { office, node in
            try await node.ctl("queue add billing --team support")
            let eva = try await node.signIn("eva")
            let id = try await office.open("Money back")
            try await node.ctl("case resolve \(id) Fixed", as: office.eva)
            try await eva.post(
                "/cases/\(id)/reply",
                ["key": "k", "text": "Moved.", "steps": "add-tag=moved=a queue=billing=b "]
            )
            eva.see("Nothing was sent, because “Transfer to billing” was refused.", in: "body")
            check(try await office.said(id), is: ["Fixed"])
            check(try await office.shown(id)["tags"], is: [])
        }
    }

    @Test func aMacroWorksFromEachStatusAndARetryRepeatsNothing() async throws {
        try await withNode { node in
            let eva = try await node.add("eva", .supervisor)
            let (ask, move) = ("Which lamp?", "Billing will answer.")
            try await node.ctl("queue set default --keep-open")
            try await node.ctl("queue add billing --team default")
            try await node.ctl(
                "saved-reply set Ask '\(ask)' --status pending --add-tag asked --remove-tag old --priority normal"
            )
            try await node.ctl("saved-reply set Done Fixed. --status resolved")
            try await node.ctl("saved-reply set Move '\(move)' --queue billing --priority high")
            try await node.ctl("saved-reply set Wait --queue default")
            let id = try await node.ctl("case create Dark --requester-name Ann", as: eva)[0]["id"]
                .text
            // A case that already waits in the queue needs no transfer.
            check(try await node.ctl("case macro \(id) Wait", as: eva)[0]["version"], is: 1)
            let runs: [(name: String, status: JSON)] = [
                ("Ask", "pending"), ("Ask", "pending"), ("Move", "new"), ("assign", "assigned"),
                ("Ask", "pending"), ("Done", "resolved"), ("Done", "resolved"),
            ]
            for (number, run) in runs.enumerated() {
                let words =
                    run.name == "assign" ? "reassign \(id) --to eva" : "macro \(id) \(run.name)"
                let receipt = try await node.ctl(
                    "case \(words) --idempotency-key run-\(number)",
                    as: eva
                )[0]
                check(receipt.pick("status", "idempotency_key"), is: [run.status, "run-\(number)"])
            }
            try await node.ctl("saved-reply set Back 'Support will answer.' --queue default")
            try await node.ctl(
                "case macro \(id) Back --idempotency-key late",
                as: eva,
                refuses: "not possible in status resolved"
            )

            // The case is in another status by now, which must not send a retry down another path.
            let history = try await node.ctl("case history \(id)", as: eva)
            for number in [0, 2, 4, 6] {
                try await node.ctl(
                    "case macro \(id) \(runs[number].name) --idempotency-key run-\(number)",
                    as: eva
                )
            }
            check(try await node.ctl("case history \(id)", as: eva), is: history)
            check(
                history.having("kind", "reply").texts("text"),
                is: [ask, ask, move, ask, "Fixed.", "Fixed."]
            )
        }
    }
}
