"""Customers who follow an email's link, say thanks, or say nothing: a person reads each case, and none waits for ever."""

import re

import pytest
from axe_playwright_python.sync_playwright import Axe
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
    eva.page.route("**/events?*", lambda route: route.abort())
    eva.page.reload()
    eva.see("Thank you!")
    floor.mail("Re: Thanks by key", answers=number, text="NO, it is dark again.")
    eva.page.keyboard.press("y")
    eva.see("NO, it is dark again.", "#notice")
    expect(eva.page.locator("#moves .facts")).to_contain_text("Open")
    eva.page.keyboard.press("y")
    eva.see("resolved", "#strip")
    assert len(floor.said(case)) == 3, "nothing was sent"


def test_an_unanswered_question_reopens_its_case(floor):
    """A question without an answer brings the case back to its owner."""
    eva, node = floor.eva, floor.node
    case, _ = floor.open("Which lamp")
    queue = node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["queue"]
    node.ctl("queue", "set", queue, "--silence-after", "2s")
    eva.write("Which lamp is it?")
    eva.send()
    eva.page.goto(f"{node.address}/desk/mine/{case}")
    eva.see("Resumed because no reply came")
    eva.see("Open", "#moves .facts")
    node.ctl("queue", "set", queue, "--silence-after", "7d")


def test_a_link_in_an_email_changes_nothing_until_its_button_is_pressed(node, browser, outbox):
    """A customer follows the links below a solution: the page has a button, since mail scanners open links."""
    node.ctl("settings", "set", "centre-name", "Tallvik Fibre")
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
        until("the solution is mailed", lambda: outbox)
        link = re.search(rf"http\S+/case/{answer}#\S+", text(outbox[0][1]))
        page = browser.new_context(locale="en").new_page()
        page.goto(link.group())
        expect(page).to_have_title("Dark hall – Tallvik Fibre")
        assert "ccl_" not in page.url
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
    page.goto(f"{node.address}/case#ccl_{'x' * 90}")
    page.locator("button.primary").click()
    expect(page.get_by_role("alert")).to_contain_text("This link does not work.")
    # The link closes a live case. A text that was not sent can still be copied.
    live = node.ctl("case", "create", "--message", "We called.", "--send", "--requester-address", "kim@kund.example", token=sam)[0]["id"]
    mail = until("the message is mailed", lambda: [text(mail) for _, mail in outbox if "We called." in text(mail)])[0]
    page.goto(re.search(r"http\S+/case#\S+", mail).group())
    page.locator("button.primary").click()
    page.wait_for_url("**/my/*")
    page.locator("#answer textarea").fill("Half a reply")
    page.get_by_text("Close this case").click()
    page.get_by_role("button", name="Yes, close it").click()
    expect(page.locator("#kept textarea")).to_have_value("Half a reply")
    assert node.ctl("case", "show", live, token=sam)[0]["status"] == "closed"
    # If the customer adds a comment when clicking "It works", the case stays in the owner's list until the owner has
    # read the comment.
    owner = Screen(browser, node.link("sam"), locale="en").page
    owner.goto(f"{node.address}/desk/mine/{case}")
    expect(owner.locator("#cases")).to_contain_text("Closed with a comment")
    owner.get_by_role("button", name="Mark as read").click()
    expect(owner.locator(f"#case-{case}")).to_have_count(0)


def look(pictures, screen, name):
    pictures(screen, name)
    found = Axe().run(screen.page)
    assert not found.violations_count, found.generate_report()


