import CaseLabels
import CaseModel
import TestTraits
import Testing
import Translations

/// The labels must not change, because every client depends on their spelling.
@Suite(.short) struct LabelTests {
    @Test func everyActionHasItsLabel() {
        let expected = """
            create create-assigned comment automatic-reply note assign accept decline assign-to-me \
            escalate supervisor-alert park request-info wait-on-third-party resume resolve \
            accept-solution reject-solution reopen close transfer-to-queue transfer-to-agent reassign \
            release delete update add-tag remove-tag link attach-interaction rate \
            close-by-timer archive delivered delivery-failed service-level restore erase withdraw \
            draft remind no-answer mark-read helped undo-transfer \
            follow-queue mark-sender split review forward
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
        #expect(CaseChannel.allCases.map(\.label) == ["email", "chat", "call", "api", "web-form"])
        #expect(LinkKind(label: "follow-up-of") == .followUpOf)
        #expect(LinkKind.followedUpBy.label == "followed-up-by")
        for role in Role.allCases { #expect(Role(label: role.label) == role) }
        for status in CaseStatus.allCases { #expect(CaseStatus(label: status.label) == status) }
    }

    @Test func swedishNamesAreThoseOfContactCentres() throws {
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
