"""The look of the pages: each button's form inside the window, facts that change in place, lines by who said them, and no words
of machines, in English and Swedish.
"""

import re

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import ROOT
from stage import Screen, box_of

CONTACTS = ROOT / "Deploy/Samples"
# Matches internal notation that users must not see: address schemes, field names, state changes like `a → b`, and raw
# role and action labels.
MACHINE = re.compile(r"channel:|mailto:|tel:|visitor:|unverified:|\(visitor\)|\(agent\)|\(bot\)|→|ai-agent|principal|[a-z]+_[a-z]+")
pytestmark = pytest.mark.long


class Cases:
    """A mail, a chat and a call, in the hands of one agent."""

    def __init__(self, node):
        self.node = node
        node.ctl("team", "add", "office")
        node.ctl("queue", "add", "office", "--team", "office", "--display-name", "Office", "--address", "office@example.com")
        node.ctl("queue", "add", "moving", "--team", "office", "--display-name", "Moving house")
        for name, title, role in (
            ("mia", "Mia Ek", "agent"), ("per", "Per Ask", "agent"), ("siv", "Siv Ahl", "supervisor"), ("rita", "Rita Öst", "reviewer"),
        ):
            node.ctl("agent", "add", name, "--team", "office", "--role", role, "--display-name", title)
        node.ctl("agent", "add", "postroom", "--role", "intake")
        node.ctl("reply", "set", "Thanks", "--text", "Thank you, {customer}!")
        self.tokens = {name: node.ctl("token", "issue", name)[0]["secret"] for name in ("mia", "siv", "postroom")}
        self.mail = self.come("mail", "-", given=(
            "From: Ann Berg <ann@kund.example>\nTo: office@example.com\nSubject: Broadband down since last night\n"
            "Message-ID: <looks-1@kund.example>\n\nNothing loads.\n"
        ))
        self.chat = self.come("chat", str(CONTACTS / "11-chat-move-house.json"))
        self.call = self.come("call", str(CONTACTS / "13-call-technician-appointment.json"))
        for case in (self.mail, self.chat, self.call):
            node.ctl("case", "take", case, token=self.tokens["mia"])

    def come(self, kind, *words, given=None):
        token = self.tokens["postroom"]
        return self.node.ctl("intake", kind, *words, "--queue", "office", token=token, given=given)[0]["id"]


@pytest.fixture
def cases(node, samples):
    return Cases(node)


def is_inside(part, page):
    box, window = box_of(part), page.viewport_size
    return (
        min(box["x"], box["y"]) >= -0.5 and box["width"] > 100
        and box["x"] + box["width"] <= window["width"] + 0.5 and box["y"] + box["height"] <= window["height"] + 0.5
    )


def open_each(page, within, pressed):
    """Presses each button that opens something, and sees what it opens."""
    openers = page.locator(f"{within} > summary")
    for number in range(openers.count()):
        opener = openers.nth(number)
        if not opener.is_visible():
            continue
        name = opener.text_content().strip() or opener.get_attribute("aria-label")
        opener.click()
        opened = opener.locator("xpath=following-sibling::*[1]")
        assert is_inside(opened, page), f"{name} at {page.viewport_size}: {opened.bounding_box()}"
        for button in opened.locator("button.primary").all():
            assert not button.is_visible() or is_inside_window(button, page), f"{name}: its button is out of sight"
        pressed.append(name)
        if "more" in (opener.locator("..").get_attribute("class") or ""):
            open_each(page, ".more > div > .move", pressed)
        opener.click()


def is_inside_window(button, page):
    box, window = box_of(button), page.viewport_size
    return box["x"] >= 0 and box["y"] >= 0 and box["x"] + box["width"] <= window["width"] and box["y"] + box["height"] <= window["height"]


def test_every_form_opens_inside_the_window(node, browser, cases):
    for width, height in ((1440, 900), (1024, 768), (390, 800)):
        size = {"viewport": {"width": width, "height": height}, "has_touch": width < 500}
        mia, siv = (Screen(browser, node.link(name), **size) for name in ("mia", "siv"))
        pressed = []
        mia.page.goto(f"{node.address}/desk/mine/{cases.mail}")
        open_each(mia.page, ".talk .move:not(.more .move)", pressed)
        if width < 1200:
            mia.page.locator("a[href='#about']").click()
        open_each(mia.page, "#customer .move", pressed)
        for name in ("Park", "Transfer", "Escalate", "Wait on a third party", "Close case", "Normal", "Office"):
            assert any(name in text for text in pressed), f"{name} was not there at {width}: {pressed}"
        pressed = []
        siv.page.goto(f"{node.address}/desk/owner.mia")
        open_each(siv.page, ".cases .move", pressed)
        assert pressed == ["Urgent first", "Filter", "Reassign all"], pressed


