import CaseClient
import CaseServer
import Foundation
import ProcessSupport
import TestTraits
import Testing

@Suite(.short) struct SearchTests {
    @Test func anArchivedCaseIsFoundButIsInNoListOfWork() async throws {
        try await withOffice { office, node in
            try await node.ctl(
                "requester add frida --email frida@kund.example --phone +46701234567"
            )
            let create = """
                case create --text 'Where is it?' --requester frida \
                --requester-name 'Frida Åkerström' --requester-phone +46701234567 --title
                """
            let old = try await node.ctl(create, "An old invoice", as: office.sam)[0]["id"].text
            try await node.ctl("case close \(old) --text Done.", as: office.sam)
            node.advance(by: .days(1))
            try await until("the case is archived") {
                try await office.shown(old)["status"] == "archived"
            }
            try await node.ctl(create, "A new delivery", as: office.sam)
            let eva = try await node.signIn("eva")
            for words in ["070-123 45 67", "akerstrom", "OLD invoice"] {
                try await eva.search(words)
                try await eva.wait(for: "An old invoice", in: "#hits")
            }
            try await eva.visit("/desk/search.invoice")
            eva.see("An old invoice", in: "#cases .group + li")
            eva.see(["Closed"], in: "#cases .group")
            try await eva.visit("/desk/unassigned")
            eva.see(no: "An old invoice", in: "#cases")
            try await eva.click("A new delivery", in: "#cases")
            try await eva.click("An old invoice", in: "#customer")
            check(eva.path, has: old)
            let frida = try await node.signIn("frida")
            frida.see(2, of: "main .many li")
            frida.see("A new delivery", in: "main .many li:first-child")
            check(frida.texts("main .many li").last ?? "", has: "An old invoice")
        }
    }

    /// Queries, and the names of the cases that they find, in order.
    private static let queries: KeyValuePairs<String, String> = [
        "soren": "soren", "strasse": "soren", "ab12345": "soren", "請求書": "tokyo",
        "070-174 06 12": "call", "orange zeppelin": "sofa", "zepp": "sofa", "orange": "other sofa",
        #""spare leg""#: "sofa", #""leg spare""#: "", "turaadr": "soren", "from:ida": "call sofa",
        "from:ida strasse": "", "tag:outage": "sofa", "product:sofa": "sofa", "product:orange": "",
        "orange queue:billing": "other", "orange kö:support": "sofa", "channel:phone": "call",
        "orange status:closed": "", "orange after:2020-01-01": "other sofa",
        "orange before:2020-01-01": "", "orange after:9999-12-31": "", "orange -zeppelin": "other",
        #"orange -"spare leg""#: "other", #"orange -"leg spare""#: "other sofa",
        "turaadr -moved": "", "zepp* AND orange": "sofa", "requester:aiko": "tokyo",
        "orange assignee:none": "other sofa", "orange ansvarig:mig": "", "amount:1250.5": "sofa",
        "amount:1250.05": "", "amount:50": "", "from:garden": "call sofa",
        #"from:"Ida Strand""#: "call sofa", "from:070-1740612": "call sofa",
        "from:garden orange": "sofa", "from:id@kund.example": "", "from:parrot": "", "": "",
        "moving orders": "soren", "sofas -zeppelins": "", #""sofas""#: "", "0012345": "soren",
        #"" * ( NEAR/2 ^ AND -x: '"#: "",
    ]

