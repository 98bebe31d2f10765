import CaseClient
import Foundation
import TestTraits
import Testing

/// An open case gets only what is new, and all that has changed.
@Suite(.short) struct UpdateTests {
    @Test func aChatsLineComesWithTheStreamAndItsBytesDoNotGrow() async throws {
        try await withCentre { centre, node in
            try await node.set("visitor-lines", to: "1000")
            let first = ["key": "\(UUID())", "text": "My parcel has not come"]
            let begun = try await node.post("/chat/shop/begin", first).json
            let (id, visitor) = (begun["case"].text, node.client(begun["token"].text))
            let caseID = try CaseID(checking: id)
            try await centre.sam.cases.execute(.assignToMe, on: caseID)
            let sam = try await node.signIn("sam")
            let stream = try await sam.follow(["mine"])

            /// Returns the bytes of the line's event.
            func say(_ text: String) async throws -> Int {
                let receipt = try await visitor.visitors.send(text)
                let row = #"id="case-\#(id)" data-version="\#(receipt.version)""#
                try await until("the row of “\(text)”") { stream.text.contains(row) }
                return stream.lastLines.contains(text) ? stream.lastLines.utf8.count : 0
            }
            for text in ["Are you there?", "Hello again"] { _ = try await say(text) }
            let early = try await say("Where is parcel 1?")
            check(early > 0 && early < 1_500, "\(early) bytes")
            check(stream.lastLines, lacks: "Hello again")

            try await node.grow(by: 30)
            for number in 0..<15 {
                try await centre.sam.cases.execute(.reply("Reply \(number)"), on: caseID)
                _ = try await say("Line \(number)")
            }
            let calls = try await node.deskCalls()
            let late = try await say("Where is parcel 2?")
            check(late > 0 && late < early + 16, "\(late) bytes after \(early)")
            // The visitor's line, the case and its new entry.
            check(try await node.deskCalls() - calls <= 3)

            // The agent's own line needs no page either, and neither does its receipt.
            let status = try await sam.post(
                "/cases/\(id)/reply",
                ["key": "\(UUID())", "text": "It left today", "only": "receipt"]
            )
            check(status, is: 204)
            try await until("the own line") { stream.lastLines.contains("It left today") }
            check(stream.lastLines, has: "Not seen yet")
            try await visitor.cases.markSeen(caseID, through: 1_000)
            try await until("the receipt") { stream.lastLines.contains(" Seen<") }

            try await centre.ctl("agent presence available")
            try await until("the availability") {
                stream.text.contains("event: presence\ndata: available")
            }
        }
    }

    @Test func anUpdateHoldsOnlyNewEntriesAndNoMenus() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            let id = try await office.open("Leaking roof", in: eva)
            let caseID = try CaseID(checking: id)

            /// Returns the bytes of the update for a new note.
            func note(_ text: String) async throws -> Int {
                try await eva.visit("/desk/mine/\(id)")
                let shown = try eva.shownCase()
                try await office.sam.cases.execute(.note(text), on: caseID)
                let calls = try await node.deskCalls()
                try await eva.request(.get, "/desk/mine/\(id)?only=case", headers: shown)
                check(try await node.deskCalls() - calls <= 2)
                eva.see(text, in: "#log[data-after]")
                eva.see(no: "Please help.", in: "#log")
                return eva.body.count
            }
            _ = try await note("Note 0")
            let early = try await note("Note 1")
            try await node.grow(by: 30)
            for number in 0..<30 {
                try await office.sam.cases.execute(.note("Old \(number)"), on: caseID)
            }
            let late = try await note("Note 2")
            check(late < early + 100, "\(late) bytes after \(early)")
            for words in ["Colleague", "Saved text", "Old 29"] { check(eva.html, lacks: words) }
            eva.see(1, of: "#do-transfer-to-queue select[data-keep]")

            // A page has the colleagues for a browser without scripts. Many saved replies come on demand.
            try await eva.visit("/desk/mine/\(id)")
            eva.see("Colleague 29", in: "#do-transfer-to-queue")
            check(eva.html, lacks: "Saved text")
            let menus = try eva.shownCase(after: "0&menus=true")
            try await eva.request(.get, "/desk/mine/\(id)?only=case", headers: menus)
            for words in ["Colleague 29", "Saved text"] { check(eva.html, has: words) }

