import CaseModel
import DirectorySupport
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseCoordinator
@testable import CaseDirectory
@testable import NaiveShard

@Suite(.short) struct SweepTests {
    /// Goal: the coordinator tells a shard to fire its timers (a "sweep") within 1 s of their due
    /// time, never early, and sends no needless requests.
    /// Method: add cases with random due times, some earlier than the shard's first due time.
    /// Inject no faults.
    @Test(arguments: Seeds.scaled(1...8))
    func sweepsBeginWithinASecond(seed: UInt64) throws {
        var world = CoordinatorSimulation(seed: seed, shardCount: 40)
        world.elect()
        world.run(milliseconds: 1_000)
        for _ in 0..<400 {
            let position = Int.random(in: 0..<40, using: &world.random)
            let delay = TimeSpan(milliseconds: Int64.random(in: 0...20_000, using: &world.random))
            for _ in 0..<Int.random(in: 1...3, using: &world.random) {
                world.addCase(to: position, dueAt: world.now + delay)
            }
            world.tick()
        }
        // Make cases due on all 40 shards at once. That is more shards than the coordinator may
        // sweep concurrently.
        let together = world.now + .seconds(3)
        for position in 0..<40 {
            for _ in 0..<30 { world.addCase(to: position, dueAt: together) }
        }
        world.run(milliseconds: 25_000)
        for shard in world.shards {
            for known in shard.cases {
                let closedAt = try #require(known.closedAt, "SIM_SEED=\(seed)")
                let late = try (closedAt - #require(world.dueTimes[known.id])).milliseconds
                #expect((0...1_000).contains(late), "SIM_SEED=\(seed) late by \(late) ms")
            }
            // A sweep (a request to fire due timers) should rarely find nothing to do. Allow one
            // such sweep at startup, one per minute, and a few for due-time notifications that race
            // with a sweep's response.
            let empty = world.sweeps[shard.shard, default: []].count { $0 == 0 }
            #expect(empty <= 1 + 2 + 3, "SIM_SEED=\(seed)")
        }
    }

    /// Goal: a shard with many batches of due cases does not delay the first batch of other shards.
    @Test func busyShardDoesNotStarveOtherSweeps() {
        var world = CoordinatorSimulation(seed: 1, shardCount: 64)
        world.pageMax = 1
        let due = world.now
        for position in 0..<64 {
            for _ in 0..<50 { world.addCase(to: position, dueAt: due) }
        }
        world.elect()
        world.run(milliseconds: 1_000)
        #expect(world.sweeps.count == 64)
        world.run(milliseconds: 60_000)
        #expect(world.shards.allSatisfy { $0.firstDue == nil })
        #expect(world.outMax <= PlannerLimits.sweepsInFlightMax)
    }

    @Test(arguments: [40, 256, 1_024])
    func everySweepBeginsWithinItsSecond(shards: Int) {
        var world = CoordinatorSimulation(seed: 1, shardCount: shards)
        for position in 0..<shards { world.addCase(to: position, dueAt: world.now) }
        world.elect()
        world.run(milliseconds: 1_000)
        #expect(world.shards.allSatisfy { $0.firstDue == nil })
    }

    @Test func aLoneDueShardGetsAWholePage() {
        let epoch = Epoch(incarnation: 1, term: Term(1))
        var (planner, attempts) = (SweepPlanner(epoch: epoch, shardCount: 40), UInt64(0))
        let effects = planner.announced(ShardID(3), dueAt: .zero, &attempts)
        guard case .send(_, .sweep(_, _, let limit, _, _), _)? = effects.first else {
            Issue.record("no sweep in \(effects)")
            return
        }
        #expect(limit == PlannerLimits.pageCasesMax)
    }

    /// Goal: cases that became due while there was no coordinator are handled immediately after
    /// recovery.
    @Test func outagesAreCaughtUp() {
        var world = CoordinatorSimulation(seed: 1, shardCount: 8)
        world.elect()
        world.run(milliseconds: 1_000)
        world.depose(forgets: true)
        for position in 0..<8 { world.addCase(to: position, dueAt: world.now + .seconds(5)) }
        world.run(milliseconds: 3_600_000)
        #expect(world.shards.allSatisfy { $0.firstDue != nil })
        world.elect()
        world.run(milliseconds: 1_000)
        #expect(world.shards.allSatisfy { $0.firstDue == nil })
    }

    @Test(arguments: [5_000, 5_300, 5_600] as [Int64])
    func anIdleCoordinatorIsAwakeBeforeATimerFallsDue(delay: Int64) throws {
        var world = CoordinatorSimulation(seed: 1, shardCount: 2)
        world.elect()
        #expect(!world.isIdle)
        world.run(milliseconds: 1_000)
        world.addCase(to: 1, dueAt: world.now + TimeSpan(milliseconds: delay))
        world.run(milliseconds: 500)
        #expect(world.isIdle)
        world.runResting(milliseconds: 8_000)
        let known = try #require(world.shards[1].cases.first)
        let late = try #require(known.closedAt) - #require(world.dueTimes[known.id])
        // The command takes one or two ticks.
        #expect(late.milliseconds <= 2 * CoordinatorSimulation.tickMilliseconds)
    }

    @Test func anIdleCoordinatorStillFindsATimerThatWasNotAnnounced() {
        var world = CoordinatorSimulation(seed: 1, shardCount: 2)
        world.elect()
        world.run(milliseconds: 1_000)
        world.addCase(to: 1, dueAt: world.now + .seconds(1), notifies: false)
        #expect(world.isIdle)
        world.runResting(milliseconds: 62_000)
        #expect(world.shards[1].firstDue == nil)
    }

    /// Goal: if the coordinator misses the notification of a due time, the case is handled at most
    /// a minute late.
    @Test func missedDueNotificationDelaysAtMostAMinute() {
        var world = CoordinatorSimulation(seed: 1, shardCount: 2)
        world.elect()
        world.run(milliseconds: 1_000)
        world.addCase(to: 1, dueAt: world.now + .seconds(1), notifies: false)
        world.run(milliseconds: 62_000)
        #expect(world.shards[1].firstDue == nil)
    }

    /// Goal: a sweep is a write, so a shard gets none between the first and its earliest timer.
    @Test func idleShardGetsNoSweeps() {
        var world = CoordinatorSimulation(seed: 1, shardCount: 2)
        world.addCase(to: 1, dueAt: world.now + .seconds(3_600))
        world.elect()
        world.run(milliseconds: 1_000)
        let first = world.sweeps
        world.run(milliseconds: 200_000)
        #expect(first.count == 2 && world.sweeps == first)
    }

    /// Goal: a shard that responds but makes no progress is not polled in a tight loop.
    @Test func stuckShardIsNotPolledInATightLoop() {
        var sweeps = SweepPlanner(epoch: Epoch(incarnation: 1, term: Term(1)), shardCount: 1)
        var attempts: UInt64 = 0
        var asked = 0
        for tick in Int64(0)..<100 {
            let now = Timestamp(rawValue: 1_000 + tick * 100)
            var effects = sweeps.tick(now: now, &attempts)
            while let effect = effects.popLast() {
                guard case .send(_, .sweep(_, let asOf, _, _, _), let attemptID) = effect else {
                    continue
                }
                asked += 1
                let stuck = ShardAnswer.page(count: 0, more: true, nextDueAt: asOf)
                effects += sweeps.answered(attemptID.attempt, stuck, &attempts)
            }
        }
        #expect((10...25).contains(asked), "asked \(asked) times in ten seconds")
    }
}

@Suite(.short) struct CoordinatorFailoverTests {
    /// Goal: despite losses and failovers, each case closes once and not early, and archive runs
    /// run in order and only once. All work completes after the faults end.
    /// Method: inject losses, delays, elections, stale coordinators and clock jumps, then run
    /// without faults.
    @Test(arguments: Seeds.scaled(1...16))
    func faultsLoseNothing(seed: UInt64) throws {
        var world = CoordinatorSimulation(seed: seed, shardCount: 6, schedule: "every 5s")
        world.pageMax = 3
        world.cluster.must(.putUser(.agent("anna")), .putUser(.agent("bo")))
        world.isFaulty = true
        world.elect()
        for tick in 0..<900 {
            let position = Int.random(in: 0..<6, using: &world.random)
            let delay = TimeSpan(milliseconds: Int64.random(in: 0...9_000, using: &world.random))
            world.addCase(to: position, dueAt: world.now + delay)
            switch Int.random(in: 0..<150, using: &world.random) {
            case 0: world.elect()
            case 1: world.depose(forgets: Bool.random(using: &world.random))
            case 2 where world.isLeaderless, 3 where world.isLeaderless: world.elect()
            case 4: world.clockError = Int64.random(in: -2_000...2_000, using: &world.random)
            case 5:
                world.apply(.removeUser(UserID(tick % 2 == 0 ? "anna" : "bo")))
            case 6: world.apply(.putUser(.agent(tick % 2 == 0 ? "anna" : "bo")))
            default: break
            }
            world.tick()
        }
        world.isFaulty = false
        world.elect()
        // Run without faults for 50 s to clear the backlog before counting archive runs. With a
        // backlog, a job can take so long that the next one is skipped.
        world.run(milliseconds: 50_000)
        let calm = world.cluster.state.nextNightNumber
        world.run(milliseconds: 50_000)

        let state = world.cluster.state
        #expect(world.coordinators.count == 1, "SIM_SEED=\(seed)")
        for shard in world.shards {
            #expect(shard.firstDue == nil, "SIM_SEED=\(seed)")
            #expect(shard.night >= state.nextNightNumber - 2, "SIM_SEED=\(seed)")
            for known in shard.cases {
                let closedAt = try #require(known.closedAt)
                let dueAt = try #require(world.dueTimes[known.id])
                #expect(known.status == .archived, "SIM_SEED=\(seed)")
                #expect(dueAt <= closedAt && closedAt < shard.boundary, "SIM_SEED=\(seed)")
            }
        }
        checkNights(state, calmSince: calm, seed: seed)
        #expect(state.pendingNotices == [], "SIM_SEED=\(seed)")
        for name in ["anna", "bo"] {
            let isGone = state.user(UserID(name)) == nil
            #expect(
                world.shards.allSatisfy { $0.gone.contains(UserID(name)) == isGone },
                "SIM_SEED=\(seed)"
            )
        }
        #expect(try world.cluster.reloaded() == state)
    }

