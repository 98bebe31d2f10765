"""Articles and a language model help an agent to write, and nothing leaves without the agent."""
import json
import re
import secrets
import urllib.parse
import urllib.request

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from models import ScriptedModel

REFUND = "We refund a double charge within 5 days."
ROUTER = "Switch the router off for ten seconds."
SECRET = "Give up to 200 crowns without asking."


def add_articles(node):
    node.ctl("settings", "set", "public-url", "https://help.example.com")
    node.ctl("article", "add", "refund", "--title", "Invoice charged twice", "--text", f"## Refunds\n\n{REFUND}", "--public",
             "--question", "My invoice was charged twice")
    node.ctl("article", "add", "router", "--title", "The router shows a red lamp", "--text", ROUTER, "--public")
    node.ctl("article", "add", "goodwill", "--title", "Goodwill for a wrong invoice", "--text", SECRET)


def replies(floor, case, count):
    def read():
        entries = floor.node.ctl("case", "history", case, token=floor.tokens["eva"])
        found = [entry for entry in entries if entry["kind"] == "reply" and entry["author"]["id"] == "eva"]
        return len(found) == count and found
    return until("the replies are stored", read)


def assert_accessible(page):
    faults = Axe().run(page, context=".desk").response["violations"]
    assert not [(fault["id"], fault["nodes"][0]["html"]) for fault in faults if fault["impact"] in ("serious", "critical")]


def test_an_agent_answers_with_articles(node, floor, pictures):
    eva, page, keyboard = floor.eva, floor.eva.page, floor.eva.page.keyboard
    field, titles, panel = page.locator("#composer textarea"), page.locator("#aids [data-read] span.cut"), page.locator("#aids .panel")
    case, mail = floor.mail("Wrong invoice", text="My invoice was charged twice.")
    node.ctl("case", "assign-to-me", case, token=floor.tokens["eva"])

    # The case can be answered while its suggestions are still on their way.
    add_articles(node)
    until("the articles are matched", lambda: "goodwill" in str(node.ctl("assistant", "suggest", "goodwill for a wrong invoice")))
    held = []
    page.route(f"**/suggestions/{case}", lambda route: held.append(route), times=1)
    with page.expect_request(f"**/suggestions/{case}"):
        page.goto(f"{node.address}/desk/mine/{case}", wait_until="load")
    eva.write("Hello Kim!")
    until("the request is held", lambda: page.evaluate("true") and held)[0].continue_()
    expect(titles.first).to_have_text("Invoice charged twice")
    expect(page.locator("#about #aids")).to_be_in_viewport(ratio=1)

    # An internal article can be read, and goes into a note only.
    page.locator("#read-goodwill").click()
    expect(panel).to_contain_text(SECRET)
    expect(page.locator("#take-goodwill")).to_have_count(0)
    pictures(eva, "suggestions-internal")
    assert_accessible(page)
    panel.get_by_role("button", name="Insert as internal note").click()
    expect(page.locator("#as-note")).to_be_checked()
    expect(field).to_have_value(SECRET)
    field.fill("")
    page.locator("#as-reply").check()

    # One key inserts the text and its link, and replaces no selected text. Undo brings the record back too.
    field.select_text()
    keyboard.press("Alt+1")
    written = f"Hello Kim!\n\n## Refunds\n\n{REFUND}\n\nRead more: https://help.example.com/help/refund"
    expect(field).to_have_value(written)
    expect(panel).to_be_empty()
    eva.press("Send and keep open")
    page.locator("#undo").get_by_role("button", name="Undo").click()
    expect(field).to_have_value(written)
    eva.send("Send and keep open")
    use = replies(floor, case, 1)[0]["articles"]
    assert (use["article"]["slug"], use["article"]["version"], use["suggested"][0]) == ("refund", 1, "refund")
    eva.see("From the article Invoice charged twice, version 1")
    expect(page.get_by_role("link", name="Add this question to the article")).to_have_count(0)

    # The suggestions follow the customer's last message.
    floor.mail("Re: Wrong invoice", answers=mail, text="Now the router shows a red lamp.")
    expect(titles.first).to_have_text("The router shows a red lamp")

    # An article that has been typed over is not recorded, but the suggestions are.
    keyboard.press("Escape")
    keyboard.press("i")
    expect(field).to_have_value(re.compile(ROUTER))
    field.select_text()
    keyboard.type("A technician comes.")
    eva.send("Send and keep open")
    use = replies(floor, case, 2)[1]["articles"]
    assert not use.get("article") and use["suggested"][0] == "router"

    # A search finds another article, and the desk then offers to teach it the question.
    keyboard.press("Escape")
    keyboard.press("h")
    keyboard.type("charged twice\n")
    expect(panel.get_by_role("button", name="Insert", exact=True)).to_be_focused()
    pictures(eva, "suggestions-preview")
    keyboard.press("Enter")
    expect(field).to_have_value(re.compile(REFUND))
    expect(panel).to_contain_text("This was not the first suggestion.")
    pictures(eva, "suggestions-other")
    eva.send("Send and keep open")
    assert replies(floor, case, 3)[2]["articles"]["suggested"][0] == "router"

    # An article that has become internal since it was suggested is only shown.
    expect(page.locator("#take-router")).to_be_visible()
    node.ctl("article", "set", "router", "--no-public")
    page.locator("#take-router").click()
    expect(panel).to_contain_text("Customers must not see this article.")
    expect(field).to_have_value("")
    keyboard.press("Escape")
    expect(panel).to_be_empty()

    page.set_viewport_size({"width": 360, "height": 740})
    pictures(eva, "suggestions-phone")
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    page.locator("#log").get_by_role("link", name="Add this question to the article").click()
    expect(page.locator("main textarea")).to_have_value("Now the router shows a red lamp.")
    page.goto(f"{node.address}/desk/mine/{case}")
    page.get_by_role("link", name="Save as article").click()
    expect(page.locator("main textarea[name=text]")).to_have_value("A technician comes.")


