import CaseModel
import TestTraits
import Testing

@testable import Mail

@Suite(.short) struct FormattingTests {
    private func html(_ body: String, subject: String = "Lamp") throws -> String {
        try MailParser.parse(
            Array(
                "From: a@example.net\nSubject: \(subject)\nContent-Type: text/html\n\n\(body)".utf8
            )
        ).html
    }

    @Test(arguments: [
        ("<div>plain</div>", ""),
        ("<STRONG onclick=x>a &lt;b&gt;<script>c</script>", "<b>a &#60;b&#62;</b>"),
        ("</li></ol><li>a<div><li>b</div>", "<ul><li>a<div></div></li><li>b</li></ul>"),
        ("<table>a<td colspan=2>b", "<table><tr><td>a</td><td colspan=\"2\">b</td></tr></table>"),
        ("<i><a href='java&#115;cript:x'>a</a>", "<i>a</i>"),
        ("a<img src='https://x/\"'>", "a<img data-src=\"https://x/&#34;\" alt=\"\">"),
    ])
    func mailHTMLIsSanitized(body: String, expected: String) throws {
        #expect(try html(body) == expected)
    }

    @Test func aQuotationIsFolded() throws {
        let body =
            "<p><b>Yes</b>, please.</p><div>On 1 May 2026, Eva &lt;e@example.com&gt; wrote:<blockquote>Shall we?</blockquote></div>"
        let parts = try html(body, subject: "Re: Lamp").split(separator: "<details>")
        #expect(parts.count == 2 && parts[0].contains("please") && parts[1].contains("Shall we"))
    }
}
