import CaseDirectory
import CaseModel
import CaseStore
import Mail
import Primitives

extension OutboundMessage {
    /// The address to send to: the main recipient if `copy` is 0, otherwise the Cc or Bcc address
    /// with that number. Empty if there is no such address.
    var recipient: String {
        guard copy > 0 else { return mail.sentTo }
        return copy <= mail.allCopies.count ? mail.allCopies[Int(copy) - 1] : ""
    }

    /// False for a forward, and for an email that was still waiting when the customer was changed.
    var isForCustomer: Bool { forwarded == nil && mail.sentTo == record.mailAddress }

    /// The subject without a prefix of ours.
    var topic: String { subject.isEmpty ? record.publicTitle : subject }

    /// Builds the outgoing mail. It is sent from the case's queue, in the customer's thread, with
    /// the case ID in the last line.
    /// - Parameters:
    ///   - state: provides the queues and settings.
    ///   - link: the URL of the case's page, or an empty string.
    ///   - lastDay: the last full day on which a reply still reopens a solved case, if any.
    /// - Returns: the mail, or nil if no queue has a mail address.
    func composed(_ state: SystemState, link: String, lastDay: String?) -> OutgoingMail? {
        guard let (queue, address) = state.mailSender(for: record.queue, writtenTo: writtenTo),
            let cluster = state.cluster
        else { return nil }
        // A mail with a solution or an AI reply asks the customer whether the problem is solved.
        // Other mails only link to the case.
        let asks = solves || notice != nil
        let question = SolutionNotice(in: language)
        // The signature follows the standard `-- ` separator (RFC 3676, 4.3).
        let signature = [isAnswer ? queue.signature : "", asks ? "" : link].filter { !$0.isEmpty }
        let parts = [
            text, notice ?? "", solves ? question.solved : "", asks ? question.links(to: link) : "",
            solves ? lastDay.map(question.until) ?? "" : "",
            signature.isEmpty ? "" : "-- \n" + signature.joined(separator: "\n"),
        ]
        let thread = SentMail(caseID: record.id, entry: 0, incarnation: cluster.incarnation)
        var composed = OutgoingMail(
            sender: OutgoingMail.Mailbox(name: queue.title, address: address),
            recipient: OutgoingMail.Mailbox(
                name: isForCustomer ? record.requester.name : "",
                address: mail.sentTo
            ),
            copies: mail.copies,
            subject: references.isEmpty ? topic : OutgoingMail.reply(to: topic),
            text: parts.filter { !$0.isEmpty }.joined(separator: "\n\n") + "\n",
            messageID: Self.marked(mail.externalKey, cluster.secret, copy: copy),
            references: references.map { Self.marked($0, cluster.secret) },
            thread: thread.messageID(domain: Self.domain(of: address), secret: cluster.secret),
            date: mail.sentAt,
            isAutomatic: isAutomatic
        )
        if forwarded != nil {
            // A mail forwarded to a third party starts a new thread, separate from the customer's.
            composed.thread = composed.messageID
            composed.subject = "Fwd: \(topic)"
            composed.references = []
        }
        if !isAnswer {
            // The sender's address may be forged, so the acknowledgement could reach an unrelated
            // person. It therefore repeats nothing from the incoming mail, not even the Message-ID.
            // Another CaseCluster's ID is the exception: without it, that cluster opens a new case.
            composed.recipient.name = ""
            composed.subject = Acknowledgement.subject(of: text)
            composed.references = references.filter { SentMail(messageID: $0)?.isSigned == true }
        }
        let quotes = quotes(state, team: queue.title.isEmpty ? address : queue.title)
        var layout = EmailLayout(
            company: state.companyName,
            languageCode: language ?? "en",
            [.text(composed.text)] + quotes.map { .quote($0) }
        )
        (layout.footer, layout.firstQuotedFile) = ("[Case \(record.id)]", mail.attachments.count)
        composed.setBody(layout)
        return composed
    }

    /// Adds the unguessable signature to one of our Message-IDs. Returns other IDs unchanged,
    /// also those of another CaseCluster, which have their own signature.
    private static func marked(_ id: String, _ secret: [UInt8], copy: UInt32 = 0) -> String {
        guard var sent = SentMail(messageID: id), !sent.isSigned else { return id }
        sent.copy = copy
        return sent.messageID(domain: domain(of: id), secret: secret)
    }

