/// Guesses the charset of unlabelled text.
enum CharsetGuess {
    /// Detects the charset from ISO 2022 escape sequences, which occur in no other text.
    static func byEscapes(_ bytes: [UInt8]) -> String? {
        guard let first = bytes.firstIndex(of: 0x1B) else { return nil }
        let rest = bytes[(first + 1)...].prefix(3)
        return escapes.first { rest.starts(with: $0.sequence.utf8) }?.name
    }

    private static let escapes = [
        ("$)C", "iso-2022-kr"), ("$)A", "iso-2022-cn"), ("$B", "iso-2022-jp"),
        ("$@", "iso-2022-jp"), ("(J", "iso-2022-jp"), ("(I", "iso-2022-jp"),
    ].map { (sequence: $0.0, name: $0.1) }

    /// Guesses the charset from letter frequencies. This works only for text with entirely
    /// non-ASCII words, such as Russian or Greek. Returns nil for Western languages and for very
    /// short text.
    static func byLetters(_ bytes: [UInt8]) -> String? {
        let sample = bytes.prefix(bytesMax)
        var foreign = 0
        var accented = 0
        for word in sample.split(whereSeparator: { $0 < 0x80 && !ASCII.isLetter($0) }) {
            let high = word.count { $0 >= 0xA0 }
            if high == word.count { foreign += high } else { accented += high }
        }
        guard foreign >= lettersMin, foreign > accented * 2 else { return nil }
        var best: (name: String, percent: Int)?
        for (name, frequent) in alphabets {
            guard let text = CharsetDecoder.convert(Array(sample), from: name) else { continue }
            let letters = text.unicodeScalars.filter { $0.value >= 0x80 }
            let known = letters.count { frequent.unicodeScalars.contains($0) }
            let percent = known * 100 / max(1, letters.count)
            if percent > best?.percent ?? percentMin { best = (name, percent) }
        }
        return best?.name
    }

    /// The sample size, about one page of text.
    private static let bytesMax = 4_096
    /// The minimum number of non-ASCII letters needed to guess a non-Latin charset. Fewer, such as
    /// ÅÄÖ, could just be Western European text.
    private static let lettersMin = 6
    /// A language matches only if its most common letters make up at least this percentage of the
    /// text's letters. In real text, they make up more than half.
    private static let percentMin = 50

    /// The charsets that mail programs have used without declaring them, each with the most common
    /// letters of its language.
    private static let alphabets = [
        ("windows-1251", "оеаинтсрвлкмі"), ("koi8-u", "оеаинтсрвлкмі"),
        ("iso-8859-5", "оеаинтсрвлкмі"), ("windows-1253", "αοιετσνηυρκπό"),
        ("windows-1255", "יוהלאמרבתשנד"), ("windows-1256", "اليمونرتبةعد"),
        ("windows-874", "าน รอกเงมย่้"),
    ]
}
