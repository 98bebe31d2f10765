"""An agent marks spam and undoes it. A supervisor keeps the blocked senders and the triggers."""
import re

import pytest
from playwright.sync_api import expect

from stage import Screen


@pytest.mark.long
def test_spam_and_triggers_are_managed_at_the_desk(node, browser, floor, pictures):
    eva, sam = floor.eva, Screen(browser, node.link("sam"))
    page, token = sam.page, floor.tokens["sam"]

    def mark(case):
        eva.page.goto(f"{node.address}/desk/mine/{case}")
        eva.see("Please help.")
        eva.page.keyboard.press("!")
        eva.see("Marked as spam. The sender is blocked.", "#strip")

    case, _ = floor.mail("Cheap pills")
    mark(case)
    eva.page.locator("#strip").get_by_role("button", name="Undo").click()
    eva.see("The sender is no longer blocked.", "#strip")
    mark(case)
    floor.mail("More pills")
    page.goto(f"{node.address}/desk/bin/{case}")
    sam.see("Marked as spam by Eva Lind")
    expect(page.get_by_role("link", name="More pills")).to_contain_text("Spam: kim@kund.example is blocked")
    pictures(sam, "trash")

    page.goto(f"{node.address}/settings/blocked-senders")
    sam.submit(sender="not a sender")
    expect(page.locator("#field-sender-error")).to_contain_text("Enter an email address")
    sam.submit(sender="@Junk.example")
    sam.see("everybody at junk.example now go to the Trash", "main")
    expect(page.locator("main tbody tr")).to_have_text([re.compile("^junk.example"), re.compile("^kim@kund.example")])
    pictures(sam, "blocked-senders")
    page.get_by_role("button", name="Unblock kim@kund.example").click()
    sam.see("no longer blocked", "main")

    # "Test" needs no name, and keeps what is typed. The cluster's refusal stands at its field.
    page.goto(f"{node.address}/settings/triggers/new")
    page.get_by_label("The subject or message contains").fill("charged twice, stolen\nlost")
    page.get_by_role("button", name="Test", exact=True).click()
    expect(page.locator("#matches a")).to_have_text(["Invoice charged twice"])
    pictures(sam, "trigger-test")
    sam.submit(name="Fraud", priority=["urgent"], tags="fraud, money", header="X:")
    expect(page.locator("#field-header-error")).to_be_visible()
    sam.submit(header="")
    rows = page.locator(".triggers > li")
    expect(rows.last).to_contain_text("the subject or message contains charged twice or stolen or lost")
    rows.last.get_by_role("button", name="Move up").click()
    expect(rows.first).to_contain_text("set the priority to Urgent, tag it fraud, money")
    page.get_by_role("switch", name="Spam filter").click()
    expect(page.get_by_role("switch", name="Spam filter")).not_to_be_checked()
    pictures(sam, "triggers")
    page.get_by_role("link", name="Fraud").click()
    sam.submit(name="Theft")
    assert [(t["name"], t["disabled"]) for t in node.ctl("trigger", "list", token=token)] == [("Theft", False), ("Spam filter", True)]
    urgent, _ = floor.mail("Card stolen")
    assert node.ctl("case", "show", urgent, token=token)[0]["priority"] == "urgent"
    page.goto(f"{node.address}/desk/mine/{urgent}")
    sam.see("Trigger “Theft” applied")
    pictures(sam, "trigger-applied")
