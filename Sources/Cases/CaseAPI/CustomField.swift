extension CustomField {
    /// The longest number, in bytes. It keeps a pasted text from passing as one.
    private static let numberBytesMax = 32

    /// The label that people see.
    public var title: String { displayName.isEmpty ? name : displayName }

    /// Returns a typed value as cases store it, or nil if this field does not take it.
    ///
    /// Spaces around the value are dropped, and an empty value, which clears the field, always fits.
    /// A number may have spaces and a decimal comma. A choice may differ in upper and lower case.
    public func value(from typed: String) -> String? {
        let start = typed.drop(while: \.isWhitespace)
        guard let last = start.lastIndex(where: { !$0.isWhitespace }) else { return "" }
        let text = String(start[...last])
        switch kind {
        case .text, nil: return text
        case .number: return Self.number(text)
        case .date: return Self.isDay(text) ? text : nil
        case .choice:
            let lowered = text.lowercased()
            return choices.first { $0 == text } ?? choices.first { $0.lowercased() == lowered }
        }
    }

    private static func number(_ text: String) -> String? {
        guard text.utf8.count <= numberBytesMax else { return nil }
        let signed = text.filter { !$0.isWhitespace }
        let isNegative = signed.first == "-" || signed.first == "−"
        let parts = signed.dropFirst(isNegative ? 1 : 0)
            .split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
        guard parts.count <= 2, parts.allSatisfy(isDigits) else { return nil }
        // `1,250` is a thousand times more in English than in most other languages.
        if signed.contains(","), parts[1].count == 3, parts[0] != "0" { return nil }
        return (isNegative ? "-" : "") + parts.joined(separator: ".")
    }

    private static func isDay(_ text: String) -> Bool {
        let parts = text.split(separator: "-", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.map(\.utf8.count) == [4, 2, 2], parts.allSatisfy(isDigits),
            let year = Int(parts[0]), let month = Int(parts[1]), let day = Int(parts[2]),
            year > 0, (1...12).contains(month)
        else { return false }
        let isLeap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
        let days = month == 2 ? (isLeap ? 29 : 28) : [4, 6, 9, 11].contains(month) ? 30 : 31
        return (1...days).contains(day)
    }

    private static func isDigits(_ text: Substring) -> Bool {
        !text.isEmpty && text.utf8.allSatisfy { (0x30...0x39).contains($0) }
    }
}
