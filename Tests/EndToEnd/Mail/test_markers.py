"""Staff type a unique marker into every field, in random actions through the desk's forms and casectl. They also merge cases and
profiles, which must give nobody more to read. Then everything that customers, Cc recipients and third parties can get is searched
for markers that were not meant for them. A stranger gives customers' addresses in chats and forms: no email may repeat his words,
and he must read nothing of theirs.
"""
import collections
import contextlib
import html.parser
import http.client
import itertools
import json
import random
import re
import subprocess
import threading
import urllib.parse

import pytest

from cluster import DESK, SEED, Refused, until

CUSTOMERS, COPIES, SUPPLIER = ["ann", "ben", "cy"], ["dan", "eli"], "lab"
STRANGER = "mallory"
# Staff are told that these fields are the customer's own details.
DETAILS = {"title", "name", "phone"}
# The domain of Bcc recipients, whose names are markers.
BLIND = "blind.example"
# casectl's verbs. `internal` and `reply` stand for markers, `file` for an attachment with the marker of the last text.
VERBS = [
    "note --text internal file", "park --text internal", "resume", "assign-to-me", "add-tag internal", "update --field order=internal",
    "escalate --to-supervisor --text internal --summary internal", "wait-on-third-party --party internal --text internal",
    "transfer-to-queue --to other --text internal", "transfer-to-agent --to eva --text internal", "reassign --to eva --text internal",
    "decline --text internal", "reopen --text internal", "reply --text reply file", "request-info --text reply",
    "resolve --note internal --text reply file", "review --rating 2 --text internal", "draft --text internal", "undo-merge",
]


def address(name):
    return f"{name}@kund.example"


def texts(mail):
    return [f"{part.items()} {(part.get_payload(decode=True) or b'').decode(part.get_content_charset('utf-8'))}" for part in mail.walk()]


class Forms(html.parser.HTMLParser):
    """Finds a page's forms, so that a new form or field is tested without being named here."""

    def __init__(self, page):
        super().__init__()
        self.forms = []
        self.feed(page)

    def handle_starttag(self, tag, attributes):
        given = dict(attributes)
        if tag == "form":
            self.forms.append({"id": given.get("id"), "targets": [given.get("action", "")], "fields": []})
        elif tag == "button" and "formaction" in given and "form" not in given:
            self.forms[-1]["targets"].append(given["formaction"])
        elif tag == "button" and given.get("name") == "step":
            self.forms[-1].setdefault("steps", []).append(given["value"])
        elif tag in ("input", "textarea", "select") and "name" in given:
            self.forms[-1]["fields"].append({"type": tag if tag != "input" else "text", "options": [], **given})
        elif tag == "option":
            self.forms[-1]["fields"][-1]["options"].append(given["value"])


