"""A supervisor mentions an agent, who has the desk open."""

import pytest
from playwright.sync_api import expect

from cluster import until
from stage import Screen

pytestmark = pytest.mark.long


def test_a_mention_reaches_only_those_who_may_read_until_they_open_the_case(floor, browser, pictures):
    node, eva = floor.node, floor.eva
    node.ctl("team", "add", "sales")
    node.ctl("agent", "add", "evert", "--team", "sales", "--display-name", "Evert Ny")
    node.ctl("agent", "set", "eva", "--email", "eva@staff.example")
    case, _ = floor.mail("Dark hall")
    node.ctl("case", "take", case, token=floor.tokens["sam"])
    eva.page.goto(f"{node.address}/desk/mentions")
    eva.see("No unread mentions", "main")
    # The tab that raises a notification tells the others of it.
    eva.page.evaluate("() => { (window.tabs = new BroadcastChannel(`alerts ${document.documentElement.dataset.reader}`))"
                      ".onmessage = ({ data }) => { window.told = data; }; }")

    sam = Screen(browser, node.link("sam"))
    sam.page.goto(f"{node.address}/desk/all/{case}")
    sam.see("Please help.")
    sam.write("Not kim@eva.example or @evert, but ", "note")
    sam.page.keyboard.type("@ev")
    expect(sam.page.locator("#known li")).to_have_text(["Eva Lind @eva"])
    pictures(sam, "mention-typing")
    sam.page.keyboard.press("Enter")
    expect(sam.page.locator("#composer textarea")).to_have_value("Not kim@eva.example or @evert, but @eva ")
    sam.page.keyboard.type("Lind.")
    sam.press("Add note")
    sam.see("but @Eva Lind.")
    sam.see("Not notified, because they can't see this case: Evert Ny")
    expect(sam.page.locator("#log .mention")).to_have_text(["@Eva Lind"])

    def listed():
        return [(row["id"], row["version"]) for row in node.ctl("case", "list", "--mentions", token=floor.tokens["eva"])]

    expect(eva.page.locator("#count-mentions")).to_have_text("1")
    [(found, version)] = listed()
    assert found == case == until("Eva is notified", lambda: eva.page.evaluate("window.told"))
    eva.show_arrived()
    eva.page.locator(f"#case-{case} a").click()
    eva.see("@Eva Lind")
    expect(eva.page.locator("#count-mentions")).to_have_text("0")
    assert not listed() and node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["version"] == version

    eva.page.locator("#alerts summary").click()
    eva.page.get_by_label("Email while offline").check()
    until("the switch is stored", lambda: any(person.get("email_notifications") for person in node.ctl("agent", "list")))
    pictures(eva, "mention-read")

    receipt = node.ctl("case", "note", case, "@Eva and @evert, again", token=floor.tokens["sam"])[0]
    assert receipt["not_mentioned"] == ["evert"]
