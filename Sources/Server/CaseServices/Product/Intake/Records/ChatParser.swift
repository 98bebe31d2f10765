import CaseModel
import Mail
import Primitives

/// Parses a JSON web chat transcript (see `Protocol/Specs/intake.md`) into an `IncomingContact`. Parsing
/// is pure and thread-safe.
enum ChatParser {
    /// Parses one transcript.
    ///
    /// - Parameters:
    ///   - bytes: UTF-8 JSON, at most `IntakeLimits.recordBytesMax`.
    ///   - countryCode: the calling code for the visitor's national phone number, digits only, such
    ///     as `46`.
    /// - Returns: the contact. The same input always gives the same result.
    /// - Throws: `.tooLarge`, `.notJSON`, `.missingField` or `.invalidField`. Retrying the same
    ///   bytes fails again.
    static func parse(
        _ bytes: [UInt8],
        countryCode: String? = nil
    ) throws(IntakeError) -> IncomingContact {
        let record = try RecordReader.decode(ChatRecord.self, from: bytes)
        let id = try RecordReader.id(record.chatID, path: "chatID")
        let widget = try RecordReader.name(record.widget, path: "widget")
        let startedAt = try RecordReader.instant(record.startedAt, path: "startedAt")
        var endedAt: Timestamp?
        if let text = record.endedAt {
            let end = try RecordReader.instant(text, path: "endedAt")
            guard end >= startedAt else {
                throw .invalidField(path: "endedAt", reason: "must not be before startedAt")
            }
            endedAt = end
        }
        let sender = try sender(record.visitor, chatID: id, countryCode: countryCode)
        let subject = TextHygiene.line(record.subject ?? "", bytesMax: IntakeLimits.titleBytesMax)
        let transcript = try transcript(record.messages, visitorName: sender.displayName)
        let fullText = TextHygiene.truncated(transcript, bytesMax: IntakeLimits.textBytesMax)
        let locale = try RecordReader.name(ifPresent: record.locale, path: "locale")
        var details = [ContactDetail(name: "widget", value: widget)]
        if let locale { details.append(ContactDetail(name: "locale", value: locale)) }
        details.append(ContactDetail(name: "startedAt", value: startedAt.description))
        if let endedAt {
            details.append(ContactDetail(name: "endedAt", value: endedAt.description))
        }
        return IncomingContact(
            record: bytes,
            channel: .chat,
            id: id,
            sender: sender,
            recipient: ContactAddress(kind: .widget, value: widget),
            title: IncomingContact.title(
                subject,
                text: record.messages.lazy.filter { $0.from == .visitor }
                    .compactMap { ChatTitle.of($0.text) }.first ?? "",
                name: sender.displayName
            ),
            text: fullText,
            sentAt: startedAt,
            caseIDHint: try RecordReader.caseID(ifPresent: record.caseID, path: "caseID"),
            locale: locale,
            details: details
        )
    }

    /// Identifies the visitor by email address, phone number, visitor ID or chat ID, in that order
    /// of preference.
    private static func sender(
        _ visitor: ChatRecord.Visitor,
        chatID: String,
        countryCode: String?
    ) throws(IntakeError) -> ContactSender {
        let name = try RecordReader.name(ifPresent: visitor.name, path: "visitor.name")
        let email = try RecordReader.email(ifPresent: visitor.email, path: "visitor.email")
        var phone: String?
        if let text = visitor.phone, !TextHygiene.isBlank(text) {
            guard let number = PhoneNumber.normalized(text, countryCode: countryCode) else {
                throw .invalidField(
                    path: "visitor.phone",
                    reason: "must be a number like +46701234567"
                )
            }
            phone = number
        }
        let visitorID = try RecordReader.name(ifPresent: visitor.id, path: "visitor.id")
        let address: ContactAddress
        if let email {
            address = ContactAddress(kind: .email, value: email)
        } else if let phone {
            address = ContactAddress(kind: .phone, value: phone)
        } else {
            address = ContactAddress(kind: .visitor, value: visitorID ?? "chat:" + chatID)
        }
        return ContactSender(
            displayName: name ?? address.value,
            address: address,
            isVerified: visitor.verified ?? false
        )
    }

    /// Formats the messages as text. Each message starts on a new line and keeps its own line
    /// breaks.
    private static func transcript(
        _ messages: [ChatRecord.Message],
        visitorName: String
    ) throws(IntakeError) -> String {
        guard !messages.isEmpty, messages.count <= IntakeLimits.chatMessagesMax else {
            throw .invalidField(
                path: "messages",
                reason: "must have 1 to \(IntakeLimits.chatMessagesMax) items"
            )
        }
        var lines: [String] = []
        for (index, message) in messages.enumerated() {
            let at = try RecordReader.instant(message.at, path: "messages[\(index)].at")
            let given = try RecordReader.name(
                ifPresent: message.name,
                path: "messages[\(index)].name"
            )
            let name = given ?? (message.from == .visitor ? visitorName : message.from.rawValue)
            let text = TextHygiene.multiline(message.text)
            lines.append(ChatTranscript.line(at: at, name, message.from, text))
        }
        assert(lines.count == messages.count)
        return lines.joined(separator: "\n")
    }
}

/// The JSON format of a chat transcript.
private struct ChatRecord: Decodable {
    struct Visitor: Decodable {
        var id: String?
        var name: String?
        var email: String?
        var phone: String?
        var verified: Bool?
    }

    struct Message: Decodable {
        var at: String
        var from: ChatTranscript.Author
        var name: String?
        var text: String
    }

    var chatID: String
    var widget: String
    var locale: String?
    var startedAt: String
    var endedAt: String?
    var subject: String?
    var caseID: String?
    var visitor: Visitor
    var messages: [Message]
}

extension ChatTranscript.Author: Decodable {}
