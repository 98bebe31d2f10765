import CaseModel
import CaseStore
import Primitives
import Translations

extension OutboundMessage {
    /// The address to send to: the main recipient if `copy` is 0, otherwise the Cc or Bcc address
    /// with that number. Empty if there is no such address.
    var recipient: String {
        guard copy > 0 else { return mail.sentTo }
        return copy <= mail.allCopies.count ? mail.allCopies[Int(copy) - 1] : ""
    }

    /// The messages whose files the email carries, in the order of those files.
    var parts: [ForwardedMessage] {
        let own = ForwardedMessage(entry: entry, attachments: mail.attachments)
        return [own] + replies + (forwarded.map { [$0] } ?? [])
    }

    /// False for a forward, and for an email that was still waiting when the customer was changed.
    var isForCustomer: Bool { forwarded == nil && mail.sentTo == record.mailAddress }
}

extension ReadOutboundMessage: ShardQuery {
    /// The number of earlier history entries to search for Message-IDs for the References header.
    /// Real mail threads are shorter than this.
    static let entriesMax: UInt64 = 400

    /// The maximum number of IDs in References. The thread's first email and the latest emails are
    /// kept.
    private static let referencesMax = 20

    func read(_ shard: ShardReader) throws -> OutboundMessage? {
        guard let record = try shard.record(id) else { return nil }
        if let viewer, !CaseMachine.maySee(viewer, record) { return nil }
        if viewer != nil, entry == 0 { return try latestReply(of: record, shard) }
        guard entry > 0, entry <= record.entryCount,
            let found = try shard.entries(of: id, after: entry - 1, limit: 1, includeStaff: true)
                .first, found.number == entry,
            let (text, mail) = found.event.outgoingMail ?? unsent(found, of: record)
        else { return nil }
        var keys = try mails(of: record, shard, after: 0, limit: 1)
        let start = max(1, entry - min(entry, Self.entriesMax))
        if start < entry {
            let first = keys
            keys += try mails(of: record, shard, after: start, limit: Int(entry - start)).drop(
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
        let usual = found.usualText
        var outbound = OutboundMessage(
            record: record,
            text: usual?.text(.english) ?? text,
            mail: mail,
            copy: copy,
            writtenTo: try writtenTo(shard),
            references: keys,
            isAnswer: found.role.speaksForCompany || found.role == .system,
            isAutomatic: !found.role.isPerson,
            isByAI: found.role == .aiAgent,
            solves: viewer == nil ? solution?.number == entry : try shard.resolves(found, in: id),
            language: language,
            forwarded: try forwarded(by: mail, of: record, shard),
            subject: try subject(of: record, shard),
            by: found.by
        )
        outbound.entry = entry
        // A stranger may have chosen the name as well as the address, which alone gets verified.
        let first = try shard.entries(of: id, limit: 1, includeStaff: false).first
        // Anybody can send an email in a stranger's name, and so make a trigger write to them.
        let isToStranger = found.role == .system && record.channel == .email && record.answers == 0
        if isToStranger { (outbound.subject, outbound.record.isUnverified) = ("", true) }
        if outbound.record.isUnverified || first?.event.isUnverified == true {
            outbound.record.requester.name = ""
        }
        if case .repliesUnseen(let after, _) = found.event {
            try addReplies(after: after, to: &outbound, shard)
            return outbound
        }
        if found.role == .intake, case .commentAdded(let message, _) = found.event {
            outbound.offered = message.articles?.offered.map(\.slug) ?? []
        }
        if copy > 0 {
            outbound.history = try history(for: outbound.recipient, of: outbound.record, shard)
        }
        // An acknowledgement repeats nothing, because the sender's address may be forged.
        if outbound.isAnswer, !isToStranger, outbound.forwarded == nil, outbound.history.isEmpty {
            let copy = copy > 0 ? outbound.recipient : nil
            outbound.answered = try answered(by: found, for: copy, of: outbound.record, shard)
        }
        return outbound
    }

    /// For a preview, returns the email that a reply would have been if email had been set up.
    private func unsent(
        _ found: HistoryEntry,
        of record: CaseRecord
    ) -> (text: String, mail: Interaction)? {
        guard viewer != nil, found.role.speaksForCompany,
            case .commentAdded(let message, false) = found.event
        else { return nil }
        var mail = Interaction(channel: .email, sentAt: found.at, sentTo: record.mailAddress ?? "")
        mail.attachments = message.interaction?.attachments ?? []
        return (message.text, mail)
    }

    private func latestReply(of record: CaseRecord, _ shard: ShardReader) throws -> OutboundMessage?
    {
        var query = self
        try forEachPublicEntry(before: record.entryCount + 1, shard) {
            if $0.role.isStaff, $0.isConversation { query.entry = $0.number }
        }
        return query.entry == 0 ? nil : try query.read(shard)
    }

    /// Returns the subject of the present customer's first email, which staff's renaming of the
    /// case does not change. Empty if the case did not begin with an email of theirs.
    private func subject(of record: CaseRecord, _ shard: ShardReader) throws -> String {
        let first = try shard.entries(of: id, limit: 1, includeStaff: false).first
        guard let first, first.role == .intake, case .created(let new) = first.event,
            new.channel == .email, !first.isWithheld(on: record)
        else { return "" }
        return new.title
    }

    /// Returns the recipients of the customer's last email before this entry.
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

    /// Returns the Message-IDs in a range of earlier history entries. Skips emails that have only a
    /// digest instead of a Message-ID.
    ///
    /// Also skips incoming emails whose Message-ID imitates our format and has no signature. Our
    /// reply signs such IDs, so the forger would receive a valid signature.
    private func mails(
        of record: CaseRecord,
        _ shard: ShardReader,
        after number: UInt64,
        limit: Int
    ) throws -> [String] {
        try shard.entries(of: id, after: number, limit: limit, includeStaff: false)
            .filter { $0.number < entry && !$0.isWithheld(on: record) }
            .compactMap { $0.event.interaction }
            .filter { $0.channel == .email && $0.externalKey.contains("@") }
            .filter {
                !$0.sentTo.isEmpty
                    || OutboundMessageID(messageID: $0.externalKey)?.isSigned != false
            }
            .map(\.externalKey)
    }
}
