import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct TriggerTests {
    private var cluster = TestCluster.founded()

    init() {
        cluster.must(
            .put(TeamRecord(id: TeamID("money"))),
            .put(WorkQueue(id: QueueID("billing"), team: TeamID("money"))),
            .put(CustomField(name: "plan")),
            .put(SavedReply(name: "Thanks", text: "Thank you!"))
        )
        for trigger in cluster.state.triggers { cluster.must(.remove(.trigger, trigger.name)) }
    }

    private func trigger(_ name: String = "a", _ change: (inout Trigger) -> Void) -> Trigger {
        var trigger = Trigger(name: name, words: ["lamp"], addTags: ["lamp"])
        change(&trigger)
        return trigger
    }

    private func email(from address: String = "ann@shop.example") throws -> NewCase {
        NewCase(
            title: "My lamp",
            requester: Requester(identity: UserID("mailto:\(address)"), email: address),
            channel: .email,
            channelInfo: [NamedValue("to", "help+x@centre.example")],
            firstMessage: CaseMessage(text: "Dark", interaction: Interaction(channel: .email)),
            queue: try #require(cluster.state.queueRef(QueueID("default")))
        )
    }

    @Test mutating func positionsStayConsecutiveThroughMovesAndRemovals() throws {
        func order() throws -> String {
            try cluster.reloaded().triggers.map { "\($0.position)\($0.name)" }.joined()
        }
        for name in ["c", "a", "b"] { cluster.must(.put(trigger(name) { _ in })) }
        cluster.must(.put(trigger("c") { $0.disabled = true }))
        #expect(try order() == "1c2a3b")
        cluster.must(.put(trigger("b") { $0.position = 1 }))
        #expect(try order() == "1b2c3a")
        cluster.must(.put(trigger("b") { $0.position = 99 }), .remove(.trigger, "c"))
        #expect(try order() == "1a2b")
        for number in 3...200 { cluster.must(.put(trigger("t\(number)") { _ in })) }
        let refusal = cluster.apply(.put(trigger("more") { $0.position = 1 })).refusal
        #expect(refusal == .tooMany(field: "triggers", limit: 200))
    }

    @Test mutating func anInvalidTriggerIsRefusedForItsField() {
        let changes: [(String, (inout Trigger) -> Void)] = [
            ("name", { $0.name = " " }), ("conditions", { $0.words = [] }),
            ("actions", { $0.addTags = [] }), ("from", { $0.from = ["*@shop.example"] }),
            ("from", { $0.from = ["ann"] }), ("to", { $0.to = ["a b.example"] }),
            ("header", { $0.header = "X-Spam: YES" }), ("header", { $0.headerValue = "YES" }),
            ("companies", { $0.companies = [""] }), ("queue", { $0.queue = "none" }),
            ("fields", { $0.fields = [NamedValue("none", "1")] }),
            ("fields", { $0.fields = [NamedValue("plan", "1"), NamedValue("plan", "2")] }),
            ("saved_reply", { $0.savedReply = "None" }),
            ("saved_reply", { ($0.savedReply, $0.noAcknowledgement) = ("Thanks", true) }),
        ]
        for (field, change) in changes {
            let refusal = cluster.apply(.put(trigger("a", change))).refusal
            #expect(refusal?.description.hasPrefix("trigger.\(field): ") == true, "\(field)")
        }
    }

    @Test mutating func anItemThatATriggerNamesCannotBeRemoved() {
        let user = trigger {
            ($0.queue, $0.savedReply) = ("billing", "Thanks")
            $0.fields = [NamedValue("plan", "Pro")]
        }
        let removals: [SystemCommand] = [
            .remove(QueueID("billing")), .remove(.field, "plan"),
            .remove(.savedReply, "Thanks"),
        ]
        cluster.must(.put(user))
        for removal in removals {
            guard case .inUse(_, _, "trigger a")? = cluster.apply(removal).refusal else {
                Issue.record("\(removal) was not refused")
                continue
            }
        }
        cluster.must(.remove(.trigger, "a"))
        for removal in removals { cluster.must(removal) }
    }

    @Test mutating func aTriggerMatchesOnlyIfAllOfItsConditionsHold() throws {
        let changes: [(Bool, (inout Trigger) -> Void)] = [
            (true, { $0.from = ["ANN@mail.shop.example"] }),
            (true, { $0.from = ["@Shop.example"] }),
            (false, { $0.from = ["hop.example"] }), (false, { $0.from = ["bo@mail.shop.example"] }),
            (true, { $0.to = ["x@y.example", "help@centre.example"] }),
            (false, { $0.to = ["shop.example"] }), (true, { $0.channels = [.chat, .email] }),
            (false, { $0.channels = [.chat] }), (false, { $0.words = ["lamp dark"] }),
            (true, { $0.header = "X-Status" }), (false, { $0.header = "X-Other" }),
            (true, { ($0.header, $0.headerValue) = ("x-status", "NO") }),
            (false, { ($0.header, $0.headerValue) = ("X-Status", "yes") }),
            (true, { $0.companies = ["ÅKA AB"] }), (false, { $0.companies = ["Åka"] }),
            (false, { $0.outsideHours = true }), (false, { $0.disabled = true }),
        ]
        for (number, change) in changes.enumerated() {
            cluster.must(.put(trigger("\(number)", change.1)))
        }
        let new = try email(from: "ann@mail.shop.example")
        var facts = TriggerInput(new, saying: nil, at: cluster.now, cluster.state)
        facts.headers = [NamedValue("x-status", "No, tests=BAYES_00")]
        let found = TriggerSet(cluster.state.triggers).candidates(for: facts)
        #expect(
            found.matching(company: "Åka ab").map(\.name)
                == changes.indices.filter { changes[$0].0 }.map(String.init)
        )
    }

    @Test(arguments: [
        ("refund", "I was refunded", true), ("faktura", "Var är fakturan?", true),
        ("wifi", "The Wi-Fi is down", true), ("can't log in", "I can’t log in", true),
        ("offer", "It turns off", false), ("\"refund\"", "I was refunded", false),
        ("\"refund\"", "A refund!", true), ("[SPAM]", "Re: [spam] Hello", true),
        ("[SPAM]", "My spam folder", false), ("***SPAM***", "*SPAM*", false),
        ("50%", "50 % off", true), ("50%", "50 lamps", false), ("C++", "Vitamin C", false),
        ("$1.05", "$1.5", false),
    ])
    func wordsMatchInAnyFormButPunctuationMustBeThere(
        word: String,
        text: String,
        fires: Bool
    ) throws {
        let new = try email(from: "ann@mail.shop.example")
        let facts = TriggerInput(new, saying: text, at: cluster.now, cluster.state)
        #expect(
            TriggerSet([trigger("a") { $0.words = [word] }]).candidates(for: facts).isEmpty != fires
        )
    }

    @Test func aTriggerThatTrashesMatchesOnlyItsWordAndItsEndings() throws {
        let set = TriggerSet([trigger("a") { ($0.words, $0.trash) = (["dating", "casino"], true) }])
        let new = try email(from: "ann@mail.shop.example")
        for (text, count) in [("The delivery date", 0), ("Best casinos", 1)] {
            let facts = TriggerInput(new, saying: text, at: cluster.now, cluster.state)
            #expect(set.candidates(for: facts).count == count)
        }
    }

    @Test func theFirstTriggerToSetAValueWinsUnlessTheCreatorChoseIt() throws {
        let triggers = [
            trigger("a") { ($0.priority, $0.savedReply) = (.high, "Thanks") },
            trigger("b") { ($0.queue, $0.fields) = ("billing", [NamedValue("plan", "Pro")]) },
            trigger("c") {
                ($0.queue, $0.priority, $0.addTags) = ("default", .low, ["c"])
                ($0.fields, $0.noAcknowledgement) = ([NamedValue("plan", "Basic")], true)
                $0.trash = true
            },
        ]
        var new = try email()
        let outcome = new.apply(triggers, keeping: [], cluster.state)
        #expect(new.queue.team == TeamID("money") && new.priority == .high)
        #expect(new.tags == ["lamp", "c"] && new.fields == [NamedValue("plan", "Pro")])
        #expect(new.triggerRun?.names == ["a", "b", "c"])
        #expect(outcome.acknowledgement == .savedReply("Thank you!") && new.spam?.source == "c")

        new = try email()
        new.fields = [NamedValue("plan", "Own")]
        _ = new.apply(triggers, keeping: [.queue, .priority, .notSpam], cluster.state)
        #expect(new.queue.id == QueueID("default") && new.priority == .normal)
        #expect(new.fields == [NamedValue("plan", "Own")] && new.spam == nil)
    }

    @Test func aNewCasesConditionsSeeTheValuesOfEarlierTriggers() throws {
        let triggers = [
            trigger("early") { $0.priorities = [.urgent] },
            trigger("raise") { ($0.priority, $0.addTags) = (.urgent, ["a", "b"]) },
            trigger("late") { ($0.priorities, $0.removeTags) = ([.urgent], ["a"]) },
            trigger("never") { $0.notAssignees = [Trigger.unassigned] },
        ]
        var new = try email()
        let outcome = new.apply(triggers, keeping: [], cluster.state)
        #expect(outcome.triggers.map(\.name) == ["raise", "late"] && new.tags == ["b", "lamp"])
    }

    @Test(arguments: ["tel:+46701234567", "mailto:ben@example.net"])
    func onlyTheCustomersOwnNumberEarnsPriority(customer: String) throws {
        let byNumber = trigger { ($0.priority, $0.from) = (.urgent, ["+46701234567"]) }
        var new = try email()
        (new.requester.identity, new.requester.phone) = (UserID(customer), "+46701234567")
        _ = new.apply([byNumber], keeping: [], cluster.state)
        #expect(new.priority == (customer.hasPrefix("tel:") ? .urgent : .normal))
    }

    @Test func anUnverifiedSenderEarnsNoPriority() throws {
        let byWord = trigger { $0.priority = .high }
        let bySender = trigger { ($0.priority, $0.from) = (.urgent, ["shop.example"]) }
        var (genuine, forged, typed) = (try email(), try email(), try email())
        forged.firstMessage.interaction?.info = [NamedValue(Interaction.sender, Interaction.forged)]
        typed.requester.identity = UserID("visitor:1")
        _ = genuine.apply([bySender, byWord], keeping: [], cluster.state)
        _ = forged.apply([bySender, byWord], keeping: [], cluster.state)
        _ = typed.apply([bySender, byWord], keeping: [], cluster.state)
        #expect([genuine, forged, typed].map(\.priority) == [.urgent, .normal, .high])
        #expect(forged.tags == ["lamp"])
    }
}