    private func checkNights(_ state: SystemState, calmSince calm: UInt64, seed: UInt64) {
        for (night, next) in zip(state.archiveRuns, state.archiveRuns.dropFirst()) {
            #expect(next.number == night.number + 1, "SIM_SEED=\(seed)")
            #expect(night.boundary < next.boundary, "SIM_SEED=\(seed)")
            #expect(night.finishedAt != nil, "SIM_SEED=\(seed)")
            #expect(night.shardsDone.count == state.shardCount, "SIM_SEED=\(seed)")
            #expect(night.epoch <= next.epoch, "SIM_SEED=\(seed)")
            if night.number > calm {
                #expect(next.boundary - night.boundary == .seconds(5), "SIM_SEED=\(seed)")
            }
        }
        for night in state.archiveRuns {
            #expect(night.boundary.rawValue % 5_000 == 0, "SIM_SEED=\(seed)")
            #expect(night.boundary <= night.plannedAt, "SIM_SEED=\(seed)")
            if night.number > calm {
                #expect(night.plannedAt - night.boundary <= .seconds(1), "SIM_SEED=\(seed)")
            }
        }
    }

    /// Goal: a deposed coordinator that resumes after a stall changes nothing and stops.
    @Test func aDeposedCoordinatorStops() {
        var world = CoordinatorSimulation(seed: 1, shardCount: 2)
        world.elect()
        world.run(milliseconds: 500)
        world.elect()
        world.run(milliseconds: 500)
        #expect(world.coordinators.map(\.term) == [world.cluster.term])
        #expect(world.stopped == 1)
    }

