import Mail
import Primitives
import TestSupport
import TestTraits
import Testing

/// Goal: truncated, garbled or hostile email never crashes the parser, and is refused only if it has
/// no readable sender.
/// Method: apply seeded random damage to real and synthetic emails. A naive model decides which
/// emails must be accepted.
@Suite(.short) struct DamageTests {
    @Test(arguments: Seeds.scaled(1...32))
    func truncatedMailIsRefusedOnlyWithoutASender(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        for bytes in try mails() {
            for _ in 0..<8 {
                let cut = Array(bytes.prefix(Int.random(in: 0...bytes.count, using: &random)))
                check(cut, "SIM_SEED=\(seed) cut=\(cut.count)")
            }
        }
    }

    @Test(arguments: Seeds.scaled(1...32))
    func flippedBitsDoNotTrap(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        for bytes in try mails() + mails() {
            var damaged = bytes
            for _ in 0..<Int.random(in: 1...40, using: &random) {
                let position = Int.random(in: 0..<damaged.count, using: &random)
                damaged[position] ^= UInt8(1) << UInt8.random(in: 0...7, using: &random)
            }
            check(damaged, "SIM_SEED=\(seed)")
        }
    }

    /// Goal: an email with content yields a text or an attachment, even if its declared charset,
    /// encoding, type or disposition is wrong.
    @Test(arguments: Seeds.scaled(1...32))
    func mislabelledMailsKeepTheirContent(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let labels = [
            "charset=utf-8", "charset=koi8-r", "charset=utf-16", "charset=x", "charset=iso-2022-jp",
            "text/html", "text/plain", "text/calendar", "application/octet-stream",
            "application/pkcs7-mime", "multipart/related", "multipart/report", "message/rfc822",
            "base64", "quoted-printable", "7bit", "x-uuencode", "attachment", "inline",
        ].map { Array($0.utf8) }
        for bytes in try mails() {
            for _ in 0..<8 {
                var mail = bytes
                for _ in 0..<Int.random(in: 1...3, using: &random) {
                    guard let old = labels.randomElement(using: &random),
                        let new = labels.randomElement(using: &random),
                        let place = mail.ranges(of: old).randomElement(using: &random)
                    else { continue }
                    mail.replaceSubrange(place, with: new)
                }
                check(mail, "SIM_SEED=\(seed)")
                let contact = try MailParser.parse(mail)
                #expect(
                    contact.text != IncomingContact.defaultText || !contact.attachments.isEmpty,
                    "SIM_SEED=\(seed)"
                )
            }
        }
    }

    /// Random lines from several emails are combined. This produces nested boundaries, headers in
    /// bodies and incomplete encoded words.
    @Test(arguments: Seeds.scaled(1...32))
    func shuffledLinesDoNotTrap(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let lines = try mails().flatMap {
            $0.split(separator: 10, omittingEmptySubsequences: false)
        }
        for _ in 0..<32 {
            var bytes: [UInt8] = []
            for _ in 0..<Int.random(in: 1...60, using: &random) {
                let line = lines[Int.random(in: 0..<lines.count, using: &random)]
                bytes.append(contentsOf: line)
                bytes.append(10)
            }
            check(bytes, "SIM_SEED=\(seed)")
        }
    }

    @Test(arguments: Seeds.scaled(1...32))
    func noiseDoesNotTrap(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        for _ in 0..<16 {
            let count = Int.random(in: 0...2_000, using: &random)
            let noise = (0..<count).map { _ in UInt8.random(in: 0...255, using: &random) }
            check(noise, "SIM_SEED=\(seed)")
            // Add a valid header, so that the noise is parsed as an HTML or plain-text body in a
            // random charset.
            let charset =
                ["gb2312", "utf-16", "iso-2022-jp", "utf-7", "shift_jis", "hz-gb-2312", "nonsense"]
                .randomElement(using: &random) ?? "utf-8"
            let kind = Bool.random(using: &random) ? "html" : "plain"
            let head = "From: a@b.se\nContent-Type: text/\(kind); charset=\(charset)\n\n"
            check(Array(head.utf8) + noise, "SIM_SEED=\(seed) \(charset)")
        }
    }

    private func mails() throws -> [[UInt8]] {
        Fixtures.awkward + (Fixtures.hasSamples ? try Fixtures.allSamples().map(\.bytes) : [])
    }

    /// Parses the email, and checks that the parser agrees with `NaiveSender` on whether the email
    /// has a sender.
    private func check(_ bytes: [UInt8], _ context: String) {
        do {
            let contact = try MailParser.parse(bytes)
            #expect(!contact.title.isEmpty && !contact.text.isEmpty, "\(context)")
            #expect(!contact.sender.address.value.isEmpty, "\(context)")
            #expect(contact.rawByteCount == bytes.count, "\(context)")
            // Delivery reports may have no sender.
            let isNamed = contact.report != nil || NaiveSender.mayExist(in: bytes)
            #expect(isNamed, "\(context): a sender out of nothing")
        } catch {
            #expect(error == .noSender, "\(context)")
            #expect(!NaiveSender.mustExist(in: bytes), "\(context): a readable sender was refused")
        }
    }
}

/// A minimal, independent check of whether an email names its sender.
enum NaiveSender {
    private static let fields = ["from:", "sender:", "reply-to:", "return-path:"]

    /// Returns true if a sender field contains a plain `word@word`.
    static func mustExist(in bytes: [UInt8]) -> Bool {
        values(in: bytes).contains { value in
            let words = value.split { !isWordByte($0) && $0 != 64 }
            // Skip fields with quotes, comments or encoded words. This simple check cannot tell
            // whether they contain an address.
            guard !value.contains(where: { "\"(\\=".utf8.contains($0) || $0 >= 127 || $0 < 32 })
            else {
                return false
            }
            return words.contains { word in
                let parts = word.split(separator: 64, omittingEmptySubsequences: false)
                return parts.count == 2
                    && parts.allSatisfy { !$0.isEmpty && $0.allSatisfy(isLetter) }
            }
        }
    }

    /// Returns true if any sender field has content.
    static func mayExist(in bytes: [UInt8]) -> Bool {
        values(in: bytes).contains { value in
            value.contains { $0 > 32 && $0 != UInt8(ascii: "<") && $0 != UInt8(ascii: ">") }
        }
    }

    private static func values(in bytes: [UInt8]) -> [[UInt8]] {
        var values: [[UInt8]] = []
        var isSenderField = false
        var isAtStart = true
        for line in bytes.split(separator: 10, omittingEmptySubsequences: false) {
            let text = line.last == 13 ? line.dropLast() : line
            if text.isEmpty {
                if isAtStart { continue }
                break
            }
            isAtStart = false
            if text.first == 32 || text.first == 9 {
                if isSenderField, let last = values.popLast() { values.append(last + text) }
                continue
            }
            let lower = String(decoding: text, as: UTF8.self).lowercased()
            if let field = fields.first(where: { lower.hasPrefix($0) }) {
                isSenderField = true
                values.append(Array(text.dropFirst(field.utf8.count)))
            } else {
                isSenderField = false
            }
        }
        return values
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 32)
    }

    private static func isWordByte(_ byte: UInt8) -> Bool {
        byte > 32 && byte < 127 && !"<>,;:()[]\"\\@".utf8.contains(byte)
    }
}
