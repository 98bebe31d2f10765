"""Triggers on a real node: each channel, their test, and their acknowledgements."""
import datetime
import json
import random
import secrets
import subprocess

import grpc
import pytest

import mailsystem
from cluster import SEED, until


class Centre:
    """One node whose queue `night` is closed today. Cases come through gRPC, which is faster than casectl."""

    def __init__(self, cluster, protocol):
        self.cluster, self.protocol = cluster, protocol
        cluster.servers = lambda _: cluster.address(1)
        cluster.start([1], "--shards", "2")
        cluster.add("sam", "--role", "supervisor")
        self.channel = grpc.insecure_channel(cluster.address(1), [("grpc.enable_http_proxy", 0)])
        self.token = cluster.token_file("sam").read_text().strip()
        day = (datetime.date.today() + datetime.timedelta(days=3)).strftime("%a").lower()
        self.admin("queue", "add", "night", "--team", "default", "--address", "night@example.com", "--hours", f"{day} 08:00-09:00")
        self.admin("widget", "add", "shop")

    def admin(self, *words):
        return self.cluster.ctl("admin", *words)

    def ctl(self, *words):
        return self.cluster.ctl("sam", *words)

    def call(self, service, method, message, /, **fields):
        stub = getattr(self.protocol(f"v1.{service.lower()}_pb2_grpc"), f"{service}Stub")(self.channel)
        request = getattr(self.protocol(f"v1.{service.lower()}_pb2"), message)(**fields)
        return getattr(stub, method)(request, metadata=[("authorization", f"Bearer {self.token}")], timeout=60)

    def email(self, text, sender="ann@kund.example", to="help", subject="A question", headers=(), key=None):
        lines = [f"From: Ann Berg <{sender}>", f"To: {to}@example.com", f"Subject: {subject}", f"Message-ID: <{key or secrets.token_hex()}@kund.example>",
                 "Content-Type: text/plain; charset=utf-8", *headers, "", text]
        return self.call("Intake", "Submit", "SubmitRequest", mail="\n".join(lines).encode()).case_id

    def visit(self, text, sender="ann@kund.example", form=False, widget="shop"):
        return self.call("Visitors", "Begin", "BeginRequest", widget=widget, key=secrets.token_hex(), text=text, address=sender, form=form).case_id

    def ring(self, number="+46701234567"):
        event = {"callID": secrets.token_hex(8), "event": "newCall", "callerNumber": number, "dialledNumber": "+46771223344"}
        return self.call("Intake", "Submit", "SubmitRequest", call=json.dumps(event).encode()).case_id

    def create(self, text, sender="ann@kund.example", **fields):
        return self.call("Cases", "Create", "CreateRequest", message=text, requester={"address": sender}, **fields).case_id

    def case(self, case):
        return self.call("Cases", "Get", "GetRequest", case_id=case)

    def history(self, case):
        return self.call("Cases", "History", "HistoryRequest", case_id=case).entries


@pytest.fixture
def centre(cluster, protocol):
    return Centre(cluster, protocol)


