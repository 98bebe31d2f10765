"""A supervisor selects the words to redact with the pointer, and the browser keeps no draft of them."""
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from stage import Screen


def test_selected_words_are_found_and_redacted(floor, browser, pictures):
    node = floor.node
    floor.eva = Screen(browser, node.link("eva"), locale="en")
    case, _ = floor.open("zebrafinch")
    node.ctl("case", "note", case, "okapi", token=floor.tokens["eva"])
    node.ctl("agent", "add", "rita", "--role", "supervisor")
    rita = Screen(browser, node.link("rita"), locale="en")
    page = rita.page
    page.goto(f"{node.address}/redact/{case}/words")
    for word, chosen in ("zebrafinch", "zebrafinch"), ("okapi", "zebrafinch\nokapi"):
        page.locator("#selectable p").filter(has_text=word).first.dblclick(position={"x": 25, "y": 20})
        expect(page.get_by_label("Words to remove")).to_have_value(chosen)
    page.get_by_label("Words to remove").press("Enter")
    assert "okapi" not in page.evaluate("JSON.stringify([localStorage, sessionStorage])")
    pictures(rita, "redact-words")
    page.get_by_role("button", name="Find in this case", exact=True).click()
    expect(page.locator("mark").last).to_have_text("okapi")
    pictures(rita, "redact-places")
    assert not [fault["id"] for fault in Axe().run(page).response["violations"]]
    page.get_by_label("Remove the words permanently").check()
    page.get_by_role("button", name="Redact", exact=True).click()
    rita.see("XXXXX", "#log")
    expect(page.locator("body")).not_to_contain_text("zebrafinch")
