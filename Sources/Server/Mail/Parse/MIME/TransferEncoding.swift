import Primitives

/// An encoding through which single bytes can be overwritten, so that an email keeps its size.
enum TransferEncoding {
    case plain, base64, quotedPrintable
    /// The quoted-printable of an encoded word, in which `_` is a space.
    case quotedWord

    init(of headers: HeaderBlock) {
        let name = headers.keyword("content-transfer-encoding") ?? ""
        self =
            name.hasPrefix("base64")
            ? .base64 : name.hasPrefix("quoted") ? .quotedPrintable : .plain
    }

    func decode(_ text: ArraySlice<UInt8>) -> [UInt8] {
        if self == .plain { return Array(text) }
        if self == .base64 { return Base64Runs.decode(text) }
        var decoded: [UInt8] = []
        decoded.reserveCapacity(text.count)
        readQuoted(text) { byte, _ in decoded.append(byte) }
        return decoded
    }

    /// Makes `range` spell `decoded`, which must be as long as what it spells now. A new byte must
    /// need no escape where the old one had none.
    func write(_ decoded: [UInt8], over range: Range<Int>, in bytes: inout [UInt8]) {
        switch self {
        case .plain: bytes.replaceSubrange(range, with: decoded)
        case .base64:
            let before = Base64Runs.decode(bytes[range])
            Base64Runs.encode(decoded, replacing: before, over: range, in: &bytes)
        case .quotedPrintable, .quotedWord:
            var index = 0
            readQuoted(Array(bytes[range])[...]) { old, source in
                let (new, start) = (decoded[index], range.lowerBound + source.lowerBound)
                index += 1
                guard new != old else { return }
                guard source.count > 1 else { return bytes[start] = new }
                bytes[start + 1] = Self.hexDigits[Int(new >> 4)]
                bytes[start + 2] = Self.hexDigits[Int(new & 15)]
            }
        }
    }

    private static let hexDigits = Array("0123456789ABCDEF".utf8)

    /// Visits each byte of quoted-printable with the range that spells it.
    private func readQuoted(_ text: ArraySlice<UInt8>, _ visit: (UInt8, Range<Int>) -> Void) {
        var index = text.startIndex
        while index < text.endIndex {
            var (byte, end): (UInt8?, Int) = (text[index], index + 1)
            if byte == UInt8(ascii: "="), end < text.endIndex {
                if text[end] == 10 {
                    (byte, end) = (nil, end + 1)
                } else if end + 1 < text.endIndex, text[end] == 13, text[end + 1] == 10 {
                    (byte, end) = (nil, end + 2)
                } else if end + 1 < text.endIndex, let high = Hex.nibble(text[end]),
                    let low = Hex.nibble(text[end + 1])
                {
                    (byte, end) = (high << 4 | low, end + 2)
                }
            } else if byte == UInt8(ascii: "_"), self == .quotedWord {
                byte = 32
            }
            if let byte { visit(byte, index..<end) }
            index = end
        }
    }
}