    @Test func stoppedCoordinatorEmitsNoEffects() {
        let cluster = TestCluster.founded()
        let old = Epoch(incarnation: 1, term: .zero)
        var coordinator = Coordinator(epoch: old, shardCount: 4)
        let tick = CoordinatorEvent.tick(now: cluster.now, state: cluster.state, zone: .utc)
        let effects = coordinator.step(tick)
        // The coordinator sends two commands to each shard: `sweep` and `endReservations`.
        #expect(effects.count == 8)
        guard case .send(_, _, let attemptID)? = effects.first else {
            Issue.record("\(effects)")
            return
        }
        #expect(coordinator.step(.shardAnswered(attemptID, .staleEpoch)) == [.stop])
        #expect(coordinator.step(tick) == [])
    }

    /// Goal: responses to earlier attempts and duplicate responses are ignored.
    @Test func lateAndDuplicateResponsesAreIgnored() {
        let cluster = TestCluster.founded(shards: 1)
        var coordinator = Coordinator(epoch: cluster.epoch, shardCount: 1)
        let tick = CoordinatorEvent.tick(now: cluster.now, state: cluster.state, zone: .utc)
        guard case .send(_, _, let first)? = coordinator.step(tick).first else {
            Issue.record("no sweep")
            return
        }
        for _ in 0..<PlannerLimits.timeoutTicks { #expect(coordinator.step(tick) == []) }
        guard case .send(_, _, let second)? = coordinator.step(tick).first else {
            Issue.record("no second try")
            return
        }
        #expect(first != second)
        let more = ShardAnswer.page(count: 1, more: true, nextDueAt: nil)
        // Deliver a stale response, the current response and a duplicate. Only the current response
        // makes the next tick request another page.
        for (answered, pages) in [(first, 0), (second, 1), (second, 0)] {
            #expect(coordinator.step(.shardAnswered(answered, more)) == [])
            #expect(coordinator.step(tick).count == pages)
        }
    }

    /// Goal: a node that becomes coordinator again ignores responses to requests from its earlier
    /// epoch. An old refusal must not stop the new coordinator, and an old result must not be
    /// mistaken for the response to a new request.
    @Test func responsesFromAnEarlierEpochAreIgnored() {
        let cluster = TestCluster.founded(shards: 1)
        let tick = CoordinatorEvent.tick(now: cluster.now, state: cluster.state, zone: .utc)
        var first = Coordinator(epoch: Epoch(incarnation: 1, term: Term(1)), shardCount: 1)
        var second = Coordinator(epoch: Epoch(incarnation: 1, term: Term(3)), shardCount: 1)
        guard case .send(_, _, let asked)? = first.step(tick).first,
            case .send(_, _, let asks)? = second.step(tick).first
        else {
            Issue.record("no sweep")
            return
        }
        let more = ShardAnswer.page(count: 1, more: true, nextDueAt: nil)
        #expect(second.step(.shardAnswered(asked, .staleEpoch)) == [])
        for (answered, pages) in [(asked, 0), (asks, 1)] {
            #expect(second.step(.shardAnswered(answered, more)) == [])
            #expect(second.step(tick).count == pages)
        }
    }
}

/// Drives the coordinator step by step with responses that the simulation rarely produces.
@Suite(.short) struct CoordinatorStepTests {
    private func tick(_ cluster: TestCluster) -> CoordinatorEvent {
        .tick(now: cluster.now, state: cluster.state, zone: .utc)
    }

