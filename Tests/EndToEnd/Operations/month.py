"""A month at a help desk: customers and staff act at random on a real node, whose clock jumps from one action to the next."""
import collections
import datetime
import heapq
import json
import mmap
import pathlib
import random
import struct
import time
import uuid
import zoneinfo

import grpc

from cluster import CASENODE, PATIENCE_SECONDS, SEED, until
from mailsystem import letter
from recount import Targets

ZONE = zoneinfo.ZoneInfo("Europe/Stockholm")
# Daylight saving time ends on 25 October, which has 25 hours.
START, DAYS = datetime.datetime(2026, 10, 7, tzinfo=ZONE), 31
END = START + datetime.timedelta(days=DAYS, hours=-3)
HOUR_MS = 3_600_000
TARGETS = {"default": Targets(2 * HOUR_MS, 4 * HOUR_MS, 24 * HOUR_MS), "billing": Targets(HOUR_MS, 2 * HOUR_MS, 8 * HOUR_MS, opens=8, closes=17),
           "repairs": Targets(HOUR_MS, 3 * HOUR_MS, 12 * HOUR_MS), "sales": Targets()}
TEAMS = {"default": "default", "billing": "accounts", "repairs": "default", "sales": "accounts"}
AGENTS = ["eva", "nils", "olle", "priya"]
CUSTOMERS = ["ann", "kofi", "elin", "bo", "maria", "li"]
TAGS = ["outage", "refund", "router", "vip"]
ARRIVALS_BY_HOUR = [1, 1, 2, 1, 1, 1, 2, 4, 8, 12, 16, 12, 8, 10, 10, 8, 6, 4, 3, 3, 2, 2, 2, 2]
ORIGINS = {"begin_email": 8, "begin_api": 4, "begin_chat": 3, "begin_call": 3, "begin_call_record": 1, "begin_as_assignee": 1, "begin_ai": 2}
# The weight of each next event, by status. "silence" leaves the case to its timers for days.
ANY_TIME = {"tag": 4, "untag": 3, "note": 1, "merge": 2, "write": 5, "silence": 2, "delete": 0.5, "ring": 1}
NEXT = {
    "new": ANY_TIME | {"take": 20, "reply": 15, "resolve": 25, "reassign": 6, "move": 4, "spam": 3, "close": 2, "give_up": 1, "escalate": 2, "later": 2},
    "escalated": ANY_TIME | {"take": 20, "reply": 10, "resolve": 10},
    "assigned": ANY_TIME | {"accept": 30, "decline": 4, "reply": 10, "resolve": 15},
    "open": ANY_TIME | {"resolve": 50, "reply": 12, "ask": 8, "park": 4, "move": 3, "hand_over": 3, "reassign": 1, "close": 3, "later": 5, "escalate": 1},
    "parked": ANY_TIME | {"resume": 20, "resolve": 10},
    "pending": ANY_TIME | {"write": 30, "resolve": 20, "silence": 10, "close": 4, "give_up": 2, "reply": 3},
    "resolved": {"agree": 35, "silence": 30, "reject": 8, "thank": 10, "write": 6, "reopen": 3, "tag": 3, "untag": 2, "merge": 2, "reply": 2,
                 "rate": 15, "review": 5},
    "closed": {"rate": 40, "review": 8, "leave": 45, "thank": 6, "write": 3, "delete": 2},
    "archived": {"rate": 20, "leave": 70, "thank": 5, "write": 3},
    "deleted": {"restore": 10, "leave": 10},
}
EVENTS_OF_A_CASE_MAX = 25
# The status codes of an action that the rules refuse, as when a timer came first.
REFUSALS = {grpc.StatusCode.FAILED_PRECONDITION, grpc.StatusCode.PERMISSION_DENIED, grpc.StatusCode.NOT_FOUND, grpc.StatusCode.INVALID_ARGUMENT}


