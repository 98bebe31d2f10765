"""A busy contact centre with everything on, while nodes are killed. Nothing is lost or doubled, and memory and descriptors stay level.

Customers come by email, web form, chat and telephone. Agents learn of their cases only from their desks' live updates.
A killed node starts afresh, and would hide a leak. So node 1 is only paused, and is the one that is measured.
"""
import collections
import concurrent.futures
import contextlib
import hashlib
import http.client
import itertools
import json
import os
import pathlib
import queue
import random
import re
import secrets
import shutil
import signal
import statistics
import subprocess
import threading
import time
import urllib.parse

import pytest

from bucket import bucket
from cluster import DESK, NODES, ROOT, SEED, until
from crm import Receiver
from mailsystem import PASSWORD, SERVERS, letter, parse, text

MINUTES = float(os.environ.get("CASECLUSTER_CENTRE_MINUTES", 60))
CUSTOMERS_A_MINUTE = float(os.environ.get("CASECLUSTER_CENTRE_CUSTOMERS", 120))
AGENTS = {f"agent{number}": f"40{number}" for number in range(8)}  # With their extensions. The first two pick their cases.
PATIENCE = 300  # Seconds. An email whose sender was killed waits for its retry.
FAULT_SECONDS, THINK_SECONDS = (10, 40), (0.5, 5)
# Caches fill at first, so a shorter run only prints the node's sizes.
LEVEL_MINUTES_MIN, MEGABYTES_MAX, GROWTH_MAX, SPARE_DESCRIPTORS = 30, 400, 1.1, 20
FUSE, ARTICLE, PERSON = "My lamp is dark and the fuse has blown", "Change a fuse", "I want to talk to a person"
QUESTION, ANSWER, SOLUTION, CALL_NOTE = "Which socket has it?", "It is an E27.", "Please change the bulb.", "We spoke."
TRIGGERS = {"created": "A trigger saw the case.", "customer-replied": "A trigger saw the answer."}
LOGS = ROOT / ".build/test-logs"
BROKEN, BUSY = (OSError, http.client.HTTPException), (429, 503, 504)


class Centre:
    """The cluster as its users meet it: each request goes to any node, and is repeated until one answers."""

    def __init__(self, rig, post):
        self.rig, self.post = rig, post
        self.is_closed, self.counts, self.delays = threading.Event(), collections.Counter(), collections.defaultdict(list)
        self.coordinator = None  # Unknown during a fault.

    def find_coordinator(self):
        return until("a coordinator", lambda: self.call("admin", "Cluster/Status")["coordinator"])

    def bearer(self, user):
        return {"Authorization": f"Bearer {self.rig.token_file(user).read_text().strip()}"}

    @contextlib.contextmanager
    def open(self, path, body, headers):
        with contextlib.closing(http.client.HTTPConnection(self.rig.address(random.choice(NODES), DESK), timeout=60)) as connection:
            connection.request("GET" if body is None else "POST", path, body, headers)
            with connection.getresponse() as response:
                yield response

    def request(self, path, body, headers, statuses=(200,)):
        """Returns the response and its body."""
        def attempt():
            with contextlib.suppress(*BROKEN), self.open(path, body, headers) as response:
                if response.status not in BUSY:
                    return response, response.read()
            self.counts["repeated requests"] += 1
        began = time.monotonic()
        response, content = until(path, attempt, PATIENCE)
        self.delays["a request, with its repeats"].append(time.monotonic() - began)
        assert response.status in statuses, (path, body and body[:200], response.status, content[:500])
        return response, content

    def form(self, path, headers=None, statuses=(200,), **fields):
        return self.request(path, urllib.parse.urlencode(fields), {"Content-Type": "application/x-www-form-urlencoded"} | (headers or {}), statuses)

    def call(self, user, name, statuses=(200,), /, **fields):
        return json.loads(self.request(f"/casecluster.v1.{name}", json.dumps(fields), self.bearer(user) | {"Content-Type": "application/json"}, statuses)[1])

    def events(self, ask):
        """Yields the fields of server-sent events, and None for each new connection. `ask` returns the path and the headers."""
        while not self.is_closed.is_set():
            path, headers = ask()
            with contextlib.suppress(*BROKEN), self.open(path, None, headers) as stream:
                assert stream.status in (200, *BUSY), (path, stream.status)
                if stream.status == 200:
                    yield None
                    fields = collections.defaultdict(str)
                    while not self.is_closed.is_set() and (line := stream.readline().decode()).endswith("\n"):
                        name, _, value = line[:-1].partition(": ")
                        if name:
                            fields[name] += value
                        else:
                            yield fields
                            fields = collections.defaultdict(str)
            self.is_closed.wait(0.5)


