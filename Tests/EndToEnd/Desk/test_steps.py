"""The buttons above a case: they act at once, say what happened, offer the opposite step, and keep their places."""

import datetime

from playwright.sync_api import expect

from stage import Screen, box_of

TOKYO = datetime.timezone(datetime.timedelta(hours=9))


def test_steps_need_no_reason_and_can_be_undone(floor, browser, pictures):
    node, token = floor.node, floor.tokens["eva"]
    eva = Screen(browser, node.link("eva"), timezone_id="Asia/Tokyo", locale="en")
    page, strip = eva.page, eva.page.locator("#strip")
    other, _ = floor.open("The next one")
    case, number = floor.mail("Dark hall")

    def shown():
        return node.ctl("case", "show", case, token=token)[0]

    def places():
        return [box_of(page.locator(".moves").get_by_text(name, exact=True).first) for name in ("Resolve", "Park", "Transfer")]

    def undo(label):
        expect(page).not_to_have_url(f"{node.address}/desk/mine/{case}")
        strip.get_by_role("button", name=label).click()
        eva.see("Dark hall", "#title")
        eva.see("Open", "#moves .facts")

    page.goto(f"{node.address}/desk/mine/{case}")
    before = places()
    page.get_by_role("button", name="Assign to me").click()
    eva.see("Assigned to Eva Lind", "#strip")
    assert places() == before

    page.locator("summary[data-key=P]").click()
    until = page.get_by_label("Until another day")
    until.press_sequentially("01")
    until.press("Enter")
    eva.see("Choose a date and time in the future.", "#do-park")
    until.fill("2001-01-01")
    until.press("Enter")
    eva.see("Choose a date and time in the future.", "#do-park")
    expect(page.locator("#do-park .primary")).to_be_enabled()
    expect(until).to_have_value("2001-01-01")
    pictures(eva, "park")
    until.fill("2099-01-01")
    until.press("Enter")
    eva.see("Parked until", "#strip")
    assert shown()["next_timer_at"].startswith("2098-12-31T23:00:00"), "the time is in the agent's zone"
    undo("Resume")
    page.locator("summary[data-key=P]").click()
    page.get_by_role("button", name="Next Monday").click()
    eva.see("Parked until", "#strip")
    back = datetime.datetime.fromisoformat(shown()["next_timer_at"]).astimezone(TOKYO)
    assert (back.weekday(), back.hour) == (0, 8), back
    undo("Resume")

    # The conversation opens where the messages since our reply begin, however long they are.
    node.ctl("case", "reply", case, "--text", "Change the fuse.", token=token)
    assert shown()["status"] == "pending"
    for text in ("First of two.\n" + "And more.\n" * 60, "Second of two."):
        floor.mail("Re: Dark hall", answers=number, text=text)
    page.reload()
    expect(page.locator("#log .entry", has_text="First of two.").locator("header")).to_be_in_viewport()
    page.keyboard.press(".")
    expect(page.locator(".moves > .more > div > :first-child > summary")).to_be_focused()
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Resolve", exact=True).click()
    eva.see("Case resolved without a reply", "#strip")
    eva.see("The next one", "#title")
    pictures(eva, "resolved")
    undo("Reopen")
    assert node.ctl("case", "show", other, token=token)[0]["status"] == "open"

    page.goto(f"{node.address}/desk/mine/{floor.mail('Cheap pills')[0]}")
    eva.key("!")
    eva.see("Marked as spam. The sender is blocked.", "#strip")
    strip.get_by_role("button", name="Undo").click()
    eva.see("The sender is no longer blocked.", "#strip")

    # Before a merge, only the outcome of the chosen case shows.
    page.goto(f"{node.address}/merge/{case}?with={other}")
    for kept, title in ((case, "Dark hall"), (other, "The next one")):
        page.locator(f"[name=keep][value='{kept}']").check()
        expect(page.locator(".outcome:visible")).to_contain_text(f"arrive in “{title}”")
