"""The look of the pages: each button's form inside the window, and nothing that hinders assistive programs."""


import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import ROOT, until
from stage import Screen, box_of

CONTACTS = ROOT / "Deploy/Samples"
pytestmark = pytest.mark.long


class Cases:
    """A mail, a chat and a call, in the hands of one agent."""

    def __init__(self, node):
        self.node = node
        node.ctl("team", "add", "office")
        node.ctl("queue", "add", "office", "--team", "office", "--display-name", "Office", "--address", "office@example.com")
        node.ctl("queue", "add", "moving", "--team", "office", "--display-name", "Moving house")
        for name, title, role in (("mia", "Mia Ek", "agent"), ("per", "Per Ask", "agent"), ("siv", "Siv Ahl", "supervisor")):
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


def test_pages_are_accessible_and_show_local_times(node, browser, cases, pictures):
    node.ctl("agent", "set", "siv", "--admin")
    node.ctl("backup", "create", str(node.work / "backup"))
    node.ctl("article", "add", "bulb", "--title", "Change the bulb", "--question", "How do I change the bulb?", "--text", "Turn it.", "--public", "--automatic")
    node.ctl("queue", "set", "support", "--ai-agent")
    node.ctl("requester", "add", "ann", "--address", "ann@kund.example")
    for question in ("How do I change the bulb?", "Can I get a fixed IP address?"):
        node.ctl("case", "create", "--message", question, token=node.ctl("token", "issue", "ann")[0]["secret"])
    siv = Screen(browser, node.link("siv"), timezone_id="Asia/Tokyo", locale="en-GB")
    page = siv.page

    def faults():
        return [(fault["impact"], fault["id"], fault["nodes"][0]["html"][:100]) for fault in Axe().run(page).response["violations"]]

    # The line was sent at 12:03 UTC.
    page.goto(f"{node.address}/desk/all/{cases.chat}")
    expect(page.locator("#log .entry:not(.event)").nth(3).locator("time")).to_contain_text("21:03")
    page.goto(f"{node.address}/settings/fields/new")
    expect(page.locator("[name=choices]")).to_be_hidden()
    page.locator("[name=kind]").select_option("choice")
    expect(page.locator("[name=choices]")).to_be_visible()
    for path in ("new", "desk/waiting", "board", "settings/people"):
        page.goto(f"{node.address}/{path}")
        assert not [fault for fault in faults() if fault[0] in ("serious", "critical")], path

    until("the AI agent has answered", lambda: "Change the bulb" in page.goto(f"{node.address}/ai-agent").text())
    pictures(siv, "ai-agent")
    assert not faults()
    # The page loads itself again until the test restore has ended.
    page.goto(f"{node.address}/settings/backup")
    page.get_by_role("button", name="Test a restore now").click()
    siv.see("Last passed:", "main", 60)
    pictures(siv, "backup")
    assert not faults()
