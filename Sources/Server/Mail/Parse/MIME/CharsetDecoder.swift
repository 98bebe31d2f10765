import CGMime
import Primitives

/// Decodes bytes in a named charset. Never fails: invalid bytes become U+FFFD.
///
/// Handles the common labelling errors in mail: UTF-8 labelled as another charset, a vendor's
/// superset labelled as its subset (GBK as GB2312, windows-1252 as ISO-8859-1), a missing label and
/// an unknown label.
enum CharsetDecoder {
    static func decode(_ bytes: [UInt8], charset: String?) -> String {
        guard WorkBudget.pay(.tag), WorkBudget.pay(.scannedByte, times: bytes.count / 2) else {
            let start = bytes.prefix(IntakeLimits.headerWordBytesMax)
            return GraphemeClusters.shortened(String(decoding: start, as: UTF8.self))
        }
        return GraphemeClusters.shortened(text(of: bytes, charset: charset))
    }

    /// The most that one call of iconv gets. After an invalid byte it may convert its input again.
    private static let windowBytes: gsize = 128

    private static func text(of bytes: [UInt8], charset: String?) -> String {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) {
            return String(decoding: bytes[3...], as: UTF8.self)
        }
        var name = canonicalName(charset)
        if name.isEmpty || name == "us-ascii" || name == "utf-8" || name == "windows-1252" {
            name = CharsetGuess.byEscapes(bytes) ?? name
        }
        if isWide(name) { return convert(bytes, from: name) ?? fallback(bytes) }
        let multibyte = multibyteSequences(bytes)
        switch multibyte {
        case .some(0) where !isStateful(name):
            return String(decoding: bytes, as: UTF8.self)
        case .some(let count) where count >= sequencesThatProve(name):
            return String(decoding: bytes, as: UTF8.self)
        default:
            break
        }
        if name == "utf-8" || name == "us-ascii" || name.isEmpty { return fallback(bytes) }
        return convert(bytes, fromSupersetOf: name) ?? fallback(bytes)
    }

    /// Returns the iconv name for a charset, or for the superset that senders actually use under
    /// that label.
    static func canonicalName(_ charset: String?) -> String {
        // Drop a year suffix, as in `ISO_8859-1:1987`.
        let allowed = (charset ?? "").utf8.prefix(64).prefix { $0 != UInt8(ascii: ":") }.filter {
            ASCII.isLetter($0) || ASCII.isDigit($0) || $0 == UInt8(ascii: "-")
                || $0 == UInt8(ascii: "_")
        }
        let name = String(decoding: allowed.map(ASCII.lowercased), as: UTF8.self)
        if let part = number(behind: "8859", in: name) {
            // This drops the text direction suffix of Hebrew and Arabic labels, as in
            // `iso-8859-8-i`.
            return supersets["iso-8859-\(part)"] ?? "iso-8859-\(part)"
        }
        if let page = number(behind: "125", in: name), page < 9 { return "windows-125\(page)" }
        return supersets[name] ?? name
    }

    private static func number(behind mark: String, in name: String) -> Int? {
        guard let range = name.firstRange(of: mark) else { return nil }
        return Int(name[range.upperBound...].drop { !$0.isNumber }.prefix { $0.isNumber })
    }

    private static let supersets: [String: String] = [
        "utf8": "utf-8", "ascii": "us-ascii", "ansix34-1968": "us-ascii", "unknown-8bit": "",
        "x-unknown": "", "default": "", "8bit": "", "iso-8859-1": "windows-1252",
        "latin1": "windows-1252", "latin-1": "windows-1252", "ansi": "windows-1252",
        "iso-8859-9": "windows-1254", "iso-8859-11": "windows-874", "tis-620": "windows-874",
        "gb2312": "gb18030", "gb_2312-80": "gb18030", "gbk": "gb18030", "x-gbk": "gb18030",
        "cp936": "gb18030", "euc-cn": "gb18030", "ks_c_5601-1987": "cp949", "ks_c_5601": "cp949",
        "euc-kr": "cp949", "euckr": "cp949", "windows-949": "cp949", "shift_jis": "cp932",
        "shift-jis": "cp932", "sjis": "cp932", "x-sjis": "cp932", "windows-31j": "cp932",
        "eucjp": "euc-jp", "x-euc-jp": "euc-jp", "ksc5601": "cp949", "korean": "cp949",
        "iso-2022-jp-ms": "iso-2022-jp", "csiso2022jp": "iso-2022-jp", "cp50220": "iso-2022-jp",
        "cp50221": "iso-2022-jp", "cp50222": "iso-2022-jp", "big5": "big5-hkscs",
        "koi8-r": "koi8-u", "x-mac-roman": "macintosh", "unicode-1-1-utf-7": "utf-7",
    ]

    /// Alternative charsets to try when the first choice rejects a character, such as the euro
    /// sign.
    private static let siblings = ["gb18030": "gbk", "big5-hkscs": "cp950"]

    /// Windows charsets that assign characters to the 32 codes that ISO 8859 reserves for control
    /// characters.
    private static let windowsPartners: [String: String] = [
        "iso-8859-2": "windows-1250", "iso-8859-4": "windows-1257", "iso-8859-5": "windows-1251",
        "iso-8859-6": "windows-1256", "iso-8859-7": "windows-1253", "iso-8859-8": "windows-1255",
        "iso-8859-13": "windows-1257", "iso-8859-15": "windows-1252",
    ]

    /// Whether the charset is UTF-16 or UTF-32. These pad ASCII with zero bytes, so the byte-based
    /// heuristics do not apply.
    private static func isWide(_ name: String) -> Bool {
        name.hasPrefix("utf-16") || name.hasPrefix("utf-32") || name.hasPrefix("ucs-")
    }

    /// Whether bytes in the ASCII range can represent other characters in this charset.
    private static func isStateful(_ name: String) -> Bool {
        name.hasPrefix("iso-2022") || name.hasPrefix("utf-7") || name.hasPrefix("hz")
            || name.hasPrefix("ibm") || name.hasPrefix("ebcdic")
    }

    /// Whether `charset` is a useful guess for header text that declares no charset. Only ISO 2022
    /// and charsets that extend ASCII qualify.
    static func appliesToOtherText(_ charset: String) -> Bool {
        let name = canonicalName(charset)
        return name.hasPrefix("iso-2022")
            || name != "us-ascii" && !isWide(name) && !isStateful(name)
    }

    /// Returns how many valid UTF-8 multi-byte sequences prove that a text is really UTF-8,
    /// although it declares the charset `name`.
    ///
    /// Real text in a single-byte charset never contains such a sequence, so one is enough. In a
    /// double-byte charset, a short word can form two by chance, so more are required.
    private static func sequencesThatProve(_ name: String) -> Int {
        let doubleByte = ["gb18030", "cp949", "cp932", "big5-hkscs", "euc-jp", "euc-tw"]
        return doubleByte.contains(name) ? 4 : 1
    }

    /// Counts the multi-byte sequences in `bytes`. Returns nil if `bytes` is not valid UTF-8.
    private static func multibyteSequences(_ bytes: [UInt8]) -> Int? {
        guard bytes.contains(where: { $0 >= 0x80 }) else { return 0 }
        guard String(validating: bytes, as: UTF8.self) != nil else { return nil }
        return bytes.reduce(0) { $0 + ($1 >= 0xC0 ? 1 : 0) }
    }

    /// Decodes text whose charset is missing or unknown. Uses UTF-8 if the text has only a few
    /// invalid bytes, such as a truncated last character. Otherwise guesses the charset, with
    /// windows-1252 as the default because it accepts any byte.
    private static func fallback(_ bytes: [UInt8]) -> String {
        let high = bytes.reduce(0) { $0 + ($1 >= 0x80 ? 1 : 0) }
        let asUTF8 = String(decoding: bytes, as: UTF8.self)
        let broken = asUTF8.unicodeScalars.reduce(0) { $0 + ($1 == "\u{FFFD}" ? 1 : 0) }
        if broken * 4 <= high { return asUTF8 }
        return convert(bytes, from: CharsetGuess.byLetters(bytes) ?? "windows-1252") ?? asUTF8
    }

    /// Converts from the named charset, including the characters that vendors added to it.
    private static func convert(_ bytes: [UInt8], fromSupersetOf name: String) -> String? {
        if name == "iso-2022-jp" || name == "euc-jp",
            let shifted = JapaneseText.asShiftJIS(bytes, isEUC: name == "euc-jp")
        {
            return convert(shifted, from: "cp932")
        }
        guard let text = convert(bytes, from: name) else { return nil }
        if let sibling = siblings[name], text.unicodeScalars.contains("\u{FFFD}"),
            let other = convert(bytes, from: sibling)
        {
            func broken(_ text: String) -> Int { text.unicodeScalars.count { $0 == "\u{FFFD}" } }
            return broken(other) < broken(text) ? other : text
        }
        guard let partner = windowsPartners[name],
            text.unicodeScalars.contains(where: { (0x80...0x9F).contains($0.value) }),
            let added = convert(Array(0x80...0x9F), from: partner)
        else { return text }
        let table = Array(added.unicodeScalars)
        assert(table.count == 32)
        return String(
            String.UnicodeScalarView(
                text.unicodeScalars.map {
                    (0x80...0x9F).contains($0.value) ? table[Int($0.value) - 0x80] : $0
                }
            )
        )
    }

    /// Decodes `bytes` from the charset `name` with iconv, replacing invalid bytes with U+FFFD.
    /// Returns nil if iconv does not know the charset, or the email's budget is spent.
    static func convert(_ bytes: [UInt8], from name: String) -> String? {
        guard !name.isEmpty, WorkBudget.pay(.converter),
            WorkBudget.pay(.scannedByte, times: bytes.count)
        else { return nil }
        let converter = g_iconv_open("UTF-8", name)
        guard let converter, cgmime_iconv_is_open(converter) else { return nil }
        defer { g_iconv_close(converter) }
        // iconv requires a mutable input pointer although it does not write to it, so pass a copy.
        var input = bytes
        var output: [UInt8] = []
        output.reserveCapacity(bytes.count * 2)
        input.withUnsafeMutableBytes { buffer in
            guard let base = buffer.baseAddress else { return }
            var next: UnsafeMutablePointer<CChar>? = base.assumingMemoryBound(to: CChar.self)
            var remaining = gsize(buffer.count)
            var chunk = [CChar](repeating: 0, count: 8_192)
            while remaining > 0 {
                let before = remaining
                let produced = chunk.withUnsafeMutableBufferPointer { space -> Int in
                    var target = space.baseAddress
                    var capacity = gsize(space.count)
                    var window = min(remaining, windowBytes)
                    remaining -= window
                    g_iconv(converter, &next, &window, &target, &capacity)
                    remaining += window
                    return space.count - Int(capacity)
                }
                output.append(contentsOf: chunk.prefix(produced).lazy.map { UInt8(bitPattern: $0) })
                if produced == 0, remaining == before {
                    // The sequence is invalid or incomplete. Skip one byte so that the loop always
                    // terminates.
                    guard WorkBudget.pay(.splitByte) else { break }
                    output.append(contentsOf: [0xEF, 0xBF, 0xBD])
                    next = next.map { $0 + 1 }
                    remaining -= 1
                }
            }
            // Flush iconv. For charsets with combining marks, it buffers the last letter in case a
            // mark follows.
            var capacity = gsize(chunk.count)
            chunk.withUnsafeMutableBufferPointer { space in
                var target = space.baseAddress
                g_iconv(converter, nil, nil, &target, &capacity)
            }
            output += chunk.prefix(chunk.count - Int(capacity)).map { UInt8(bitPattern: $0) }
        }
        return String(decoding: output, as: UTF8.self)
    }
}

