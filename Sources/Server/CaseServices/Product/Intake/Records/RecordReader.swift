import Foundation
import Mail
import Primitives

/// Decodes a JSON record, with errors that name the offending field.
///
/// Unknown fields are ignored, so a phone system that adds one does not break intake.
enum RecordReader {
    static func decode<Record: Decodable>(
        _ type: Record.Type,
        from bytes: [UInt8]
    ) throws(IntakeError) -> Record {
        guard bytes.count <= IntakeLimits.recordBytesMax else {
            throw .tooLarge(bytes: bytes.count, limit: IntakeLimits.recordBytesMax)
        }
        do {
            return try JSONDecoder().decode(type, from: Data(bytes))
        } catch let error as DecodingError {
            throw intakeError(error)
        } catch {
            throw .notJSON
        }
    }

    private static func intakeError(_ error: DecodingError) -> IntakeError {
        switch error {
        case .keyNotFound(let key, let context):
            return .missingField(path: path(context.codingPath + [key]))
        case .valueNotFound(_, let context):
            return .missingField(path: path(context.codingPath))
        case .typeMismatch(let type, let context):
            guard !context.codingPath.isEmpty else { return .notJSON }
            return .invalidField(
                path: path(context.codingPath),
                reason: "must be \(name(of: type))"
            )
        case .dataCorrupted(let context):
            guard !context.codingPath.isEmpty else { return .notJSON }
            return .invalidField(
                path: path(context.codingPath),
                reason: "has a value that is not known"
            )
        @unknown default:
            return .notJSON
        }
    }

    /// Formats a coding path, such as `messages[3].at`.
    private static func path(_ keys: [any CodingKey]) -> String {
        var path = ""
        for key in keys {
            if let index = key.intValue {
                path += "[\(index)]"
            } else {
                path += path.isEmpty ? key.stringValue : ".\(key.stringValue)"
            }
        }
        return path
    }

    private static func name(of type: Any.Type) -> String {
        if type == String.self { return "a text" }
        if type == Bool.self { return "true or false" }
        if type == Int64.self || type == Int.self || type == Double.self { return "a number" }
        return "\(type)".hasPrefix("Array") || type == [Any].self ? "a list" : "an object"
    }

    // MARK: Fields

    /// Validates a name field and reduces it to one line. The name must not be blank or too long.
    static func name(_ text: String, path: String) throws(IntakeError) -> String {
        guard text.utf8.count <= IntakeLimits.recordNameBytesMax else {
            throw .invalidField(
                path: path,
                reason: "must have at most \(IntakeLimits.recordNameBytesMax) bytes"
            )
        }
        let line = TextHygiene.line(text, bytesMax: IntakeLimits.recordNameBytesMax)
        guard !line.isEmpty else { throw .invalidField(path: path, reason: "must not be blank") }
        return line
    }

    /// Validates an optional name field. A blank name is treated as absent.
    static func name(ifPresent text: String?, path: String) throws(IntakeError) -> String? {
        guard let text, !TextHygiene.isBlank(text) else { return nil }
        return try name(text, path: path)
    }

    /// Validates an ID that is used as a key. Only printable ASCII without white space is allowed,
    /// so each ID has exactly one spelling.
    static func id(_ text: String, path: String) throws(IntakeError) -> String {
        guard !text.isEmpty, text.utf8.count <= IntakeLimits.recordNameBytesMax,
            text.utf8.allSatisfy({ (33...126).contains($0) })
        else {
            throw .invalidField(
                path: path,
                reason: "must be 1 to \(IntakeLimits.recordNameBytesMax) visible ASCII characters"
            )
        }
        return text
    }

    static func instant(_ text: String, path: String) throws(IntakeError) -> Timestamp {
        guard let instant = Timestamp(rfc3339: text) else {
            throw .invalidField(
                path: path,
                reason: "must be a time with its zone, such as 2026-03-02T08:15:30Z"
            )
        }
        return instant
    }

    static func caseID(ifPresent text: String?, path: String) throws(IntakeError) -> CaseID? {
        guard let text, !TextHygiene.isBlank(text) else { return nil }
        do {
            return try CaseID(parsing: text)
        } catch {
            throw .invalidField(path: path, reason: error.description)
        }
    }

    static func email(ifPresent text: String?, path: String) throws(IntakeError) -> String? {
        guard let text, !TextHygiene.isBlank(text) else { return nil }
        guard let address = MailAddresses.normalised(text, needsDomain: true) else {
            throw .invalidField(path: path, reason: "must be an email address")
        }
        return address
    }
}
