"""An agent holds chats at the desk. The visitors use the widget's routes, without its frame."""
import http.client
import json
import re
import secrets
import subprocess
import threading
import urllib.parse
import urllib.request

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import BIN, DESK, until
from crm import Api
from stage import Screen

COUNT_TONES = """
  window.tones = 0;
  const start = OscillatorNode.prototype.start;
  OscillatorNode.prototype.start = function (...times) { window.tones++; start.apply(this, times); };"""


class Visitor:
    def __init__(self, node, text, **details):
        self.address, self.headers, self.events = f"{node.address}/chat/shop", {}, []
        begun = json.loads(self.post("begin", text=text, **details))
        self.case, self.headers = begun["case"], {"Authorization": f"Bearer {begun['token']}"}

    def post(self, path, **values):
        body = urllib.parse.urlencode({"key": secrets.token_hex(16), **values}).encode()
        return urllib.request.urlopen(urllib.request.Request(f"{self.address}/{path}", body, self.headers), timeout=30).read()

    def stream(self):
        return urllib.request.urlopen(urllib.request.Request(f"{self.address}/events?after=0", headers=self.headers))

    def listen(self):
        def read(stream):
            try:
                for line in stream:
                    if line.startswith(b"data:"):
                        self.events.append(json.loads(line[5:]))
            except (OSError, http.client.HTTPException):
                pass  # The node stops when the test ends.
        threading.Thread(target=read, args=[self.stream()], daemon=True).start()
        until("the visitor's stream has begun", lambda: self.got("state"))

    def got(self, kind):
        return [event for event in self.events if event["type"] == kind]


@pytest.fixture
def eva(node, browser, samples):
    node.ctl("widget", "add", "shop", "--queue", "support")
    node.ctl("queue", "set", "support", "--accept-timeout", "1h")
    screen = Screen(browser, samples[0])
    screen.set_availability("Available")
    screen.see("3", "#count-mine")
    return screen


def test_an_agent_holds_several_chats(node, eva, pictures):
    page, keyboard = eva.page, eva.page.keyboard
    field = page.locator("#composer [role=textbox]")
    page.evaluate(f"() => {{ {COUNT_TONES} }}")

    ann = Visitor(node, "My parcel has not come", name="Ann Lind", address="ann@example.org")
    ann.listen()
    eva.see("Chat from Ann Lind (Unverified)", "#rings")
    until("the chat rings", lambda: page.evaluate("tones"))
    pictures(eva, "chat-rings")
    page.locator("#rings").get_by_role("button", name="Accept").click()
    expect(field).to_be_focused()
    eva.see("Unverified", "#customer")

    # Lines that are typed faster than they are stored arrive once and in order.
    lines = ["Hi Ann!", "Let me look.", "One\nmoment"]
    keyboard.type("Hi Ann!\nLet me look.\nOne")
    keyboard.press("Shift+Enter")
    keyboard.type("moment\nIt left")
    until("Ann has the lines", lambda: len(ann.got("line")) == 4)
    assert [line["text"].replace("\r", "") for line in ann.got("line")[1:]] == lines
    until("Ann is told that Eva types", lambda: ann.got("typing"))
    expect(page.locator(".log .line.us")).to_have_text([re.compile(r"\s".join(line.split()) + "$") for line in lines])
    eva.see("Not seen yet")
    eva.see("Open", "#moves .facts")
    expect(page.locator("#undo")).to_have_count(0)

    # The visitor's news leaves the draft, and the lines that are there, alone.
    page.locator("#log .line").first.evaluate("line => line.isKept = true")
    ann.post("seen", number=ann.got("line")[-1]["number"])
    eva.see("Seen", "#log .receipt")
    until("Eva is told that Ann types", lambda: ann.post("typing") is not None and page.locator("#visitor .typing").is_visible())
    pictures(eva, "chat-typing")
    ann.post("lines", text="It is order 1042")
    eva.see("It is order 1042")
    keyboard.type(" our store")
    expect(field).to_have_text("It left our store")
    expect(page.locator("#notice")).to_be_hidden()
    assert page.locator("#log .line").first.evaluate("line => line.isKept")

    # Declining stays in the open chat. Accepting works from the text field.
    cy = Visitor(node, "Do you sell lamps?", name="Cy")
    page.locator("#rings .ring", has_text="Chat from Cy").get_by_role("button", name="Decline").click()
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    until("the chat is declined", lambda: any(entry["action"] == "decline" for entry in node.ctl("case", "history", cy.case, token=sam)))
    # It would ring again after a minute.
    node.ctl("case", "close", cy.case, "Gone", token=sam)
    Visitor(node, "Can I pay by invoice?", name="Bo Ek")
    eva.see("Chat from Bo Ek", "#rings")
    expect(field).to_have_text("It left our store")
    field.focus()
    keyboard.press("Alt+a")
    eva.see("Can I pay by invoice?")
    expect(field).to_be_focused()
    expect(page.locator("#rings .read")).to_have_count(2)

    # A line in another chat leads back to it, and to its draft.
    ann.post("lines", text="Are you there?")
    expect(page.locator(f"#ring-{ann.case}:not(.read)")).to_contain_text("Are you there?")
    pictures(eva, "chat-other-line")
    keyboard.press("Alt+a")
    expect(field).to_have_text("It left our store")
    expect(field).to_be_focused()
    keyboard.press("Enter")
    until("Ann has the reply", lambda: ann.got("line")[-1]["text"] == "It left our store")

    # An offer is on a page that loads while it rings.
    di = Visitor(node, "Are you open today?", name="Di")
    eva.see("Chat from Di", "#rings")
    pictures(eva, "chat-third")
    assert not [fault for fault in Axe().run(page).response["violations"] if fault["impact"] in ("serious", "critical")]
    page.goto(f"{node.address}/dashboard")
    eva.see("Chat from Di", "#rings")

    # A supervisor gets the team's chat when no agent can take it. This visitor gives no name.
    node.ctl("case", "close", di.case, "Gone", token=sam)
    eva.set_availability("Away")
    node.ctl("agent", "presence", "available", token=sam)
    ed = Visitor(node, "Is anybody there?", page="shop.test/cart")
    until("the chat rings for Sam", lambda: node.ctl("case", "show", ed.case, token=sam)[0]["assignee"] == "sam")
    page.goto(f"{node.address}/desk/mine/{ed.case}")
    eva.see(re.compile(r"Visitor [0-9A-F]{4}"), "#customer")
    eva.see("shop.test/cart", "#customer")


