import CaseClient
import TestTraits
import Testing

/// Goal: an integrator who has listed, put and removed one kind of item knows them all.
@Suite(.short) struct DirectoryShapeTests {
    private struct Kind: Sendable {
        /// The call with `*` for Put and Remove, and the call that lists.
        let calls: (change: String, list: String)
        /// The item's key in a request, and the items' key in a page.
        let keys: (item: String, items: String)
        /// The fields that an item needs besides its name.
        var fields: JSON = [:]
        /// The words of a refused rename. Nil if the kind can be renamed.
        var advice: String?
        var nameKey = "name"
        var nameEnding = ""

        var put: String { calls.change.replacing("*", with: "Put") }
        var remove: String { calls.change.replacing("*", with: "Remove") }

        func name(_ letter: String) -> JSON { .string("x-\(letter)\(nameEnding)") }

        func request(_ letter: String, _ more: JSON = [:]) -> JSON {
            more.merging(.object([keys.item: fields.merging(.object([nameKey: name(letter)]))]))
        }
    }

    private static let provider: JSON = [
        "authorize_url": "https://a.example/", "token_url": "https://a.example/", "scopes": "mail",
        "imap": "a.example", "smtp": "a.example", "client_id": "1",
    ]

    private static let kinds: [Kind] = [
        Kind(
            calls: ("Directory/*User", "Directory/ListUsers"),
            keys: ("user", "users"),
            fields: ["role": "agent"],
            advice: "display_name"
        ),
        Kind(
            calls: ("Directory/*Team", "Directory/ListTeams"),
            keys: ("team", "teams"),
            advice: "display_name"
        ),
        Kind(
            calls: ("Directory/*Queue", "Directory/ListQueues"),
            keys: ("queue", "queues"),
            fields: [
                "team": "default", "sla_targets": [["metric": "resolution", "within": "4h"]],
            ],
            advice: "display_name"
        ),
        Kind(
            calls: ("Directory/*Field", "Directory/ListFields"),
            keys: ("field", "fields"),
            advice: "display_name"
        ),
        Kind(
            calls: ("Directory/*Widget", "Directory/ListWidgets"),
            keys: ("widget", "widgets"),
            advice: "add another widget"
        ),
        Kind(
            calls: ("Articles/*", "Articles/List"),
            keys: ("article", "articles"),
            fields: ["title": "Lamps"],
            advice: "title",
            nameKey: "slug"
        ),
        Kind(
            calls: ("Directory/*SavedReply", "Directory/ListSavedReplies"),
            keys: ("saved_reply", "saved_replies"),
            fields: ["text": "Hello", "add_tags": ["greeted"]]
        ),
        Kind(calls: ("Directory/*View", "Directory/ListViews"), keys: ("view", "views")),
        Kind(
            calls: ("Directory/*BlockedSender", "Directory/ListBlockedSenders"),
            keys: ("sender", "senders"),
            nameEnding: ".example"
        ),
        Kind(
            calls: ("Triggers/*", "Triggers/List"),
            keys: ("trigger", "triggers"),
            fields: ["words": ["lamp"], "add_tags": ["light"]]
        ),
        Kind(
            calls: ("Webhooks/*", "Webhooks/List"),
            keys: ("webhook", "webhooks"),
            fields: ["url": "https://192.0.2.1/", "paused": true]
        ),
        Kind(
            calls: ("Mailboxes/*Provider", "Mailboxes/ListProviders"),
            keys: ("provider", "providers"),
            fields: provider
        ),
    ]

    @Test func everyKindIsPutListedRenamedAndRemovedAlike() async throws {
        try await withNode { node in
            let boss = try await node.add("boss", .supervisor) { $0.admin = true }
            for kind in Self.kinds { try await walk(kind, node, as: boss) }
            for (call, key) in ["Directory/ListTokens": "tokens", "Mailboxes/List": "mailboxes"] {
                let whole = try await node.call(call)[key].items
                check(try await pages(call, key, node, as: node.admin), is: whole)
            }
        }
    }

