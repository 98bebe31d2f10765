import Primitives

// A merge closes one case, the *source*, and lets its matter go on in another, the *target*. No entry
// moves. The source's `merge` is the truth; the target's `mergeSources` only lets readers find it.

extension CaseLimits {
    /// The maximum number of cases that are merged directly into one case.
    package static let mergeSourcesMax = 64
    /// The longest chain of merges that a reply passes along.
    package static let mergeChainMax = 32
}

extension CaseRecord {
    /// The case that this one is merged into, if any.
    package var mergedInto: CaseID? { merge.flatMap { $0.isUndone ? nil : $0.target } }

    mutating func applyMerge(_ event: CaseEvent, at: Timestamp) {
        switch event {
        case .mergedInto(let target):
            merge = CaseMerge(target: target, at: at, waitsSince: waitsSince)
        case .mergeUndone:
            merge?.isUndone = true
            waitsSince = merge?.waitsSince
        case .mergeReceived(let source):
            // An attempt that arrives late must not make a later one's link look outdated.
            let known = mergeSources.first { $0.id == source.id }?.version ?? 0
            mergeSources.removeAll { $0.id == source.id }
            mergeSources.append(MergeSource(id: source.id, version: max(known, source.version)))
            guard let since = source.waitsSince else { return }
            waitsSince = min(waitsSince ?? at, since)
            moved?.endWait()
        case .mergeUnlinked(let source): mergeSources.removeAll { $0.id == source }
        default: assertionFailure("not an event of a merge")
        }
    }

    /// Describes this case to `target`. The customer waits there too, unless the target is theirs and
    /// has had a reply since they last wrote.
    func asSource(for target: CaseRecord) -> MergeSource {
        let askedAt = max(lastMessage?.createdAt ?? .zero, calls?.current?.startedAt ?? .zero)
        let isAnswered =
            target.requester.identity == requester.identity && target.waitsSince == nil
            && target.lastMessage.map { !$0.fromCustomer && $0.createdAt > askedAt } == true
        return MergeSource(
            id: id,
            version: changeVersion,
            waitsSince: isAnswered ? nil : waitsSince
        )
    }

    /// The case's queue with its present team, or `fallback` if the queue has been removed. Ended
    /// cases neither follow their queue to another team nor keep it from being removed.
    fileprivate func presentQueue(
        _ service: [QueueID: QueueService],
        or fallback: QueueRef
    ) -> QueueRef {
        service[queue]?.team.map { QueueRef(id: queue, team: $0) } ?? fallback
    }
}

extension CommandContext {
    /// See `Transition.Condition.sourceAwaitsReply`.
    var sourceAwaitsReply: Bool {
        if case .receiveMerge(let source) = command.action {
            source.waitsSince != nil
        } else {
            false
        }
    }

    /// See `Transition.Guard.targetIsLinked`.
    func checkMergeOrder() throws(CaseRefusal) {
        guard case .merge(let order) = command.action else { return }
        guard order.target != record.id else {
            throw .invalid(field: "into", reason: "a case can't be merged into itself")
        }
        // The call's answer or its end would reach a closed case, where nobody would act on it.
        guard record.calls?.recent.contains(where: { $0.state == .ringing }) != true else {
            throw .invalid(field: "call", reason: "still rings: answer it, or wait until it ends")
        }
        if let obstacle = order.obstacle { throw obstacle }
        guard order.version == record.changeVersion else { throw .overtaken }
    }

    func mergeEvents(_ effects: Transition.Effects) throws(CaseRefusal) -> [CaseEvent] {
        switch command.action {
        case .merge(let order): return [.mergedInto(order.target)]
        case .receiveMerge(let source):
            guard
                record.mergeSources.count(where: { $0.id != source.id })
                    < CaseLimits.mergeSourcesMax
            else { throw .tooLong(field: "merges", limit: UInt32(CaseLimits.mergeSourcesMax)) }
            return [.mergeReceived(source)]
        case .unlinkMerge(let source):
            guard record.hasLink(olderThan: source) else {
                throw .alreadyDone(action: .unlinkMerge)
            }
            return [.mergeUnlinked(source.id)]
        default:
            guard let target = record.mergedInto else { throw .alreadyDone(action: .undoMerge) }
            guard effects.contains(.followUp) else { return [.mergeUndone(target)] }
            guard let newID else { throw .missing(field: "id") }
            return [
                .mergeUndone(target), .linked(CaseLinkRecord(kind: .followedUpBy, other: newID)),
            ]
        }
    }

