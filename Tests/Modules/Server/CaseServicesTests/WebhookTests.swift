import CaseAPI
import CaseDirectory
import Glibc
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct WebhookTests {
    @Test(arguments: [
        (AddressClass.public, "::ffff:8.8.8.8 ::ffff:172.32.0.1 2606:4700::1 64:ff9b::808:808"),
        (
            .private,
            "::1 fd12::1 ::ffff:127.0.0.2 ::ffff:172.31.0.1 ::ffff:100.64.0.1 64:ff9b::a00:1 2002:c0a8:1::"
        ),
        (
            .forbidden,
            ":: fe80::1 ff02::1 fd00:ec2::254 ::ffff:169.254.169.254 64:ff9b::a9fe:a9fe ::127.0.0.1"
        ),
    ])
    func addressesHaveTheirClass(expected: AddressClass, addresses: String) {
        for text in addresses.split(separator: " ") {
            var bytes = [UInt8](repeating: 0, count: 16)
            #expect(inet_pton(AF_INET6, String(text), &bytes) == 1)
            #expect(AddressClass(bytes) == expected, "\(text)")
        }
    }

    @Test func aFailureHoldsOnlyItsShardWithGrowingPauses() throws {
        var saved = WebhookProgress(incarnation: 1, positions: [4, 0])
        var (schedule, now) = (FeedSchedule(saved), ContinuousClock.now)
        var steps = schedule.begin(saved: saved, now: now)
        let other = steps.removeLast()
        for (attempt, seconds) in zip(UInt32(1)..., [1, 2, 4, 8, 16, 32, 60, 60]) {
            let failure = WebhookDelivery(eventID: "evt_1_0_7", attempt: attempt, error: "no")
            schedule.end(
                try #require(steps.first),
                .read(position: 7, hasMore: true, delivery: failure),
                now: now
            )
            now += .seconds(seconds)
            #expect(schedule.begin(saved: saved, now: now - .milliseconds(1)) == [])
            steps = schedule.begin(saved: saved, now: now)
            #expect(steps == [.init(shard: 0, after: 6, failure: failure)])
        }
        schedule.changed([1])
        schedule.end(other, .read(position: 3, hasMore: false, delivery: nil), now: now)
        #expect(schedule.begin(saved: saved, now: now) == [.init(shard: 1, after: 3)])
        saved = schedule.report(saved: saved) ?? saved
        #expect(saved.positions == [6, 3] && saved.failing.count == 1)
        #expect(schedule.report(saved: saved) == nil)
    }

    private func refused(at position: UInt64) -> WebhookDelivery {
        WebhookDelivery(eventID: "evt_1_0_\(position)", attempt: 3, status: 422, error: "no")
    }

    /// Ends the schedule's one step with a third refusal of the next event, and a probe.
    private func refuse(
        _ schedule: inout FeedSchedule,
        _ saved: WebhookProgress,
        through: UInt64,
        other: WebhookDelivery?,
        now: ContinuousClock.Instant
    ) throws {
        let step = try #require(schedule.begin(saved: saved, now: now).first)
        let probe = FeedSchedule.Probe(subject: "ann", through: through, delivery: other)
        let (position, delivery) = (step.after + 1, refused(at: step.after + 1))
        schedule.end(
            step,
            .read(position: position, hasMore: true, delivery: delivery, probe: probe),
            now: now
        )
    }

    @Test(
        arguments: [
            (400, true), (401, true), (422, true), (408, false), (429, false), (500, false),
            (0, false),
        ] as [(UInt32, Bool)]
    )
    func onlyAClientErrorThatWillStayIsARefusal(status: UInt32, expected: Bool) {
        #expect(WebhookDelivery(status: status).isRefusal == expected)
    }

    @Test func aSetAsideEventIsInEveryReportUntilOneIsSaved() throws {
        let saved = WebhookProgress(incarnation: 1, positions: [0])
        var schedule = FeedSchedule(saved)
        try refuse(&schedule, saved, through: 3, other: WebhookDelivery(status: 200), now: .now)
        let (lost, next) = (schedule.report(saved: saved), schedule.report(saved: saved))
        let report = try #require(next)
        #expect(lost?.setAside == [refused(at: 1)] && report.setAside == [refused(at: 1)])
        #expect(report.positions == [1] && report.failing.isEmpty)
        #expect(schedule.report(saved: report) == nil)

        // A new coordinator goes on with the same case's event, and knows that the other one is sent.
        var successor = FeedSchedule(report)
        let overtake = WebhookOvertake(shard: 0, subject: "ann", through: 3)
        let steps = successor.begin(saved: report, now: .now)
        #expect(steps == [.init(shard: 0, after: 1, overtake: overtake)])
    }

    @Test func nothingIsSetAsideWhileTheReceiverRefusesOthersToo() throws {
        let (saved, now) = (WebhookProgress(incarnation: 1, positions: [0]), ContinuousClock.now)
        var schedule = FeedSchedule(saved)
        try refuse(&schedule, saved, through: 3, other: refused(at: 3), now: now)
        let report = schedule.report(saved: saved)
        #expect(report?.positions == [0] && report?.setAside == [])
        #expect(report?.overtakes.map(\.through) == [2])
        schedule.changed([0])
        #expect(schedule.begin(saved: saved, now: now + .seconds(3)) == [])
    }

    @Test func aNewChangeEndsThePauseOfARefusedEventThatIsAlone() throws {
        let (saved, now) = (WebhookProgress(incarnation: 1, positions: [0]), ContinuousClock.now)
        var schedule = FeedSchedule(saved)
        try refuse(&schedule, saved, through: 1, other: nil, now: now)
        schedule.reread([0])
        #expect(schedule.begin(saved: saved, now: now + .seconds(2)) == [])
        schedule.changed([0])
        #expect(schedule.begin(saved: saved, now: now) == [])
        #expect(schedule.begin(saved: saved, now: now + .seconds(2)).map(\.after) == [0])
    }

    @Test func theShardWaitsOnceAHundredEventsAreSetAside() throws {
        var saved = WebhookProgress(incarnation: 1, positions: [99])
        saved.setAside = (1...99).map { refused(at: $0) }
        var (schedule, now) = (FeedSchedule(saved), ContinuousClock.now)
        let taken = WebhookDelivery(status: 200)
        try refuse(&schedule, saved, through: 102, other: taken, now: now)
        // Another shard's probe may fill the list while this one is under way.
        try refuse(&schedule, saved, through: 103, other: taken, now: now)
        let report = schedule.report(saved: saved)
        #expect(report?.setAside == [refused(at: 100)] && report?.failing == [refused(at: 101)])
        now += .seconds(60)
        #expect(schedule.begin(saved: saved, now: now).map(\.maySetAside) == [false])
    }

    @Test func busyShardsDoNotStarveTheOthers() {
        let saved = WebhookProgress(positions: Array(repeating: 0, count: 40))
        var (schedule, served) = (FeedSchedule(saved), Set<Int>())
        for _ in 0..<3 {
            let steps = schedule.begin(saved: saved, now: .now)
            #expect(steps.count == WebhookClient.requestsMax)
            served.formUnion(steps.map(\.shard))
            for step in steps {
                schedule.end(step, .read(position: 1, hasMore: true, delivery: nil), now: .now)
            }
        }
        #expect(served.count == 40)
    }
}
