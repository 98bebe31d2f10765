"""From an empty data directory to a teammate who answers a real email, in the browser alone. Makes the README's pictures."""

import re

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import ROOT, until
from mailsystem import IMAP, PASSWORD, SMTP, letter, text
from stage import HOLD_REPLIES, Screen

# One of them opens the menu beside "Send".
CLICKS_MAX = 7
ANSWER = "Hello Ann,\n\nSorry about that! A red FIBRE light means that no signal arrives. Could you check the yellow cable at both ends?"


class Newcomer(Screen):
    """Opens the link that casenode has printed. Counts the browser's clicks, and remembers the words that were pressed."""

    def __init__(self, browser, node):
        self.context = browser.new_context(reduced_motion="reduce", viewport={"width": 1440, "height": 900})
        self.clicks, self.pressed = [], set()
        self.context.expose_function("clicked", lambda: self.clicks.append(1))
        self.context.add_init_script("addEventListener('pointerdown', () => clicked(), true)")
        self.context.add_init_script(HOLD_REPLIES)
        self.page = self.context.new_page()
        self.page.on("pageerror", lambda error: Screen.faults.append(str(error)))
        self.page.goto(re.search(r"desk: (\S+)", node.cluster.log(1))[1])
        self.settle()

    def click(self, words, where="body"):
        self.pressed.add(words)
        self.page.locator(where).locator("a:visible, button:visible").filter(has=self.page.get_by_text(words, exact=True)).or_(
            self.page.locator(where).locator(f"a:visible:text-is('{words}'), button:visible:text-is('{words}')")).first.click()
        self.settle()

    def fill(self, **values):
        for name, value in values.items():
            self.page.locator(f"main [name='{name}']").fill(value)

    def has_done(self, count):
        self.see(f"{count} of 10 done", ".checklist > header", 30)


def answer_a_sample(mia, pictures):
    mia.page.get_by_label("Your name").click()
    for value in "Mia Ek", "mia@kund.example", "Tallvik Fibre":
        mia.page.keyboard.insert_text(value)
        mia.page.keyboard.press("Tab")
    mia.click("Create account")
    mia.see("Welcome, Mia", "main", 30)
    pictures(mia, "welcome")
    mia.page.keyboard.press("Control+k")
    mia.page.keyboard.type("Available\n")
    mia.see("Available", "#availability summary")
    mia.click("Try with samples")
    mia.see("FIBRE light", seconds=30)
    expect(mia.page.locator("#cases li[id]")).to_have_count(7)
    expect(mia.page.locator("#aids")).to_contain_text("No internet, and a red light")
    mia.see("First response by", "#moves .soon")
    mia.see("Berg Translations", "#customer")
    expect(mia.page.locator("#customer .others li")).to_have_count(2)
    expect(mia.page.locator("#log img")).not_to_have_js_property("naturalWidth", 0)
    mia.page.locator("#composer [role=textbox]").click()
    mia.page.keyboard.insert_text(ANSWER)
    pictures(mia, "desk", without="#rings, #strips, #log .sample")
    mia.page.get_by_label("More ways to send").click()
    mia.click("Send and resolve")
    mia.send_now()
    assert 0 < len(mia.clicks) <= CLICKS_MAX

    mia.see("bank-statement.pdf")
    mia.write("We have refunded one of them.")
    mia.pressed.add("Send")
    mia.send()
    mia.click("Resolved", "#views")
    mia.page.locator("#cases li a", has_text="No internet").click()
    mia.see("Resolved", "#moves .facts")
    mia.see("Delivered")
    mia.click("See what Ann received")
    email = mia.page.frame_locator("iframe").locator("body")
    expect(email).to_contain_text("Mia at Tallvik Fibre")
    expect(email).to_contain_text("check the yellow cable")
    mia.click("Back to the case")
    expect(mia.page.locator("#problems:visible")).to_have_count(0)


