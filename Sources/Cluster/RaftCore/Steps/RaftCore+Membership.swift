import BinaryCoding
import Primitives

/// Membership changes. See section 6 of the Raft paper and chapter 4 of the thesis. A change takes
/// effect when it is applied.
extension RaftCore {
    /// Returns the reason why a change cannot be appended now, or nil if it can. The check uses the
    /// locally applied configuration, which may lag.
    func whyUnfit(_ entry: LogEntry) -> String? {
        // Refuse a membership change that cannot be decoded, because no replica could apply it.
        guard let change = ConfigurationChange(of: entry) else { return "it can't be read" }
        // A new leader must first apply the entries of earlier terms, because they may contain
        // membership changes.
        if pendingChangeIndex > log.applied {
            return "a change at index \(pendingChangeIndex) may not be applied"
        }
        if configuration.isJoint, !change.leavesJoint {
            return "the joint configuration must be left first"
        }
        if !configuration.isJoint, change.leavesJoint { return "there is no joint configuration" }
        if settings.strictChanges {
            if !hasCommittedInTerm { return "this leader has not committed in its term" }
            if endsOwnVote(change) { return "it ends the leader's vote: transfer leadership first" }
        }
        return nil
    }

    /// Whether this replica would no longer be a voter after `change`.
    private func endsOwnVote(_ change: ConfigurationChange) -> Bool {
        do throws(ConfigurationChangeError) {
            return try !outcome(of: change).configuration.voters.contains(id)
        } catch {
            return false  // An invalid change is skipped when it is applied.
        }
    }

    private func outcome(
        of change: ConfigurationChange
    ) throws(ConfigurationChangeError) -> ConfigurationChanger.Outcome {
        let changer = ConfigurationChanger(
            configuration: configuration,
            progress: progress,
            lastIndex: log.lastIndex
        )
        return try changer.apply(change)
    }

    /// Applies the membership change in `entry` and returns the resulting configuration.
    ///
    /// Call this if the configuration must be stored together with the applied state. Otherwise the
    /// `.applied` event applies the change. Repeated calls have no effect.
    ///
    /// An undecodable or invalid change is skipped. All replicas skip the same changes, because
    /// they have the same entry and configuration at this point.
    @discardableResult
    package mutating func applyConfigurationChange(_ entry: LogEntry) -> Configuration {
        guard entry.kind == .configurationChange, entry.index > changesAppliedThrough else {
            return configuration
        }
        precondition(entry.index <= log.committed, "only a committed change comes into force")
        changesAppliedThrough = entry.index
        changesApplying.removeAll { $0.index <= entry.index }
        guard let change = ConfigurationChange(of: entry) else { return configuration }
        let wasJoint = configuration.isJoint
        do throws(ConfigurationChangeError) {
            (configuration, progress) = try outcome(of: change)
        } catch {
            return configuration
        }
        configurationChanged()
        if wasJoint, !configuration.isJoint { settleMembership() }
        return configuration
    }

    /// Appends an empty entry after a joint membership change completes. A follower saves its
    /// commit index together with the entry. Its acknowledgement therefore proves that it has
    /// durably recorded the change as committed.
    private mutating func settleMembership() {
        guard role == .leader, settings.strictChanges else { return }
        let refusal = appendOwn([LogEntry(term: .zero, index: .zero)])
        precondition(refusal == nil, "an empty entry is never too large")
        settlingIndex = log.lastIndex
        broadcastAppend()
    }

    private mutating func configurationChanged() {
        guard role == .leader else { return }
        guard let own = progress[id], !own.isLearner else {
            // This leader was removed or demoted. Until it steps down, it does not count towards
            // the quorum.
            if settings.stepsDownOnRemoval { becomeFollower(term: term, lead: .none) }
            return
        }
        if advanceCommit() {
            // The membership change may have reduced the quorum size, so that more entries are now
            // committed. Notify the followers.
            releasePostponedReads()
            broadcastAppend()
        } else {
            // Contact new members now instead of at the next heartbeat.
            for peer in progress.ids where peer != id { sendAppend(to: peer, evenEmpty: false) }
        }
        if transferee != .none, !configuration.voters.contains(transferee) { transferee = .none }
    }

    /// Proposes the entry that ends joint consensus, if `autoLeave` is set and no other membership
    /// change is pending. Called after each applied entry. A leadership transfer blocks this
    /// proposal, so it is also retried when a transfer is aborted.
    mutating func leaveJointIfDue() {
        guard configuration.autoLeave, role == .leader, log.applied >= pendingChangeIndex else {
            return
        }
        guard settings.strictChanges else {
            _ = propose([LogEntry(.leaveJoint)])
            return
        }
        guard hasCommittedInTerm else { return }
        if configuration.voters.incoming.contains(id) {
            _ = propose([LogEntry(.leaveJoint)])
        } else {
            handOver()
        }
    }

    /// Transfers leadership to an active voter of the new configuration, which then completes the
    /// membership change. Prefers voters that have all committed entries. Repeated calls rotate
    /// through the candidates, in case one of them is down.
    private mutating func handOver() {
        guard transferee == .none else { return }
        let alive = configuration.voters.incoming.voters.filter {
            $0 != id && progress[$0]?.recentActive == true
        }
        let ready = alive.filter { voter in
            progress[voter].map { $0.match >= log.committed } ?? false
        }
        let candidates = ready.isEmpty ? alive : ready
        guard let next = candidates.filter({ $0 > lastAsked }).min() ?? candidates.min() else {
            return
        }
        lastAsked = next
        _ = transferLeadership(to: next)
    }

    /// Resets the progress of all members, at startup or after restoring a snapshot.
    mutating func rebuildProgress() {
        precondition(configuration.isValid, "a configuration is checked where it comes in")
        progress = progress.emptied()
        let next = max(log.lastIndex, LogIndex(1))
        for member in configuration.members {
            progress[member] = progress.newcomer(
                next: next,
                isLearner: configuration.learners.contains(member),
                recentActive: true
            )
        }
    }
}

extension ConfigurationChange {
    /// Decodes the change in an entry. Returns nil if the entry is not a configuration change or is
    /// malformed.
    init?(of entry: LogEntry) {
        guard entry.kind == .configurationChange else { return nil }
        var reader = ByteReader(entry.payload)
        do throws(ProtoDecodingError) {
            try self.init(from: &reader)
            try reader.finish()
        } catch {
            return nil
        }
    }
}