def work(centre, agent):
    """Follows a desk's stream, and takes the next step in each case that it lists. As a browser, it reads the lists again after a break."""
    def act(case, statuses=(200,), **action):
        centre.call(agent, "Cases/Execute", statuses, case_id=case, idempotency_key=secrets.token_hex(), **action)

    def handle(id):
        case = centre.call(agent, "Cases/Get", case_id=id)
        if case["status"] in ("new", "escalated") and picks:
            act(id, (200, 400, 403, 409), assign_to_me={})  # A colleague may be quicker.
        elif (case["status"], case["assignee"]) == ("assigned", agent):
            act(id, (200, 400, 403, 409), accept={})
        elif (case["status"], case["assignee"]) == ("open", agent):
            texts = [entry["text"] for entry in centre.call(agent, "Cases/ListEntries", case_id=id)["entries"]]
            if case["call"]:
                if case["call"]["state"] in ("ended", "missed"):
                    act(id, resolve={"note": CALL_NOTE})
            elif QUESTION not in texts:
                act(id, reply={"text": QUESTION})
            elif any(ANSWER in one for one in texts):
                act(id, resolve={"message": SOLUTION})

    picks, cursor = agent in list(AGENTS)[:2], {}
    views = ["mine", "unassigned"] if picks else ["mine"]
    signed_in = centre.form("/signin", {"Sec-Fetch-Site": "same-origin"}, (303,), token=centre.rig.token_file(agent).read_text().strip())[0]
    session = {"Cookie": signed_in.getheader("Set-Cookie").split(";")[0]}
    if not picks:
        centre.call(agent, "Directory/SetPresence", presence="available")
    for event in centre.events(lambda: (f"/events?views={'+'.join(views)}", session | cursor)):
        if event is None or event["event"] == "page":
            for view in views:
                for id in re.findall(r'<li[^>]* id="case-(\w+)"', centre.request(f"/desk/{view}", None, session)[1].decode()):
                    handle(id)
        elif event["event"] == "case":
            centre.counts["live updates"] += 1
            if re.search(r":\S", event["data"].partition("<")[0]):  # The case has a rank in one of the lists.
                handle(re.search(r' id="case-(\w+)"', event["data"])[1])
        elif event["id"]:
            cursor["Last-Event-ID"] = event["id"]


