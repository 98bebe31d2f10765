import Foundation
import Hummingbird
import NIOCore

extension FormPart {
    /// True if a body that is not multipart is a JSON object. Its type can't tell, because `fetch`
    /// calls any string `text/plain`.
    package static func isJSON(_ body: ByteBuffer) -> Bool {
        body.readableBytesView.first { $0 > 32 } == UInt8(ascii: "{")
    }

    /// Decodes a JSON object as the fields of a form, sorted by name. A value that is no string
    /// stays JSON text, and `null` is left out.
    /// - Throws: 400 if the body is malformed, or has too many values.
    package static func all(inJSON body: ByteBuffer) throws -> [FormPart] {
        guard valueCount(inJSON: body) <= partsMax else {
            throw malformed("has more than \(partsMax) values")
        }
        let parsed: Any
        do {
            parsed = try JSONSerialization.jsonObject(with: Data(body.readableBytesView))
        } catch {
            throw malformed("is not valid JSON")
        }
        guard let object = parsed as? [String: Any] else { throw malformed("is no JSON object") }
        var parts: [FormPart] = []
        for (name, value) in object where !(value is NSNull) {
            let content: ByteBuffer
            if let text = value as? String {
                content = ByteBuffer(string: text)
            } else {
                let json = try JSONSerialization.data(
                    withJSONObject: value,
                    options: [.fragmentsAllowed, .withoutEscapingSlashes]
                )
                content = ByteBuffer(bytes: json)
            }
            parts.append(FormPart(name: name, content: content))
        }
        return parts.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
    }

    /// Counts the values at every depth without building them, which costs far more than their bytes.
    private static func valueCount(inJSON body: ByteBuffer) -> Int {
        body.withUnsafeReadableBytes { bytes in
            var (count, isInString, isEscaped) = (0, false, false)
            for byte in bytes {
                if isEscaped {
                    isEscaped = false
                } else if byte == UInt8(ascii: "\"") {
                    isInString.toggle()
                } else if isInString {
                    isEscaped = byte == UInt8(ascii: "\\")
                } else if ",[{".utf8.contains(byte) {
                    count += 1
                }
            }
            return count
        }
    }
}