def test_facts_change_in_place(node, browser, cases):
    mia = Screen(browser, node.link("mia"))
    page = mia.page
    page.goto(f"{node.address}/desk/mine/{cases.mail}")

    def change(opener, **values):
        page.locator("#customer summary, h1 summary", has_text=opener).click()
        form = page.locator(".value[open] form")
        for name, value in values.items():
            form.locator(f"[name={name}]").fill(value)
        return form

    change("Normal").get_by_role("button", name="High").click()
    expect(page.locator("#customer")).to_contain_text("High")
    change("Broadband", title="No light in the hall").locator(".primary").click()
    mia.see("No light in the hall", "#title")
    mia.see("No light in the hall", "#cases")
    change("Add a tag", text="hall").locator(".primary").click()
    mia.see("hall", "#customer .tag")
    page.get_by_role("button", name="Remove the tag hall").click()
    expect(page.locator("#customer .tag")).to_have_count(0)
    form = change("Change the customer", name="Anna Berg", address="anna.kund.example")
    form.locator(".primary").click()
    expect(form.locator(".field:has([name=address]) [role=alert]")).to_contain_text("Enter a valid email address")
    form.locator("[name=address]").fill("anna@kund.example")
    form.locator(".primary").click()
    mia.see("Anna Berg", "#customer")
    mia.see("anna@kund.example", "#customer")
    record = node.ctl("case", "show", cases.mail, token=cases.tokens["mia"])[0]
    assert (record["title"], record["priority"]) == ("No light in the hall", "high"), record


def test_lines_are_shown_by_their_speakers(node, browser, cases):
    mia = Screen(browser, node.link("mia"), timezone_id="Asia/Tokyo", locale="en-GB")
    page = mia.page
    page.goto(f"{node.address}/desk/mine/{cases.chat}")
    lines = page.locator("#log .entry:not(.event)")
    expect(lines).to_have_count(6)
    authors = lines.locator("b").all_inner_texts()
    assert authors == ["Assistant", "Priya Nair", "Assistant", "Erik", "Priya Nair", "Erik"], authors
    # The message was sent at 12:03 UTC. The page shows it in the browser's time zone.
    expect(lines.nth(3).locator("time")).to_contain_text("21:03")
    assert [("us" in line.get_attribute("class").split()) for line in lines.all()] == [True, False, True, True, False, True]
    expect(page.locator(f"#case-{cases.chat}").get_by_label("Chat", exact=True)).to_be_visible()
    expect(page.locator("#moves").get_by_label("Chat")).to_be_visible()
    page.goto(f"{node.address}/desk/mine/{cases.call}")
    summary = page.locator("#log .entry", has_text="did not come")
    expect(summary).to_have_class("entry us")
    expect(summary.locator("b")).not_to_contain_text("Brf Eken")
    expect(page.locator(f"#case-{cases.call} p")).not_to_contain_text("Brf Eken")


def test_pages_show_no_internal_notation(node, browser, cases):
    """No page shows a program's words, and what was refused is said in the reader's language."""
    for locale, name in (("en", "People"), ("sv", "Personer")):
        mia, siv = (Screen(browser, node.link(who), locale=locale) for who in ("mia", "siv"))
        admin = Screen(browser, f"{node.address}/signin#{node.token}", locale=locale)
        visits = [(mia, f"desk/mine/{case}") for case in (cases.mail, cases.chat, cases.call)]
        for screen, path in visits + [(mia, "new"), (siv, "desk/waiting"), (siv, "board"), (admin, "people")]:
            screen.page.goto(f"{node.address}/{path}")
            found = MACHINE.search(screen.page.locator("body").inner_text())
            assert not found, f"{path}, {locale}: {found}"
            if locale == "sv" or "desk/mine" in path:
                continue
            serious = [
                (fault["id"], fault["nodes"][0]["html"][:100]) for fault in Axe().run(screen.page).response["violations"]
                if fault["impact"] in ("serious", "critical")
            ]
            assert not serious, (path, serious)
        assert name in admin.page.locator("main").inner_text()
    admin.page.goto(f"{node.address}/settings/queues/new")
    admin.submit(name="Support")
    expect(admin.page.get_by_role("alert")).to_have_text("Namnet är upptaget.")


def test_people_are_offered_only_what_they_may_do(node, browser, cases):
    """A reviewer reads and reviews, and finds no button that ends in a refusal."""
    rita = Screen(browser, node.link("rita"))
    for path in (f"desk/waiting/{cases.mail}", "board"):
        rita.page.goto(f"{node.address}/{path}")
        forms = rita.page.locator("form[method=post]:not([action='/signout'], #do-review)")
        expect(forms).to_have_count(0)
        expect(rita.page.locator("a[href^='/new']")).to_have_count(0)