class Customer:
    """Each channel's method goes through one conversation, and notes what its case must then hold."""

    def __init__(self, centre, number):
        self.centre, self.number, self.name, self.draw = centre, number, f"kund{number}", random.Random(f"{SEED} {number}")
        self.case, self.texts, self.emails, self.file, self.call_events = None, [], [], None, []
        self.proxied = {"X-Forwarded-For": f"198.18.{number >> 8 & 255}.{number & 255}"}  # Visitors who share an address share its limits.

    def think(self):
        time.sleep(self.draw.uniform(*THINK_SECONDS))

    def wait(self, what, found):
        def attempt():
            assert not self.centre.is_closed.is_set(), "another conversation has failed"
            return found() or self.think()  # Hundreds may wait at once, and their polling must not starve the agents.
        began = time.monotonic()
        result = until(f"{self.name} ({self.case}) waits for {what}", attempt, PATIENCE)
        self.centre.delays[f"the wait for {what}"].append(time.monotonic() - began)
        return result

    def receive(self, words):
        def find():
            for path in set(self.centre.post.files(self.name)) - read:
                read.add(path)
                if words in text(mail := parse(path.read_bytes())):
                    return mail
        self.emails.append(words)
        read = set()
        return self.wait("a reply by email", find)

    def go_on_by_email(self, first):
        question = self.receive(QUESTION)
        self.case = self.centre.call("sara", "Cases/Get", case_id=re.search(r"#(\d+)", question["Subject"] + text(question))[1])["id"]
        self.think()
        self.centre.post.send(letter(question["Subject"], ANSWER, self.name, answers=question))
        self.receive(SOLUTION)
        self.texts = [first, QUESTION, ANSWER, SOLUTION]

    def email(self):
        mail = letter(f"Lamp {self.number}", first := f"Lamp {self.number} flickers.", self.name)
        if self.draw.random() < 0.3:
            content = self.draw.randbytes(self.draw.choice([20_000] * 6 + [300_000] * 3 + [3_000_000]))
            mail.add_attachment(content, "application", "pdf", filename="receipt.pdf")
            self.file = hashlib.sha256(content).hexdigest()
        self.centre.post.send(mail)
        del mail
        self.go_on_by_email(first)

    def form(self):
        self.centre.form("/form/shop", self.proxied, (303,), email=f"{self.name}@kund.example", message=(first := f"Lamp {self.number} hums."))
        self.go_on_by_email(first)

    def chat(self):
        def say(words):
            self.think()
            self.centre.form("/chat/shop/lines", token, key=secrets.token_hex(16), text=words)
            self.texts.append(words)

        def hear(*wanted):
            """Reads the stream up to a line with one of these texts."""
            began = time.monotonic()
            for event in filter(None, stream):
                assert time.monotonic() < began + PATIENCE, f"{self.name} ({self.case}) waits for {wanted} after {lines}"
                if (line := json.loads(event["data"] or "{}")).get("type") == "line":
                    assert all(line["number"] > before["number"] for before in lines), "a line came twice"
                    lines.append(line)
                    if found := next((words for words in wanted if words in line["text"]), None):
                        self.centre.delays["the wait for a reply by chat"].append(time.monotonic() - began)
                        self.texts.append(found)
                        return found

        begun = json.loads(self.centre.form("/chat/shop/begin", self.proxied, key=secrets.token_hex(16), text=FUSE, name=self.name)[1])
        self.case, self.texts, token, lines = begun["case"], [FUSE], self.proxied | {"Authorization": f"Bearer {begun['token']}"}, []
        with contextlib.closing(self.centre.events(lambda: (f"/chat/shop/events?after={lines[-1]['number'] if lines else 0}", token))) as stream:
            if hear(ARTICLE, QUESTION) == ARTICLE:  # An AI agent that is late leaves the chat to people.
                self.centre.counts["chats that the AI agent answered"] += 1
                if self.draw.random() < 0.3:
                    return self.centre.form("/chat/shop/answer", token, key=secrets.token_hex(16), solved="yes")
                say(PERSON)
                hear(QUESTION)
            for number in range(self.draw.randrange(4)):
                say(f"Let me look, step {number}.")
            say(ANSWER)
            hear(SOLUTION)
        assert [line["text"] for line in lines if line["mine"]] == [words for words in self.texts if words not in (ARTICLE, QUESTION, SOLUTION)], lines
        self.texts.sort(key=lambda words: [words in line["text"] for line in lines].index(True))  # Two people may write at once.

    def phone(self):
        def report(event, **fields):
            """With `wait`, the response says that the event is stored."""
            fields |= {"event": event, "callId": self.name, "from": f"+4670{1_000_000 + self.number}", "to": "+46846500400"}
            self.case = json.loads(self.centre.form("/calls?wait", self.centre.bearer("phone-system"), **fields)[1])["case_id"]
            self.call_events.append(event)
            self.think()

        report("newCall")
        if self.draw.random() < 0.7:
            report("answer", answeringNumber=self.draw.choice(list(AGENTS.values())))
        report("hangup")
        self.wait("a call's resolution", lambda: self.centre.call("sara", "Cases/Get", case_id=self.case)["resolved_at"])
        self.texts = [CALL_NOTE]

    def account(self):
        """Checks the case and the mailbox. Returns the case's version."""
        case, entries = (self.centre.call("sara", f"Cases/{name}", case_id=self.case) for name in ("Get", "ListEntries"))
        entries = entries["entries"]
        assert [words for entry in entries for words in self.texts if words in entry["text"] and not entry["hand_over"]] == self.texts, (self.case, entries)
        assert [entry["field"] for entry in entries if entry["call"]] == self.call_events, (self.case, entries)
        notes = [entry["text"] for entry in entries if entry["text"] in TRIGGERS.values()]
        assert notes == [TRIGGERS["created"]] + [TRIGGERS["customer-replied"]] * (ANSWER in self.texts), (self.case, entries)
        files = [urllib.parse.urlsplit(file["url"]).path for entry in entries for file in entry["attachments"]]
        digests = [hashlib.sha256(self.centre.request(path, None, self.centre.bearer("sara"))[1]).hexdigest() for path in files]
        assert digests == [self.file] * bool(self.file), self.case
        self.centre.counts.update({"attachments read back": len(files), f"cases that are {case['status']}": 1})
        mails = self.centre.post.mails(self.name)
        for words in self.emails:  # SMTP can't tell a killed sender that its email was taken, so that one may come again.
            ids = [mail["Message-ID"] for mail in mails if text(mail).lstrip().startswith(words)]
            assert len(set(ids)) == 1, (self.case, words, ids)
            self.centre.counts.update({"replies by email": 1, "of these, sent again under the same Message-ID": len(ids) - 1})
        return case["version"]


