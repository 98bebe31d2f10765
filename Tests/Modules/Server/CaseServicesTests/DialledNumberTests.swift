import CaseModel
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct DialledNumberTests {
    @Test(arguments: [
        ("46", "070-123 45 67", "+46701234567"), ("46", "08-465 004 00", "+46846500400"),
        ("45", "32 12 34 56", "+4532123456"), ("47", "406 12 345", "+4740612345"),
        ("39", "02 1234 5678", "+390212345678"), ("39", "312 345 6789", "+393123456789"),
        ("44", "020 7946 0018", "+442079460018"), ("1", "(646) 555-0123", "+16465550123"),
        ("1", "1 201 555 0123", "+12015550123"), ("1", "011 46 70 123 45 67", "+46701234567"),
        ("45", "0046 70 123 45 67", "+46701234567"), ("46", "+46 070 123 45 67", "+46701234567"),
    ])
    func nationalNumbersBecomeE164(country: String, text: String, expected: String) {
        #expect(PhoneNumber.normalized(text, countryCode: country) == expected)
    }

    @Test(arguments: ["", "49", "46", "45", "39", "1"], ["492111234567", "46701234567"])
    func aMissingPlusIsAdded(country: String, digits: String) {
        #expect(PhoneNumber.normalized(digits, countryCode: country) == "+" + digits)
    }

    @Test(
        arguments: ["", "46", "45", "1", "999"],
        ["4012", "4012345", "anonymous", "sip:eva@pbx"]
    )
    func extensionsAndNamesAreNoNumbers(country: String, text: String) {
        #expect(PhoneNumber.normalized(text, countryCode: country) == nil)
    }

    @Test func anAddressThatBeginsWithDigitsStaysAnAddress() {
        let uri = ContactURI.typed("46701234567@example.com", countryCode: "46")
        #expect(uri == "mailto:46701234567@example.com")
    }
}