class Trial:
    def __init__(self, cluster, seed):
        self.cluster, self.chance, self.numbers, self.cookies = cluster, random.Random(seed), itertools.count(), {}
        self.readers = collections.defaultdict(set)  # The outsiders who may read each marker.
        self.details = set()  # The markers in a subject or a customer's name, which every email has.
        self.customer, self.said = {}, {}  # For each case: its customer, and the markers of their conversation.
        self.received = collections.defaultdict(list)  # All that each outsider has got, by name.
        self.done = collections.Counter()

    def marker(self):
        return f"MARK{next(self.numbers)}X"

    def request(self, who, path, body=None):
        connection = http.client.HTTPConnection(self.cluster.address(1, DESK), timeout=30)
        if path != "/signin" and who not in self.cookies:
            token = who if who.startswith("ccl_") else self.cluster.token_file(who).read_text().strip()
            self.cookies[who] = self.request(who, "/signin", {"token": token}).getheader("Set-Cookie", "").split(";")[0]
        body = urllib.parse.urlencode(body) if isinstance(body, dict) else body
        headers = {"Cookie": self.cookies.get(who, ""), "Sec-Fetch-Site": "same-origin"}
        connection.request("GET" if body is None else "POST", path, body, headers)
        return connection.getresponse()

    def ctl(self, who, *words, **options):
        return self.cluster.ctl(who, *words, nodes=[1], **options)

    def page(self, who, case):
        return self.request(who, f"/desk/mine/{case}?only=case").read().decode()

    def tell(self, case, markers, copies=()):
        """Records words of the conversation. A recipient who is new in Cc gets the earlier ones too."""
        self.said[case] += markers
        for marker in self.said[case]:
            self.readers[marker] |= {self.customer[case], *copies}
        for marker in markers:
            self.readers[marker].add(SUPPLIER)  # Staff may forward any message.

    def begin(self, case, customer):
        self.customer[case], self.said[case] = customer, []

    def wrote(self, customer, case, marker):
        """Records a customer's message. In another customer's case, it is not part of the conversation."""
        if case not in self.customer:
            self.begin(case, customer)
        if self.customer[case] == customer:
            self.tell(case, [marker])
        else:
            self.readers[marker] = {customer, SUPPLIER}
            self.done["message in another's case"] += 1
        return case

    def mail(self, case=None, sender=None):
        customer, marker = sender or self.customer.get(case) or self.chance.choice(CUSTOMERS), self.marker()
        copies = ", ".join(map(address, self.chance.sample(COPIES, self.chance.randrange(3))))
        subject = f"Help [Case {case}]" if case else f"Help {marker}" if sender else "Help"
        text = f"From: {address(customer)}\nTo: help@example.com\nCc: {copies}\nSubject: {subject}\n\n{marker}\n"
        return self.wrote(customer, self.ctl("sue", "intake", "email", "-", text=text)[0]["id"], marker)

    def customer_reply(self, case):
        customer, marker = self.customer[case], self.marker()
        with contextlib.suppress(Refused):
            receipt = self.ctl(customer, "case", "reply", case, "--text", marker, *self.file(marker))[0]
            self.wrote(customer, receipt["id"], marker)
            assert self.customer[receipt["id"]] == customer, f"{customer} is told of another customer's case"

    def merge(self, case):
        with contextlib.suppress(Refused):
            self.ctl("sue", "case", "merge", case, "--into", self.chance.choice(list(self.customer)[-5:]))
            self.done["merge"] += 1

    def profile(self, case):
        """Writes to the customer's profile, or makes them one person with another customer."""
        options = self.chance.choice([["set", "--company", self.marker(), "--note", self.marker()],
                                      ["merge", "--with", address(self.chance.choice(CUSTOMERS))],
                                      ["set", "--add", address(self.chance.choice(COPIES))]])
        with contextlib.suppress(Refused):
            self.ctl("sue", "customer", options[0], case, *options[1:])

    def create(self):
        customer, marker, sends = self.chance.choice(CUSTOMERS), self.marker(), self.chance.random() < 0.3
        if self.chance.random() < 0.5:
            form = {"key": marker, "address": address(customer), "title": "Call", "text": marker, "send": "yes" * sends, "queue": "help",
                    "field.order": self.marker()}
            case = self.request("eva", "/new", form).getheader("Location").rsplit("/", 1)[1]
        else:
            case = self.ctl("eva", "case", "create", "--text", marker, "--requester-email", address(customer), *["--send"] * sends,
                            "--tag", self.marker(), "--channel-info", f"line={self.marker()}", *self.file(marker))[0]["id"]
        self.begin(case, customer)
        self.tell(case, [marker] * sends)

    def control(self):
        """Sends one marker to each kind of reader, so that every seed shows that the search finds them."""
        self.mail()
        case, marker, blind = next(iter(self.customer)), self.marker(), self.marker()
        self.ctl("eva", "case", "reply", case, "--text", marker, *(f"--cc={address(copy)}" for copy in COPIES), f"--bcc={blind}@{BLIND}")
        self.ctl("eva", "case", "forward", case, "--to", address(SUPPLIER), "--text", "Look", "--entry", "1")
        self.tell(case, [marker], [*COPIES, blind])

    def control_merge(self):
        """Merges Ann's case into Ben's, and then their profiles, so that every seed has both."""
        source, target = self.mail(sender="ann"), self.mail(sender="ben")
        for case, form in itertools.product((source, target), ("edit-field-order", "edit-field-plan", "remark", "company")):
            assert self.at_the_desk(case, only=form), form
        self.ctl("sue", "case", "merge", source, "--into", target)
        for merges_profiles in (False, True):
            if merges_profiles:
                self.ctl("sue", "customer", "merge", source, "--with", target)
            assert self.mail(source) == target
            self.customer_reply(source)
            self.reply(target)
        self.ctl("sue", "case", "undo-merge", source)
        self.reply(source)

    def as_stranger(self, call, token="", **fields):
        """Calls the HTTP API, and collects the response."""
        connection = http.client.HTTPConnection(self.cluster.address(1, DESK), timeout=30)
        headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {token}"} if token else {})}
        connection.request("POST", f"/casecluster.v1.{call}", json.dumps(fields), headers)
        self.received[STRANGER].append(connection.getresponse().read().decode())
        return json.loads(self.received[STRANGER][-1])

    def impersonate(self, relay, customer, form):
        """The stranger begins a case under the customer's address. Staff reply and try to merge. Then the customer answers."""
        own, words = self.mail(sender=customer), {field: self.marker() for field in ("name", "subject", "text")}
        begun = self.as_stranger("Visitors/Start", widget="shop", idempotency_key=self.marker().ljust(32, "-"), email=address(customer),
                                 form=form, **words)
        case, token = begun["id"], begun["token"]

        def look():
            for call, target in itertools.product(("Cases/Get", "Cases/ListEntries"), (case, own)):
                self.as_stranger(call, token, case_id=target)

        def reply(*readers):
            marker = self.marker()
            self.readers[marker] = {customer, COPIES[0], *readers}
            self.ctl("sue", "case", "reply", case, "--text", marker, f"--cc={address(COPIES[0])}")
            until("the reply has left", lambda: not self.ctl("sue", "case", "show", case)[0]["deliveries"])
            return next(mail for name, mail in relay.mails if name == customer and marker in "".join(texts(mail)))

        self.ctl("sue", "customer", "set", own, "--company", self.marker(), "--note", self.marker())
        email = reply(STRANGER)
        for refused in (["merge", own, "--into", case], ["forward", case, "--to", address(customer), "--text", "Look", "--entry", "1"]):
            with pytest.raises(Refused, match="unverified"):
                self.ctl("sue", "case", *refused)

        def write(header):
            marker = self.marker()
            self.readers[marker] = {customer, COPIES[0]}
            text = f"From: {address(customer)}\nTo: help@example.com\nSubject: Re: [Case {case}]\n{header}\n\n{marker}\n"
            assert self.ctl("sue", "intake", "email", "-", text=text)[0]["id"] == case
            look()

        look()
        write("X-Mailer: one that drops the thread")
        emailed = "".join(text for _, mail in relay.mails for text in texts(mail))
        assert not [word for word in words.values() if word in emailed + str(self.ctl(customer, "case", "list"))]
        write(f"In-Reply-To: {email['Message-ID']}")
        for marker in words.values():
            self.readers[marker] = {STRANGER, customer, COPIES[0]}
        self.details.add(words["name"])
        reply()
        look()
        assert case in str(self.ctl(customer, "case", "list"))

    def reply(self, case):
        marker, copies = self.marker(), self.copies(case)
        self.ctl("sue", "case", "reply", case, "--text", marker)
        self.tell(case, [marker], copies)

    def copies(self, case):
        return re.findall(r'name="shown-(\w+)@', self.page("sue", case))

    def file(self, marker):
        (self.cluster.work / f"{marker}.txt").write_text(marker)
        return ["--attach", f"{marker}.txt"]

    def at_the_desk(self, case, only=None):
        """Submits a random form, or one whose id or one of whose fields is named `only`. Returns true if it was accepted."""
        who = self.chance.choice(["eva", "sue"])
        page = self.request(who, f"/customers/{case}").read().decode() if only in ("remark", "company") else self.page(who, case)
        forms = [form for form in Forms(page).forms
                 if not re.search("/(erase|delete|close)", form["targets"][0]) or self.chance.random() < 0.1]
        forms = [form for form in forms if not only or only in (form["id"], *(field["name"] for field in form["fields"]))]
        if not forms:
            return False
        form = self.chance.choice(forms + [form for form in forms if "steps" in form or form["id"] == "edit-customer"] * 4)
        target, values, markers = self.chance.choice(form["targets"]), {}, {}
        action = target.rsplit("/", 1)[1].split("?")[0]
        # The page of a merge's target also has forms of the merged case.
        case = next((known for known in self.customer if target.startswith(f"/cases/{known}/")), case)
        for field in form["fields"]:
            name, kind = field["name"], field["type"]
            if kind == "hidden" or kind in ("checkbox", "radio") and self.chance.random() < 0.5:
                values[name] = field.get("value", "")
            elif kind == "select":
                values[name] = self.chance.choice(field["options"])
            elif name in ("cc", "bcc"):
                typed = address(self.chance.choice(COPIES)) if name == "cc" else f"{self.marker()}@{BLIND}"
                values[name] = typed if self.chance.random() < 0.3 else ""
            elif kind == "email":
                values[name] = address(SUPPLIER if name == "to" else self.chance.choice(CUSTOMERS))
            elif kind not in ("checkbox", "radio", "date", "time"):
                values[name] = markers[name] = self.marker()
        if action == "reply":
            values["step"] = self.chance.choice(form["steps"])
            upload = self.request(who, f"/files?case={case}&name={markers['text']}.txt", markers["text"].encode())
            values["files"] = upload.read().decode()
        if self.request(who, target, values).status >= 400:
            return False
        self.done[action] += 1
        if action == "update" and values.get("address", "") not in ("", address(self.customer[case])):
            self.begin(case, values["address"].split("@")[0])
            self.done["change of customer"] += 1
        for name, marker in markers.items():
            if name in DETAILS:
                self.details.add(marker)
            elif action == "forward":
                self.readers[marker] = {SUPPLIER}
            elif action == "reply" and "note" not in (values.get("kind"), values["step"]):
                chosen = [copy for copy in COPIES + CUSTOMERS if f"shown-{address(copy)}" in values and f"without-{address(copy)}" not in values]
                typed = [values[field].split("@")[0] for field in ("cc", "bcc") if values[field]]
                self.tell(case, [marker], chosen + typed)
        return True

    def at_the_terminal(self, case):
        verb, *options = self.chance.choice([*VERBS, f"forward --to {address(SUPPLIER)} --text Look --entry {self.chance.randint(1, 6)}"]).split()
        words, replies, copies = [], [], self.copies(case)
        for word in options:
            if word == "file":
                words += self.file(words[-1])
            else:
                words.append(re.sub("internal|reply", lambda _: self.marker(), word))
                replies += words[-1:] * (word == "reply")
        with contextlib.suppress(Refused):  # Many random actions are not allowed.
            self.ctl({"review": "rita", "draft": "robot"}.get(verb, "sue"), "case", verb, case, *words)
            self.done[f"casectl {verb}"] += 1
            self.tell(case, replies, copies * len(replies))

    def read(self, name, case):
        """Collects a case's page, and tries the text and the file of every entry."""
        self.received[name].append(self.request(name, f"/my/{case['id']}").read().decode())
        for number, part in itertools.product(range(1, case["entry_count"] + 1), ("text", "attachments/1")):
            answer = self.request(name, f"/cases/{case['id']}/entries/{number}/{part}")
            assert answer.status != 429, "the customer may not read so fast"
            self.received[name].append(f"{answer.getheaders()} {answer.read().decode()}")

    def pry(self, name):
        """Asks for that which only staff may read: any case, profiles, the search, and the definitions of fields."""
        paths = [f"/my/{case}" for case in self.customer] + [f"/customers/{address(other)}" for other in CUSTOMERS] + ["/search?q=MARK", "/new"]
        self.received[name] += [self.request(name, path).read().decode() for path in paths]
        for words in ["customer search kund", "search MARK", "field list", *(f"customer {verb} {address(name)}" for verb in ("show", "export"))]:
            try:
                self.received[name].append(str(self.ctl(name, *words.split())))
            except Refused as refusal:
                self.received[name].append(str(refusal))

    def read_all(self):
        for name in CUSTOMERS:
            self.received[name].append(self.request(name, "/my").read().decode())
            self.pry(name)
            for case in self.ctl(name, "case", "list"):
                self.read(name, case)
                self.received[name] += [str(self.ctl(name, "case", verb, case["id"])) for verb in ("show", "history")] + [str(case)]
            for link in {*re.findall(r"ccl_[\w-]+", "".join(self.received[name]))}:
                home = self.request(link, "/").getheader("Location")
                self.received[name].append(self.request(link, home).read().decode())

    def listen(self, name):
        """Collects a customer's live updates from the desk and from the API, until the node stops."""
        def collect(stream):
            with contextlib.suppress(OSError, http.client.HTTPException):
                for line in stream:
                    self.received[name].append(line.decode())
        watch = subprocess.Popen(self.cluster.command(name, "watch", nodes=[1]), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        for stream in (self.request(name, "/events"), watch.stdout):
            threading.Thread(target=collect, args=[stream], daemon=True).start()
        return watch


def set_up(trial, relay):
    cluster = trial.cluster
    cluster.start([1], "--shards", "2")
    for line in ["team add help", "queue add help --team help --address help@example.com", "queue add other --team help",
                 "widget add shop --queue help",
                 "settings set default-queue help", "settings set requester-rate 10000", "settings set requester-budget 1000",
                 f"field add order --display-name {trial.marker()}", f"field add plan --choice {trial.marker()} --choice {trial.marker()}",
                 f"settings set email-relay {relay.url}",
                 f"settings set public-url http://{cluster.address(1, DESK)}",
                 *(f"requester add {name} --email {address(name)}" for name in CUSTOMERS)]:
        trial.ctl("admin", *line.split())
    for name in CUSTOMERS:
        cluster.issue(name)
    for line in ["eva --team help --case-limit 100", "sue --role supervisor --team help", "rita --role reviewer --team help",
                 "robot --role ai-agent --queue help"]:
        cluster.add(*line.split())


@pytest.mark.parametrize("actions", [150, pytest.param(1_500, marks=pytest.mark.release(job="mail"))])
def test_outsiders_read_only_what_was_sent_to_them(relay, cluster, actions):
    trial = Trial(cluster, SEED)
    set_up(trial, relay)
    with contextlib.ExitStack() as watches:
        for name in CUSTOMERS:
            watches.callback(trial.listen(name).kill)
        trial.control()
        until("the Bcc copy has left", lambda: any(name.startswith("MARK") for name, _ in relay.mails))
        for customer, form in (("ann", False), ("cy", True)):
            trial.impersonate(relay, customer, form)
        trial.control_merge()
        for number in range(actions):
            if number % 50 < 2:
                trial.create() if number % 2 else trial.mail()
                continue
            case = trial.chance.choice(list(trial.customer)[-3:])
            steps = {trial.at_the_desk: 24, trial.at_the_terminal: 10, trial.mail: 2, trial.customer_reply: 2, trial.profile: 1, trial.merge: 1}
            trial.chance.choices(list(steps), steps.values())[0](case)
        until("all email has left", lambda: not any(trial.ctl("sue", "case", "show", case)[0]["deliveries"] for case in trial.customer))
        received = trial.received
        for name, mail in relay.mails:
            received[name] += texts(mail)
        trial.read_all()
    found = {(marker, name) for name, got in received.items() for marker in re.findall(r"MARK\d+X", "".join(got))}
    leaks = sorted(pair for pair in found if pair[1] not in trial.readers[pair[0]] and (pair[0] not in trial.details or pair[1] == STRANGER))
    assert not leaks, f"seed {SEED}: " + "\n".join(
        f"{name} has {marker}: {next(text for text in received[name] if marker in text)[:1500]}" for marker, name in leaks[:3])
    # The search proves nothing unless it finds the markers that were sent.
    for group in (CUSTOMERS, COPIES, [SUPPLIER], [STRANGER]):
        assert any(name in group for _, name in found), f"none of {group} got a marker: {trial.done}"
    assert any(name.startswith("MARK") for _, name in found), "no Bcc recipient got a marker"
    assert trial.done["reply"], trial.done
    assert trial.done["change of customer"], trial.done
    print(f"{trial.done.total()} actions of {len(trial.done)} kinds, {next(trial.numbers)} markers; "
          f"{len(found)} were read, each by somebody it was meant for")
