import CaseModel
import CaseServices
import Primitives
import TestTraits
import Testing

@Suite(.short) struct ErrorTests {
    private typealias Code = WireError.Code

    /// Every `CaseRefusal` maps to the code, kind and field listed in the protocol documentation.
    @Test func everyRefusalHasItsCodeAndKind() {
        let id = UserID("anna")
        let table: [(CaseRefusal, Int, String, String)] = [
            (.notFound, Code.notFound, "not-found", "case_id"),
            (
                .wrongStatus(action: .assignToMe, status: .closed), Code.failedPrecondition,
                "wrong-status", "assign_to_me"
            ),
            (
                .wrongRole(action: .delete, role: .aiAgent), Code.permissionDenied, "wrong-role",
                "delete"
            ),
            (.notAssignee(action: .close), Code.permissionDenied, "not-assignee", "close"),
            (.notByLink(action: .update), Code.permissionDenied, "not-by-link", "update"),
            (.notRequester, Code.permissionDenied, "not-requester", ""),
            (.wrongTeam(team: TeamID("t")), Code.permissionDenied, "wrong-team", ""),
            (.missing(field: "notes"), Code.invalidArgument, "missing", "notes"),
            (.invalid(field: "f", reason: "r"), Code.invalidArgument, "invalid", "f"),
            (.tooLong(field: "f", limit: 3), Code.invalidArgument, "too-long", "f"),
            (.staleVersion(current: 7), Code.aborted, "stale-version", "expected_version"),
            (
                .unsuitableAgent(id: id, reason: "away"), Code.failedPrecondition,
                "unsuitable-agent", "agent"
            ),
            (.needsSupervisor, Code.permissionDenied, "needs-supervisor", ""),
            (
                .overLimit(agent: id, maximum: 5), Code.failedPrecondition, "over-limit",
                "agent"
            ),
            (.notDue(dueAt: .zero), Code.failedPrecondition, "not-due", ""),
            (
                .alreadyDone(action: .rate), Code.failedPrecondition, "already-done",
                "rate"
            ),
            (.keyReused, Code.alreadyExists, "key-reused", "idempotency_key"),
            (.assigneeActive(id), Code.failedPrecondition, "assignee-active", ""),
            (.unreachable(action: .reply), Code.failedPrecondition, "unreachable", "reply"),
            (.draftsOnly(QueueID("q")), Code.permissionDenied, "drafts-only", ""),
        ]
        for (refusal, code, kind, field) in table {
            let error = WireError(refusal)
            #expect(error.code == code, "\(refusal)")
            #expect(error.detail.kind == kind && error.detail.field == field, "\(refusal)")
            #expect(error.detail.refused && !error.detail.outcomeUnknown, "\(refusal)")
            #expect(!error.message.isEmpty, "\(refusal)")
        }
        #expect(WireError(CaseRefusal.staleVersion(current: 7)).detail.currentVersion == 7)
        // Each refusal has its own stable kind.
        #expect(Set(table.map(\.2)).count == table.count)
    }

    @Test func malformedRequestMapsToInvalidArgument() {
        let error = WireError(RequestError("requester.email", "is too long"))
        #expect(error.code == Code.invalidArgument)
        #expect(error.detail.kind == "invalid")
        #expect(error.detail.field == "requester.email")
        #expect(!error.detail.refused && !error.detail.outcomeUnknown)
        #expect(error.message == "requester.email: is too long")
    }

    @Test func caseIDParseErrorsNameTheField() throws {
        #expect(try CaseID(field: "f", Fixture.caseID.description) == Fixture.caseID)
        for text in ["", "x", "0000000000001", String(repeating: "0", count: 1_000)] {
            let invalid = #expect(throws: RequestError.self) { _ = try CaseID(field: "f", text) }
            #expect(invalid?.field == "f", "\(text.prefix(13))")
        }
    }
}