def switch_everything_on(centre, backup):
    """Returns the webhook's receiver."""
    rig, receiver, most = centre.rig, Receiver(centre.rig), 1_000_000
    receiver.keep = lambda event: (event["data"]["case_id"], event["data"]["version"], event["id"])
    for name, value in {"private-webhooks": "on", "public-url": "https://help.example.com", "send-acknowledgement": "on", "reopen-window": "20s",
                        "archive-time": "every 30s", "sla-targets": "first_response 1h, resolution 8h",
                        "acknowledgements": most, "trusted-proxies": "127.0.0.1", "widget-cases": most}.items():
        centre.call("admin", "Cluster/SetSetting", name=name, value=str(value))
    rig.ctl("admin", "mailbox", "add", "help@example.com", *SERVERS, "--password-file", "-", text=PASSWORD)
    rig.ctl("admin", "widget", "add", "shop")
    rig.ctl("admin", "article", "add", "fuse", "--title", ARTICLE, "--text", "Turn it off first.", "--question", FUSE, "--public", "--ai-approved")
    rig.ctl("admin", "queue", "set", "default", "--ai-agent")
    rig.ctl("admin", "trigger", "add", "created", "--if-queue", "default", "--note", TRIGGERS["created"], "--add-tag", "lamp")
    rig.ctl("admin", "trigger", "add", "replied", "--when", "customer-replied", "--word", "E27", "--note", TRIGGERS["customer-replied"])
    rig.ctl("admin", "webhook", "add", "crm", "--url", receiver.url)
    receiver.secret = rig.ctl("admin", "webhook", "secret", "crm")[0]["secret"]
    rig.ctl("admin", "backup", "create", backup)
    rig.ctl("admin", "storage", "set", "s3://backups/files", "--move-after", "20s")
    rig.add("phone-system", "--role", "intake")
    for agent, extension in AGENTS.items():
        centre.call("admin", "Directory/PutUser", user={"name": agent, "role": "agent", "teams": ["default"], "phones": [extension], "case_limit": 50})
        rig.token_file(agent).write_text(centre.call("admin", "Directory/IssueToken", user=agent)["secret"])
    return receiver