    func queueAfterUndo(default fallback: QueueRef) -> QueueRef {
        record.presentQueue(facts.service, or: fallback)
    }
}

extension CaseRecord {
    /// Whether the case is linked to `source` for one of its earlier versions.
    func hasLink(olderThan source: MergeSource) -> Bool {
        mergeSources.contains { $0.id == source.id && $0.version < source.version }
    }
}

extension CaseStep {
    /// True if the step brings a case back into its queue, from the Trash or from a merge.
    package var revives: Bool {
        audit.action == .restore || audit.action == .undoMerge && record.status.isLive
    }
}

extension CaseCommand {
    /// Returns the command that creates the follow-up of `record`, if this command has undone the
    /// merge of an archived case. The shard applies both together.
    package func followUp(of record: CaseRecord, _ service: [QueueID: QueueService]) -> CaseCommand?
    {
        guard case .undoMerge(let fallback) = action, record.status == .archived else { return nil }
        // A title that is taken from staff's note stays internal.
        let note = record.isTitleInternal ? record.title : ""
        let new = NewCase(
            title: record.isTitleInternal ? "" : record.title,
            requester: record.requesterOfNewCase,
            channel: record.channel == .email ? .email : .api,
            channelInfo: record.channel == .email ? record.channelInfo : [],
            firstMessage: CaseMessage(text: note, interaction: Interaction(channel: .api)),
            queue: record.presentQueue(service, or: fallback),
            priority: record.priority,
            tags: record.tags,
            fields: record.fields,
            links: [CaseLinkRecord(kind: .followUpOf, other: record.id)],
            senders: record.senders,
            isSample: record.isSample,
            visitor: record.visitor
        )
        // With a shared salt, erasing one of the cases would not destroy it.
        let salt = SHA256Digest(hashing: salt).bytes.prefix(CaseLimits.saltBytes)
        return CaseCommand(actor: actor, action: .create(new), salt: Array(salt))
    }

    /// Returns this reply by the customer of the merged case `source` as a command on `target`.
    ///
    /// If the target is another customer's, the reply is a third party's there: it moves the case,
    /// and only staff read it.
    package func passedOn(from source: CaseRecord, to target: CaseRecord) -> CaseCommand? {
        if let relayed = relayed(on: source) { return relayed.passedOn(from: source, to: target) }
        guard case .reply(var message) = action, actor.role == .requester else { return nil }
        var command = self
        (command.target, command.expectedVersion) = (target.id, nil)
        (command.copies, command.titleFromLine, command.lineTriggers) = (CopyChoice(), "", nil)
        // An integration speaks for whoever typed the source's address, who may be a stranger.
        let isProved = actor.via == nil || !source.isUnverified
        if isProved, actor.answers(to: target.requester.identity), !target.isWithdrawn {
            if actor.onlyCase != nil { command.actor.onlyCase = target.id }
            command.actor.isVisitor = actor.isVisitor && target.isLiveChat
            return command
        }
        // A visitor's typed address proves nothing, so the author is the identity that they proved.
        message.from = ContactURI.address(in: actor.id.rawValue) ?? actor.id.rawValue
        message.interaction = Interaction(
            channel: .api,
            info: source.requester.name.isEmpty
                ? [] : [NamedValue("from-name", source.requester.name)]
        )
        message.isUnverified = source.isUnverified && !actor.hasOurEmail
        guard !message.text.isBlank || !attachments.isEmpty else { return nil }
        command.action = .reply(message)
        command.actor = Actor(
            id: IdempotencyScope.mergeChannel,
            role: .intake,
            onlyCase: target.id,
            origin: actor.origin
        )
        command.actor.via = actor.via
        return command
    }
}

extension IdempotencyScope {
    /// The channel that takes a customer's reply from a merged case to its target.
    static let mergeChannel = UserID(channelPrefix + "merge")

    /// The scope of this reply on a merge's target.
    package func passedOn(to target: CaseID) -> IdempotencyScope {
        IdempotencyScope(
            user: Self.mergeChannel,
            method: "pass on to \(target)",
            key: Hex.encode(digest.bytes),
            requestHash: requestHash
        )
    }
}
