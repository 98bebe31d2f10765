import CaseModel
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import Mail

/// Checks that no hostile input costs more than linear time.
@Suite(.short) struct CostTests {
    private func expectLinear<Input>(
        bytes: Int = 3_000,
        _ make: (Int) -> Input,
        _ read: (Input) -> Void
    ) {
        let grewLinearly = isLinear(bytes: bytes, make, read)
        #expect(grewLinearly)
    }

    /// GMime rescans malformed fields. Only the budget limits those, as the next test shows.
    @Test(arguments: HostileMails.kinds.filter { !$0.contains("commas") })
    func mailCostGrowsWithItsSize(kind: String) {
        var centre = MailSetup()
        centre.masksCardNumbers = true
        expectLinear {
            HostileMails.mail(kind, bytes: $0)
        } _: { mail in
            #expect(throws: Never.self) { try MailParser.parse(mail, centre: centre) }
        }
    }

    @Test(arguments: [
        "attached: commas", "attached: commas after a late colon", "parts: hidden type",
        "parts: charsets", "header: words and commas",
    ])
    func mailOverTheBudgetBecomesACaseWithItsRawText(kind: String) throws {
        let mail = Array("Subject: Lamp\n".utf8) + HostileMails.mail(kind, bytes: 400_000)
        let contact = try MailParser.parse(mail)
        #expect(contact.title == "Lamp" && contact.sender.address.value == "a@example.net")
        #expect(contact.text.hasPrefix("[This email is too complex to show."))
        #expect(contact.attachments.map(\.fileName) == ["original-email.txt"])
        #expect(Array(contact.files.values) == [mail])
    }

    /// The larger budget would not pay for a charset converter for each encoded word.
    @Test(arguments: HostileMails.kinds.filter { $0.hasPrefix("cards:") })
    func maskingKeepsTheSizeAndObeysTheBudget(kind: String) {
        let mail = HostileMails.mail(kind, bytes: 3_000)
        let masked = WorkBudget.limiting(to: 1_000 * mail.count) { MailCardMasker.masked(mail) }
        #expect(masked.isComplete && masked.mail.count == mail.count)
        #expect(
            !WorkBudget.limiting(to: 20 * mail.count) { MailCardMasker.masked(mail) }.isComplete
        )
    }

    @Test func imapCostGrowsWithItsSize() {
        expectLinear(bytes: 100_000) {
            Array(repeated("* {1}\r\nx", $0).utf8)
        } _: { response in
            var buffer = IMAPBuffer()
            buffer.append(response[...])
            while let line = buffer.line() {
                guard line == "* {1}", buffer.literal(1) == [120] else {
                    return #expect(line == "")
                }
            }
            #expect(buffer.isEmpty)
        }
    }

    /// The fields come in descending order, which the reader of requests must sort.
    @Test func protobufCostGrowsWithItsSize() {
        expectLinear(bytes: 8_000) {
            Array(repeatElement([0x22, 0, 0x08, 1], count: $0 / 4).joined())
        } _: {
            (bytes: [UInt8]) in
            #expect(throws: ProtoDecodingError.self) {
                try ProtoReader.read(bytes, from: .request) { reader throws(ProtoDecodingError) in
                    try Interaction(fields: &reader)
                }
            }
        }
    }

    @Test func requestHoldsNoOverlongCluster() throws {
        let text = "a" + repeated("\u{301}", 1_000)
        let read = try ProtoReader.read(NamedValue("a", text).encodedBytes, from: .request) {
            reader throws(ProtoDecodingError) in try NamedValue(fields: &reader)
        }
        #expect(read.value.allSatisfy { $0.unicodeScalars.count <= 64 })
        #expect(
            read.value.unicodeScalars.filter { $0 != "\u{200B}" }.elementsEqual(text.unicodeScalars)
        )
    }

    @Test func outlookEnvelopeCostGrowsWithItsSize() {
        let attachment: [UInt8] = [2, 0x02, 0x90, 6, 0, 0, 0, 0, 0, 0, 0]
        expectLinear {
            [0x78, 0x9F, 0x3E, 0x22, 1, 0] + repeatElement(attachment, count: $0 / 11).joined()
        } _: {
            #expect(OutlookEnvelope($0) != nil)
        }
    }
}
