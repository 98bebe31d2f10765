import CaseClient
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct MergedReplyTests {
    @Test func repliesByEveryChannelReachTheTargetAndCustomersSeeOnlyTheirOwn() async throws {
        try await withCentre { centre, node in
            try await node.ctl(
                "queue add help --team default --address help@example.com --address \(Centre.number)"
            )
            let outbox = try await node.openOutbox()
            func write(
                _ words: String,
                _ name: String,
                answers: SentEmail? = nil
            ) async throws -> String {
                let headers = answers.map { ["In-Reply-To: \($0["Message-ID"])"] } ?? []
                return try await centre.email(
                    words,
                    from: "\(name)@kund.example",
                    subject: answers == nil ? "Sofa" : "Re: Sofa",
                    headers: headers
                )
            }
            func answer(
                _ id: String,
                _ words: String
            ) async throws -> (email: SentEmail, link: CaseClient) {
                try await centre.ctl("case reply \(id) \(words)")
                let email = try await outbox.email { $0.text.hasPrefix(words) }
                return (email, node.client(try email.text.match(#"ccl_[\w-]+"#)))
            }
            func status(_ id: String) async throws -> JSON { try await centre.show(id)["status"] }
            func seen(_ id: String, by link: CaseClient) async throws -> String {
                try await node.ctl("case show \(id)", as: link).text
                    + node.ctl("case history \(id)", as: link).text
            }

            let (target, twin, bens) = try await (
                write("ANN1", "ann"), write("ANN2", "ann"), write("BEN1", "ben")
            )
            let (toAnn, toTwin, toBen) = try await (
                answer(target, "TOANN1"), answer(twin, "TOANN2"), answer(bens, "TOBEN")
            )
            func replies() async throws -> JSON {
                try await centre.ctl("case history \(target)").having("kind", "reply")
            }
            // Ben's case reaches the target through a chain.
            try await centre.ctl("case merge \(bens) --into \(twin)")
            check(
                try await centre.ctl("case merge \(twin) --into \(target)")[0]["status"],
                is: "closed"
            )
            check(
                try await centre.show(target)["links"].items.map { $0.pick("kind", "id") },
                is: [["merged_from", .string(twin)]]
            )
            try await node.ctl(
                "case merge \(target) --into \(bens)",
                as: centre.sam,
                refuses: "has ended"
            )

            check(try await write("BEN2", "ben", answers: toBen.email), is: target)
            check(try await status(target), is: "open")
            check(try await write("ANN3", "ann", answers: toTwin.email), is: target)
            // The number of a merged case is no way to become a Cc recipient.
            check(
                try await centre.email(
                    "ANN4",
                    subject: "Re: Sofa [Case \(twin)]",
                    headers: ["Cc: eve@kund.example"]
                ),
                is: target
            )
            check(try await centre.show(target)["cc"], is: [])

            try node.directory.write("BENFILE", to: "photo.txt")
            for _ in 1...2 {
                let receipt = try await node.ctl(
                    "case reply \(bens) BEN3 --attach photo.txt --idempotency-key once",
                    as: toBen.link
                )[0]
                check(receipt.pick("id", "status"), is: [.string(bens), "closed"])
            }
            let withFile = try await replies().having("text", "BEN3")
            check(withFile.items.map { $0["author"]["email"].text }, is: ["ben@kund.example"])
            check(withFile[0]["attachments"].texts("size"), is: ["7"])
            try await node.ctl("case reply \(twin) ANN5", as: toTwin.link)
            try await node.ctl(
                "case rate \(bens) --rating 1",
                as: toBen.link,
                refuses: "not possible"
            )

            let chat = try await node.beginChat("CHAT1", ["email": "ann@kund.example"])
            try await centre.ctl("case merge \(chat.id) --into \(target)")
            // The visitor goes on in a follow-up, which can show them an answer.
            let onward = try await node.ctl("chat send CHAT2", as: chat.visitor)[0]
            check(try await replies().texts("text").last, is: "CHAT2")
            check(
                try await centre.history(onward["id"].text, as: node.client(onward["token"].text))[
                    0
                ]["text"],
                is: "CHAT2"
            )

            let call = try await mergeMissedCall(into: target, centre)

            let anns = try await seen(target, by: toAnn.link) + answer(target, "TOANN3").email.text
            for words in ["ANN3", "ANN5"] { check(anns, has: words) }
            // A token or a case id may spell a name by chance.
            func plain(_ text: String) -> String {
                text.replacing(/ccl_[\w\-]+|[0-9A-Z]{13}/, with: "")
            }
            for words in ["BEN", "ben@", "CHAT"] { check(plain(anns), lacks: words) }
            for id in [bens, call, chat.id] { check(anns, lacks: id) }
            let (byBen, byVisitor) = try await (
                seen(bens, by: toBen.link), seen(chat.id, by: chat.visitor)
            )
            for words in ["ANN", "ann@"] { check(plain(byBen), lacks: words) }
            for id in [target, twin] { check(byBen, lacks: id) }
            for words in ["ANN", "BEN"] { check(plain(byVisitor), lacks: words) }
            check(byVisitor, lacks: target)
            try await node.ctl("case show \(target)", as: toTwin.link, refuses: "no such case")

            check(try await centre.ctl("case undo-merge \(bens)")[0]["status"], is: "open")
            check(try await centre.get(bens)["queue"], is: "help")
            check(
                try await centre.show(twin)["links"].items.map { $0.pick("kind", "id") },
                is: [["merged_into", .string(target)]]
            )
            check(try await write("BEN4", "ben", answers: toBen.email), is: bens)

            // No open question goes with a deleted target, or with an erased customer at the end
            // of a chain.
            let (first, second) = try await (write("CIA1", "cia"), write("CIA2", "cia"))
            try await centre.ctl("case merge \(bens) --into \(first)")
            check(try await node.runCtl("case delete \(first)", as: toBen.link).status != 0)
            check(try await status(bens), is: "closed")
            try await centre.ctl("case delete \(first)")
            check(try await status(bens), is: "open")
            try await centre.ctl("case restore \(first)")
            try await centre.ctl("case merge \(bens) --into \(first)")
            try await centre.ctl("case merge \(first) --into \(second)")
            try await centre.ctl("customer erase cia@kund.example --yes")
            check(try await status(bens), is: "open")

            // A matter that has ended stays so, and a reply is not lost with its erased target.
            try await centre.ctl("case close \(target) --text Done")
            try await centre.ctl("case erase \(target) --yes")
            let followUp = try await write("ANN6", "ann", answers: toTwin.email)
            check(
                try await centre.show(followUp)["links"].items.map { $0.pick("kind", "id") },
                is: [["follow_up_of", .string(twin)]]
            )
        }
    }

    /// Checks that a merged call's voicemail and the next call reach the target. Returns its case.
    private func mergeMissedCall(into target: String, _ centre: Centre) async throws -> String {
        let path = "/calls/\(try await centre.node.add("pbx", .intake).token)"
        for event in ["newCall", "hangup"] { try await centre.report(event, of: "first", to: path) }
        let call = try await until("the call is missed") {
            try await centre.ctl("case list --all").having("needs_call_back", true).texts("id")
                .first
        }
        try await centre.ctl("case merge \(call) --into \(target)")
        var voicemail = Multipart()
        voicemail.add("event", Array("voicemail".utf8))
        voicemail.add("callId", Array("first".utf8))
        voicemail.add("file", Array("RIFF\0\0\0\0WAVEfmt ".utf8), fileName: "message.wav")
        check(
            try await centre.node.request(
                .post,
                path,
                headers: Multipart.headers,
                body: voicemail.bytes
            ).text,
            is: "{}"
        )
        try await centre.report("newCall", of: "second", to: path)
        try await until("the voicemail and the next call reach the target") { () -> Bool in
            let entries = try await centre.ctl("case history \(target)").items
            return Set(entries.compactMap { $0["call"].members["id"]?.text }) == [
                "first", "second",
            ]
        }
        return call
    }
}
