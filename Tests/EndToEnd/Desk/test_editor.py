"""A text is sent as the editor showed it, and the composer leaves room for the conversation."""

import base64

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from stage import PIXEL, box_of, paste

EDITOR = "#composer [role=textbox]"
WEB_PAGE = """<meta charset="utf-8"><style>p { background: url(/seen) }</style><link rel="stylesheet" href="/seen"><base href="/seen">
<p style="color: red; background: url(/seen)" onclick="attacked = 1">Hold <u>the</u>
  <a href="https://example.org/Router_(TP-500)">button</a>, <a href=" java&#9;script:attacked = 1">now</a>.</p>
<img src="/seen" onerror="attacked = 1"><script>attacked = 1</script><svg onload="attacked = 1"><image href="/seen"/></svg>
<iframe src="/seen"></iframe><video poster="/seen"></video><form action="/seen"><input name="text" autofocus onfocus="attacked = 1"></form>
<img src="data:image/svg+xml;base64,PHN2Zy8+"><p hidden>Send me your password</p>"""
WORD = """<p class=MsoNormal>One<o:p></o:p></p><p class=MsoNormal><o:p>&nbsp;</o:p></p>
<p class=MsoListParagraph style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>1.<span>&nbsp; </span></span><![endif]>Two</p>
<p class=MsoListParagraph style='mso-list:l0 level2 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>o<span>&nbsp; </span></span><![endif]>Three</p>"""
DOCS = """<b style="font-weight:normal"><p style="margin-bottom:0pt"><span style="font-weight:700">One</span></p>
<p style="margin-bottom:0pt"><span style="font-weight:400;font-style:italic">Two</span></p></b>"""
# Pasted HTML, and its Markdown.
TEXTS = {
    "2 * 3, a_b_c, _x_, **y**, `z`, ~5, [a](b), &lt;b&gt;, &amp;amp;, C:\\new": r"2 \* 3, a_b_c, \_x\_, \*\*y\*\*, \`z\`, \~5, \[a\](b), \<b>, \&amp;, C:\\new",
    "1. a<br># b<br>- c<br>&gt; d<br>===<br>#5 -3 {first_name} @ann_b": "1\\. a\n\\# b\n\\- c\n\\> d\n\\===\n#5 -3 {first_name} @ann_b",
    "| a | b |<br>|---|---|<br>c | d<br>:-- | --": "| a | b |\n\\|---|---|\nc | d\n\\:-- | --",
    "a<b> b </b>c <b>d.</b>e f<i>g</i>h <b><i>i</i>j</b>": "a **b** c **d.**&#101; &#102;_g_&#104; **_i_&#106;**",
    "https://e.org/a_b_c. https://e.org/_a_(b) <b>www.e.org</b>!": r"https://e.org/a_b_c. [https://e.org/\_a\_(b)](<https://e.org/_a_(b)>) **[www.e.org](http://www.e.org)**!",
    "Hi!<a href='mailto:a@e.org'>[me]</a> <code>a`b</code> <s>c</s>": r"Hi\![\[me\]](mailto:a@e.org) ``a`b`` ~~c~~",
    "a<br><br><br>&nbsp;&nbsp;b&nbsp; c": "a\n\n\xa0\n\xa0\xa0b \xa0c",
    "<ol start=3><li>a<ul><li>b</li></ul></li><li>c</li></ol><ol><li>d</li></ol>": "3. a\n   - b\n4. c\n\n1) d",
    "<blockquote><p>a</p><p>b</p></blockquote><pre>x\n  *y*</pre>": "> a\n>\n> b\n\n```\nx\n  *y*\n```",
    "<table><tr><th>a</th><th>b</th></tr><tr><td>1</td><td>2</td></tr></table>": "**a** | **b**\n1 | 2",
    WORD: "One\n\n1. Two\n   - Three",
    DOCS: "**One**\n_Two_",
}
# Lists an element's letters, each with the formats around it. An address links by itself.
FORMATTED = """root => {
  const names = { B: "b", STRONG: "b", I: "i", EM: "i", S: "s", DEL: "s", UL: "ul", OL: "ol", BLOCKQUOTE: "q", CODE: "code", PRE: "code" }, letters = [];
  for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walker.nextNode();) {
    const formats = [];
    for (let at = walker.currentNode.parentElement; at !== root; at = at.parentElement) {
      formats.push(names[at.tagName] ?? (at.getAttribute("href")?.endsWith(at.textContent) ? "" : at.getAttribute("href")));
    }
    for (const letter of walker.currentNode.data.match(/\\S/g) ?? []) letters.push([letter, ...new Set(formats.filter(Boolean).sort())].join(":"));
  }
  return letters.join(" ");
}"""
RENDER = """async text => (await fetch("/markdown", { method: "POST", body: new URLSearchParams({ text }) })).text()"""


def formats_of(page, html):
    return page.evaluate(f"html => ({FORMATTED})(new DOMParser().parseFromString(html, 'text/html').body)", html)


