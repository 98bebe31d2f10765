import CaseClient
import Foundation

/// The calls that read and change what the settings pages show.
struct SettingsCalls: Sendable {
    /// A new entry tries this many identifiers. Those of removed people can't be seen, nor used again.
    private static let identifierAttemptsMax = 20
    private static let identifierLengthMax = 48
    /// A removal that was just made is among this many of the newest changes.
    private static let recentChangesMax: UInt32 = 20

    let client: CaseClient
    let session: Session

    var options: CaseCallOptions { CaseCallOptions(token: session.token) }
    private var directory: CaseClient.Directory { client.directory }

    func options(key: String) -> CaseCallOptions {
        CaseCallOptions(idempotencyKey: key.isEmpty ? nil : key, token: session.token)
    }

    /// Reads the lists that the request's section needs.
    func load(_ request: SettingsData) async throws(CaseClientError) -> SettingsData {
        var data = request
        func sorted<Entry>(_ entries: [Entry], by title: (Entry) -> String) -> [Entry] {
            entries.map { ($0, title($0).lowercased()) }.sorted { $0.1 < $1.1 }.map(\.0)
        }
        func isNeeded(by sections: SettingsSection...) -> Bool { sections.contains(data.section) }
        data.key = client.makeKey()
        data.version = try await directory.directoryVersion(options: options)
        data.settings = Dictionary(
            try await client.cluster.settings(options: options).map { ($0.name, $0.value) }
        ) { $1 }
        data.queues = sorted(try await directory.queues(options: options), by: \.title)
        if isNeeded(
            by: .people,
            .teams,
            .integrations,
            .telephone,
            .queues,
            .slas,
            .blocked,
            .tokens,
            .webhooks,
            .audit
        ) {
            data.teams = sorted(try await directory.teams(options: options), by: \.title)
            let staff = try await directory.principals(options: options)
            data.staff = sorted(staff.filter { $0.role != .requester }, by: \.title)
        }
        if isNeeded(by: .replies, .queues, .triggers, .audit) {
            data.replies = sorted(try await directory.replies(options: options), by: \.name)
        }
        if isNeeded(by: .triggers, .queues, .fields, .replies, .audit) {
            data.triggers = try await client.triggers.list(options: options).triggers
        }
        if isNeeded(by: .fields, .triggers, .audit) {
            data.fields = try await directory.fields(options: options)
        }
        if isNeeded(by: .people, .teams, .integrations, .telephone, .tokens) {
            data.tokens = try await directory.tokens(options: options).filter {
                !$0.revoked && $0.expiresAt.map { $0 > session.now } ?? true
            }
        }
        if isNeeded(by: .chat, .form, .queues, .audit) {
            data.widgets = try await directory.widgets(options: options)
        }
        if isNeeded(by: .chat, .form), let widget = data.widget {
            data.sendsEmail = try await client.visitors.describe(widget: widget.name).sendsEmail
        }
        if isNeeded(by: .webhooks) {
            data.webhooks = try await client.webhooks.list(options: options)
            if let name = data.webhook?.name {
                data.deliveries = try await client.webhooks.deliveries(of: name, options: options)
            }
        }
        if isNeeded(by: .general, .people) {
            data.status = try await client.cluster.status(options: options)
        }
        if let name = data.query.given("removed"), let subject = data.section.subject {
            data.removal = try await removal(of: subject, named: name)
        }
        return data
    }

    /// Looks a removal up, so that the page shows the display name of what "Restore" brings back.
    private func removal(
        of subject: String,
        named name: String
    ) async throws(CaseClientError) -> DirectoryChange? {
        // Supervisors can't read the audit log, and saved replies and triggers have no other name.
        guard subject != "reply", subject != "trigger" else {
            return .with { ($0.subject, $0.name) = (subject, name) }
        }
        let changes = try await directory.changes(limit: Self.recentChangesMax, options: options)
        return changes.first { ($0.subject, $0.name) == (subject, name) }.flatMap {
            $0.removed ? $0 : nil
        }
    }

    /// Replaces `old`, which was read with `data`.
    /// - Throws: `directoryChanged` if anything that the change relies on has changed since.
    func save(
        _ new: SettingsEntry,
        replacing old: SettingsEntry,
        _ data: SettingsData
    ) async throws(CaseClientError) {
        guard new != old else { return }
        if case (.trigger(let new), .trigger(let old)) = (new, old), new.name != old.name {
            // The old trigger is still in the list, so a place below it is one further down.
            var moved = new
            if moved.position > old.position { moved.position += 1 }
            try await put(.trigger(moved), if: .directoryVersion(data.version), data)
            return try await remove("trigger", named: old.name, options)
        }
        try await put(new, if: .directoryVersion(data.version), data)
        if case (.reply(let new), .reply(let old)) = (new, old), new.name != old.name {
            try await remove("reply", named: old.name, options)
        }
    }

