import CaseAPI
import CaseDirectory
import CaseModel
import Mail
import Primitives

/// Creates a case for an incoming email, chat or call. Also handles the automatic acknowledgement
/// and the link to an earlier case.
extension IntakeJob {
    /// Builds the command that creates a case for the incoming message. If the message replies to a
    /// case that has ended, `ended` is that case.
    func creation(
        after ended: CaseRecord? = nil,
        by senderRole: SenderRole = .stranger
    ) async throws -> CaseCommand {
        let old = ended.flatMap { Self.link(to: $0, by: senderRole) }
        let address = contact.sender.address
        let isFollowUp = old?.kind == .followUpOf
        // A follow-up omits the quoted history, because the previous case already has it.
        let text = isFollowUp || contact.fullText.isEmpty ? contact.text : contact.fullText
        let sender = senderActor.id
        // If the directory knows a caller's phone number, it supplies their name and email address.
        let known = context.directory.details(of: sender)
        let isNamed = contact.sender.displayName != address.value || known.name.isEmpty
        var name = await profileName()
        if name.isEmpty { name = isNamed ? contact.sender.displayName : known.name }
        var title = isFollowUp ? contact.topic : contact.title
        // A reply to the acknowledgement has our subject, which says nothing about the matter.
        if isFollowUp, let ended, !ended.isUnverified, !ended.isTitleInternal,
            AutomaticText.echoesAcknowledgement(title)
        {
            title = ended.title
        }
        let customer = isFollowUp && senderRole == .otherAddress ? ended?.requesterOfNewCase : nil
        var interaction = contact.interaction(raw: raw, beside: text)
        // Drop the Cc recipients if the customer wrote from a secondary address. Only their main
        // address may add any. A forger would name themselves, and read the replies.
        if customer != nil || !believesFrom {
            interaction.info.removeAll { $0.name == Interaction.copy }
        }
        var new = NewCase(
            title: title == contact.sender.displayName ? name : title,
            requester: customer
                ?? Requester(
                    identity: isAddressClaimed ? .unverified(address.value) : sender,
                    name: name,
                    email: address.kind == .email ? address.value : known.address,
                    phone: address.kind == .phone ? address.value : ""
                ),
            channel: contact.modelChannel,
            channelInfo: contact.recipients.prefix(Self.recipientsMax).map {
                NamedValue("to", $0.value)
            }
                + (customer == nil ? answersTo : [])
                + contact.details.map { NamedValue($0.name, $0.value) },
            firstMessage: CaseMessage(text: text, interaction: interaction),
            queue: queue,
            tags: contact.automatic == .none ? [] : ["automatic"],
            links: old.map { [$0] } ?? [],
            alsoFor: alsoFor,
            senders: isFollowUp ? ended?.senders ?? [] : [],
            isSample: contact.isSample
        )
        if isFollowUp, let ended { new.follow(ended, context.system.machine.state) }
        if !isFollowUp { giveToOutsider(&new) }
        // A second queue's copy of an email exists to reach that queue.
        var chosen: ExplicitValues =
            isRoutedByAddress && sibling == nil && !isFollowUp ? [] : .queue
        if answersOurEmail { chosen.insert(.notSpam) }
        let arrived = new
        var outcome = await context.runTriggers(on: &new, saying: contact.text, keeping: chosen)
        if old == nil, new.spam == nil, isOutOfOffice {
            new.spam = Spam(reason: .automaticReply, source: "email")
        }
        if !isFollowUp, new.spam == nil {
            if acknowledgedAddress != nil, outcome.acknowledgement != .withheld {
                let words = NewCase.question(titled: contact.topic, contact.text)
                let routed = new.priority
                await context.consultAssistant(on: &new, saying: words, language: contact.language)
                outcome =
                    await context.rerunTriggersIfUrgent(
                        on: &new,
                        routed: routed,
                        arrived: arrived,
                        saying: contact.text,
                        keeping: chosen
                    ) ?? outcome
            }
            new.acknowledgement = try await acknowledgement(of: new, outcome.acknowledgement)
        }
        return context.command(intakeActor, target: nil, action: .create(new))
    }

    func create(
        after ended: CaseRecord? = nil,
        by senderRole: SenderRole = .stranger
    ) async throws -> SubmitResponse {
        let old = ended.flatMap { Self.link(to: $0, by: senderRole) }
        let command = try await creation(after: ended, by: senderRole)
        let receipt = try await propose(command, as: { .onCase($0, scope(key)) }, to: home)
            .refusalAsError.get()
        let verifies = ended?.isUnverified == true && senderRole == .customer && begun == nil
        try await settle(receipt.id, linkedTo: old, verifying: verifies)
        let outcome: SubmitOutcome = old?.kind == .followUpOf ? .followUp : .created
        return try await respond(receipt.id, outcome, duplicate: false)
    }