    private static func domain(of address: String) -> Substring {
        OutgoingMail.ascii(address).drop { $0 != "@" }.dropFirst()
    }
}

extension ReadOutboundMessage: ShardQuery {
    /// The number of earlier history entries to search for Message-IDs for the References header.
    /// Real mail threads are shorter than this.
    static let entriesMax: UInt64 = 400

    /// The maximum number of IDs in References. The thread's first mail and the latest mails are
    /// kept.
    private static let referencesMax = 20

    func read(_ shard: ShardReader) throws -> OutboundMessage? {
        guard let record = try shard.record(id), entry > 0,
            let found = try shard.entries(of: id, after: entry - 1, limit: 1, includeStaff: true)
                .first, found.number == entry, let (text, mail) = found.event.outgoingMail
        else { return nil }
        var keys = try mails(shard, after: 0, limit: 1)
        let start = max(1, entry - min(entry, Self.entriesMax))
        if start < entry {
            let first = keys
            keys += try mails(shard, after: start, limit: Int(entry - start)).drop(
                while: first.contains
            )
        }
        keys = Array(keys.prefix(1) + keys.dropFirst().suffix(Self.referencesMax - 1))
        let language = try shard.language(of: id)
        // Find the public entry that contains the solution.
        let solution =
            record.status == .resolved
            ? try shard.entries(
                of: id,
                after: record.solutionAfter,
                limit: 1,
                includeStaff: false
            ).first : nil
        var outbound = OutboundMessage(
            record: record,
            text: try shard.usualWords(of: found, in: id) ?? text,
            mail: mail,
            copy: copy,
            writtenTo: try writtenTo(shard),
            references: keys,
            isAnswer: found.role.isStaff || found.role == .system,
            isAutomatic: !found.role.isPerson,
            notice: found.role == .aiAgent ? AIDisclosure.text(in: language) : nil,
            solves: solution?.number == entry,
            language: language,
            forwarded: try forwarded(by: mail, of: record, shard),
            subject: try subject(of: record, shard)
        )
        if copy > 0 { outbound.history = try history(for: outbound.recipient, of: record, shard) }
        return outbound
    }

    /// Returns the subject of the present customer's first email, which staff's renaming of the
    /// case does not change. Empty if the case did not begin with an email of theirs.
    private func subject(of record: CaseRecord, _ shard: ShardReader) throws -> String {
        let first = try shard.entries(of: id, limit: 1, includeStaff: false).first
        guard let first, first.role == .intake, case .created(let new) = first.event,
            new.channel == .email, new.requester.principal == record.requester.principal
        else { return "" }
        return new.title
    }

    /// Returns the recipients of the customer's last mail before this entry.
    private func writtenTo(_ shard: ShardReader) throws -> [String] {
        let start = entry - min(entry, Self.entriesMax)
        let before = try shard.entries(
            of: id,
            after: start,
            limit: Int(entry - start),
            includeStaff: false
        )
        let mail = before.last { entry in
            entry.number < self.entry && entry.event.interaction?.channel == .email
                && entry.event.interaction?.sentTo.isEmpty == true
        }
        return mail?.event.interaction?.info.filter { $0.name == "to" }.map(\.value) ?? []
    }

    /// Returns the Message-IDs in a range of earlier history entries. Skips mails that have only a
    /// digest instead of a Message-ID.
    ///
    /// Also skips incoming mails whose Message-ID imitates our format and has no signature. Our
    /// reply signs such IDs, so the forger would receive a valid signature.
    private func mails(
        _ shard: ShardReader,
        after number: UInt64,
        limit: Int
    ) throws -> [String] {
        try shard.entries(of: id, after: number, limit: limit, includeStaff: false)
            .filter { $0.number < entry }
            .compactMap { $0.event.interaction }
            .filter { $0.channel == .email && $0.externalKey.contains("@") }
            .filter { !$0.sentTo.isEmpty || SentMail(messageID: $0.externalKey)?.isSigned != false }
            .map(\.externalKey)
    }
}