    @Test func anyWordIsFoundByThoseWhoMayReadIt() async throws {
        try await withOffice { office, node in
            let archive = try await Archive(office)
            try await node.set("country-code", to: "46")
            try await node.ctl("field add product")
            try await node.ctl("field add amount --kind number")
            try await archive.ctl("case add-tag \(archive["sofa"]) outage")
            try await archive.ctl(
                "case update \(archive["sofa"]) --field 'product=Big Sofa' --field amount=1250.50"
            )
            try await archive.ctl(
                """
                customer set ida@kund.example --name 'Ida Strand' --company Garden \
                --add +46701740612 --note 'A parrot.'
                """
            )
            for (query, names) in Self.queries {
                try await archive.finds(query, names)
                if !query.isEmpty { check(try await archive.listed(query), is: names) }
            }
            try await archive.finds(archive["call"].lowercased(), "call")
            try await archive.finds("orange", "sofa", as: office.eva)
            try await node.ctl("agent add robot --role ai-agent --queue billing")
            try await archive.finds("orange", "other", as: node.client(for: "robot"))
            try await node.ctl("search orange", as: node.client(for: "ida"), refuses: "token")
            let passages = try await archive.ctl("search 'orange zeppelin'")[0]["passages"].items
                .map { $0.pick("author", "internal", "matches") }
            check(
                passages,
                is: [["Ida Strand", false, ["orange"]], ["Sam Holm", true, ["zeppelin"]]]
            )

            // An email from another address is no internal note. A match in its sender shows its text.
            try await node.receive(
                email: """
                    From: kenji@post.example\nSubject: Re: A question
                    In-Reply-To: <tokyo@kund.example>\n\nMe too.\n
                    """
            )
            try await archive.finds("kenji", "tokyo")
            let table = try await node.runCtl("search kenji --output table", as: office.sam)
            check(table.output, has: " [kenji]@post.example: Me too.")

            // The store decides, so an erased word is gone at once.
            try await archive.ctl("case erase \(archive["sofa"]) 'Asked for it'")
            check(try await archive.found("orange"), is: "other")
        }
    }

    @Test func resultsMarkTheirMatchesAndExplainWrongQueries() async throws {
        try await withOffice { office, node in
            let (archive, sam) = try await (Archive(office), node.signIn("sam"))
            try await archive.ctl(
                "customer set ida@kund.example --company 'Orange Garden' --note 'A parrot.'"
            )
            try await archive.finds("orange", "other sofa")
            try await sam.search("orange")
            sam.see("Ida Strand: The <b>orange</b> sofa came today.", in: "#hits")
            check(sam.texts("#hits mark").last, is: "orange")
            sam.see("Orange Garden", in: "#customers")
            sam.see("Any queue", in: ".filters")
            try await sam.click("billing", in: ".filters")
            sam.see(["An orange bill"], in: "#hits b")
            try await sam.search("orange queue:nowhere")
            sam.see("“queue:nowhere” has an unknown value", in: "main")
            sam.see("queue:billing", in: ".warning")
            try await sam.search("lam* OR subject:sofa status:solved")
            sam.see("“lam*” is too short", in: ".warning")
            sam.see("“OR” is not supported", in: ".warning")
            sam.see("“subject:sofa” is not supported", in: ".warning")
            sam.see(no: "unknown value", in: "main")
            try await sam.search("parrot")
            sam.see("Orange Garden", in: "#customers")
            try await sam.search("turaadr")
            sam.see(["turaadr"], in: "#hits b mark")

            // A merged case opens in the conversation that it has joined.
            try await archive.ctl("case merge \(archive["soren"]) --into \(archive["tokyo"])")
            try await archive.finds("strasse status:closed", "soren")
            try await sam.search("strasse")
            sam.see(["Merged"], in: "#hits .tag")
            let link = try require(sam.find("#hits a")["href"])
            try await sam.visit(link)
            check(sam.path, has: archive["tokyo"])
            sam.see("We moved to", in: "#log > [id='\(try link.match("#(.+)"))']")
        }
    }

    @Test func aDeletedIndexIsReportedAndComesBack() async throws {
        try await withOffice { office, node in
            let (store, files) = (node.directory.path + "/data/store/", FileManager.default)
            func search() async throws -> (isFound: Bool, isComplete: Bool) {
                let outcome = try await node.runCtl("search november", as: office.sam)
                check(outcome.status == 0, outcome.errors)
                return (
                    outcome.output.contains(office.cases[1]), !outcome.errors.contains("incomplete")
                )
            }
            try await until("the word is found") { try await search() == (true, true) }
            let paths = try await until("an index is written") { () -> [String]? in
                let names = try files.contentsOfDirectory(atPath: store).filter {
                    $0.hasSuffix(".search-index.sqlite")
                }
                return names.isEmpty ? nil : names.map { store + $0 }
            }
            // A small index is back at once, so a folder takes its place. The node may be quicker.
            for path in paths {
                try await until("the index is deleted") { () -> Bool in
                    unlink(path)
                    return mkdir(path, 0o700) == 0
                }
            }
            try await until("the search is incomplete") { try await !search().isComplete }
            let sam = try await node.signIn("sam")
            try await sam.search("invoice")
            sam.see("Results may be incomplete", in: "main")
            sam.see(["Invoice charged twice"], in: "#hits b")
            try await until("the node reports the index") {
                try await node.ctl("cluster status")[0]["problems"].texts("kind").contains(
                    "search_index"
                )
            }
            // The node may have removed a folder itself.
            for path in paths { rmdir(path) }
            try await until("the index is back") { try await search() == (true, true) }
            try await until("its files are back") {
                paths.allSatisfy { files.contents(atPath: $0) != nil }
            }
        }
    }

    /// Half of the cases have the word, and half have it as a part of their title.
    @Test func pagesHoldEachCaseOnce() async throws {
        try await withNode {
            $0.shardCount = 4
        } _: { node in
            let sam = try await node.add("sam", .supervisor)
            var ids: [String] = []
            for number in 0..<110 {
                let rest = number % 2 == 1 ? "Desklamps\n\nIt is dark." : "Dark\n\nThe lamp is off."
                let email = "From: c\(number)@kund.example\nSubject: \(rest)\n"
                ids.append(try await node.receive(email: email).idText)
            }
            ids.sort(by: >)
            try await until("all cases are found, the newest first") {
                try await node.ctl("search lamp --all", as: sam).texts("id") == ids
            }
        }
    }
}

extension Session {
    fileprivate func search(_ words: String, at: SourceLocation = #_sourceLocation) async throws {
        try await visit("/search?" + Self.encode([("q", words)]), at: at)
    }
}

/// Three emails, a call, and a case of another team, each known by a name.
private struct Archive {
    private static let emails = [
        (
            "soren", "Søren Holt <holt@kund.example>", "Fakturaadress",
            "We moved to Hauptstraße, or Lange Straße 4. Order AB-12345."
        ),
        ("tokyo", "Aiko <aiko@kund.example>", "A question", "先月の請求書が届いていません。"),
        (
            "sofa", "Ida Strand <ida@kund.example>", "Furniture",
            "The <b>orange</b> sofa came today."
        ),
    ]
    private static let call = """
        {"callID": "1", "direction": "inbound", "durationSeconds": 60,
        "callerNumber": "+46701740612", "dialledNumber": "+46846500400",
        "startedAt": "2026-03-02T09:00:00Z", "endedAt": "2026-03-02T09:01:00Z"}
        """