class Month:
    def __init__(self, cluster, relay, protocol):
        self.cluster, self.random, self.now = cluster, random.Random(SEED), START.timestamp()
        self.done, self.refused, self.agenda, self.recent = collections.Counter(), collections.Counter(), [], collections.deque(maxlen=8)
        # The SLA deadlines that staff were shown, by case and version.
        self.deadlines = {}
        (cluster.work / "jump").write_bytes(struct.pack("qq", int(self.now - time.time()), 0))
        with open(cluster.work / "jump", "r+b") as file:
            self.shift = memoryview(mmap.mmap(file.fileno(), 0)).cast("q")
        cluster.run("gcc", "-shared", "-fPIC", "-O2", "-o", "jump.so", pathlib.Path(__file__).with_name("jump.c"))
        cluster.start([1], "--shards", "2", program=["env", f"LD_PRELOAD={cluster.work}/jump.so", *CASENODE])
        until("the admin's token", lambda: any(cluster.work.glob("data-*/admin.token")))
        self.channel = grpc.insecure_channel(cluster.address(1), [("grpc.enable_http_proxy", 0)])
        self.services = {name: (protocol(f"v1.{name}_pb2"), getattr(protocol(f"v1.{name}_pb2_grpc"), f"{name.title()}Stub")(self.channel))
                         for name in ("cases", "cluster", "directory", "intake")}
        self.reports = protocol("v1.reports_pb2")
        self.statuses = protocol("v1.model_pb2").CaseStatus
        self.furnish(relay)

    def ctl(self, *words, who="admin"):
        return self.cluster.ctl(who, *words, nodes=[1])

    def furnish(self, relay):
        def put(kind, **item):
            self.call("admin", "directory", f"Put{kind.title()}", **{kind: item})

        self.tokens = {"admin": self.cluster.token_file("admin").read_text().strip()}
        self.ctl("settings", "set", "time-zone", ZONE.key)
        self.call("admin", "cluster", "SetSetting", name="email-relay", value=relay.url)
        put("team", name="accounts")
        for queue, targets in TARGETS.items():
            put("queue", name=queue, team=TEAMS[queue], addresses=[f"{queue}@example.com"], ai_auto_reply=True, keep_open=False,
                sla_targets=[{"metric": f"SLA_METRIC_{name}", "within": f"{ms // HOUR_MS}h"}
                             for name, ms in zip(("FIRST_RESPONSE", "NEXT_RESPONSE", "RESOLUTION"), targets) if ms],
                business_hours=f"mon-fri {targets.opens:02}:00-{targets.closes}:00" if targets.opens else "",
                unassign_after="2h" if queue == "repairs" else "3d")
        for name in [*AGENTS, "sam"]:
            put("user", name=name, role="ROLE_SUPERVISOR" if name == "sam" else "ROLE_AGENT", teams=["accounts", "default"], case_limit=500)
        put("user", name="robot", role="ROLE_AI_AGENT", queues=["default"], case_limit=500)
        for name in CUSTOMERS:
            put("user", name=name, role="ROLE_REQUESTER", emails=[f"{name}@kund.example"])
        for name in [*AGENTS, *CUSTOMERS, "sam", "robot"]:
            self.tokens[name] = self.call("admin", "directory", "IssueToken", user=name).secret
        self.cluster.token_file("sam").touch(0o600)
        self.cluster.token_file("sam").write_text(self.tokens["sam"])

    def call(self, who, service, method, **fields):
        messages, stub = self.services[service]
        request = getattr(messages, f"{method}Request")(**fields)
        return getattr(stub, method)(request, metadata=[("authorization", f"Bearer {self.tokens[who]}")], timeout=PATIENCE_SECONDS)

    def list(self, count, **fields):
        """Reads all pages of the list behind a count. Returns the cases' ids and the list's own total."""
        request = self.reports.ReportCasesRequest(count=f"REPORT_COUNT_{count.upper().replace('-', '_')}", page_size=200, **fields)
        ids = []
        while True:
            page = self.services["cases"][1].ReportCases(request, metadata=[("authorization", f"Bearer {self.tokens['sam']}")], timeout=PATIENCE_SECONDS)
            ids += [line.id for line in page.cases]
            if not page.next_page_token:
                return ids, page.total
            request.page_token = page.next_page_token

    def run(self, cases):
        for _ in range(cases):
            day = START + datetime.timedelta(days=self.random.randrange(DAYS))
            arrival = day.replace(hour=self.random.choices(range(24), ARRIVALS_BY_HOUR)[0], fold=self.random.randrange(2))
            self.plan(min(arrival.timestamp() + self.random.uniform(0, 3_600), END.timestamp() - 1), self.life())
        while self.agenda and self.agenda[0][0] < END.timestamp():
            at, _, life = heapq.heappop(self.agenda)
            self.jump(at)
            if (minutes := next(life, None)) is not None:
                self.plan(at + 60 * minutes * self.random.lognormvariate(0, 1), life)
        self.jump(END.timestamp())

    def plan(self, at, life):
        heapq.heappush(self.agenda, (at, self.random.random(), life))

    def jump(self, at):
        self.shift[1] = max(self.shift[1], int(at - time.time()) - self.shift[0])
        self.now = time.time() + self.shift[0] + self.shift[1]

    def choose(self, weights):
        """Prefers what has hardly happened yet, so that a small month has everything too."""
        return self.random.choices(list(weights), [weight if self.done[name] > 1 else 40 for name, weight in weights.items()])[0]

    def life(self):
        """One case's events. Yields the typical minutes until the next one."""
        story = Story(self)
        yield from story.attempt(self.choose(ORIGINS))
        self.recent.append(story.id)
        for _ in range(EVENTS_OF_A_CASE_MAX):
            yield 40
            if (event := self.choose(story.choices())) == "leave":
                self.done[event] += 1
                return
            yield from story.attempt(event)


