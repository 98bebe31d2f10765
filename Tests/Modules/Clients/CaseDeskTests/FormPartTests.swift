import NIOCore
import TestTraits
import Testing
import WebPages

@Suite(.short) struct FormPartTests {
    private static let start = """
        --b\r\nContent-Disposition: form-data; name="text"\r\n\r\nOne\r\nTwo --b\r\n\
        --b\r\ncontent-disposition: form-data; filename="a; name=%22x%22.txt"; name=file\r
        Content-Type: text/plain\r\n\r\n
        """

    private func parts(_ body: String, isCut: Bool = false) throws -> [FormPart] {
        let type = #"Multipart/Form-Data; charset=utf-8; boundary="b""#
        return try FormPart.all(in: ByteBuffer(string: body), contentType: type, isCut: isCut)
    }

    @Test func fieldsAndFilesKeepTheirOrderAndBytes() throws {
        let found = try parts(Self.start + "\r\n-\r\n\r\n--b--\r\n")
        #expect(found.map(\.name) == ["text", "file"])
        #expect(found.map(\.fileName) == [nil, #"a; name="x".txt"#])
        #expect(found.first?.text == "One\nTwo --b")
        #expect(found.last?.mediaType == "text/plain")
        #expect(found.last?.content == ByteBuffer(string: "\r\n-\r\n"))
    }

    @Test func anIncompleteFormIsRefusedUnlessItIsKnownToBeCut() throws {
        let bytes = Array((Self.start + "abc\r\n--b-").utf8)
        for count in 3...bytes.count {
            let body = String(decoding: bytes.prefix(count), as: UTF8.self)
            #expect(throws: (any Error).self) { try parts(body) }
            #expect(throws: Never.self) { try parts(body, isCut: true) }
        }
        #expect(try parts(Self.start + "ab", isCut: true).map(\.text) == ["One\nTwo --b", "ab"])
    }

    /// A search that began again at each near miss would need hours.
    @Test(.timeLimit(.minutes(1))) func hostileJSONCostsLinearTime() throws {
        func parts(_ start: String, _ unit: String, _ end: String) throws -> [FormPart] {
            let middle = String(repeating: unit, count: (1 << 20) / unit.utf8.count)
            return try FormPart.all(inJSON: ByteBuffer(string: "{\"a\":\(start)\(middle)\(end)}"))
        }
        #expect(throws: (any Error).self) { try parts("[", "[1],", "1]") }
        #expect(try parts("\"", "\\\",[", "\"").count == 1)
        #expect(try parts("\"", "\\u00e5", "\"").count == 1)
        #expect(throws: (any Error).self) { try parts("", "[", "") }
        #expect(throws: (any Error).self) { try parts("", "9", "x") }
    }

    @Test(.timeLimit(.minutes(1))) func nearMissesOfTheBoundaryCostLinearTime() throws {
        let content = String(repeating: "\r\n--", count: 1 << 20)
        #expect(
            try parts(Self.start + content + "\r\n--b--").last?.content.readableBytes == 4 << 20
        )
        let part = "--b\r\nContent-Disposition: form-data; name=a\r\n\r\n\r\n"
        #expect(throws: (any Error).self) {
            try parts(String(repeating: part, count: 201) + "--b--")
        }
    }
}
