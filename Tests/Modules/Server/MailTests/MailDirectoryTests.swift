import Foundation
import Mail
import Primitives
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct MailDirectoryTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    private func send(_ id: String, at: Int64, to recipient: String) -> MailRelay.Outcome {
        let mail = OutgoingMail(
            sender: .init(name: "", address: "help@example.com"),
            recipient: .init(name: "", address: "ann@example.net"),
            subject: id,
            text: "Change the bulb.\n",
            messageID: id,
            date: Timestamp(rawValue: at)
        )
        return MailDirectory(path: temporary.path).send(mail, from: "", to: recipient)
    }

    private func paths() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: temporary.path).sorted()
            .map { "\(temporary.path)/\($0)" }
    }

    @Test func eachRecipientGetsOnePrivateFileInTheOrderOfWriting() throws {
        for _ in 1...2 {
            #expect(send("../a@x", at: 10_000, to: "ann@example.net") == .taken)
            #expect(send("../a@x", at: 10_000, to: "bo@example.net") == .taken)
            #expect(send("b@x", at: 9_999, to: "ann@example.net") == .taken)
        }
        let files = try paths().map { try Array(Data(contentsOf: URL(filePath: $0))) }
        #expect(try files.map { try MailParser.parse($0).title } == ["b@x", "../a@x", "../a@x"])
        let envelope = "Return-Path: <>\r\nEnvelope-To: bo@example.net\r\n"
        #expect(files.count { $0.starts(with: envelope.utf8) } == 1)
        for path in try paths() {
            var file = stat()
            #expect(path.hasSuffix(".eml") && stat(path, &file) == 0)
            #expect(file.st_mode & 0o777 == 0o600)
        }
    }

    @Test func aFailedWriteIsReportedAndLeavesNoFile() throws {
        #expect(send("a@x", at: 0, to: "ann@example.net") == .taken)
        // A directory in the file's place makes the last step fail.
        let path = try #require(try paths().first)
        try #require(unlink(path) == 0 && mkdir(path, 0o700) == 0)
        let outcome = send("a@x", at: 0, to: "ann@example.net")
        #expect(outcome == .unavailable("\(temporary.path): Is a directory"))
        #expect(try paths() == [path])
    }

    @Test func aDirectoryWithOtherFilesGetsNoMail() throws {
        try Data().write(to: URL(filePath: temporary.path + "/rsyslog"))
        let outcome = send("a@x", at: 0, to: "ann@example.net")
        #expect(outcome == .unavailable("\(temporary.path) holds other files than emails"))
        #expect(try paths().count == 1)
    }
}
