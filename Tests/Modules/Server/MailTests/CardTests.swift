import CaseModel
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import Mail

/// Goal: nothing that is kept of an email depends on a card's hidden digits.
@Suite(.short) struct CardTests {
    /// Two valid numbers that end alike.
    private static let cards = ["4111 1111 1111 1111", "4000 0000 0006 1111"]

    private func parse(_ mail: String) throws -> (contact: IncomingContact, kept: [UInt8]) {
        var centre = MailSetup()
        centre.masksCardNumbers = true
        let bytes = Array(
            (mail.hasPrefix("From:") ? mail : "From: ann@example.net\r\n\(mail)").utf8
        )
        return try MailParser.parse(bytes, centre: centre, keptBytesMax: CaseLimits.rawBytesMax)
    }

    private static func base64(_ text: String, _ encoding: String.Encoding = .utf8) -> String {
        (text.data(using: encoding) ?? Data()).base64EncodedString(options: .lineLength64Characters)
    }

    private static func mail(_ kind: String, _ card: String) -> String {
        let encoded = "Content-Transfer-Encoding: base64\r\n\r\n"
        let mixed = "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n"
        let attached = "Content-Type: message/rfc822\r\n"
        let (head, tail) = (String(card.prefix(7)), String(card.dropFirst(7)))
        return switch kind {
        case "plain":
            "DKIM-Signature: bh=\(base64(card));\r\n b=x\r\nSubject: \(card)\r\n\r\n\(card)"
        case "encoded subject":
            "Subject: =?utf-8?B?\(base64("å " + head))?=\r\n =?utf-8?B?\(base64(tail))?=\r\n\r\nHi"
        case "quoted-printable":
            "Content-Transfer-Encoding: quoted-printable\r\n\r\n=34\(head.dropFirst())=\r\n\(tail)"
        case "base64":
            encoded + base64("Hello, this is a longer line, and it ends in the card \(card)")
        case "utf-16":
            "Content-Type: text/plain; charset=utf-16\r\n" + encoded
                + base64("Card \(card)", .utf16)
        case "html": "Content-Type: text/html\r\n\r\n<p><b>\(head)</b>\(tail)</p>"
        case "references": "Content-Type: text/html\r\n\r\n<p>&#52;\(card.dropFirst())</p>"
        case "control characters": "Subject: \(head)\u{1}\u{2066}\(tail)\r\n\r\nHi"
        case "name": "From: =?utf-8?Q?\(card.replacing(" ", with: "_"))?= <a@example.net>\r\n\r\nHi"
        case "file name": mixed + "Content-Type: a/b; name=\"\(card).pdf\"\r\n\r\na"
        case "base64 mail": mixed + attached + encoded + base64("Subject: a\r\n\r\nCard \(card)")
        case "quoted mail":
            mixed + attached + "Content-Transfer-Encoding: quoted-printable\r\n\r\n"
                + "Subject: a\r\n\r\n\(head)=\r\n\(tail)"
        case "late part": mixed + String(repeating: "\r\n--b\r\n", count: 260) + "\r\n\(card)"
        case "status":
            mixed + "Content-Type: message/delivery-status\r\n\r\nDiagnostic-Code: \(card)"
        case "no empty line": "Message-ID: <a@example.net>\r\nMy card is \(card)\r\n"
        case "too deep": String(repeating: attached + "\r\n", count: 40) + "\r\n\(card)"
        default:
            "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nSee below\r\n--b\r\n"
                + "Content-Type: message/rfc822\r\n\r\nFrom: b@example.net\r\nSubject: \(card)\r\n"
                + encoded + base64("Card \(card)") + "\r\n--b--\r\n"
        }
    }

    @Test(arguments: [
        "plain", "encoded subject", "quoted-printable", "base64", "utf-16", "html", "attached mail",
        "references",
    ])
    func twoCardsThatEndAlikeLeaveTheSameBytes(kind: String) throws {
        let parsed = try Self.cards.map { try parse(Self.mail(kind, $0)) }
        #expect(parsed[0].contact == parsed[1].contact && parsed[0].kept == parsed[1].kept)
        let contact = parsed[0].contact
        #expect((contact.title + contact.text).contains("XXXX XXXX XXXX 1111"))
        #expect(parsed[0].kept.isEmpty == (kind == "references"))
    }

    @Test(arguments: [
        "control characters", "name", "file name", "base64 mail", "quoted mail", "late part",
        "status", "no empty line", "too deep",
    ])
    func noCardHidesOutsideTheText(kind: String) throws {
        let parsed = try Self.cards.map { try parse(Self.mail(kind, $0)) }
        #expect(parsed[0].contact == parsed[1].contact && parsed[0].kept == parsed[1].kept)
        #expect(parsed[0].kept.isEmpty == (kind == "too deep"))
    }

    @Test func attachmentsBoundariesAndIDsStay() throws {
        let number = "4111111111111111"
        let mail =
            "From: \(number).a@example.net\r\nCc: <\"\(number) b\"@example.net>, c@\(number).example\r\n"
            + "References: <\(number)>\r\nIn-Reply-To: <\(number).b@example.net>\r\n"
            + "Message-ID: <\(number).a@example.net>\r\nDKIM-Signature: b=x\r\n"
            + "Content-Type: multipart/mixed; boundary=\(number)\r\n\r\n--\(number)\r\n\r\nHi\r\n"
            + "--\(number)\r\nContent-Disposition: attachment; filename=a.txt\r\n\r\n\(number)\r\n"
            + "--\(number)--\r\n"
        let (contact, kept) = try parse(mail)
        #expect(String(decoding: kept, as: UTF8.self).hasSuffix(mail))
        #expect(Array(contact.files.values) == [Array(number.utf8)])
    }

    @Test(arguments: [
        "4", "4 ", "4444 ", "4111111111111111 cvv ", "a4111111111111111", "<a", "&", "&#4", " ",
        "=\n",
        "\n--b\n", "\n--b\nContent-Type: message/rfc822\n\n", "\n--b\nSubject: =?a?Q?4?=",
    ])
    func maskingCostGrowsWithTheSize(unit: String) {
        let head =
            "Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: text/html\n"
            + "Content-Transfer-Encoding: quoted-printable\n\n4111111111111111 "
        let grewLinearly = isLinear(bytes: 3_000) {
            Array((head + String(repeating: unit, count: $0 / unit.utf8.count)).utf8)
        } _: {
            _ = MailCardMasker.masked($0)
        }
        #expect(grewLinearly)
    }
}
