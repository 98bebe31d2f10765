import ClusterPrimitives

extension QueueService {
    /// How soon something is promised for a priority; nil for no promise.
    package func time(for promise: ServicePromise, _ priority: Priority) -> TimeSpan? {
        let fitting = levels.filter { $0.promise == promise }
        let level =
            fitting.first { $0.priority == priority } ?? fitting.first { $0.priority == nil }
        return level?.within
    }
}

extension ServiceClock {
    /// The stage that the next mark sets.
    var nextStage: Stage { stage == .running && nearAt < dueAt ? .near : .late }

    /// When it is to be marked next; nil once it is late, and while it stands.
    package var nextAt: Timestamp? {
        let at = nextStage == .near ? nearAt : dueAt
        return stage == .late || at == .distantFuture ? nil : at
    }
}

extension ServiceClock.Stage: Comparable {
    /// By how much is over.
    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension CaseRecord {
    /// What was promised there; nil where nobody waits, or nothing was.
    package func clock(_ goal: ServiceGoal) -> ServiceClock? {
        switch goal {
        case .answer: answerClock
        case .solution: solutionClock
        }
    }

    /// When a promise is broken; nil while its clock stands, as in the bin.
    package func promisedAt(_ goal: ServiceGoal) -> Timestamp? {
        guard status != .deleted else { return nil }
        return clock(goal).flatMap { $0.dueAt == .distantFuture ? nil : $0.dueAt }
    }

    /// When the first promise is broken.
    package var promisedAt: Timestamp? {
        guard let answer = promisedAt(.answer) else { return promisedAt(.solution) }
        return min(answer, promisedAt(.solution) ?? answer)
    }

    /// Marks a clock whose next time has come.
    mutating func mark(_ goal: ServiceGoal) {
        guard let stage = clock(goal)?.nextStage else { return }
        switch goal {
        case .answer: answerClock?.stage = stage
        case .solution: solutionClock?.stage = stage
        }
    }

    /// The same case with the times that its queue sets now.
    package func renewed(_ service: QueueService?, at: Timestamp) -> CaseRecord {
        var record = self
        record.setClocks(service, at: at)
        record.setSilenceTimes(service)
        return record
    }

    /// What is promised as the case stands now. New levels and hours hold from a case's next change on.
    mutating func setClocks(_ service: QueueService?, at: Timestamp) {
        // In the bin they stand as they were.
        guard status != .deleted else { return }
        if !status.isLive { waitsSince = nil }
        let isWorkedOn = status.isLive && status != .parked && status != .pending
        if isWorkedOn {
            workedOnSince = workedOnSince ?? at
        } else if let since = workedOnSince {
            let time = service?.hours.time(from: since, to: at) ?? at - since
            workTime = TimeSpan(milliseconds: workTime.milliseconds + time.milliseconds)
            workedOnSince = nil
        }
        let answer: ServicePromise = firstResponseAt == nil ? .firstAnswer : .nextAnswer
        answerClock = clock(answer, since: waitsSince, service, before: answerClock, at: at)
        solutionClock = clock(
            .solution,
            since: workedOnSince,
            used: workTime,
            service,
            before: solutionClock,
            at: at
        )
    }

    private func clock(
        _ promise: ServicePromise,
        since: Timestamp?,
        used: TimeSpan = .seconds(0),
        _ service: QueueService?,
        before: ServiceClock?,
        at: Timestamp
    ) -> ServiceClock? {
        guard let service, let within = service.time(for: promise, priority) else { return nil }
        guard let since else {
            guard promise == .solution, let before else { return nil }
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
            // A late promise was counted, so it stays late. A warning stays as long as it is true, also over a pause.
            stage: before?.stage == .late ? .late : min(before?.stage ?? .running, reached)
        )
    }
}
