import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct OpenAIFormatTests {
    private func vectors(_ items: String) throws(EndpointError) -> [[Float]] {
        try OpenAIFormat.vectors(in: Array(#"{"data": [\#(items)]}"#.utf8), count: 2)
    }

    @Test func vectorsAreOrderedAndHaveLengthOne() throws {
        let items = #"{"index": 1, "embedding": [3, 4]}, {"index": 0, "embedding": [0, -2]}"#
        #expect(try vectors(items) == [[0, -1], [0.6, 0.8]])
    }

    @Test(arguments: [
        "", #", {"embedding": [NaN, 1]}"#, #", {"embedding": [null, 1]}"#,
        #", {"embedding": [0, 0]}"#, #", {"embedding": [1e300, 1]}"#,
        #", {"embedding": [1, 2, 3]}"#, #", {"embedding": []}"#, #", {"embedding": "AAAA"}"#,
        #", {"index": 0, "embedding": [1, 2]}"#, #", {"index": -1, "embedding": [1, 2]}"#,
        String(repeating: ",[", count: 100_000),
    ])
    func nonsenseIsRefused(second: String) {
        #expect(throws: EndpointError.self) { try vectors(#"{"embedding": [1, 2]}"# + second) }
    }

    @Test func aCompletionLosesItsReasoningAndItsControlCharacters() throws {
        let body = #"{"choices": [{"message": {"content": "<think>Hm.</think>\n A\u001b\r\nb "}}]}"#
        #expect(try OpenAIFormat.completion(in: Array(body.utf8)) == "A\nb")
    }

    @Test(arguments: ["http://h:1", "http://h:1/v1", "http://h:1/v1/embeddings"])
    func theUsualSpellingsOfAURLWork(base: String) {
        #expect(OpenAIFormat.url(of: "embeddings", at: base) == "http://h:1/v1/embeddings")
    }
}
