"""A reply can be undone, leaves exactly once, and is never lost: not by leaving the page, a crash or a late refusal."""

import re

import pytest
from playwright.sync_api import expect

from cluster import until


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
    expect(page.get_by_role("textbox", name="Message")).to_be_focused()
    assert page.url.endswith(case) and floor.said(case) == []

    # A colleague replies during the countdown. The agent comes back to the text, with the reason.
    eva.press("Send")
    eva.see("The other one", "#title")
    node.ctl("case", "reply", case, "--text", "I was faster.", "--keep-open", token=floor.tokens["sam"])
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
    page.evaluate("undoSeconds = 1")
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
    assert [entry["text"] for entry in history if entry["kind"] in ("reply", "note")] == ["First this.", "Then that."]

    # A crash sends nothing, and the text is a draft again.
    eva.write("Never sent.")
    page.locator("#composer input[type=file]").set_input_files({"name": "bill.txt", "mimeType": "text/plain", "buffer": b"7"})
    eva.press("Send and keep open")
    expect(undo).to_be_visible()
    eva.settle()
    with page.expect_event("crash"), pytest.raises(Exception, match="crash|ABORTED"):
        page.goto("chrome://crash")
    after = eva.context.new_page()
    after.goto(f"{node.address}/desk/mine/{other}")
    expect(after.locator("#composer textarea")).to_have_value("Never sent.")
    expect(after.locator("#composer .attach")).to_contain_text("bill.txt")
    assert floor.said(other) == ["First this."]


def test_an_email_is_written_with_keys_and_saved_replies(node, floor, outbox, pictures):
    node.ctl("saved-reply", "set", "Thanks", "--text", "Thank you for waiting.")
    node.ctl("saved-reply", "set", "Router", "--text", "Hello {first_name}! Restart it.")
    eva, page = floor.eva, floor.eva.page
    page.goto(f"{node.address}/new/email")
    page.get_by_label("To", exact=True).fill("ann@kund.example")
    page.get_by_label("Name").fill("Ann Berg")
    page.get_by_label("Message").fill("We dig on Monday.")
    page.get_by_role("button", name="Send", exact=True).click()
    eva.see("This field is required.", "#field-title-error")
    pictures(eva, "new-email")
    page.get_by_label("Subject").fill("Digging")
    page.keyboard.press("Control+Enter")
    eva.send_now()
    eva.see("We dig on Monday.")

    # Saved replies come at the cursor.
    field = page.locator("#composer textarea")
    field.press_sequentially("1/2 /rou")
    expect(page.locator("#saved").get_by_role("option")).to_have_count(1)
    pictures(eva, "saved-replies")
    page.keyboard.press("Enter")
    page.keyboard.press("Control+b")
    page.keyboard.type("Today")
    expect(field).to_have_value("1/2 Hello Ann! Restart it.**Today**")
    expect(page.locator("#composer [role=textbox] b")).to_have_text("Today")
    page.get_by_text("Cc/Bcc").click()
    page.locator("#field-bcc").fill("lawyer@firm")
    eva.press("Send")
    eva.see("is not an email address", "#field-bcc-error")
    page.locator("#field-bcc").fill("lawyer@firm.example")
    field.focus()
    pictures(eva, "composer")
    eva.send("Send and resolve")
    until("the emails leave", lambda: sorted(name for name, _ in outbox) == ["ann", "ann", "lawyer"])
