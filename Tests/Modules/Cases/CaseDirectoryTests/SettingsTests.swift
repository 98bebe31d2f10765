import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct SettingsTests {
    @Test func theTableAndItsDefaults() {
        let rendered = ClusterSettings().rendered.map { "\($0.name)=\($0.value)" }
        #expect(
            rendered == [
                "reopen-window=7d", "archive-time=02:00", "time-zone=Etc/UTC",
                "business-hours=always",
                "holidays=none", "sla-targets=none", "alert-when-overdue=off",
                "send-acknowledgement=off",
                "acknowledgement-text=", "remind-after=never", "reminder-text=",
                "no-reply-timeout=7d",
                "key-retention=1d",
                "feed-retention=7d", "default-queue=default", "country-code=", "staff-rate=2000",
                "requester-rate=50", "requester-budget=2",
                "trusted-proxies=", "visitor-cases=10", "widget-cases=300",
                "suspended-cases=2000",
                "visitor-lines=30", "visitor-line-bytes=4096", "email-relay=", "public-url=",
                "company-name=", "brand-color=#2257c4", "website=",
                "sender-name=", "signature=", "language=en", "satisfaction-question=on",
                "mask-card-numbers=on", "private-webhooks=off", "crm-link=",
                "setup-checklist=on",
                "chat-email-delay=2m", "ai-chat-wait=3s",
                "embedding-url=", "embedding-model=", "embedding-key=",
                "model-url=", "model-name=", "model-key=",
                "email-rate=0", "email-return-tags=on", "automatic-emails=4",
                "acknowledgements=200",
                "trusted-email-server=", "email-domains=", "email-forms=", "erase-after=never",
            ]
        )
        let descriptions = ClusterSettings.descriptions
        #expect(descriptions.map { "\($0.name)=\($0.defaultValue)" } == rendered)
        #expect(descriptions.allSatisfy { !$0.form.isEmpty && !$0.purpose.isEmpty })
    }

    @Test func setAndReset() throws {
        var cluster = TestCluster.founded()
        cluster.must(
            .setSettings([
                NamedValue("reopen-window", "10s"), NamedValue("archive-time", "every 5s"),
                NamedValue("time-zone", "Europe/Stockholm"), NamedValue("key-retention", "48h"),
                NamedValue("feed-retention", "1h"), NamedValue("country-code", "46"),
            ])
        )
        let settings = cluster.state.settings
        #expect(settings.reopenWindow == .seconds(10))
        #expect(settings.archiveTime == .every(seconds: 5))
        #expect(settings.timeZone == "Europe/Stockholm")
        #expect(settings.keyRetention == .days(2))
        #expect(settings.value(of: "feed-retention") == "1h")
        #expect(settings.countryCode == "46")
        #expect(settings.value(of: "nothing") == nil)
        #expect(
            try ClusterSettings(rawValue: SettingValues(decoding: settings.rawValue.encodedBytes))
                == settings
        )
        #expect(try cluster.reloaded().settings == settings)
        cluster.must(.setSettings([NamedValue("archive-time", "")]))
        #expect(cluster.state.settings.archiveTime == .daily(minute: 120))
        #expect(cluster.state.settings.reopenWindow == .seconds(10))
    }

    @Test(arguments: [
        ("reopen-window", "0s"), ("reopen-window", "366d"), ("reopen-window", "soon"),
        ("reopen-window", "-1s"), ("archive-time", "24:00"), ("archive-time", "2:00"),
        ("archive-time", "02:60"),
        ("archive-time", "every 0s"), ("archive-time", "every 1500ms"),
        ("archive-time", "every 8d"),
        ("archive-time", "every"), ("archive-time", "0a:00"), ("time-zone", "../etc/passwd"),
        ("time-zone", "/etc"),
        ("time-zone", "Europe/Sto ckholm"), ("key-retention", "23h"), ("feed-retention", "91d"),
        ("default-queue", "a b"), ("country-code", "046"), ("country-code", "4a"),
        ("country-code", "1234"), ("staff-rate", "0"), ("requester-rate", "fast"),
        ("requester-rate", "1000001"), ("trusted-email-server", "mx.example.com;"),
        ("email-domains", "post@example.com"), ("email-return-tags", "yes"),
        ("email-forms", "example.com"), ("email-relay", "outbox"),
    ])
    func badValuesNameTheSetting(name: String, value: String) {
        var cluster = TestCluster.founded()
        let pairs = [NamedValue("reopen-window", "10s"), NamedValue(name, value)]
        let refusal = cluster.apply(.setSettings(pairs)).refusal
        guard case .invalid(let field, let reason) = refusal else {
            Issue.record("\(name)=\(value): \(String(describing: refusal))")
            return
        }
        #expect(field == name && reason.hasPrefix("takes "))
        #expect(cluster.state.settings == ClusterSettings())
    }

    @Test func mailRelayTakesADirectory() throws {
        var cluster = TestCluster.founded()
        func set(_ path: String) -> SystemCommand {
            .setSettings([NamedValue("email-relay", path)])
        }
        cluster.must(set("/srv/outbox"))
        for path in ["outbox", "/srv\0/outbox"] { #expect(cluster.apply(set(path)).refusal != nil) }
        #expect(try cluster.reloaded().settings.emailRelay == "/srv/outbox")
    }

    @Test func unknownNamesAndQueues() {
        var cluster = TestCluster.founded()
        let name = cluster.apply(.setSettings([NamedValue("nihgt", "02:00")])).refusal
        #expect(name == .notFound(field: "setting", id: "nihgt"))
        let queue = cluster.apply(.setSettings([NamedValue("default-queue", "x")])).refusal
        #expect(queue == .unknown("queue", field: "default-queue"))
    }

    @Test func newDefaultQueueGetsUnmatchedContacts() {
        var cluster = TestCluster.founded()
        cluster.must(
            .put(WorkQueue(id: QueueID("inbox"), team: TeamID("default"))),
            .setSettings([NamedValue("default-queue", "inbox")]),
            .remove(QueueID("default"))
        )
        let facts = cluster.state.queueRef(forRecipients: [], channel: .email)
        #expect(facts?.id.rawValue == "inbox")
        let back = cluster.apply(.setSettings([NamedValue("default-queue", "")])).refusal
        #expect(back == .unknown("queue", field: "default-queue"))
    }

    @Test func schedulesRoundTripThroughText() {
        for minute in 0..<1_440 {
            let schedule = ArchiveSchedule.daily(minute: minute)
            #expect(ArchiveSchedule(schedule.description) == schedule)
        }
        for seconds in [1, 5, 60, 90, 3_600, 86_400, 604_800] as [Int64] {
            let schedule = ArchiveSchedule.every(seconds: seconds)
            #expect(ArchiveSchedule(schedule.description) == schedule)
        }
    }
}

