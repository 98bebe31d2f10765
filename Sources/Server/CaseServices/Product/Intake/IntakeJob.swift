import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime

/// Routes one incoming email, chat or call (a "contact") to a new or existing case.
struct IntakeJob: Sendable {
    /// The number of an email's recipients that a case keeps.
    static let recipientsMax = 8

    let context: ServiceContext
    let contact: IncomingContact
    var raw: [UInt8]
    let queue: QueueRef
    let alsoFor: [QueueRef]
    let origin: String
    /// The key that identifies this email, chat or call, such as its Message-ID. If a different
    /// message already uses that key, part of the content hash is appended to make it unique.
    var key: String
    /// True if the email is read a second time, after a restore.
    var isReread = false
    /// True if the email reaches its case by the ID that the case had before a restore.
    var isByFormerID = false
    /// True if an unproved email names a forward's Message-ID, which only a third party has.
    var answersForward = false
    /// True if an import has already brought this email.
    var isImported = false
    /// False if the caller chose the queue.
    var isRoutedByAddress = true
    /// Another queue's case with the same email. If set, the email creates a case that links to it.
    var sibling: CaseRecord?
    /// A call or chat can arrive in several parts with the same ID. For a later part, this is the
    /// case that received the earlier part.
    var begun: CaseID?
    /// The customer of the case whose email this one answers, if it shows that its sender got that.
    var addressee: UserID?

    init(
        context: ServiceContext,
        contact: IncomingContact,
        raw: [UInt8],
        queue: QueueRef,
        alsoFor: [QueueRef],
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

    var channel: UserID { contact.channelUser }

    func scope(
        _ key: String,
        _ method: String = IntakeMethods.submit.path
    ) -> IdempotencyScope {
        // The request hash covers the idempotency key but not the message's content. `claim` has
        // already checked that the key is not reused for different content.
        IdempotencyScope(
            user: channel,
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
        if isImported, let known { return try await respond(known, .replied, duplicate: true) }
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
            return try await respond(known, .replied, duplicate: true)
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
        answersForward = try await namesForward(of: target)
        if try await answersEmail(of: target) { addressee = target.requester.identity }
        return try await join(try await withFollowUps(target), saying: contact.text)
    }

    /// Checks that the case really contains this email. After a restore from a backup, the email may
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
        var command = try await creation()
        command.claim = ContactClaim(
            key: ShardCommand.digest(ofName: key),
            contentHash: contact.contentHash
        )
        switch try await propose(command, as: { .claimAndCreate($0, scope(key)) }, to: home) {
        case .success(.created(let receipt)):
            return .with {
                $0.idText = receipt.id.description
                $0.number = receipt.number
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
                !command.attachments.contains(where: { $0.sha256 == file.sha256 })
            else { continue }
            try await context.store(content, as: file, in: shard)
            command.attachments.append(file)
        }
        let result = try await context.propose(request(command), to: shard)
        // A file stored above is gone again. This happens if a case with an identical file was
        // erased in between, because identical files share one copy. Make the client submit the
        // message again.
        if case .failure(.invalid("attachments", _)) = result {
            throw WireError(ReplicaFailure.outcomeUnknown)
        }
        return result
    }

    func respond(
        _ id: CaseID,
        _ outcome: SubmitOutcome,
        duplicate: Bool
    ) async throws -> SubmitResponse {
        let record = try await read(id)
        return SubmitResponse.with {
            $0.idText = id.description
            $0.number = record?.number ?? .zero
            $0.outcome = outcome
            $0.duplicate = duplicate
            $0.externalKey = key
            $0.status = record?.status
        }
    }
}