    /// Returns the shard commands and their attempt IDs, except `sweep` and `endReservations`.
    private func told(
        _ effects: [CoordinatorEffect]
    ) -> [(command: ShardCommand, attemptID: AttemptID)] {
        effects.compactMap { effect in
            guard case .send(_, let command, let attemptID) = effect else { return nil }
            if case .sweep = command { return nil }
            if case .endReservations = command { return nil }
            return (command, attemptID)
        }
    }

    /// Goal: if an agent is removed and then added again, the shard learns of this in the right
    /// order. `assigneeBack` is not sent while `assigneeGone` is still in flight.
    @Test func assigneeBackWaitsForInFlightAssigneeGone() throws {
        var cluster = TestCluster.founded(shards: 1)
        let anna = UserID("anna")
        let reviewer = UserRecord(id: anna, role: .reviewer)
        cluster.must(.putUser(.agent("anna")), .putUser(reviewer))
        var coordinator = Coordinator(epoch: cluster.epoch, shardCount: 1)
        let gone = try #require(told(coordinator.step(tick(cluster))).first)
        #expect(
            gone.command == .assigneeGone(epoch: cluster.epoch, user: anna, limit: 250)
        )
        cluster.must(.putUser(.agent("anna")))
        for _ in 1..<PlannerLimits.timeoutTicks {
            #expect(told(coordinator.step(tick(cluster))).isEmpty)
        }
        // `assigneeGone` has timed out and can no longer reach the shard's log, so the coordinator now
        // sends `assigneeBack`.
        let later = (0..<3).flatMap { _ in told(coordinator.step(tick(cluster))) }
        #expect(
            later.map(\.command) == [.assigneeBack(epoch: cluster.epoch, user: anna)]
        )
        let page = ShardAnswer.page(count: 0, more: false, nextDueAt: nil)
        #expect(coordinator.step(.shardAnswered(gone.attemptID, page)) == [])
    }

    /// Goal: `beginNight` is sent again to a shard that does not know of the current archive run.
    @Test func beginNightIsResentToAShardThatLostIt() throws {
        var cluster = TestCluster.founded(shards: 1)
        cluster.advance(.days(2))
        cluster.must(.planNight(number: 1, boundary: cluster.now, epoch: cluster.epoch))
        var coordinator = Coordinator(epoch: cluster.epoch, shardCount: 1)
        let begin = ShardCommand.beginNight(
            epoch: cluster.epoch,
            night: 1,
            boundary: cluster.now
        )
        let archive = ShardCommand.archivePage(
            epoch: cluster.epoch,
            night: 1,
            boundary: cluster.now,
            limit: 31
        )
        let page = ShardAnswer.page(count: 0, more: true, nextDueAt: nil)
        var step = try #require(told(coordinator.step(tick(cluster))).first)
        #expect(step.command == begin)
        #expect(coordinator.step(.shardAnswered(step.attemptID, page)) == [])
        step = try #require(told(coordinator.step(tick(cluster))).first)
        #expect(step.command == archive)
        #expect(coordinator.step(.shardAnswered(step.attemptID, .failed)) == [])
        step = try #require(told(coordinator.step(tick(cluster))).first)
        #expect(step.command == begin)
    }
}

