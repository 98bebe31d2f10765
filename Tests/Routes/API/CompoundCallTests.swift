import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

/// Updates with several parts, macros, bulk actions and the export, as curl makes them.
@Suite(.short) struct CompoundCallTests {
    @Test func settingTheSameValuesAgainSucceedsAndLeavesNoTrace() async throws {
        try await withOffice { office, node in
            try await node.ctl("field add plan")
            try await node.ctl("queue add billing --team support")
            let id = office.cases[1]
            let update: JSON = [
                "title": "Invoice", "fields": ["plan": "Pro"], "add_tags": ["vip", "crm"],
                "remove_tags": ["trial"], "queue": "billing", "assignee": "eva",
            ]
            let before = try await office.version(of: id)
            let first = try await office.execute(id, ["update": update])
            check(first.pick("status", "assignee", "unchanged"), is: ["assigned", "eva", false])
            check(try await office.version(of: id), is: before + 1)
            check(
                try await office.shown(id).pick("queue", "tags"),
                is: ["billing", ["crm", "vip"]]
            )
            let link: JSON = ["link": ["kind": "related_to", "id": "\(office.cases[2])"]]
            try await office.execute(id, link)
            let again: [JSON] = [
                ["update": update], ["add_tag": ["tag": "vip"]], ["remove_tag": ["tag": "trial"]],
                ["assign": ["agent": "eva"]], link, ["update": update, "expected_version": 1],
            ]
            for isClosed in [false, true] {
                if isClosed { try await office.execute(id, ["close": ["notes": "Done"]]) }
                let history = try await node.ctl("case history \(id)", as: office.sam)
                let version = try await office.shown(id)["version"]
                for action in again {
                    let receipt = try await office.execute(id, action)
                    check(receipt.pick("version", "unchanged"), is: [version, true])
                }
                for words in [
                    "update \(id) --field plan=Pro", "add-tag \(id) vip", "remove-tag \(id) x",
                ] {
                    try await node.ctl("case \(words)", as: office.sam)
                }
                check(try await node.ctl("case history \(id)", as: office.sam), is: history)
            }
            let verdict = try await node.call(
                "Cases/VerifyAuditLog",
                ["case_id": "\(id)"],
                as: office.sam
            )
            check(verdict["valid"], is: true)
        }
    }

    @Test func aRetryOfAChangeThatChangedNothingChangesNothingLater() async throws {
        try await withOffice { office, _ in
            let id = office.cases[1]
            let removal: JSON = ["idempotency_key": "k", "remove_tag": ["tag": "vip"]]
            let first = try await office.execute(id, removal)
            try await office.execute(id, ["add_tag": ["tag": "vip"]])
            check(try await office.execute(id, removal), is: first)
            check(try await office.shown(id)["tags"], is: ["vip"])
        }
    }

    @Test func aRefusedPartIsNamedAndNothingHappens() async throws {
        try await withOffice { office, node in
            try await node.ctl("queue add billing --team support")
            try await node.ctl(
                "saved-reply set Move 'Billing answers.' --queue billing --add-tag x"
            )
            let id = try await office.open("Money back")
            try await office.execute(id, ["no_reply_needed": [:]])
            let before = try await office.shown(id)
            check(before["status"], is: "resolved")
            let faults: [(action: JSON, kind: JSON, field: JSON)] = [
                (["update": ["title": "T", "queue": "billing"]], "wrong-status", "update.queue"),
                (["update": ["title": "T", "assignee": ""]], "wrong-status", "update.assignee"),
                (["update": ["title": "T", "assignee": "bo"]], "invalid", "update.assignee"),
                (
                    ["update": ["add_tags": ["a"], "remove_tags": ["a"]]], "invalid",
                    "update.remove_tags[0]"
                ),
                (["macro": ["name": "Move"]], "wrong-status", "macro.name"),
                (["macro": ["name": "Move", "add_tags": ["y"]]], "wrong-status", "macro.name"),
                (["macro": ["name": "Move", "status": "resolved"]], "invalid", "macro.name"),
                (["macro": ["queue": "billing"]], "wrong-status", "macro.queue"),
                (["macro": ["name": "Gone"]], "invalid", "macro.name"),
                (["macro": ["status": "closed"]], "invalid", "macro.status"),
                (["macro": [:]], "invalid", "macro"),
            ]
            for fault in faults {
                let body = fault.action.merging(["case_id": "\(id)"])
                let error = try await node.send("Cases/Execute", body.bytes, as: office.sam).json
                check(error.pick("kind", "field"), is: [fault.kind, fault.field])
            }
            check(try await office.shown(id), is: before)

            let kim = try await node.add("kim", .requester) { $0.emails = ["kim@kund.example"] }
            let macro: JSON = ["case_id": "\(id)", "macro": ["name": "Move"]]
            check(try await node.send("Cases/Execute", macro.bytes, as: kim).status, is: 403)
        }
    }

