import CaseClient

/// Steps of others in a case, which somebody must know before what they wrote leaves.
///
/// A text belongs to the version that it was begun on, however long its writer takes. Their own steps are no news to them, nor
/// is what the customer said before their eyes; a colleague's answer always is, since two of them may contradict each other.
struct CaseNews {
    /// The version that the text was begun on.
    let begun: UInt64
    /// The latest one whose words of the customer stood before the writer's eyes.
    let seen: UInt64
    /// Something was written. A mere button, such as "Take", is pressed whatever others say meanwhile.
    let isWritten: Bool
    /// The writer.
    let writer: String

    /// `form` is what was sent for `action`.
    init(_ form: FormValues, for action: String, by writer: String) {
        begun = UInt64(form["version"]) ?? 0
        seen = UInt64(form["seen"]) ?? 0
        isWritten = Move.named(action)?.fields.isEmpty != true
        self.writer = writer
    }

    func contains(_ entry: CaseEntry) -> Bool {
        guard entry.version > begun, entry.actor != writer else { return false }
        let isMove = [.status, .assignment].contains(entry.kind) && entry.to != writer
        switch entry.role {
        case .agent, .supervisor, .aiAgent:
            // An answer to another customer would go astray.
            let isExchange = entry.kind == .field && entry.field == "requester"
            return isMove || isExchange || (isWritten && [.comment, .note].contains(entry.kind))
        case .requester:
            return entry.version > seen && (isMove || (isWritten && entry.kind == .comment))
        // Others' mail. An acknowledgement has no sender.
        case .intake:
            return entry.version > seen && isWritten && entry.kind == .comment
                && !entry.from.isEmpty
        case .system: return entry.kind == .assignment && !entry.to.isEmpty && isMove
        default: return false
        }
    }
}

extension Desk {
    /// Times that a case may change while one form is on its way.
    private static let changesMax = 5

    /// Does what a form asks for, unless there is news for its writer (`stale-version`).
    ///
    /// The cluster decides by version, also between two who press "Send" at once. A refusal is remembered under its key, so
    /// the next try has one of its own: the same again when the form is sent twice.
    func execute(
        _ action: CaseOperation,
        named name: String,
        on caseID: String,
        _ form: FormValues
    ) async throws {
        let news = CaseNews(form, for: name, by: session.me.name)
        // A note contradicts nobody.
        var version = name == "note" ? nil : UInt64(form["version"])
        var key = form["key"]
        var changes = 0
        while true {
            do throws(CaseClientError) {
                try await client.execute(
                    action,
                    on: caseID,
                    expecting: version,
                    options: CaseCallOptions(idempotencyKey: key, token: session.token)
                )
                return
            } catch {
                guard error.kind == "stale-version", let now = error.currentVersion,
                    changes < Self.changesMax
                else { throw error }
                let record = try await client.get(caseID, options: options)
                let entries = try await entries(of: record)
                guard !entries.contains(where: { $0.version <= now && news.contains($0) }) else {
                    throw error
                }
                changes += 1
                version = now
                key += " \(now)"
            }
        }
    }
}

extension CaseEntry {
    /// By a colleague, or by an AI agent.
    var isByStaff: Bool { [.agent, .supervisor, .aiAgent].contains(role) }
}