# The conversation as a reader and a screen reader get it.
ENTRIES = """() => [...document.querySelectorAll("#log > li")].map(item => `${item.id} ${item.textContent}`)"""


def test_a_hundred_updates_leave_the_page_alone(node, eva):
    """Lines, notes and changes of the case, with a lost stream between them. The page ends as a fresh one begins."""
    page, field = eva.page, eva.page.locator("#composer [role=textbox]")
    node.ctl("settings", "set", "visitor-lines", "1000")
    node.cluster.issue("sam")
    sam, ann = Api(node.cluster, "sam"), Visitor(node, "My parcel has not come", name="Ann Lind")
    page.locator("#rings").get_by_role("button", name="Accept").click()
    expect(field).to_be_focused()
    page.keyboard.type("Half a line")
    page.locator("summary[data-key=P]").click()
    page.locator("#do-park [name=reason]").fill("Waits for the carrier")
    page.evaluate("""() => {
      document.activeElement.setSelectionRange(6, 9);
      window.before = [document.activeElement, ...document.querySelectorAll("#composer [role=textbox], #log > .line, #cases li a")];
      window.updates = 0;
      document.addEventListener("page:updated", () => updates++);
    }""")
    fetched = []
    page.on("request", lambda request: "only=case" in request.url and fetched.append(request.url))
    for number in range(100):
        if number % 25 == 10:
            sam("Cases/Execute", case_id=ann.case, note={"text": f"Word {number}."})
        else:
            ann.post("lines", text=f"Word {number}.")
        page.wait_for_function("words => document.querySelector('#log').textContent.includes(words)", arg=f"Word {number}.")
    assert page.evaluate("updates") >= 100
    assert len(fetched) < 20, "a line comes with the stream"
    sam("Cases/Execute", case_id=ann.case, update={"priority": "high"})
    eva.see("High", "#customer dd summary:has(.soon)")
    node.ctl("case", "redact", ann.case, "--words", "parcel", token=sam.token)
    eva.see("My XXXXXX has not come")
    assert page.evaluate("before[0] === document.activeElement && before.every(part => part.isConnected)")
    assert page.evaluate("before[0].value.slice(before[0].selectionStart, before[0].selectionEnd)") == "for"
    expect(field).to_have_text("Half a line")

    # The lines that came while the node was away are there once, and in order.
    page.context.set_offline(True)
    node.kill()
    node.start()
    for number in range(3):
        ann.post("lines", text=f"Missed {number}.")
    page.context.set_offline(False)
    eva.see("Missed 2.")
    shown = page.evaluate(ENTRIES)
    page.goto(f"{node.address}/desk/mine/{ann.case}?all=1")
    assert shown == page.evaluate(ENTRIES)

    # The menus that no update holds are current when they open, and the availability follows another client.
    node.ctl("agent", "add", "nina", "--team", "support", "--display-name", "Nina Berg")
    page.locator("summary[data-key=T]").click()
    eva.see("Nina Berg", "#do-transfer-to-queue")
    node.ctl("agent", "presence", "away", token=node.ctl("token", "issue", "eva")[0]["secret"])
    eva.see("Away", "#availability summary")


def test_the_desk_says_that_a_visitor_has_left(node, eva, pictures):
    node.ctl("settings", "set", "chat-email-delay", "5s")
    bo = Visitor(node, "Can I pay by invoice?", name="Bo")
    with bo.stream() as stream:
        next(line for line in stream if b'"state"' in line)
        eva.page.locator("#rings").get_by_role("button", name="Accept").click()
        expect(eva.page.locator("#composer [role=textbox]")).to_be_focused()
    eva.page.keyboard.type("Yes, you can.\n")
    eva.see("Bo has left, and gave no email address.", "#visitor", seconds=40)
    eva.see("Not seen, no address")
    pictures(eva, "chat-left")
    with bo.stream():
        expect(eva.page.locator("#visitor")).not_to_contain_text("has left")


def test_the_benchmark_gets_every_line_through(node):
    subprocess.run([
        f"{BIN}/casebench", "chat", "--plaintext", "--server", node.cluster.address(1),
        "--admin-token-file", node.cluster.token_file("admin"), "--desk", node.cluster.address(1, DESK),
        "--chats", "6", "--idle", "4", "--emails", "10", "--teams", "2", "--pause", "500ms", "--warm-up", "0s", "--duration", "2s",
    ], check=True)
