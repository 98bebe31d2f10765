"""Customers who follow an email's link, say thanks, or say nothing: a person reads each case, and none waits for ever."""

import re

import pytest
from playwright.sync_api import expect

from cluster import until
from mailsystem import text
from stage import Screen

pytestmark = pytest.mark.long


def test_one_key_resolves_a_thank_you(floor):
    """One key resolves a thank-you without a message, unless the customer has written more meanwhile."""
    eva, node, token = floor.eva, floor.node, floor.tokens["eva"]
    case, number = floor.open("Thanks by key")
    node.ctl("case", "resolve", case, "--message", "Change the fuse.", token=token)
    assert floor.mail("Re: Thanks by key", answers=number, text="Thank you!")[0] == case
    eva.page.route("**/*only=case*", lambda route: route.abort())
    eva.page.reload()
    eva.see("Thank you!")
    floor.mail("Re: Thanks by key", answers=number, text="NO, it is dark again.")
    eva.page.keyboard.press("y")
    eva.see("NO, it is dark again.", "#notice")
    expect(eva.page.locator("#moves .facts")).to_contain_text("Open")
    eva.page.unroute("**/*only=case*")
    eva.page.keyboard.press("y")
    eva.see("Resolved", "#moves .facts")
    assert len(floor.said(case)) == 3, "nothing was sent"


def test_an_unanswered_question_reopens_its_case(floor):
    """A question without an answer brings the case back to its owner."""
    eva, node = floor.eva, floor.node
    case, _ = floor.open("Which lamp")
    queue = node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["queue"]
    node.ctl("queue", "set", queue, "--silence-after", "2s")
    eva.write("Which lamp is it?")
    eva.press("Send and wait")
    eva.see("Pending", "#moves .facts")
    eva.see("Open", "#moves .facts", seconds=10)
    eva.see("No answer came")
    node.ctl("queue", "set", queue, "--silence-after", "7d")


def test_a_link_in_an_email_changes_nothing_until_its_button_is_pressed(node, browser, outbox):
    """A customer follows the links below a solution: the page has a button, since mail scanners open links."""
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    case = node.ctl(
        "case", "create", "--title", "Dark hall", "--message", "No light.", "--queue", "support", "--as-owner",
        "--requester-address", "kim@kund.example", token=sam,
    )[0]["id"]

    def status():
        return node.ctl("case", "show", case, token=sam)[0]["status"]

    for answer, after in (("fails", "open"), ("works", "closed")):
        outbox.clear()
        node.ctl("case", "propose-solution", case, "--note", "bulb", "--message", "Change the bulb.", token=sam)
        until("the solution is mailed", lambda: outbox, 10)
        link = re.search(rf"http\S+/case/{answer}#\S+", text(outbox[0][1]))
        page = browser.new_context(locale="en").new_page()
        page.goto(link.group())
        assert status() == "resolved", "a link alone says nothing"
        page.locator("textarea").fill(f"Thank you: it {answer}")
        # Simulate a brief outage, as when the cluster has no leader.
        page.route("**/signin", lambda route: route.fulfill(status=503), times=1)
        page.locator("button.primary").click()
        page.wait_for_url("**/my/*")
        assert status() == after, status()
        expect(page.locator("#log")).to_contain_text(f"Thank you: it {answer}")
    expect(page.locator("#answer")).to_contain_text("How did we do?")
    # Words that come too late stay in their field, and the page says so.
    page.goto(link.group().replace("/works#", "/fails#"))
    page.locator("textarea").fill("Dark again")
    page.locator("button.primary").click()
    expect(page.get_by_role("alert")).to_contain_text("Your text was not sent. This case is closed.")
    expect(page.locator("textarea")).to_have_value("Dark again")
    # The link closes a live case. A text that was not sent can still be copied.
    live = node.ctl("case", "create", "--message", "We called.", "--send", "--requester-address", "kim@kund.example", token=sam)[0]["id"]
    mail = until("the message is mailed", lambda: [text(mail) for _, mail in outbox if "We called." in text(mail)], 10)[0]
    page.goto(re.search(r"http\S+/case#\S+", mail).group())
    page.locator("button.primary").click()
    page.locator("#answer textarea").fill("Half a reply")
    page.get_by_text("Close this case").click()
    page.get_by_role("button", name="Yes, close it").click()
    expect(page.locator("#kept textarea")).to_have_value("Half a reply")
    assert node.ctl("case", "show", live, token=sam)[0]["status"] == "closed"
    # If the customer adds a comment when clicking "It works", the case stays in the owner's list until the owner has
    # read the comment.
    owner = Screen(browser, node.link("sam"), locale="en").page
    owner.goto(f"{node.address}/desk/mine/{case}")
    expect(owner.locator("#cases")).to_contain_text("To read")
    owner.get_by_role("button", name="I have read it").click()
    expect(owner.locator(f"#case-{case}")).to_have_count(0)
