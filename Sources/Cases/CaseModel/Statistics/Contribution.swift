import Primitives

// A case's contribution to the statistics is a function of its record. A command adds the new
// contribution and subtracts the old one, so reopening, tagging, merging and spam need no rules of
// their own, and no count can fall below 0.

extension CaseStep {
    /// Returns how this command changes the statistics. `before` is the case before the command.
    package func statistics(after before: CaseRecord?) -> [StatisticsKey: CaseStatistics] {
        // A sample leaves no trace in the statistics, which erasing it would not correct.
        if record.isSample { return [:] }
        if audit.action == .comment, audit.before == nil, events.count == 1,
            record.milestones == before?.milestones
        {
            return [:]
        }
        var found: [StatisticsKey: CaseStatistics] = [:]
        let (old, new) = (before?.counted ?? [], record.counted)
        let (oldTags, newTags) = (before?.tagKeys ?? [], record.tagKeys)
        // Erasure leaves the numbers as they were reported. Tags are content, so they go.
        let (oldRows, newRows) = (record.isErased ? oldTags : [[]] + oldTags, [[]] + newTags)
        for milestone in old {
            let kept = new.contains(milestone) ? newRows : []
            record.count(milestone, under: oldRows.filter { !kept.contains($0) }, -1, in: &found)
        }
        for milestone in new {
            let kept = old.contains(milestone) ? oldRows : []
            record.count(milestone, under: newRows.filter { !kept.contains($0) }, 1, in: &found)
        }
        before?.countBacklogOfTags(-1, in: &found)
        record.countBacklogOfTags(1, in: &found)
        countBacklog(after: before, in: &found)
        let nothing = CaseStatistics()
        return found.filter { $0.value != nothing }
    }

    /// Counts the case's move between backlogs. A past backlog stays as it was.
    private func countBacklog(
        after before: CaseRecord?,
        in found: inout [StatisticsKey: CaseStatistics]
    ) {
        guard !record.isInSameBacklog(as: before) else { return }
        for (record, change) in [(before, Int64(-1)), (record, 1)] {
            guard let record, record.status.isLive else { continue }
            var key = StatisticsKey(record, agent: record.owner, at: self.record.updatedAt)
            for quarter in [key.quarter, StatisticsKey.now] {
                key.quarter = quarter
                found[key, default: CaseStatistics()].backlog.add(
                    Backlog(record.status, count: change)
                )
            }
        }
    }
}

extension CaseRecord {
    /// The milestones that the statistics count.
    fileprivate var counted: [Milestone] {
        // An answered case stays, or its owner could remove a bad result by calling it spam.
        if spam != nil, milestones[.firstResponse] == nil { return [] }
        guard let aside = milestones[.setAside] else { return milestones }
        return aside.value == 1 ? [] : milestones.filter { $0.kind == .thanked }
    }

    fileprivate var tagKeys: [[UInt8]] { tags.map { Array($0.utf8) } }

    fileprivate func isInSameBacklog(as other: CaseRecord?) -> Bool {
        status == other?.status && owner == other?.owner && queue == other?.queue
            && team == other?.team
    }

    private func key(of milestone: Milestone) -> StatisticsKey {
        var key = StatisticsKey(self, agent: milestone.agent, at: milestone.at)
        (key.queue, key.team) = (milestone.queue, milestone.team)
        return key
    }

    fileprivate func count(
        _ milestone: Milestone,
        under tags: [[UInt8]],
        _ times: Int64,
        in found: inout [StatisticsKey: CaseStatistics]
    ) {
        guard !tags.isEmpty else { return }
        var more = CaseStatistics()
        switch milestone.kind {
        case .created: more.created = 1
        case .firstResponse: more.firstAnswer = DurationSketch(milestone.at - createdAt)
        case .resolved:
            (more.resolved, more.solvedAtOnce) = (1, UInt64(milestone.value))
            more.solution = DurationSketch(milestone.at - createdAt)
        case .resolvedByAIAgent: more.resolvedByAI = 1
        case .reopened: more.reopened = 1
        case .closed: more.closed = 1
        case .rated: more.add(rating: milestone.value)
        case .thanked: more.thanks = 1
        case .firstResponseTarget, .nextResponseTarget, .resolutionTarget:
            (more.promised, more.inTime) = (1, UInt64(milestone.value))
        case .leftBacklog, .furtherContact, .setAside: return
        }
        var key = key(of: milestone)
        for tag in tags {
            key.tag = tag
            found[key, default: CaseStatistics()].add(more, times: times)
        }
    }

    /// Counts the case in its tags' backlogs, from its creation until it left the backlog. A tag can
    /// be added late or be erased, so unlike other backlogs these follow from the record.
    fileprivate func countBacklogOfTags(
        _ times: Int64,
        in found: inout [StatisticsKey: CaseStatistics]
    ) {
        guard !tags.isEmpty, counted[.created] != nil else { return }
        let left = milestones[.leftBacklog]
        let last = left.flatMap { CaseStatus(rawValue: $0.value) } ?? status
        var key = left.map(key(of:)) ?? StatisticsKey(self, agent: owner, at: updatedAt)
        let start = createdAt.rawValue / StatisticsKey.quarterMilliseconds
        let end = left == nil ? (StatisticsKey.now, times) : (key.quarter, -times)
        for (quarter, change) in [(start, times), end] {
            for tag in tagKeys {
                (key.quarter, key.tag) = (quarter, tag)
                found[key, default: CaseStatistics()].backlog.add(Backlog(last, count: change))
            }
        }
    }
}
