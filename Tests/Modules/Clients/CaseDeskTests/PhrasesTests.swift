import CaseClient
import Testing

@testable import CaseDesk

/// Goal: every refusal is explained in the user's language, without technical terms.
@Suite struct PhrasesTests {
    @Test(arguments: ErrorKind.allCases)
    func everyRefusalHasALocalizedMessage(kind: ErrorKind) {
        let words = Phrases.words(for: kind)
        #expect(words.0 != words.1)
        let error = CaseClientError(
            code: .invalidArgument,
            kind: kind.rawValue,
            field: "principal.name",
            message: "principal.name: is taken"
        )
        for phrases in [Phrases.english, .swedish] {
            let text = phrases.refusal(error)
            #expect(!text.contains("principal") && !text.contains("taken"))
            #expect(text.hasSuffix("."))
        }
    }

    /// An unknown error kind, which a newer server may send, is shown as a generic failure message.
    @Test func unknownRefusalShowsAGenericMessage() {
        let error = CaseClientError(code: .unknown, kind: "some-kind", message: "some message")
        #expect(Phrases.swedish.refusal(error) == Phrases.swedish.failed)
    }
}
