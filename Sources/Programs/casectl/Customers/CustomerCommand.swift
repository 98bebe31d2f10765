import ArgumentParser
import CaseClient
import CaseJSON

/// Commands on customers and their profiles.
struct CustomerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "customer",
        abstract: "Customers over all channels: profiles, merging, export and erasure.",
        discussion: """
            A profile groups a customer's addresses and numbers for agents and supervisors. It \
            gives the customer no access to any case. The first change creates it.

            EXAMPLES
              casectl customer set ann@example.com --name "Ann Berg" --add +46701740612
              casectl customer show +46701740612
              casectl customer list --limit 200
              casectl customer search berg
              casectl customer merge ann@example.com --with bakery@example.com
              casectl customer export ann@example.com > ann.json
              casectl customer erase ann@example.com
            """,
        subcommands: [
            Show.self, List.self, Search.self, Change.self, Merge.self, UndoMerge.self, Export.self,
            Erase.self,
        ]
    )

    struct Target: ParsableArguments {
        @Argument(
            help:
                "An email address, a phone number, a customer's id, or the id of one of their cases."
        )
        var customer: String
    }

    struct Show: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Show a customer, their profile's history, and their cases over all channels.",
            discussion: "JSON: one object, with the cases under \"cases\"."
        )

        @OptionGroup var target: Target
        @Flag(name: .customLong("external-id"), help: "The argument is their ID in another system.")
        var isExternalID = false
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            var page = try await session.client.customers.get(
                isExternalID ? "" : target.customer,
                externalID: isExternalID ? target.customer : ""
            )
            var cases = page.cases
            while !page.nextPageToken.isEmpty {
                page = try await session.client.customers.get(
                    page.customer.id,
                    pageToken: page.nextPageToken
                )
                cases += page.cases
            }
            var table = Table("ID", "NUMBER", "STATUS", "CHANNEL", "CREATED", "TITLE")
            for record in cases {
                let names = [record.idText, record.number.description]
                let state = [session.label(record.statusIfKnown), session.label(record.channel)]
                let rest = [Times.text(record.createdAtMs), record.marking(record.title)]
                table.add(names + state + rest)
            }
            let count = page.otherTeamsCaseCount
            let others = count == 0 ? "" : "and \(count) in other teams\n"
            try session.show(
                page.customer.json + ["cases": cases, "other_teams_case_count": count],
                page.customer.text + "\n" + table.text + others
            )
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "List customers with their number of cases, the newest case first."
        )

        @Option(help: "The maximum number of customers. 0 lists all.") var limit: UInt = 50
        @Option(help: "Only the profiles changed since this time, the oldest change first.")
        var updatedSince: String?
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let most = limit == 0 ? Int.max : Int(clamping: limit)
            var request = ListCustomersRequest()
            if let since = updatedSince {
                request.updatedSinceMs = try Times.instant(since, now: Times.now, isPast: true)
            }
            var (found, token) = ([Customer](), "")
            repeat {
                let page = try await session.client.customers.list(
                    updatedSince: request.updatedSince,
                    pageToken: token
                )
                found += page.customers
                token = page.nextPageToken
            } while !token.isEmpty && found.count < most
            try session.show(
                Array(found.prefix(most)),
                columns: [
                    "id", "name", "company", "emails", "phones", "case_count", "last_contact_at",
                ]
            )
        }
    }

    struct Search: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "Find customers by name, company, address or number."
        )

        @Argument(help: "Words, or their beginnings.") var query: [String]
        @Option(help: "At most this many, up to 200.") var limit: UInt32 = 10
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let found = try await session.client.customers.matches(query.joined(separator: " "))
                .collect(limit: Int(limit))
            try session.show(found, columns: ["id", "name", "company", "emails", "phones"])
        }
    }

    struct Export: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "As a supervisor, write all of a customer's data to standard output.",
            discussion: """
                Writes one JSON document, regardless of --output: the profile, and each case with \
                its history and attachments. It includes internal notes, marked internal. Read it \
                before you pass it on.
                """
        )

        @OptionGroup var target: Target
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            var meter = ProgressMeter(isShown: Terminal.isWatched)
            var (document, token) = (ExportFile(), "")
            repeat {
                let page = try await session.client.customers.export(
                    target.customer,
                    pageToken: token
                )
                try Terminal.write(document.add(page))
                meter.show("\(document.caseCount) of \(page.caseCount) cases")
                token = page.nextPageToken
            } while !token.isEmpty
            meter.end("exported")
        }
    }

    struct Erase: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "As a supervisor, permanently erase a customer's cases and profile.",
            discussion: "Lists what it can't reach. If it is interrupted, run it again."
        )

        @OptionGroup var target: Target
        @Option(help: "The reason, which each erased case keeps: leave names out.") var reason = ""
        @Flag(help: "Do not ask for confirmation.") var yes = false
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let customers = session.client.customers
            if !yes, Terminal.canAsk {
                let found = try await customers.get(target.customer, pageSize: 1, withDeleted: true)
                let who = found.customer.identities.joined(separator: ", ")
                try Terminal.confirm("Erase \(who) and their cases (\(found.caseCount)), for good?")
            }
            var meter = ProgressMeter(isShown: Terminal.isWatched)
            let report = try await customers.erase(target.customer, reason: reason) {
                meter.show("\($0) of \($1) cases")
            }
            meter.end("done")
            try session.show(report.json, report.text)
        }
    }
}

extension Customer {
    fileprivate var text: String {
        var lines = FieldLines()
        lines.add("id", id)
        lines.add("version", version == 0 ? "no profile yet" : "\(version)")
        lines.add("external id", externalID)
        lines.add("name", name)
        lines.add("company", company)
        lines.add("language", language)
        for identity in identities { lines.add("identity", identity) }
        for note in notes {
            lines.add(
                "note \(note.number)",
                "\(note.text) (\(note.author.id), \(Times.text(note.createdAtMs)))"
            )
        }
        for merge in merges {
            let who = ([merge.name] + merge.identities).filter { !$0.isEmpty }.joined(
                separator: ", "
            )
            lines.add(
                "merge \(merge.number)",
                "\(who) (\(merge.author.id), \(Times.text(merge.createdAtMs)))"
            )
        }
        for line in history {
            let values = [line.oldValue, line.newValue].map { $0.isEmpty ? "-" : $0 }.joined(
                separator: " → "
            )
            let change = line.field == "profile" ? "created" : "\(line.field) \(values)"
            lines.add("history", "\(change) (\(line.author.id), \(Times.text(line.createdAtMs)))")
        }
        return lines.text
    }
}

extension CustomerErasure {
    fileprivate var text: String {
        var lines = FieldLines()
        lines.add(
            "mailboxes",
            mailboxes.isEmpty
                ? "any that their emails came through" : mailboxes.joined(separator: ", ")
        )
        lines.add("backups", hasBackup ? "until their copies expire" : "any that you have made")
        lines.add("other cases", "whatever they wrote in other customers' cases")
        for id in otherCases { lines.add("  check", id) }
        for name in requesters { lines.add("directory", "casectl requester remove \(name)") }
        let cases = erased == 1 ? "1 case" : "\(erased) cases"
        return "Erased \(cases). No profile is left. Out of reach:\n" + lines.text
    }
}
