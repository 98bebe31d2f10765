import CaseModel
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct CardNumberTests {
    @Test(arguments: [
        ("Pay with 5555-5555-5555-4444.", "Pay with XXXX-XXXX-XXXX-4444."),
        ("2223.0031.2200.3222", "XXXX.XXXX.XXXX.3222"),
        ("3782 822463 10005", "XXXX XXXXXX X0005"),
        ("3056 930902 5904", "XXXX XXXXXX 5904"),
        ("Visa 4222222222222", "Visa XXXXXXXXX2222"),
        ("6205500000000000004 is my card", "XXXXXXXXXXXXXXX0004 is my card"),
        ("4111\u{A0}1111 – 1111\u{2009}1111", "XXXX\u{A0}XXXX – XXXX\u{2009}1111"),
        ("番号４１１１ １１１１ １１１１ １１１１", "番号ＸＸＸＸ ＸＸＸＸ ＸＸＸＸ １１１１"),
        ("card 41 11 11 11 11 11 11 11", "card XX XX XX XX XX XX 11 11"),
        ("Cartão 4111111111111111 5555555555554444", "Cartão XXXXXXXXXXXX1111 XXXXXXXXXXXX4444"),
        ("Kortet: 4111 1111 1111 1111 123", "Kortet: XXXX XXXX XXXX 1111 XXX"),
        ("4111111111111111, 12/29, 737 thanks", "XXXXXXXXXXXX1111, 12/29, XXX thanks"),
        ("12/29 4111 1111 1111 1111", "12/29 XXXX XXXX XXXX 1111"),
        ("Visa 4242 4242 4242 4242 1229 123", "Visa XXXX XXXX XXXX 4242 1229 XXX"),
        ("Order 1234\n4111 1111 1111 1111", "Order 1234\nXXXX XXXX XXXX 1111"),
        ("Pay my invoice. 4111 1111 1111 1111", "Pay my invoice. XXXX XXXX XXXX 1111"),
        ("Order 123456 4111 1111 1111 1111", "Order 123456 XXXX XXXX XXXX 1111"),
        (
            "My Visa for this order: 4111 1111 1111 1111",
            "My Visa for this order: XXXX XXXX XXXX 1111"
        ),
        ("Invoice 4111 1111 1111 1111 12/29 123", "Invoice XXXX XXXX XXXX 1111 12/29 XXX"),
        ("Card 2 4111 1111 1111 1111", "Card 2 XXXX XXXX XXXX 1111"),
        ("For my order, 4111 1111 1111 1111", "For my order, XXXX XXXX XXXX 1111"),
        (
            "cc_exp=1 card=411\u{1}111\u{2066}1111111111",
            "cc_exp=1 card=XXX\u{1}XXX\u{2066}XXXXXX1111"
        ),
        ("CVV2: 737\n4111111111111111", "CVV2: XXX\nXXXXXXXXXXXX1111"),
        ("378282246310005 exp 1/2029 CID 1234", "XXXXXXXXXXX0005 exp 1/2029 CID XXXX"),
        (
            "4111 1111 1111 1111\nAnn\nSecurity code is 737",
            "XXXX XXXX XXXX 1111\nAnn\nSecurity code is XXX"
        ),
        ("4111 1111 1111 1111, 500 kr, room 101", "XXXX XXXX XXXX 1111, 500 kr, room 101"),
    ])
    func aCardKeepsOnlyItsLastFourDigits(text: String, masked: String) {
        #expect(CardNumbers.masked(text) == masked)
        #expect(CardNumbers.masked(masked) == masked)
    }

    /// All but the first hold digits that pass the Luhn check.
    @Test(arguments: [
        "4111 1111 1111 1112", "card 1234567890123452", "4111111111111111",
        "card 41111111111111110000", "card +378282246310005", "card 0.4111111111111111",
        "card 4111111111111111@example.com", "card a4111111111111111f",
        "card DE89 4111 1111 1111 1111 00", "card 9400 4111 1111 1111 1111 00",
        "card 4111 1111 1111 1111 0000", "4111 1111 1111 1111 123", "card A-4111-1111-1111-1111",
        "sizes 41 11 11 11 11 11 11 11", "CVV 123", "card 4111 1111\n1111 1111",
        "https://example.com/card/4111-1111-1111-1111", "example.com?card=4111111111111111",
        "Paid by card, OCR-nummer: 4111 1111 1111 1111", "Lovisa visar 4111111111111111",
        "4111111111111111 on 12/29/2026", "123 4111 1111 1111 1111", "Order 4111 1111 1111 1111",
        "Card for invoice no. 4111 1111 1111 1111", "Card for order 4111111111111111",
    ])
    func otherNumbersStay(text: String) {
        #expect(CardNumbers.masked(text) == text)
    }

    @Test(arguments: [
        ("_4111 1111 1111 1111_.", "_XXXX XXXX XXXX 1111_."),
        (#"card 4111\-1111\-1111\-1111"#, #"card XXXX\-XXXX\-XXXX\-1111"#),
        ("[a](https://a.se/(b))4111 1111 1111 1111", "[a](https://a.se/(b))XXXX XXXX XXXX 1111"),
        ("4111 **1111** `1111` 1111", "XXXX **XXXX** `XXXX` 1111"),
    ])
    func markdownHidesNoCard(text: String, masked: String) {
        #expect(CardNumbers.masked(text) == masked)
    }

    @Test func tagsAndReferencesHideNoCard() {
        let other = "<p class=\"card\">4111111111111111</p>4111 1111<br>1111 1111<br>"
        let html = other + "41<b>11</b>&nbsp;1111&#32;1111\n1111"
        let masked = other + "XX<b>XX</b>&nbsp;XXXX&#32;XXXX\n1111"
        #expect(CardNumbers.masked(html, isHTML: true) == masked)
    }

    @Test(arguments: [
        (
            #"<a href="tel:4111%201111%201111%201111" dir="ltr">4111 1111 1111 1111</a>"#,
            #"<a href="tel:XXXX%20XXXX%20XXXX%201111" dir="ltr">XXXX XXXX XXXX 1111</a>"#
        ),
        (
            "<tr><td>4111</td><td>1111</td><td>1111</td><td>1111</td></tr>",
            "<tr><td>XXXX</td><td>XXXX</td><td>XXXX</td><td>1111</td></tr>"
        ),
    ])
    func htmlKeepsNoCardThatItsTextLoses(html: String, masked: String) {
        #expect(CardNumbers.masked(html, isHTML: true) == masked)
    }

    @Test(arguments: [("cardNumber", true), ("card_number", true), ("reference", false)])
    func aFieldsNameIsACardWord(name: String, isMasked: Bool) {
        var value = Array("4111111111111111".utf8)
        let changed = CardNumbers.mask(&value, named: name.utf8)
        #expect(changed == isMasked && value.starts(with: "XXXX".utf8) == isMasked)
    }

    @Test(arguments: [
        "4", "4 ", "4111-", "4111111111111111 ", "4111111111111111 abcdefgh ", "a.b/", "12/29 ",
        "order no 4111 1111 1111 1111 ", "card",
    ])
    func theCostGrowsWithTheSize(unit: String) {
        let grewLinearly = isLinear { size in
            repeated(unit, size) + " 4111111111111111"
        } _: {
            _ = CardNumbers.masked($0)
        }
        #expect(grewLinearly)
    }

    @Test func aRequestIsMaskedAtAnyDepthButKeepsItsIdentities() throws {
        func request(_ number: String) -> CreateRequest {
            .with {
                ($0.message, $0.fields) = ("mailto:\(number)", [NamedValue("card", number)])
                $0.cc = ["4111-1111-1111-1111.a@example.net"]
                $0.requester = Requester(identity: .init("visitor:4111-1111-1111-1111"))
            }
        }
        let masked = try CardNumbers.masked(request: request("4111-1111-1111-1111"))
        #expect(masked == request("XXXX-XXXX-XXXX-1111"))
    }
}