def disturb(centre, is_over):
    """Kills the coordinator or another node. Node 1 is paused instead, so that it too loses and regains its groups."""
    rig, draw = centre.rig, random.Random(SEED)
    while not is_over.wait(draw.uniform(*FAULT_SECONDS)):
        assert all(process.poll() is None for process in rig.processes.values()), "a node has ended by itself"
        coordinator, centre.coordinator = centre.find_coordinator(), None
        node = draw.choice([coordinator, draw.choice(NODES[1:])])
        if node == 1:
            rig.processes[1].send_signal(signal.SIGSTOP)
            time.sleep(draw.uniform(3, 8))
            rig.processes[1].send_signal(signal.SIGCONT)
        else:
            rig.stop(node, signal.SIGKILL)
            time.sleep(draw.uniform(0, 8))
            rig.restart(node)
        centre.counts["pauses of node 1" if node == 1 else "kills of the coordinator" if node == coordinator else "kills of another node"] += 1
        rig.await_ready()
        centre.coordinator = centre.find_coordinator()


def sizes(rig):
    """Node 1's megabytes of memory, descriptors and threads."""
    process = pathlib.Path(f"/proc/{rig.processes[1].pid}")
    return int(re.search(r"RssAnon:\s*(\d+)", (process / "status").read_text())[1]) >> 10, len(os.listdir(process / "fd")), len(os.listdir(process / "task"))


def be_busy(centre):
    """Returns the customers, and at each one's arrival node 1's sizes, followed by the coordinator."""
    draw, is_over, customers, samples, ended = random.Random(SEED), threading.Event(), [], [], queue.SimpleQueue()

    def begin(*task):
        future = threads.submit(*task)
        future.add_done_callback(ended.put)
        return future

    def raise_failures():
        assert not centre.post.files("help", "Rejected"), centre.rig.ctl("sara", "intake", "rejected")
        while not ended.empty():
            ended.get().result()

    with concurrent.futures.ThreadPoolExecutor(1_000) as threads:
        try:
            for agent in AGENTS:
                begin(work, centre, agent)
            began, conversations = time.monotonic(), [begin(disturb, centre, is_over)]
            for number, channel in zip(range(round(MINUTES * CUSTOMERS_A_MINUTE)), itertools.cycle(["email", "chat", "phone", "email", "chat", "form"])):
                time.sleep(max(0, began + (number + draw.random()) * 60 / CUSTOMERS_A_MINUTE - time.monotonic()))
                customers.append(Customer(centre, number))
                conversations.append(begin(getattr(customers[-1], channel)))
                centre.counts[f"customers by {channel}"] += 1
                samples.append((*sizes(centre.rig), centre.coordinator))
                raise_failures()
                if (number + 1) % round(CUSTOMERS_A_MINUTE) == 0:
                    waiting = sum(not one.done() for one in conversations[1:])
                    print(f"after {time.monotonic() - began:.0f} s: {number + 1} customers, {waiting} waiting; node 1, coordinator: {samples[-1]}")
            is_over.set()
            until("all conversations end", lambda: raise_failures() or all(future.done() for future in conversations), 3 * PATIENCE)
        except AssertionError:
            for words in ("cluster status", "case list", "email list"):  # The nodes' logs don't say where a case is stuck.
                subprocess.run(centre.rig.command("sara", *words.split()), cwd=centre.rig.work)
            raise
        finally:
            is_over.set()
            centre.is_closed.set()
    raise_failures()
    return customers, samples


