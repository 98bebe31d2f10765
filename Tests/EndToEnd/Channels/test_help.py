"""The help center and the web form's suggestions in a browser."""

import types

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from shop import Sam

RETURNS = "Send it back within **30 days**.\n\n# Before you begin\n\n1. The receipt\n2. [A label](https://post.example/label)"
RETURNS += f"\n\n# Fees\n\n> Ask [us](/help).\n\n{'|Lampshade' * 9}|\n{'|-' * 9}|\n{'|10' * 9}|\n\n# Codes\n\n```\n{'return ' * 40}\n```"


def test_the_help_center_is_accessible_and_the_form_suggests_while_one_types(node, browser, pictures):
    sam = Sam(node)
    node.ctl("widget", "add", "shop")
    node.ctl("article", "add", "faktura", "--title", "Betala fakturan", "--text", "Betala inom tio dagar.", "--written-in", "sv", "--public")
    node.ctl("article", "add", "returns", "--title", "Return a lamp", "--text", RETURNS, "--written-in", "en", "--public", "--category", "Orders / Returns")
    page = browser.new_context(locale="sv", viewport={"width": 360, "height": 680}).new_page()
    until("the search knows the articles", lambda: "/help/returns" in page.goto(f"{node.address}/help?q=return+a+lamp").text())
    for name, path in ("list", "/help"), ("search", "/help?q=lamp"), ("category", "/help/categories/orders"), ("article", "/help/returns"):
        page.goto(node.address + path)
        assert not Axe().run(page).response["violations"], path
        assert page.evaluate("document.documentElement.scrollWidth") <= 360, path
        pictures(types.SimpleNamespace(page=page), f"help-{name}")

    page.goto(f"{node.address}/form/shop")
    page.locator("#email").fill("ann@kund.example")
    page.locator("#message").fill("I would like to return my lamp.")
    page.get_by_label("Bilagor").set_input_files({"name": "lampa å.txt", "mimeType": "text/plain", "buffer": b"dark"})
    expect(page.locator("#suggestions a").first).to_have_text("Return a lamp")
    expect(page.locator("#suggestions a").first).to_have_attribute("target", "_blank")
    pictures(types.SimpleNamespace(page=page), "help-form")
    page.locator("footer button").click()
    expect(page.get_by_role("heading")).to_have_text("Tack")
    [case] = sam.do("list")
    assert [attachment["file_name"] for entry in sam.do("history", case["id"]) for attachment in entry["attachments"]] == ["lampa å.txt"]
