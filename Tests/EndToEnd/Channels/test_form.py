"""The settings of chat and web form: their live preview, and the form in a frame on another site."""

import http.server
import re
import threading

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from stage import Screen

PIXEL = bytes.fromhex("47494638396101000100800000000000ffffff2c00000000010001000002024401003b")


@pytest.fixture
def site():
    """A server whose every page is `site.page`."""
    class Page(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.end_headers()
            self.wfile.write(server.page.encode())

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page) as server:
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        server.shop = f"http://shop.test:{server.server_port}"
        yield server
        server.shutdown()


@pytest.fixture
def sam(node):
    """The token of a supervisor who is an admin."""
    node.ctl("agent", "add", "sam", "--team", "default", "--role", "supervisor", "--admin")
    return node.ctl("token", "issue", "sam")[0]["secret"]


def test_a_listed_site_posts_under_a_strict_referrer_policy_and_by_fetch(node, browser, sam, site):
    node.ctl("widget", "add", "shop", "--site", site.shop)
    site.page = f"""<meta name=referrer content=no-referrer><form method=post action={node.address}/form/shop>
        <input name=email value=ann@example.net><input name=message value="My lamp flickers"><button>Send</button></form>"""
    visitor = browser.new_context().new_page()
    visitor.goto(site.shop)
    statuses = visitor.evaluate("""async () => {
        const form = document.forms[0], fields = message => ({ email: "ann@example.net", message, next: location.href });
        const posts = [{ body: new FormData(form) }, { body: new URLSearchParams(fields("Encoded")) }, { body: new URLSearchParams() },
            { body: JSON.stringify(fields("JSON")), headers: { "Content-Type": "application/json" } }];
        return Promise.all(posts.map(async post => (await fetch(form.action, { method: "POST", ...post })).status));
    }""")
    assert statuses == [200, 200, 400, 200]
    visitor.locator("[name=message]").fill("It smokes too")
    visitor.get_by_role("button").click()
    expect(visitor.locator("h1")).to_have_text("Thank you")
    assert len(node.ctl("case", "list", token=sam)) == 4


def test_an_admin_sets_chat_and_form_up_without_a_terminal(node, browser, sam, site):
    admin = Screen(browser, node.link("sam"))
    page, preview = admin.page, admin.page.frame_locator("[data-preview]")

    def go(link):
        with page.expect_navigation():
            page.locator(".settings > nav").get_by_role("link", name=link, exact=True).click()
        admin.settle()

    def press(name):
        with page.expect_navigation():
            page.get_by_role("button", name=name).click()
        admin.settle()

    page.goto(f"{node.address}/settings/chat")
    admin.submit(sites="my shop", name="Vår Butik")
    admin.see("one on each line", "#field-sites-error")
    admin.submit(sites=f"{site.shop}/contact")
    admin.see(f'src="{node.address}/widget.js" data-widget="var-butik"', "#line")
    admin.see("No email can be sent yet", "main")
    page.get_by_label("Greeting").fill("Ask us anything")
    expect(preview.locator("body")).to_contain_text("Ask us anything")

    press("Create signing key")
    expect(page.locator("#signing-key")).to_have_text(re.compile("^[0-9a-f]{64}$"))
    page.reload()
    admin.see("The signing key was created", "main")
    expect(page.locator("#signing-key")).to_have_count(0)

    go("Brand")
    page.get_by_label("Brand color").fill("FD0")
    expect(page.frame_locator(".email-frame").get_by_role("link", name="View your case")).to_have_css("background-color", "rgb(255, 221, 0)")
    page.get_by_label("Logo", exact=True).set_input_files({"name": "logo.gif", "mimeType": "image/gif", "buffer": PIXEL})
    admin.submit()
    go("Web form")
    expect(preview.locator("header img")).to_have_js_property("naturalWidth", 1)
    expect(preview.locator("header")).to_have_css("background-color", "rgb(255, 221, 0)")
    admin.submit(greeting="Ask us anything")
    [widget] = node.ctl("widget", "list")
    assert widget["sites"] == [site.shop]
    site.page = page.locator("#line").text_content()
    visitor = browser.new_context().new_page()
    visitor.goto(site.shop)
    expect(visitor.frame_locator("iframe").locator("header")).to_have_css("background-color", "rgb(255, 221, 0)")
    visitor.goto(f"{node.address}/form/var-butik")
    assert not Axe().run(visitor).response["violations"]

    press("Remove chat and web form")
    assert visitor.reload().status == 404
    press("Restore")
    assert visitor.reload().status == 200
    assert node.ctl("widget", "list")[0]["greeting"] == "Ask us anything"
    go("Audit log")
    expect(page.locator(".audit li", has_text="created a signing key")).to_have_count(1)
