import CaseModel
import TestTraits
import Testing

/// All common spellings of a phone number normalize to the same value.
@Suite(.short) struct PhoneNumberTests {
    @Test(arguments: [
        "+46701234567", "+46 70-123 45 67", "+46 (0)70 123 45 67", "(+46) 70.123.45.67",
        "0046 70 123 45 67", "0046 (0)70 123 45 67", "070-123 45 67", "070/1234567",
        "(070) 1234567",
        "070\u{A0}123\u{2009}45\u{202F}67", "070\u{2011}123\u{2013}4567", " tel:+46701234567",
        "sip:+46701234567@pbx.example.com", "TEL:+46-70-1234567;ext=1",
    ])
    func allFormatsNormalizeToTheSameNumber(text: String) {
        #expect(PhoneNumber.e164(text, countryCode: "46") == "+46701234567")
    }

    @Test func bracketedZeroIsDroppedButCountryCodeZerosStay() {
        #expect(PhoneNumber.e164("+30 (0)21 0123 4567") == "+302101234567")
        #expect(PhoneNumber.e164("+500 12345") == "+50012345")
    }

    @Test(arguments: ["", "call me", "070-123 45 67 or so", "+46", "12", "+0701234567", "+46a"])
    func invalidNumbersYieldNil(text: String) {
        #expect(PhoneNumber.e164(text) == nil)
    }

    @Test func extensionKeepsItsDialledDigits() {
        #expect(PhoneNumber.inner("40 12") == "4012")
        #expect(PhoneNumber.inner("+4612345") == nil)
    }
}
