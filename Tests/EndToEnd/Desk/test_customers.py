"""The scripts and the accessibility of a customer's pages, on a phone."""

import re

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from mailsystem import text
from stage import Screen, intercept


def look(pictures, screen, name):
    pictures(screen, name)
    found = Axe().run(screen.page)
    assert not found.violations_count, found.generate_report()


def test_a_customer_follows_links_from_emails_and_loses_no_text(node, browser, outbox, pictures):
    node.ctl("settings", "set", "company-name", "Tallvik Fibre")
    node.ctl("requester", "add", "kim", "--email", "kim@kund.example", "--display-name", "Kim Ek")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    kim = Screen(browser, node.link("kim"), locale="en", viewport={"width": 390, "height": 800})
    page = kim.page

    def has_error(field, words):
        expect(page.locator(f"{field}[aria-invalid]")).to_have_accessible_description(words)
        kim.settle()

    def emailed(path):
        return until(f"a link to {path}", lambda: re.findall(rf"http\S+{path}#\S+", "\n".join(text(mail) for _, mail in outbox)))[0]

    page.get_by_label("How can we help?").fill("Nothing loads.")
    page.get_by_role("button", name="Send").click()
    has_error("[name=title]", "This field is required.")
    expect(page.get_by_label("How can we help?")).to_have_value("Nothing loads.")
    look(pictures, kim, "customer-new")
    page.get_by_label("Subject").fill("Broadband down")
    page.get_by_role("button", name="Send").click()
    kim.see("Received", "#moves")
    case = page.url.rsplit("/", 1)[1]
    page.get_by_role("button", name="Send").click()
    has_error("[name=text]", "This field is required.")
    node.ctl("case", "reply", case, "--text", "Please check:\n- the **cable**\n- https://tallvik.example/status", token=sam)
    kim.see("Waiting for your reply", "#moves")
    has_error("[name=text]", "This field is required.")  # The update has not wiped it.

    # A requested link names its account, and waits for a click.
    page.context.clear_cookies()
    page.goto(f"{node.address}/my")
    page.get_by_label("Email address").fill("kim@kund.example")
    page.locator("button.primary").click()
    kim.see("on its way", "main")
    page.goto(emailed("/my/signin"), wait_until="commit")
    kim.see("signs you in as kim@kund.example", "main")
    page.get_by_role("button", name="Sign in").click()
    kim.see("Waiting for your reply", ".many")
    look(pictures, kim, "customer-cases")
    node.ctl("case", "resolve", case, "--text", "We have changed a part in your street.", token=sam)
    page.get_by_role("link", name="Broadband down").click()
    kim.see("Did this solve your problem?", "#answer")
    look(pictures, kim, "customer-resolved")

    # A link opens its case at once, also in a browser that is not signed in. Mail scanners run scripts too.
    page.context.clear_cookies()
    page.goto(emailed("/case/rate/2"), wait_until="commit")
    expect(page.get_by_role("radio", name="Bad", exact=True)).to_be_checked()
    kim.settle()
    assert node.ctl("case", "show", case, token=sam)[0]["satisfaction_rating"] is None
    look(pictures, kim, "customer-rating")
    page.get_by_role("button", name="Send rating").click()
    kim.see("Thank you for your rating.", "#answer")
    page.goto(emailed("/case/fails"), wait_until="commit")
    kim.see("Sorry about that.", "#answer")
    kim.settle()
    expect(page).to_have_title("Broadband down – Tallvik Fibre")
    assert "ccl_" not in page.url and node.ctl("case", "show", case, token=sam)[0]["status"] == "resolved"
    page.locator("textarea").fill("Still down")
    # A brief outage, as when the cluster has no leader.
    intercept(page, "**/reject-solution", lambda route: route.fulfill(status=503), times=1)
    page.locator("button.primary").click()
    kim.see("Still down", "#log")
    kim.settle()
    node.ctl("case", "reply", case, "--text", "We are on our way.", "--keep-open", token=sam)
    kim.see("We are on our way.", "#log")

    # A text that was not sent can still be copied.
    page.locator("#answer textarea").fill("Half a reply")
    kim.settle()
    page.get_by_text("Close this case").click()
    page.get_by_role("button", name="Yes, close it").click()
    expect(page.locator("#kept textarea")).to_have_value("Half a reply")
    kim.see("How did we do?", "#answer")