    /// Adds an entry under an identifier that is derived from its name. Returns it with that identifier.
    func add(
        _ entry: SettingsEntry,
        _ data: SettingsData
    ) async throws(CaseClientError) -> SettingsEntry {
        var taken: Set<String> = []
        while true {
            let (named, name) = Self.identified(entry, in: data, avoiding: taken)
            do {
                try await put(named, if: .isNew, data)
                return named
            } catch {
                let isTaken =
                    error.field.hasSuffix(".name") && [.exists, .invalid].contains(error.kind)
                guard isTaken, taken.insert(name).inserted, taken.count < Self.identifierAttemptsMax
                else { throw error }
            }
        }
    }

    func remove(
        _ subject: String,
        named name: String,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) {
        switch subject {
        case "team": try await directory.removeTeam(name, options: options)
        case "queue": try await directory.removeQueue(name, options: options)
        case "field": try await directory.removeField(name, options: options)
        case "trigger": try await client.triggers.remove(name, options: options)
        case "webhook": try await client.webhooks.remove(name, options: options)
        case "widget": try await directory.removeWidget(name, options: options)
        case "principal": try await directory.removePrincipal(name, options: options)
        default: try await directory.put(SavedReply.with { $0.name = name }, options: options)
        }
    }

    private func put(
        _ entry: SettingsEntry,
        if condition: DirectoryCondition,
        _ data: SettingsData
    ) async throws(CaseClientError) {
        switch entry {
        case .queue(let queue): try await directory.put(queue, if: condition, options: options)
        case .team(let team): try await directory.put(team, if: condition, options: options)
        case .widget(let widget): try await directory.put(widget, if: condition, options: options)
        case .field(let field): try await directory.put(field, if: condition, options: options)
        case .reply(let reply): try await directory.put(reply, if: condition, options: options)
        case .trigger(let trigger):
            try await client.triggers.put(trigger, if: condition, options: options)
        case .webhook(let webhook):
            try await client.webhooks.put(webhook, if: condition, options: options)
        case .principal(let person):
            try await directory.put(person, if: condition, options: options)
        case .settings(let settings):
            let changed = settings.filter { data.settings[$0.key] != $0.value }.sorted { $0 < $1 }
            do throws(CaseClientError) {
                try await client.cluster.setSettings(
                    changed.map { NamedValue($0.key, $0.value) },
                    if: changed.map { NamedValue($0.key, data.settings[$0.key] ?? "") },
                    options: options
                )
            } catch {
                // A limit's error names the value by its position, and the form needs the setting.
                var error = error
                let position = changed.indices.first { error.field == "settings[\($0)].value" }
                if let position { error.field = changed[position].key }
                throw error
            }
        }
    }

    private static func identified(
        _ entry: SettingsEntry,
        in data: SettingsData,
        avoiding taken: Set<String>
    ) -> (entry: SettingsEntry, name: String) {
        switch entry {
        case .queue(var queue):
            queue.name = identifier(
                queue.displayName,
                or: "queue",
                taken.union(data.queues.map(\.name))
            )
            return (.queue(queue), queue.name)
        case .team(var team):
            team.name = identifier(
                team.displayName,
                or: "team",
                taken.union(data.teams.map(\.name))
            )
            return (.team(team), team.name)
        case .principal(var person):
            let taken = taken.union(data.staff.map(\.name) + ["me", "system"])
            person.name =
                person.email.isEmpty
                ? identifier(person.displayName, or: "agent", taken)
                : Principal.suggestedName(
                    forEmail: person.email,
                    displayName: person.displayName,
                    taken: taken
                )
            return (.principal(person), person.name)
        case .widget(var widget):
            widget.name = identifier(
                widget.name,
                or: "support",
                taken.union(data.widgets.map(\.name))
            )
            return (.widget(widget), widget.name)
        case .field(var field):
            field.name = identifier(
                field.displayName,
                or: "field",
                taken.union(data.fields.map(\.name))
            )
            return (.field(field), field.name)
        case .reply, .trigger, .webhook, .settings: return (entry, "")
        }
    }

    /// Converts a display name to an unused identifier: `Kundtjänst Syd` becomes `kundtjanst-syd`.
    static func identifier(_ title: String, or fallback: String, _ taken: Set<String>) -> String {
        let letters = title.lowercased().decomposedStringWithCanonicalMapping.unicodeScalars
            .filter(\.isASCII)
        let words = String(letters).split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
        let base = words.isEmpty ? fallback : String(words.prefix(identifierLengthMax))
        var (name, number) = (base, 1)
        while taken.contains(name) {
            number += 1
            name = "\(base)-\(number)"
        }
        return name
    }
}