    private func walk(_ kind: Kind, _ node: TestNode, as boss: CaseClient) async throws {
        func refusal(_ call: String, _ body: JSON) async throws -> (summary: String, words: String)
        {
            let response = try await node.send(call, body.bytes, as: boss)
            let error = try response.json
            return ("\(call) \(response.status) \(error["field"].text)", error["message"].text)
        }
        func items() async throws -> [JSON] {
            try await pages(kind.calls.list, kind.keys.items, node, as: boss)
                .filter { $0[kind.nameKey].text.hasPrefix("x-") }
        }
        func names() async throws -> [JSON] { try await items().map { $0[kind.nameKey] } }
        func events() async throws -> UInt64 { try await boss.directory.verifyAuditLog().count }

        for letter in ["a", "b", "c"] {
            try await node.call(kind.put, kind.request(letter, ["create_only": true]), as: boss)
        }
        let (stored, logged) = (try await items(), try await events())
        check(try await names(), is: ["a", "b", "c"].map(kind.name))

        // An item goes back as it was listed, or as it was first sent, and changes nothing.
        try await node.call(kind.put, .object([kind.keys.item: stored[0]]), as: boss)
        try await node.call(kind.put, kind.request("b"), as: boss)
        let nameField = "\(kind.keys.item).\(kind.nameKey)"
        let faults: [(JSON, String)] = [
            (kind.request("a", ["create_only": true]), "409 \(nameField)"),
            (kind.request("d", ["rename_from": kind.name("z")]), "404 rename_from"),
            (
                kind.request("b", ["rename_from": kind.name("a")]),
                kind.advice == nil ? "409 \(nameField)" : "400 rename_from"
            ),
            (
                kind.request("d", ["rename_from": kind.name("a"), "create_only": true]),
                "400 rename_from"
            ),
        ]
        for (body, expected) in faults {
            check(try await refusal(kind.put, body).summary, is: "\(kind.put) \(expected)")
        }
        check(try await items(), is: stored)
        check(try await events(), is: logged)

        let rename = kind.request("bb", ["rename_from": kind.name("b")])
        if let advice = kind.advice {
            check(try await refusal(kind.put, rename).words, has: advice)
        } else {
            try await node.call(kind.put, rename, as: boss)
        }
        try await node.call(kind.remove, ["name": kind.name("a")], as: boss)
        check(try await names(), is: [kind.advice == nil ? "bb" : "b", "c"].map(kind.name))
        let again = try await refusal(kind.remove, ["name": kind.name("a")])
        check(again.summary, is: "\(kind.remove) 404 name")
        let badPage = try await refusal(kind.calls.list, ["page_token": "b3RoZXI6MQ"])
        check(badPage.summary, is: "\(kind.calls.list) 400 page_token")
    }

    /// Reads a whole list in pages of one item.
    private func pages(
        _ call: String,
        _ key: String,
        _ node: TestNode,
        as caller: CaseClient
    ) async throws -> [JSON] {
        var (items, token): ([JSON], JSON) = ([], .null)
        repeat {
            let page = try await node.call(call, ["page_size": 1, "page_token": token], as: caller)
            try #require(page[key].items.count <= 1 && items.count < 20, "\(call)")
            (items, token) = (items + page[key].items, page["next_page_token"])
        } while token != .null
        return items
    }

    @Test func aNameInAFieldThatNothingHasIsABadRequest() async throws {
        let faults: [(call: String, body: JSON, field: String, noun: String)] = [
            ("Directory/PutQueue", ["queue": ["name": "q", "team": "zz"]], "queue.team", "team"),
            (
                "Directory/PutUser", ["user": ["name": "u", "role": "agent", "teams": ["zz"]]],
                "user.teams", "team"
            ),
            (
                "Directory/PutWidget", ["widget": ["name": "w", "queue": "zz"]], "widget.queue",
                "queue"
            ),
            (
                "Triggers/Put",
                ["trigger": ["name": "t", "words": ["a"], "saved_reply": "zz"]],
                "trigger.saved_reply", "saved reply"
            ),
        ]
        try await withNode { node in
            for (call, body, field, noun) in faults {
                let response = try await node.send(call, body.bytes, as: node.admin)
                let error = try response.json
                check("\(response.status) \(error["field"].text)", is: "400 \(field)")
                check(error["message"].text, has: "there is no \(noun) of this name")
            }
        }
    }

