import Foundation
import Mail
import TestTraits
import Testing

/// Tests the emails in `Mails`, which follow the formats of mail clients from many countries.
/// `NAME.expected` holds the expected result for `NAME.eml`. Each line has a field name, a tab and
/// the value, with `\n` for a line break.
@Suite(.short) struct MailProgramTests {
    private static let folder = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().appendingPathComponent("Mails")

    static let names: [String] = {
        let files = FileManager.default.enumerator(atPath: folder.path)?.allObjects as? [String]
        return (files ?? []).filter { $0.hasSuffix(".eml") }.map { String($0.dropLast(4)) }.sorted()
    }()

    @Test func fixturesExist() { #expect(Self.names.count > 150) }

    @Test(arguments: names)
    func fixtureParsesAsExpected(name: String) throws {
        let file = Self.folder.appendingPathComponent(name)
        let mail = try Data(contentsOf: file.appendingPathExtension("eml"))
        let expected = try String(
            contentsOf: file.appendingPathExtension("expected"),
            encoding: .utf8
        )
        var contact = try MailParser.parse([UInt8](mail))
        // These sample emails were sent by a mailing list or web form on a person's behalf. List the
        // sender in `forms`, so that the parser looks for the real author.
        if name.hasPrefix("01-") || name.hasPrefix("04-") {
            let centre = MailSetup(forms: [contact.sender.address.value])
            contact = try MailParser.parse([UInt8](mail), centre: centre)
        }
        var files = contact.attachments.map(\.fileName)[...]
        for line in expected.split(separator: "\n") {
            let parts = line.split(separator: "\t", maxSplits: 1, omittingEmptySubsequences: false)
            let found: String
            switch parts[0] {
            case "text": found = contact.text.replacingOccurrences(of: "\n", with: "\\n")
            case "title": found = contact.title
            case "sender": found = contact.sender.address.value
            case "name": found = contact.sender.displayName
            case "automatic": found = contact.automatic.rawValue
            case "answerable": found = String(contact.allowsAutomaticAnswer)
            case "file": found = files.popFirst() ?? ""
            default: found = "no such field"
            }
            #expect(found == parts[1], "\(parts[0])")
        }
    }
}
