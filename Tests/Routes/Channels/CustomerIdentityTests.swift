import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

/// One customer over email and telephone: her profile, her export and her erasure.
@Suite(.short) struct CustomerIdentityTests {
    private let home = "quenby.home@example.com"
    private let work = "quenby.work@example.com"
    private let phone = "+46701740612"

    @Test func aPersonIsOneCustomerAndIsExportedAndErasedWhole() async throws {
        try await withCentre(shards: 4, largeLog: true) { centre, node in
            @discardableResult
            func customer(_ words: String) async throws -> JSON {
                try await centre.ctl("customer \(words)")[0]
            }
            let pattern = Data(0...255)
            let photo = (0..<5_000).reduce(into: Data()) { bytes, _ in bytes.append(pattern) }
            try photo.write(to: URL(filePath: node.directory.path + "/photo.bin"))
            let requester =
                "--requester-name 'Quenby Åström' --requester-email \(home) --requester-phone '070-174 06 12'"
            let first = try await centre.ctl(
                "case create 'The oven is cold' \(requester) --attach photo.bin"
            )[0]["id"].text
            check(
                try await customer("show \(phone)")["identities"],
                is: ["mailto:\(home)", "tel:\(phone)"]
            )

            try await customer(
                "set \(home) --name 'Quenby Öberg' --company 'Zythum Bakery' --note 'Bakes xylocarps'"
            )
            // A call to another team has a case of its own.
            try await node.ctl("team add phones")
            try await node.ctl("queue add hotline --team phones --address +46771223344")
            let call = try await centre.ring(from: "0701740612")
            check(try await centre.get(call)["title"], is: "Call from Quenby Öberg")

            let second = try await centre.email(
                "Please help.",
                from: "Q <\(work)>",
                subject: "An invoice"
            )
            let bo = try await centre.email(
                "Please help.",
                from: "Bo Ek <bo@example.com>",
                subject: "The neighbour"
            )
            check(
                try await centre.email(
                    "I saw the smoke too.",
                    from: work,
                    subject: "Re: [Case \(bo)]"
                ),
                is: bo
            )
            try await customer("set \(work) --note 'Pays wergild'")
            try await node.ctl(
                "customer set \(home) --add \(work)",
                as: centre.sam,
                refuses: "merge the two instead"
            )
            let merged = try await customer("merge \(work) --with \(call)")["id"].text
            for (words, id) in [
                "zyth ober": merged, "quenby.w": merged, "070-174 06 12": merged,
                "bo e": "mailto:bo@example.com",
            ] {
                check(try await centre.ctl("customer search '\(words)'").texts("id"), is: [id])
            }
            try await customer("undo-merge \(home)")
            check(try await customer("show \(work)")["cases"].texts("id"), is: [second])
            try await customer("merge \(home) --with \(work)")
            check(
                Set(try await customer("show \(work)")["cases"].texts("id")),
                is: [first, second, call]
            )

            try await centre.ctl("case delete \(second)")
            let export = try JSON(
                parsing: await node.runCtl("customer export \(phone)", as: centre.sam).output
            )
            check(
                export["customer"]["notes"].texts("text"),
                is: ["Bakes xylocarps", "Pays wergild"]
            )
            check(
                Set(export["cases"].items.map { $0["case"]["id"].text }),
                is: [first, second, call]
            )
            let exported = try require(
                export["cases"].items.first { $0["case"]["id"].text == first }
            )
            check(exported["entries"][0]["internal"], is: true)
            check(exported["attachments"].texts("content") == [photo.base64EncodedString()])

            try await until("her words in Bo's case are indexed") {
                try await !centre.ctl("search smoke").items.isEmpty
            }
            check(
                try await customer("erase \(second)").pick("erased", "other_cases"),
                is: [3, [.string(bo)]]
            )
            for name in [merged, home] {
                check(try await customer("erase \(name)")["erased"], is: 0)
            }
            for name in [home, work, phone] {
                try await node.ctl(
                    "customer show \(name)",
                    as: centre.sam,
                    refuses: "no such customer"
                )
            }
            check(try await centre.show(bo)["status"], is: "new")
        }
    }

    @Test(.long) func anErasedProfileLeavesEveryFile() async throws {
        try await withCentre(shards: 4) { centre, node in
            // Another process reads, because closing a file here would drop SQLite's locks on it.
            func search() async throws -> Int32 {
                let words = [
                    "-rqiE", "quenby|zythum|xylocarp|wergild", node.directory.path + "/data",
                ]
                return try await ChildProcess.outcome(.init("/bin/grep", words, environment: [:]))
                    .status
            }
            try await centre.ctl(
                "customer set \(home) --name Quenby --company Zythum --note 'Bakes xylocarps'"
            )
            try await centre.ctl("customer set \(work) --note 'Pays wergild'")
            try await centre.ctl("customer merge \(home) --with \(work)")
            check(try await search(), is: 0)
            try await centre.ctl("customer erase \(work)")
            try await until("no file holds the profile") { try await search() == 1 }
        }
    }
}
