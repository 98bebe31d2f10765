import CaseModel
import Mail
import Primitives

/// Parses a JSON phone call record (see `Protocol/Specs/intake.md`) into a contact. Parsing is pure and
/// thread-safe.
enum CallParser {
    /// Parses one call record.
    ///
    /// - Parameters:
    ///   - bytes: UTF-8 JSON, at most `IntakeLimits.recordBytesMax`.
    ///   - countryCode: the calling code for national numbers, digits only, such as `46`. If nil,
    ///     national numbers are kept as they are written.
    /// - Returns: the contact. The same input always gives the same result.
    /// - Throws: `.tooLarge`, `.notJSON`, `.missingField` or `.invalidField`. Retrying the same
    ///   bytes fails again.
    static func parse(
        _ bytes: [UInt8],
        countryCode: String? = nil
    ) throws(IntakeError) -> IncomingContact {
        let record = try RecordReader.decode(CallRecord.self, from: bytes)
        let id = try RecordReader.id(record.callID, path: "callID")
        guard !TextHygiene.isBlank(record.dialledNumber) else {
            throw .missingField(path: "dialledNumber")
        }
        let caller = CallParty(record.callerNumber, countryCode: countryCode)
        let dialled = CallParty(record.dialledNumber, countryCode: countryCode)
        let customer = record.direction == .inbound ? caller : dialled
        let house = record.direction == .inbound ? dialled : caller
        let name = try RecordReader.name(ifPresent: record.callerName, path: "callerName")
        let address = customer.sender(ofCall: id)
        let startedAt = try RecordReader.instant(record.startedAt, path: "startedAt")
        let subject = TextHygiene.line(record.subject ?? "", bytesMax: IntakeLimits.titleBytesMax)
        let fullText = TextHygiene.truncated(text(of: record), bytesMax: IntakeLimits.textBytesMax)
        let person = name ?? (customer == .withheld ? "Withheld number" : customer.text)
        let number = record.caseID.flatMap { CaseNumber($0) }
        let caseID = number == nil ? record.caseID : nil
        var contact = IncomingContact(
            record: bytes,
            channel: .call,
            id: id,
            sender: ContactSender(
                displayName: person,
                address: address,
                isVerified: false
            ),
            recipient: house.recipient,
            // Do not use the summary as the title: it is internal, and customers see titles.
            title: IncomingContact.title(subject, text: "", name: person),
            text: fullText,
            sentAt: startedAt,
            caseIDHint: try RecordReader.caseID(ifPresent: caseID, path: "caseID"),
            locale: record.locale,
            details: try details(of: record, startedAt: startedAt)
        )
        contact.caseNumberHint = number
        return contact
    }

    /// Returns the summary followed by the transcript.
    private static func text(of record: CallRecord) -> String {
        [record.summary, record.transcript]
            .compactMap { $0.map { TextHygiene.multiline($0) } }
            .filter { !TextHygiene.isBlank($0) }
            .joined(separator: "\n\n")
    }

    private static func details(
        of record: CallRecord,
        startedAt: Timestamp
    ) throws(IntakeError) -> [ContactDetail] {
        var details = [ContactDetail(name: "direction", value: record.direction.rawValue)]
        details.append(ContactDetail(name: "startedAt", value: startedAt.description))
        if let text = record.endedAt {
            let endedAt = try RecordReader.instant(text, path: "endedAt")
            guard endedAt >= startedAt else {
                throw .invalidField(path: "endedAt", reason: "must not be before startedAt")
            }
            details.append(ContactDetail(name: "endedAt", value: endedAt.description))
        }
        if let seconds = record.durationSeconds {
            guard (0...IntakeLimits.callSecondsMax).contains(seconds) else {
                throw .invalidField(
                    path: "durationSeconds",
                    reason: "must be 0 to \(IntakeLimits.callSecondsMax)"
                )
            }
            details.append(ContactDetail(name: "durationSeconds", value: String(seconds)))
        }
        if let agent = try RecordReader.name(ifPresent: record.agent, path: "agent") {
            details.append(ContactDetail(name: "agent", value: agent))
        }
        if let recording = try recording(record.recording) {
            details.append(ContactDetail(name: "recording", value: recording))
        }
        return details
    }

    /// Validates the recording's URL. The URL is stored unchanged and never fetched.
    private static func recording(_ text: String?) throws(IntakeError) -> String? {
        guard let text, !TextHygiene.isBlank(text) else { return nil }
        let lower = text.lowercased()
        guard text.utf8.count <= IntakeLimits.urlBytesMax,
            lower.hasPrefix("https://") || lower.hasPrefix("http://") || lower.hasPrefix("s3://"),
            text.utf8.allSatisfy({ (33...126).contains($0) })
        else {
            throw .invalidField(
                path: "recording",
                reason:
                    "must be a URL (https, http or s3) of at most \(IntakeLimits.urlBytesMax) bytes"
            )
        }
        return text
    }
}

/// The JSON format of a call record.
private struct CallRecord: Decodable {
    enum Direction: String, Decodable {
        case inbound
        case outbound
    }

    var callID: String
    var direction: Direction
    var callerNumber: String?
    var callerName: String?
    var dialledNumber: String
    var agent: String?
    var locale: String?
    var startedAt: String
    var endedAt: String?
    var durationSeconds: Int64?
    var subject: String?
    var caseID: String?
    var summary: String?
    var transcript: String?
    var recording: String?
}
