/// Makes text from outside safe for Swift's `Character` operations and for a browser's layout.
package enum GraphemeClusters {
    /// Breaks up overlong grapheme clusters with zero-width spaces, as Unicode's stream-safe format
    /// does (UAX 15). Real text has none.
    ///
    /// Swift compares, hashes and steps backwards over one `Character` in time that grows with the
    /// square of its length, and a sender can make a megabyte of accents or flags into one.
    package static func shortened(_ text: String) -> String {
        var text = text
        let breaks = text.withUTF8 { bytes -> [Int] in
            guard let base = bytes.baseAddress else { return [] }
            var breaks: [Int] = []
            var (index, start, scalars, count) = (0, 0, 0, bytes.count)
            while index < count {
                if base[index] < 0x80 {
                    scalars = 0
                } else if base[index] >= 0xC0 {
                    if scalars == windowScalars {
                        let window = UnsafeBufferPointer(rebasing: bytes[start..<index])
                        if isOverlong(String(decoding: window, as: UTF8.self)) {
                            breaks.append(index)
                        }
                        scalars = 0
                    }
                    if scalars == 0 { start = index }
                    scalars &+= 1
                }
                index &+= 1
            }
            return breaks
        }
        guard !breaks.isEmpty else { return text }
        let bytes = Array(text.utf8)
        let pieces = zip([0] + breaks, breaks + [bytes.count]).map { bytes[$0..<$1] }
        return String(decoding: Array(pieces.joined(separator: "\u{200B}".utf8)), as: UTF8.self)
    }

    /// The number of consecutive non-ASCII scalars that are examined together. The longest emoji
    /// has ten.
    private static let windowScalars = 32

    private static func isOverlong(_ window: String) -> Bool {
        let isFlags = window.unicodeScalars.allSatisfy { (0x1F1E6...0x1F1FF).contains($0.value) }
        return isFlags || window.dropFirst(2).isEmpty
    }
}
