"""One journey through the desk and the chat widget in each browser engine, with real keys and a real clipboard."""

import http.server
import re
import threading

import pytest

from cluster import until
from crm import Api
from engines import Browser
from mailsystem import picture
from shop import jwt
from stage import IS_SETTLED

EDITOR = "#composer [role=textbox]"
HAS_IMAGE = "document.querySelector(arguments[0] + ' img')?.naturalWidth === 40"
# The manual's policy keeps its attacks from running at home. A paste must not bring them to life at the desk.
MANUAL = """<!doctype html><title>Manual</title><p style="color:red;font-size:30px">Hold <b>Reset</b> for <i>ten</i> seconds, as
<a href="https://example.org/wiki/Router_(TP-500)">the wiki</a> says.
<a href="javascript:window.attacked=1" onmouseover="window.attacked=1">Price: 2 * 3_000</a>
<img src="/seen" alt="" onerror="window.attacked=1"><svg width="1" height="1" onload="window.attacked=1"></svg><script>window.attacked=1</script></p>
<ul><li>Red is off</li><li>Green is on</li></ul>"""
# Lists the words of an element, each with the formats around it, so that the editor and the email can be compared.
FORMATTED = """(root => {
  const names = { B: "bold", STRONG: "bold", I: "italic", EM: "italic", UL: "bullet", OL: "number" }, words = [];
  for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walker.nextNode();) {
    const formats = [];
    for (let at = walker.currentNode.parentElement; at !== root; at = at.parentElement) formats.push(names[at.tagName] ?? at.getAttribute("href"));
    for (const word of walker.currentNode.data.match(/\\w+|\\S/g) ?? []) words.push([word, ...new Set(formats.filter(Boolean).sort())].join(":"));
  }
  return words.join(" ");
})"""


@pytest.fixture
def site(node):
    """A site on another host than the node. `asked` lists the requests' paths."""
    class Page(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            server.asked.append(self.path)
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.send_header("Content-Security-Policy", f"default-src 'none'; style-src 'unsafe-inline'; script-src {node.address}; frame-src {node.address}")
            self.end_headers()
            shop = f'<!doctype html><html lang="en"><title>Shop</title><h1>Lamps</h1><script async src="{node.address}/widget.js" data-widget="shop"></script>'
            self.wfile.write((MANUAL if self.path == "/manual" else shop).encode())

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page) as server:
        server.address, server.asked = f"http://localhost:{server.server_port}", []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def settle(browser):
    browser.wait(f"({IS_SETTLED})()")


def write_an_email(browser, node, site, outbox):
    browser.go(f"{site.address}/manual")
    browser.click("li")
    browser.press("Control+a", "Control+c")

    browser.go(node.link("eva"))
    settle(browser)
    browser.click("button.primary")
    browser.see("Unassigned")
    browser.go(f"{node.address}/desk/unassigned")
    settle(browser)
    browser.click("#cases a", "Broadband down")
    browser.see("Nothing loads", "#log")
    settle(browser)

    browser.click(EDITOR)
    browser.type("Hi Ann,\nthis is ")
    browser.press("Control+b")
    browser.type("urgent")
    browser.press("Control+b")
    browser.type(" and **easy** to mend:\n1. Wait\nRestart it\n\n")

    def shown():
        return browser.run(f"{FORMATTED}(document.querySelector(arguments[0]))", EDITOR)

    typed = shown()
    assert typed == "Hi Ann , this is urgent:bold and easy:bold to mend : Wait:number Restart:number it:number"
    browser.press("Control+v")
    browser.see("Green is on", EDITOR)
    whole = shown()
    assert "Hold Reset:bold for ten:italic seconds , as the:https://example.org/wiki/Router_(TP-500)" in whole
    assert whole.endswith("Price : 2 * 3_000 Red:bullet is:bullet off:bullet Green:bullet is:bullet on:bullet")
    assert not re.search(r"attacked|<(img|svg|script)|style=", browser.run("document.querySelector(arguments[0]).innerHTML", EDITOR))
    browser.press("Control+z")
    until("the paste is undone", lambda: shown() == typed)
    browser.press("Control+Shift+z")
    until("the paste is redone", lambda: shown() == whole)
    assert not browser.run("window.attacked") and "/seen" not in site.asked
    browser.copy_image(picture(40))
    browser.press("Control+v")
    browser.wait(HAS_IMAGE, EDITOR)

    settle(browser)
    browser.command("refresh")
    settle(browser)
    until("the draft is back", lambda: shown() == whole)
    browser.wait(HAS_IMAGE, EDITOR)

    # A page that is left while it saves its draft must not keep the next page from reading it.
    address = browser.run("location.href")
    for visit in range(5):
        browser.run("void setInterval(() => document.querySelector('#composer').elements.text.dispatchEvent(new Event('input', { bubbles: true })))")
        browser.go(f"{address}?visit={visit}")
        settle(browser)
        assert shown() == whole
    browser.wait(HAS_IMAGE, EDITOR)
    browser.click("#composer button[value=send]")
    email = until("Ann has the email", lambda: [mail for _, mail in outbox if "Restart" in mail.get_body("html").get_content()])[0]
    assert whole in browser.run(f"{FORMATTED}(new DOMParser().parseFromString(arguments[0], 'text/html').body)", email.get_body("html").get_content())
    (image,) = [part for part in email.walk() if part.get_content_maintype() == "image"]
    assert f'src="cid:{image["Content-ID"].strip("<>")}"' in email.get_body("html").get_content()