@Suite(.short) struct NightSimulationTests {
    /// Builds the Central European zone rules by hand, so that these tests need no zone files.
    static func stockholm() throws -> ZoneRules {
        let footer = "CET-1CEST,M3.5.0,M10.5.0/3"
        return try ZoneRules(tzif: ZoneFiles.build(offsets: [3_600, 7_200], footer: footer))
    }

    /// Goal: the archive run runs exactly once per calendar day and on time, across both daylight
    /// saving transitions.
    /// Method: simulate the seconds around each job for a year, with occasional failovers.
    @Test(arguments: ["00:00", "02:00", "02:30", "03:00", "23:45"])
    func nightlyJobRunsOncePerDayForAYear(time: String) throws {
        let zone = try Self.stockholm()
        var world = CoordinatorSimulation(seed: 7, shardCount: 2, schedule: time, zone: zone)
        let schedule = try #require(ArchiveSchedule(time))
        world.elect()
        world.run(milliseconds: 500)
        var planned: [Timestamp] = []
        for day in 0..<366 {
            if day % 50 == 49 { world.elect() }
            let boundary = schedule.next(after: world.now, in: zone)
            let quiet = boundary.rawValue - world.now.rawValue - 1_000
            world.trueTime +=
                quiet / CoordinatorSimulation.tickMilliseconds
                * CoordinatorSimulation.tickMilliseconds
            world.run(milliseconds: 5_000)
            let night = try #require(world.cluster.state.lastArchiveRun)
            #expect(night.boundary == boundary && night.finishedAt != nil)
            #expect(night.plannedAt - boundary <= .seconds(1) && night.plannedAt >= boundary)
            planned.append(night.boundary)
        }
        #expect(world.cluster.state.lastArchiveRun?.number == 366)
        let days = planned.map { zone.day(at: $0).number }
        #expect(zip(days, days.dropFirst()).allSatisfy { $1 == $0 + 1 })
        let gaps = zip(planned, planned.dropFirst()).map { ($1 - $0).milliseconds / 3_600_000 }
        #expect(gaps.count { $0 == 24 } >= 361)
        #expect(gaps.allSatisfy { (22...25).contains($0) })
    }

