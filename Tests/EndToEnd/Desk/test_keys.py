"""The command palette, the list of keys, and keys that are pressed faster than pages load."""

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from stage import intercept


def test_every_command_is_found_and_no_key_goes_astray(floor, pictures):
    eva, node, page, keys = floor.eva, floor.node, floor.eva.page, floor.eva.page.keyboard
    field, chosen = page.locator("#composer textarea"), page.locator("#palette [aria-selected]")

    def shown(case):
        return node.ctl("case", "show", case, token=floor.tokens["eva"])[0]

    def holding(pattern):
        """Holds the responses to these requests back. Returns the function that lets them pass."""
        held = []
        intercept(page, pattern, lambda route: held.append(route))

        def release():
            # Playwright hands requests over only during a call to the browser.
            until(f"the browser requests {pattern}", lambda: page.context.cookies() and held)
            held[0].continue_()
            page.unroute(pattern)
        return release

    keys.type("gu")
    expect(page.locator("#cases h2")).to_have_text("Unassigned")
    eva.settle()
    first, second, third = [row.get_attribute("id")[5:] for row in page.locator("#cases li[id]").all()[:3]]
    keys.type("j")
    keys.press("Enter")
    eva.see("Broadband", "main:focus #title")
    # Keys that are pressed while the next case loads are meant for that case.
    release = holding(f"**/{second}?only=case")
    keys.type("j2rSorry, a test.")
    release()
    expect(field).to_have_value("Sorry, a test.")
    assert (shown(first)["priority"], shown(second)["priority"]) == ("urgent", "high")
    # A key that is pressed before the next case opens by itself must not change it, but may begin its reply.
    release = holding("**/reply")
    keys.press("Control+Shift+Enter")
    keys.type("1rNext")
    release()
    page.wait_for_url(f"**/{third}")
    expect(field).to_have_value("Next")
    assert shown(third)["priority"] == "normal"
    eva.send_now()

    keys.press("Control+k")
    keys.type("assign to m")
    expect(chosen).to_have_text("Assign to meA")
    pictures(eva, "palette")
    assert not Axe().run(page, context="#palette").response["violations"]
    keys.press("Enter")
    eva.see("Open", "#moves .facts")
    keys.press("Control+k")
    keys.type("available")
    keys.press("Enter")
    eva.see("Available", "#availability summary")
    expect(field).to_have_value("Next")
    keys.press("Control+k")
    keys.type("Åkesson")
    expect(chosen).to_have_text("Search for “Åkesson”")
    keys.press("Enter")
    expect(page.locator("#hits li b")).to_have_text(["Ny adress från fredag"])
    eva.settle()

    # A key also waits for a page that is loaded anew.
    release = holding("**/dashboard")
    keys.type("gb?")
    release()
    expect(page.locator("h1")).to_have_text("Dashboard")
    expect(page.locator("#keys")).to_contain_text("My casesG M")
    expect(page.locator("#keys")).to_be_visible()
    page.get_by_label("Use single-key shortcuts").uncheck()
    keys.press("Escape")
    keys.type("gm?")
    keys.press("Control+k")
    expect(page.locator("#palette")).to_be_visible()
    assert page.url.endswith("/dashboard") and page.locator("#keys").is_hidden()


def test_single_keys_escalate_a_case_and_resolve_a_thank_you(floor):
    eva, node, keys = floor.eva, floor.node, floor.eva.page.keyboard
    floor.open("She asks for the manager")
    eva.key("e")
    eva.page.locator("#do-escalate [name=reason]").fill("She insists.")
    keys.press("Control+Enter")
    eva.see("escalated", "#strip")

    case, number = floor.open("Dark")
    node.ctl("case", "resolve", case, "--text", "Change the fuse.", token=floor.tokens["eva"])
    floor.mail("Re: Dark", answers=number, text="Thank you!")
    eva.page.reload()
    eva.see("Thank you!")
    keys.press("s")
    eva.see("resolved", "#strip")
    assert floor.said(case) == ["Change the fuse.", "Thank you!"], "nothing was sent"
