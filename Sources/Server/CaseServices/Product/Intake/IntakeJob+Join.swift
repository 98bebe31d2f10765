import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime

/// Adds a message to an existing case.
extension IntakeJob {
    /// The method name in the idempotency scope for adding a message to an existing case. It must
    /// differ from the name for creating a case, which is the fallback if adding is refused.
    /// Otherwise the fallback could look like a retry and get the same refusal.
    static let joinMethod = "/\(IntakeService.name)/Join"
    /// The same for the target of a merge, whose shard may hold the merged case's refusal.
    static let joinTargetMethod = "/\(IntakeService.name)/JoinTarget"

    func join(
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
                let outcome: SubmitOutcome = isCustomers ? .replied : .attached
                return try await respond(receipt.id, outcome, duplicate: true)
            }
        }
        guard let record = cases.last, let shard = context.shard(of: record.id) else {
            throw WireError.notFound
        }
        let senderRole = self.senderRole(in: cases, saying: text)
        switch (record.status, senderRole) {
        // Spam may be a mistake, so a program's next email in its thread must not be lost.
        case (.deleted, .nobody)
        where record.spam != nil && !record.isErased && contact.automatic != .bounce
            && answered(on: record.id).isEmpty:
            return try await create(after: record, by: senderRole)
        // Discard automatic email about a deleted case, such as a bounce, because it may quote
        // content that was erased.
        case (.deleted, .nobody):
            try await self.record(record.id)
            return try await respond(record.id, .attached, duplicate: false)
        case (.deleted, _) where isReread && record.isErased:
            // Reject the email instead of creating a new case from it, because it could contain text
            // that was erased.
            throw WireError.invalid(
                "email",
                "was read again after a restore, and answers an erased case"
            )
        case (.closed, .nobody), (.archived, .nobody): break
        case (.deleted, _), (.closed, _), (.archived, _), (.resolved, .stranger):
            // An imported thread's unsigned Message-ID is enough for a link that only staff see.
            let isRelated = senderRole == .stranger && answersImported(record)
            return try await create(after: record, by: isRelated ? .correspondent : senderRole)
        case (_, .stranger) where sharesOnlyThread(with: cases): return try await create()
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
    func senderRole(in cases: [CaseRecord], saying text: String) -> SenderRole {
        guard let last = cases.last else { return .stranger }
        guard let source = cases.dropLast().first(where: { $0.mergedInto != nil }) else {
            return senderRole(on: last, saying: text)
        }
        let own = senderRole(on: last, saying: text, continues: false)
        let former = senderRole(on: source, saying: text)
        if own == .customer || own == .nobody || former == .stranger { return own }
        if source.requester == last.requester, !last.isUnverified { return former }
        return own == .stranger ? .correspondent : own
    }

    func senderRole(
        on record: CaseRecord,
        saying text: String,
        continues: Bool = true
    ) -> SenderRole {
        let isInCopy =
            contact.isOwnWord && record.cc.contains { $0.lowercased() == contact.writtenFrom }
        return SenderRole(
            of: contact,
            saying: text,
            on: record,
            names: senderNames,
            answersOurs: !answered(on: record.id).isEmpty || isInCopy && answersImported(record),
            provesAddress: addressee == record.requester.identity,
            isOurs: context.system.machine.state.isOwn(address: contact.writtenFrom),
            isContinued: continues && begun != nil
        )
    }

    /// True if an outsider writes to the company alone, names no case, and is unknown to `cases`.
    ///
    /// All answers to a newsletter share its thread, and anybody can claim its Message-ID. In one
    /// case, the first writer could close the others' requests before an agent has read them.
    private func sharesOnlyThread(with cases: [CaseRecord]) -> Bool {
        guard contact.origin?.isOutsiderToUsAlone == true, hints.isEmpty else { return false }
        // The former help desk's emails have no signature, so only their thread ties an answer.
        return !cases.contains { record in
            let known = record.cc + [record.requester.email, record.mailAddress ?? ""]
            let isKnown = known.contains { $0.lowercased() == contact.writtenFrom }
            return isKnown || record.imported != nil
        }
    }

    /// True if the email has come to an imported case by its thread, and not by the case's ID.
    private func answersImported(_ record: CaseRecord) -> Bool {
        record.imported != nil && !hints.contains(record.id) && !isByFormerID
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
        // A new Cc recipient gets the earlier messages. A case's ID, or an email to a third party,
        // and a From that anybody can forge must not be enough to become one.
        let isByID = hints.contains(record.id) || !chain.isEmpty || isByFormerID
        if contact.origin?.proof != .proved,
            !believesFrom || isByID && (answered(on: record.id).isEmpty || answersForward)
        {
            let known = record.cc.map { $0.lowercased() }
            message.interaction?.info.removeAll {
                $0.name == Interaction.copy && !known.contains($0.value.lowercased())
            }
        }
        if senderRole == .customer {
            var sender = senderActor
            if begun == nil {
                sender.answersOurEmail = record.isUnverified
            } else if record.isUnverified {
                (sender.onlyCase, sender.aliases) = (record.id, [record.requester.identity])
            } else {
                sender.id = record.requester.identity
            }
            return (sender, .reply(message), .replied)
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
        return (actor, .reply(message), .attached)
    }
}
