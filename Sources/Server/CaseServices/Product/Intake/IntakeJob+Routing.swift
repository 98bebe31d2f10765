import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Mail
import Primitives
import ShardRuntime

/// Finds the case that a message belongs to.
extension IntakeJob {
    /// Finds the case that the incoming message replies to. Tries the referenced Message-IDs first,
    /// newest first, and then a case ID that the message mentions. A match does not give the sender
    /// access to the case; see `SenderRole`.
    mutating func target() async throws -> CaseRecord? {
        // Spam or an out-of-office reply in a thread must not hide the thread's real case.
        var spam: CaseRecord?
        for reference in contact.references.reversed() {
            let sent = OutboundMessageID(messageID: reference)
            if let sent, sent.isGenuine(secret: secret), let record = try await read(sent.caseID) {
                return record
            }
            let claim = ReadClaim(key: reference, channel: channel)
            let found = try await context.query(claim, of: context.shard(of: scope(reference)))
            guard let found, let record = try await read(found) else { continue }
            guard record.spam != nil, !record.isErased else { return record }
            spam = spam ?? record
        }
        for hint in hints {
            if let record = try await read(hint) { return record }
            if let now = try await context.find(.successor, of: "\(hint)") {
                isByFormerID = true
                return try await read(now)
            }
        }
        if let root = contact.references.first {
            let claim = ReadClaim(key: root, channel: Self.threads)
            let found = try await context.query(claim, of: context.shard(of: scope(root)))
            if let found { return try await read(found) ?? spam }
        }
        if let spam { return spam }
        guard let report = contact.report, let id = try await caseWritten(to: report.recipients)
        else { return nil }
        return try await read(id)
    }

    /// The cases that the message names by a tag, or by a Message-ID in our format. Without a valid
    /// signature either may be made up, or come from another CaseCluster.
    var hints: [CaseID] {
        contact.references.reversed().compactMap { OutboundMessageID(messageID: $0)?.caseID }
            + [contact.caseIDHint].compactMap(\.self) + contact.quotedCaseIDs
    }

    /// Returns the emails that we sent on this case and that the incoming email refers to. Only
    /// Message-IDs with a valid signature count, because only real recipients know them.
    func answered(on id: CaseID) -> [OutboundMessageID] {
        let secret = self.secret
        return contact.references.compactMap { OutboundMessageID(messageID: $0) }
            .filter { $0.caseID == id && $0.isGenuine(secret: secret) }
    }

    /// Whether an unproved email refers to one that forwarded a message of the case.
    func namesForward(of record: CaseRecord) async throws -> Bool {
        let ours = contact.origin?.proof == .proved ? [] : answered(on: record.id)
        // A forward begins a thread of its own, so it lacks the case's thread, whose entry is 0.
        guard let first = ours.first, ours.allSatisfy({ $0.entry > 0 }),
            let shard = context.shard(of: record.id)
        else { return false }
        let read = ReadOutboundMessage(id: record.id, entry: first.entry, copy: first.copy)
        return try await context.query(read, of: shard)?.forwarded != nil
    }

    /// Whether this is a person's answer to an email that went to the case's present address. A
    /// case's ID shows nothing, because a visitor knows it and can forge From.
    func answersEmail(of record: CaseRecord) async throws -> Bool {
        guard contact.channel == .email, contact.automatic == .none else { return false }
        // Some autoresponders declare themselves only by asking for no automatic answer, or in
        // the subject.
        guard contact.allowsAutomaticAnswer || contact.isThroughList, !hasAutomaticSubject else {
            return false
        }
        let (ours, isProved) = (answered(on: record.id), contact.origin?.proof == .proved)
        // An outsider in Cc or with a forward has our Message-IDs too, and can forge From.
        let centre = MailSetup(domains: context.system.machine.state.mailDomains)
        let hasOutsiders = record.cc.contains { !centre.isOwnDomain(of: $0) }
        guard isProved || ours.allSatisfy({ $0.copy == 0 }) && !answersForward,
            believesFrom || !hasOutsiders
        else {
            return false
        }
        // A former customer has our earlier emails, and the thread's ID, whose entry is 0.
        guard record.publicAfter == 0 else {
            return ours.contains { $0.entry > record.publicAfter }
        }
        guard ours.isEmpty else { return true }
        // A colleague's email to the customer counts as ours, if its Message-ID led here. Any other
        // first email's ID is its sender's choice.
        guard record.isUnverified, !hints.contains(record.id), !isByFormerID,
            let shard = context.shard(of: record.id),
            let creation = try await context.query(ReadCreation(id: record.id), of: shard)
        else { return false }
        let first = creation.new.firstMessage
        return !first.from.isEmpty && (isProved || !first.isUnverified)
    }

