"""A reply can be scheduled at the desk, edited, stopped by the customer and sent, and only people on the staff can read it."""
import datetime
import json
import zoneinfo

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from stage import Screen

ZONE = "Asia/Tokyo"


@pytest.mark.long
def test_a_scheduled_reply_is_hidden_until_sent_and_comes_back_whole(floor, outbox, browser, pictures):
    node, eva = floor.node, Screen(browser, floor.node.link("eva"), timezone_id=ZONE, locale="en")
    floor.eva, page = eva, eva.page
    case, number = floor.open("Where is my lamp?")
    field, card = page.locator("#composer textarea"), page.locator("#scheduled")

    def scheduled():
        return node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["scheduled_reply"]

    eva.write("It has **left**. Paid with 4111 1111 1111 1111.")
    page.locator("#composer input[type=file]").set_input_files({"name": "waybill.txt", "mimeType": "text/plain", "buffer": b"No. 7"})
    page.get_by_text("Cc/Bcc").click()
    page.locator("#field-bcc").fill("depot@firm.example")
    field.press("Alt+Enter")
    page.get_by_label("After sending").select_option("resolve")
    page.get_by_label("Another day", exact=True).fill("2099-01-01")
    pictures(eva, "later-menu")
    page.get_by_label("Another day", exact=True).press("Enter")
    eva.see("at most 90 days", "#notice")
    expect(page.get_by_label("After sending")).to_be_hidden()
    field.press("Alt+Enter")
    expect(page.get_by_label("After sending")).to_have_value("resolve")
    eva.press("Tomorrow at 8:00")
    eva.see("Scheduled for", "#scheduled")
    expect(field).to_have_value("")
    expect(card).to_contain_text("Bcc: depot@firm.example")
    expect(page.locator(f"#case-{case}").get_by_label("Reply scheduled")).to_be_visible()
    pictures(eva, "later-card")
    assert not [fault["id"] for fault in Axe().run(page, "#scheduled").response["violations"]]
    first = scheduled()
    assert f"{datetime.datetime.fromisoformat(first['send_at']).astimezone(zoneinfo.ZoneInfo(ZONE)):%H:%M}" == "08:00"
    assert "4111 1111" not in first["message"]["text"]

    node.ctl("agent", "add", "robot", "--role", "ai-agent", "--queue", "support")
    robot = node.ctl("token", "issue", "robot")[0]["secret"]
    node.ctl("requester", "add", "kim", "--address", "kim@kund.example")
    kim = node.ctl("token", "issue", "kim")[0]["secret"]
    seen = [node.ctl("case", verb, case, token=token) for verb in ("show", "history") for token in (robot, kim)]
    seen.append(node.cluster.run(*node.cluster.command(None, "customer", "export", case, f"--token={floor.tokens['sam']}", nodes=[1])))
    assert not [word for word in ("Paid with", "waybill", "depot@") if word in json.dumps(seen)]

    # The customer writes first. One click brings the text, the file and the recipients back.
    floor.mail("Re: Where is my lamp?", number, "Any news?")
    eva.see("A new message or call came first.", "#scheduled")
    pictures(eva, "later-draft")
    card.get_by_role("button", name="Edit").click()
    expect(field).to_have_value(first["message"]["text"])
    expect(card).to_have_count(0)
    expect(page.locator("#composer .attach")).to_contain_text("waybill.txt")
    eva.see("no longer scheduled", "#notice")
    field.fill("It left today.")
    page.keyboard.press("Control+k")
    page.keyboard.type("Send later: In 1 hour")
    page.keyboard.press("Enter")
    eva.see("It left today.", "#scheduled")
    assert floor.said(case) == ["Any news?"]

    card.get_by_role("button", name="Send now").click()
    eva.see("Resolved", "#moves")
    until("both emails", lambda: len(outbox) == 2)
    assert [part.get_filename() for part in dict(outbox)["kim"].iter_attachments()] == ["waybill.txt"] and "depot" in dict(outbox)

    node.ctl("case", "send-later", case, "Has it arrived?", "--at", "3d", token=floor.tokens["eva"])
    card.get_by_role("button", name="Cancel").click()
    eva.see("It was cancelled.", "#scheduled")
    card.get_by_role("button", name="Discard").click()
    expect(card).to_have_count(0)
    assert scheduled() is None and floor.said(case) == ["Any news?", "It left today."]
