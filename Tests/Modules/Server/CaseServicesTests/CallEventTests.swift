import CaseModel
import Mail
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct CallEventTests {
    private func parse(_ fields: String, voicemail: [UInt8] = []) throws -> ReportedCall? {
        let record = Array("{\"callID\": \"1\", \(fields)}".utf8)
        return try CallEventParser.parse(record, voicemail: voicemail, countryCode: "46")
    }

    @Test(arguments: [
        ("070-123 45 67", CallParty.number("+46701234567")),
        ("46701234567", .number("+46701234567")),
        ("\"Ann\" <sip:+46701234567@pbx;user=phone>", .number("+46701234567")),
        ("sip:201@pbx", .inner("201")), ("SIP:Eva@pbx", .name("eva")), ("+46", .name("+46")),
        ("Anonymous", .withheld), ("sip:anonymous@anonymous.invalid", .withheld), ("", .withheld),
    ])
    func everyTextIsAParty(text: String, expected: CallParty) {
        #expect(CallParty(text, countryCode: "46") == expected)
    }

    @Test(arguments: [
        "anonymous", "Unknown Caller", "0", "0000000000", "266696687", "+266696687", "7378742833",
        "+4670123", "+46000000000", "+10000000000", "201", "sip:asterisk@pbx",
    ])
    func numberThatIsNotValidIdentifiesNobody(text: String) throws {
        let call = try #require(try parse(#""event": "hangup", "callerNumber": "\#(text)""#))
        #expect(call.contact.sender.address == ContactAddress(kind: .visitor, value: "call:1"))
    }

    @Test func recordWithoutAnEventDescribesAWholeCall() throws {
        #expect(try CallEventParser.parse(Array(RecordSamples.call.utf8)) == nil)
    }

    @Test func staffSideOfAnOutgoingCallIsItsCaller() throws {
        let fields = """
            "event": "answer", "direction": "outbound", "callerNumber": "201", "agent": "Eva",
            "dialledNumber": "0701234567", "answeringNumber": "0701234567"
            """
        let call = try #require(try parse(fields))
        #expect(call.staffSide == ["201", "Eva"] && call.customer == .number("+46701234567"))
    }

    @Test func voicemailNeedsOnlyItsCallAndItsRecording() throws {
        let fields = """
            "event": "voicemail", "fileName": "/spool/1.WAV", "mediaType": "text/html"
            """
        let call = try #require(try parse(fields, voicemail: [1]))
        let file = try #require(call.contact.attachments.first)
        #expect(call.isBare && file.fileName == "1.WAV" && file.mediaType == "audio/wav")
        #expect(throws: IntakeError.missingField(path: "voicemail")) { try parse(fields) }
    }
}