    private let office: Office
    private var ids: [String: String] = [:]

    init(_ office: Office) async throws {
        self.office = office
        try await office.node.ctl("team add billing")
        try await office.node.ctl("queue add billing --team billing")
        try await office.node.ctl("requester add ida --email ida@kund.example")
        for (name, sender, subject, text) in Self.emails {
            let email = """
                From: \(sender)\nSubject: \(subject)\nMessage-ID: <\(name)@kund.example>
                Content-Type: text/plain; charset=utf-8\n\n\(text)\n
                """
            ids[name] = try await office.node.receive(email: email).idText
        }
        ids["call"] = try await ctl("intake call -", input: Self.call)[0]["id"].text
        let other = try await ctl(
            "case create 'An orange bill' --requester-name Bo --queue billing"
        )
        ids["other"] = other[0]["id"].text
        try await ctl("case note \(self["sofa"]) 'A zeppelin brings the spare leg.'")
    }

    subscript(name: String) -> String { ids[name] ?? name }

    @discardableResult
    func ctl(_ command: String, input: String = "") async throws -> JSON {
        try await office.node.ctl(command, as: office.sam, input: input)
    }

    func found(_ query: String, as caller: CaseClient? = nil) async throws -> String {
        let hits = try await (caller ?? office.sam).cases.search(query).hits.map {
            "\($0.case.id)"
        }
        return names(of: hits)
    }

    /// Returns the cases of a view that has the query as its words.
    func listed(_ query: String) async throws -> String {
        let statuses = CaseStatus.allCases.filter { $0 != .deleted }
        let view = SavedView(statuses: statuses, query: query, order: .newest)
        return names(of: try await office.sam.cases.list(view.list).cases.map { "\($0.id)" })
    }

    private func names(of found: [String]) -> String {
        found.map { id in ids.first { $0.value == id }?.key ?? id }.joined(separator: " ")
    }

    /// Each shard's index catches up by itself, so every search may have to wait.
    func finds(_ query: String, _ names: String, as caller: CaseClient? = nil) async throws {
        try await until("“\(query)” finds “\(names)”") {
            try await found(query, as: caller) == names
        }
    }
}
