import CaseAPI
import CaseModel
import Primitives
import RPC
import TestTraits
import Testing

@testable import CaseServices

/// Goal: a node refuses a request or query with an unknown field, but skips unknown fields in a
/// response.
@Suite(.short) struct UnknownFieldTests {
    /// The protobuf encoding of field 99 with the value 1.
    private let unknown: [UInt8] = [0x98, 0x06, 1]

    @Test func refusalOfAClientRequestNamesTheUnknownField() async throws {
        let node = try await RunningNode.start()
        let token = try await node.add("olle", .supervisor)
        let requester = Requester(name: "Ann").encodedBytes + unknown
        let request =
            CreateRequest.with { $0.message = "It is dark." }.encodedBytes + [
                0x1A, UInt8(requester.count),
            ] + requester
        let refused = await #expect(throws: RPCStatus.self) {
            try await node.client.unary(
                CasesMethods.create.path,
                request,
                metadata: ["authorization": "Bearer \(token)"]
            )
        }
        #expect(refused?.code == .invalidArgument)
        #expect(refused?.message.hasPrefix("requester: field 99 is unknown") == true)
        let list = try await node.call(CasesMethods.list, token: token)
        #expect(list.cases.isEmpty)
        try await node.stop()
    }

    @Test func unknownFieldIsRefusedInQueriesSkippedInResults() throws {
        let question = [UInt8(ReadFeed.fieldNumber << 3 | 2), 3] + unknown
        let fault = #expect(throws: ProtoDecodingError.self) { try ForwardedQuery(question) }
        #expect(fault?.reason == "ReadFeed: field 99 is unknown to this program")
        #expect(try ReadFeedBounds.answer(in: [0x12, 5, 0x10, 7] + unknown + unknown).last == 7)
    }
}
