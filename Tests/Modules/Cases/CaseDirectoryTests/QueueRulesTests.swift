import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct QueueRulesTests {
    private static let billing = QueueID("billing")
    private static let company = [
        NamedValue("sla-targets", "first_response 4h, urgent first_response 30m"),
        NamedValue("alert-when-overdue", "on"),
        NamedValue("business-hours", "mon-fri 08:00-17:00"), NamedValue("holidays", "2030-12-25"),
        NamedValue("time-zone", "Europe/Stockholm"),
        NamedValue(QueueRules.offsetsName, "0:3600000"),
        NamedValue("send-acknowledgement", "on"),
        NamedValue("acknowledgement-text", "Hi {first_name}!"),
        NamedValue("remind-after", "2d"), NamedValue("reminder-text", "Well?"),
        NamedValue("no-reply-timeout", "5d"),
    ]

    private func cluster(overriding pairs: [NamedValue]) throws -> TestCluster {
        var cluster = TestCluster.founded()
        var queue = WorkQueue(id: Self.billing, team: TeamID("default"))
        queue.overrides = try RuleOverrides(pairs)
        cluster.must(.setSettings(Self.company), .put(queue))
        return cluster
    }

    @Test func aNewQueueHasEveryRuleOfTheCompany() throws {
        let state = try cluster(overriding: []).reloaded()
        let rules = state.rules(of: Self.billing)
        for pair in Self.company {
            guard let rule = QueueRule(rawValue: pair.name) else { continue }
            #expect(rules.text(of: rule) == pair.value)
        }
        #expect(rules.service.hours.offsets.map(\.ahead) == [.seconds(3_600)])
        #expect(state.service[Self.billing] == rules.service)
    }

    @Test func aQueueOverridesEachRuleByItself() throws {
        let own: [QueueRule: String] = [
            .slaTargets: "none", .alertWhenOverdue: "off", .businessHours: "sat 10:00-14:00",
            .holidays: "none",
            .timeZone: "Etc/UTC", .sendAcknowledgement: "off", .acknowledgementText: "Thanks.",
            .remindAfter: "never", .reminderText: "Hello?", .noReplyTimeout: "1d",
        ]
        for rule in QueueRule.allCases {
            let value = try #require(own[rule])
            let state = try cluster(overriding: [NamedValue(rule.rawValue, value)]).reloaded()
            for other in QueueRule.allCases {
                let expected = other == rule ? value : state.settings.rules.text(of: other)
                #expect(state.rules(of: Self.billing).text(of: other) == expected, "\(rule)")
            }
        }
    }

    @Test func aQueueWithoutTargetsSortsByThoseOfTheOthers() throws {
        let state = try cluster(overriding: [NamedValue("sla-targets", "none")]).state
        let service = try #require(state.service[Self.billing])
        #expect(service.levels.isEmpty)
        #expect(service.standInLevels == state.settings.rules.service.levels)
    }

    @Test func aBadRuleIsRefusedUnderItsSettingsName() {
        var cluster = TestCluster.founded()
        let bad = [
            "sla-targets": "resolution 1h, resolution 2h", "business-hours": "weekdays",
            "holidays": "Christmas",
            "send-acknowledgement": "yes", "remind-after": "91d", "no-reply-timeout": "never",
        ]
        for (name, value) in bad {
            let refusal = cluster.apply(.setSettings([NamedValue(name, value)])).refusal
            guard case .invalid(let field, _) = refusal else {
                Issue.record("\(name) took \(value)")
                continue
            }
            #expect(field == name)
        }
    }
}
