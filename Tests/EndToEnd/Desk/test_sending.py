"""A reply can be undone, leaves exactly once, and is never lost: not by leaving the page, a crash or a late refusal."""

import re

import pytest
from playwright.sync_api import expect

from cluster import until
from stage import Screen

pytestmark = pytest.mark.long


def test_a_reply_waits_for_undo_and_leaves_once(floor):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    field, undo = page.locator("#composer textarea"), page.locator("#undo")
    other, _ = floor.open("The other one")
    case, _ = floor.open("The first one")

    # The next case opens at once, and Z leads back to the text.
    eva.write("Too hasty.")
    page.keyboard.press("Control+Shift+Enter")
    expect(undo).to_contain_text(re.compile(r"Sent to Kim Ek\s*Undo\s*\d"))
    eva.see("The other one", "#title")
    page.keyboard.press("z")
    expect(field).to_have_value("Too hasty.")
    expect(field).to_be_focused()
    assert page.url.endswith(case) and floor.said(case) == []

    # A colleague replies during the countdown. The agent comes back to the text, with the reason.
    eva.press("Send")
    eva.see("The other one", "#title")
    node.ctl("case", "comment", case, "--text", "I was faster.", "--keep-open", token=floor.tokens["sam"])
    eva.send_now()
    eva.see("Sam Holm replied", "#notice")
    expect(field).to_have_value("Too hasty.")

    # Leaving the page sends at once. The next page asks again under the same key, and finds no draft.
    field.fill("Well considered.")
    page.get_by_role("button", name="Send anyway").click()
    expect(undo).to_be_visible()
    page.goto("about:blank")
    until("the reply is sent", lambda: "Well considered." in floor.said(case))
    with page.expect_response("**/reply"):
        page.goto(f"{node.address}/desk/mine/{case}")
    page.wait_for_function("() => !Object.keys(localStorage).some(name => name.startsWith('released'))")
    expect(field).to_have_value("")
    assert floor.said(case) == ["I was faster.", "Well considered."]

    # The time runs out by itself.
    page.locator("[data-delay]").evaluate("delay => delay.dataset.delay = 1")
    eva.write("One more thing.")
    eva.press("Send")
    until("the reply is sent", lambda: "One more thing." in floor.said(case))

    # A step on the same case does not overtake the reply.
    page.goto(f"{node.address}/desk/mine/{other}")
    eva.write("First this.")
    eva.press("Send and keep open")
    eva.see("First this.", "#pending")
    eva.write("Then that.", "note")
    eva.press("Add note")
    eva.see("Then that.")
    history = node.ctl("case", "history", other, token=floor.tokens["eva"])
    assert [entry["text"] for entry in history if entry["kind"] in ("comment", "note")] == ["First this.", "Then that."]

    # A crash sends nothing, and the text is a draft again.
    eva.write("Never sent.")
    eva.press("Send and keep open")
    expect(undo).to_be_visible()
    page.wait_for_function("() => !Object.keys(sessionStorage).some(name => name.startsWith('draft'))")
    with page.expect_event("crash"), pytest.raises(Exception, match="crash|ABORTED"):
        page.goto("chrome://crash")
    after = eva.context.new_page()
    after.goto(f"{node.address}/desk/mine/{other}")
    expect(after.locator("#composer textarea")).to_have_value("Never sent.")
    assert floor.said(other) == ["First this."]


def test_typed_recipients_get_the_email_and_bcc_stays_hidden(node, browser, outbox, pictures):
    node.ctl("reply", "set", "Thanks", "--text", "Thank you for waiting.")
    node.ctl("reply", "set", "Router", "--text", "Hello {first_name}! Restart it.")
    sam = Screen(browser, node.link("sam"), locale="en")
    page = sam.page

    def received(count):
        until("the emails leave", lambda: len(outbox) == count)
        mails = dict(outbox)
        outbox.clear()
        return mails

    page.goto(f"{node.address}/new/email")
    page.get_by_label("To", exact=True).fill("ann@kund.example")
    page.get_by_label("Name").fill("Ann Berg")
    page.get_by_label("Cc", exact=True).fill("ben@kund")
    page.get_by_label("Bcc").fill("support@example.com")
    page.get_by_label("Message").fill("We dig on Monday.")
    page.get_by_role("button", name="Send", exact=True).click()
    sam.see("“ben@kund” is not an email address.", "#field-cc-error")
    sam.see("our own support addresses", "#field-bcc-error")
    sam.see("This field is required.", "#field-title-error")
    pictures(sam, "new-email")
    page.get_by_label("Cc", exact=True).fill('"Ek, Ben" <ben@kund.example>')
    page.get_by_label("Bcc").fill("boss@firm.example")
    page.get_by_label("Subject").fill("Digging")
    page.keyboard.press("Control+Enter")
    sam.send_now()
    sam.see("To: ann@kund.example · Cc: ben@kund.example · Bcc: boss@firm.example")
    sam.see("Pending", "#moves")
    mails = received(3)
    assert sorted(mails) == ["ann", "ben", "boss"] and not any("boss@" in str(mail) for mail in mails.values())

    # The reply keeps the Cc, but not the Bcc. Saved replies come at the cursor.
    field = page.locator("#composer textarea")
    field.press_sequentially("1/2 /rou")
    expect(page.locator("#saved").get_by_role("option")).to_have_count(1)
    pictures(sam, "saved-replies")
    page.keyboard.press("Enter")
    page.keyboard.press("Control+b")
    page.keyboard.type("Today")
    expect(field).to_have_value("1/2 Hello Ann! Restart it.**Today**")
    expect(page.locator("#preview b")).to_have_text("Today")
    page.get_by_text("Cc/Bcc").click()
    page.locator("#field-bcc").fill("lawyer@firm")
    sam.press("Send")
    sam.see("is not an email address", "#field-bcc-error")
    page.locator("#field-bcc").fill("lawyer@firm.example")
    field.focus()
    pictures(sam, "composer")
    address = page.url
    sam.send("Send and resolve")
    assert sorted(received(3)) == ["ann", "ben", "lawyer"]
    page.goto(address)
    sam.see("Resolved", "#moves")
    expect(page.locator("#log .us b", has_text="Today")).to_be_visible()

    node.ctl("requester", "add", "ann", "--address", "ann@kund.example")
    token, case = node.ctl("token", "issue", "ann")[0]["secret"], address.rsplit("/", 1)[1]
    read = str([node.ctl("case", verb, case, token=token) for verb in ("show", "history")])
    assert "We dig on Monday." in read and "firm.example" not in read, read
