"""Suggested articles and the AI agent, as a chat's visitor meets them."""
from playwright.sync_api import expect

from shop import Sam, Shop, Visitor, check_accessibility, inner

ARTICLES = {
    "bulb": ("Change the bulb", "How do I change the bulb?", "Unplug the lamp **first**.\n\n1. Turn the shade.\n2. Fit a <img src=x> new bulb."),
    "return-lamp": ("Return a lamp", "Can I return my order?", "Send it back within 30 days."),
    "return-shade": ("Return a shade", "Can I return my order?", "Shades go back in their box."),
}


def test_a_visitor_reads_articles_gets_answers_and_reaches_a_person(node, browser):
    sam = Sam(node)
    for name, (title, question, text) in ARTICLES.items():
        node.ctl("article", "add", name, "--title", title, "--question", question, "--text", text, "--public", "--ai-approved")
    node.ctl("article", "add", "recall", "--title", "Secret bulb recall", "--question", "How do I change the bulb?", "--text", "Say nothing.")
    with Shop(node.address.rpartition(":")[2]) as shop:
        node.ctl("widget", "add", "shop", "--site", shop.address)

        def button(visitor, name):
            return visitor.frame.get_by_role("button", name=name, exact=True)

        # Without the AI agent, an article can be read before any case exists, and the draft stays.
        ann = Visitor(browser).open(shop.address)
        ann.box.fill("How do I change the bulb?")
        expect(ann.frame.locator("#suggestions button").first).to_have_text("Change the bulb")
        expect(ann.frame.locator("body")).not_to_contain_text("Secret")
        expect(button(ann, "Talk to a person")).to_be_hidden()
        button(ann, "Change the bulb").click()
        expect(ann.frame.locator("#log article strong")).to_have_text("first")
        expect(ann.frame.locator("#log img")).to_have_count(0)
        expect(ann.box).to_have_value("How do I change the bulb?")
        assert not sam.do("list")
        ann.say("Can I return my order?")
        expect(button(ann, "Return a lamp")).to_be_visible()
        sam.do("reply", sam.case("Can I return my order?"), "Yes")
        ann.has("Can I return my order?", "Yes")
        expect(ann.frame.locator("#number")).to_contain_text("#1000")
        expect(ann.frame.locator("#suggestions")).to_be_hidden()

        # The AI agent answers although no person is there. Its articles open in place, and add no line.
        node.ctl("settings", "set", "ai-chat-wait", "60s")
        node.ctl("queue", "set", "default", "--ai-agent")
        bob = Visitor(browser, viewport={"width": 320, "height": 568}).open(shop.address)
        bob.see("Our AI agent replies first", "header")
        expect(button(bob, "Talk to a person")).to_be_visible()
        expect(bob.frame.locator("#contact")).to_be_hidden()
        bob.say("Can I return my order, please?")
        bob.see("The AI agent is a program, not a person.", "#log")
        expect(button(bob, "That helped")).to_be_visible()
        button(bob, "Return a shade").click()
        bob.see("Shades go back in their box.", "#log article")
        expect(bob.frame.locator("#log .line.mine")).to_have_count(1)
        expect(bob.frame.get_by_role("link", name="Open in the help center")).to_have_attribute("href", "/help/return-shade")
        bob.say("thanks, that helped")
        bob.see("Did that help", "#log")
        expect(button(bob, "That helped")).to_be_visible()
        check_accessibility(inner(bob))
        case = sam.case("Can I return my order, please?")
        button(bob, "That helped").click()
        bob.see("How did we do?")
        bob.say("Thank you!")
        bob.see("You are welcome!", "#log")
        expect(bob.frame.locator("#hand-over")).to_be_empty()
        assert sam.do("show", case)[0]["status"] == "closed"

        # A later question that goes to people ends the offer.
        dan = Visitor(browser).open(shop.address)
        dan.say("How do I change the bulb, please?")
        expect(button(dan, "That helped")).to_be_visible()
        dan.say("My invoice is wrong")
        expect(dan.frame.locator("#hand-over")).not_to_be_empty()
        expect(dan.frame.locator("#quick button:visible")).to_have_count(0)

        # The button's own words must be understood in each language.
        eva = Visitor(browser)
        eva.page.goto(f"{shop.address}/sv")
        eva.button.click()
        eva.frame.locator("#text").fill("How do I change the bulb?")
        eva.frame.locator("#text").press("Enter")
        expect(button(eva, "Change the bulb")).to_be_visible()
        button(eva, "Prata med en människa").click()
        eva.see("Ingen är ledig just nu.", "#hand-over")
        expect(eva.frame.locator("#contact")).to_be_visible()
        expect(eva.frame.locator("#quick button:visible")).to_have_count(0)
        case = sam.case("How do I change the bulb?")
        assert sam.do("show", case)[0]["status"] == "escalated"
        sam.do("assign-to-me", case)
        eva.see("Vi kopplar dig till en medarbetare", "#hand-over")
        sam.do("reply", case, "Hej!")
        eva.see("Sam Holm", "h1")
        expect(eva.frame.locator("#hand-over")).to_be_empty()
        expect(eva.frame.locator("#quick button:visible")).to_have_count(0)
