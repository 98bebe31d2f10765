import CaseAPI
import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime

/// Routes one incoming mail, chat or call (a "contact") to a new or existing case.
struct IntakeJob: Sendable {
    /// The number of an email's recipients that a case keeps.
    static let recipientsMax = 8

    let context: ServiceContext
    let contact: IncomingContact
    var raw: [UInt8]
    let queue: QueueFacts
    let alsoFor: [QueueFacts]
    let origin: String
    /// The key that identifies this mail, chat or call, such as its Message-ID. If a different
    /// message already uses that key, part of the content hash is appended to make it unique.
    var key: String
    /// True if the mail is read a second time, after a restore.
    var isReread = false
    /// False if the caller chose the queue.
    var isRoutedByAddress = true
    /// Another queue's case with the same email. If set, the email creates a case that links to it.
    var sibling: CaseRecord?
    /// A call or chat can arrive in several parts with the same ID. For a later part, this is the
    /// case that received the earlier part.
    private var begun: CaseID?
    /// The identities in the sender's profile, if the email joins another identity's case. They
    /// decide the sender's role, and must never reach an `Actor`.
    private var profileIdentities: [PrincipalID] = []

    init(
        context: ServiceContext,
        contact: IncomingContact,
        raw: [UInt8],
        queue: QueueFacts,
        alsoFor: [QueueFacts],
        origin: String
    ) {
        self.context = context
        self.contact = contact
        self.raw = raw
        self.queue = queue
        self.alsoFor = alsoFor
        self.origin = origin
        key = contact.externalKey
    }

    var channel: PrincipalID { contact.channelPrincipal }

    func scope(
        _ key: String,
        _ method: String = IntakeMethods.submit.path
    ) -> IdempotencyScope {
        // The request hash covers the idempotency key but not the message's content. `claim` has
        // already checked that the key is not reused for different content.
        IdempotencyScope(
            principal: channel,
            method: method,
            key: key,
            requestHash: SHA256Digest(hashing: Array(key.utf8))
        )
    }

    var home: GroupRoute<ShardMachine> { context.shard(of: scope(key)) }

    /// Processes the contact, or returns the earlier result if it is a duplicate.
    mutating func run() async throws -> SubmitResponse {
        if let response = try await createInOneCommand() { return response }
        let known = try await claim()
        let created = scope(key)
        let earlier = try await context.query(ReadKey(created), of: home)
        if case .remembered(.accepted(let receipt)) = earlier {
            let links = try await read(receipt.id)?.links ?? []
            let old = links.first { $0.kind == .followUpOf } ?? links.first
            if known == nil { try await settle(receipt.id, linkedTo: old) }
            let outcome: SubmitOutcome = old?.kind == .followUpOf ? .followUp : .created
            return try await respond(receipt.id, outcome, duplicate: true)
        }
        if let known, try await holdsContact(known) {
            return try await respond(known, .commented, duplicate: true)
        }
        if let begun, let record = try await read(begun) {
            let cases = try await withFollowUps(record)
            let (text, hasRedacted) = try await added(to: cases)
            var job = self
            // The raw record would bring the redacted lines back.
            if hasRedacted { job.raw = [] }
            return try await job.join(cases, saying: text)
        }
        if let sibling { return try await create(after: sibling, by: .correspondent) }
        guard let target = try await target() else {
            guard contact.report == nil else { return try await refuseReport() }
            return try await create()
        }
        if contact.channel == .email, contact.isOwnWord,
            !senderNames.contains(target.requester.principal)
        {
            profileIdentities = try await context.customer(of: senderActor.id).requesters
        }
        return try await join(try await withFollowUps(target), saying: contact.text)
    }

    /// Checks that the case really contains this mail. After a restore from a backup, the mail may
    /// be recorded as processed although its entry in the case was lost.
    private func holdsContact(_ id: CaseID) async throws -> Bool {
        guard context.system.machine.version.state.restoration != nil, contact.channel == .email,
            let shard = context.shard(of: id)
        else { return true }
        for method in [Self.joinMethod, Self.joinTargetMethod] {
            let earlier = try await context.query(ReadKey(scope(key, method)), of: shard)
            if case .remembered = earlier { return true }
        }
        return try await read(id)?.status == .deleted
    }

