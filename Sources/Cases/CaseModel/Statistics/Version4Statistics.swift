import Primitives

extension CaseStep {
    /// Counts the events of a case that began below cluster version 5, and so has no milestones.
    /// Below that version the result must never change, because logs are replayed. From it on,
    /// nothing is subtracted, since the row that counted it is unknown, and only the first
    /// resolution counts.
    func statisticsOfVersion4(
        after before: CaseRecord?,
        by actor: Actor,
        under rules: ClusterVersion
    ) -> [StatisticsKey: CaseStatistics] {
        // Fast path for the most common command, which changes no statistics: a plain comment on an
        // already answered case with no running deadline.
        if audit.action == .comment, audit.before == nil, events.count == 1, record.answers != 1,
            before?.hasClocks == false
        {
            return [:]
        }
        var found: [StatisticsKey: CaseStatistics] = [:]
        func count(_ agent: PrincipalID?, _ change: (inout CaseStatistics) -> Void) {
            let key = StatisticsKey(record, agent: agent, at: record.updatedAt)
            change(&found[key, default: CaseStatistics()])
        }
        let age = DurationSketch(record.updatedAt - record.createdAt)
        if before == nil { count(nil) { $0.created += 1 } }
        // An answered phone call is an answer of the agent who spoke, not of the phone system.
        let hasSpoken = actor.role == .intake && record.answers > before?.answers ?? 0
        let speaker = hasSpoken ? events.lazy.compactMap(\.callAgent).first : nil
        if before?.answers ?? 0 == 0, record.answers > 0 {
            count(hasSpoken ? speaker : actor.id) { $0.firstAnswer.add(age) }
        }
        let isThanks = audit.action == .thanks
        if isThanks { count(actor.id) { $0.thanks += 1 } }
        // Use the status before deletion, so that a restored case is not counted as solved or
        // closed again.
        let status = before?.statusOutsideTrash
        let isEnd = record.status == .resolved || record.status == .closed
        // Avoid counting a solution twice. If a customer's reply reopened the case and staff
        // resolve it again without answering, it is still the same solution.
        let isSameSolution =
            before?.answeredSolution != nil && record.reopenCount == before?.reopenCount
        let isMerge = audit.action == .merge
        let isSolution = isEnd && !isThanks && !isMerge && !isSameSolution && status?.isLive == true
        let isByAIAgent = record.assistance?.outcome == .resolved
        if isSolution, isByAIAgent {
            count(record.owner) { $0.resolvedByAI += 1 }
        } else if isSolution, record.status == .resolved || record.isAnswered,
            rules < 5 || record.reopenCount == 0
        {
            count(record.owner) {
                $0.resolved += 1
                $0.solution.add(age)
            }
        }
        if isThanks, record.status == .closed {
            // A follow-up that was only a thank-you was no matter of its own.
            let began = StatisticsKey(record, agent: nil, at: record.createdAt)
            found[began, default: CaseStatistics()].created -= 1
        } else if record.status == .closed, status != .closed, !isMerge {
            count(record.owner) {
                $0.closed += 1
                if record.wasSolvedAtOnce, !isByAIAgent { $0.solvedAtOnce += 1 }
            }
        }
        if record.reopenCount > before?.reopenCount ?? 0, rules < 5 || record.reopenCount == 1 {
            count(before?.owner) { $0.reopened += 1 }
        }
        // Only a person's reply counts for the service levels. Automatic and AI replies are
        // ignored.
        let isAnswer = hasSpoken || actor.role.isPerson && events.contains(where: \.isPublicText)
        for (goal, isKept) in [(ServiceGoal.answer, isAnswer), (.solution, isSolution)] {
            // A missed deadline was already counted when the case was marked late.
            guard let clock = before?.clock(goal), clock.stage != .late else { continue }
            if isKept {
                count(actor.role.isStaff ? actor.id : speaker ?? record.owner) {
                    $0.promised += 1
                    if record.updatedAt <= clock.dueAt { $0.inTime += 1 }
                }
            } else if record.clock(goal)?.stage == .late {
                count(record.owner) { $0.promised += 1 }
            }
        }
        if let survey = record.survey, before?.survey == nil {
            count(record.owner) { $0.add(rating: survey.rating) }
        }
        countBacklog(after: before, in: &found)
        return found
    }
}

extension CaseRecord {
    /// True if the case was solved on first contact. Staff must have sent exactly one written
    /// reply, or have spoken with the customer and sent none.
    fileprivate var wasSolvedAtOnce: Bool {
        reopenCount == 0 && !wasHandedOn && !hasAskedTwice
            && (answers == 1 || answers == 0 && hasSpoken)
    }
}
