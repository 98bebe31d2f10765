"""A supervisor removes an attachment and then a message, while an agent has the case open."""

import pytest
from playwright.sync_api import expect

from stage import Screen

pytestmark = pytest.mark.long


def test_a_supervisor_redacts_after_confirming(floor, browser, pictures):
    node, eva = floor.node, floor.eva
    case, _ = floor.open("Dark hall")
    (node.work / "passport.txt").write_text("private")
    node.ctl("case", "note", case, "The password is zebrafinch", "--attach", "passport.txt", token=floor.tokens["eva"])
    eva.see("passport.txt")
    expect(eva.page.locator("[data-command='Redact a message']")).to_have_count(0)
    assert eva.context.request.get(f"{node.address}/redact/{case}").status == 403

    sam = Screen(browser, node.link("sam"))
    page = sam.page
    page.goto(f"{node.address}/desk/mine/{case}")
    page.get_by_label("More actions").click()
    page.get_by_role("link", name="Redact a message").click()
    sam.see("zebrafinch", "main form")
    sam.submit()
    sam.see("Choose a message or an attachment.", "main form")
    page.get_by_label("passport.txt").check()
    sam.submit()
    sam.see("This field is required.", "main form")
    expect(page.get_by_label("passport.txt")).to_be_checked()
    pictures(sam, "redact")
    sam.submit(sure=True)
    sam.see("Attachment removed")
    sam.see("An attachment was redacted by")
    pictures(sam, "redacted-attachment")

    page.goto(f"{node.address}/redact/{case}")
    page.get_by_label("zebrafinch").check()
    sam.submit(sure=True)
    for screen in sam, eva:
        screen.see("This message was removed.")
        expect(screen.page.locator("#log")).not_to_contain_text("zebrafinch")
    sam.see("Please help.")
