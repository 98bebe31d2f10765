import CaseModel
import CaseServices
import Primitives
import RPC
import RPCServer
import TestTraits
import Testing

/// Goal: a request is read however its library wrote it, or is refused with its field's name. A
/// response is read without the parts that only a newer program knows.
@Suite(.short) struct DecodingTests {
    private func decode<Message: CallMessage>(
        _ hex: String,
        from origin: ProtoReader.Origin = .request
    ) throws -> Message {
        let bytes = try #require(Hex.decode(hex.filter { $0 != " " }))
        return try Message(decoding: bytes, from: origin)
    }

    /// Each argument is the same request: `park` with the reason "r" until 5, on case "c".
    @Test(arguments: [
        "120163 8a0105 0a0172 1005",  // The canonical form.
        "8a0105 10050a0172 120163",  // Both messages are in descending order.
        "0a00 120163 8a0105 0a0172 1005",  // The empty key is spelled out.
        "92008100 63 8a0106 0a0172 108500",  // Numbers are longer than needed.
    ])
    func everyLegalFormOfARequestHasTheSameCanonicalBytes(hex: String) throws {
        let request: ExecuteRequest = try decode(hex)
        #expect(Hex.encode(request.encodedBytes) == "1201638a01050a01721005")
    }

    @Test func repeatedNumbersMayBePackedOrNot() throws {
        let request: ListRequest = try decode("0804 3800 0a020102 120171 0a00 0805")
        #expect(request.statuses == [.open, .new, .escalated, .parked])
        #expect(request.queue == "q" && request.order == nil)
    }

    @Test(arguments: [
        ("f20102 2809", "update.priority", "has a value that is unknown to this program"),
        ("f20102 2881", "update", "ends within a number"),
        ("8a0303 0a0161", "mark_sender.kind", "is required"),
        ("920203 088502", "rate.rating", "is out of range"),
        ("820104 1202 1800", "escalate.target.supervisor", "must be true"),
        ("820102 1200", "escalate.target", "no field is set"),
        ("f20107 3200 3203 980601", "update.fields[1]", "field 99 is unknown to this program"),
        ("980601", "", "field 99 is unknown to this program"),
        ("120163 5200 120164", "case_id", "is given twice"),
        ("f20104 2801 2802", "update.priority", "is given twice"),
        ("f20103 288102", "update.priority", "has a value that is unknown to this program"),
        ("5200 5a00", "note", "is given beside another member of its oneof"),
        ("2201ff", "cc[0]", "is not UTF-8"),
        ("1001", "case_id", "has the wrong wire type"),
    ])
    func faultsNameTheirField(hex: String, path: String, problem: String) {
        let invalid = #expect(throws: ProtoDecodingError.self) { try decode(hex) as ExecuteRequest }
        #expect(invalid?.path == path && invalid?.problem == problem, "\(invalid as Any)")
    }

    @Test func manyEmptyItemsAreRefusedBeforeTheyTakeMemory() {
        let hex = String(repeating: "0a00", count: 100_000)
        let invalid = #expect(throws: ProtoDecodingError.self) { try decode(hex) as CountRequest }
        #expect(invalid?.problem == "has more than 65536 fields and items")
        let packed = "0aa08d06" + String(repeating: "04", count: 100_000)
        #expect(throws: ProtoDecodingError.self) { try decode(packed) as ListRequest }
    }

    /// The case has status 99, an escalation to a new kind of target, two senders of which the
    /// first has kind 99, and the unknown field 99.
    @Test func responseOfANewerNodeKeepsWhatIsKnown() throws {
        let hex = "1863 220174 8a0104 1a022001 ba0305 0a0161 1063 ba0305 0a0162 1002 980601"
        let found: Case = try decode(hex, from: .response)
        #expect(found.statusIfKnown == nil && found.escalation == nil && found.title == "t")
        #expect(found.senders == [Sender(email: "b", kind: .customer)])
    }

    /// Damaged requests never trap, and an accepted one is equal to its canonical form.
    @Test(arguments: UInt64(1)...8)
    func damagedRequestsDecodeOrThrow(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let list = "1214 5a020102 3802 0804 120171 0a020102 1a03616263"
        let whole = try #require(Hex.decode("2801\(list)220163\(list)1801".filter { $0 != " " }))
        #expect(try DeskRequest(decoding: whole, from: .request).counts.count == 2)
        for _ in 0..<2_000 {
            var bytes = whole
            for _ in 0..<2 {
                bytes[.random(in: bytes.indices, using: &random)] = .random(
                    in: 0...130,
                    using: &random
                )
            }
            let decoded = Result { try DeskRequest(decoding: bytes, from: .request) }
            guard case .success(let request) = decoded else { continue }
            #expect(
                try DeskRequest(decoding: request.encodedBytes) == request,
                "SIM_SEED=\(seed)"
            )
        }
    }

    @Test func reflectionOffersTheClientsServicesWithAllImports() {
        let services = ProtocolFile.all.flatMap(\.services)
        #expect(services.contains("casecluster.v1.Intake"))
        #expect(!services.contains("casecluster.v1.Peer"))
        #expect(Set(ProtocolFile.all.flatMap(\.imports)).isSubset(of: ProtocolFile.all.map(\.name)))
    }
}
