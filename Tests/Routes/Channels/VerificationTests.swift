import CaseClient
import TestSupport
import TestTraits
import Testing

/// Goal: anybody may give Cora's address, and only Cora can make such a case hers.
@Suite(.short) struct VerificationTests {
    private static let address = "cora@kund.example"

    private struct Scene {
        let centre: Centre
        let outbox: Outbox
        /// Cora, signed in.
        let cora: CaseClient

        func herCases() async throws -> [String] {
            try await centre.node.ctl("case list", as: cora).texts("id").sorted()
        }

        func isUnverified(_ id: String) async throws -> Bool {
            try await centre.sam.cases.get(CaseID(checking: id)).isUnverified
        }

        /// Replies, and returns the email to Cora. The Cc makes it an email at once, also in a chat.
        func reply(_ words: String, on id: String) async throws -> SentEmail {
            try await centre.ctl("case reply \(id) \(words) --cc dan@kund.example")
            let address = VerificationTests.address
            return try await outbox.email { $0.text.hasPrefix(words) && $0.recipient == address }
        }

        @discardableResult
        func write(
            _ words: String,
            _ headers: String...,
            subject: String = "Hello"
        ) async throws -> String {
            let address = VerificationTests.address
            return try await centre.email(words, from: address, subject: subject, headers: headers)
        }
    }

    private func withScene(_ body: (Scene, Centre, TestNode) async throws -> Void) async throws {
        try await withCentre { centre, node in
            try await node.ctl("queue set default --address help@example.com")
            let cora = try await node.add("cora", .requester) { $0.emails = [Self.address] }
            let outbox = try await node.openOutbox()
            try await body(Scene(centre: centre, outbox: outbox, cora: cora), centre, node)
        }
    }

    private func sendForm(_ text: String, to node: TestNode) async throws -> String {
        let fields: JSON = [
            "form": true, "email": .string(Self.address), "name": "PILLS", "subject": "PILLS",
        ]
        return try await node.beginChat(text, fields).id
    }