def test_a_customer_starts_follows_and_rates_a_case(node, browser, samples, pictures):
    """Each page names the company and says whose turn it is. Bad input gets its message beside the field, and the text stays."""
    node.ctl("settings", "set", "centre-name", "Tallvik Fibre")
    node.ctl("requester", "add", "kim", "--address", "kim@kund.example", "--display-name", "Kim Ek")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    kim = Screen(browser, node.link("kim"), locale="en", viewport={"width": 390, "height": 800})
    page = kim.page

    def has_error(field, words):
        expect(page.locator(f"{field}[aria-invalid]")).to_have_accessible_description(words)

    page.get_by_label("How can we help?").fill("Nothing loads.")
    page.get_by_role("button", name="Send").click()
    has_error("[name=title]", "This field is required.")
    expect(page.get_by_label("How can we help?")).to_have_value("Nothing loads.")
    look(pictures, kim, "customer-new")
    page.get_by_label("Subject").fill("Broadband down")
    page.get_by_role("button", name="Send").click()
    expect(page).to_have_title("Broadband down – Tallvik Fibre")
    kim.see("Received", "#moves")
    case = page.url.rsplit("/", 1)[1]
    page.get_by_role("button", name="Send").click()
    has_error("[name=text]", "This field is required.")

    node.ctl("case", "comment", case, "--text", "Please check:\n- the **cable**\n- https://tallvik.example/status", token=sam)
    kim.see("Waiting for your reply", "#moves")
    expect(page.locator("#log li li b")).to_have_text("cable")
    has_error("[name=text]", "This field is required.")  # The update has not wiped it.
    page.get_by_role("link", name="Your cases").click()
    kim.see("Waiting for your reply", ".many")
    look(pictures, kim, "customer-cases")
    node.ctl("case", "resume", case, token=sam)
    node.ctl("case", "wait-external", case, "--party", "The digger", token=sam)
    page.get_by_role("link", name="Broadband down").click()
    kim.see("In progress", "#moves")

    node.ctl("case", "resolve", case, "--message", "We have changed a part in your street.", token=sam)
    kim.see("Did this solve your problem?", "#answer")
    look(pictures, kim, "customer-resolved")
    page.get_by_role("button", name="Yes, this solved it").click()
    page.get_by_label("Anything to add?").fill("Quick work")
    page.get_by_role("button", name="Send rating").click()
    has_error("[name=rating][value='1']", "Choose a rating from 1 to 5.")
    look(pictures, kim, "customer-rating")
    page.get_by_role("radio", name="5").check()
    page.get_by_role("button", name="Send rating").click()
    kim.see("Thank you for your rating.", "#answer")
    assert node.ctl("case", "show", case, token=sam)[0]["survey"] == {"rating": 5, "text": "Quick work"}
    assert "CaseCluster" not in page.content()


def test_staff_see_the_email_that_the_customer_got(floor, outbox, pictures):
    """The preview is the email without its secret, in a frame that runs nothing."""
    eva, node = floor.eva, floor.node
    node.ctl("settings", "set", "centre-name", "Tallvik Fibre")
    node.ctl("settings", "set", "signature", "Kind regards,\n{agent}\n{company}")
    case, _ = floor.open("Dark hall")
    node.ctl("case", "resolve", case, "--message", "Change **the fuse**:\n1. Switch off\n2. <script>", token=floor.tokens["eva"])
    mail = until("the solution is mailed", lambda: outbox)[0][1]
    assert mail["From"].addresses[0].display_name == "Eva at Tallvik Fibre"
    assert mail.get_body("plain")["Content-Transfer-Encoding"] != "base64"
    shown = node.ctl("email", "preview", case, token=floor.tokens["eva"])[0]
    assert shown["html"].split() == re.sub(r"ccl_[\w-]+", "preview", mail.get_body("html").get_content()).split()
    eva.page.goto(f"{node.address}/email/preview?case={case}")
    frame = eva.page.frame_locator("iframe[sandbox='']")
    expect(frame.locator("dl")).to_contain_text("Eva at Tallvik Fibre <support@example.com>")
    expect(frame.get_by_role("link", name="Yes, this solved it")).to_have_css("background-color", "rgb(34, 87, 196)")
    pictures(eva, "email")
    unsaved = eva.page.request.get(f"{node.address}/email/frame?sender-name=Ask+{{agent}}&language=sv")
    assert "Ask Eva Lind" in unsaved.text() and "Var är min beställning?" in unsaved.text()
    assert "sandbox" in unsaved.headers["content-security-policy"]
