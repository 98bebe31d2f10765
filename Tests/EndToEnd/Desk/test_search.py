"""Cases that have ended, as people look for them."""

import re

import pytest
from playwright.sync_api import expect

from cluster import until
from stage import Screen

# This is more cases than fit on one page of a list.
LAMPS = 60


def archived(node, token, *words):
    """A case that has ended and was archived."""
    case = node.ctl("case", "create", *words, token=token)[0]["id"]
    node.ctl("case", "close", case, "--notes", "Done.", token=token)
    until("the night comes", lambda: node.ctl("case", "show", case, token=token)[0]["status"] == "archived")
    return case


@pytest.mark.long
def test_old_cases_are_found(node, browser, samples, pictures):
    """By a number as people write it, beside a conversation, and on the customer's own page; not in lists of work."""
    node.ctl("agent", "add", "sofia", "--role", "supervisor")
    boss = node.ctl("token", "issue", "sofia")[0]["secret"]
    node.ctl("requester", "add", "frida", "--address", "frida@kund.example", "--phone", "+46701234567")
    frida = ["--requester", "frida", "--requester-name", "Frida Åkerström", "--requester-phone", "+46701234567"]
    node.ctl("settings", "set", "night", "every 1s")
    old = archived(node, boss, "--title", "An old invoice", "--message", "Where is it?", *frida)
    node.ctl("settings", "set", "night", "02:00")
    node.ctl("case", "create", "--title", "A new delivery", "--message", "Where is it?", *frida, token=boss)
    eva = Screen(browser, node.link("eva"))
    for words in ["070-123 45 67", "akerstrom", "OLD invoice"]:
        eva.page.locator("input[name=q]").fill(words)
        with eva.page.expect_navigation():
            eva.page.keyboard.press("Enter")
        eva.see("An old invoice", "#cases .group ~ li")
    expect(eva.page.locator("#cases .group")).to_have_text("Closed")
    eva.see("It does not read messages.", "#reach")
    pictures(eva, "search")
    eva.page.goto(f"{node.address}/desk/waiting")
    expect(eva.page.locator("#cases")).not_to_contain_text("An old invoice")
    eva.page.locator("#cases").get_by_role("link", name="A new delivery").click()
    eva.page.locator("#customer").get_by_role("link", name="An old invoice").click()
    eva.page.wait_for_url(f"**/{old}")
    customer = Screen(browser, node.link("frida"))
    expect(customer.page.locator("main .many li")).to_have_text([re.compile("A new delivery"), re.compile("An old invoice")])
    a_short_page(node, eva, boss)
    a_search_goes_on(node, eva)


def a_short_page(node, eva, boss):
    """A page with little on it, and another one behind it, is asked for once after a change, and not again and again."""
    asked = []

    def has_more(route):
        asked.append(route.request.url)
        page = route.fetch()
        route.fulfill(response=page, body=page.text().replace('data-last=""', 'data-last="~"'))

    address = f"{node.address}/desk/find.delivery"
    eva.page.route(address, has_more)
    eva.page.goto(address)
    eva.see("A new delivery", "#cases")
    message = ["--message", "Where is it?", "--requester-address", "gun@kund.example"]
    node.ctl("case", "create", "--title", "Another delivery", *message, token=boss)
    eva.see("1 new", "#arrived")
    before = len(asked)
    eva.page.wait_for_timeout(1_500)  # A page stuck in a refresh loop sends a request every 200 ms.
    assert len(asked) <= before + 2, asked
    eva.page.unroute(address)


def a_search_goes_on(node, eva):
    """A page that ends before it is full is followed by the next one, without a hand."""
    folder = node.work / "lamps"
    folder.mkdir()
    for number in range(LAMPS):
        (folder / f"{number}.eml").write_text(
            f"From: lamp{number}@kund.example\nTo: support@example.com\nSubject: Lantern {number}\n"
            f"Message-ID: <lantern-{number}@kund.example>\n\nIt is dark.\n"
        )
    node.ctl("agent", "add", "lamps", "--role", "intake")
    door = node.ctl("token", "issue", "lamps")[0]["secret"]
    node.ctl("intake", "mail", str(folder), "--queue", "support", token=door)

    # Simulates a search that hits the server's half-second time limit and returns a partial page.
    def end_early(route):
        page = route.fetch()
        # Make this page of results overlap the next one, as happens when several cases have the same creation time.
        body = re.sub('data-last="[^"]+"', 'data-last="~"', page.text())
        route.fulfill(response=page, body=body.replace('"button" href', '"button" data-on href'))

    address = f"{node.address}/desk/find.lantern"
    eva.page.route(address, end_early)
    eva.page.goto(address)
    expect(eva.page.locator("#cases li a")).to_have_count(LAMPS)
    eva.see("It does not read messages.", "#reach")
