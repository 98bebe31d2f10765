"""An agent merges cases, reads them as one conversation, and undoes it."""
import re

import pytest
from playwright.sync_api import expect

from cluster import until
from mailsystem import text
from stage import Screen


@pytest.mark.long
def test_merge_shows_one_conversation_and_can_be_undone(node, browser, floor, outbox, pictures):
    eva, page, sam = floor.eva, floor.eva.page, floor.tokens["sam"]
    first, _ = floor.mail("Sofa late", text="It was to come on Friday.")
    second, _ = floor.mail("Sofa again", text="Nobody has told me a new day.")
    node.ctl("case", "note", first, "The carrier says Thursday.", token=sam)
    page.goto(f"{node.address}/desk/mine/{second}")
    eva.see("This customer has another live case: Sofa late", "#twin")
    pictures(eva, "merge-hint")
    page.get_by_role("link", name="Compare and merge").click()
    expect(page.locator(".outcome:visible")).to_contain_text("arrive in “Sofa late”")
    pictures(eva, "merge")
    page.get_by_role("button", name="Merge cases").click()
    eva.see("Cases merged", "#strip")
    expect(page.locator("#log > .entry:not(.event) .text")).to_have_text([re.compile(word) for word in ("Friday", "new day", "Thursday")])
    expect(page.locator("#log .tag")).to_have_text("From “Sofa again”")
    expect(page.locator("#twin")).to_be_hidden()
    page.locator("#log").get_by_role("button", name="Undo merge").click()
    eva.see("Merge undone by Eva Lind")

    # Another customer's case is found by a search. That customer can still write, and is offered as Cc.
    [kofis] = [case["id"] for case in node.ctl("case", "list", "--all", token=sam) if case["title"].startswith("Invoice")]
    node.ctl("case", "comment", kofis, "We are looking into it.", token=sam)
    mail = until("the reply is sent", lambda: next((mail for name, mail in list(outbox) if name == "kofi"), None))
    page.goto(f"{node.address}/merge/{first}")
    page.get_by_label("Case number, subject or customer").fill("invoice")
    page.get_by_role("button", name="Find case").click()
    page.get_by_role("link", name="Invoice charged twice").click()
    page.locator(f"[name=keep][value='{first}']").check()
    expect(page.locator(".outcome:visible")).to_contain_text("(kofi@example.com) gets none of these replies")
    page.get_by_role("button", name="Merge cases").click()
    eva.see("Your replies here don't reach Kofi Mensah.")
    eva.see("They also get the earlier messages.")

    kofi = Screen(browser, re.search(r"\S+/case#ccl_\S+", text(mail))[0])
    kofi.see("We handle this together with another case.", "#answer")
    expect(kofi.page.get_by_text("How did we do?")).to_have_count(0)
    kofi.page.get_by_label("Write to us").fill("Any news?")
    kofi.page.get_by_role("button", name="Send", exact=True).click()
    kofi.see("We have received your message.", "#answer")
    page.reload()
    eva.see("Any news?")
    pictures(eva, "merged")

    # After an undo, the Cc recipient can be removed, and their message split off.
    page.get_by_role("button", name="Add kofi@example.com as Cc").first.click()
    eva.see("Added as Cc")
    node.ctl("case", "undo-merge", kofis, token=sam)
    page.reload()
    expect(page.get_by_role("button", name="Split into a new case")).to_be_visible()
    pictures(eva, "merge-undone")
    page.get_by_role("button", name="Remove from Cc").click()
    until("Kofi gets no copies", lambda: not node.ctl("case", "show", first, token=sam)[0]["copies"])

    # A case of the same profile leaves nobody out, and lends its address.
    call = node.ctl("case", "create", "--message", "Called", "--requester-phone", "+46705551234", token=sam)[0]["id"]
    node.ctl("customer", "merge", call, "--with", kofis, token=sam)
    node.ctl("case", "merge", kofis, "--into", call, token=sam)
    page.goto(f"{node.address}/desk/mine/{call}")
    page.get_by_role("button", name="Send replies to kofi@example.com").click()
    until("the call has an address", lambda: node.ctl("case", "show", call, token=sam)[0]["requester"]["address"] == "kofi@example.com")

    # A live chat is suggested as the case that goes on, although it is the newer one.
    node.ctl("widget", "add", "shop")
    [chat] = node.ctl("chat", "begin", "shop", "Where is my sofa?", token="none")
    page.goto(f"{node.address}/merge/{first}?with={chat['id']}")
    expect(page.locator(f"[name=keep][value='{chat['id']}']")).to_be_checked()
    page.locator(f"[name=keep][value='{first}']").check()
    expect(page.locator(".outcome:visible")).to_contain_text("sees none of these replies in the chat")
