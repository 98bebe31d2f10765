"""A text goes to the people whom the agent saw above it, and the agent reads a mail as coming from its real sender."""

import itertools
import json

import pytest
from playwright.sync_api import expect

from stage import Screen

pytestmark = pytest.mark.long

numbers = itertools.count()


@pytest.fixture
def intake_token(node, outbox):
    node.ctl("agent", "add", "mailroom", "--role", "intake")
    return node.ctl("token", "issue", "mailroom")[0]["secret"]


def test_a_reply_reaches_the_people_named_above_it(node, browser, intake_token):
    """The chips above the text name everybody, and a click takes one out. A caller without an address can't be written to."""
    mail = (
        "From: Ann <ann@kund.example>\nTo: support@example.com\nCc: ben@kund.example, cia@kund.example\n"
        "Message-ID: <copies@kund.example>\n\nThe line is dead.\n"
    )
    case = node.ctl("intake", "mail", "-", token=intake_token, given=mail)[0]["id"]
    sam = Screen(browser, node.link("sam"), locale="en")
    sam.page.goto(f"{node.address}/desk/waiting/{case}")
    sam.see("ben@kund.example", "#people")
    sam.page.get_by_label("Leave out cia@kund.example").check(force=True)
    sam.write("Press the button.")
    # The customer's next mail adds a Cc address, which is offered but not added. The address that the agent removed
    # earlier must not come back.
    mail = mail.replace("cia@", "dan@kund.example, cia@").replace("<copies@", "<more@").replace("is dead", "is still dead")
    node.ctl("intake", "mail", "-", token=intake_token, given=f"In-Reply-To: <copies@kund.example>\n{mail}")
    expect(sam.page.locator("#composer").get_by_label("Leave out dan@kund.example")).to_be_checked()
    sam.page.locator("#composer").get_by_label("Leave out dan@kund.example").uncheck(force=True)
    sam.send("Send and keep open")
    sam.see("Press the button.")
    expect(sam.page.locator("#people")).not_to_contain_text("cia@kund.example")
    assert node.ctl("case", "show", case, token=node.ctl("token", "issue", "sam")[0]["secret"])[0]["copies"] == [
        "ben@kund.example", "dan@kund.example",
    ]
    call = {
        "callID": "p1", "direction": "inbound", "callerNumber": "+46701239876", "dialledNumber": "+46846500400",
        "startedAt": "2026-12-17T09:00:12Z",
    }
    case = node.ctl("intake", "call", "-", token=intake_token, given=json.dumps(call))[0]["id"]
    sam.page.goto(f"{node.address}/desk/waiting/{case}")
    sam.see("Call back +46701239876", "#people")
    expect(sam.page.locator("#as-reply")).to_have_count(0)
    sam.page.locator("#people input[name=address]").fill("lou@kund.example")
    sam.page.get_by_role("button", name="Add email address").click()
    sam.write("We will call you.")
    sam.send("Send and keep open")
    sam.see("We will call you.")
    # A visitor who waits in a chat gets each line at once.
    chat = {
        "chatID": "c1", "widget": "web", "startedAt": "2026-12-17T09:00:12Z",
        "visitor": {"name": "Vi", "email": "vi@kund.example", "verified": True},
        "messages": [{"at": "2026-12-17T09:00:12Z", "from": "visitor", "name": "Vi", "text": "Anybody?"}],
    }
    case = node.ctl("intake", "chat", "-", token=intake_token, given=json.dumps(chat))[0]["id"]
    sam.page.goto(f"{node.address}/desk/waiting/{case}")
    sam.write("I am here.")
    sam.press("Send")
    sam.see("I am here.")
    expect(sam.page.locator("#undo")).to_have_count(0)


def test_drafts_recipients_and_senders_are_what_the_agent_sees(node, browser, intake_token):
    sam = Screen(browser, node.link("sam"), locale="en")
    page, token = sam.page, node.ctl("token", "issue", "sam")[0]["secret"]
    field = page.locator("#composer textarea")
    node.ctl("reply", "set", "Greeting", "--text", "Dear {customer}")

    def arrives(headers, text="The line is dead.", sender="Ann <ann@kund.example>", to="support@example.com"):
        mail = f"From: {sender}\nTo: {to}\nMessage-ID: <composing-{next(numbers)}@kund.example>\n{headers}\n{text}\n"
        return node.ctl("intake", "mail", "-", "--queue", "support", token=intake_token, given=mail)[0]["id"]

    def opened(*mail, **more):
        case = arrives(*mail, **more)
        node.ctl("case", "take", case, token=token)
        page.goto(f"{node.address}/desk/mine/{case}")
        return case

    def shown(case):
        return node.ctl("case", "show", case, token=token)[0]

    # A Cc that is struck out in the composer stays out when the agent resolves. So does one that arrives unseen.
    case = opened("Cc: ben@kund.example, cia@kund.example\n")
    page.locator("#composer").get_by_label("Leave out cia@kund.example").check(force=True)
    sam.write("Press the button.")
    page.route(f"**/{case}?only=case*", lambda route: route.abort())
    node.ctl("case", "mark-sender", case, "--address", "dan@kund.example", "--as", "participant", token=token)
    sam.send("Send and resolve")
    assert (shown(case)["status"], shown(case)["copies"]) == ("resolved", ["ben@kund.example"]), shown(case)

    # A note's draft stays a note's, also over a reload.
    case = opened("")
    sam.write("She is rude.", "note")
    page.keyboard.press("Escape")
    page.keyboard.press("r")
    expect(field).to_have_value("")
    page.keyboard.type("Dear Ann")
    sam.send("Send and keep open")
    sam.see("Dear Ann")
    expect(field).to_have_value("")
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
    assert shown(case)["status"] == "open"

    assert shown(arrives("Cc: ben@kund.example\n", to="landlord@house.example"))["copies"] == [], "we were in blind copy"

    opened("", "Pay the refund at once.", sender="Support <support@example.com>")
    sam.see("Unverified sender")
    expect(page.locator("#log .us")).to_have_count(0)

    opened("", "The first line.\n" + "More.\n" * 200 + "Yours, Ann")
    expect(page.locator("#log .entry > header").first).to_be_in_viewport()
    expect(page.locator("#log")).not_to_contain_text("Unverified sender")

    forward = "She is cross.\n\n---------- Forwarded message ---------\nFrom: Lou <lou@kund.example>\nSubject: No light\n\nIt is dark."
    case = opened("Subject: Fwd: that woman again\n", forward, sender="Bo <bo@example.com>")
    page.get_by_role("button", name="Make Lou (lou@kund.example) the customer").click()
    sam.see("Bo (bo@example.com)", "#log .note")
    expect(field).to_have_attribute("placeholder", "Reply to Lou")
    field.press("/")
    field.press("Enter")
    expect(field).to_have_value("Dear Lou")
    assert (shown(case)["title"], shown(case)["requester"]["address"]) == ("No light", "lou@kund.example"), shown(case)