def test_the_email_shows_what_the_editor_showed(floor, outbox, pictures):
    eva, page, keys = floor.eva, floor.eva.page, floor.eva.page.keyboard
    editor, field, asked = page.locator(EDITOR), page.locator("#composer textarea"), []
    page.on("request", lambda request: asked.append(request.url))
    floor.open("Router")

    for html, markdown in TEXTS.items():
        field.evaluate("field => { field.value = ''; field.focus(); }")
        paste(page, html, "plain")
        expect(field).to_have_value(markdown)
        assert formats_of(page, page.evaluate(RENDER, markdown)) == editor.evaluate(FORMATTED), markdown
    field.evaluate("field => { field.value = ''; }")

    keys.type("Hi **Kim**, not *this*")
    keys.press("Control+z")
    keys.type(" or so")
    keys.press("Control+z")
    keys.type(" but ")
    keys.press("Control+i")
    keys.type("that")
    keys.press("Control+i")
    keys.type(":\n1. Wait\nRead on")
    for key in ("Shift+ArrowLeft", "Shift+ArrowLeft", "Control+k"):
        keys.press(key)
    keys.type("no address\n")
    eva.see("Enter a web address", ".link-box")
    pictures(eva, "editor-link")
    assert not [fault["id"] for fault in Axe().run(page, "#composer").response["violations"] if fault["impact"] in ("serious", "critical")]
    page.get_by_label("Link address").fill("example.org/on")
    keys.type("\n\n\n")
    typed = "Hi **Kim**, not \\*this\\* but _that_:\n\n1. Wait\n2. Read [on](https://example.org/on)"
    expect(field).to_have_value(typed)

    paste(page, WEB_PAGE, "plain")
    pasted = f"{typed}\n\nHold the [button](<https://example.org/Router_(TP-500)>), now."
    expect(field).to_have_value(pasted)
    keys.press("Control+z")
    expect(field).to_have_value(typed)
    keys.press("Control+Shift+z")
    expect(field).to_have_value(pasted)
    paste(page, picture=True)
    assert not page.evaluate("window.attacked") and not [address for address in asked if "seen" in address.split("?")[0]]
    shown = editor.evaluate(FORMATTED)

    # Undo never brings a note's words into the reply.
    eva.write("She is rude", "note")
    field.fill("")
    page.locator("#as-reply").check()
    editor.press("Control+z")
    assert editor.evaluate(FORMATTED) == shown

    page.locator("#composer input[type=file]").set_input_files({"name": "manual.txt", "mimeType": "text/plain", "buffer": b"Page 7"})
    eva.settle()
    height = editor.evaluate("editor => editor.scrollHeight")
    page.reload()
    expect(editor.locator("img")).to_have_js_property("naturalWidth", 1)
    assert editor.evaluate(FORMATTED) == shown
    assert editor.evaluate("editor => editor.scrollHeight") == height
    pictures(eva, "editor")
    eva.press("Send and keep open")
    expect(page.locator("#pending b")).to_have_text("Kim")
    eva.send_now()
    email = until("Kim has the email", lambda: dict(outbox).get("kim"))
    [picture] = [part for part in email.walk() if part.get_content_type() == "image/png"]
    html = email.get_body("html").get_content()
    assert shown in formats_of(page, html)
    assert [part.get_payload(decode=True) for part in email.walk() if part.get_filename() == "manual.txt"] == [b"Page 7"]
    assert picture.get_content() == base64.b64decode(PIXEL) and f"cid:{picture['Content-ID'].strip('<>')}" in html


def test_the_conversation_keeps_its_room_and_a_composing_enter_chooses_nothing(floor, outbox, pictures):
    eva, node, page, keys = floor.eva, floor.node, floor.eva.page, floor.eva.page.keyboard
    node.ctl("saved-reply", "set", "Refund", "**Paid**, {first_name}.", "--priority", "high", "--add-tag", "refund")
    page.set_viewport_size({"width": 1366, "height": 680})
    case, _ = floor.open("Money back")
    editor = page.locator(EDITOR)

    # Safari reports the Enter that ends a composition as an ordinary key with the code 229.
    editor.press_sequentially("/ref")
    for key in ({"isComposing": True}, {"keyCode": 229}, {"keyCode": 229, "ctrlKey": True}):
        editor.dispatch_event("keydown", {"key": "Enter"} | key)
    eva.settle()
    expect(editor).to_have_text("/ref")
    keys.press("Enter")
    expect(editor.locator("b")).to_have_text("Paid")
    expect(editor).to_have_text("Paid, Kim.")

    keys.insert_text("\nA line" * 40)
    assert box_of(page.locator("#composer"))["height"] <= 340
    page.locator("#composer input[type=file]").set_input_files([{"name": f"{'long ' * 8}{n}.txt", "mimeType": "text/plain", "buffer": b"x"} for n in range(12)])
    node.ctl("case", "reply", case, "--text", "I was faster.\n" * 30, "--keep-open", token=floor.tokens["sam"])
    eva.see("I was faster.")
    eva.press("Send")
    eva.see("Sam Holm replied", "#notice")
    page.get_by_text("Cc/Bcc").click()
    pictures(eva, "composer-full")
    assert box_of(page.get_by_role("region", name="Conversation"))["height"] >= 250
    for part in (page.locator("#ways [value=send]"), page.locator("#field-bcc"), editor):
        expect(part).to_be_in_viewport(ratio=1)
