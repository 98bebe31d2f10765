import CaseLabels
import CaseModel
import TestTraits
import Testing
import Translations

/// The labels must not change, because every client depends on their spelling.
@Suite(.short) struct LabelTests {
    @Test func everyActionHasItsLabel() {
        let expected = """
            create create_assigned reply automatic_reply note assign accept decline assign_to_me \
            escalate supervisor_alert park request_info wait_on_third_party resume resolve \
            accept_solution reject_solution reopen close transfer_to_queue transfer_to_agent reassign \
            release delete update add_tag remove_tag link attach_interaction rate \
            close_by_timer archive delivered delivery_failed sla restore erase withdraw \
            draft remind no_reply mark_read dismiss_alert undo_transfer \
            follow_queue mark_sender split review forward
            """
        #expect(ActionName.allCases.map(\.label).joined(separator: " ").hasPrefix(expected))
        for action in ActionName.allCases { #expect(ActionName(label: action.label) == action) }
        #expect(ActionName(label: "Create") == nil)
    }

    @Test func otherEnumerationsHaveTheirLabels() {
        #expect(
            CaseStatus.allCases.map(\.label)
                == [
                    "new", "escalated", "assigned", "open", "parked", "pending", "resolved",
                    "closed",
                    "archived", "deleted",
                ]
        )
        #expect(
            Role.allCases.map(\.label)
                == [
                    "requester", "agent", "supervisor", "reviewer", "ai-agent", "admin", "system",
                    "intake", "integration",
                ]
        )
        #expect(Priority.allCases.map(\.label) == ["low", "normal", "high", "urgent"])
        #expect(CaseChannel.allCases.map(\.label) == ["email", "chat", "phone", "api", "web-form"])
        #expect(LinkKind(label: "follow-up-of") == .followUpOf)
        #expect(LinkKind.followedUpBy.label == "followed-up-by")
        for role in Role.allCases { #expect(Role(label: role.label) == role) }
        for status in CaseStatus.allCases { #expect(CaseStatus(label: status.label) == status) }
    }

    @Test func swedishNamesAreThoseOfContactCenters() throws {
        let swedish = try #require(Language.named("sv"))
        #expect(
            CaseStatus.allCases.map(swedish.word(for:)).joined(separator: " ")
                == "Nytt Eskalerat Tilldelat Öppet Parkerat Väntar Löst Stängt Arkiverat Raderat"
        )
        #expect(
            Priority.allCases.map(swedish.word(for:)) == ["Låg", "Normal", "Hög", "Brådskande"]
        )
        let roles: [Role] = [.requester, .agent, .supervisor, .aiAgent]
        #expect(roles.map(swedish.word(for:)) == ["Begärande", "Agent", "Supervisor", "AI-agent"])
    }
}