def hold_a_chat(browser, node, site):
    node.ctl("widget", "add", "shop", "--queue", "support", "--site", site.address)
    key = node.ctl("widget", "key", "shop")[0]["key"]
    settle(browser)
    browser.click("#availability summary")
    browser.click("#availability [data-command='Available']")
    browser.see("Available", "#availability summary")
    desk, shop = browser.window, browser.command("window/new", type="window")["handle"]

    def widget():
        browser.show(shop)
        browser.command("frame", id=browser.wait("document.querySelector('casecluster-chat')?.shadowRoot.querySelector('iframe')"))
        browser.wait("document.documentElement?.dataset.pending === '0'")

    browser.show(shop)
    browser.go(site.address)
    browser.click_on(browser.wait("document.querySelector('casecluster-chat')?.shadowRoot.querySelector('button')"))
    widget()
    browser.click("textarea")
    browser.type("My lamp flickers\n")
    browser.see("My lamp flickers", "#log")

    browser.show(desk)
    browser.click("#rings button", "Accept")
    browser.see("My lamp flickers", "#log")
    settle(browser)
    browser.click(EDITOR)
    browser.type("Is it **dimmed** now?\n")
    browser.see("Is it dimmed now?", "#log")
    browser.type("Then")
    browser.run("void (window.field = document.activeElement)")

    browser.show(shop)
    browser.command("refresh")
    widget()
    browser.see("dimmed", "#log .bubble :is(b, strong)")
    browser.click("textarea")
    browser.type("Yes it is\n")
    browser.see("Yes it is", "#log")

    browser.show(desk)
    browser.see("Yes it is", "#log")
    node.cluster.issue("sam")
    sam, case = Api(node.cluster, "sam"), browser.run("document.querySelector('#composer').dataset.case")
    for number in range(100):
        sam("Cases/Execute", case_id=case, note={"text": f"Note {number}."})
        browser.see(f"Note {number}.", "#log")
    assert browser.run("document.activeElement === window.field && window.field.innerText.trim()") == "Then"

    # The guest signs in and keeps the chat. The next user of the page gets none of it.
    for identity, is_kept in ((jwt(key), True), (jwt(key, sub="18", email="ben@example.com", name="Ben Ek"), False)):
        browser.show(shop)
        browser.run("CaseClusterChat.identify(arguments[0]), CaseClusterChat.open()", identity)
        widget()
        browser.wait("document.body?.innerText.includes('flickers') === arguments[0]", is_kept)
        browser.click("textarea")
        browser.type(f"Kept: {is_kept}\n")
        browser.see(f"Kept: {is_kept}", "#log")
        assert browser.run("document.body.innerText.includes('flickers')") == is_kept


@pytest.mark.release(job="engines")
@pytest.mark.parametrize("engine", ["chromium", "webkit", "firefox"])
def test_desk_and_widget_work(engine, node, outbox, site):
    node.ctl("queue", "set", "support", "--accept-timeout", "1h")
    with Browser(engine, node.work, node.cluster.port + 50) as browser:
        write_an_email(browser, node, site, outbox)
        hold_a_chat(browser, node, site)
