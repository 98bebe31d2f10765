import CaseDelivery
import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import ShardRuntime

/// Brings the reports of mail systems to the case whose mail they are about.
extension IntakeJob {
    /// For how long a report that names an address alone is taken for one about the last mail to it: mail systems give up
    /// after four or five days.
    static let addressTime = TimeSpan.days(5)
    /// Characters of the other side's reason that go with a failure; the report itself is a note.
    static let reasonCharactersMax = 300

    /// A mail of ours was given up: the case hears of it as if the relay had refused it. Anybody can write a report, but only
    /// the mail itself has the part of its Message-ID that can't be guessed.
    func reportFailure(on id: CaseID) async throws {
        guard let report = contact.report, report.outcome == .failed,
            let shard = context.shard(of: id), let sent = try await mail(of: report, on: id),
            let letter = try await context.query(
                ReadLetter(id: id, entry: sent.entry, copy: sent.copy),
                of: shard
            ),
            // An out-of-office notice may read like a report. Who writes from the address has a mailbox there.
            contact.writtenFrom != letter.recipient.lowercased(),
            // After a restore another text may have the same number.
            SentMail(messageID: letter.mail.externalKey)?.incarnation == sent.incarnation
        else { return }
        let failure = DeliveryReport(
            entry: sent.entry,
            recipient: letter.recipient,
            failure: "it came back: \(report.reason.prefix(Self.reasonCharactersMax))",
            isAwaited: false,
            isAnswer: letter.isAnswer && sent.copy == 0
        )
        var actor = intakeActor
        actor.onlyCase = id
        let command = context.command(actor, target: id, action: .deliveryFailed(failure))
        let bounced = scope(key, "/\(IntakeService.name)/Bounce")
        _ = try await context.propose(.onCase(command, bounced), to: shard)
    }

    /// The mail of ours that a report is about. Some relays leave only the thread's ids: then it is the latest one.
    private func mail(of report: MailReport, on id: CaseID) async throws -> SentMail? {
        let sent = answered(on: id)
        guard !sent.isEmpty, let shard = context.shard(of: id) else { return nil }
        let named = report.mails.compactMap { SentMail(messageID: $0) }
            .first { $0.entry > 0 && sent.contains($0) }
        if let named { return named }
        guard let latest = try await context.query(ReadLatestMail(id: id), of: shard),
            var mail = SentMail(messageID: latest.externalKey)
        else { return nil }
        // The copy's own address is named before those that stand in the mail's header.
        let addresses = ([latest.sentTo] + latest.copies).map { $0.lowercased() }
        let place = report.recipients.compactMap { addresses.firstIndex(of: $0) }.first
        mail.copy = UInt32(place ?? 0)
        return mail
    }

    /// The case from which one of the addresses was written to last.
    func caseWritten(to recipients: [String]) async throws -> CaseID? {
        let state = context.system.machine.state
        let addresses = recipients.filter { !state.isOwn(address: $0) }
        var names: [PrincipalID] = []
        for address in addresses {
            guard let name = state.requester(forAddress: address) else { continue }
            names += [name] + (state.actor(name)?.aliases ?? [])
        }
        guard !names.isEmpty else { return nil }
        let since = context.clock.now() + TimeSpan(milliseconds: -Self.addressTime.milliseconds)
        let latest = ReadLatestMail(addresses: addresses, requesters: names, since: since)
        let found = try await context.queryAll(latest).compactMap(\.self)
        return found.max { $0.sentAt < $1.sentAt }
            .flatMap { SentMail(messageID: $0.externalKey)?.caseID }
    }

    /// Lists a report about no mail of ours: somebody writes in our name elsewhere.
    func refuseReport() async throws -> PBSubmitResponse {
        let mail = RefusedMail(from: contact.writtenFrom, reason: "about no mail of ours")
        let result = try await context.propose(.refuseMail(key: key, mail), to: home)
        return .with {
            $0.outcome = .refused
            $0.externalKey = key
            if case .swept(count: 0, _, _) = result { $0.duplicate = true }
        }
    }
}