    /// The fast path for a message that is not a reply: creates its case with a single command.
    /// - Returns: nil if the slower multi-step path is needed, because the message may be a reply
    ///   or a duplicate.
    private func createInOneCommand() async throws -> SubmitResponse? {
        guard contact.references.isEmpty, contact.caseIDHint == nil, contact.report == nil,
            sibling == nil, contact.quotedCaseIDs.isEmpty
        else { return nil }
        // Check for a duplicate first. A duplicate must not count against the acknowledgement limit
        // or store its files again.
        if mayBeAcknowledged || !contact.files.isEmpty,
            try await context.query(ReadClaim(key: key, channel: channel), of: home) != nil
        {
            return nil
        }
        var command = await creation()
        command.claim = ContactClaim(
            key: ShardCommand.digest(ofName: key),
            contentHash: contact.contentHash
        )
        switch try await propose(command, as: { .claimAndCreate($0, scope(key)) }, to: home) {
        case .success(.created(let receipt)):
            return .with {
                $0.caseIDText = receipt.id.description
                $0.outcome = .created
                $0.externalKey = key
                $0.status = receipt.status
            }
        case .success(.alreadyClaimed), .failure(.keyReused): return nil
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    /// Stores the message's attachments in a shard, then proposes the command that refers to
    /// them.
    func propose<Answer>(
        _ command: CaseCommand,
        as request: (CaseCommand) -> ShardRequest<Answer>,
        to shard: GroupRoute<ShardMachine>
    ) async throws -> Result<Answer, CaseRefusal> {
        var command = command
        for file in contact.attachments.prefix(CaseLimits.attachmentsMax).map(Attachment.init) {
            guard let content = contact.files[file.sha256],
                !command.files.contains(where: { $0.sha256 == file.sha256 })
            else { continue }
            try await context.store(content, as: file, in: shard)
            command.files.append(file)
        }
        let result = try await context.propose(request(command), to: shard)
        // A file stored above is gone again. This happens if a case with an identical file was
        // erased in between, because identical files share one copy. Make the client submit the
        // message again.
        if case .failure(.invalid("files", _)) = result {
            throw WireError(ReplicaFailure.outcomeUnknown)
        }
        return result
    }

    // MARK: The claim

    /// Registers the incoming message's external ID (`key`), such as a mail's Message-ID, to detect
    /// duplicates.
    /// - Returns: the message's case, if the message was already processed.
    private mutating func claim() async throws -> CaseID? {
        let content = contact.contentHash
        for attempt in 0..<2 {
            let result = try await context.propose(
                .claim(key: key, channel: channel, contentHash: content),
                to: home
            )
            switch result {
            case .success(let claimed): return claimed.caseID
            case .failure(.keyReused) where attempt == 0:
                // A different message already has this ID, so retry with a content hash added to
                // the key. This happens when a mail program reuses a Message-ID, or when a call or
                // chat arrives in several parts.
                if contact.channel != .email { begun = try await caseOfFirstPart() }
                key = "\(contact.externalKey)#\(Hex.encode(content.bytes.prefix(8)))"
            case .failure(let refusal): throw WireError(refusal)
            }
        }
        throw WireError(CaseRefusal.keyReused)
    }

    private func caseOfFirstPart() async throws -> CaseID? {
        let created = scope(contact.externalKey)
        let claim = ReadClaim(key: created.key, channel: channel)
        if let id = try await context.query(claim, of: home) { return id }
        let result = try await context.query(ReadKey(created), of: home)
        guard case .remembered(.accepted(let receipt)) = result else { return nil }
        return receipt.id
    }

    /// Returns the lines of the incoming text that none of `cases` contains yet.
    private func added(to cases: [CaseRecord]) async throws -> (String, hasRedacted: Bool) {
        var known: [String: Int] = [:]
        for record in cases {
            guard let shard = context.shard(of: record.id) else { throw WireError.notFound }
            let query = ReadContactLines(id: record.id, key: contact.externalKey)
            for line in try await context.query(query, of: shard) { known[line, default: 0] += 1 }
        }
        // A transcript can repeat a line. If the line is stored once and now appears twice, the
        // second occurrence is new.
        let lines = contact.text.split(separator: "\n").map(String.init).filter { line in
            guard let count = known[line], count > 0 else { return true }
            known[line] = count - 1
            return false
        }
        // A transcript only grows, so its first unknown lines are the redacted ones.
        let redacted = known[""] ?? 0
        return (lines.dropFirst(redacted).joined(separator: "\n"), redacted > 0)
    }

    /// Completes the setup of a new case. `record` must run last: it marks the incoming message as
    /// handled, so a retry would skip any step after it.
    func settle(_ id: CaseID, linkedTo old: CaseLinkRecord?) async throws {
        if let old { try await linkBack(from: old, to: id) }
        try await recordThread(id)
        try await record(id)
    }

    private func record(_ id: CaseID) async throws {
        _ = try await context.propose(
            .recordClaim(key: key, channel: channel, caseID: id),
            to: home
        )
        // A call or chat can arrive in several parts, which look up their case by their shared ID
        // (`externalKey`). If the first part never reached a case, map that ID to this case.
        guard contact.channel != .email, begun == nil, key != contact.externalKey else { return }
        let first = contact.externalKey
        _ = try await context.propose(
            .recordClaim(key: first, channel: channel, caseID: id),
            to: context.shard(of: scope(first))
        )
    }

    /// Maps the thread's first Message-ID to this case, so that later replies in the thread reach
    /// the same case. This works even if the help desk joined the thread late and never received
    /// the first mail.
    private func recordThread(_ id: CaseID) async throws {
        // Another CaseCluster's IDs have our format too, and their thread is remembered.
        guard let root = contact.references.first,
            SentMail(messageID: root)?.isGenuine(secret: secret) != true
        else { return }
        let shard = context.shard(of: scope(root))
        let claim = ShardRequest.claim(key: root, channel: Self.threads, contentHash: .zero)
        guard case .success(let claimed) = try await context.propose(claim, to: shard),
            claimed.caseID == nil
        else { return }
        _ = try await context.propose(
            .recordClaim(key: root, channel: Self.threads, caseID: id),
            to: shard
        )
    }

    /// The namespace in which `recordThread` stores each mail thread's first Message-ID. The
    /// Message-IDs of received mails are stored under another principal, so the two cannot collide.
    private static let threads = PrincipalID(IdempotencyScope.channelPrefix + "threads")

    // MARK: Where it belongs

    /// Finds the case that the incoming message replies to. Tries the referenced Message-IDs first,
    /// newest first, and then a case ID that the message mentions. A match does not give the sender
    /// access to the case; see `SenderRole`.
    private func target() async throws -> CaseRecord? {
        for reference in contact.references.reversed() {
            let sent = SentMail(messageID: reference)
            if let sent, sent.isGenuine(secret: secret), let record = try await read(sent.caseID) {
                return record
            }
            let claim = ReadClaim(key: reference, channel: channel)
            let found = try await context.query(claim, of: context.shard(of: scope(reference)))
            if let found, let record = try await read(found) { return record }
        }
        for hint in hints {
            if let record = try await read(hint) { return record }
        }
        if let root = contact.references.first {
            let claim = ReadClaim(key: root, channel: Self.threads)
            let found = try await context.query(claim, of: context.shard(of: scope(root)))
            if let found { return try await read(found) }
        }
        guard let report = contact.report, let id = try await caseWritten(to: report.recipients)
        else { return nil }
        return try await read(id)
    }

    /// The cases that the message names by a tag, or by a Message-ID in our format. Without a valid
    /// signature either may be made up, or come from another CaseCluster.
    private var hints: [CaseID] {
        contact.references.reversed().compactMap { SentMail(messageID: $0)?.caseID }
            + [contact.caseIDHint].compactMap(\.self) + contact.quotedCaseIDs
    }

    /// Returns the mails that we sent on this case and that the incoming mail refers to. Only
    /// Message-IDs with a valid signature count, because only real recipients know them.
    func answered(on id: CaseID) -> [SentMail] {
        let secret = self.secret
        return contact.references.compactMap { SentMail(messageID: $0) }
            .filter { $0.caseID == id && $0.isGenuine(secret: secret) }
    }

    var secret: [UInt8] { context.system.machine.state.cluster?.secret ?? [] }

    func read(_ id: CaseID) async throws -> CaseRecord? {
        guard let shard = context.shard(of: id) else { return nil }
        return try await context.query(ReadRecord(id), of: shard)
    }

    /// Returns the case and its chain of follow-ups and merge targets. A reply belongs to the last
    /// case in the chain. A delivery report stays with the case that sent the mail.
    private func withFollowUps(_ first: CaseRecord) async throws -> [CaseRecord] {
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
    /// can have separate follow-ups for different senders. Automatic mail goes to the customer's
    /// follow-up.
    private func followUp(of record: CaseRecord) async throws -> CaseRecord? {
        var names = senderNames
        var links = record.links.filter { $0.kind != .followUpOf }
        let senderRole = senderRole(on: record, saying: contact.text)
        if record.status != .closed, record.status != .archived {
            // If a sender's earlier message was split off into a separate case, their new mail goes
            // there too. The exception is a direct reply to a mail that we sent from this case.
            let answersHere =
                contact.references.last.flatMap { SentMail(messageID: $0) }?.caseID == record.id
            guard senderRole == .stranger || senderRole == .correspondent && !answersHere else {
                return nil
            }
            links.removeAll { $0.entry == 0 }
        }
        switch senderRole {
        case .customer, .otherAddress, .nobody:
            names.append(record.requester.principal)
            links.removeAll { $0.kind == .relatedTo }
        case .correspondent, .stranger: break
        }
        for link in links.suffix(Self.followUpsMax).reversed() {
            guard let next = try await read(link.other), next.status != .deleted else { continue }
            if names.contains(next.requester.principal) { return next }
        }
        return nil
    }

    /// The maximum length of a follow-up chain to traverse. Beyond it, a new case is created.
    private static let followUpsMax = 32

    // MARK: Joining a case

    /// The method name in the idempotency scope for adding a message to an existing case. It must
    /// differ from the name for creating a case, which is the fallback if adding is refused.
    /// Otherwise the fallback could look like a retry and get the same refusal.
    private static let joinMethod = "/\(IntakeService.name)/Join"
    /// The same for the target of a merge, whose shard may hold the merged case's refusal.
    private static let joinTargetMethod = "/\(IntakeService.name)/JoinTarget"

    private func join(
        _ cases: [CaseRecord],
        saying text: String
    ) async throws -> SubmitResponse {
        let isAcrossMerge = cases.dropLast().contains { $0.mergedInto != nil }
        let joined = scope(key, isAcrossMerge ? Self.joinTargetMethod : Self.joinMethod)
        // Check whether an interrupted attempt already added this message. Look at all the cases,
        // because the one that got it may have closed since.
        for record in cases {
            guard let shard = context.shard(of: record.id) else { throw WireError.notFound }
            for attempt in isAcrossMerge ? [scope(key, Self.joinMethod), joined] : [joined] {
                let earlier = try await context.query(ReadKey(attempt), of: shard)
                guard case .remembered(.accepted(let receipt)) = earlier else { continue }
                try await reportFailure(on: receipt.id)
                try await self.record(receipt.id)
                let isCustomers = self.senderRole(on: record, saying: text) == .customer
                let outcome: SubmitOutcome = isCustomers ? .commented : .attached
                return try await respond(receipt.id, outcome, duplicate: true)
            }
        }
        guard let record = cases.last, let shard = context.shard(of: record.id) else {
            throw WireError.notFound
        }
        let senderRole = self.senderRole(in: cases, saying: text)
        switch (record.status, senderRole) {
        // Discard automatic mail about a deleted case, such as a bounce, because it may quote
        // content that was erased.
        case (.deleted, .nobody):
            try await self.record(record.id)
            return try await respond(record.id, .attached, duplicate: false)
        case (.deleted, _) where isReread && record.isErased:
            // Reject the mail instead of creating a new case from it, because it could contain text
            // that was erased.
            throw WireError.invalid(
                "mail",
                "was read again after a restore, and answers an erased case"
            )
        case (.closed, .nobody), (.archived, .nobody): break
        case (.deleted, _), (.closed, _), (.archived, _), (.resolved, .stranger):
            return try await create(after: record, by: senderRole)
        default: break
        }
        let (actor, action, outcome) = command(
            on: record,
            through: isAcrossMerge ? cases : [],
            by: senderRole,
            saying: text
        )
        let result = try await propose(
            context.command(actor, target: record.id, action: action),
            as: { .onCase($0, joined) },
            to: shard
        )
        switch result {
        case .success(let receipt):
            try await reportFailure(on: receipt.id)
            try await self.record(receipt.id)
            return try await respond(receipt.id, outcome, duplicate: false)
        case .failure(.wrongStatus), .failure(.notFound):
            if !isAcrossMerge, let merged = try await read(record.id), merged.mergedInto != nil {
                let onward = try await withFollowUps(merged)
                if onward.count > 1 {
                    return try await join(cases.dropLast() + onward, saying: text)
                }
            }
            // The case ended after we read it, so create a new case for the message.
            return try await create(after: record, by: senderRole)
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    /// Returns the link to `record` for a new case that was created by a reply after `record`
    /// ended. Nil if `record` is deleted or the sender is a stranger to it.
    static func link(to record: CaseRecord, by senderRole: SenderRole) -> CaseLinkRecord? {
        switch senderRole {
        case _ where record.status == .deleted: nil
        case .customer, .otherAddress, .nobody: CaseLinkRecord(kind: .followUpOf, other: record.id)
        // A third party wrote the message and is the new case's customer. Use a link that only
        // staff can see, so that neither customer learns of the other's case.
        case .correspondent: CaseLinkRecord(kind: .relatedTo, other: record.id)
        case .stranger: nil
        }
    }

    /// Returns the sender's role in the last case of a chain. A sender who belongs to a merged case
    /// moves its target too, but counts as the target's customer only if they are.
    private func senderRole(in cases: [CaseRecord], saying text: String) -> SenderRole {
        guard let last = cases.last else { return .stranger }
        guard let source = cases.dropLast().first(where: { $0.mergedInto != nil }) else {
            return senderRole(on: last, saying: text)
        }
        let own = senderRole(on: last, saying: text, continues: false)
        let former = senderRole(on: source, saying: text)
        if own == .customer || own == .nobody || former == .stranger { return own }
        if source.requester == last.requester { return former }
        return own == .stranger ? .correspondent : own
    }

    private func senderRole(
        on record: CaseRecord,
        saying text: String,
        continues: Bool = true
    ) -> SenderRole {
        SenderRole(
            of: contact,
            saying: text,
            on: record,
            names: senderNames,
            sharesProfile: profileIdentities.contains(record.requester.principal),
            answersOurs: !answered(on: record.id).isEmpty,
            isOurs: context.system.machine.state.isOwn(address: contact.writtenFrom),
            isContinued: continues && begun != nil
        )
    }

    /// `chain` has the cases on the way to `record` if one of them is merged, and is otherwise empty.
    private func command(
        on record: CaseRecord,
        through chain: [CaseRecord],
        by senderRole: SenderRole,
        saying text: String
    ) -> (actor: Actor, action: CaseAction, outcome: SubmitOutcome) {
        var message = CaseMessage(
            text: text,
            interaction: contact.interaction(raw: raw, beside: text)
        )
        // A new Cc recipient gets the earlier messages. A case's number and a From that anybody can
        // forge must not be enough to become one.
        if contact.origin?.proof != .proved, hints.contains(record.id) || !chain.isEmpty,
            answered(on: record.id).isEmpty
        {
            let known = record.copies.map { $0.lowercased() }
            message.interaction?.info.removeAll {
                $0.name == Interaction.copy && !known.contains($0.value.lowercased())
            }
        }
        if senderRole == .customer {
            var sender = senderActor
            if begun != nil { sender.id = record.requester.principal }
            if record.visitor != nil { sender.aliases = [record.requester.principal] }
            return (sender, .comment(message), .commented)
        }
        message.from = contact.writtenFrom
        let isNote = senderRole == .nobody
        if !isNote || contact.report != nil {
            let answers = NamedValue(
                Interaction.answersOurs,
                (chain + [record]).contains { !answered(on: $0.id).isEmpty } ? "yes" : "no"
            )
            message.interaction?.info.append(answers)
        }
        guard !isNote else { return (intakeActor, .automaticReply(message), .attached) }
        var actor = intakeActor
        if senderRole != .stranger { actor.onlyCase = record.id }
        return (actor, .comment(message), .attached)
    }

    var intakeActor: Actor { Actor(id: channel, role: .intake, origin: origin) }

    private var senderNames: [PrincipalID] {
        let sender = senderActor
        return [sender.id] + sender.aliases
    }

    /// The sender as an actor, resolved through the directory.
    var senderActor: Actor {
        let state = context.system.machine.state
        let id = senderPrincipal(state)
        var actor = state.actor(id) ?? Actor(id: id, role: .requester)
        // A staff member who contacts the help desk by mail, chat or phone is treated as a
        // customer, without an agent's rights.
        if actor.role != .requester { actor = Actor(id: id, role: .requester) }
        actor.origin = origin
        return actor
    }

    /// Returns the name in a caller's profile. Empty if there is none, or the contact is no call.
    func profileName() async -> String {
        guard contact.channel == .call, contact.sender.address.kind == .phone else { return "" }
        do {
            return try await context.profiles(of: [senderActor.id]).first?.details.name ?? ""
        } catch {
            return ""  // A shard can't be read. A missing name must not hold up the call.
        }
    }

    private func senderPrincipal(_ state: SystemState) -> PrincipalID {
        let address = contact.sender.address
        guard !contact.isForged else { return .unverified(address.value) }
        let found: PrincipalID? =
            switch (address.kind, contact.channel) {
            case (.email, .email): state.requester(forAddress: address.value)
            case (.email, _) where contact.sender.isVerified:
                state.requester(forAddress: address.value)
            case (.phone, .call): state.requester(forPhone: address.value)
            case (.phone, _) where contact.sender.isVerified:
                state.requester(forPhone: address.value)
            default: state.requester(forVisitor: contact.externalKey)
            }
        // A malformed address becomes an unverified principal, which no caller can authenticate as.
        return found ?? .unverified(address.value)
    }

    // MARK: The answer

    func respond(
        _ id: CaseID,
        _ outcome: SubmitOutcome,
        duplicate: Bool
    ) async throws -> SubmitResponse {
        let record = try await read(id)
        return SubmitResponse.with {
            $0.caseIDText = id.description
            $0.outcome = outcome
            $0.duplicate = duplicate
            $0.externalKey = key
            $0.status = record?.status
        }
    }
}

extension IntakeJob {
    /// Marks the agent who handles this call or chat as present. If the submitted call or chat
    /// names no agent, marks the case's owner.
    func noteTalk(on caseID: String) async {
        // Ignore old calls and chats, such as imported ones. They do not show that the agent is
        // present now.
        let time = PresenceLog.contactTime
        guard let sentAt = contact.sentAt, sentAt + time > context.clock.now() else { return }
        var agent = contact.details.first { $0.name == "agent" }.map { PrincipalID($0.value) }
        if agent == nil {
            do {
                agent = try await read(CaseID(field: "case_id", caseID))?.owner
            } catch {
                // The case could not be read, so skip this presence update. The next record of a
                // phone call or chat will make up for it.
                return
            }
        }
        let facts = agent.flatMap { context.system.machine.state.agentFacts($0) }
        guard let facts, facts.role != .aiAgent else { return }
        let hasEnded = contact.details.contains {
            ["endedAt", "durationSeconds"].contains($0.name)
        }
        context.presence.talked(facts.id, in: contact.externalKey, hasEnded: hasEnded)
    }
}
