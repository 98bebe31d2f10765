/// Overwrites our tokens inside base64, wherever it stands in a raw mail: in a part, an attached
/// email, an encoded word or a rewritten link. No MIME structure is needed, so a broken or unread
/// email is covered too. Lengths and line breaks stay as they are.
enum Base64Runs {
    /// A shorter run can't hold a prefix and enough of a secret.
    private static let charactersMin = 20
    /// The maximum number of base64 layers around a token. Each is a quarter shorter than the last.
    private static let depthMax = 6
    /// The longest joint of two encoded words, such as `?= =?utf-8?B?`.
    private static let jointBytesMax = 80

    /// The value of each base64 character, of both alphabets; 64 for any other byte.
    private static let values: [UInt8] = (0...255).map { (byte: UInt8) in
        byte == 45 ? 62 : byte == 95 ? 63 : UInt8(alphabet.firstIndex(of: byte) ?? 64)
    }
    private static let alphabet = Array(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8
    )

    /// Overwrites the secrets in `bytes` and in all base64 in it. Returns whether any byte changed.
    @discardableResult
    static func overwriteSecrets(in bytes: inout [UInt8], depth: Int = 0) -> Bool {
        var isChanged = LinkSecrets.overwrite(in: &bytes)
        guard depth < depthMax else { return isChanged }
        for run in runs(in: bytes) {
            let before = decode(bytes[run])
            var decoded = before
            guard overwriteSecrets(in: &decoded, depth: depth + 1) else { continue }
            encode(decoded, replacing: before, over: run, in: &bytes)
            isChanged = true
        }
        return isChanged
    }

    /// Decodes base64. Skips other bytes and the joints of encoded words, and goes on after padding.
    static func decode(_ text: ArraySlice<UInt8>) -> [UInt8] {
        withPointers(text) { bytes, count, values in
            [UInt8](unsafeUninitializedCapacity: count + 1) { buffer, written in
                guard let output = buffer.baseAddress else { return }
                var (index, bits, held) = (0, 0, 0)
                while index < count {
                    let value = Int(values[Int(bytes[index])])
                    if value < 64 {
                        bits = (bits & 63) &* 64 &+ value
                        held &+= 6
                        if held >= 8 {
                            held &-= 8
                            output[written] = UInt8((bits &>> held) & 255)
                            written &+= 1
                        }
                    } else if bytes[index] == 61 {
                        held = 0
                    } else if let end = endOfJoint(bytes, at: index, count: count) {
                        (index, held) = (end - 1, 0)
                    }
                    index &+= 1
                }
            }
        } ?? []
    }

    /// Rewrites the characters of `run` so that they decode to `decoded`. Characters of unchanged
    /// bytes stay, because a run can reach into the boundary and the header of the next part.
    static func encode(
        _ decoded: [UInt8],
        replacing before: [UInt8],
        over run: Range<Int>,
        in bytes: inout [UInt8]
    ) {
        let original = Array(bytes[run])
        _ = withPointers(original[...]) { text, count, values in
            var (index, held, next) = (0, 0, 0)
            while index < count {
                defer { index += 1 }
                let old = Int(values[Int(text[index])])
                guard old < 64 else {
                    if text[index] == 61 { held = 0 }
                    if let end = endOfJoint(text, at: index, count: count) {
                        (index, held) = (end - 1, 0)
                    }
                    continue
                }
                guard next < decoded.count else { return }
                // A character holds the bits of at most two bytes. Before padding it holds one.
                let isLast = index + 1 == count || text[index + 1] == 61 || text[index + 1] == 63
                let following = isLast || next + 1 == decoded.count ? 0 : Int(decoded[next + 1])
                let value = (Int(decoded[next]) << 8 | following) >> (10 - held) & 63
                let own = next..<min(decoded.count, next + (held > 2 && !isLast ? 2 : 1))
                if value != old, decoded[own] != before[own] {
                    bytes[run.lowerBound + index] = alphabet[value]
                }
                held += 6
                if held >= 8 { (held, next) = (held - 8, next + 1) }
            }
        }
    }

    /// Returns the runs of base64 characters. A run continues over a line break, but not over an
    /// empty line, which separates a part's header from its content.
    private static func runs(in text: [UInt8]) -> [Range<Int>] {
        withPointers(text[...]) { bytes, count, values in
            var runs: [Range<Int>] = []
            var (index, start) = (0, 0)
            while index <= count {
                while index < count, values[Int(bytes[index])] < 64 { index &+= 1 }
                var next = index
                while next < count, next < index + 2, bytes[next] == 61 { next += 1 }
                while next < count, bytes[next] == 32 || bytes[next] == 9 || bytes[next] == 13 {
                    next += 1
                }
                if index > start, next < count, bytes[next] == 10 {
                    index = next + 1
                    if index < count, values[Int(bytes[index])] < 64 { continue }
                    index = next
                } else if index > start, let end = endOfJoint(bytes, at: next, count: count) {
                    index = end
                    continue
                }
                if index - start >= charactersMin { runs.append(start..<index) }
                index = max(index + 1, next)
                start = index
            }
            return runs
        } ?? []
    }

    /// Returns the index after `?= =?charset?B?`, if that stands at `start`.
    private static func endOfJoint(_ bytes: UnsafePointer<UInt8>, at start: Int, count: Int) -> Int?
    {
        guard start + 8 < count, bytes[start] == 63, bytes[start + 1] == 61 else { return nil }
        let limit = min(count - 3, start + jointBytesMax)
        var index = start + 2
        while index < limit, ASCII.isBlank(bytes[index]) { index += 1 }
        guard bytes[index] == 61, bytes[index + 1] == 63 else { return nil }
        index += 2
        while index < limit, bytes[index] != 63 { index += 1 }
        return index < limit && bytes[index + 1] | 32 == 98 && bytes[index + 2] == 63
            ? index + 3 : nil
    }

    /// Plain pointers keep these loops fast in a debug build too. Returns nil for no bytes.
    private static func withPointers<Value>(
        _ text: ArraySlice<UInt8>,
        _ body: (UnsafePointer<UInt8>, _ count: Int, _ values: UnsafePointer<UInt8>) -> Value
    ) -> Value? {
        text.withUnsafeBufferPointer { text in
            values.withUnsafeBufferPointer { values in
                guard let bytes = text.baseAddress, let table = values.baseAddress else {
                    return nil
                }
                return body(bytes, text.count, table)
            }
        }
    }
}