class Story:
    """The events of one case. Those that take time yield minutes."""

    def __init__(self, month):
        self.month, self.random, self.id, self.assignee = month, month.random, None, ""
        self.customer, self.queue = self.random.choice(CUSTOMERS), self.random.choices(list(TARGETS), (5, 3, 2, 1))[0]
        self.number, self.chat, self.by_email = f"+4670{self.random.randrange(1_000_000, 9_999_999)}", None, False

    def attempt(self, event):
        try:
            yield from getattr(self, event)() or ()
            self.month.done[event] += 1
        except grpc.RpcError as error:
            if error.code() not in REFUSALS or not self.id:
                raise
            self.month.refused[event, error.details()[:60]] += 1

    def read(self):
        self.case = self.month.call("sam", "cases", "Get", case_id=self.id)
        shown = {"answer": self.case.response_due_at, "solution": self.case.resolution_due_at}
        self.month.deadlines[self.case.id, self.case.version] = {goal: at for goal, at in shown.items() if at}
        self.assignee = self.case.assignee if self.case.assignee != "robot" else ""
        return self.month.statuses.Name(self.case.status).removeprefix("CASE_STATUS_").lower()

    def choices(self):
        weights, case = NEXT[self.read()], self.case
        possible = {"tag": len(case.tags) < len(TAGS), "untag": case.tags, "ring": case.HasField("call"),
                    "rate": not case.HasField("satisfaction_rating") or not case.closed_at}
        if case.requester.phone:  # A caller has neither an address nor a page.
            possible |= dict.fromkeys(("write", "thank", "agree", "reject", "give_up", "rate", "reply", "ask", "later"), False)
        # The trash is erased after 30 days, and an export has no erased cases.
        possible |= dict.fromkeys(("spam", "delete"), END.timestamp() - self.month.now < 29 * 86_400)
        return {event: weight for event, weight in weights.items() if possible.get(event, True)}

    def do(self, who=None, **action):
        """Acts as the assignee, or else as any agent."""
        who = who or self.assignee or self.random.choice(AGENTS)
        receipt = self.month.call(who, "cases", "Execute", case_id=self.id, idempotency_key=uuid.uuid4().hex, **action)
        self.id, self.assignee = receipt.id, receipt.assignee
        return who

    def submit(self, **contact):
        self.id = self.month.call("sam", "intake", "Submit", queue=self.queue, **contact).id

    def create(self, who, **fields):
        self.id = self.month.call(who, "cases", "Create", message="It is broken.", queue=self.queue, requester={"identity": self.customer},
                                  tags=self.random.sample(TAGS, self.random.randrange(3)), **fields).id

    def stamp(self):
        return datetime.datetime.fromtimestamp(int(self.month.now), ZONE).isoformat()

    def begin_api(self):
        self.create("sam")

    def begin_as_assignee(self):
        self.create(self.random.choice(AGENTS), assign_to_me=True)

    def begin_email(self):
        self.by_email = True
        self.submit(email=letter("It is broken", "Can you help?", self.customer, self.queue).as_bytes())

    def begin_ai(self):
        self.queue = "default"
        self.begin_api()
        self.do("robot", reply={"text": "Have you tried a restart?"})
        yield 10
        self.do(self.customer, accept_solution={}) if self.random.random() < 0.6 or not self.month.done["begin_ai"] else self.write()

    def begin_chat(self):
        self.chat = {"chatID": uuid.uuid4().hex, "widget": "shop", "startedAt": self.stamp(), "messages": [],
                     "visitor": {"email": f"{self.customer}@kund.example", "verified": True}}
        self.write()

    def begin_call_record(self):
        self.submit(call=json.dumps({"callID": uuid.uuid4().hex, "direction": "inbound", "callerNumber": self.number, "dialledNumber": "+46846500400",
                                     "startedAt": self.stamp(), "endedAt": self.stamp(), "summary": "It is broken."}).encode())

    def begin_call(self):
        call = {"callID": uuid.uuid4().hex, "callerNumber": self.number, "dialledNumber": "+46846500400"}
        self.submit(call=json.dumps(call | {"event": "newCall"}).encode())
        yield 0.3
        if self.random.random() < 0.7:
            self.submit(call=json.dumps(call | {"event": "answer", "agent": self.random.choice(AGENTS)}).encode())
            yield 4
        self.submit(call=json.dumps(call | {"event": "hangup"}).encode())

    ring = begin_call

    def write(self, text="Is there any news?"):
        if self.chat and self.random.random() < 0.8 or not self.id:
            self.chat["messages"].append({"at": self.stamp(), "from": "visitor", "text": text})
            self.submit(chat=json.dumps(self.chat).encode())
        elif self.chat or self.by_email:
            self.submit(email=letter(f"Re: [Case {self.id}]", text, self.customer, self.queue).as_bytes())
        else:
            self.do(self.customer, reply={"text": text})

    def thank(self):
        self.write("Thank you!")
        yield 60
        self.read()
        self.do(resolve={})

    def silence(self):
        yield 8 * 24 * 60

    def merge(self):
        if others := [other for other in self.month.recent if other != self.id]:
            self.do("sam", merge={"into": self.random.choice(others)})
            if self.random.random() < 0.5:
                yield self.random.choice((10, 24 * 60))
                self.do("sam", undo_merge={})

    def move(self):
        who = self.do(transfer_to_queue={"queue": self.random.choice([queue for queue in TARGETS if queue != self.case.queue])})
        if self.random.random() < 0.4:
            yield 1
            self.do(who, undo_transfer={})

    def later(self):
        self.do(send_later={"text": "Good morning.", "send_at": int(self.month.now + 7_200) * 1_000, "resolves": self.random.random() < 0.5})
        yield 300

    def hand_over(self):
        self.do(transfer_to_agent={"agent": self.random.choice([agent for agent in AGENTS if agent != self.assignee])})

    def reassign(self):
        self.do("sam", reassign={"agent": self.random.choice([agent for agent in AGENTS if agent != self.assignee])})

    def tag(self):
        self.do(add_tag={"tag": self.random.choice([tag for tag in TAGS if tag not in self.case.tags])})

    def untag(self):
        self.do(remove_tag={"tag": self.random.choice(self.case.tags)})

    def rate(self):
        self.do(self.customer, rate={"rating": self.random.choices((1, 2, 3, 4, 5), (1, 1, 2, 3, 4))[0]})

    def review(self):
        self.do("sam", review={"rating": self.random.randint(1, 5), "comment": "Kind."})

    def reply(self):
        self.do(reply={"text": "We are looking into it."}, keep_open=self.random.random() < 0.3)

    def __getattr__(self, event):
        who, action = {
            "take": (None, {"assign_to_me": {}}), "accept": (None, {"accept": {}}), "decline": (None, {"decline": {}}),
            "note": (None, {"note": {"text": "The door again."}}), "ask": (None, {"request_info": {"text": "Which one?"}}),
            "park": (None, {"park": {}}), "resume": (None, {"resume": {}}), "escalate": (None, {"escalate": {"target": {"team": "accounts"}}}),
            "resolve": (None, {"resolve": {"message": "" if self.case.requester.phone else "It works now."}}), "reopen": (None, {"reopen": {}}),
            "close": (None, {"close": {"notes": "Nothing to do."}}), "spam": (None, {"mark_spam": {}}),
            "delete": ("sam", {"delete": {}}), "restore": ("sam", {"restore": {}}),
            "agree": (self.customer, {"accept_solution": {}}), "reject": (self.customer, {"reject_solution": {"reason": "Still broken."}}),
            "give_up": (self.customer, {"close": {}}),
        }[event]
        return lambda: self.do(who, **action) and None