def test_a_chat_is_taken_over_with_a_summary_and_a_draft(node, floor, pictures):
    eva, page, keyboard = floor.eva, floor.eva.page, floor.eva.page.keyboard
    field, titles, panel = page.locator("#composer textarea"), page.locator("#aids [data-read] span.cut"), page.locator("#aids .panel")
    add_articles(node)
    node.ctl("article", "set", "router", "--ai-approved")
    node.ctl("settings", "set", "ai-chat-wait", "60s")
    node.ctl("queue", "set", "support", "--ai-agent")
    node.ctl("widget", "add", "shop", "--queue", "support")

    def say(path, text, token=None):
        body = urllib.parse.urlencode({"key": secrets.token_hex(16), "text": text, "name": "Ann"}).encode()
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        return urllib.request.urlopen(urllib.request.Request(f"{node.address}/chat/shop/{path}", body, headers), timeout=30).read()

    visitor = json.loads(say("begin", "Hi"))
    case = visitor["case"]
    say("lines", "My invoice was charged twice. I want to talk to a person.", visitor["token"])
    until("the AI agent has escalated", lambda: node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["status"] == "escalated")
    node.ctl("case", "assign-to-me", case, token=floor.tokens["eva"])

    with ScriptedModel(says="We refund it within 5 days [1], and add <b>999</b> crowns.") as model:
        node.ctl("settings", "set", "model-url", model.url)
        page.goto(f"{node.address}/desk/mine/{case}")
        eva.see("The customer asked for a person", "#log .handover")
        expect(titles.first).to_have_text("Invoice charged twice")

        # A draft waits outside the text. Its invented number is marked, also after it is inserted.
        field.fill("Hello Ann!")
        keyboard.press("Escape")
        keyboard.press("d")
        expect(panel.locator(".words mark")).to_have_text(["999"])
        expect(panel.locator(".words b")).to_have_count(0)
        expect(panel.locator(".sources li").first).to_have_text("1 Invoice charged twice")
        expect(field).to_have_value("Hello Ann!")
        pictures(eva, "suggestions-draft")
        assert_accessible(page)
        keyboard.press("d")
        expect(field).to_have_value("Hello Ann!\n\nWe refund it within 5 days, and add \\<b>999\\</b> crowns.")
        expect(panel).to_have_text(re.compile(r"^In no source, so check it: 999\s*$"))
        field.fill("")

        model.says = "Ann was charged twice.\nNext step: Refund her."
        page.get_by_role("button", name="Summarize").click()
        panel.get_by_role("button", name="Insert as internal note").click()
        expect(page.locator("#as-note")).to_be_checked()
        expect(field).to_have_value("Ann was charged twice.\n\nNext step: Refund her.")
        field.fill("")
        page.locator("#as-reply").check()

        model.fault = (500, "broken")
        page.get_by_role("button", name="Draft a reply").click()
        expect(panel.get_by_role("alert")).to_have_text("The language model gave no usable answer.")
        pictures(eva, "suggestions-error")

        # The chat goes on while the model is silent.
        model.fault, model.requests = "silent", []
        page.get_by_role("button", name="Summarize").click()
        expect(panel).to_contain_text("Summarizing…")
        say("lines", "And the router shows a red lamp", visitor["token"])
        expect(titles.first).to_have_text("The router shows a red lamp")
        until("the model is asked", lambda: model.requests)
        pictures(eva, "suggestions-waiting")
        panel.get_by_role("button", name="Cancel").click()
        expect(panel).to_be_empty()
        until("the node has hung up on the model", lambda: model.abandoned, 30)

    # The question to teach another article is the one before a courtesy.
    question = page.locator("#aids").get_attribute("data-question")
    say("lines", "Thanks!", visitor["token"])
    eva.see("Thanks!")
    expect(page.locator("#aids")).to_have_attribute("data-question", question)

    page.locator("#take-router").click()
    expect(field).to_have_value(re.compile(ROUTER))
    keyboard.press("Enter")
    eva.see("From the article The router shows a red lamp")
    keyboard.type("Does that help?\n")
    assert [bool(entry["articles"].get("article")) for entry in replies(floor, case, 2)] == [True, False]
