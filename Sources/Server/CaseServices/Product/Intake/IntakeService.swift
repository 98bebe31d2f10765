import BinaryCoding
import CaseAPI
import CaseDirectory
import CaseModel
import Foundation
import Mail
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements `casecluster.v1.Intake`. A contact (mail, chat or call) is processed in three steps.
/// First, its unique key, such as the Message-ID, is stored in a record called a claim. Second, a
/// case is created or added to. Third, the case ID is stored in the claim.
///
/// Each step is idempotent, so a retry resumes where the last attempt stopped. If the claim already
/// holds a case ID, the retry returns that case. Otherwise it repeats the second step and gets the
/// same result as before. A node processes contacts with the same key one at a time.
struct IntakeService: Sendable {
    static let name = "casecluster.v1.Intake"

    let context: ServiceContext
    let gate = KeyedLock()
    let callEvents = RunningJobs()
    let parsers = ParserThreads()

    func register(in router: inout RPCRouter) {
        context.serve(&router, IntakeMethods.submit, submit)
        router.unary(IntakeMethods.listRejected, calling: refused)
    }

    @Sendable
    private func refused(
        _ request: ListRejectedRequest,
        _ reply: MessageReply<ListRejectedResponse>
    ) {
        context.answering(reply) { actor throws(WireError) in
            guard actor.role == .supervisor || context.isAdmin(actor) else {
                throw .forbidden(actor.role, needs: "a supervisor or an admin")
            }
            // The position is a time, and how many emails of that time have been listed.
            let paging = try Paging("rejected", size: request.pageSize, token: request.pageToken)
            let position = try paging.numbers(2) ?? [UInt64(Int64.max), 0]
            guard position[1] <= Int32.max else { throw Paging.badToken }
            let end = Int(position[1]) + paging.size
            let through = Timestamp(rawValue: Int64(position[0]))
            let query = ListRejectedEmails(limit: end + 1, through: through)
            context.queryAll(query, for: reply.context) { result in
                reply.answer(result) { shards in
                    let mails = shards.flatMap(\.emails).sorted { $0.createdAtMs > $1.createdAtMs }
                    var response = ListRejectedResponse()
                    response.emails = Array(mails.prefix(end).dropFirst(end - paging.size))
                    if mails.count > end {
                        let last = mails[end - 1].createdAtMs
                        let listed = mails.prefix(end).count { $0.createdAtMs == last }
                        response.nextPageToken = paging.token(
                            afterNumbers: UInt64(clamping: last),
                            UInt64(listed)
                        )
                    }
                    return response
                }
            }
        }
    }

    @Sendable private func submit(
        _ request: SubmitRequest,
        _ actor: Actor
    ) async throws -> SubmitResponse {
        guard [.intake, .supervisor].contains(actor.role) || context.isAdmin(actor) else {
            throw WireError.forbidden(actor.role, needs: "intake, a supervisor or an admin")
        }
        guard let (way, data) = request.contact?.parts else {
            throw WireError.invalid("contact", "is required: mail, chat or call")
        }
        if way == .call, let (call, raw) = try await parseEvent(data, voicemail: request.voicemail)
        {
            return try await take(call, raw: raw, queue: request.queue, from: actor)
        }
        guard request.voicemail.isEmpty else {
            throw WireError.invalid("voicemail", "needs a call record whose event is voicemail")
        }
        guard way != .email || !Mbox.hasSeveralEmails(data) else {
            throw WireError.invalid("email", Mbox.advice)
        }
        let (contact, kept) = try await parse(data, as: way)
        if way == .call {
            var call = contact
            if let number = contact.caseNumberHint {
                // The caller acts for the phone system, whatever cases they may read themselves.
                let reader = Actor(id: actor.id, role: .intake)
                call.caseIDHint = try await context.record(numbered: number, for: reader)?.id
            }
            return try await take(record: call, raw: kept, queue: request.queue, from: actor)
        }
        return try await take(
            contact,
            raw: kept,
            queue: request.queue,
            via: "\(actor.id) \(actor.origin)"
        )
    }

