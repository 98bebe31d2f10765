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
        var (schedule, now) = (WebhookSchedule(saved), ContinuousClock.now)
        var steps = schedule.begin(saved: saved, now: now)
        let other = steps.removeLast()
        for (attempt, seconds) in zip(UInt32(1)..., [1, 2, 4, 8, 16, 32, 60, 60]) {
            let failure = WebhookDelivery(eventID: "evt_1_0_7", attempt: attempt, problem: "no")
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

    @Test func busyShardsDoNotStarveTheOthers() {
        let saved = WebhookProgress(positions: Array(repeating: 0, count: 40))
        var (schedule, served) = (WebhookSchedule(saved), Set<Int>())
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
