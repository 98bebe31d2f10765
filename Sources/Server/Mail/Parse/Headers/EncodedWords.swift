import Primitives

/// Decodes header text: RFC 2047 encoded words, and the raw 8-bit bytes that mail programs send
/// despite the standard.
///
/// The MIME library's decoder is not used because of a bug that affects long subjects. Given two
/// adjacent base64 words in the same charset, it drops the second if the first ends with padding.
enum EncodedWords {
    /// Decodes a header value. `charset` applies to bytes outside encoded words; pass nil if it is
    /// unknown.
    static func decode(_ value: [UInt8], charset unmarked: String? = nil) -> String {
        var text = ""
        for run in runs(of: value) {
            switch run {
            case .plain(let bytes): text += CharsetDecoder.decode(bytes, charset: unmarked)
            case .encoded(let charset, let bytes):
                text += CharsetDecoder.decode(bytes, charset: charset)
            }
        }
        return GraphemeClusters.shortened(text)
    }

    /// A segment of a header value.
    enum Run: Equatable {
        /// Bytes outside any encoded word.
        case plain([UInt8])
        /// One or more adjacent encoded words in the same charset. They are joined because a
        /// character may be split across two words.
        case encoded(charset: String, [UInt8])
    }

    /// Splits a header value into plain and encoded segments (`Run`). White space between two
    /// encoded words is dropped.
    static func runs(of value: [UInt8]) -> [Run] {
        let bytes = value.prefix(IntakeLimits.headerFieldBytesMax)
        var runs: [Run] = []
        var plain: [UInt8] = []
        var index = bytes.startIndex
        var terminator = index
        while index < bytes.endIndex {
            guard bytes[index] == UInt8(ascii: "="),
                let word = word(in: bytes, at: index, terminator: &terminator)
            else {
                plain.append(bytes[index])
                index += 1
                continue
            }
            let separates = !plain.allSatisfy(ASCII.isBlank)
            if case .encoded(let charset, var decoded)? = runs.last, !separates {
                runs.removeLast()
                if charset == word.charset {
                    decoded += word.bytes
                    runs.append(.encoded(charset: charset, decoded))
                } else {
                    runs.append(.encoded(charset: charset, decoded))
                    runs.append(.encoded(charset: word.charset, word.bytes))
                }
            } else {
                if !plain.isEmpty { runs.append(.plain(plain)) }
                runs.append(.encoded(charset: word.charset, word.bytes))
            }
            plain = []
            index = word.end
        }
        if !plain.isEmpty { runs.append(.plain(plain)) }
        return runs
    }

    /// Lets `change` overwrite the bytes that `value` spells, in their own charsets, and writes
    /// them back in place. Returns whether `change` did so.
    static func rewrite(_ value: inout [UInt8], _ change: (inout [UInt8]) -> Bool) -> Bool {
        var pieces: [(source: Range<Int>, encoding: TransferEncoding, decoded: Range<Int>)] = []
        var decoded: [UInt8] = []
        func add(_ source: Range<Int>, _ encoding: TransferEncoding, from value: [UInt8]) {
            let start = decoded.count
            decoded += encoding.decode(value[source])
            pieces.append((source, encoding, start..<decoded.count))
        }
        var (index, plainStart, terminator) = (0, 0, 0)
        while let start = value[index...].firstIndex(of: UInt8(ascii: "=")) {
            index = start + 1
            guard let word = word(in: value[...], at: start, terminator: &terminator) else {
                continue
            }
            guard WorkBudget.pay(.tag, times: 2) else { return false }
            if !value[plainStart..<start].allSatisfy(ASCII.isBlank) {
                add(plainStart..<start, .plain, from: value)
            }
            add(word.textStart..<word.end - 2, word.encoding, from: value)
            (index, plainStart) = (word.end, word.end)
        }
        add(plainStart..<value.count, .plain, from: value)
        let before = decoded
        guard change(&decoded) else { return false }
        for (source, encoding, range) in pieces where decoded[range] != before[range] {
            encoding.write(Array(decoded[range]), over: source, in: &value)
        }
        return true
    }

