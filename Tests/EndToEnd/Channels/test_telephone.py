"""The call webhook, and calls at the desk."""
import os
import re
import signal
import subprocess

import pytest
from playwright.sync_api import expect
from telephone import HOTLINE, Exchange, leave_voicemail, report, tone

from cluster import DESK, NODES, ROOT, until
from stage import Screen

ANN = "+46701234567"


class Line:
    """The webhook of a node, and the cases that it has filed."""

    def __init__(self, node):
        self.node = node
        node.ctl("agent", "add", "phone-system", "--role", "intake")
        node.ctl("settings", "set", "country-code", "46")
        node.ctl("agent", "set", "eva", "--phone", "401")
        self.token, self.sam = (node.ctl("token", "issue", name)[0]["secret"] for name in ("phone-system", "sam"))
        self.url = f"{node.address}/calls/{self.token}"

    def cases(self):
        return self.node.ctl("case", "list", "--channel", "phone", token=self.sam)

    def case(self, call, state, **facts):
        """Waits for the case whose latest call has this ID, state and facts."""
        wanted = {"id": call, "state": state} | facts
        return until(f"a call with {wanted}", lambda: next((case for case in self.cases() if wanted.items() <= (case["call"] or {}).items()), None))

    def await_events(self, case, *events):
        """The webhook may respond before an event is stored, and events may be stored in any order."""
        def stored():
            return sorted(entry["field"] for entry in self.node.ctl("case", "history", case["id"], token=self.sam) if entry["call"])
        until(f"the events {events}", lambda: stored() == sorted(events))


@pytest.fixture
def line(node, samples):
    return Line(node)


def test_a_call_rings_at_the_desk_opens_for_who_answers_and_leaves_a_voicemail(node, browser, samples, line, pictures):
    for subject in ("No light", "Wrong bill"):
        node.ctl("case", "create", subject, "--requester-name", "Ann Lind", "--requester-phone", ANN, token=line.sam)
    eva = Screen(browser, samples[0])
    page, rings = eva.page, eva.page.locator("#rings")
    report(line.url, "newCall", "c1")
    eva.see("Ann Lind is calling, 2 open cases", "#rings")
    expect(rings.get_by_role("link", name="Customer profile")).to_have_attribute("href", re.compile("^/customers/"))
    pictures(eva, "call-rings")
    rings.get_by_role("button", name="Hide").click()
    expect(rings.locator(".ring")).to_be_hidden()
    report(line.url, "answer", "c1", answeringNumber="401")
    first = line.case("c1", "answered")["id"]
    page.wait_for_url(f"**/desk/mine/{first}")
    expect(rings.locator(".ring")).to_be_visible()
    eva.see("Answered by Eva Lind")
    eva.see("To write to this caller", "#unreached")
    assert page.locator(".unreached").bounding_box()["x"] > page.locator(".talk").bounding_box()["x"], "the notice has no margin"
    expect(page.locator("#log")).not_to_contain_text("Unknown sender")
    expect(page.locator("#customer a[href^='tel:']")).to_have_attribute("href", f"tel:{ANN}")
    pictures(eva, "call-answered")
    report(line.url, "hangup", "c1")
    expect(rings).to_be_empty()

    # She is typing when she answers the next call, so only the strip leads to it.
    eva.write("Ann asked about", "note")
    report(line.url, "answer", "c2", "0739876543", answeringNumber="401")
    eva.see("On a call with +46739876543", "#rings")
    until("the desk has decided", lambda: page.evaluate("localStorage.getItem('call eva') === 'c2'"))
    report(line.url, "hangup", "c2", "0739876543")
    expect(rings).to_be_empty()
    assert page.url.endswith(first)
    expect(page.locator("#composer textarea")).to_have_value("Ann asked about")

    report(line.url, "answer", "c3", "anonymous", answeringNumber="499")
    eva.see("Answered at 499", "#rings")
    pictures(eva, "call-unknown-extension")
    rings.get_by_role("button", name="Assign to me").click()
    page.wait_for_url(f"**/desk/mine/{line.case('c3', 'answered')['id']}*")
    report(line.url, "hangup", "c3", "anonymous")

    for call in ("c4", "c5"):
        report(line.url, "hangup", call, "0761111111", cause="noAnswer")
        missed = line.case(call, "missed")["id"]
    # The recording has more than one chunk of a stored file.
    sound = tone(100)
    leave_voicemail(line.url, "c5", sound)
    line.case("c5", "missed", has_voicemail=True)
    page.goto(f"{node.address}/desk/all/{missed}")
    eva.see("2 calls", f"#case-{missed}")
    eva.see("Missed call with voicemail")
    eva.see("voicemail", f"#case-{missed}")
    expect(page.locator("#log .call")).to_have_count(2)
    until("the voicemail has loaded", lambda: page.evaluate("document.querySelector('#log audio').duration === 100"))
    page.evaluate("() => Object.assign(document.querySelector('#log audio'), { loop: true }).play()")
    node.ctl("case", "note", missed, "Plays on", token=line.sam)
    eva.see("Plays on")
    until("the voicemail plays", lambda: page.evaluate("!document.querySelector('#log audio').paused"))
    pictures(eva, "call-voicemail")
    address = page.evaluate("document.querySelector('#log audio').src")
    part = page.request.get(address, headers={"Range": "bytes=1048570-1048589"})
    assert (part.status, part.headers["content-type"], part.body()) == (206, "audio/wav", sound[1048570:1048590])

    # The caller has no email address, so resolving needs no message.
    page.locator(".moves").get_by_text("Resolve", exact=True).first.click()
    until("the call back is resolved", lambda: line.case("c5", "missed")["status"] == "resolved")


