import CaseModel
import CaseProtocol
import Testing

/// Every enum value of the model round-trips through the protocol. Any other number is refused with
/// an error that names the field.
@Suite struct EnumTests {

    private func check<Wire: SharedEnumeration & CaseIterable, Model: RawRepresentable<UInt8>>(
        _ values: [Model],
        _ wire: (Model) -> Wire
    ) throws {
        for value in values {
            #expect(try (wire(value).required("f") as Model).rawValue == value.rawValue)
        }
        #expect(Wire.allCases.count == values.count + 1, "\(Wire.self)")
        #expect(try (Wire().optional("f") as Model?) == nil)
        for number in [0, values.count + 1, -1, -3, 256 + 1, 300] {
            let wrong = try #require(Wire(rawValue: number))
            let fault = #expect(throws: RequestFault.self) { try wrong.required("f") as Model }
            #expect(fault?.field == "f", "\(Wire.self) \(number)")
        }
    }

    @Test func sharedEnumerations() throws {
        #expect(CaseStatus.allCases.count == 10)
        try check(CaseStatus.allCases) { PBCaseStatus($0) }
        try check(Role.allCases) { PBRole($0) }
        try check(Priority.allCases) { PBPriority($0) }
        try check(Channel.allCases) { PBChannel($0) }
        try check(LinkKind.allCases) { PBLinkKind($0) }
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
            let fault = #expect(throws: RequestFault.self) { try target.model("f") }
            #expect(fault?.field == field)
        }
    }
}