    /// Routes a parsed contact to a new or existing case. If `queue` is empty, the recipient
    /// addresses determine the queue.
    func take(
        _ contact: IncomingContact,
        raw: [UInt8],
        queue: String = "",
        via origin: String,
        isReread: Bool = false
    ) async throws -> SubmitResponse {
        var contact = contact
        let state = context.system.machine.state
        contact.relate(to: state)
        // This email is being read again after a restore from a backup. It was acknowledged before
        // the restore, so do not acknowledge it twice.
        if isReread { contact.allowsAutomaticAnswer = false }
        // The attachments were stripped from the raw email but are stored as separate files. Remove
        // the note that says they were left out.
        if !contact.files.isEmpty { contact.details.removeAll { $0.name == "left-out" } }
        // A case keeps only the first recipients, and ours must be among them.
        if contact.recipients.count > IntakeJob.recipientsMax {
            let own = contact.recipients.filter { state.isOwn(address: $0.value) }
            contact.recipients = own + contact.recipients.filter { !own.contains($0) }
        }
        let isRoutedByAddress = queue.isEmpty
        let (queue, alsoFor) = try queues(queue, contact)
        var job = IntakeJob(
            context: context,
            contact: contact,
            raw: raw,
            queue: queue,
            alsoFor: alsoFor,
            origin: "\(contact.channel.rawValue) via \(origin)"
        )
        job.isReread = isReread
        job.isRoutedByAddress = isRoutedByAddress
        await gate.enter(contact.externalKey)
        defer { gate.leave(contact.externalKey) }
        if let restoration = state.restoration, contact.channel == .email,
            isReread || state.isClosed || state.recentOpening(at: context.clock.now()) != nil
        {
            return try await job.runAfterRestore(restoration)
        }
        let response = try await job.runForAllQueues()
        if contact.channel != .email { await job.noteTalk(on: response.idText) }
        return response
    }

    /// Takes an event of a phone call to its case.
    private func take(
        _ call: ReportedCall,
        raw: [UInt8],
        queue: String,
        from actor: Actor
    ) async throws -> SubmitResponse {
        let event = try job(for: call, raw: raw, queue: queue, from: actor)
        return try await callEvents.run(event.scope.key) { [gate] in
            await gate.enter(event.job.key)
            defer { gate.leave(event.job.key) }
            return try await event.run()
        }
    }

    /// Takes the record of a whole call to its case, which then follows it as it follows an event.
    private func take(
        record contact: IncomingContact,
        raw: [UInt8],
        queue: String,
        from actor: Actor
    ) async throws -> SubmitResponse {
        var contact = contact
        let call = try job(for: ReportedCall(record: contact), raw: [], queue: queue, from: actor)
        let isContinued = try await call.claimedCase() != nil
        if !isContinued, contact.caseIDHint == nil {
            contact.caseIDHint = try await call.joinedCase(among: try await call.customersCases())
        }
        let response = try await take(
            contact,
            raw: raw,
            queue: call.queue == call.job.queue ? queue : call.queue.id.rawValue,
            via: "\(actor.id) \(actor.origin)"
        )
        return try await call.follow(response, isContinued: isContinued)
    }

    private func job(
        for call: ReportedCall,
        raw: [UInt8],
        queue: String,
        from actor: Actor
    ) throws -> CallJob {
        var job = IntakeJob(
            context: context,
            contact: call.contact,
            raw: raw,
            queue: try queues(queue, call.contact).first,
            alsoFor: [],
            origin: "call via \(actor.id) \(actor.origin)"
        )
        job.isRoutedByAddress = queue.isEmpty
        return CallJob(call: call, job: job, at: call.contact.sentAt ?? context.clock.now())
    }

    /// Returns nil if the call record describes a whole call, not one event.
    private func parseEvent(
        _ bytes: [UInt8],
        voicemail: [UInt8]
    ) async throws -> (call: ReportedCall, kept: [UInt8])? {
        let state = context.system.machine.state
        let (code, masks) = (state.settings.countryCode, state.settings.masksCardNumbers)
        return try await parsing(bytes: bytes.count + voicemail.count) {
            let bytes = masks ? RecordCardMasker.masked(bytes) : bytes
            return try CallEventParser.parse(bytes, voicemail: voicemail, countryCode: code)
                .map { ($0, bytes) }
        }
    }

