import ArgumentParser
import CaseClient

/// The options of a command that acts on one named directory entry.
struct NameOptions: ParsableArguments {
    @Argument(help: "The name.")
    var name: String

    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions

    /// Runs a directory change and prints the result.
    func change(
        _ done: String,
        _ body: (Session, String) async throws -> UInt64
    ) async throws {
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            let version = try await body(session, name)
            try session.show(directoryVersion: version, "\(name) \(done)")
        }
    }
}

extension Session {
    /// The maximum number of attempts to change an entry while other users are changing the
    /// directory.
    private static let changesMax = 10

    /// Updates a directory entry: reads it, applies `edit`, and writes it back if the directory has
    /// not changed meanwhile. Prints each field that changed. `blanks` has the words for fields
    /// whose empty value means more than "none".
    func change<Entry: JSONConvertible & DirectoryResource>(
        _ name: String,
        blanks: [String: String] = [:],
        read: () async throws -> Entry?,
        edit: (inout Entry) -> Void
    ) async throws {
        for attempt in 1... {
            let version = try await client.directory.directoryVersion()
            guard let before = try await read() else {
                throw Failure(.notFound, "there is no \(name) in the directory: see add")
            }
            var after = before
            edit(&after)
            do {
                var now = version
                if after != before {
                    now = try await after.put(
                        if: .directoryVersion(version),
                        renaming: after.name == before.name ? "" : before.name,
                        on: client,
                        options: call
                    )
                    // The node keeps a queue's addresses in a form of its own.
                    if after is Queue, let stored = try await read() { after = stored }
                }
                let changes = zip(printed(before).members, printed(after).members).filter {
                    $0 != $1
                }
                return try show(changes, of: name, blanks: blanks, directoryVersion: now)
            } catch let error as CaseClientError
                where error.kind == .directoryChanged && attempt < Self.changesMax
            {
                continue
            }
        }
    }

    private func show(
        _ changes: [(JSONValue.Member, JSONValue.Member)],
        of name: String,
        blanks: [String: String],
        directoryVersion version: UInt64
    ) throws {
        func shown(_ field: JSONValue.Member) -> String {
            field.value.cell.isEmpty ? blanks[field.name] ?? "(none)" : field.value.cell
        }
        var text = changes.isEmpty ? "\(name) is as it was\n" : ""
        for (old, new) in changes {
            text += "\(name): \(old.title) \(shown(old)) -> \(shown(new))\n"
        }
        let changed = changes.map { old, new in
            ["field": old.name, "old_value": old.value, "new_value": new.value] as JSONValue
        }
        try show(
            ["directory_version": version, "changed": changed],
            printable(text, keepLines: true)
        )
    }

    /// An entry's fields. People get a queue's SLA in the words of `--sla-target`. A webhook's
    /// header value is masked.
    private func printed(_ entry: some JSONConvertible) -> JSONValue {
        if var webhook = entry as? Webhook, !webhook.headerValue.isEmpty {
            webhook.headerValue = "(hidden)"
            return webhook.json
        }
        guard format == .table, let queue = entry as? Queue else { return entry.json }
        let sla = JSONValue.Member(QueueRule.slaTargets.field, .string(queue[.slaTargets]))
        let members = queue.json.members.filter { $0.name != "no_sla" }
        return .object(members.map { $0.name == sla.name ? sla : $0 })
    }

    /// Prints the result of a directory change.
    func show(directoryVersion version: UInt64, _ text: String) throws {
        try show(
            ["directory_version": version],
            printable("\(text) (directory version \(version))\n", keepLines: true)
        )
    }

    /// Prints a list as a table, or as one JSON object per line.
    func show(rows: [JSONValue], _ table: Table) throws { try format.show(rows, table) }

    /// Prints a list. `columns` names the fields that appear in table output.
    func show(
        _ list: [some JSONConvertible],
        columns: [String],
        blanks: [String: String] = [:]
    ) throws {
        try format.show(list.map { printed($0) }, columns: columns, blanks: blanks)
    }
}

extension OutputFormat {
    fileprivate func show(_ rows: [JSONValue], _ table: Table) throws {
        try Terminal.write(self == .table ? table.text : rows.map { $0.text + "\n" }.joined())
    }

    /// Prints one JSON object per line, or a table of the members that `columns` names.
    func show(_ rows: [JSONValue], columns: [String], blanks: [String: String] = [:]) throws {
        var table = Table(columns.map { JSONValue.Member($0, .null).title.uppercased() })
        for row in rows {
            table.add(
                columns.map { name -> String in
                    let cell = row.members.first { $0.name == name }?.value.cell ?? ""
                    return cell.isEmpty ? blanks[name] ?? "" : cell
                }
            )
        }
        try show(rows, table)
    }
}

extension JSONValue {

    /// The value formatted as a table cell.
    fileprivate var cell: String {
        switch self {
        case .null: ""
        case .bool(let value): value ? "yes" : "no"
        case .string(let text): text
        case .time(let time): Times.text(time)
        case .array(let values): values.map(\.cell).joined(separator: ", ")
        case .number, .unsigned, .decimal, .object: text
        }
    }
}

extension JSONValue.Member {
    /// The member's name for display, with spaces instead of underscores.
    fileprivate var title: String { name.replacing("_", with: " ") }
}

extension [String] {
    /// The values of a repeatable option, without empty strings. A `set` command replaces the
    /// stored list with these values, so passing only an empty string clears the list.
    var given: [String] { filter { !$0.isEmpty } }
}
