"""The help center, and the articles that the web form suggests."""

import concurrent.futures
import http.client
import types
import urllib.parse

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until

RETURNS = """Send it back within **30 days**.

# Before you begin

1. The receipt, with its <order number>
2. [A label](https://post.example/label), not [this](javascript:alert(1))

<script>document.title = "hacked"</script>"""


def request(node, path, sender="192.0.2.1", **fields):
    """Returns the status and the page. With `fields` it posts them."""
    connection = http.client.HTTPConnection(node.address.removeprefix("http://"), timeout=30)
    connection.request("POST" if fields else "GET", path, urllib.parse.urlencode(fields) or None, {"X-Forwarded-For": sender})
    response = connection.getresponse()
    return response.status, response.read().decode()


def add_articles(node):
    node.ctl("article", "add", "returns", "--title", "Return a lamp", "--text", RETURNS, "--written-in", "en", "--public",
             "--question", "Mrs Quist wants her money back")
    node.ctl("article", "add", "delivery", "--title", "Delivery times", "--text", "A parcel takes three days.", "--written-in", "en", "--public")
    node.ctl("article", "add", "faktura", "--title", "Betala fakturan", "--text", "Betala inom tio dagar.", "--written-in", "sv", "--public")
    node.ctl("article", "add", "margins", "--title", "Secret: return a lamp", "--text", "Secret discounts for a returned lamp.")
    until("the search knows the articles", lambda: "/help/faktura" in request(node, "/help?q=betala+fakturan")[1])


@pytest.mark.short
def test_a_customer_finds_public_articles_in_the_help_center_and_in_the_form(node, browser, pictures):
    status, empty = request(node, "/help")
    assert status == 200 and "no articles yet" in empty and "Contact us" not in empty
    node.ctl("agent", "add", "sam", "--team", "default", "--role", "supervisor")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    node.ctl("settings", "set", "centre-name", "Lamp & Co")
    node.ctl("widget", "add", "shop")
    assert "<script" not in request(node, "/form/shop")[1], "a form without articles asks for none"
    add_articles(node)

    # An internal article and an example question show nowhere.
    assert request(node, "/help/margins") == request(node, "/help/unknown") and request(node, "/help/margins")[0] == 404
    for status, text in [request(node, "/help"), request(node, "/help/returns"), request(node, "/help?q=secret+return+a+lamp"),
                         request(node, "/form/shop/suggestions", text="Secret: return a lamp")]:
        assert status == 200 and "Return a lamp" in text and not any(word in text for word in ("Secret", "margins", "Quist"))

    plain = browser.new_context(java_script_enabled=False, viewport={"width": 320, "height": 700}, color_scheme="dark").new_page()
    plain.goto(f"{node.address}/help")
    expect(plain.get_by_role("heading", level=2)).to_have_text(["English", "Svenska", "Still need help?"])
    plain.get_by_role("searchbox").fill("can I have my money back?")
    plain.get_by_role("button", name="Search").click()
    expect(plain.get_by_role("listitem").first).to_contain_text("Send it back within 30 days.")
    plain.get_by_role("link", name="Return a lamp").click()
    expect(plain).to_have_title("Return a lamp – Lamp & Co")
    expect(plain.locator("article h2")).to_have_text("Before you begin")
    expect(plain.locator("article li").first).to_have_text("The receipt, with its <order number>")
    expect(plain.locator("article a")).to_have_text(["A label"])
    expect(plain.locator("script")).to_have_count(0)
    pictures(types.SimpleNamespace(page=plain), "help-phone")
    plain.get_by_role("link", name="Contact us").click()
    plain.get_by_label("Message").fill("When does my parcel arrive?")
    plain.get_by_role("button", name="Look for an answer first").click()
    expect(plain.locator("#suggestions a").first).to_have_text("Delivery times")
    expect(plain.get_by_label("Message")).to_have_value("When does my parcel arrive?")
    assert not node.ctl("case", "list", token=sam)

    page = browser.new_context(locale="sv").new_page()
    for name, path in ("list", "/help"), ("search", "/help?q=lamp"), ("article", "/help/returns"):
        page.goto(node.address + path)
        assert not Axe().run(page).response["violations"], path
        pictures(types.SimpleNamespace(page=page), f"help-{name}")
    page.get_by_role("link", name="Alla artiklar").click()
    expect(page.get_by_role("listitem").first).to_have_text("Betala fakturan")

    page.goto(f"{node.address}/form/shop")
    page.locator("#email").fill("ann@kund.example")
    page.locator("#message").fill("I would like to return my lamp.")
    expect(page.locator("#suggestions a").first).to_have_text("Return a lamp")
    expect(page.locator("#suggestions a").first).to_have_attribute("target", "_blank")
    pictures(types.SimpleNamespace(page=page), "help-form")
    page.locator("footer button").click()
    expect(page.get_by_role("heading")).to_have_text("Tack")
    assert request(node, "/form/shop", email="bo@kund.example", message="Return a lamp")[0] == 303
    assert len(node.ctl("case", "list", token=sam)) == 2

    node.ctl("article", "change", "returns", "--no-public")
    assert request(node, "/help/returns")[0] == 404 and "/help/returns" not in request(node, "/help?q=return+a+lamp")[1]


@pytest.mark.long
def test_a_flood_of_searches_keeps_nobody_from_reading_or_writing(node):
    node.ctl("widget", "add", "shop")
    node.ctl("settings", "set", "trusted-proxies", "127.0.0.0/8")
    add_articles(node)
    assert request(node, "/form/shop/suggestions", text="a" * 30_000)[0] == 413
    node.ctl("settings", "set", "requester-rate", "2")
    with concurrent.futures.ThreadPoolExecutor(40) as pool:
        flood = [pool.submit(request, node, "/help?q=lamp", "192.0.2.9") for _ in range(40)]
        assert request(node, "/help/returns", "192.0.2.10")[0] == 200
        assert request(node, "/form/shop", "192.0.2.9", email="bo@kund.example", message="Hello")[0] == 303
        assert {200, 429} <= {search.result()[0] for search in flood}
