import CaseModel
import CaseProtocol
import Testing

/// Every enum value of the model round-trips through the protocol. Any other number is refused with
/// an error that names the field.
@Suite struct EnumTests {
    private func fault(_ body: () throws(RequestFault) -> Void) -> String? {
        do {
            try body()
            return nil
        } catch { return error.field }
    }

    @Test func statuses() throws {
        for status in CaseStatus.allCases {
            #expect(try PBCaseStatus(status).required("f") == status)
        }
        #expect(Set(CaseStatus.allCases.map { PBCaseStatus($0).rawValue }).count == 10)
        for number in [0, 11, -1, 256 + 1] {
            #expect(
                fault { () throws(RequestFault) in
                    _ = try PBCaseStatus.UNRECOGNIZED(number).required("f") as CaseStatus
                } == "f",
                "\(number)"
            )
        }
        #expect(PBCaseStatus.allCases.count == CaseStatus.allCases.count + 1)
    }

    @Test func roles() throws {
        for role in Role.allCases { #expect(try PBRole(role).required("f") == role) }
        #expect(PBRole.allCases.count == Role.allCases.count + 1)
        for role in [PBRole.unspecified, .UNRECOGNIZED(9), .UNRECOGNIZED(-3)] {
            #expect(fault { () throws(RequestFault) in _ = try role.required("f") as Role } == "f")
        }
    }

    @Test func priorities() throws {
        for priority in Priority.allCases {
            #expect(try PBPriority(priority).required("f") == priority)
        }
        #expect(PBPriority.allCases.count == Priority.allCases.count + 1)
        #expect(try PBPriority.unspecified.optional("f") == Priority?.none)
        #expect(
            fault { () throws(RequestFault) in
                _ = try PBPriority.UNRECOGNIZED(5).required("f") as Priority
            } == "f"
        )
    }

    @Test func channels() throws {
        for channel in Channel.allCases { #expect(try PBChannel(channel).required("f") == channel) }
        #expect(PBChannel.allCases.count == Channel.allCases.count + 1)
        #expect(try PBChannel.unspecified.optional("f") == Channel?.none)
        #expect(
            fault { () throws(RequestFault) in
                _ = try PBChannel.UNRECOGNIZED(300).required("f") as Channel
            } == "f"
        )
    }

    @Test func linkKinds() throws {
        for kind in LinkKind.allCases { #expect(try PBLinkKind(kind).required("f") == kind) }
        #expect(PBLinkKind.allCases.count == LinkKind.allCases.count + 1)
        for kind in [PBLinkKind.unspecified, .UNRECOGNIZED(4)] {
            #expect(
                fault { () throws(RequestFault) in _ = try kind.required("f") as LinkKind } == "f"
            )
        }
    }

    @Test func escalationTargets() throws {
        let targets: [EscalationTarget] = [
            .queue(QueueID("q")), .team(TeamID("t")), .supervisor,
        ]
        for target in targets { #expect(try PBEscalationTarget(target).model("f") == target) }
        let wrong: [(PBEscalationTarget, String)] = [
            (PBEscalationTarget(), "f"), (.with { $0.target = .queue("") }, "f.queue"),
            (.with { $0.target = .team("") }, "f.team"),
            (.with { $0.target = .supervisor(false) }, "f.supervisor"),
        ]
        for (target, field) in wrong {
            #expect(fault { () throws(RequestFault) in _ = try target.model("f") } == field)
        }
    }
}
