"""The look of the pages: each button's form inside the window, and nothing that hinders assistive programs."""


from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import ROOT, until
from stage import Screen

# Measures what a summary has opened. One call, because each costs a round trip to the browser.
MEASURE = """opener => {
  const opened = opener.nextElementSibling, box = part => part.getBoundingClientRect();
  const isInside = ({ left, top, right, bottom }) => Math.min(left, top, innerWidth - right, innerHeight - bottom) >= -0.5;
  const parts = [opened, ...[...opened.querySelectorAll("button.primary")].filter(button => button.checkVisibility())];
  const fits = opened.checkVisibility() && box(opened).width > 100 && parts.map(box).every(isInside);
  return [opener.textContent.trim() || opener.ariaLabel, fits, JSON.stringify(parts.map(box)), opener.parentElement.matches(".more")];
}"""


def open_each(page, within, pressed):
    """Presses each button that opens something, and sees what it opens."""
    for opener in page.locator(f"{within} > summary").all():
        if not opener.is_visible():
            continue
        opener.click()
        name, fits, boxes, is_menu = opener.evaluate(MEASURE)
        assert fits, f"{name} at {page.viewport_size}: {boxes}"
        pressed.append(name)
        if is_menu:
            open_each(page, ".more > div > .move", pressed)
        opener.click()


def test_every_form_opens_inside_the_window(node, browser, floor, outbox):
    node.ctl("saved-reply", "set", "Thanks", "--text", "Thank you, {customer}!")
    case, _ = floor.open("Broadband down since last night")
    sam = Screen(browser, node.link("sam"))
    for width, height in ((1440, 900), (1024, 768), (390, 800)):
        eva, sam = (floor.eva, sam) if width > 500 else (Screen(browser, node.link(name), has_touch=True) for name in ("eva", "sam"))
        for screen in (eva, sam):
            screen.page.set_viewport_size({"width": width, "height": height})
        pressed = []
        eva.page.goto(f"{node.address}/desk/mine/{case}")
        open_each(eva.page, ".talk .move:not(.more .move)", pressed)
        if width < 1200:
            eva.page.locator("a[href='#about']").click()
        open_each(eva.page, "#customer .move", pressed)
        for name in ("Park", "Transfer", "Escalate", "Wait on a third party", "Close case", "Normal", "support"):
            assert any(name in text for text in pressed), f"{name} was not there at {width}: {pressed}"
        pressed = []
        sam.page.goto(f"{node.address}/desk/assignee.eva")
        open_each(sam.page, ".cases .move", pressed)
        assert pressed == ["Urgent first", "Filter", "Reassign all"], pressed


def test_pages_are_accessible_and_show_local_times(node, browser, samples, pictures):
    chat = node.ctl("intake", "chat", str(ROOT / "Deploy/Samples/11-chat-move-house.json"), "--queue", "support")[0]["id"]
    node.ctl("agent", "set", "sam", "--admin")
    node.ctl("backup", "create", str(node.work / "backup"))
    node.ctl("article", "add", "bulb", "--title", "Change the bulb", "--question", "How do I change the bulb?",
             "--text", "Turn it.", "--public", "--ai-approved")
    node.ctl("queue", "set", "support", "--ai-agent")
    node.ctl("widget", "add", "lamps", "--queue", "support")
    node.ctl("settings", "set", "ai-chat-wait", "60s")
    for question in ("How do I change the bulb?", "Can I get a fixed IP address?"):
        node.ctl("chat", "start", "lamps", question)
    sam = Screen(browser, node.link("sam"), timezone_id="Asia/Tokyo", locale="en-GB")
    page = sam.page

    def faults(page=page):
        return [(fault["impact"], fault["id"], fault["nodes"][0]["html"][:100]) for fault in Axe().run(page).response["violations"]]

    # The line was sent at 12:03 UTC.
    page.goto(f"{node.address}/desk/all/{chat}")
    expect(page.locator("#log .entry:not(.event)").nth(3).locator("time")).to_contain_text("21:03")
    page.goto(f"{node.address}/settings/fields/new")
    expect(page.locator("[name=choices]")).to_be_hidden()
    page.locator("[name=kind]").select_option("choice")
    expect(page.locator("[name=choices]")).to_be_visible()
    eva, admin = Screen(browser, node.link("eva")), Screen(browser, f"{node.address}/signin#{node.token}")
    for screen, path in ((eva, "new"), (sam, "desk/unassigned"), (sam, "dashboard"), (admin, "settings/people")):
        screen.page.goto(f"{node.address}/{path}")
        assert not [fault for fault in faults(screen.page) if fault[0] in ("serious", "critical")], path

    until("the AI agent has answered", lambda: "Change the bulb" in page.goto(f"{node.address}/ai-agent").text())
    pictures(sam, "ai-agent")
    assert not faults()
    # The page loads itself again until the test restore has ended.
    page.goto(f"{node.address}/settings/backup")
    page.get_by_role("button", name="Test a restore now").click()
    sam.see("Last passed:", "main", 60)
    pictures(sam, "backup")
    assert not faults()
