import CaseModel
import Primitives

extension SystemState {
    /// Applies one committed command. Never fails, and gives the same result on every replica.
    ///
    /// - Parameters:
    ///   - stamped: the entry's decoded payload.
    ///   - index: the entry's index in the system group's log.
    ///   - term: the entry's term. The term of the command's epoch must not exceed it.
    /// - Returns: the result, and the rows to write in the same transaction as the applied index.
    package mutating func apply(
        _ stamped: StampedSystemCommand,
        index: LogIndex,
        term: Term
    ) -> SystemOutcome {
        assert(mutations.isEmpty)
        let before = meta
        meta.now = max(meta.now, stamped.at)
        let result = answer(stamped, index: index, term: term)
        assert(meta.now >= before.now && meta.epoch >= before.epoch)
        assert(meta.directoryVersion >= before.directoryVersion)
        if meta != before { store(.meta(meta)) }
        let changes = mutations
        mutations = []
        return SystemOutcome(result: result, mutations: changes)
    }

    private mutating func answer(
        _ stamped: StampedSystemCommand,
        index: LogIndex,
        term: Term
    ) -> SystemResult {
        guard let scope = stamped.scope, cluster != nil else {
            return execute(stamped, index: index, term: term)
        }
        if let refusal = refusal(of: scope, by: stamped.by) { return .refused(refusal) }
        let digest = scope.digest
        if let known = results[digest], !isExpired(known) {
            return known.requestHash == scope.requestHash ? known.result : .refused(.keyReused)
        }
        dropExpiredResults()
        let holder = SHA256Digest(hashing: Array(scope.user.rawValue.utf8)).prefix64
        guard results.hasCapacity(for: holder, limit: SystemLimits.resultsMax) else {
            // A thief may have used up the keys of the only admin. A repeated revocation does no harm.
            if case .revokeToken = stamped.command {
                return execute(stamped, index: index, term: term)
            }
            return .refused(
                .tooMany(field: "idempotency keys", limit: UInt32(SystemLimits.resultsMax))
            )
        }
        let result = execute(stamped, index: index, term: term)
        store(
            .result(
                RememberedResult(
                    digest: digest,
                    requestHash: scope.requestHash,
                    at: meta.now,
                    result: result.withoutInput,
                    holder: holder
                )
            )
        )
        return result
    }

    /// Validates a command's idempotency key, and checks that the key belongs to the caller. If
    /// this check fails, the refusal is not stored under the key.
    private func refusal(of scope: IdempotencyScope, by user: UserID?) -> SystemRefusal? {
        guard let user, TextKey(user.rawValue) == TextKey(scope.user.rawValue) else {
            return .invalid(field: "user", reason: "is not the one whose key it is")
        }
        guard scope.method.utf8.count <= SystemLimits.methodBytesMax else {
            return .tooLong(field: "method", limit: UInt32(SystemLimits.methodBytesMax))
        }
        return nil
    }

    private func isExpired(_ result: RememberedResult) -> Bool {
        result.at + settings.keyRetention <= meta.now
    }

    private mutating func dropExpiredResults() {
        for _ in 0..<SystemLimits.resultsDroppedPerCommandMax {
            guard let oldest = results.oldest, isExpired(oldest) else { return }
            erase(.result(oldest))
        }
    }

    private mutating func execute(
        _ stamped: StampedSystemCommand,
        index: LogIndex,
        term: Term
    ) -> SystemResult {
        let changesBefore = mutations.count
        do throws(SystemRefusal) {
            try checkFounded(for: stamped.command)
            if let refusal = refusal(of: stamped.command, by: stamped.by) { throw refusal }
            if let epoch = stamped.command.epoch { try check(epoch, term: term) }
            if let condition = stamped.condition { try check(condition, for: stamped.command) }
            try checkOwnAccess(stamped.command, by: stamped.by)
            let row = isAudited(stamped) ? auditedRow(of: stamped.command) : nil
            let role = stamped.by.flatMap { user($0)?.role } ?? .system
            let subject = try perform(
                stamped.command,
                by: stamped.by,
                index: index,
                returns: stamped.condition == .wasRemoved
            )
            if let row { recordChange(of: row, stamped, role: role) }
            if let epoch = stamped.command.epoch { meta.epoch = epoch }
            return .accepted(
                SystemReceipt(
                    at: meta.now,
                    directoryVersion: meta.directoryVersion,
                    subject: subject,
                    articleVersion: row?.subject == .article ? article(subject)?.version ?? 0 : 0
                )
            )
        } catch {
            precondition(mutations.count == changesBefore, "a refused command changed something")
            return .refused(error)
        }
    }