    @Test func aMacroIsOneVersionWithItsPlaceholdersFilledIn() async throws {
        try await withOffice { office, node in
            try await node.ctl(
                "saved-reply set Done 'Hi {first_name}! {agent}' --status resolved --add-tag done --priority high"
            )
            let id = try await office.open("Money back")
            let before = try await office.version(of: id)
            let macro: JSON = [
                "idempotency_key": "k", "macro": ["name": "Done", "add_tags": ["vip"]],
            ]
            let receipt = try await office.execute(id, macro)
            check(try await office.execute(id, macro), is: receipt)
            check(try await office.version(of: id), is: before + 1)
            check(
                try await office.shown(id).pick("status", "tags", "priority"),
                is: ["resolved", ["done", "vip"], "high"]
            )
            check(try await office.said(id), is: ["Hi Kim! Sam Holm"])
        }
    }

    @Test func eachActionOfACaseIsAKeyOfExecute() async throws {
        try await withOffice { office, node in
            let id = try await office.open("Money back")
            let words = try await office.shown(id)["actions"].items.map(\.text)
            for word in ["assign", "add_tag", "no_reply_needed", "macro"] {
                check(words.contains(word), "\(word) is not in \(words)")
            }
            let schemas = try await node.request(.get, "/openapi.json").json["components"][
                "schemas"
            ]
            let keys = Set(schemas["ExecuteRequest"]["properties"].members.keys)
            check(words.filter { !keys.contains($0) }, is: [])
            try await node.ctl("case assign \(id) --to sam", as: office.eva)
            let history = try await node.ctl("case history \(id)", as: office.sam)
            check(history.having("action", "transfer_to_agent").items.count, is: 1)
        }
    }

    @Test func aBulkCallGivesAResultForEachCaseAndRepeatsNothing() async throws {
        try await withOffice { office, node in
            let (plain, tagged) = (try await office.mail("One"), try await office.mail("Two"))
            let answered = try await office.mail("Three")
            var cases: [JSON] = []
            for id in [plain, tagged, answered] {
                cases.append([
                    "case_id": "\(id)", "seen_version": try await office.shown(id)["version"],
                ])
            }
            cases += [["case_id": 999_999], ["case_id": "\(plain)"]]
            try await office.execute(tagged, ["add_tag": ["tag": "vip"]])
            try await office.mail("Re: Three", answers: answered, text: "One more thing.")
            let request: JSON = [
                "idempotency_key": "outage", "cases": .array(Array(cases.dropLast())),
                "macro": ["text": "It works, {first_name}.", "status": "resolved"],
            ]
            let results = try await node.call("Cases/Bulk", request, as: office.eva)["results"]
            check(results.texts("outcome"), is: ["done", "done", "refused", "failed"])
            check(results[2]["error"].pick("code", "kind"), is: ["aborted", "stale-version"])
            check(results[2]["error"]["field"], is: "cases[2].seen_version")
            check(results[3].pick("case_id", "receipt"), is: ["999999", .null])
            check(results[3]["error"]["field"], is: "cases[3].case_id")
            check(
                try await node.call("Cases/Bulk", request, as: office.eva)["results"],
                is: results
            )
            check(try await office.said(tagged), is: ["It works, Kim."])

            let notes: JSON = ["cases": [cases[4], cases[4]], "note": ["text": "Once."]]
            try await node.call("Cases/Bulk", notes, as: office.eva)
            let history = try await node.ctl("case history \(plain)", as: office.sam)
            check(history.having("text", "Once.").items.count, is: 1)

            let before = try await office.shown(plain)
            let faults: [(JSON, JSON)] = [
                (
                    ["cases": [cases[4], ["case_id": "?"]], "note": ["text": "No."]],
                    "cases[1].case_id"
                ),
                (["cases": [cases[4]], "update": ["queue": "none"]], "update.queue"),
                (
                    ["cases": .array(Array(repeating: cases[4], count: 101)), "delete": [:]],
                    "cases"
                ),
            ]
            for (body, field) in faults {
                let response = try await node.send("Cases/Bulk", body.bytes, as: office.sam)
                check(response.status, is: 400)
                check(try response.json["field"], is: field)
            }
            check(try await office.shown(plain), is: before)
        }
    }

