import CaseAPI
import CaseDirectory
import CaseModel
import CommonMark
import Mail
import Primitives

/// Handles email that reaches the help desk more than once, or that the help desk sent itself.
extension IntakeJob {
    /// The length of the text by which our email is recognised if a list has replaced its sender.
    private static let echoLettersMax = 200

    /// Processes the contact, and gives a case to a queue that only this copy of an email names.
    mutating func runForAllQueues() async throws -> SubmitResponse {
        if contact.channel == .email,
            NotificationEmail.isAnswered(by: contact, context.system.machine.state)
        {
            // The list of refused emails must name no person.
            return try await refuse(
                RejectedEmailRecord(from: "", reason: "answers a notification to staff")
            )
        }
        guard contact.channel == .email, contact.report == nil else { return try await run() }
        if let response = try await ignoreOwnMail() { return response }
        let response = try await run()
        guard response.duplicate, response.outcome == .created, isRoutedByAddress,
            let first = try await read(CaseID(field: "case_id", response.idText)),
            first.status != .deleted
        else { return response }
        // A blind copy names its queue only in the copy that is delivered there.
        let state = context.system.machine.state
        let known = first.channelInfo.filter { $0.name == "to" }.map(\.value)
        let reached = state.allQueueRefs(forRecipients: known, channel: .email).map(\.id)
        let named = state.allQueueRefs(
            forRecipients: contact.recipients.prefix(Self.recipientsMax).map(\.value),
            channel: .email
        )
        guard let missed = named.first(where: { !reached.contains($0.id) }) else { return response }
        var copy = contact
        copy.allowsAutomaticAnswer = false  // The first case has acknowledged the email.
        var job = IntakeJob(
            context: context,
            contact: copy,
            raw: raw,
            queue: missed,
            alsoFor: [],
            origin: origin
        )
        let name = SHA256Digest(hashing: Array("\(key) \(missed.id)".utf8))
        job.key = "\(contact.externalKey)#\(Hex.encode(name.bytes.prefix(8)))"
        job.sibling = first
        return try await job.run()
    }

    /// Answers as for a duplicate if we sent the email, and a forwarding rule or a list has brought
    /// it back. Returns nil for any other email.
    private func ignoreOwnMail() async throws -> SubmitResponse? {
        let (state, secret) = (context.system.machine.state, self.secret)
        let ids = [contact.externalKey, OutgoingMail.originalID(of: raw) ?? ""]
        guard
            let sent = ids.compactMap({ OutboundMessageID(messageID: $0) })
                .first(where: { $0.isGenuine(secret: secret) }),
            let shard = context.shard(of: sent.caseID)
        else { return nil }
        let outbound = try await context.query(
            ReadOutboundMessage(id: sent.caseID, entry: sent.entry, copy: sent.copy),
            of: shard
        )
        // A faulty mail program may reuse our Message-ID for its user's reply, which must be read.
        guard state.isOwn(address: contact.writtenFrom) || outbound.map(isRepeated) == true else {
            return nil
        }
        return try await respond(sent.caseID, .attached, duplicate: true)
    }

    private func isRepeated(_ outbound: OutboundMessage) -> Bool {
        func start(_ text: String) -> [UInt8] {
            Array(text.utf8.lazy.filter { $0 > 32 }.prefix(Self.echoLettersMax))
        }
        // An echo has our tag unquoted, and a reply has it quoted or not at all.
        let own = start(Markdown(message: outbound.text).plainText())
        return !own.isEmpty && start(contact.fullText).starts(with: own)
            && contact.fullText.contains("\n[Case \(outbound.record.id)]")
    }
}
