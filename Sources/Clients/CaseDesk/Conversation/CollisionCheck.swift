import CaseClient
import CaseModel
import WebPages

/// Detects changes to a case that a user must see before their message is sent.
///
/// Only changes made after the user began typing count. The user's own changes are ignored, and so
/// are customer messages that the user has seen on screen. A colleague's reply always counts,
/// because two replies may contradict each other. Automatic assignment and an AI agent's escalation
/// do not count, because the case goes to whoever works on it.
struct CollisionCheck {
    /// The case version at which typing began.
    let begun: UInt64
    /// The user has seen all customer messages up to this case version.
    let seen: UInt64
    /// True if the user typed text for this action, or judged the last message. Other actions, such
    /// as "Accept", run even if the case has new messages.
    let isWritten: Bool
    /// The user who submitted the form.
    let writer: String

    /// `form` holds the values submitted for `action`.
    init(_ form: FormValues, for action: String, by writer: String) {
        begun = UInt64(form["version"]) ?? 0
        seen = UInt64(form["seen"]) ?? 0
        isWritten =
            action == ActionName.resolve.slug
            || ActionButton.named(action)?.fields.isEmpty != true
        self.writer = writer
    }

    func contains(_ entry: Entry) -> Bool {
        guard entry.version > begun, entry.author.id != writer else { return false }
        // An assignment has an entry of its own, and a declined case is free for anybody.
        let isOffer = entry.newValue == CaseStatus.assigned.label || entry.actionName == .decline
        let isTransition =
            entry.kind == .assignment
            ? !entry.newValue.isEmpty && entry.newValue != writer && entry.field != "offer"
            : entry.kind == .status && !isOffer
        switch entry.role {
        case .aiAgent: return isWritten && entry.kind == .reply
        case .agent, .supervisor, .integration:
            // The user must see a change of requester before submitting. Otherwise their reply
            // could go to the wrong customer.
            let isExchange = entry.kind == .field && entry.field == "requester"
            // An integration's notes come all the time, and answer nobody.
            let isNote = entry.kind == .note && entry.role != .integration
            return isTransition || isExchange || (isWritten && (entry.kind == .reply || isNote))
        case .requester:
            return entry.version > seen && (isTransition || (isWritten && entry.kind == .reply))
        // Show new email from a third party before the user's text is submitted. Skip the help
        // desk's automatic acknowledgements.
        case .intake:
            return entry.version > seen && isWritten && entry.kind == .reply
                && entry.author.type == .thirdParty
        default: return false
        }
    }
}

extension Desk {
    /// The maximum number of retries after version conflicts for one form submission.
    private static let changesMax = 5

    /// Executes a form's action. Throws `stale-version` if the case has changes that the user must
    /// see first.
    ///
    /// If two users press "Send" at the same time, the cluster's version check refuses one of them.
    /// If the user need not see the conflicting change, this method retries. Each retry needs a new
    /// idempotency key, because the cluster remembers the refusal for the old key. The new key is
    /// derived deterministically, so a form submitted twice still takes effect once.
    @discardableResult
    func execute(
        _ action: CaseOperation,
        named name: String,
        on caseID: CaseID,
        _ form: FormValues
    ) async throws -> Receipt {
        let collision = CollisionCheck(form, for: name, by: session.me.name)
        // An internal note cannot conflict with other replies, so skip the version check.
        var version = name == "note" ? nil : UInt64(form["version"])
        var key = form["key"]
        var changes = 0
        while true {
            do throws(CaseClientError) {
                return try await client.cases.execute(
                    action,
                    on: caseID,
                    expecting: version,
                    options: CaseCallOptions(idempotencyKey: key, token: session.token)
                )
            } catch {
                guard error.kind == .staleVersion, let now = error.currentVersion,
                    changes < Self.changesMax
                else { throw error }
                let record = try await client.cases.get(caseID, options: options)
                let entries = try await entries(of: record)
                guard !entries.contains(where: { $0.version <= now && collision.contains($0) })
                else {
                    throw error
                }
                changes += 1
                version = now
                key += " \(now)"
            }
        }
    }
}

extension Entry {
    /// True if the entry's actor is an agent, a supervisor or an AI agent.
    var isByStaff: Bool { [.agent, .supervisor, .aiAgent].contains(role) }
    /// True if the entry's actor is staff or an integration.
    var isOurs: Bool { isByStaff || role == .integration }
}
