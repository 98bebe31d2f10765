import CaseModel
import Foundation
import Primitives
import Testing

@testable import Mail

/// Compares the processor time for two sizes of each hostile input. Eight times the input costs a
/// linear parser eight times as much, and a quadratic one 64 times.
struct CostTests {
    private static let ratioMax = 24.0

    private func expectLinear<Input>(
        bytes: Int = 3_000,
        _ make: (Int) -> Input,
        _ read: (Input) -> Void
    ) {
        func cost(_ input: Input) -> Double {
            var (start, end) = (timespec(), timespec())
            clock_gettime(CLOCK_THREAD_CPUTIME_ID, &start)
            read(input)
            clock_gettime(CLOCK_THREAD_CPUTIME_ID, &end)
            return Double(end.tv_sec - start.tv_sec) * 1e9 + Double(end.tv_nsec - start.tv_nsec)
        }
        let (small, large) = (make(bytes), make(8 * bytes))
        // The first reading fills tables and caches. A disturbed measurement is only ever too high.
        let base = min(cost(small), cost(small))
        #expect((0..<3).contains { _ in cost(large) < Self.ratioMax * base })
    }

    private func repeated(_ unit: String, _ bytes: Int) -> String {
        String(repeating: unit, count: bytes / unit.utf8.count)
    }

    /// GMime rescans malformed fields. Only the budget limits those, as the next test shows.
    @Test(arguments: HostileMails.kinds.filter { !$0.contains("commas") })
    func mailCostGrowsWithItsSize(kind: String) {
        expectLinear {
            HostileMails.mail(kind, bytes: $0)
        } _: { mail in
            #expect(throws: Never.self) { try MailParser.parse(mail) }
        }
    }

    @Test(arguments: [
        "attached: commas", "attached: commas after a late colon", "parts: hidden type",
        "parts: charsets",
    ])
    func mailOverTheBudgetBecomesACaseWithItsRawText(kind: String) throws {
        let mail = Array("Subject: Lamp\n".utf8) + HostileMails.mail(kind, bytes: 400_000)
        let contact = try MailParser.parse(mail)
        #expect(contact.title == "Lamp" && contact.sender.address.value == "a@example.net")
        #expect(contact.text.hasPrefix("[This email is too complex to show."))
        #expect(contact.attachments.map(\.fileName) == ["original-email.txt"])
        #expect(Array(contact.files.values) == [mail])
    }

    @Test(arguments: ["http://", "[a](", "**a", "[", "- \n"])
    func answerFormatCostGrowsWithItsSize(unit: String) {
        expectLinear(bytes: 500) {
            repeated(unit, $0)
        } _: {
            _ = AnswerFormat.html($0)
        }
    }

    @Test(
        arguments: ["\u{301}\u{316}", "\u{1F1F8}", "\\n", "\\u0301 ", "1"],
        ["text", "name", "at", "phone"]
    )
    func chatAndCallCostGrowsWithItsSize(unit: String, field: String) {
        expectLinear { bytes in
            func value(_ name: String, _ usual: String) -> String {
                name == field ? repeated(unit, bytes) : usual
            }
            let (at, phone) = (value("at", "2026-03-02T08:15:30Z"), value("phone", "+46701234567"))
            let record = """
                {"chatID": "c", "callID": "c", "widget": "w", "direction": "inbound", "startedAt": "\(at)",
                "dialledNumber": "\(phone)", "visitor": {"phone": "\(phone)"}, "subject": "\(value("name", "a"))",
                "transcript": "\(value("text", "a"))",
                "messages": [{"at": "\(at)", "from": "visitor", "text": "\(value("text", "a"))"}]}
                """
            return Array(record.utf8)
        } _: { record in
            // A refusal is as good as a contact here.
            _ = (try? ChatParser.parse(record), try? CallParser.parse(record))
        }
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
