import Foundation
import Mail
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseServices

/// Parses the chats and calls in Deploy/Samples, and damaged and hostile ones.
@Suite(.short) struct RecordInputTests {
    private func sample(_ name: String) throws -> [UInt8] {
        [UInt8](try Data(contentsOf: URL(filePath: Checkout.path("Deploy/Samples/\(name)"))))
    }

    @Test func sampleChatsNameTheirVisitors() throws {
        let first = try ChatParser.parse(sample("11-chat-move-house.json"))
        #expect(first.sender.address.value == "priya.nair@mail.example")
        #expect(first.sender.isVerified)
        #expect(first.language == "en")
        #expect(first.text.contains("[12:04:02] Priya Nair (visitor): Storgatan 18 B in Lund."))
        let second = try ChatParser.parse(
            sample("12-chatt-router-lampa.json"),
            countryCode: "46"
        )
        #expect(second.sender.address == ContactAddress(kind: .phone, value: "+46701740605"))
        #expect(second.title == "Röd lampa på routern")
        #expect(second.text.hasPrefix("[12:20:00] Lars (visitor): Hej"))
    }

    @Test func sampleCallsNameTheirCallers() throws {
        let first = try CallParser.parse(sample("13-call-technician-appointment.json"))
        #expect(
            first.sender
                == ContactSender(
                    displayName: "Brf Eken",
                    address: ContactAddress(kind: .phone, value: "+46846500425"),
                    isVerified: false
                )
        )
        #expect(first.title == "Technician did not come")
        let second = try CallParser.parse(
            sample("14-samtal-dolt-nummer.json"),
            countryCode: "46"
        )
        #expect(second.sender.displayName == "Withheld number")
        #expect(second.recipients.map(\.value) == ["+46846500400"])
        #expect(second.language == "sv")
    }

    @Test(
        arguments: ["\u{301}\u{316}", "\u{1F1F8}", "\\n", "\\u0301 ", "1"],
        ["text", "name", "at", "phone"]
    )
    func chatAndCallCostGrowsWithItsSize(unit: String, field: String) {
        let grewLinearly = isLinear { bytes in
            func value(_ name: String, _ usual: String) -> String {
                name == field ? repeated(unit, bytes) : usual
            }
            let (at, phone) = (value("at", "2026-03-02T08:15:30Z"), value("phone", "+46701234567"))
            let record = """
                {"chatID": "c", "callID": "c", "widget": "w", "direction": "inbound", "startedAt": "\(at)",
                "dialledNumber": "\(phone)", "visitor": {"phone": "\(phone)"}, "subject": "\(value("name", "a"))",
                "event": "answer", "answeringNumber": "\(phone)", "agent": "\(value("name", "a"))",
                "transcript": "\(value("text", "a"))",
                "messages": [{"at": "\(at)", "from": "visitor", "text": "\(value("text", "a"))"}]}
                """
            return Array(record.utf8)
        } _: { record in
            // A refusal is as good as a contact here.
            _ = (try? ChatParser.parse(record), try? CallParser.parse(record))
            _ = try? CallEventParser.parse(record)
        }
        #expect(grewLinearly)
    }

    /// Parsing a damaged chat or call record either succeeds or throws an error. It is
    /// deterministic and never crashes.
    @Test(arguments: UInt64(1)...32)
    func damagedRecordsYieldAnErrorOrAContact(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        for text in [RecordSamples.chat, RecordSamples.call] {
            for _ in 0..<20 {
                var bytes = Array(text.utf8)
                let position = Int.random(in: 0..<bytes.count, using: &random)
                if Bool.random(using: &random) {
                    bytes.removeSubrange(position...)
                } else {
                    bytes[position] = UInt8.random(in: 0...255, using: &random)
                }
                #expect(outcome(bytes, ChatParser.parse) == outcome(bytes, ChatParser.parse))
                #expect(outcome(bytes, CallParser.parse) == outcome(bytes, CallParser.parse))
            }
        }
    }

    private func outcome(
        _ bytes: [UInt8],
        _ parse: ([UInt8], String?) throws(IntakeError) -> IncomingContact
    ) -> String {
        do {
            return try parse(bytes, "46").externalKey
        } catch {
            return error.description
        }
    }
}