    /// Goal: missed archive runs are combined into a single job that runs immediately and only
    /// once.
    @Test func missedArchiveRunsRunAsOne() throws {
        let zone = try Self.stockholm()
        var world = CoordinatorSimulation(seed: 1, shardCount: 2, zone: zone)
        world.elect()
        world.run(milliseconds: 500)
        world.addCase(to: 0, dueAt: world.now)
        world.run(milliseconds: 1_000)
        world.depose(forgets: true)
        world.trueTime += 3 * 86_400_000
        world.elect()
        world.run(milliseconds: 3_000)
        let night = try #require(world.cluster.state.lastArchiveRun)
        #expect(night.number == 1 && night.finishedAt != nil)
        let daily = ArchiveSchedule.daily(minute: 120)
        #expect(daily.next(after: night.boundary, in: zone) > world.now)
        #expect(world.shards[0].cases[0].status == .archived)
        #expect(world.shards[0].boundary == night.boundary)
        world.run(milliseconds: 60_000)
        #expect(world.cluster.state.lastArchiveRun?.number == 1)
    }

    /// Goal: after a failover, the new coordinator finishes the interrupted run of the archive run.
    /// The run keeps its sequence number and cutoff time.
    @Test func nightlyJobResumesAfterFailover() throws {
        var world = CoordinatorSimulation(seed: 3, shardCount: 30, schedule: "every 60s")
        world.pageMax = 1
        world.elect()
        world.run(milliseconds: 500)
        for position in 0..<30 {
            for _ in 0..<5 { world.addCase(to: position, dueAt: world.now) }
        }
        world.run(milliseconds: 20_000)
        while world.cluster.state.activeArchiveRun?.shardsDone.count ?? 0 < 5 { world.tick() }
        let night = try #require(world.cluster.state.activeArchiveRun)
        world.depose(forgets: true)
        world.run(milliseconds: 2_000)
        world.elect()
        world.run(milliseconds: 20_000)
        let same = try #require(world.cluster.state.archiveRuns.first { $0.number == night.number })
        #expect(same.boundary == night.boundary && same.finishedAt != nil)
    }

    /// Goal: after a schedule change, the archive run continues from its last cutoff time, so no
    /// period is processed twice.
    @Test func aChangedScheduleRunsNothingTwice() throws {
        var world = CoordinatorSimulation(seed: 1, shardCount: 1, schedule: "every 5s")
        world.elect()
        world.run(milliseconds: 12_000)
        let last = try #require(world.cluster.state.lastArchiveRun)
        world.apply(.setSettings([NamedValue("archive-time", "02:00")]))
        world.run(milliseconds: 12_000)
        let boundary = world.cluster.state.lastArchiveRun?.boundary
        #expect(boundary == last.boundary || (boundary ?? .zero) > last.boundary)
        #expect(world.cluster.state.lastArchiveRun?.number ?? 0 <= last.number + 1)
        world.apply(.setSettings([NamedValue("archive-time", "every 5s")]))
        world.run(milliseconds: 12_000)
        let boundaries = world.cluster.state.archiveRuns.map(\.boundary)
        #expect(zip(boundaries, boundaries.dropFirst()).allSatisfy { $0 < $1 })
    }
}

@Suite(.short) struct RetryQueueTests {
    @Test func firstComeFirstServedWithinTheLimit() {
        var slots = RetryQueue<Int>(limit: 2)
        var attempts: UInt64 = 0
        for key in [3, 1, 2, 3] { slots.want(key) }
        #expect(slots.start(&attempts).map(\.key) == [3, 1])
        #expect(slots.start(&attempts).isEmpty)
        #expect(slots.finish(1) == 3 && slots.finish(1) == nil)
        #expect(slots.start(&attempts).map(\.key) == [2])
        slots.retain { _ in false }
        #expect(slots.isOut(1) && slots.isOut(2))
        slots.clear()
        #expect(slots.finish(2) == nil)
    }

    @Test func retryBackoffGrowsUpToALimit() {
        var slots = RetryQueue<Int>(limit: 1)
        var attempts: UInt64 = 0
        slots.want(7)
        var rests: [Int] = []
        for _ in 0..<6 {
            let started = slots.start(&attempts)
            #expect(started.map(\.key) == [7])
            #expect(slots.fail(attempts) == 7)
            var ticks = 0
            var copy = attempts
            repeat {
                slots.tick()
                ticks += 1
                copy = attempts
                var probe = slots
                if !probe.start(&copy).isEmpty { break }
            } while ticks < 100
            rests.append(ticks)
        }
        #expect(rests == [1, 2, 4, 5, 5, 5])
    }
}