@pytest.mark.short
def test_triggers_act_once_on_every_channel_and_only_staff_see_which(centre):
    cluster, ctl = centre.cluster, centre.ctl
    centre.admin("field", "add", "plan", "--choice", "Pro")
    centre.admin("queue", "set", "night", "--ai-agent")
    ctl("article", "add", "lamp", "--title", "The lamp", "--text", "Tighten the bulb.", "--public", "--automatic")
    ctl("trigger", "add", "Calls", "--channel", "call", "--queue", "night", "--priority", "low", "--tag", "call")
    ctl("trigger", "add", "Fraud", "--word", "stolen", "--queue", "night", "--priority", "high", "--field", "plan=pro", "--no-ai-agent")
    ctl("trigger", "add", "Cards", "--word", "card", "--priority", "low", "--tag", "card")
    cluster.refuses("trigger.actions", "sam", "trigger", "add", "Idle", "--word", "idle")
    cluster.refuses("trigger.words", "sam", "trigger", "set", "Cards", "--word", "!!")
    cluster.refuses("plan takes", "sam", "trigger", "set", "Cards", "--field", "plan=Basic")
    cluster.refuses("trigger Calls", "admin", "queue", "remove", "night")
    centre.admin("widget", "add", "late", "--queue", "night")
    cluster.add("eva", "--role", "agent", "--team", "default")
    cluster.refuses("supervisor", "eva", "trigger", "list")

    def values(case):
        found = ctl("case", "show", case)[0]
        return found["queue"], found["priority"], found["tags"], found["fields"]

    text = "My card is STOLEN"
    mail = centre.email(text, key="first")
    for case in mail, centre.visit(text), centre.visit(text, form=True), centre.create(text):
        assert values(case) == ("night", "high", ["card"], {"plan": "Pro"})
        assert [(entry.text, entry.staff_only) for entry in centre.history(case) if entry.field == "triggers"] == [("Fraud\nCards", True)]
        assert not any(entry.to == "AI agent" for entry in centre.history(case))
    assert any(entry.to == "AI agent" for entry in centre.history(centre.visit("The lamp", widget="late"))), "without the trigger, it gets the case"
    assert values(centre.ring()) == ("night", "low", ["call"], {})
    assert values(centre.create(text, queue="default", priority="PRIORITY_NORMAL"))[:3] == ("default", "normal", ["card"])
    quoting = "Thanks!\n\nOn Monday, Bo <bo@kund.example> wrote:\n> My card is stolen\n"
    assert values(centre.email(quoting, subject="Re: Hello")) == ("default", "normal", [], {})
    words = [word for word in cluster.command("sam", "case", "history", mail) if word not in ("--output", "json")]
    assert "triggers  Fraud, Cards" in subprocess.check_output(words, text=True)

    centre.admin("requester", "add", "ann", "--address", "ann@kund.example")
    cluster.issue("ann")
    own = cluster.ctl("ann", "case", "create", text)[0]["id"]
    assert values(own)[0] == "night" and "Fraud" not in json.dumps(cluster.ctl("ann", "case", "history", own))

    ctl("trigger", "move", "Cards", "1")
    assert values(centre.email(text))[1] == "low"
    assert centre.email(text, key="first") == mail and values(mail)[1] == "high", "a retried email keeps its first result"
    ctl("trigger", "set", "Cards", "--disabled")
    assert values(centre.email(text))[1:3] == ("high", [])
    ctl("trigger", "remove", "Cards")
    ctl("trigger", "restore", "Cards")
    assert [ctl("trigger", "show", "Cards")[0][key] for key in ("position", "disabled")] == [1, True]


CONDITIONS = {
    "from": ["--from", "shop.example", "--from", "+46701234561"], "to": ["--to", "night@example.com", "--to", "widget:shop"],
    "channel": ["--channel", "api"], "words": ["--word", "återköp", "--word", "charged twice"], "header": ["--header", "X-Priority: high"],
    "company": ["--company", "Zythum"], "hours": ["--outside-hours"], "all": ["--word", "lamp", "--from", "kund.example", "--channel", "email"],
}


