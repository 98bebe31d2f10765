"""People beside agent and customer: other senders, reviewers, and the buttons that each role is shown."""

import itertools

import pytest
from playwright.sync_api import expect

from stage import Screen

pytestmark = pytest.mark.long


class Office:
    def __init__(self, node, browser):
        self.node, self.browser, self.numbers = node, browser, itertools.count()
        node.ctl("agent", "add", "eva", "--team", "default", "--maximum", "100")
        node.ctl("agent", "add", "sam", "--role", "supervisor")
        node.ctl("agent", "add", "rita", "--role", "reviewer", "--team", "default")
        node.ctl("agent", "add", "bot", "--role", "ai-agent", "--queue", "default")
        node.ctl("requester", "add", "ann", "--address", "ann@kund.example")
        node.ctl("requester", "add", "cia", "--address", "cia@kund.example")
        self.tokens = {name: node.ctl("token", "issue", name)[0]["secret"] for name in ("eva", "sam")}

    def screen(self, name):
        return Screen(self.browser, self.node.link(name), locale="en")

    def case(self, *words):
        return self.node.ctl("case", *words, token=self.tokens["eva"])[0]

    def mail(self, sender="Ann <ann@kund.example>", case=None, text="The lamp is dark."):
        subject = f"Re: Lamp [Case {case}]" if case else "Lamp"
        mail = f"From: {sender}\nTo: support@example.com\nSubject: {subject}\nMessage-ID: <{next(self.numbers)}@kund.example>\n\n{text}\n"
        return self.node.ctl("intake", "mail", "-", token=self.tokens["sam"], given=mail)[0]["id"]


@pytest.fixture
def office(node, browser):
    return Office(node, browser)


def test_marking_a_sender_decides_what_their_next_email_does(office, pictures):
    """Each of the four choices below a sender changes what their next mail does."""
    office.node.ctl("queue", "set", "default", "--address", "support@example.com")
    office.node.ctl("settings", "set", "mail-relay", "smtp://127.0.0.1:9")
    eva = office.screen("eva")

    def press(sender, button):
        case = office.mail()
        office.case("take", case)
        office.case("request-info", case, "--text", "Which lamp?")
        assert office.mail(sender, case, "The one in the hall.") == case
        assert office.case("show", case)["status"] == "pending", "a stranger moves nothing"
        eva.page.goto(f"{office.node.address}/desk/mine/{case}")
        pictures(eva, "sender")
        eva.page.get_by_text("This sender is not the customer").click()
        eva.page.get_by_role("button", name=button).click()
        return case

    home, ben, shop = "Ann at home <ann@home.example>", "Ben <ben@kund.example>", "Shop <robot@shop.example>"
    case = press(home, "Add ann@home.example to the profile of Ann")
    eva.see("Undo")
    eva.see("ann@home.example", "#customer .ways")
    assert office.case("show", office.mail(home, case))["status"] == "open"
    office.case("close", case, "--notes", "done")
    follow_up = office.case("show", office.mail(f"{home}\nCc: eve@evil.example", case))
    assert follow_up["copies"] == [], "only Ann says who gets her answers"
    assert follow_up["id"] != case and follow_up["requester"]["address"] == "ann@kund.example"
    assert office.mail(home, case) == follow_up["id"]

    case = press("Cia <cia@kund.example>", "Add cia@kund.example to the profile of Ann")
    eva.see("belongs to another customer", "#notice")
    pictures(eva, "sender-refused")
    assert office.case("show", case)["senders"] == [], "the address is another customer's"

    case = press(ben, "Split into a new case")
    eva.page.locator("#log small a.link").click()
    eva.see("ben@kund.example", "#customer")
    eva.see("The one in the hall.")
    expect(eva.page.locator("#log")).not_to_contain_text("The lamp is dark.")
    assert office.mail(ben, case) == office.case("show", case)["links"][0]["id"], "Ben goes on in his own case"

    case = press(shop, "Mark as automated sender")
    eva.see("Undo")
    office.mail(shop, case, "Your parcel is on its way.")
    eva.see("Your parcel is on its way.", "#log .machine")
    pictures(eva, "sender-marked")
    eva.page.get_by_role("button", name="Undo").click()
    eva.see("robot@shop.example unmarked by eva")

    case = press(ben, "Add ben@kund.example as Cc")
    eva.see("ben@kund.example", "#people label.in")
    assert office.case("show", office.mail(case=case))["copies"] == ["ben@kund.example"], "also if Ann leaves him out"
    office.case("comment", case, "--text", "For you alone.", "--without", "ben@kund.example")
    assert office.case("show", office.mail(case=case))["copies"] == []


def test_a_reviewer_reviews_and_a_customer_withdraws(office, pictures):
    """A reviewer's remarks stay inside. The customer's "Delete" takes the case off their page, and keeps the evidence."""
    case = office.mail()
    office.case("take", case)
    office.case("propose-solution", case, "--note", "fuse", "--message", "Change the fuse.")
    rita = office.screen("rita")
    rita.page.get_by_role("link", name="Resolved", exact=True).click()
    rita.page.locator(f"#cases a[href$='{case}']").click()
    rita.page.locator("#moves summary").click()
    rita.page.get_by_label("Remarks").fill("A little curt.")
    pictures(rita, "review")
    rita.page.locator("#do-review button").click()
    rita.see("A little curt.")
    assert office.case("show", case)["review"] == {"mark": 5, "remarks": "A little curt."}
    ann = office.screen("ann")
    ann.page.goto(f"{office.node.address}/my/{case}")
    ann.see("Change the fuse.")
    assert "curt" not in ann.page.content()
    ann.page.locator("form[action$=withdraw] button").click()
    ann.page.wait_for_url("**/my")
    assert case not in ann.page.content() and office.case("show", case)["status"] == "closed"


# Collects the URL and form data of each submit button, after filling in empty required fields.
BUTTONS = """() => [...document.querySelectorAll('form[method=post] button:not([type=button])')].map(button => {
    for (const field of button.form.querySelectorAll('[required]')) field.value ||= 'x';
    return [button.getAttribute('formaction') ?? button.form.getAttribute('action'), Object.fromEntries(new FormData(button.form, button))];
}).filter(([address]) => address != '/signout')"""


def test_no_role_is_shown_a_forbidden_button(office):
    """No link and no button that a reviewer, an AI agent or an admin is shown ends in "not for your role"."""
    address = office.node.address
    for name in ("rita", "bot", "admin"):
        page, pressed = office.screen(name).page, 0
        links, files = (set(page.eval_on_selector_all(f"a[href^='/']{kind}", "all => all.map(a => a.getAttribute('href'))"))
                        for kind in (":not([download])", "[download]"))
        assert all(page.request.get(address + link).ok for link in files), f"{name}: {files}"
        case = office.mail("Ben <ben@kund.example>", office.mail())
        for link in sorted(link for link in links if link.count("/") < 3) + [f"/desk/waiting/{case}"]:
            assert page.goto(address + link).ok, f"{name}: {link}"
            for target, fields in page.evaluate(BUTTONS):
                status = page.request.post(address + target, form=fields, headers={"Origin": address}, max_redirects=0).status
                assert status != 403 and status < 500, f"{name}: {link}: {target}: {status}"
                pressed += status < 400
        assert pressed, name