    private struct Word {
        var charset: String
        var bytes: [UInt8]
        var encoding: TransferEncoding
        var textStart: Int
        var end: Int
    }

    /// The longest encoded word (`=?...?=`). The standard allows only 75 characters, but senders
    /// exceed that.
    private static let wordBytesMax = 2_048

    /// Parses the encoded word `=?charset?B?text?=` at `start`. Returns nil if there is none.
    /// `terminator` is how far earlier calls have searched for `?=`, so no byte is searched twice.
    private static func word(
        in bytes: ArraySlice<UInt8>,
        at start: Int,
        terminator end: inout Int
    ) -> Word? {
        let question = UInt8(ascii: "?")
        let window = bytes[start...].prefix(wordBytesMax)
        guard window.count >= 8, window[start + 1] == question,
            let afterCharset = window[(start + 2)...].prefix(64).firstIndex(of: question),
            afterCharset + 2 < window.endIndex, window[afterCharset + 2] == question
        else { return nil }
        let textStart = afterCharset + 3
        end = max(end, textStart)
        while end + 1 < window.endIndex,
            !(window[end] == question && window[end + 1] == UInt8(ascii: "="))
        {
            end += 1
        }
        guard end + 1 < window.endIndex else { return nil }
        let name = window[(start + 2)..<afterCharset].prefix { $0 != UInt8(ascii: "*") }
        guard !name.isEmpty, name.allSatisfy({ (33...126).contains($0) }) else { return nil }
        let text = window[textStart..<end]
        let (decoded, encoding): ([UInt8], TransferEncoding)
        switch ASCII.lowercased(window[afterCharset + 1]) {
        case UInt8(ascii: "b"): (decoded, encoding) = (base64(text), .base64)
        case UInt8(ascii: "q"): (decoded, encoding) = (quotedPrintable(text), .quotedWord)
        default: return nil
        }
        return Word(
            charset: String(decoding: name.map(ASCII.lowercased), as: UTF8.self),
            bytes: decoded,
            encoding: encoding,
            textStart: textStart,
            end: end + 2
        )
    }

    private static func base64(_ text: ArraySlice<UInt8>) -> [UInt8] {
        var output: [UInt8] = []
        var bits: UInt32 = 0
        var count = 0
        for byte in text {
            let value: UInt8
            switch byte {
            case UInt8(ascii: "A")...UInt8(ascii: "Z"): value = byte - 65
            case UInt8(ascii: "a")...UInt8(ascii: "z"): value = byte - 71
            case UInt8(ascii: "0")...UInt8(ascii: "9"): value = byte + 4
            case UInt8(ascii: "+"), UInt8(ascii: "-"): value = 62
            case UInt8(ascii: "/"), UInt8(ascii: "_"): value = 63
            case UInt8(ascii: "="):
                // Padding ends a base64 group. Keep reading, because some senders concatenate two
                // encoded texts.
                count = 0
                continue
            default: continue
            }
            bits = bits << 6 | UInt32(value)
            count += 6
            guard count >= 8 else { continue }
            count -= 8
            output.append(UInt8(truncatingIfNeeded: bits >> UInt32(count)))
        }
        return output
    }

    private static func quotedPrintable(_ text: ArraySlice<UInt8>) -> [UInt8] {
        var output: [UInt8] = []
        var index = text.startIndex
        while index < text.endIndex {
            let byte = text[index]
            if byte == UInt8(ascii: "="), index + 2 < text.endIndex,
                let high = Hex.nibble(text[index + 1]), let low = Hex.nibble(text[index + 2])
            {
                output.append(high << 4 | low)
                index += 3
            } else {
                output.append(byte == UInt8(ascii: "_") ? UInt8(ascii: " ") : byte)
                index += 1
            }
        }
        return output
    }
}