@pytest.mark.parametrize("count", [pytest.param(40, marks=pytest.mark.long), pytest.param(1_000, marks=pytest.mark.release)])
def test_a_test_lists_the_cases_on_which_the_trigger_then_acts(centre, count):
    for limit in "staff-rate", "requester-rate", "visitor-cases", "widget-cases":
        centre.admin("settings", "set", limit, "100000")
    centre.ctl("customer", "set", "bo@kund.example", "--company", "Zythum")

    def traffic():
        """The same cases each time."""
        draw = random.Random(SEED)

        def words():
            return " ".join(draw.choices(["my", "LAMP", "lamps", "Återköp", "charged", "twice,", "please", "help", "now"], k=draw.randint(1, 4)))

        def one(number):
            sender = draw.choice(["ann@kund.example", "bo@kund.example", "cia@mail.shop.example"])
            match number % 10:
                case 0:
                    return centre.visit(words(), sender, form=draw.random() < 0.5)
                case 1:
                    return centre.create(words(), sender, send=draw.random() < 0.5)
                case 2:
                    return centre.ring(f"+4670123456{draw.randrange(3)}")
            return centre.email(f"{words()}\n\nOn Monday, Bo <bo@kund.example> wrote:\n> {words()}\n", sender, draw.choice(["help", "night"]),
                                f"{draw.choice(['Re:', 'About'])} {words()}", [f"X-Priority: {draw.choice(['1 (High)', 'highest', 'low'])}"])
        return [one(number) for number in range(count)]

    def listed(cases, *words):
        result = centre.ctl("trigger", "test", *words)[0]
        assert result["tested"] in (count, min(2 * count, 1_000))
        matches = {match["id"] for match in result["matches"]}
        return [number for number, case in enumerate(cases) if case in matches]

    before = traffic()
    predicted = {name: listed(before, *options) for name, options in CONDITIONS.items()}
    assert all(0 < len(numbers) < count for numbers in predicted.values()), predicted
    for name, options in CONDITIONS.items():
        centre.ctl("trigger", "add", name, *options, "--tag", name, "--queue", "night" if name == "from" else "default")
    after = traffic()
    tags = [centre.case(case).tags for case in after]
    assert {name: [number for number in range(count) if name in tags[number]] for name in CONDITIONS} == predicted
    assert {name: listed(after, name) for name in CONDITIONS} == predicted, "the test sees a case as it was before the triggers moved it"


@pytest.mark.long
def test_against_an_autoresponder_one_email_leaves(centre, relay):
    centre.admin("settings", "set", "mail-relay", relay.url)
    centre.admin("queue", "set", "default", "--address", "help@example.com", "--acknowledge")
    centre.ctl("saved-reply", "set", "Outage", "Hello {customer}! We know about the outage.")
    centre.ctl("trigger", "add", "Quiet", "--word", "newsletter", "--no-acknowledgement")
    centre.ctl("trigger", "add", "Outage", "--word", "outage", "--saved-reply", "Outage")
    # Each repeats the word, so that the trigger would acknowledge it if it made a case.
    responders = {
        "marked": lambda _: {"headers": ["Auto-Submitted: auto-replied"]},
        "threaded": lambda mail: {"headers": [f"In-Reply-To: {mail['Message-ID']}"]},
        "unmarked": lambda mail: {"subject": f"Re: {mail['Subject']}"},
        "quoting": lambda mail: {"text": f"Away during the outage.\n\n{mailsystem.text(mail)}", "subject": "Re: your email"},
    }
    cases = [centre.email("A newsletter about the outage", "quiet@kund.example")]
    for name, respond in responders.items():
        for kind, text, to, said in ("queue", "Hello", "help", "We have received it"), ("trigger", "An outage?", "night", "Hello! We know about the outage."):
            sender = f"{name}-{kind}"
            cases.append(centre.email(text, f"{sender}@kund.example", to))
            mail = until("the acknowledgement leaves", lambda: dict(relay.mails).get(sender))  # noqa: B023
            assert said in mailsystem.text(mail) and mail["Auto-Submitted"] == "auto-replied"
            cases.append(centre.email(**{"text": "Away during the outage.", "sender": f"{sender}@kund.example", "to": to} | respond(mail)))

    def acknowledgements(cases):
        """An acknowledgement is written with its case, so none can come later."""
        return sum(entry.actor.startswith("channel:") and entry.number == 2 and entry.field == "" for case in set(cases) for entry in centre.history(case))
    assert acknowledgements(cases) == len(relay.mails) == 2 * len(responders)
    # An email that repeats nothing of ours can't be told from a customer's. The hourly limit ends that loop.
    assert acknowledgements(centre.email("Away during the outage.", "bare@kund.example", "night") for _ in range(6)) == 4
