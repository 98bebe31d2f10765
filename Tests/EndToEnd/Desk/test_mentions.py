"""A supervisor mentions an agent, who has the desk open."""

from playwright.sync_api import expect

from cluster import until
from stage import Screen


def test_a_mention_is_completed_arrives_live_and_is_read_by_opening_the_case(floor, browser, pictures):
    node, eva = floor.node, floor.eva
    node.ctl("team", "add", "sales")
    node.ctl("agent", "add", "evert", "--team", "sales", "--display-name", "Evert Ny")
    node.ctl("agent", "set", "eva", "--email", "eva@staff.example")
    case, _ = floor.mail("Dark hall")
    node.ctl("case", "assign-to-me", case, token=floor.tokens["sam"])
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

    eva.see("1", "#count-mentions")
    assert case == until("Eva is notified", lambda: eva.page.evaluate("window.told"))
    eva.show_arrived()
    eva.page.locator(f"#case-{case} a").click()
    eva.see("@Eva Lind")
    expect(eva.page.locator("#count-mentions")).to_have_text("0")
    assert not node.ctl("case", "list", "--mentions", token=floor.tokens["eva"])

    pictures(eva, "mention-read")

    # A redaction also reaches the open page.
    node.ctl("case", "redact", case, "--entry", "1", "--yes", token=floor.tokens["sam"])
    eva.see("This message was removed.")
    expect(eva.page.locator("#log")).not_to_contain_text("Please help.")

    eva.page.get_by_title("Your profile").click()
    eva.see("In this browser", "main")
    eva.settle()
    eva.page.get_by_label("Email while offline").check()
    until("the switch is stored", lambda: any(person.get("email_notifications") for person in node.ctl("agent", "list")))
