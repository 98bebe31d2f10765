import CaseModel
import Primitives
import WordMatch

/// Splits a profile, or a search for one, into folded words.
///
/// The words are rows of the replicated store, so they must not depend on a build's Unicode tables.
/// Only scripts whose case pairs were fixed long ago are folded, and nothing asks for a character's
/// category.
enum ProfileWords {
    /// The number of bytes that a word keeps. A longer word is found by its beginning.
    static let wordBytesMax = 32
    /// The number of distinct words by which a profile's notes are found, from the latest note on.
    static let noteWordsMax = 1_000

    /// Returns the words of the profile's rows in `profile_words`.
    static func rows(of profile: ProfileRecord) -> Set<[UInt8]> {
        var noted: Set<[UInt8]> = []
        for note in profile.notes.reversed() where noted.count < noteWordsMax {
            for word in noteWords(in: note.text) where noted.count < noteWordsMax {
                noted.insert(word)
            }
        }
        return noted.union(words(of: profile))
    }

    /// Returns the words of a note. Each begins with a space, which keeps them apart from names.
    static func noteWords(in text: String) -> [[UInt8]] { words(in: text).map { [0x20] + $0 } }

    /// Returns the distinct words of the name, the company, the addresses and the numbers, sorted.
    static func words(of profile: ProfileRecord) -> [[UInt8]] {
        let contacts = profile.identities.map(\.rawValue).compactMap {
            $0.hasPrefix("tel:") ? String($0.dropFirst(4)) : ContactURI.address(in: $0)
        }
        let texts = [profile.details.name, profile.details.company] + contacts
        return Set(texts.flatMap(words(in:))).sorted { $0.lexicographicallyPrecedes($1) }
    }

    /// Returns the words of a text in order, in linear time.
    static func words(in text: String) -> [[UInt8]] {
        var words: [[UInt8]] = [[]]
        for scalar in text.unicodeScalars {
            let bytes = Array(scalar.utf8)
            switch scalar.value {
            case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0xC0..<0x530, 0x1E00..<0x1F00:
                words[words.count - 1] += TextFold.fold(bytes)
            case ..<0xC0, 0x2000..<0x2070, 0x3000..<0x3040, 0x30FB: words.append([])
            // Chinese, Japanese and Korean names have no spaces, so each character is a word.
            case 0x3040..<0xD7B0: words += [bytes, []]
            default: words[words.count - 1] += bytes
            }
        }
        return words.filter { !$0.isEmpty }.map { Array($0.prefix(wordBytesMax)) }
    }
}
