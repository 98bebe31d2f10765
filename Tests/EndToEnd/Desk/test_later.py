"""A reply can be scheduled at the desk, edited, stopped by the customer and sent."""
import datetime
import zoneinfo

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from stage import Screen, paste

ZONE = "Asia/Tokyo"


def test_a_scheduled_reply_comes_back_whole_into_the_composer(floor, outbox, browser, pictures):
    node, eva = floor.node, Screen(browser, floor.node.link("eva"), timezone_id=ZONE, locale="en")
    floor.eva, page = eva, eva.page
    case, number = floor.open("Where is my lamp?")
    field, card = page.locator("#composer textarea"), page.locator("#scheduled")

    def scheduled():
        return node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["scheduled_reply"]

    field.press_sequentially("It has **left**. Paid with 4111 1111 1111 1111.")
    paste(page, picture=True)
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

    # The customer writes first. One click brings the text, the file and the recipients back.
    floor.mail("Re: Where is my lamp?", number, "Any news?")
    eva.see("A new message or call came first.", "#scheduled")
    pictures(eva, "later-draft")
    card.get_by_role("button", name="Edit").click()
    expect(field).to_have_value(first["message"]["text"])
    expect(page.locator("#composer [role=textbox] img")).to_have_js_property("naturalWidth", 1)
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
    assert scheduled() is None and floor.said(case) == ["Any news?", "It left today."]

    # The preview's frame runs nothing, but shows the email's colours.
    page.goto(f"{node.address}/email/preview?case={case}")
    expect(page.frame_locator("iframe[sandbox='']").get_by_role("link", name="Yes, this solved it")).to_have_css("background-color", "rgb(34, 87, 196)")
