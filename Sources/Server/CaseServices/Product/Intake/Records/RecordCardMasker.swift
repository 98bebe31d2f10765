import CaseModel
import Foundation
import Mail
import Primitives

/// Masks card numbers in the JSON record of a chat or call, also in fields that we don't read,
/// because the record is stored.
enum RecordCardMasker {
    /// The fields that identify a chat, call or person. Masking could make two of them equal.
    private static let identifiers = Set(
        [
            "id", "chatID", "callID", "callerNumber", "dialledNumber", "answeringNumber", "phone",
            "email", "recording",
        ].map { Array("\"\($0)\"".utf8)[...] }
    )

    /// Returns the masked record. Bytes that are too many, or no JSON, are left to the parser.
    static func masked(_ record: [UInt8]) -> [UInt8] {
        guard record.count <= IntakeLimits.recordBytesMax else { return record }
        var output: [UInt8] = []
        output.reserveCapacity(record.count)
        // The text before a value is its field's name.
        var (index, name) = (0, record.prefix(0))
        while index < record.count {
            let token = record[index..<endOfToken(at: index, in: record)]
            index = token.endIndex
            let mayHoldCard = token.count >= CardNumbers.digitsMin && !identifiers.contains(name)
            output += (mayHoldCard ? masked(value: token, named: name) : nil) ?? token
            if token.first == quote { name = token }
            if token.first == UInt8(ascii: ",") { name = record.prefix(0) }
        }
        return output
    }

    private static let quote = UInt8(ascii: "\"")

    /// Returns the end of the text, number or single byte at `start`.
    private static func endOfToken(at start: Int, in record: [UInt8]) -> Int {
        var end = start + 1
        if record[start] == quote {
            while end < record.count, record[end] != quote { end += record[end] == 92 ? 2 : 1 }
            return min(record.count, end + 1)
        }
        func isOfNumber(_ byte: UInt8) -> Bool { byte &- 48 < 10 || "+-.eE".utf8.contains(byte) }
        while isOfNumber(record[start]), end < record.count, isOfNumber(record[end]) { end += 1 }
        return end
    }

    /// Returns nil if the value holds no card number. A masked number becomes a text.
    private static func masked(
        value: ArraySlice<UInt8>,
        named field: ArraySlice<UInt8>
    ) -> ArraySlice<UInt8>? {
        var bytes = Array(value)
        // Many values can follow one long name.
        let name = field.suffix(CaseLimits.nameBytesMax)
        guard value.first == quote else {
            return CardNumbers.mask(&bytes, named: name) ? [quote] + bytes + [quote] : nil
        }
        guard value.contains(92) else {
            return CardNumbers.mask(&bytes, named: name) ? bytes[...] : nil
        }
        // The parser refuses a record with a text that can't be decoded.
        guard let text = try? JSONDecoder().decode(String.self, from: Data(bytes)) else {
            return nil
        }
        bytes = Array(text.utf8)
        guard CardNumbers.mask(&bytes, named: name) else { return nil }
        let escaped = bytes.flatMap { byte -> [UInt8] in
            let needsEscape = byte < 32 || byte == quote || byte == 92
            return needsEscape ? Array("\\u00\(Hex.encode([byte]))".utf8) : [byte]
        }
        return [quote] + escaped + [quote]
    }
}
