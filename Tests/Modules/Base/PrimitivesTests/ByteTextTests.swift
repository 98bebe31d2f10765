import Primitives
import TestTraits
import Testing

/// Strings are compared and hashed by their bytes, regardless of Unicode equivalence.
@Suite(.short) struct ByteTextTests {
    private struct Key: Hashable {
        let text: String
        static func == (left: Key, right: Key) -> Bool { left.text.hasSameBytes(as: right.text) }
        func hash(into hasher: inout Hasher) { text.hashBytes(into: &hasher) }
    }

    @Test func composedAndDecomposedDiffer() {
        let (composed, decomposed) = ("caf\u{E9}", "cafe\u{301}")
        #expect(composed == decomposed, "Swift's own equality folds them")
        #expect(!composed.hasSameBytes(as: decomposed))
        // These strings differ only in the order of two combining marks. They have the same length,
        // and Swift considers them equal.
        let (below, above) = ("a\u{323}\u{307}", "a\u{307}\u{323}")
        #expect(below == above && below.utf8.count == above.utf8.count)
        #expect(!below.hasSameBytes(as: above))
        #expect(Set([Key(text: below), Key(text: above), Key(text: below)]).count == 2)
    }

    /// The result does not depend on storage: inline for short strings, on the heap for long
    /// strings, or sliced from another string.
    @Test(arguments: [
        "", "a", "fifteen bytes !", "sixteen bytes !!", String(repeating: "x", count: 300),
    ])
    func equalityDoesNotDependOnStringStorage(text: String) {
        let piece = String(("<" + text + ">").dropFirst().dropLast())
        #expect(text.hasSameBytes(as: piece) && piece.hasSameBytes(as: text))
        #expect(Key(text: text).hashValue == Key(text: piece).hashValue)
        #expect(!text.hasSameBytes(as: text + "a"))
        #expect(Key(text: text + "ab").hashValue != Key(text: text + "ba").hashValue)
    }

    /// Strings are compared in chunks, so check that a difference is detected at every position.
    @Test(arguments: 1...40)
    func singleByteDifferenceIsDetectedAtEveryPosition(count: Int) {
        let bytes = [UInt8](repeating: UInt8(ascii: "x"), count: count)
        for place in bytes.indices {
            var other = bytes
            other[place] = UInt8(ascii: "y")
            let (left, right) = (
                String(decoding: bytes, as: UTF8.self), String(decoding: other, as: UTF8.self)
            )
            #expect(!left.hasSameBytes(as: right), "\(place) of \(count)")
        }
    }
}