@Suite(.short) struct NameTests {
    /// Two different valid IDs must never be canonically equivalent in Unicode. Shards compare
    /// assignee IDs as Swift strings, which would treat them as equal.
    @Test func noTwoAllowedScalarsAreEquivalent() {
        var seen: Set<String> = []
        var count = 0
        for range in IDText.ranges {
            for value in range {
                guard let scalar = Unicode.Scalar(value) else { continue }
                count += 1
                seen.insert(String(Character(scalar)))
                // Combining marks are not allowed, so adjacent scalars never compose.
                #expect(scalar.properties.canonicalCombiningClass == .notReordered)
            }
        }
        #expect(seen.count == count)
    }

    @Test func equivalentIDsAreRefused() {
        var cluster = TestCluster.founded()
        let composed = cluster.apply(.put(TeamRecord(id: TeamID("k\u{F6}")))).refusal
        #expect(composed == nil)
        let split = cluster.apply(.put(TeamRecord(id: TeamID("ko\u{308}")))).refusal
        guard case .invalid(let field, _) = split else {
            Issue.record("\(String(describing: split))")
            return
        }
        #expect(field == "team.name")
        // Lookups compare bytes, so "o" plus a combining diaeresis does not match the stored "ö".
        let missing = cluster.apply(.remove(TeamID("ko\u{308}"))).refusal
        #expect(missing == .notFound(field: "name", id: "ko\u{308}"))
    }

    @Test func contactForms() {
        #expect(ContactURI.mail("Anna@Example.COM") == "mailto:anna@example.com")
        #expect(ContactURI.mail("\u{E5}@x") == "mailto:%C3%A5@x")
        #expect(ContactURI.mail("a%b@x") == "mailto:a%25b@x")
        for bad in [
            "mailto:a@x", "", "a", "@x", "a@", "a@b@c", "a b@x", "<a@x>", "a@x\r\n", "a,b@x",
        ] {
            #expect(ContactURI.mail(bad) == nil, "\(bad)")
        }
        #expect(ContactURI.mail(String(repeating: "a", count: 320) + "@x") == nil)
        #expect(ContactURI.phone("+46 (0)8") == nil)
        #expect(ContactURI.phone("+46 8-12.34") == "tel:+4681234")
        for bad in ["", "+", "46812345", "+0123456", "+1234", "+1234567890123456", "+46a", "4+6"] {
            #expect(ContactURI.phone(bad) == nil, "\(bad)")
        }
        #expect(ContactURI.phone("070-123 45 67", countryCode: "46") == "tel:+46701234567")
        #expect(ContactURI.visitor("") == nil)
        #expect(ContactURI.recipient("shop", on: .chat) == "widget:shop")
        #expect(ContactURI.recipient("shop", on: .email) == nil)
    }

    @Test(arguments: [
        "a@b", "\u{E5}%41@b", "50%@b", "+4681234567", "widget:a b", "widget:%", "visitor:\u{E5}",
        "MAILTO:A@B", "mailto:a%C3%A5@b", "TEL:+46-812345",
    ])
    func normalisingTwiceChangesNothing(text: String) throws {
        let once = try #require(ContactURI.normalized(text))
        #expect(ContactURI.normalized(once) == once)
        #expect(once.utf8.allSatisfy { $0 < 0x80 })
    }
}