def test_the_guides_ai_receptionist_answers_adds_its_transcript_and_escalates(node, line):
    node.ctl("queue", "set", "support", "--address", HOTLINE)
    section = (ROOT / "Deploy/Guide/telephone.md").read_text().split("\n## An AI receptionist\n")[1].split("\n## ")[0]
    setup, recipe = re.findall(r"^```sh\n(.*?)^```", section, re.M | re.S)
    token = [node.ctl(*command.split()[1:]) for command in setup.splitlines()][-1][0]["secret"]
    # The second call joins the case, which people have by then.
    for call in ("c1", "c2"):
        values = {"DESK": node.address, "WEBHOOK": line.url, "TOKEN": token, "CALL": call, "FROM": ANN, "TO": HOTLINE, "no_proxy": "*"}
        subprocess.run(["sh", "-e"], input=recipe, text=True, env=os.environ | values, check=True)
        case = line.case(call, "ended", agent="receptionist")
        assert case["status"] in ("escalated", "assigned")
        assert (case["title"], case["first_response_at"]) == (f"Call back: {ANN}", None)
    history = node.ctl("case", "history", case["id"], token=line.sam)
    assert [sum(words in (entry["text"] or "") for entry in history) for words in ("Caller: My lamp", "Wants a call")] == [2, 2]


def test_events_wait_in_memory_until_the_cluster_has_a_quorum(cluster):
    options = ("--shards", "2", *cluster.peers())
    cluster.start(NODES, *options)
    until("the admin's token", lambda: list(cluster.work.glob("data-*/admin.token")))
    cluster.add("phone-system", "--role", "intake")
    cluster.add("sam", "--role", "supervisor")
    url = f"http://{cluster.address(1, DESK)}/calls/{cluster.token_file('phone-system').read_text().strip()}"
    for node in (2, 3):
        cluster.stop(node, signal.SIGKILL)
    for event in ("newCall", "hangup"):
        report(url, event, "c1", ANN)
    cluster.start([2], *options)
    until("the missed call", lambda: [case["title"] for case in cluster.ctl("sam", "case", "list", nodes=[1])] == [f"Call back: {ANN}"])


@pytest.mark.parametrize("missed", [2, pytest.param(50, marks=pytest.mark.release(job="channels"))])
def test_real_calls_through_kamailio_end_with_the_right_cases(node, line, missed):
    eva = node.ctl("token", "issue", "eva")[0]["secret"]
    node.ctl("agent", "set", "eva", "--case-limit", "100")
    # Unaccepted emails would keep the dispatcher from giving her the call back.
    for email in node.ctl("case", "list", token=line.sam):
        node.ctl("case", "assign-to-me", email["id"], token=eva)
    node.ctl("agent", "presence", "available", token=eva)
    with Exchange(node.work, line.url) as exchange:
        exchange.call("answered", "0739876543", answered_at="401")
        case = line.case("answered-1", "ended", agent="eva")
        line.await_events(case, "newCall", "answer", "hangup")
        assert (case["assignee"], case["requester"]["phone"]) == ("eva", "+46739876543")

        exchange.call("abandoned", "anonymous")
        leave_voicemail(line.url, "abandoned-1", tone(1))
        line.await_events(line.case("abandoned-1", "missed", has_voicemail=True), "newCall", "hangup", "voicemail")

        exchange.call("again", ANN, times=missed)
        case = line.case(f"again-{missed}", "missed")
        assert (case["title"], case["call_count"], case["needs_call_back"]) == (f"Call back: {ANN}", missed, True)
        until("the call back is assigned", lambda: line.case(f"again-{missed}", "missed")["assignee"] == "eva")
        assert [agent["available"] for agent in node.ctl("agent", "list") if agent["name"] == "eva"] == [True]

        exchange.call("internal", "401", to="402", answered_at="402")
        exchange.call("back", "401", to="0701234567", answered_at="0701234567")
        back = line.case("back-1", "ended", is_outbound=True, agent="eva")
        assert (back["id"], back["needs_call_back"]) == (case["id"], False)
    assert len(line.cases()) == 3