def follow_the_checklist(mia, node, pictures):
    mia.click("Get started")
    mia.has_done(0)
    mia.click("Other mailbox (IMAP)")
    mia.fill(address="help@example.com", imap=IMAP, smtp=SMTP, password="wrong")
    mia.page.locator("main button.primary").click()
    mia.see("refused the user name or the password", "#field-password-error", 30)
    expect(mia.page.locator("[name=password]")).to_have_value("wrong")
    mia.fill(password=PASSWORD)
    mia.page.locator("main button.primary").click()
    mia.see("Saved", "main [role=status]", 30)
    mia.click("Back")
    mia.has_done(1)
    mia.fill(signature="Kind regards,\n{agent}, {company}")
    expect(mia.page.frame_locator("iframe").locator("body")).to_contain_text("Mia Ek, Tallvik Fibre")
    pictures(mia, "checklist", without="#rings, #strips")
    found = Axe().run(mia.page, options={"iframes": False})
    assert not found.violations_count, found.generate_report()
    mia.click("Save")
    mia.has_done(2)
    expect(mia.page.get_by_label("Public URL")).to_have_value(node.address)
    mia.click("Use this address")
    mia.has_done(3)
    mia.click("Set hours")
    mia.page.locator("[name=business-hours]").select_option("weekly")
    mia.click("Save")
    mia.has_done(4)
    mia.click("Set targets")
    mia.fill(**{"sla-targets.all.first_response": "4"})
    mia.click("Save")
    mia.has_done(5)
    mia.fill(name="Eva Lind", email="eva@kund.example")
    mia.click("Send invitation")
    mia.has_done(6)
    mia.see("Invited", ".teammates")
    pictures(mia, "checklist-nearly-done")

    mia.click("Settings", "#views")
    mia.click("Saved replies and macros")
    mia.click("Add saved reply")
    mia.fill(name="technician", text="A technician will come tomorrow.")
    mia.click("Add")
    mia.see("Saved", "main [role=status]")


def answer_a_real_email(post, node, browser):
    question = letter("The line is down", "Nothing works.")
    post.send(question)
    eva = Screen(browser, re.search(r"http\S+", text(post.take("eva")))[0])
    until("the email is a case", lambda: "The line is down" in eva.page.goto(f"{node.address}/desk/unassigned").text())
    eva.page.locator("#cases li a", has_text="The line is down").click()
    eva.see("Nothing works.")
    eva.see("First response by", "#moves")
    eva.page.locator("#composer textarea").press_sequentially("/tech")
    eva.page.get_by_role("option", name="technician").click()
    eva.send()
    answer = post.take("ann")
    assert answer["From"] == "Eva at Tallvik Fibre <help@example.com>" and answer["In-Reply-To"] == question["Message-ID"]
    assert "A technician will come tomorrow." in text(answer) and "Eva Lind, Tallvik Fibre" in text(answer)


def remove_the_samples(mia):
    mia.click("My cases")
    mia.page.locator("#cases li a", has_text="Charged twice").click()
    mia.see("A refund to the same account is fine", seconds=30)
    mia.click("Remove samples")
    mia.see("Try with samples", "main", 30)
    for view, count in ("Trash", 0), ("All cases", 1):
        mia.click(view, "#views")
        mia.see(view, "#views [aria-current]")
        expect(mia.page.locator("#cases li[id]")).to_have_count(count)
    mia.click("Get started")
    mia.click("Hide the checklist")
    mia.see("See unassigned cases", "main")
    expect(mia.page.get_by_role("link", name="Get started")).to_have_count(0)


def test_a_newcomer_answers_a_sample_and_sets_the_desk_up(post, node, browser, pictures):
    mia = Newcomer(browser, node)
    answer_a_sample(mia, pictures)
    follow_the_checklist(mia, node, pictures)
    answer_a_real_email(post, node, browser)
    remove_the_samples(mia)
    guide = (ROOT / "Deploy/Guide/install.md").read_text().split("## The first five minutes")[1].split("\n## ")[0]
    assert set() < set(re.findall(r"\*\*(.+?)\*\*", " ".join(guide.split()))) <= mia.pressed