/// Converts ISO-2022-JP and EUC-JP to Shift_JIS. This preserves vendor characters (①, ㈱, 髙,
/// half-width katakana), which iconv rejects or maps to private-use characters in the original
/// encodings.
private enum JapaneseText {
    private enum CharacterSet {
        case ascii
        case katakana
        case kanji
    }

    private static let escapes: [(sequence: [UInt8], set: CharacterSet)] = [
        (Array("(B".utf8), .ascii), (Array("(J".utf8), .ascii), (Array("(H".utf8), .ascii),
        (Array("(I".utf8), .katakana), (Array("$@".utf8), .kanji), (Array("$B".utf8), .kanji),
    ]

    /// Converts ISO-2022-JP or EUC-JP text to Shift_JIS. Returns nil if the text uses the rare
    /// supplementary kanji, which Shift_JIS lacks.
    static func asShiftJIS(_ bytes: [UInt8], isEUC: Bool) -> [UInt8]? {
        var output: [UInt8] = []
        output.reserveCapacity(bytes.count)
        var set = CharacterSet.ascii
        var index = 0
        while index < bytes.count {
            let byte = bytes[index]
            index += 1
            if byte == 0x1B {
                let rest = bytes[index...]
                if rest.starts(with: Array("$(".utf8)) { return nil }
                guard let escape = escapes.first(where: { rest.starts(with: $0.sequence) }) else {
                    continue
                }
                set = escape.set
                index += escape.sequence.count
            } else if byte <= 0x20 {
                // Every line starts in ASCII, even if the previous line did not switch back.
                if byte == 10 { set = .ascii }
                output.append(byte)
            } else if isEUC, byte == 0x8F {
                return nil
            } else if isEUC, byte == 0x8E {
                continue  // Drop the katakana prefix 0x8E. The byte after it is copied unchanged.
            } else if !isEUC, byte >= 0x80 || set == .katakana {
                output.append(byte | 0x80)
            } else if set == .kanji || isEUC && byte >= 0x80 && !followsKana(bytes, index) {
                guard index < bytes.count, bytes[index] > 0x20 else { continue }
                output += pair(byte & 0x7F, bytes[index] & 0x7F)
                index += 1
            } else {
                output.append(byte)
            }
        }
        return output
    }

    /// Whether the byte just read, at `index - 1`, is a katakana character. EUC marks these with
    /// the prefix byte 0x8E.
    private static func followsKana(_ bytes: [UInt8], _ index: Int) -> Bool {
        index >= 2 && bytes[index - 2] == 0x8E
    }

    /// Converts a JIS row and cell to Shift_JIS. An invalid pair becomes 0xFF, which is also
    /// invalid in Shift_JIS.
    private static func pair(_ row: UInt8, _ cell: UInt8) -> [UInt8] {
        let places: ClosedRange<UInt8> = 0x21...0x7E
        guard places.contains(row), places.contains(cell) else { return [0xFF] }
        let lead = (row - 0x21) / 2 + 0x81
        let trail = row % 2 == 1 ? cell + 0x1F + (cell >= 0x60 ? 1 : 0) : cell + 0x7E
        return [lead > 0x9F ? lead + 0x40 : lead, trail]
    }
}
