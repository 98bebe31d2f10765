import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: masking finds the cards that people write, and leaves their other numbers alone.
/// Method: 1,000 seeded values of each kind, in sentences that customers write about that kind.
@Suite(.short) struct CardRateTests {
    @Test(arguments: [
        "reference", "sim", "order", "link", "iban", "imei", "phone", "tracking",
    ])
    func fewerThanFiveInAThousandOtherNumbersAreMasked(kind: String) {
        var numbers = Numbers()
        let masked = (0..<1_000).map { _ in numbers.sentence(about: kind) }
            .filter { CardNumbers.masked($0) != $0 }
        print("\(kind): \(masked.count) of 1,000 masked")
        #expect(masked.count < 5, "\(masked.prefix(5))")
    }

    @Test func moreThan99InAHundredCardsAreMasked() {
        var numbers = Numbers()
        let missed = (0..<1_000).map { _ in numbers.card() }.filter { text, digits in
            let left = CardNumbers.masked(text).filter { $0.isNumber || $0 == "X" }
            return !left.contains(
                String(repeating: "X", count: digits.count - 4) + digits.suffix(4)
            )
        }
        print("cards: \(1_000 - missed.count) of 1,000 masked")
        #expect(missed.count < 10, "\(missed.prefix(5))")
    }
}

private struct Numbers {
    private var random = SeededGenerator(seed: 1)

    private mutating func number(_ range: ClosedRange<Int>) -> Int {
        Int.random(in: range, using: &random)
    }

    private mutating func one<Value>(_ values: [Value]) -> Value {
        values[number(0...values.count - 1)]
    }

    private mutating func digits(_ count: Int) -> String {
        (0..<count).map { _ in "\(number(0...9))" }.joined()
    }

    /// Returns `count` digits, of which the last is a Luhn digit.
    private mutating func luhn(_ prefix: String, _ count: Int) -> String {
        let body = prefix + digits(count - 1 - prefix.count)
        var sum = 0
        for (position, byte) in body.utf8.reversed().enumerated() {
            let value = Int(byte - 48) * (2 - position % 2)
            sum += value / 10 + value % 10
        }
        return body + "\((10 - sum % 10) % 10)"
    }

    private func grouped(_ text: String, _ sizes: [Int] = [], by separator: String = " ") -> String
    {
        var (rest, sizes, groups) = (text[...], sizes[...], [Substring]())
        while !rest.isEmpty {
            let size = sizes.popFirst() ?? 4
            groups.append(rest.prefix(size))
            rest = rest.dropFirst(size)
        }
        return groups.joined(separator: separator)
    }

    private mutating func say(_ value: String, _ sentences: [String]) -> String {
        one(sentences).replacing("%", with: value)
    }

    mutating func sentence(about kind: String) -> String {
        let isGrouped = number(0...3) == 0
        switch kind {
        case "reference":
            let count = number(10...20)
            let value = luhn("", count)
            let labelled = [
                "OCR %", "Jag betalade med kort i går, OCR-nummer: %.", "Mitt OCR-nummer är %",
                "Payment reference %, due 12/29", "KID %, 499 kr", "My card failed. Invoice no. %",
            ]
            let bare = ["Fakturan visar % men banken säger nej.", "I paid % on 2026-12-01.", "%"]
            return isGrouped ? say(grouped(value), labelled) : say(value, labelled + bare)
        case "sim":
            let (prefix, count) = (one(["8946", "8944", "8949", "8901"]), number(19...20))
            let value = luhn(prefix, count)
            return say(
                isGrouped ? grouped(value) : value,
                ["My SIM card % is dead", "Numret på SIM-kortet är %.", "ICCID: %"]
            )
        case "order":
            let count = number(8...19)
            let values = [
                digits(count), grouped(digits(17), [3, 7, 7], by: "-"), "ORD-" + digits(16),
                digits(8) + "\n" + digits(8), digits(8) + " " + digits(8),
            ]
            let value = one(values)
            return say(
                value,
                [
                    "Where is order %?", "Orders:\n%", "I paid by card for order #%",
                    "Min beställning % har inte kommit.", "Bestellnummer %, bezahlt mit Karte",
                ]
            )
        case "link":
            let count = number(13...19)
            let id = luhn("4", count)
            let link = one([
                "https://help.example.com/articles/\(id)-returns", "www.example.se/kort/\(id)",
                "https://pay.example.com/?card=\(id)&exp=1",
                "example.com/t/\(grouped(id, by: "-"))",
            ])
            return say(link, ["See %", "My card fails at % every time", "<%>", "[here](%)"])
        case "iban":
            let (country, count) = one([("SE", 22), ("DE", 20), ("FI", 16), ("AT", 18), ("FR", 25)])
            let value = country + digits(count)
            return say(
                isGrouped ? value : grouped(value),
                ["Refund to % please", "My card is closed. IBAN: %", "Konto %"]
            )
        case "imei":
            let prefix = one(["35", "86", "01", "49"])
            let value = luhn(prefix, 15)
            return say(
                isGrouped ? grouped(value, [2, 6, 6, 1], by: "-") : value,
                ["IMEI %", "The phone % does not see my SIM card"]
            )
        case "phone":
            let prefix = one(["+46", "0046", "+49", "49", "07", "+358"])
            let value = prefix + digits(11)
            return say(
                isGrouped ? grouped(value, [3, 3, 3]) : value,
                ["Call me on %", "Ring % om kortet", "Ann Lind\nTel. %"]
            )
        default:
            let values = [
                digits(12), digits(14), "00373" + digits(15), grouped("9400" + digits(18)),
                "RR\(digits(9))SE", "1Z" + digits(16), "37072" + digits(12),
            ]
            let value = one(values)
            return say(value, ["Tracking number %", "Paketet % är borta", "Kolli-ID: %"])
        }
    }

    mutating func card() -> (text: String, digits: String) {
        let (prefix, count) = one([
            ("4", 16), ("4", 16), ("51", 16), ("55", 16), ("2221", 16), ("34", 15), ("37", 15),
            ("6011", 16), ("5019", 16), ("36", 14), ("62", 19),
        ])
        let value = luhn(prefix, count)
        let named = [
            "My card % was refused.", "Kortnummer: %", "Jag betalade med kortet % i går",
            "Meine Kreditkarte: %", "Kartennummer %", "Ma carte bancaire %", "Mi tarjeta es %",
            "Korttinumero %", "Mijn kaartnummer is %", "La mia carta %", "Numer karty: %",
            "% 12/29 737", "%\nExp: 03/2029\nCVV: 737", "% is my Visa", "Order 1234, Mastercard %",
        ]
        guard number(0...2) > 0 else { return (say(value, named), value) }
        let separator = one([" ", " ", "-", ".", "\u{A0}", "  ", " - "])
        let written = grouped(value, count < 16 ? [4, 6, 5] : [], by: separator)
        let bare = ["%", "Please charge % for the lamp.", "Dra pengarna från %!", "Ann Lind\n%\n"]
        return (say(written, named + bare + bare), value)
    }
}