    /// Makes the person to whom a colleague writes the customer, and puts the colleague in Cc. The
    /// customer is unverified, because the colleague has only typed their address.
    private func giveToOutsider(_ new: inout NewCase) {
        guard let origin = contact.origin, let outsider = origin.outsider else { return }
        let address = outsider.address.value
        new.requester = Requester(
            identity: .unverified(address),
            name: outsider.displayName,
            email: address
        )
        new.firstMessage.from = origin.from
        // Anybody can claim a colleague's address. Without proof no further outsider gets our
        // replies, and where a mail server could have proved it, the words are not repeated either.
        let (state, isProved) = (context.system.machine.state, origin.proof == .proved)
        new.firstMessage.isUnverified = !isProved && !state.settings.trustedEmailServers.isEmpty
        let centre = MailSetup(domains: state.mailDomains)
        let others = contact.copies.filter { isProved || centre.isOwnDomain(of: $0) }
        let copies = (origin.isOwnAddress ? [] : [origin.from]) + others
        let facts = copies.filter { $0 != address }.prefix(CaseLimits.copiesMax)
            .map { NamedValue(Interaction.copy, $0) }
        new.firstMessage.interaction?.info.removeAll { $0.name == Interaction.copy }
        new.firstMessage.interaction?.info.append(contentsOf: facts)
    }

    /// True if the email's author may only have typed the customer's address. A form's mailer sends
    /// such emails, whereas a group passes on real ones, with a list's headers. Anybody can write
    /// those headers, or a Reply-To that takes the replies away from From.
    private var isAddressClaimed: Bool {
        guard contact.channel == .email else { return false }
        if contact.isOwnWord { return !answersTo.isEmpty && !believesFrom }
        return !(contact.isThroughList && believesFrom)
    }

    /// True for an out-of-office reply or the like, which asks for nothing. Exchange marks its own
    /// as any program's email, so there the subject and a reference to another email decide.
    private var isOutOfOffice: Bool {
        // A form's mailer passes on a customer's words, whatever it calls itself.
        let isPassedOn =
            contact.writtenFrom != contact.sender.address.value && !contact.isThroughList
        let isListed = context.system.machine.state.settings.emailForms.contains(
            contact.writtenFrom
        )
        guard hasAutomaticSubject || !isPassedOn && !isListed else { return false }
        return contact.isAutomaticResponse
            || contact.automatic == .autoReply && hasAutomaticSubject && !contact.references.isEmpty
    }

    /// True if the email names a Message-ID of ours with its signature, which only a recipient knows.
    private var answersOurEmail: Bool {
        contact.references.contains {
            OutboundMessageID(messageID: $0)?.isGenuine(secret: secret) == true
        }
    }

    /// The sender's Reply-To address, unless it equals the sender's address or belongs to the help
    /// desk.
    private var answersTo: [NamedValue] {
        guard let address = contact.origin?.answersTo, !address.isEmpty,
            !context.system.machine.state.isOwn(address: address)
        else { return [] }
        return [NamedValue(CaseRecord.replyTo, address)]
    }

    /// The address to send an acknowledgement to, as a URI. Nil if the email may not get one.
    ///
    /// A sender can claim any address. Therefore no acknowledgement is sent to an address that the
    /// mail server reports as forged, or that appears only in Reply-To. Nor does a colleague get one
    /// for putting us in Cc, or the person whom they write to.
    private var acknowledgedAddress: String? {
        let state = context.system.machine.state
        let address = contact.sender.address.value
        guard contact.channel == .email, contact.automatic == .none, contact.allowsAutomaticAnswer,
            !contact.isForged, answersTo.isEmpty, state.mailContext != nil,
            !state.isOwn(address: address), contact.origin?.outsider == nil,
            !AutomaticText.echoesAcknowledgement(contact.title),
            // Mail from a web form can name any address as the customer. If trusted mail servers
            // are configured, require proof that the email came from the help desk's own form.
            contact.isOwnWord || state.settings.trustedEmailServers.isEmpty
                || contact.origin?.proof == .proved
        else { return nil }
        return ContactURI.mail(address)
    }

    /// Returns the acknowledgement's text, or an empty string if none should be sent.
    private func acknowledgement(
        of new: NewCase,
        _ choice: TriggerOutcome.Acknowledgement?
    ) async throws -> String {
        guard let uri = acknowledgedAddress else { return "" }
        // Anybody can write a stranger's address beside a name that is an advertisement. One word
        // of letters is too little for that.
        var greeting = Greeting(new.requester.name)
        if contact.origin?.proof != .proved || !contact.isOwnWord { greeting.name = "" }
        return try await context.acknowledgement(
            of: new,
            choice,
            to: uri,
            key: key,
            greeting: greeting,
            language: contact.language
        )
    }

    /// False if neither the queue, its AI agent nor any trigger would acknowledge the email.
    var mayBeAcknowledged: Bool {
        let state = context.system.machine.state
        return acknowledgedAddress != nil
            && (state.rules(of: queue.id).acknowledges
                || state.assistantServes(queue.id)
                || context.compiledTriggers.current(in: state).mayAcknowledge)
    }

    /// Adds a link from the ended case to the new case. No link is added if the ended case has been
    /// erased. With `verifying`, the link also verifies the ended case's customer.
    func linkBack(from old: CaseLinkRecord, to new: CaseID, verifying: Bool) async throws {
        guard let shard = context.shard(of: old.other) else { return }
        let kind: LinkKind = old.kind == .followUpOf ? .followedUpBy : .relatedTo
        let link = CaseAction.link(CaseLinkRecord(kind: kind, other: new))
        // Keep the sender and the Message-ID out of this command: use the channel as the actor, and
        // hash `key`. The command is stored with the old case, so erasing the new case would not
        // remove those details.
        var actor = Actor(id: channel, role: .intake)
        actor.answersOurEmail = verifying
        let name = ShardCommand.digest(ofName: key)
        _ = try await context.propose(
            .onCase(
                context.command(actor, target: old.other, action: link),
                scope(name, "/\(IntakeService.name)/LinkBack")
            ),
            to: shard
        )
    }
}
