import CaseClient
import TestTraits
import Testing
import Translations

@testable import CaseDesk

/// Goal: every refusal is explained in the user's language, without technical terms.
@Suite(.short) struct RefusalTests {
    @Test(arguments: ErrorKind.allCases)
    func everyRefusalHasALocalizedMessage(kind: ErrorKind) {
        let error = CaseClientError(
            code: .invalidArgument,
            kind: kind.rawValue,
            field: "user.name",
            message: "user.name: is taken"
        )
        let texts = Language.all.map { $0.refusal(error) }
        #expect(Set(Language.all.map { $0.words(for: kind) }).count == Language.all.count)
        for text in texts {
            #expect(!text.contains("user") && !text.contains("is taken"))
            #expect(text.hasSuffix("."))
        }
    }

    /// An unknown error kind, which a newer server may send, is shown as a generic failure message.
    @Test func unknownRefusalShowsAGenericMessage() {
        let error = CaseClientError(code: .unknown, kind: "some-kind", message: "some message")
        #expect(!Language.english.refusal(error).isEmpty)
        #expect(!Language.english.refusal(error).contains("some"))
    }
}
