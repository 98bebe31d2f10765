/// Finds our tokens in text that comes back to us, and blanks them.
///
/// A customer's reply quotes our email, and with it the link that signs her in. Mail programs and
/// link rewriters encode the link and wrap it over lines, so the search reads through
/// quoted-printable, percent escapes, character references, tags, UTF-16 and line breaks.
/// The cost is linear: each candidate looks ahead by a bounded number of bytes, or is consumed.
package enum LinkSecrets {
    /// Returns `text` with each link secret, API token and session token replaced by `[removed]`.
    package static func blanked(_ text: String) -> String {
        let bytes = Array(text.utf8)
        let secrets = secrets(in: bytes)
        guard !secrets.isEmpty else { return text }
        var output: [UInt8] = []
        var position = 0
        for secret in secrets {
            output += bytes[position..<secret.range.lowerBound]
            output += "[removed]".utf8
            // Tags and line breaks inside the secret go with it.
            position = secret.range.upperBound
        }
        return String(decoding: output + bytes[position...], as: UTF8.self)
    }

    /// Returns a raw email or a file with each secret overwritten, also inside base64.
    package static func overwritten(_ bytes: [UInt8]) -> [UInt8] {
        var bytes = bytes
        Base64Runs.overwriteSecrets(in: &bytes)
        return bytes
    }

    /// Overwrites each secret with `ccx_xxx…`, and keeps every length and line break, so that the
    /// surrounding format stays valid. `blanked` shortens the result. Returns whether any changed.
    static func overwrite(in bytes: inout [UInt8]) -> Bool {
        var isChanged = false
        for index in secrets(in: bytes).lazy.flatMap(\.indexes) where bytes[index] != mask {
            bytes[index] = mask
            isChanged = true
        }
        return isChanged
    }

    private struct Secret {
        var range: Range<Int>
        /// The indexes of the bytes that spell the token's kind and its secret.
        var indexes: [Int]
    }

    private static let mask = UInt8(ascii: "x")
    /// Fewer characters after a link's prefix open nothing, and may be a customer's own words.
    private static let charactersMin = 40
    /// A shorter piece that stands before a word begins a sentence.
    private static let wordCharactersMax = 24
    /// A link's secret is never shorter, and the other tokens have exactly 64 hexadecimal digits.
    private static let linkCharactersMin = 80
    private static let tokenCharacters = 64
    /// A link's secret holds two addresses, and is never longer.
    private static let linkCharactersMax = 1_024

    private static func secrets(in bytes: [UInt8]) -> [Secret] {
        bytes.withUnsafeBufferPointer { bytes in
            guard let base = bytes.baseAddress else { return [] }
            var found: [Secret] = []
            var (index, count) = (0, bytes.count)
            while index < count {
                let byte = base[index]
                index &+= 1
                // Most of base64 ends here: a "c" before another letter.
                if byte == 99, index < count, base[index] > 64, base[index] < 123, base[index] != 99
                {
                    continue
                }
                // "c", or the start of an escape: "%", "&" or "=".
                guard byte == 99 || byte == 37 || byte == 38 || byte == 61,
                    let secret = secret(at: Cursor(bytes: bytes, position: index - 1))
                else { continue }
                found.append(secret)
                index = secret.range.upperBound
            }
            return found
        }
    }

    private static func secret(at start: Cursor) -> Secret? {
        var cursor = start
        guard cursor.character() == UInt8(ascii: "c"), !start.isInsideWord else { return nil }
        cursor.skipGap()
        guard cursor.character() == UInt8(ascii: "c") else { return nil }
        cursor.skipGap()
        let kindStart = cursor
        guard let kind = cursor.character(), "ltsx".utf8.contains(kind) else { return nil }
        var indexes = kindStart.indexes(upTo: cursor.position)
        cursor.skipGap()
        // Proofpoint writes "-5F" for "_".
        guard cursor.skip("-5f") || cursor.character() == UInt8(ascii: "_") else { return nil }
        let isLink = "lx".utf8.contains(kind)
        var (count, digits) = (0, 0)
        var end = cursor.position
        while count < (isLink ? linkCharactersMax : tokenCharacters) {
            let isWrapped = cursor.skipGap()
            let piece = Piece(&cursor)
            let isShort = count < (isLink ? linkCharactersMin : tokenCharacters)
            guard piece.count > 0, !isWrapped || piece.continuesSecret(isShort: isShort) else {
                break
            }
            count += piece.count
            digits += piece.hexDigits
            indexes += piece.indexes
            end = cursor.position
        }
        let isSecret = isLink ? count >= charactersMin : digits >= tokenCharacters
        return isSecret ? Secret(range: start.position..<end, indexes: indexes) : nil
    }

    /// An unbroken run of a token's characters.
    private struct Piece {
        var indexes: [Int] = []
        var count = 0
        var hexDigits = 0
        private var innerCapitals = 0
        private var smallLetters = 0
        private var masks = 0
        private var isBeforeWord = false

        init(_ cursor: inout Cursor) {
            var ahead = cursor
            while count < linkCharactersMax, let byte = ahead.character() {
                guard ASCII.isLetter(byte) || ASCII.isDigit(byte) || byte == 45 || byte == 95 else {
                    isBeforeWord = byte == 32 && ahead.character().map(ASCII.isLetter) == true
                    return
                }
                if (65...90).contains(byte), count > 0 { innerCapitals += 1 }
                if byte >= 97 { smallLetters += 1 }
                if byte == mask { masks += 1 }
                if ASCII.isDigit(byte) || (97...102).contains(byte) { hexDigits += 1 }
                count += 1
                indexes += cursor.indexes(upTo: ahead.position)
                cursor = ahead
            }
        }

        /// Whether the piece, which begins a line, is more of the secret and not the next sentence.
        func continuesSecret(isShort: Bool) -> Bool {
            if masks == count { return true }
            if isBeforeWord, count < wordCharactersMax { return false }
            return isShort || innerCapitals > 0 && smallLetters > 0
        }
    }

    /// Reads bytes through their encodings.
    private struct Cursor {
        /// The longest run of tags, blanks and quote marks between two pieces of a secret.
        private static let gapBytesMax = 200

        let bytes: UnsafeBufferPointer<UInt8>
        var position: Int

        /// Whether a letter stands before this place, as in `acct_`, that does not end an escape.
        var isInsideWord: Bool {
            guard position > 0, ASCII.isLetter(bytes[position - 1]) else { return false }
            return position < 3 || !"%=-".utf8.contains(bytes[position - 3])
        }

        /// Returns the next byte, without quoted-printable and the zeros of UTF-16.
        private mutating func byte() -> UInt8? {
            skipSoftBreak()
            guard position < bytes.count else { return nil }
            position += 1
            if bytes[position - 1] == 61, position + 1 < bytes.count,
                bytes[position] < 97, bytes[position + 1] < 97,
                let high = Self.digit(bytes[position]), let low = Self.digit(bytes[position + 1])
            {
                position += 2
                return high << 4 | low
            }
            return bytes[position - 1]
        }

        private mutating func skipSoftBreak() {
            let limit = min(bytes.count, position + 6)
            while position < limit {
                if bytes[position] == 0 {
                    position += 1
                } else if bytes[position] == 61, position + 2 < bytes.count,
                    bytes[position + 1] == 10 || bytes[position + 1] == 13
                {
                    position += bytes[position + 1] == 13 && bytes[position + 2] == 10 ? 3 : 2
                } else {
                    return
                }
            }
        }

        /// Returns the next byte, without percent escapes and character references too.
        mutating func character() -> UInt8? {
            guard let first = byte() else { return nil }
            guard first == 37 || first == 38 else { return first }
            var ahead = self
            var value: Int?
            if first == 37 {
                // Each rewriter that the link passes escapes the percent sign again.
                for _ in 0..<4 where value == nil || value == 37 {
                    value = ahead.number(radix: 16, digitsMax: 2)
                }
            } else if ahead.skip("#") {
                value = ahead.number(radix: ahead.skip("x") ? 16 : 10, digitsMax: 6)
                _ = ahead.skip(";")
            } else if ahead.skip("lowbar;") || ahead.skip("underbar;") {
                value = 95
            } else if ahead.skip("gt;") {
                value = 62
            } else if ahead.skip("nbsp;") || ahead.skip("shy;") {
                value = 32
            }
            guard let value else { return first }
            self = ahead
            // Soft hyphens and zero-width spaces count as blanks.
            return value < 128 ? UInt8(value) : 32
        }

        private mutating func number(radix: Int, digitsMax: Int) -> Int? {
            var value: Int?
            for _ in 0..<digitsMax {
                var ahead = self
                guard let digit = ahead.byte().flatMap(Self.digit), digit < radix else { break }
                value = (value ?? 0) * radix + Int(digit)
                self = ahead
            }
            return value
        }

        /// Advances past `word`, which is in lower case, if it comes next.
        mutating func skip(_ word: StaticString) -> Bool {
            var ahead = self
            for index in 0..<word.utf8CodeUnitCount
            where ahead.byte().map(ASCII.lowercased) != word.utf8Start[index] {
                return false
            }
            self = ahead
            return true
        }

        /// Advances past what may stand inside a wrapped secret. Returns whether a reader would see
        /// a break there.
        @discardableResult
        mutating func skipGap() -> Bool {
            let limit = position + Self.gapBytesMax
            var isBreak = false
            while position < limit {
                var ahead = self
                switch ahead.character() {
                case 9, 10, 13, 32:
                    isBreak = true
                case 62 where isBreak, 124 where isBreak:
                    break  // A quote mark.
                case 60:
                    let isInvisible = ahead.skip("wbr")
                    guard ahead.skipRestOfTag(limit: limit) else { return isBreak }
                    if !isInvisible { isBreak = true }
                case 63:
                    // The joint of two encoded words in a header: "?= =?utf-8?Q?".
                    guard ahead.skip("="), ahead.skip(past: 63, limit: limit),
                        ahead.skip(past: 63, limit: limit), ahead.skip("q?")
                    else { return isBreak }
                case 0xC2:
                    guard ahead.byte() == 0xAD else { return isBreak }
                case 0xE2:
                    guard ahead.byte() == 0x80, ahead.byte() == 0x8B else { return isBreak }
                default:
                    return isBreak
                }
                self = ahead
            }
            return isBreak
        }

        /// Fails at a URL, because that may hold another secret.
        private mutating func skipRestOfTag(limit: Int) -> Bool {
            var previous: UInt8 = 0
            while position < limit, let byte = character(), byte != 60, byte != 95 {
                if byte == 62 { return true }
                if byte == 47, previous == 47 { return false }
                previous = byte
            }
            return false
        }

        private mutating func skip(past mark: UInt8, limit: Int) -> Bool {
            while position < limit, let byte = byte() {
                if byte == mark { return true }
            }
            return false
        }

        /// The indexes from here to `end`, without soft line breaks and zeros.
        func indexes(upTo end: Int) -> [Int] {
            var cursor = self
            var indexes: [Int] = []
            while true {
                cursor.skipSoftBreak()
                guard cursor.position < end else { return indexes }
                indexes.append(cursor.position)
                cursor.position += 1
            }
        }

        private static func digit(_ byte: UInt8) -> UInt8? {
            if ASCII.isDigit(byte) { return byte - 48 }
            return (97...102).contains(byte | 32) ? (byte | 32) - 87 : nil
        }
    }
}
