import CaseModel
import Primitives
import WordMatch

/// Parts of words, which a search finds beside its terms. A case matches if each part is in its
/// title or in its customer's name, address or phone number, or if the search text is its id.
package struct SubstringFilter: Hashable, Sendable {
    /// The search text as typed.
    package let text: String
    private let parts: [[UInt8]]
    /// The digits of the search text without leading zeros, if it is a phone number. Otherwise
    /// empty.
    private let number: [UInt8]
    private let id: CaseID?

    /// The search text is treated as a phone number only if it has at least this many digits. Fewer
    /// digits could be part of an order number.
    private static let digitsMin = 5

    /// Splits the text into terms at spaces. A phone number may contain spaces, brackets, dashes
    /// and a country code.
    package init(_ text: String) {
        self.text = text
        parts = text.split(separator: " ").map { TextFold.fold(Array($0.utf8)) }
        let digits = (PhoneNumber.e164(text) ?? text).utf8.filter(Self.isDigit)
        let isNumber = digits.count >= Self.digitsMin && !text.contains(where: \.isLetter)
        number = isNumber ? Array(digits.drop { $0 == UInt8(ascii: "0") }) : []
        do throws(CaseIDError) { id = try CaseID(parsing: text) } catch { id = nil }
    }

    /// Returns the searchable text stored in a case's row: title, name, address and phone number,
    /// one per line.
    static func text(of record: CaseRecord) -> String {
        let requester = record.requester
        let isNamed = !(requester.name + requester.email + requester.phone).isEmpty
        let name = isNamed ? requester.name : requester.identity.rawValue
        return "\(record.title)\n\(name)\n\(requester.email)\n\(requester.phone)"
    }

    package func fit(_ record: CaseRecord) -> Bool {
        fit(record.id, Array(Self.text(of: record).utf8))
    }

    /// Returns whether the case's customer matches the search terms, regardless of its title.
    package func fitCustomer(of record: CaseRecord) -> Bool {
        var record = record
        record.title = ""
        return fit(record)
    }

    /// Returns whether a case matches the search terms. `text` is the case's searchable text, from
    /// `text(of:)`.
    func fit(_ id: CaseID, _ text: [UInt8]) -> Bool {
        if id == self.id { return true }
        let folded = TextFold.fold(text)
        return parts.allSatisfy { folded.hasPart($0) } || !number.isEmpty && hasNumber(text)
    }

    /// Returns the places of the terms in a short text, as ranges of its UTF-8 bytes. Beside other
    /// terms, one of a single byte has none, because it would stand everywhere.
    package func ranges(in text: String) -> [Range<Int>] {
        var (folded, sources): ([UInt8], [Range<Int>]) = ([], [])
        var offset = 0
        for scalar in text.unicodeScalars {
            let (letters, end) = (TextFold.fold(Array(scalar.utf8)), offset + UTF8.width(scalar))
            folded += letters
            sources += letters.map { _ in offset..<end }
            offset = end
        }
        return parts.filter { $0.count > (parts.count > 1 ? 1 : 0) }.flatMap { part in
            folded.indices.filter { folded[$0...].starts(with: part) }
                .map { sources[$0].lowerBound..<sources[$0 + part.count - 1].upperBound }
        }
    }

    private func hasNumber(_ text: [UInt8]) -> Bool {
        let phone = text[((text.lastIndex(of: UInt8(ascii: "\n")) ?? -1) + 1)...]
        let digits = Array(phone.filter(Self.isDigit).drop { $0 == UInt8(ascii: "0") })
        guard digits.count >= Self.digitsMin else { return false }
        // Also compare the trailing digits, because the stored number or the search term may lack
        // the country code.
        return digits.hasPart(number) || number.suffix(digits.count).elementsEqual(digits)
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }
}

extension [UInt8] {
    /// Returns whether the array contains `part` as a contiguous sequence.
    fileprivate func hasPart(_ part: [UInt8]) -> Bool {
        guard let first = part.first else { return true }
        return withUnsafeBufferPointer { bytes in
            var start = 0
            while start + part.count <= bytes.count {
                if bytes[start] == first {
                    var length = 1
                    while length < part.count, bytes[start + length] == part[length] { length += 1 }
                    if length == part.count { return true }
                }
                start += 1
            }
            return false
        }
    }
}

extension SubstringFilter: ProtoWrapper {
    package var rawValue: String { text }
    package init(rawValue: String) { self.init(rawValue) }
}
