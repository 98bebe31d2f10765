import Primitives

extension QueueService {
    /// Returns the SLA's time limit for a priority, or nil if none is configured.
    package func time(for target: SLAMetric, _ priority: Priority) -> TimeSpan? {
        let fitting = levels.filter { $0.metric == target }
        let level =
            fitting.first { $0.priority == priority } ?? fitting.first { $0.priority == nil }
        return level?.within
    }
}

extension ServiceClock {
    /// The stage that this SLA clock enters next: `near` (deadline approaching) or `late`
    /// (deadline missed).
    var nextStage: Stage { stage == .running && nearAt < dueAt ? .near : .late }

    /// The time at which this SLA clock reaches `nextStage`. Nil if the clock is paused
    /// or its deadline is already missed.
    package var nextAt: Timestamp? {
        let at = nextStage == .near ? nearAt : dueAt
        return stage == .late || at == .distantFuture ? nil : at
    }
}

extension ServiceClock.Stage: Comparable {
    /// Orders stages by elapsed time: running, near, late.
    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension CaseRecord {
    /// Returns the SLA clock for `goal`. Nil if the customer is not waiting or no service
    /// level applies.
    package func clock(_ goal: ServiceGoal) -> ServiceClock? {
        switch goal {
        case .answer: answerClock
        case .solution: solutionClock
        }
    }

    /// Returns the SLA deadline for `goal`. Nil while the countdown is paused or the case
    /// is deleted.
    package func slaDueAt(_ goal: ServiceGoal) -> Timestamp? {
        guard status != .deleted else { return nil }
        return clock(goal).flatMap { $0.dueAt == .distantFuture ? nil : $0.dueAt }
    }

    /// The earliest SLA deadline.
    package var slaDueAt: Timestamp? {
        guard let answer = slaDueAt(.answer) else { return slaDueAt(.solution) }
        return min(answer, slaDueAt(.solution) ?? answer)
    }

    /// The time by which work lists sort the case. Nil if it has no deadline, and nobody waits.
    package var rankedAt: Timestamp? {
        // A visitor waits on the line, so a chat that nobody has taken stands before every email.
        guard ringsUntil == nil else { return queuedAt + .days(-3_650) }
        return slaDueAt ?? standInDueAt
    }

    /// Advances the SLA deadline for `goal` by one stage: first to near, then to missed.
    mutating func mark(_ goal: ServiceGoal) {
        guard let stage = clock(goal)?.nextStage else { return }
        switch goal {
        case .answer: answerClock?.stage = stage
        case .solution: solutionClock?.stage = stage
        }
    }

    /// Returns the case with its deadlines recomputed from the queue's current settings.
    package func renewed(_ service: QueueService?, at: Timestamp) -> CaseRecord {
        var record = self
        record.setClocks(service, at: at)
        record.setNoReplyTimes(service)
        return record
    }

    /// Recomputes the SLA clocks. New SLAs and business hours take effect at a
    /// case's next change.
    mutating func setClocks(_ service: QueueService?, at: Timestamp) {
        standInDueAt = nil
        // Service-level deadlines are not updated while the case is deleted.
        guard status != .deleted else { return }
        let service = isSample && service?.levels.isEmpty != false ? .ofSamples : service
        if !status.isLive { waitsSince = nil }
        // An AI agent's question stops no clock.
        let isCustomersTurn = status == .pending && assigneeRole != .aiAgent
        let isWorkedOn = status.isLive && status != .parked && !isCustomersTurn
        if isWorkedOn {
            workedOnSince = workedOnSince ?? at
        } else if let since = workedOnSince {
            let time = service?.hours.time(from: since, to: at) ?? at - since
            workTime = TimeSpan(milliseconds: workTime.milliseconds + time.milliseconds)
            workedOnSince = nil
        }
        let answer: SLAMetric = firstResponseAt == nil ? .firstResponse : .nextResponse
        answerClock = clock(answer, since: waitsSince, service, before: answerClock, at: at)
        solutionClock = clock(
            .resolution,
            since: workedOnSince,
            used: workTime,
            service,
            before: solutionClock,
            at: at
        )
        if slaDueAt == nil { standInDueAt = standIn(for: answer, service) }
    }

    /// Returns the deadline that the case would have with the targets of the cases around it, so
    /// that it sorts among them by its wait.
    private func standIn(for answer: SLAMetric, _ service: QueueService?) -> Timestamp? {
        let isUnattended = stage == .unassigned || stage == .offered || stage == .toAnswer
        guard let since = waitsSince ?? (isUnattended ? queuedAt : nil) else { return nil }
        if var others = service, !(others.levels.isEmpty && others.standInLevels.isEmpty) {
            if others.levels.isEmpty { others.levels = others.standInLevels }
            for target in [answer, .firstResponse, .nextResponse, .resolution] {
                guard let time = others.time(for: target, priority) else { continue }
                return others.hours.adding(time, to: since)
            }
        }
        // Without any target to go by, each step of priority is worth a day of waiting.
        return since + .days(Int64(Priority.normal.rawValue) - Int64(priority.rawValue))
    }

    private func clock(
        _ target: SLAMetric,
        since: Timestamp?,
        used: TimeSpan = .seconds(0),
        _ service: QueueService?,
        before: ServiceClock?,
        at: Timestamp
    ) -> ServiceClock? {
        guard let service, let within = service.time(for: target, priority) else { return nil }
        guard let since else {
            guard target == .resolution, let before else { return nil }
            let never = Timestamp.distantFuture
            return ServiceClock(nearAt: never, dueAt: never, stage: before.stage)
        }
        func end(of milliseconds: Int64) -> Timestamp {
            let left = TimeSpan(milliseconds: max(0, milliseconds - used.milliseconds))
            return service.hours.adding(left, to: since)
        }
        func isOver(_ milliseconds: Int64) -> Bool {
            used.milliseconds >= milliseconds || end(of: milliseconds) <= at
        }
        let near = within.milliseconds / 5 * 4
        let reached: ServiceClock.Stage =
            isOver(within.milliseconds) ? .late : isOver(near) ? .near : .running
        return ServiceClock(
            nearAt: end(of: near),
            dueAt: end(of: within.milliseconds),
            // The stage never advances here. It can go back from `.near` to `.running` if the
            // deadline has moved. `.late` never goes back, because the missed deadline has already
            // been counted.
            stage: before?.stage == .late ? .late : min(before?.stage ?? .running, reached)
        )
    }
}