    /// The `gate` key that is locked while a large email is parsed. The space makes it differ from
    /// all message IDs, which are locked in the same `gate`.
    private static let largeOnes = "large emails"
    /// The maximum number of large emails waiting to be parsed. They are parsed one at a time,
    /// because parsing needs ten times an email's size in memory.
    private static let largeOnesWaitingMax = 3

    /// Returns the parsed contact and the raw bytes to store with its case.
    func parse(
        _ given: some Collection<UInt8> & Sendable,
        as way: IncomingContact.Way
    ) async throws -> (contact: IncomingContact, kept: [UInt8]) {

        guard given.count > CaseLimits.rawBytesMax else {
            return try await parseOnThread(Array(given), as: way)
        }
        let waiting = Self.largeOnesWaitingMax
        guard await gate.enter(Self.largeOnes, waitingMax: waiting) else {
            throw WireError(ReplicaFailure.overloaded(inFlight: waiting, limit: waiting))
        }
        defer { gate.leave(Self.largeOnes) }
        releaseFreeMemory()
        return try await parseOnThread(Array(given), as: way)
    }

    /// Parses on the threads for parsing, so that slow input holds up no read.
    private func parseOnThread(
        _ bytes: [UInt8],
        as way: IncomingContact.Way
    ) async throws -> (contact: IncomingContact, kept: [UInt8]) {
        let state = context.system.machine.state
        let code = state.settings.countryCode
        var centre = MailSetup(
            servers: state.settings.trustedEmailServers,
            domains: state.mailDomains,
            forms: state.settings.emailForms
        )
        centre.masksCardNumbers = state.settings.masksCardNumbers
        return try await parsing(bytes: bytes.count) { [centre] in
            let bytes =
                way != .email && centre.masksCardNumbers ? RecordCardMasker.masked(bytes) : bytes
            switch way {
            case .email:
                return try MailParser.parse(
                    bytes,
                    centre: centre,
                    keptBytesMax: CaseLimits.rawBytesMax
                )
            case .chat:
                return (try ChatParser.parse(bytes, countryCode: code), bytes)
            case .call:
                return (try CallParser.parse(bytes, countryCode: code), bytes)
            }
        }
    }

    /// Runs a parser on the threads for parsing, and turns its errors into the client's.
    func parsing<Parsed: Sendable>(
        bytes: Int,
        _ parse: @escaping @Sendable () throws -> Parsed
    ) async throws -> Parsed {
        do {
            return try await parsers.run(bytes: bytes, parse)
        } catch let full as ParserThreads.Full {
            throw WireError(ReplicaFailure.overloaded(inFlight: full.waiting, limit: full.waiting))
        } catch let error as IntakeError {
            throw WireError(
                code: WireError.Code.invalidArgument,
                message: "\(error)",
                detail: .with {
                    $0.kind = "intake-\(error.code)"
                    $0.field = "contact"
                }
            )
        }
    }

    /// Returns the queue for an incoming email, chat or call. `alsoFor` holds the queues of other
    /// teams that it was also addressed to.
    private func queues(
        _ name: String,
        _ contact: IncomingContact
    ) throws(WireError) -> (first: QueueRef, alsoFor: [QueueRef]) {
        let state = context.system.machine.state
        if !name.isEmpty {
            guard let facts = state.queueRef(QueueID(name)) else {
                throw WireError.invalid("queue", "there is no queue of this name")
            }
            return (facts, [])
        }
        let recipients = contact.recipients.map(\.value)
        let channel = contact.modelChannel
        guard let first = state.queueRef(forRecipients: recipients, channel: channel) else {
            throw .notFounded
        }
        let others = state.allQueueRefs(forRecipients: recipients, channel: channel)
            .filter { $0.team != first.team }
        return (first, Array(others.prefix(CaseLimits.alsoForMax)))
    }
}

extension SubmitRequest.Contact {
    fileprivate var parts: (IncomingContact.Way, [UInt8]) {
        switch self {
        case .email(let data): (.email, data)
        case .chat(let data): (.chat, data)
        case .call(let data): (.call, data)
        }
    }
}

extension IncomingContact {
    /// The channel as a `CaseModel` value.
    var modelChannel: CaseChannel {
        switch channel {
        case .email: .email
        case .chat: .chat
        case .call: .phone
        }
    }