            // Only a page that the user opens is compressed.
            let plain = eva.body.count
            let cases: [([String: String], String)] = [
                ([:], "gzip"), (menus, ""), (["Sec-Fetch-Site": "cross-site"], ""),
            ]
            for (headers, encoding) in cases {
                let address = "/desk/mine/\(id)"
                let usual = [
                    "Cookie": "session=\(eva.cookies["session"] ?? "")", "Accept-Encoding": "gzip",
                ]
                let response = try await node.request(
                    .get,
                    address,
                    headers: usual.merging(headers) { $1 }
                )
                check(response["Content-Encoding"] ?? "", is: encoding)
                check(encoding.isEmpty || response.body.count < plain / 3)
            }

            // A redaction changes an old entry, so the whole conversation comes.
            let shown = try eva.shownCase()
            try await node.ctl("case redact \(id) --entry 1", as: office.sam)
            try await eva.request(.get, "/desk/mine/\(id)?only=case", headers: shown)
            eva.see("This message was removed.", in: "#log[data-first]")
            eva.see("Note 0", in: "#log")
            check(eva.html, lacks: "Colleague")
        }
    }

    @Test func aViewerHearsAtOnceOfAColleagueWhoOpensTheCaseOrTypes() async throws {
        try await withOffice { office, node in
            let (eva, sam) = (try await node.signIn("eva"), try await node.signIn("sam"))
            let stream = try await eva.follow(["mine"])
            let id = try await office.open("Leaking roof", in: eva)
            // A viewer is only known once the coordinator answers.
            try await until("Eva hears of Sam") { () -> Bool in
                try await eva.reload()
                try await sam.visit("/desk/all/\(id)")
                return stream.text.contains("data: back \(id)")
            }
            try await sam.post("/cases/\(id)/typing")
            try await until("Sam types") { stream.text.contains(" is typing…</p>") }
        }
    }

    @Test func aRejectionWithoutWordsIsTheFirstUnreadAndMakesTheCustomerWait() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            let id = try await office.open("Leaking roof")
            let caseID = try CaseID(checking: id)
            try await office.eva.cases.execute(
                .resolve(message: "It is mended."),
                on: caseID
            )
            let kim = try await node.add("kim", .requester) { $0.emails = ["kim@kund.example"] }
            try await kim.cases.execute(.rejectSolution(reason: ""), on: caseID)
            try await eva.visit("/desk/mine/\(id)")
            eva.see("rejected", in: "#log > [data-unread]")
            eva.see("waiting", in: "#case-\(id)")
        }
    }

    @Test func aColleaguesReplyIsAnnouncedOnce() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            let id = try await office.open("Leaking roof", in: eva)
            try await office.sam.cases.execute(.reply("I was faster"), on: CaseID(checking: id))
            try await eva.press("Send", ["text": "Too late"], in: "#composer")
            eva.see(["Sam Holm replied in the meantime."], in: "#notice > header > b")
        }
    }
}

extension TestNode {
    /// Adds as many colleagues and saved replies.
    fileprivate func grow(by count: Int) async throws {
        let team = try await admin.directory.queues().last?.team ?? ""
        let text = String(repeating: "Saved text. ", count: 40)
        for number in 0..<count {
            try await add("agent\(number)") {
                ($0.teams, $0.displayName) = ([team], "Colleague \(number)")
            }
            let reply = SavedReply.with { ($0.name, $0.text) = ("Reply \(number)", text) }
            try await admin.directory.put(reply)
        }
    }

    /// The number of calls that have ended, without streams.
    fileprivate func deskCalls() async throws -> Int {
        let lines = try await metrics().filter {
            $0.hasPrefix("casecluster_calls_total{") && !$0.contains("Watch")
        }
        return lines.compactMap { Int($0.split(separator: " ").last ?? "") }.reduce(0, +)
    }
}

extension RawConnection {
    /// The data of the stream's latest event of new lines.
    fileprivate var lastLines: String {
        let events = text.components(separatedBy: "event: lines\n").dropFirst()
        return events.last?.components(separatedBy: "\n\n").first ?? ""
    }
}

extension Session {
    /// The header with which the script asks for an update of this page.
    fileprivate func shownCase(after: String? = nil) throws -> [String: String] {
        let version = try find("#moves")["data-version"] ?? ""
        let last = all("#log > [data-number]").last?["data-number"] ?? ""
        return ["Desk-Shown": "case=\(caseID)&version=\(version)&first=1&after=\(after ?? last)"]
    }
}