    var hasAutomaticSubject: Bool {
        Self.automaticSubjects.contains(where: contact.title.lowercased().hasPrefix)
    }

    /// False if a trusted mail server could have proved From, and has not.
    var believesFrom: Bool {
        contact.origin?.proof == .proved
            || context.system.machine.state.settings.trustedEmailServers.isEmpty
    }

    var secret: [UInt8] { context.system.machine.state.tokenKey }

    func read(_ id: CaseID) async throws -> CaseRecord? {
        guard let shard = context.shard(of: id) else { return nil }
        return try await context.query(ReadRecord(id), of: shard)
    }

    /// Returns the case and its chain of follow-ups and merge targets. A reply belongs to the last
    /// case in the chain. A delivery report stays with the case that sent the email.
    func withFollowUps(_ first: CaseRecord) async throws -> [CaseRecord] {
        var cases = [first]
        guard contact.automatic != .bounce else { return cases }
        while let last = cases.last, cases.count < Self.followUpsMax,
            let next = try await successor(of: last, after: cases)
        {
            cases.append(next)
        }
        return cases
    }

    /// Returns the case that continues `record`, the last of `cases`. An automatic message stays
    /// with a merged case, because it asks for nothing.
    private func successor(
        of record: CaseRecord,
        after cases: [CaseRecord]
    ) async throws -> CaseRecord? {
        if let followUp = try await followUp(of: record) { return followUp }
        guard record.mergedInto != nil, senderRole(in: cases, saying: contact.text) != .nobody
        else { return nil }
        return try await context.mergeTargets(of: record).first
    }

    /// Returns the follow-up case of `record` that this sender's message belongs in, if any. A case
    /// can have separate follow-ups for different senders. Automatic email goes to the customer's
    /// follow-up.
    private func followUp(of record: CaseRecord) async throws -> CaseRecord? {
        var names = senderNames
        var links = record.links.filter { $0.kind != .followUpOf }
        let senderRole = senderRole(on: record, saying: contact.text)
        if record.status != .closed, record.status != .archived {
            // If a sender's earlier message was split off into a separate case, their new email goes
            // there too. The exception is a direct reply to an email that we sent from this case.
            let answersHere =
                contact.references.last.flatMap { OutboundMessageID(messageID: $0) }?.caseID
                == record.id
            guard senderRole == .stranger || senderRole == .correspondent && !answersHere else {
                return nil
            }
            links.removeAll { $0.entry == 0 }
        }
        switch senderRole {
        case .customer, .otherAddress, .nobody:
            names.append(record.requester.identity)
            links.removeAll { $0.kind == .relatedTo }
        case .correspondent, .stranger: break
        }
        for link in links.suffix(Self.followUpsMax).reversed() {
            guard let next = try await read(link.other), next.status != .deleted else { continue }
            if names.contains(next.requester.identity) { return next }
        }
        return nil
    }

    /// The beginnings of the subjects that mail programs give to their automatic replies.
    private static let automaticSubjects = [
        "automatic reply:", "auto reply:", "auto-reply:", "autoreply:", "auto:", "out of office",
        "autosvar:", "automatiskt svar:", "automatisk svar:", "automatische antwort:",
        "réponse automatique",
    ]

    /// The maximum length of a follow-up chain to traverse. Beyond it, a new case is created.
    private static let followUpsMax = 32
}