    private func check(
        _ condition: SystemCondition,
        for command: SystemCommand
    ) throws(SystemRefusal) {
        switch (condition, command) {
        case (.directoryVersion(let version), _):
            guard version == meta.directoryVersion else {
                throw .directoryChanged(current: meta.directoryVersion)
            }
        case (.settings(let read), _):
            let isCurrent = read.values.allSatisfy {
                settings.value(of: $0.name)?.hasSameBytes(as: $0.value) == true
            }
            guard isCurrent else { throw .directoryChanged(current: meta.directoryVersion) }
        case (.isNew, _) where !command.oldName.isEmpty:
            throw .invalid(field: "rename_from", reason: "can't go with create_only")
        case (.isNew, .putView(let new, _)):
            guard viewTable[TextKey(new.name)]?.view.name != new.view.name else {
                throw .exists(field: "view.name", id: new.view.name)
            }
        case (.isNew, .putItem), (.isNew, .putUser), (.isNew, .putMailbox):
            if let (type, name) = command.target, auditedRow(of: command)?.record != nil {
                throw type.directoryKind.exists(name)
            }
        case (.isNew, _): break  // No other command overwrites an entry.
        case (.wasRemoved, .putUser(let entry)):
            guard formerNames[TextKey(entry.id.rawValue)] != nil else {
                throw .notFound(field: "name", id: entry.id.rawValue)
            }
        case (.wasRemoved, _): try check(.isNew, for: command)
        }
    }

    private func checkFounded(for command: SystemCommand) throws(SystemRefusal) {
        if case .initialize = command { return }
        guard cluster != nil else { throw .notInitialized }
    }

    /// Executes a command, or throws before changing anything. The flag `returns` allows the
    /// command to bring back a user that was removed.
    /// - Returns: the id of the changed entry, or an empty string if there is none.
    mutating func perform(
        _ command: SystemCommand,
        by actor: UserID?,
        index: LogIndex,
        returns: Bool
    ) throws(SystemRefusal) -> String {
        switch command {
        case .initialize(let founding): try found(founding)
        case .addMember(let member): try add(member)
        case .updateMember(let member): try update(member)
        case .removeMember(let id): try removeMember(id)
        case .drainMember(let id, let isDrained): try drain(id, isDrained)
        case .decommissionMember(let id): try decommission(id)
        case .readmitMember(let id): try readmit(id)
        case .replaceMember(let lost, let member): try replace(lost, with: member)
        case .placeShards(let targets, _): try place(targets)
        case .reportShard(let shard, let voters, let learners, let configurationIndex):
            try report(shard, voters, learners, configurationIndex)
        case .setSettings(let pairs): try set(pairs)
        case .putItem(let row, let oldName): try put(row, renaming: oldName, by: actor)
        case .removeItem(let subject, let name): try remove(subject, named: name, by: actor)
        case .putMailbox(let mailbox, let queue): try put(mailbox, for: queue)
        case .updateMailbox(let old, let new): try update(old, to: new)
        case .putView(let view, let oldName): try put(view, renaming: oldName)
        case .removeView(let view): try remove(view)
        case .addQuestion(let question, let name): try add(question, toArticle: name, by: actor)
        case .advanceWebhook(let name, let progress): try advance(webhook: name, to: progress)
        case .advanceTriggers(let progress): advanceTriggers(to: progress)
        case .skipEvent(let id, let name): try skip(event: id, ofWebhook: name)
        case .putBackup(let plan): put(plan)
        case .stopBackup: stopBackup()
        case .putStorage(let record): try put(record)
        case .stopStorage: stopStorage()
        case .reportBackup(let problem): try report(problem)
        case .reportProblems(let node, let problems): try report(problems, of: node)
        case .requestVerification: requestVerification()
        case .reportDamage(let group, let checked, let damage): report(damage, in: group, checked)
        case .finishVerification(let run): finishVerification(run)
        case .requestDrill: try requestDrill()
        case .reportDrill(let drill): try report(drill)
        case .restore(let restoration, let id, let members, let keepsTokens):
            try restore(restoration, as: id, members, keepsTokens: keepsTokens)
        case .openCluster(let sendsWaiting): try open(sendsWaiting: sendsWaiting)
        case .putUser(let entry): try put(entry, by: actor, index: index, returns: returns)
        case .removeUser(let id): try remove(id, index: index)
        case .setPresence(let id, let presence): try set(presence, of: id, by: actor)
        case .setPreferences(let id, let preferences): try set(preferences, of: id, index: index)
        case .beginNotification(let id): try beginNotification(to: id)
        case .markNotified(let id, let time): try markNotified(id, through: time)
        case .issueToken(let token): try issue(token)
        case .revokeToken(let id): try revoke(id)
        case .beginSession(let token): try begin(session: token)
        case .renewSession(let id): try renew(session: id)
        case .signInByProvider(let account, let token): try signIn(account, with: token)
        case .requireSingleSignOn(let isRequired, let session):
            try requireSingleSignOn(isRequired, from: session)
        case .setUp(let first): try setUp(first, index: index)
        case .endSession(let id, let token): try end(session: token, of: id)
        case .rotateTokenKey(let key): try rotateTokenKey(to: key)
        case .endCustomerSessions(let customer, let only): endSessions(of: customer, only: only)
        // Nothing to do here. `beginEpoch` only has to record the coordinator's epoch, which
        // happens for every accepted command that carries an epoch.
        case .beginEpoch: ""
        case .beginImport: ""
        case .beginIncarnation(let number): try begin(incarnation: number)
        case .planNight(let number, let boundary, let epoch):
            try plan(number, boundary: boundary, epoch: epoch)
        case .nightShardDone(let number, let shard, _): try nightDone(number, shard: shard)
        case .nightFinished(let number, _): try finish(number)
        case .noticeShardDone(let user, let generation, let shard, _):
            try markNotified(user, generation: generation, shard: shard)
        case .raiseClusterVersion(let version): try raise(to: version)
        case .reportVersion(let node, let known): try report(known, of: node)
        }
    }
}
