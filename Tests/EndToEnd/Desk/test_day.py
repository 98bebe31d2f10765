"""A working day: 30 cases by mail, chat and call, two agents and their supervisor, everything in browsers.

What arrives comes by the API, as a mailbox, a chat widget and a telephone exchange hand it in."""

import json
import time

import pytest
from playwright.sync_api import expect

from cluster import PATIENCE_SECONDS
from stage import Screen

CASES = 30
MATTERS = ["Lamp blinks", "Invoice twice", "New address", "No signal", "Router asks for a password", "Parcel is late"]


def contacts(folder):
    """A third of them by mail, by chat, and by call."""
    begun = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    for number in range(CASES):
        title = f"{MATTERS[number % len(MATTERS)]} {number:02}"
        name, address = f"Customer {number}", f"customer{number}@kund.example"
        kind = ("mail", "chat", "call")[number % 3]
        (folder / kind).mkdir(parents=True, exist_ok=True)
        if kind == "mail":
            text = (
                f"From: {name} <{address}>\nTo: support@example.com\nSubject: {title}\n"
                f"Message-ID: <day-{number}@kund.example>\n\nIt began this morning.\n"
            )
        elif kind == "chat":
            text = json.dumps({
                "chatID": f"day-{number}", "widget": "web", "startedAt": begun, "subject": title,
                "visitor": {"name": name, "email": address, "verified": True},
                "messages": [{"at": begun, "from": "visitor", "name": name, "text": "Is anybody there?"}],
            })
        else:
            text = json.dumps({
                "callID": f"day-{number}", "direction": "inbound", "callerNumber": f"+4670123{number:04}",
                "callerName": name, "dialledNumber": "+46846500400", "startedAt": begun, "subject": title,
                "summary": "Calls back when there is news.",
            })
        (folder / kind / f"{number}.{'eml' if kind == 'mail' else 'json'}").write_text(text)


class Worker(Screen):
    """A member of staff, who works off what they are given."""

    def next_case(self):
        """Opens the first case that asks for an answer, and returns its title; false where there is none."""
        rows = self.page.locator("#cases li:not(.gone):is([data-stage=to-answer], [data-stage=offered]) a")
        self.page.mouse.move(700, 5)
        self.show_arrived()
        # The list is read once, because a case that arrives can become its first.
        if not (titles := rows.locator("b").all_inner_texts()):
            return False
        rows.filter(has_text=(title := titles[0])).click()
        expect(self.page.locator("#title")).to_have_text(title)
        self.page.keyboard.press("a")
        self.see("Open", "#moves .facts")
        return title

    def solve(self, text):
        case = self.page.locator("#moves").get_attribute("data-case")
        # A call counts as answered, so the key alone resolves it. A visitor's chat has no time for undo.
        is_answered = self.page.locator("[value=resolve][data-required]").count() == 0
        waits = not is_answered and self.page.locator("[data-delay]").count()
        self.page.keyboard.press("s")
        if not is_answered:
            self.page.keyboard.type(text)
            self.page.keyboard.press("Control+Shift+Enter")
        if waits:
            self.send_now()
        # The next case opens, and the resolved one is no longer in the work list.
        expect(self.page.locator(f"#moves[data-case='{case}'], main[aria-busy], #case-{case}:not(.gone)")).to_have_count(0)


@pytest.mark.long
def test_a_working_day_ends_with_every_case_answered(node, browser):
    admin = Screen(browser, f"{node.address}/signin#{node.token}")
    node.ctl("queue", "set", "default", "--address", "support@example.com")
    agents = [Worker(browser, admin.invite(name, "agent")) for name in ("Eva", "Nils")]
    sam = Worker(browser, admin.invite("Sam", "supervisor"))
    node.ctl("agent", "add", "door", "--role", "intake")
    door = node.ctl("token", "issue", "door")[0]["secret"]
    contacts(node.work / "contacts")
    for kind in ("mail", "chat", "call"):
        node.ctl("intake", kind, str(node.work / "contacts" / kind), "--queue", "default", token=door)
    for agent in agents:
        agent.page.goto(f"{node.address}/desk/mine")
        agent.set_availability("Available")
    solved, returned, mailed, solved_at = 0, 0, None, time.monotonic()
    while solved < CASES + returned:
        assert time.monotonic() - solved_at < PATIENCE_SECONDS, (
            f"only {solved} cases were resolved in time", [agent.page.locator("#cases, #me").all_inner_texts() for agent in agents],
            node.ctl("case", "list", token=node.ctl("token", "issue", "sam")[0]["secret"]))
        for agent in agents:
            if not (title := agent.next_case()):
                continue
            solved, solved_at = solved + 1, time.monotonic()
            if solved % 10 == 5:
                # Escalate this case to a supervisor.
                agent.page.keyboard.press("e")
                agent.page.locator("#do-escalate [name=reason]").fill("She asks for whoever leads us")
                agent.page.keyboard.press("Control+Enter")
                agent.see("escalated", "#strip")
                sam.page.goto(f"{node.address}/desk/waiting")
                sam.page.locator("#cases li a").first.click()
                sam.page.locator("#log").wait_for()
                sam.page.keyboard.press("a")
                sam.see("Open", "#moves .facts")
                sam.solve("I have seen to it myself.")
                continue
            agent.solve("It is mended.")
            # The first mail that an agent has answered comes back to that agent.
            mailed = mailed or int(title[-2:]) % 3 == 0 and title
            if solved == CASES:
                number = int(mailed[-2:])
                mail = f"From: customer{number}@kund.example\nTo: support@example.com\nSubject: Re: Lamp\n"
                mail += f"Message-ID: <back@kund.example>\nIn-Reply-To: <day-{number}@kund.example>\n\nNo, it still blinks.\n"
                node.ctl("intake", "mail", "-", token=door, given=mail)
                returned = 1
    sam.page.goto(f"{node.address}/board")
    sam.see("No unassigned cases.", "#board")
    token = node.ctl("token", "issue", "sam")[0]["secret"]
    cases = node.ctl("case", "list", "--status", "resolved", "--limit", "100", token=token)
    assert len(cases) == CASES, f"{len(cases)} are solved"
