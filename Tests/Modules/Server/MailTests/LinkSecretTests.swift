import Foundation
import TestTraits
import Testing

@testable import Mail

@Suite(.short) struct LinkSecretTests {
    private static let secret =
        "Zk3-Qw9_xTb7LmPa2VcRy8NdHs5GfJu1EoKi4WzXq6YtBn0MlAv3CrDe9SgFh7UjIp2OkLw5QxZy8TbNm1VcRa4HdGs6JfEu0KoWi3XzYq7BtMn9AlCv2DrSe"
    private static let link = "https://desk.example/case#ccl_" + secret

    private static func wrapped(_ text: String, at width: Int, by joint: String) -> String {
        stride(from: 0, to: text.count, by: width).map { text.dropFirst($0).prefix(width) }.joined(
            separator: joint
        )
    }

    private static func base64(_ text: String) -> String {
        wrapped(Data(text.utf8).base64EncodedString(), at: 76, by: "\r\n")
    }

    /// Whether any twelve consecutive characters of the secret are left.
    private func leaks(_ text: String) -> Bool {
        (0...Self.secret.count - 12).contains {
            text.contains(Self.secret.dropFirst($0).prefix(12))
        }
    }

    @Test(arguments: [
        link, "<\(link)>", link.replacing("#ccl_", with: "%2523ccl%255F"),
        link.replacing("#ccl_", with: "-23ccl-5F"), link.replacing("_", with: "&#95;"),
        link.utf8.map { "%" + String($0, radix: 16) }.joined(), wrapped(link, at: 28, by: "\n> > "),
        wrapped(link, at: 72, by: " \r\n"), wrapped(link, at: 20, by: "<wbr>"),
        wrapped(link, at: 33, by: "</a><br>&gt; "), wrapped(link, at: 27, by: "=\r\n"),
        "\(link)<\(link)>", link.replacing("case#", with: "my/signin#"),
    ])
    func secretIsBlankedInAnyDisguise(link: String) {
        let blanked = LinkSecrets.blanked("See \(link)\nRegards, Ann")
        #expect(blanked.contains("[removed]") && !leaks(blanked) && blanked.count < 160)
        #expect(blanked.hasPrefix("See ") && blanked.hasSuffix("\nRegards, Ann"))
    }

    @Test func otherTokensAreBlankedAndOtherWordsStay() {
        let token = String(repeating: "0a", count: 32)
        #expect(LinkSecrets.blanked("cct_\(token)\nccs_\(token) x") == "[removed]\n[removed] x")
        for words in [
            "Links begin with ccl_ and accounts with acct_12.", "It is acct_1Nv0FGQ9RKHgCVdK.",
            "acct_no\tamount" + String(repeating: "\n55012345\t1200", count: 9),
            "cct_payable_team@firm.example",
        ] {
            #expect(LinkSecrets.blanked(words) == words)
        }
    }

    @Test(arguments: 0..<3)
    func noPartOfAMailKeepsTheSecret(shift: Int) throws {
        let text = String(repeating: " ", count: shift) + "Open \(Self.link) now"
        let words = stride(from: 0, to: text.count, by: 40).map {
            "=?utf-8?B?\(Self.base64(String(text.dropFirst($0).prefix(40))))?="
        }
        let inner = "From: b@example.net\nContent-Transfer-Encoding: base64\n\n\(Self.base64(text))"
        let wide = Data(text.utf8.flatMap { [$0, 0] }).base64EncodedString()
        let mail = """
            From: a@example.net
            Subject: \(words.joined(separator: "\n "))
            Content-Type: multipart/mixed; boundary=b

            --b
            Content-Transfer-Encoding: quoted-printable

            \(Self.wrapped(text, at: 33, by: "=\n").replacing("_", with: "=5F"))
            --b
            Content-Type: text/html
            Content-Transfer-Encoding: base64

            \(Self.base64("<a href=\"\(Self.link)\">\(text)</a>"))
            --b
            Content-Type: application/octet-stream; name=a.eml
            Content-Transfer-Encoding: base64

            \(Self.base64(inner))
            --b
            Content-Type: text/plain; name=a.txt; charset=utf-16le
            Content-Transfer-Encoding: base64

            \(wide)
            --b--
            """
        let (contact, kept) = try MailParser.parse(
            Array(mail.utf8),
            centre: MailSetup(),
            keptBytesMax: .max
        )
        #expect(contact.title == "Open https://desk.example/case#[removed] now")
        #expect(contact.text.ranges(of: "case#[removed] now").count == 3)
        #expect(
            contact.html.contains("case#[removed] now") && !leaks(contact.html + contact.fullText)
        )
        #expect(kept.count == mail.utf8.count)

        // Read the stored email as a mail program would, which blanks nothing.
        func contents(_ mail: [UInt8]) -> [String] {
            let headers = HeaderBlock(parsing: mail)
            func leaves(_ node: MIMENode) -> [String] {
                switch node {
                case .multipart(_, _, let children): children.flatMap(leaves)
                case .leaf(let leaf), .message(let leaf):
                    leaf.isMail
                        ? contents(leaf.content)
                        : [CharsetDecoder.decode(leaf.content, charset: leaf.charset)]
                }
            }
            let subject = headers.all("subject").map { EncodedWords.decode($0) }
            return subject
                + leaves(MIMEReader.read(headers: headers, body: mail[headers.bodyStart...]).root)
        }
        #expect(contents(Array(mail.utf8)).count(where: leaks) == 5)
        #expect(contents(kept).count == 5)
        for content in contents(kept) {
            #expect(content.includes("xxx now") && !leaks(content), "\(content)")
        }
    }
}