    @Test func aBulkCallChecksTheVersionsOfEachCaseAsExecuteDoes() async throws {
        try await withOffice { office, node in
            let id = try await office.mail("One")
            let before = try await office.shown(id)
            let target: JSON = ["case_id": before["number"]]
            func update(_ version: String, priority: JSON) async throws -> JSON {
                let request: JSON = [
                    "cases": [target.merging(.object([version: before["version"]]))],
                    "update": ["priority": priority],
                ]
                return try await node.call("Cases/Bulk", request, as: office.sam)["results"][0]
            }
            try await office.execute(id, ["add_tag": ["tag": "vip"]])
            check(
                try await update("expected_version", priority: "low")["error"].pick(
                    "kind",
                    "field"
                ),
                is: ["stale-version", "cases[0].expected_version"]
            )
            check(try await update("seen_version", priority: "low")["outcome"], is: "done")
            try await office.mail("Re: One", answers: id, text: "One more thing.")
            check(try await update("seen_version", priority: "high")["outcome"], is: "refused")
            check(try await office.shown(id)["priority"], is: "low")
        }
    }

    @Test func reassignAllSetsTheAgentToAwayAndMovesTheirCases() async throws {
        try await withOffice { office, node in
            let ids = [try await office.open("One"), try await office.open("Two")]
            let request: JSON = ["assignee": "eva", "to": "sam", "reason": "Ill"]
            let denied = try await node.send("Cases/ReassignAll", request.bytes, as: office.eva)
            check(denied.status, is: 403)
            try await node.ctl("agent presence available", as: office.eva)
            let moved = try await node.call("Cases/ReassignAll", request, as: office.sam)
            check(
                Set(moved["results"].having("outcome", "done").texts("case_id")).isSuperset(of: ids)
            )
            for id in ids { check(try await office.shown(id)["assignee"], is: "sam") }
            check(try await office.eva.directory.me().available, is: false)
        }
    }

    @Test func anExportIsPagedAndItsFileHasEachCaseAndAttachmentWhole() async throws {
        try await withOffice(largeLog: true) { office, node in
            let ids = [try await office.open("One"), try await office.open("Two")]
            let id = try CaseID(checking: ids[0])
            let content = (0..<3_300_000).map { UInt8(truncatingIfNeeded: $0 % 251) }
            let token = try await office.eva.cases.upload(content, named: "log.bin", for: id)
            try await office.eva.cases.execute(.note("The log").attaching([token]), on: id)

            let first = try await office.sam.customers.export("kim@kund.example")
            check(!first.nextPageToken.isEmpty)
            let parts = first.cases.flatMap(\.attachments)
            check(!parts.isEmpty && parts.map(\.content.count).reduce(0, +) < content.count)
            let whom: JSON = ["customer": "kim@kund.example"]
            check(
                try await node.send("Customers/Export", whom.bytes, as: office.eva).status,
                is: 403
            )

            let run = try await node.runCtl("customer export kim@kund.example", as: office.sam)
            let file = try JSON(parsing: run.output)
            check(file["cases"].items.count, is: 2)
            for exported in file["cases"].items {
                let named: JSON = ["case_id": exported["case"]["id"]]
                check(exported["case"], is: try await node.call("Cases/Get", named, as: office.sam))
                let history = try await node.call("Cases/ListEntries", named, as: office.sam)
                check(exported["entries"], is: history["entries"])
            }
            let contents = file["cases"].items.flatMap { $0["attachments"].texts("content") }
            check(contents == [Data(content).base64EncodedString()])
        }
    }
}

extension Office {
    /// Performs an action as the supervisor.
    @discardableResult
    fileprivate func execute(_ id: String, _ action: JSON) async throws -> JSON {
        try await node.call("Cases/Execute", action.merging(["case_id": "\(id)"]), as: sam)
    }

    fileprivate func version(of id: String) async throws -> UInt64 {
        try await sam.cases.get(CaseID(checking: id)).version
    }
}
