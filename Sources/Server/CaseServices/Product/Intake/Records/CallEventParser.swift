import CaseModel
import Mail
import Primitives

/// One event of a phone call, or the one event for which the record of a whole call stands.
struct ReportedCall: Sendable {
    enum Direction: String, Decodable {
        case inbound
        case outbound
        case `internal`
    }

    var id: String
    var event: CallEvent
    var direction: Direction
    var caller: CallParty
    var dialled: CallParty
    var callerName: String
    /// The spellings of the staff's side that the directory may know, the likeliest first.
    var staffSide: [String]
    /// True if the record has neither number. A voicemail may have nothing but the call's ID.
    var isBare: Bool
    /// The event as a contact, with its details and its voicemail.
    var contact: IncomingContact
    /// The phone that answered. In an outgoing call, it is the customer's until a transfer.
    var answering = CallParty.withheld
    /// See `CallReport.leg`.
    var leg = ""
    /// Set for the record of a whole call.
    var endedAt: Timestamp?

    var customer: CallParty { direction == .outbound ? dialled : caller }
    /// The help desk's end of the call.
    var house: CallParty { direction == .outbound ? caller : dialled }
}

extension ReportedCall {
    /// Reads the contact that `CallParser` has made. Only a call of no seconds was not answered.
    init(record contact: IncomingContact) throws(IntakeError) {
        func detail(_ name: String) -> String? { contact.details.first { $0.name == name }?.value }
        let isOutbound = detail("direction") == Direction.outbound.rawValue
        let address = contact.sender.address
        let customer: CallParty = address.kind == .phone ? .number(address.value) : .withheld
        let house = CallParty(contact.recipients.first?.value, countryCode: nil)
        let seconds: Int64? = detail("durationSeconds").flatMap { Int64($0) }
        var end = (contact.sentAt ?? .zero) + TimeSpan(milliseconds: (seconds ?? 0) * 1_000)
        if let text = detail("endedAt") { end = try RecordReader.instant(text, path: "endedAt") }
        let side: [String] = [detail("agent") ?? "", isOutbound ? house.text : ""]
        self.init(
            id: String(contact.externalKey.dropFirst("call:".count)),
            event: seconds == 0 ? .hangup : .answer,
            direction: isOutbound ? .outbound : .inbound,
            caller: isOutbound ? house : customer,
            dialled: isOutbound ? customer : house,
            callerName: "",
            staffSide: side.filter { !$0.isEmpty },
            isBare: false,
            contact: contact,
            endedAt: end
        )
    }
}

/// Parses the events of phone calls (see `Protocol/Specs/intake.md`). A phone system does not repeat
/// an event that is refused, so texts that are too long are cut.
enum CallEventParser {
    /// The media types of recordings. Many programs upload them as `application/octet-stream`.
    private static let audioTypes = [
        "wav": "audio/wav", "mp3": "audio/mpeg", "ogg": "audio/ogg", "opus": "audio/ogg",
        "m4a": "audio/mp4", "flac": "audio/flac",
    ]

    /// Parses one record.
    /// - Returns: nil if the record has no `event`, and so describes a whole call.
    /// - Throws: as `CallParser.parse`.
    static func parse(
        _ bytes: [UInt8],
        voicemail: [UInt8] = [],
        countryCode: String? = nil
    ) throws(IntakeError) -> ReportedCall? {
        guard try RecordReader.decode(Marker.self, from: bytes).event != nil else { return nil }
        let record = try RecordReader.decode(EventRecord.self, from: bytes)
        let id = try RecordReader.id(record.callID, path: "callID")
        let direction = record.direction ?? .inbound
        let caller = CallParty(record.callerNumber, countryCode: countryCode)
        let dialled = CallParty(record.dialledNumber, countryCode: countryCode)
        let (customer, house) = direction == .outbound ? (dialled, caller) : (caller, dialled)
        let answering = CallParty(record.answeringNumber, countryCode: countryCode)
        let phone = direction == .outbound ? caller : answering
        let staffSide = [phone.text, line(record.agent)].filter { !$0.isEmpty }
        let address = customer.sender(ofCall: id)
        let details = [
            ("direction", direction.rawValue), ("event", record.event.rawValue),
            ("cause", line(record.cause)),
        ]
        var contact = IncomingContact(
            record: bytes,
            channel: .call,
            id: id,
            sender: ContactSender(displayName: address.value, address: address, isVerified: false),
            recipient: house.recipient,
            title: address.value,
            text: "",
            sentAt: .zero,
            caseIDHint: nil,
            locale: nil,
            details: details.filter { !$0.1.isEmpty }.map { ContactDetail(name: $0, value: $1) }
        )
        contact.sentAt = nil
        if let at = record.at { contact.sentAt = try RecordReader.instant(at, path: "at") }
        if record.event == .voicemail { try attach(voicemail, of: record, to: &contact) }
        return ReportedCall(
            id: id,
            event: record.event.model,
            direction: direction,
            caller: caller,
            dialled: dialled,
            callerName: line(record.callerName),
            staffSide: staffSide,
            isBare: line(record.callerNumber).isEmpty && dialled == .withheld,
            contact: contact,
            answering: answering,
            leg: line(record.legID)
        )
    }

    private static func attach(
        _ audio: [UInt8],
        of record: EventRecord,
        to contact: inout IncomingContact
    ) throws(IntakeError) {
        guard !audio.isEmpty else { throw .missingField(path: "voicemail") }
        guard audio.count <= CaseLimits.fileBytesMax else {
            throw .tooLarge(bytes: audio.count, limit: CaseLimits.fileBytesMax)
        }
        let name = line(record.fileName).split { $0 == "/" || $0 == "\\" }.last ?? "voicemail.wav"
        let given = line(record.mediaType).lowercased()
        let ending = name.split(separator: ".").last?.lowercased() ?? ""
        let digest = SHA256Digest(hashing: audio)
        contact.files = [digest: audio]
        contact.attachments = [
            MailAttachment(
                fileName: String(name),
                mediaType: given.hasPrefix("audio/")
                    ? given : audioTypes[ending] ?? "application/octet-stream",
                byteCount: audio.count,
                digest: digest
            )
        ]
    }

    private static func line(_ text: String?) -> String {
        TextHygiene.line(text ?? "", bytesMax: IntakeLimits.recordNameBytesMax)
    }
}

private struct Marker: Decodable {
    var event: String?
}

/// The JSON format of a call's event.
private struct EventRecord: Decodable {
    enum Event: String, Decodable {
        case newCall
        case answer
        case hangup
        case voicemail

        var model: CallEvent {
            switch self {
            case .newCall: .newCall
            case .answer: .answer
            case .hangup: .hangup
            case .voicemail: .voicemail
            }
        }
    }

    var callID: String
    var legID: String?
    var event: Event
    var at: String?
    var direction: ReportedCall.Direction?
    var callerNumber: String?
    var callerName: String?
    var dialledNumber: String?
    var answeringNumber: String?
    var agent: String?
    var cause: String?
    var fileName: String?
    var mediaType: String?
}