@pytest.mark.release(job="contact-centre")
@pytest.mark.timeout(MINUTES * 90 + 1_800)
def test_nothing_is_lost_and_nothing_leaks_while_nodes_are_killed(post, rig, monkeypatch, request):
    request.addfinalizer(lambda: [shutil.copy(log, LOGS / f"contact-centre-{log.name}") for log in rig.work.glob("*.log")])
    LOGS.mkdir(exist_ok=True)
    with bucket(rig, monkeypatch) as backup:
        rig.options = ("--shards", "16", "--log-segment-bytes", str(64 << 20))  # The defaults.
        rig.found()
        receiver = switch_everything_on(centre := Centre(rig, post), backup)
        at_rest = sizes(rig)
        customers, samples = be_busy(centre)
        for name, delays in sorted(centre.delays.items()):
            delays.sort()
            print(f"{name}: median {delays[len(delays) // 2]:.2f} s, p99 {delays[len(delays) * 99 // 100]:.2f} s, longest {delays[-1]:.2f} s")
        sixths = [samples[len(samples) * part // 6:len(samples) * (part + 1) // 6] for part in range(6)]
        memory, descriptors, threads = zip(*([statistics.median_low(sample[size] for sample in sixth) for size in range(3)] for sixth in sixths))
        print(f"node 1, the median of each sixth of {MINUTES:g} minutes: {memory} MB, {descriptors} descriptors, {threads} threads")
        # The coordinator's jobs hold descriptors of their own, so each role is compared with itself.
        opened = {}
        for role, nodes in {"as the coordinator": NODES[:1], "otherwise": NODES[1:]}.items():
            middle, last = ([sample[1] for sample in sixths[part] if sample[3] in nodes] for part in (2, 5))
            if middle and last:
                opened[role] = statistics.median_low(last) - statistics.median_low(middle)
        print(f"node 1's descriptors, the last sixth less the third: {opened}")
        print(f"node 1 at most: {(megabytes := max(sample[0] for sample in samples))} MB, {max(sample[1] for sample in samples)} descriptors")

        until("the mailbox and the outbox are empty", lambda: not post.files("help") and not rig.ctl("sara", "email", "list"), PATIENCE)
        with contextlib.suppress(AssertionError):  # It is checked at the end, so that it hides no loss.
            until("all files are in the bucket", lambda: not centre.call("admin", "Storage/Status")["local_bytes"], PATIENCE)
        storage = centre.call("admin", "Storage/Status")
        centre.counts["objects in the bucket"] = storage["objects"]
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            versions = dict(zip((customer.case for customer in customers), pool.map(Customer.account, customers)))
        cases = sum(sum(group["cases_by_status"]) for group in centre.call("admin", "Cluster/Status")["groups"])
        assert len(versions) == len(customers) == cases, "each customer has one case"

        changes = {(case, version + 1) for case, last in versions.items() for version in range(last)}
        until("the webhook has every change", lambda: changes <= {event[:2] for event in receiver.events}, PATIENCE)
        events, ids, newest = [event for event in receiver.events if event[0]], {}, collections.Counter()
        for case, version, id in events:
            assert version <= newest[case] + 1, f"an event has overtaken another of {case}"
            assert ids.setdefault((case, version), id) == id, f"a repeated event of {case} has another ID"
            newest[case] = max(newest[case], version)
        assert not receiver.unverified
        centre.counts.update({"webhook events": len(ids), "of these, sent again under the same ID": len(events) - len(ids)})
        print(*(f"{count:8} {name}" for name, count in centre.counts.items()), sep="\n")

        rig.call_seconds = 600
        assert rig.ctl("admin", "backup", "verify")[0]["drill"]["cases"] == len(customers)
        rig.ctl("admin", "cluster", "verify")
        print(f"node 1 at rest, as (MB, descriptors, threads): {at_rest} before, {sizes(rig)} after")
        assert not storage["local_bytes"], storage
        assert centre.counts["chats that the AI agent answered"] > centre.counts["customers by chat"] / 2
        if MINUTES >= LEVEL_MINUTES_MIN:
            assert memory[-1] <= memory[2] * GROWTH_MAX and megabytes <= MEGABYTES_MAX
            assert max(opened.values()) <= SPARE_DESCRIPTORS and threads[-1] <= threads[2] * GROWTH_MAX