    /// The namespace for the message's deduplication key. It depends only on the channel, so a
    /// duplicate is detected even if another client submits it.
    var channelUser: UserID {
        UserID(IdempotencyScope.channelPrefix + channel.rawValue)
    }

    /// The content hash that detects duplicate deliveries. It does not cover the raw bytes, because
    /// each mail server adds its own headers. The Message-ID alone is not enough, because buggy
    /// programs reuse IDs.
    var contentHash: SHA256Digest {
        var writer = ByteWriter(reserving: fullText.utf8.count + 512)
        writer.write(writtenFrom)
        writer.write(title)
        writer.write(fullText)
        writer.write(sentAt?.rawValue ?? 0)
        writer.write(array: attachments) { $0.write(raw: $1.digest.bytes) }
        // A copy that claims to be automatic is put aside, so it must not stand in for the original.
        if automatic != .none { writer.write(isAutomaticResponse ? "response" : "automatic") }
        // For a call, also hash details such as the recording and the duration. Otherwise an update
        // of only those details would count as a duplicate.
        if channel == .call { writer.write(array: details) { $0.write($1.name + "=" + $1.value) } }
        // The end of a chat is news even without a new line, because the chat stops ringing.
        if channel == .chat, details.contains(where: { $0.name == "endedAt" }) {
            writer.write("end")
        }
        return SHA256Digest(hashing: writer.bytes)
    }

    /// Builds the metadata that a case stores with `text`. If `text` is a shortened message, the
    /// `folded` value records how many lines were omitted.
    func interaction(raw: [UInt8], beside text: String) -> Interaction {
        var info = [NamedValue("from", sender.address.value)]
        if sender.displayName != sender.address.value {
            info.append(NamedValue("from-name", sender.displayName))
        }
        if let origin {
            if writtenFrom != sender.address.value {
                info.append(NamedValue("through", writtenFrom))
            }
            if !origin.answersTo.isEmpty { info.append(NamedValue("reply-to", origin.answersTo)) }
            if isForged {
                info.append(NamedValue(Interaction.sender, Interaction.forged))
            } else if origin.proof != .proved, origin.isOwnAddress {
                info.append(NamedValue(Interaction.sender, Interaction.ownAddress))
            } else if origin.proof != .proved || !isOwnWord {
                info.append(NamedValue(Interaction.sender, Interaction.notProved))
            }
        }
        if let forwarded = origin?.forwarded {
            info += [
                NamedValue(Interaction.forwardedFrom, forwarded.address),
                NamedValue(Interaction.forwardedName, forwarded.name),
                NamedValue(Interaction.forwardedSubject, forwarded.subject),
            ]
        }
        info += recipients.prefix(IntakeJob.recipientsMax).map { NamedValue("to", $0.value) }
        info += copies.prefix(CaseLimits.copiesMax).map { NamedValue(Interaction.copy, $0) }
        info += details.map { NamedValue($0.name, $0.value) }
        if automatic != .none { info.append(NamedValue("automatic", automatic.rawValue)) }
        if automatic == .none, !allowsAutomaticAnswer {
            info.append(NamedValue("automatic-answer", "no"))
        }
        let lineCounts = [fullText, text].map { $0.utf8.count { $0 == UInt8(ascii: "\n") } }
        let isFolded = channel == .email && lineCounts[0] > lineCounts[1]
        if isFolded {
            info.append(NamedValue("folded", String(lineCounts[0] - lineCounts[1])))
        }
        if let language { info.append(NamedValue("language", language)) }
        return Interaction(
            channel: modelChannel,
            externalKey: externalKey,
            sentAt: sentAt ?? .zero,
            info: info,
            attachments: attachments.prefix(CaseLimits.attachmentsMax).map(Attachment.init),
            raw: raw,
            html: html,
            fullText: channel == .email && isFolded ? fullText : "",
            arrivedAt: arrivedAt ?? .zero
        )
    }
}

extension Attachment {
    init(_ file: MailAttachment) {
        self.init(
            fileName: file.fileName,
            contentType: file.mediaType,
            size: UInt64(file.byteCount),
            sha256: file.digest
        )
    }
}
