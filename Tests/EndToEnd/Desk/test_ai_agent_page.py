"""The reports on the AI agent, at the desk and in casectl."""
import re

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import Refused, until
from stage import Screen

FIXED_IP = ["Can I get a fixed IP address?", "I need a fixed IP address for my server"]


@pytest.mark.short
def test_a_supervisor_sees_results_unanswered_questions_and_thresholds(node, browser, pictures):
    node.ctl("agent", "add", "sam", "--team", "default", "--role", "supervisor", "--admin")
    node.ctl("agent", "add", "eva", "--team", "default")
    node.ctl("requester", "add", "ann", "--address", "ann@kund.example")
    sam, eva, ann = (node.ctl("token", "issue", name)[0]["secret"] for name in ("sam", "eva", "ann"))
    screen = Screen(browser, node.link("sam"))
    page = screen.page

    def visit(path, words):
        page.goto(f"{node.address}/ai-agent{path}")
        screen.see(words, "main")

    def ask(text):
        """Ann asks, and the AI agent answers or hands over."""
        case = node.ctl("case", "create", "--message", text, token=ann)[0]["id"]
        until("the AI agent acts", lambda: any(entry["articles"] or entry["hand_over"] for entry in node.ctl("case", "history", case, token=sam)))
        return case

    def questions():
        return [[question["text"] for question in group["questions"]] for group in node.ctl("assistant", "questions", token=sam)]

    visit("", "There are no articles yet.")
    screen.see("No queue uses the AI agent.", "main")
    for name, title, question in (("bulb", "Change the bulb", "How do I change the bulb?"), ("invoice", "Your invoice", "When is my invoice due?")):
        node.ctl("article", "add", name, "--title", title, "--question", question, "--text", f"{title}: see the leaflet.", "--public", "--automatic")
    node.ctl("article", "add", "recall", "--title", "Secret recall", "--text", "Say nothing.")
    node.ctl("queue", "set", "default", "--ai-agent")

    helped, rejected = ask("How do I change the bulb?"), ask("When is my invoice due?")
    node.ctl("case", "accept-solution", helped, token=ann)
    node.ctl("case", "reject-solution", rejected, token=ann)
    unknown = [ask(f"Hello,\n\n{text}") for text in FIXED_IP]
    quote = next(entry["articles"] for entry in node.ctl("case", "history", helped, token=ann) if entry["articles"])
    assert quote["article"] == {"id": "bulb", "title": "Change the bulb", "version": None}
    assert not quote["suggested"] and not quote["lead_thousandths"]
    assert questions() == [FIXED_IP[::-1], ["When is my invoice due?"]]
    assert [(day["resolved"], day["resolved_by_ai"]) for day in node.ctl("stats") if day["closed"]] == [(0, 1)]
    for token, verb in ((eva, "report"), (eva, "questions"), (ann, "report"), (None, "questions")):
        with pytest.raises(Refused, match="supervisor"):
            node.ctl("assistant", verb, token=token)

    # An agent sends the best suggestion, which settles that question and feeds the thresholds.
    page.goto(f"{node.address}/desk/all/{rejected}")
    screen.see("Article sent: Your invoice", "#log .handover")
    screen.see("Your invoice", "#aids")
    page.locator("#take-invoice").click()
    expect(page.locator("#composer textarea")).to_have_value(re.compile("see the leaflet"))
    screen.send()
    until("the reply is counted", lambda: node.ctl("assistant", "report")[0]["choices"] == 1)
    assert questions() == [FIXED_IP[::-1]]

    visit("", "Articles that it may send: 2 of 3")
    expect(page.locator(".figures dd:not(.soft)")).to_have_text(["4", "2", "1", "3"])
    expect(page.get_by_role("row", name="Your invoice").locator(".number")).to_have_text(["1", "0", "1", "1"])
    assert not Axe().run(page).response["violations"]
    pictures(screen, "ai-agent")
    page.get_by_role("row", name="The answer did not help").get_by_role("link").click()
    expect(page.locator("main tbody a")).to_have_text(["When is my invoice due?"])
    pictures(screen, "ai-agent-cases")

    page.goto(f"{node.address}/articles/bulb")
    expect(page.locator(".article-facts dd")).to_have_text(["1", "1", "0", "0"])
    pictures(screen, "article-usage")

    visit("/threshold", "Based on 1 case")
    expect(page.get_by_role("row", name="In use").locator("td")).to_have_text(["0.20 In use", "1 (100%)", "1 (100%)", "0", "0"])
    pictures(screen, "ai-agent-threshold")
    screen.submit(threshold="high")
    screen.see("Enter a number from 0 to 1", "main")
    expect(page.locator("[name=threshold]")).to_have_value("high")
    screen.submit(threshold="0,25")
    expect(page.get_by_role("row", name="In use")).to_contain_text("0.25")

    visit("/questions", "1 similar question")
    pictures(screen, "ai-agent-questions")
    page.get_by_role("link", name="Write an article").click()
    expect(page.locator("[name=questions]")).to_have_value(re.compile(FIXED_IP[1]))

    # Erasure takes a case out of the numbers and the list, and a new article takes its question out.
    node.ctl("case", "erase", unknown[1], "--yes", token=sam)
    assert questions() == [FIXED_IP[:1]]
    assert node.ctl("assistant", "report")[0]["handed_over"] == 2
    node.ctl("article", "add", "ip", "--title", "A fixed IP address", "--question", FIXED_IP[0], "--text", "Order one on your page.")
    until("the article answers the question", lambda: questions() == [])
