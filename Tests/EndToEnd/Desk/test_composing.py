"""A text goes to the people whom the agent saw above it."""

import itertools
import json

import pytest
from playwright.sync_api import expect

from stage import Screen

numbers = itertools.count()


@pytest.fixture
def intake_token(node, outbox):
    node.ctl("agent", "add", "mailroom", "--role", "intake")
    return node.ctl("token", "issue", "mailroom")[0]["secret"]


def test_a_reply_reaches_the_people_named_above_it(node, browser, intake_token):
    """The chips above the text name everybody, and a click takes one out."""
    mail = (
        "From: Ann <ann@kund.example>\nTo: support@example.com\nCc: ben@kund.example, cia@kund.example\n"
        "Message-ID: <copies@kund.example>\n\nThe line is dead.\n"
    )
    case = node.ctl("intake", "email", "-", token=intake_token, given=mail)[0]["id"]
    sam = Screen(browser, node.link("sam"), locale="en")
    sam.page.goto(f"{node.address}/desk/unassigned/{case}")
    sam.see("ben@kund.example", "#people")
    sam.page.get_by_label("Leave out cia@kund.example").check(force=True)
    sam.write("Press the button.")
    # The customer's next email adds a Cc address, which is offered but not added. The address that the agent removed
    # earlier must not come back.
    mail = mail.replace("cia@", "dan@kund.example, cia@").replace("<copies@", "<more@").replace("is dead", "is still dead")
    node.ctl("intake", "email", "-", token=intake_token, given=f"In-Reply-To: <copies@kund.example>\n{mail}")
    expect(sam.page.locator("#composer").get_by_label("Leave out dan@kund.example")).to_be_checked()
    sam.page.locator("#composer").get_by_label("Leave out dan@kund.example").uncheck(force=True)
    sam.send("Send and keep open")
    sam.see("Press the button.")
    expect(sam.page.locator("#people")).not_to_contain_text("cia@kund.example")
    assert node.ctl("case", "show", case, token=node.ctl("token", "issue", "sam")[0]["secret"])[0]["cc"] == [
        "ben@kund.example", "dan@kund.example",
    ]
    # A visitor who waits in a chat gets each line at once.
    chat = {
        "chatID": "c1", "widget": "web", "startedAt": "2026-12-17T09:00:12Z",
        "visitor": {"name": "Vi", "email": "vi@kund.example", "verified": True},
        "messages": [{"at": "2026-12-17T09:00:12Z", "from": "visitor", "name": "Vi", "text": "Anybody?"}],
    }
    case = node.ctl("intake", "chat", "-", token=intake_token, given=json.dumps(chat))[0]["id"]
    sam.page.goto(f"{node.address}/desk/unassigned/{case}")
    sam.write("I am here.")
    sam.press("Send")
    sam.see("I am here.")
    expect(sam.page.locator("#undo")).to_have_count(0)


def test_a_note_and_a_reply_keep_their_own_drafts(node, browser, intake_token):
    sam = Screen(browser, node.link("sam"), locale="en")
    page, token = sam.page, node.ctl("token", "issue", "sam")[0]["secret"]
    field = page.locator("#composer textarea")
    node.ctl("saved-reply", "set", "Greeting", "--text", "Dear {customer}")

    def opened(headers, text="The line is dead.", sender="Ann <ann@kund.example>"):
        mail = f"From: {sender}\nTo: support@example.com\nMessage-ID: <composing-{next(numbers)}@kund.example>\n{headers}\n{text}\n"
        case = node.ctl("intake", "email", "-", "--queue", "support", token=intake_token, given=mail)[0]["id"]
        node.ctl("case", "assign-to-me", case, token=token)
        page.goto(f"{node.address}/desk/mine/{case}")
        return case

    # A note's draft stays a note's, also over a reload.
    case = opened("")
    sam.write("She is rude.", "note")
    sam.key("Escape", "r")
    expect(field).to_have_value("")
    page.keyboard.type("Dear Ann")
    sam.send("Send and keep open")
    sam.see("Dear Ann")
    expect(field).to_have_value("")
    sam.settle()
    page.reload()
    expect(page.locator(".has-draft")).to_have_text("Internal note")
    page.keyboard.press("n")
    expect(field).to_have_value("She is rude.")
    sam.press("Add note")
    sam.see("She is rude.", "#log .note")
    # "Resolve" finds a reply that waits behind the note's tab.
    sam.write("One more thing.")
    page.locator("#as-note").check()
    page.locator("[data-resolve]").click()
    expect(field).to_have_value("One more thing.")
    expect(page.get_by_role("button", name="Send and resolve")).to_be_focused()
    assert node.ctl("case", "show", case, token=token)[0]["status"] == "open"

    opened("", "The first line.\n" + "More.\n" * 200 + "Yours, Ann")
    expect(page.locator("#log .entry > header").first).to_be_in_viewport()

    forward = "She is cross.\n\n---------- Forwarded message ---------\nFrom: Lou <lou@kund.example>\nSubject: No light\n\nIt is dark."
    opened("Subject: Fwd: that woman again\n", forward, sender="Bo <bo@example.com>")
    page.get_by_role("button", name="Make Lou (lou@kund.example) the customer").click()
    sam.see("Bo (bo@example.com)", "#log .note")
    expect(field).to_have_attribute("placeholder", "Reply to Lou")
    field.press("/")
    field.press("Enter")
    expect(field).to_have_value("Dear Lou")
