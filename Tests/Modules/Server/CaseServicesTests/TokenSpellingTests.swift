import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct TokenSpellingTests {
    @Test func spareBitsInTheLastCharacterAreRefused() {
        #expect(PageToken.decode("_w") == [255])
        #expect(PageToken.decode("_x") == nil)
        #expect(PageToken.decode("__8") == [255, 255])
        #expect(PageToken.decode("__9") == nil)
    }
}