    @Test func aFormStandsUnderItsAddressAndOnlyAPersonsAnswerMakesItHers() async throws {
        try await withScene { scene, centre, node in
            let (hers, form) = try await (scene.write("A chair?"), sendForm("PILLS", to: node))
            let export = try await node.runCtl("customer export \(Self.address)", as: centre.sam)
            for id in [hers, form] { check(export.output, has: id) }
            let profile = try await centre.sam.customers.get(Self.address)
            check(profile.caseCount == 2 && profile.customer.name != "PILLS")

            let email = try await scene.reply("FRIDAY", on: form)
            let copy = try await scene.outbox.email { $0.recipient == "dan@kund.example" }
            for sent in [email, copy] { check(sent.raw + sent.text, lacks: "PILLS") }
            try await node.ctl(
                "case forward \(form) --to Cora+x@kund.example --text Look --entry 1",
                as: centre.sam,
                refuses: "unverified"
            )

            let reader = Session(node)
            try await reader.open(link: email.text.match(#"\S+/case#ccl_\S+"#))
            reader.see("Sent in your name", in: "#log")
            let answers = "In-Reply-To: \(email["Message-ID"])"
            let others = [
                try await scene.write("Forged", subject: "Re: [Case \(form)]"),
                try await scene.write("Away", answers, "Auto-Submitted: auto-replied"),
                try await scene.write("Received", answers, "Precedence: bulk"),
                try await scene.write("Borta", answers, subject: "Autosvar: Your message"),
                try await centre.email("Mine", from: "dan@kund.example", headers: [answers]),
            ]
            check(Set(others) == [form])
            check(try await scene.isUnverified(form))
            check(try await scene.herCases(), is: [hers])

            check(try await scene.write("MONDAY", answers), is: form)
            check(try await scene.herCases(), is: [hers, form].sorted())
            let later = try await scene.reply("AGREED", on: form)
            check(later.text, has: "MONDAY")
            check(later.raw, lacks: "PILLS")
            check(
                try await centre.history(form).having("is_unverified", true).texts("text"),
                is: ["PILLS"]
            )

            let unanswered = try await sendForm("HOSPITAL", to: node)
            try await centre.ctl("customer erase \(Self.address) --yes")
            for id in [form, unanswered] {
                let left = try await centre.history(id).description
                for words in ["PILLS", "HOSPITAL"] { check(left, lacks: words) }
            }
        }
    }

    @Test func aStrangersChatTakesNoCaseOfHersAndEndsWhenShePressesAButton() async throws {
        try await withScene { scene, centre, node in
            let (hers, chat) = try await (scene.write("A door code?"), node.beginChat("Any news?"))
            try await centre.ctl(
                "case update \(chat.id) --requester-name 'Cora Lind' --requester-email \(Self.address)"
            )
            try await node.ctl("chat send Thanks", as: chat.visitor)
            try await node.ctl(
                "case merge \(hers) --into \(chat.id)",
                as: centre.sam,
                refuses: "unverified"
            )
            let email = try await scene.reply("SOON", on: chat.id)
            let seen = [
                try await node.call("Cases/Get", ["case_id": .string(chat.id)], as: chat.visitor),
                try await centre.history(chat.id, as: chat.visitor),
            ].map(\.description).joined()
            check(seen, has: "SOON")
            for words in ["cora@", "Cora Lind", "dan@"] { check(seen, lacks: words) }

            try await centre.ctl("case resolve \(chat.id) --text Done")
            let cora = Session(node)
            let link = try email.text.match(#"\S+/case#ccl_\S+"#)
            try await cora.open(link: link.replacing("/case#", with: "/case/fails#"))
            check(try await scene.herCases(), is: [hers])
            try await cora.press("No, I still need help")
            check(try await scene.herCases(), is: [hers, chat.id].sorted())
            let marked = try await centre.history(chat.id).having("is_unverified", true)
            check(marked.texts("text"), is: ["Any news?", "Thanks"])

            let headers = ["Authorization": "Bearer \(chat.visitor.token)"]
            let line = ["key": "1", "text": "And the code?"]
            for refused in [
                try await node.request(.get, "/chat/shop/events", headers: headers),
                try await node.post("/chat/shop/lines", line, headers: headers),
            ] {
                check(refused.status, is: 401)
                check(try refused.json["field"], is: "email")
            }
            try await centre.ctl("case merge \(hers) --into \(chat.id)")
        }
    }

    @Test func anAnswerVerifiesAClosedCaseAndTheVisitorsFollowUp() async throws {
        try await withScene { scene, centre, node in
            let form = try await sendForm("A sofa?", to: node)
            let chat = try await node.beginChat("A lamp?", ["email": .string(Self.address)])
            var answers: [String] = []
            for (words, id) in [("SOFA", form), ("LAMP", chat.id)] {
                let email = try await scene.reply(words, on: id)
                answers.append("In-Reply-To: \(email["Message-ID"])")
                try await centre.ctl("case close \(id) --text Done")
            }
            let visitors = try await node.ctl("chat send Again", as: chat.visitor)[0]["id"].text
            check(try await scene.isUnverified(visitors))
            let followUp = try await scene.write("One more", answers[0])
            check(try await scene.write("Me too", answers[1]), is: visitors)
            check(try await scene.herCases(), is: [form, followUp, visitors].sorted())
        }
    }

    @Test func aReplyToAddressTakesNoMergeAndEndsWhenSheWritesWithoutIt() async throws {
        try await withScene { scene, centre, node in
            let hers = try await scene.write("A door code?")
            let other = try await scene.write("Any news?", "Reply-To: thief@evil.example")
            let merge = "case merge \(hers) --into \(other)"
            try await node.ctl(merge, as: centre.sam, refuses: "Reply-To")
            check(try await scene.write("Not mine", subject: "Re: [Case \(other)]"), is: other)
            check(try await centre.get(other)["reply_to"].text, is: Self.address)
        }
    }

    @Test func aForwardsRecipientNeitherVerifiesACaseNorJoinsItsCc() async throws {
        try await withScene { scene, centre, node in
            let (hers, form) = try await (scene.write("A chair?"), sendForm("PILLS", to: node))
            for id in [hers, form] {
                try await centre.ctl("case forward \(id) --to thief@evil.example --text LOOK\(id)")
                let forward = try await scene.outbox.email { $0.text.hasPrefix("LOOK\(id)") }
                let answers = "In-Reply-To: \(forward["Message-ID"])"
                check(try await scene.write("Me", answers, "Cc: thief@evil.example"), is: id)
                check(try await centre.show(id)["cc"], is: [])
            }
            check(try await scene.isUnverified(form))
        }
    }

    @Test func anEmailThatTheMailServerHasNotProvedAddsNoCc() async throws {
        try await withScene { scene, centre, node in
            try await node.set("trusted-email-server", to: "mx.example.com")
            let id = try await centre.email(
                "A chair?",
                from: Self.address,
                headers: ["Cc: thief@evil.example"],
                key: "first"
            )
            check(try await centre.show(id)["cc"], is: [])
            let answers = "In-Reply-To: <first@kund.example>"
            check(try await scene.write("Again", answers, "Cc: thief@evil.example"), is: id)
            check(try await centre.show(id)["cc"], is: [])
            let proof =
                "Authentication-Results: mx.example.com; dmarc=pass header.from=kund.example"
            try await scene.write("With Dan", answers, proof, "Cc: dan@kund.example")
            check(try await centre.show(id)["cc"], is: ["dan@kund.example"])
        }
    }

    @Test func aTypedNameIsNotQuotedAfterTheCustomerHasUsedHerLink() async throws {
        try await withScene { scene, centre, node in
            let form = try await sendForm("A question", to: node)
            let link = try await scene.reply("FRIDAY", on: form).text.match(#"ccl_\S+"#)
            try await node.ctl("case reply \(form) NOTMINE", as: node.client(link))
            let later = try await scene.reply("SORRY", on: form)
            check(later.text, has: "NOTMINE")
            check(later.raw + later.text, lacks: "PILLS")
        }
    }

    @Test func aForgedEmailAndAFormsMailerProveNothing() async throws {
        try await withScene { scene, centre, node in
            try await node.set("trusted-email-server", to: "mx.example.com")
            let forged = try await scene.write(
                "PILLS",
                "Authentication-Results: mx.example.com; dmarc=fail header.from=kund.example",
                "Reply-To: thief@evil.example",
                "Cc: thief@evil.example",
                subject: "PILLS"
            )
            let relayed = ["Reply-To: \(Self.address)"]
            let form = try await centre.email("PILLS", from: "web@example.com", headers: relayed)
            let listed = relayed + ["List-ID: <all.example.com>"]
            let proof = "Authentication-Results: mx.example.com; dmarc=pass header.from=example.com"
            let group = try await centre.email(
                "A chair?",
                from: "all@example.com",
                headers: listed + [proof]
            )
            let unproved = try await centre.email("PILLS", from: "all@example.com", headers: listed)
            let diverted = try await scene.write("PILLS", "Reply-To: thief@evil.example")
            // The forger knows the Message-ID that he chose.
            let failed = [
                "Authentication-Results: mx.example.com; dmarc=fail header.from=kund.example"
            ]
            let own = try await centre.email(
                "PILLS",
                from: Self.address,
                headers: failed,
                key: "own"
            )
            check(try await scene.write("Again", "In-Reply-To: <own@kund.example>"), is: own)
            check(try await scene.herCases(), is: [group])
            for (words, id) in [
                ("ONE", forged), ("TWO", form), ("SIX", unproved), ("TEN", diverted),
            ] {
                let email = try await scene.reply(words, on: id)
                for hidden in ["PILLS", "thief"] { check(email.raw + email.text, lacks: hidden) }
                // Dan is in Cc, and so has the thread's Message-IDs.
                try await scene.write("Yes", "In-Reply-To: \(email["Message-ID"])")
                check(try await scene.isUnverified(id))
            }
        }
    }
}