    @Test func theAuditLogNamesValuesAsEntriesDo() async throws {
        try await withNode { node in
            for title in ["Day", "Night"] {
                let team: JSON = ["name": "t", "display_name": .string(title)]
                try await node.call("Directory/PutTeam", ["team": team])
            }
            let change = try await node.call("Directory/ListAuditLog")["events"][0]["fields"][0]
            check(change.pick("old_value", "new_value"), is: ["Day", "Night"])
        }
    }

    @Test func aRemovalBetweenTwoPagesSkipsNothingAndANameFindsOneItem() async throws {
        try await withNode { node in
            for name in ["a", "ab", "b"] { try await node.ctl("team add \(name)") }
            let first = try await node.call("Directory/ListTeams", ["page_size": 1])
            try await node.ctl("team remove a")
            let rest = try await node.call(
                "Directory/ListTeams",
                ["page_token": first["next_page_token"]]
            )
            check(rest["teams"].texts("name"), is: ["ab", "b", "default"])
            check(try await node.admin.directory.teams(named: "b").map(\.name), is: ["b"])
            check(try await Team.named("a", on: node.admin), is: nil)
        }
    }

    @Test func theDeskAndCasectlRenameInOneStep() async throws {
        try await withNode { node in
            let (admin, client) = (try await node.signIn("admin"), node.admin)
            try await node.ctl("webhook add a --url https://192.0.2.1/ --paused")
            try await node.ctl("saved-reply set a Thanks")
            try await client.triggers.put(Trigger(name: "t", words: ["lamp"], savedReply: "a"))
            let secret = try await client.webhooks.secret(of: "a")
            for section in ["webhooks", "saved-replies"] {
                try await admin.visit("/settings/\(section)?name=a")
                try await admin.submit(["name": "b"])
                admin.see("Saved", in: "main [role=status]")
            }
            try await node.ctl("webhook set b --rename c")
            try await node.ctl("saved-reply set b --rename c")
            try await node.ctl("trigger set t --rename u")
            try await node.ctl("team set default --rename other", refuses: "display_name")
            check(try await client.webhooks.list().map(\.name), is: ["c"])
            check(try await client.webhooks.secret(of: "c"), is: secret)
            check(try await client.directory.savedReplies().map(\.text), is: ["Thanks"])
            check(try await Trigger.named("u", on: client)?.savedReply, is: "c")
        }
    }

    @Test func casectlRenamesListsAndRemovesAProvider() async throws {
        try await withNode { node in
            let provider = Self.provider.merging(["name": "a"])
            try await node.call("Mailboxes/PutProvider", ["provider": provider])
            try await node.ctl("mailbox provider a --rename google", refuses: "is taken")
            try await node.ctl("mailbox provider a --rename b")
            let listed = try await node.ctl("mailbox providers")
            check(listed.texts("name"), is: ["b", "google", "microsoft"])
            check(listed[0]["scopes"], is: "mail")
            try await node.ctl("mailbox remove-provider b")
            check(try await node.admin.mailboxes.providers().count, is: 2)
        }
    }

    @Test func aQueuesTargetsAreObjectsAndCasectlWritesThemAsWords() async throws {
        try await withNode { node in
            func queue() async throws -> JSON {
                try await node.call("Directory/ListQueues")["queues"][0].pick(
                    "sla_targets",
                    "no_sla"
                )
            }
            try await node.ctl("queue set default --sla-target 'urgent next_response 30m'")
            let target: JSON = ["metric": "next_response", "priority": "urgent", "within": "30m"]
            check(try await queue(), is: [[target], false])
            let table = try await node.runCtl("queue list --output table")
            check(table.output, has: "urgent next_response 30m")
            try await node.ctl(
                "queue set default --sla-target 'answer 1h'",
                refuses: "first_response"
            )
            try await node.ctl("queue set default --sla-target none")
            check(try await queue(), is: [[], true])
        }
    }
}
