import CaseAPI
import CaseDirectory
import CaseModel
import Mail
import Primitives

/// Matches delivery reports, such as bounces, to the case whose outgoing email they are about.
extension IntakeJob {
    /// If a bounce identifies only the recipient, it is matched to the last email sent to that
    /// recipient within this time. Mail servers stop retrying after four or five days.
    static let addressTime = TimeSpan.days(5)
    /// The maximum length of the reason recorded with a failure. The full report is stored as a
    /// note.
    static let reasonCharactersMax = 300

    /// Records a bounce on the case, as if the relay had rejected the email. Reports can be forged,
    /// so the report must quote the unguessable part of our Message-ID.
    func reportFailure(on id: CaseID) async throws {
        guard let report = contact.report, report.outcome == .failed,
            let shard = context.shard(of: id), let sent = try await mail(of: report, on: id),
            let outbound = try await context.query(
                ReadOutboundMessage(id: id, entry: sent.entry, copy: sent.copy),
                of: shard
            ),
            // Ignore a report that comes from the recipient's own address. That mailbox evidently
            // exists, so the report is probably an out-of-office reply.
            contact.writtenFrom != outbound.recipient.lowercased(),
            // After a restore, the same entry number may belong to a different message.
            OutboundMessageID(messageID: outbound.mail.externalKey)?.incarnation == sent.incarnation
        else { return }
        // An integration's reply is no answer that the customer waits for.
        let isOwed =
            outbound.isAnswer
            && context.system.machine.state.user(outbound.by)?.role != .integration
        let failure = DeliveryReport(
            entry: sent.entry,
            recipient: outbound.recipient,
            failure: "it came back: \(report.reason.prefix(Self.reasonCharactersMax))",
            isAwaited: false,
            isAnswer: isOwed && sent.copy == 0 && outbound.forwarded == nil
        )
        var actor = intakeActor
        actor.onlyCase = id
        let command = context.command(actor, target: id, action: .deliveryFailed(failure))
        let bounced = scope(key, "/\(IntakeService.name)/Bounce")
        _ = try await context.propose(.onCase(command, bounced), to: shard)
    }

    /// Returns the sent email that a delivery report refers to. Falls back to the case's latest
    /// outgoing email if the report names only the thread, because some relays drop the email's
    /// Message-ID.
    private func mail(of report: MailReport, on id: CaseID) async throws -> OutboundMessageID? {
        let sent = answered(on: id)
        guard !sent.isEmpty, let shard = context.shard(of: id) else { return nil }
        let named = report.mails.compactMap { OutboundMessageID(messageID: $0) }
            .first { $0.entry > 0 && sent.contains($0) }
        if let named { return named }
        guard let latest = try await context.query(ReadLatestMail(id: id), of: shard),
            var mail = OutboundMessageID(messageID: latest.externalKey)
        else { return nil }
        // Use the first match: the report lists the failed recipient before the addresses from the
        // email's headers.
        let addresses = ([latest.sentTo] + latest.allCopies).map { $0.lowercased() }
        let index = report.recipients.compactMap { addresses.firstIndex(of: $0) }.first
        mail.copy = UInt32(index ?? 0)
        return mail
    }

    /// Returns the case that most recently sent email to any of `recipients`.
    func caseWritten(to recipients: [String]) async throws -> CaseID? {
        let state = context.system.machine.state
        let addresses = recipients.filter { !state.isOwn(address: $0) }
        var names: [UserID] = []
        for address in addresses {
            guard let name = state.requester(forAddress: address) else { continue }
            names += [name] + (state.actor(name)?.aliases ?? [])
        }
        guard !names.isEmpty else { return nil }
        let since = context.clock.now() + TimeSpan(milliseconds: -Self.addressTime.milliseconds)
        let latest = ReadLatestMail(addresses: addresses, requesters: names, since: since)
        let found = try await context.queryAll(latest).compactMap(\.self)
        return found.max { $0.sentAt < $1.sentAt }
            .flatMap { OutboundMessageID(messageID: $0.externalKey)?.caseID }
    }

    /// Adds a delivery report that matches none of our sent emails to the list of rejected emails.
    /// Such a report means that someone else has sent email in our name.
    func refuseReport() async throws -> SubmitResponse {
        try await refuse(
            RejectedEmailRecord(from: contact.writtenFrom, reason: "about no email of ours")
        )
    }

    /// Creates no case, and adds the email to the list of refused ones.
    func refuse(_ mail: RejectedEmailRecord) async throws -> SubmitResponse {
        let result = try await context.propose(.refuseMail(key: key, mail), to: home)
        return .with {
            $0.outcome = .rejected
            $0.externalKey = key
            $0.duplicate = result == .success(.duplicate)
        }
    }
}
