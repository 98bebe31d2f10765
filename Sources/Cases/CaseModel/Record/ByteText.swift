// Bytewise string operations for replicated state. `String`'s own equality and ordering depend on
// Unicode tables, which can differ between builds.

extension String {
    /// True if the string is empty or contains only ASCII white space.
    package var isBlank: Bool {
        utf8.allSatisfy { $0 == 0x20 || (0x09...0x0D).contains($0) }
    }
}

extension [String] {
    /// Returns the strings sorted in Unicode scalar order.
    func sortedByBytes() -> [String] { sorted { $0.precedesByBytes($1) } }
}
