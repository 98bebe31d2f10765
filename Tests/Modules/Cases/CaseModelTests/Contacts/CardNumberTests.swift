import CaseModel
import TestTraits
import Testing

@Suite(.short) struct CardNumberTests {
    @Test(arguments: [
        ("4111111111111111", "XXXXXXXXXXXX1111"),
        ("Pay with 5555-5555-5555-4444.", "Pay with XXXX-XXXX-XXXX-4444."),
        ("2223.0031.2200.3222", "XXXX.XXXX.XXXX.3222"),
        ("3782 822463 10005", "XXXX XXXXXX X0005"),
        ("3056 930902 5904", "XXXX XXXXXX 5904"),
        ("4222222222222", "XXXXXXXXX2222"),
        ("6205500000000000004", "XXXXXXXXXXXXXXX0004"),
        ("order 1234 4111 1111 1111 1111", "order 1234 XXXX XXXX XXXX 1111"),
        ("4111 1111\r\n> 1111  1111", "XXXX XXXX\r\n> XXXX  1111"),
        ("4111\u{A0}1111 – 1111\u{2009}1111", "XXXX\u{A0}XXXX – XXXX\u{2009}1111"),
        ("番号４１１１１１１１１１１１１１１１", "番号ＸＸＸＸＸＸＸＸＸＸＸＸ１１１１"),
        ("card 41 11 11 11 11 11 11 11", "card XX XX XX XX XX XX 11 11"),
        ("Visa4111111111111111", "VisaXXXXXXXXXXXX1111"),
        ("4111111111111111 5555555555554444", "XXXXXXXXXXXX1111 XXXXXXXXXXXX4444"),
        ("4111 1111 1111 1111 123", "XXXX XXXX XXXX 1111 XXX"),
        ("4111111111111111, 12/29, 737 thanks", "XXXXXXXXXXXX1111, 12/29, XXX thanks"),
        ("4242 4242 4242 4242 1229 123", "XXXX XXXX XXXX 4242 1229 XXX"),
        ("Mine:\n1.4111111111111111", "Mine:\n1.XXXXXXXXXXXX1111"),
        ("?n=my%204111%201111%201111%201111", "?n=my%20XXXX%20XXXX%20XXXX%201111"),
        ("411\u{1}111\u{2066}111\u{96}1111111", "XXX\u{1}XXX\u{2066}XXX\u{96}XXX1111"),
        ("CVV2: 737\n4111111111111111", "CVV2: XXX\nXXXXXXXXXXXX1111"),
        ("378282246310005 exp 1/2029 CID 1234", "XXXXXXXXXXX0005 exp 1/2029 CID XXXX"),
        (
            "4111111111111111\nAnn\nSecurity code is 737",
            "XXXXXXXXXXXX1111\nAnn\nSecurity code is XXX"
        ),
        ("4111111111111111, 500 kr, room 101", "XXXXXXXXXXXX1111, 500 kr, room 101"),
    ])
    func aCardKeepsOnlyItsLastFourDigits(text: String, masked: String) {
        #expect(CardNumbers.masked(text) == masked)
        #expect(CardNumbers.masked(masked) == masked)
    }

    /// All but the first hold digits that pass the Luhn check.
    @Test(arguments: [
        "4111 1111 1111 1112", "1234567890123452", "490154203237518", "41111111111111110000",
        "+378282246310005", "0.4111111111111111", "4111111111111111@example.com",
        "a4111111111111111f", "DE89 4111 1111 1111 1111 00", "9400 4111 1111 1111 1111 00",
        "sizes 41 11 11 11 11 11 11 11", "CVV 123",
    ])
    func otherNumbersStay(text: String) {
        #expect(CardNumbers.masked(text) == text)
    }

    @Test func tagsAndReferencesHideNoCard() {
        let html = "<a href=\"tel:4111111111111111\">41<b>11</b>&nbsp;1111&#32;1111<br>1111</a>"
        let masked = "<a href=\"tel:XXXXXXXXXXXX1111\">XX<b>XX</b>&nbsp;XXXX&#32;XXXX<br>1111</a>"
        #expect(CardNumbers.masked(html, isHTML: true) == masked)
    }

    @Test func aRequestIsMaskedAtAnyDepthButKeepsItsIdentities() throws {
        func request(_ number: String) -> CreateRequest {
            .with {
                ($0.message, $0.fields) = ("mailto:\(number)", [NamedValue("card", number)])
                $0.copyTo = ["4111111111111111.a@example.net"]
                $0.requester = Requester(principal: .init("visitor:4111111111111111"))
            }
        }
        let masked = try CardNumbers.masked(request: request("4111111111111111"))
        #expect(masked == request("XXXXXXXXXXXX1111"))
    }
}
