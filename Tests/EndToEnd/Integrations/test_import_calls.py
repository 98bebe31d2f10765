"""The service `Imports`, over the HTTP API of one node that the tests share."""
import base64
import contextlib
import http.client
import itertools
import json
import time
import urllib.parse

import pytest

from cluster import CASENODE, DESK, Cluster, until
from crm import Api, Receiver
from mailsystem import Relay, letter, picture, text

SOURCE = "acme.zendesk.com"
ANN = {"type": "customer", "name": "Ann Berg", "email": "ann@kund.example"}
OLLE = {"type": "agent", "name": "Olle Former", "email": "olle@example.com"}
NUMBERS = itertools.count(7)


class Desk:
    """A node that sends email, with the importer Sam and the customer Ann."""

    def __init__(self, cluster, relay):
        self.cluster, self.mails = cluster, relay.mails
        cluster.start([1], "--shards", "2")
        self("admin", "Cluster/SetSettings", settings={"email-relay": relay.url, "public-url": "https://desk.example.com"})
        queue = self("admin", "Directory/ListQueues")["queues"][0]
        self("admin", "Directory/PutQueue", queue=queue | {"addresses": ["help@example.com"]})
        for user in ({"name": "sam", "display_name": "Sam Holm", "role": "supervisor", "admin": True}, {"name": "sue", "role": "supervisor"},
                     {"name": "eva", "role": "agent", "teams": ["default"], "admin": True},
                     {"name": "ann", "role": "requester", "emails": [ANN["email"]]}):
            self("admin", "Directory/PutUser", user=user)
            cluster.token_file(user["name"]).write_text(self("admin", "Directory/IssueToken", user=user["name"])["secret"])
        self("sam", "Imports/Begin", source=SOURCE, highest_number=200_000)

    def send(self, who, call, **fields):
        api = Api(self.cluster, who)
        with contextlib.closing(api.connection):
            return api.send(call, fields)

    def __call__(self, who, call, **fields):
        status, answer = self.send(who, call, **fields)
        assert status == 200, answer
        return answer

    def put(self, number=None, **fields):
        number = number or next(NUMBERS)
        usual = {"source": SOURCE, "id": str(number), "number": number, "status": "archived", "title": "The lamp is dark", "channel": "email",
                 "requester": {"name": ANN["name"], "email": ANN["email"]}, "created_at": "2019-03-01T10:00:00Z"}
        return self("sam", "Imports/PutCase", **usual | fields)

    def add(self, case, *messages):
        """Gives each message its position as ID and minute, unless it has its own."""
        page = [{"id": str(at), "kind": "reply", "author": ANN, "created_at": f"2019-03-01T10:{at:02}:00Z"} | one for at, one in enumerate(messages)]
        return self("sam", "Imports/AddMessages", case_id=case["id"], messages=page)["results"]

    def entries(self, case, who="sam"):
        return self(who, "Cases/ListEntries", case_id=case["id"])["entries"]

    def upload(self, case, name, content):
        return self("sam", "Cases/UploadAttachment", case_id=case["id"], file_name=name, content=base64.b64encode(content).decode())["token"]

    def submit(self, mail):
        return self("sam", "Intake/Submit", email=base64.b64encode(bytes(mail)).decode())

    def page(self, who, path, cookie=None):
        """Returns the desk's page, after any redirects."""
        def request(method, body=None, **headers):
            with contextlib.closing(http.client.HTTPConnection(self.cluster.address(1, DESK), timeout=60)) as connection:
                connection.request(method, "/signin" if body else path, body, {"Sec-Fetch-Site": "same-origin"} | headers)
                response = connection.getresponse()
                return response.headers, response.read().decode()
        cookie = cookie or request("POST", urllib.parse.urlencode({"token": self.cluster.token_file(who).read_text()}))[0]["Set-Cookie"].split(";")[0]
        headers, body = request("GET", Cookie=cookie)
        return self.page(who, headers["Location"], cookie) if "Location" in headers else body


@pytest.fixture(scope="module")
def desk():
    with Cluster() as cluster, Relay() as relay:
        yield Desk(cluster, relay)


def outcomes(results):
    return [result["outcome"] for result in results]


def test_only_a_supervisor_who_is_an_admin_imports_and_the_audit_log_names_them(desk):
    case = desk.put()
    calls = {"Begin": {"source": SOURCE}, "PutCase": {"source": SOURCE, "id": "x", "status": "closed", "created_at": "2019-03-01T10:00:00Z"},
             "AddMessages": {"case_id": case["id"]}, "PutCustomer": {"source": SOURCE, "id": "x", "identities": ["x@kund.example"]}}
    for who, (name, fields) in itertools.product(("admin", "sue", "eva", "ann"), calls.items()):
        assert desk.send(who, f"Imports/{name}", **fields)[0] == 403, (who, name)
    events = [event for event in desk("admin", "Directory/ListAuditLog")["events"] if event["subject"] == "import-run"]
    assert [(event["author"], event["name"], event["removed"]) for event in events] == [("sam", SOURCE, False)]
    assert desk("sam", "Cases/Create", requester={"name": "Bo"}, message="New.")["number"] > 250_000
    assert "casectl login --as sam" in desk.page("sam", "/settings/import")
    assert "started an import from" in desk.page("sam", "/settings/audit")


def test_an_old_ticket_keeps_its_number_times_and_authors_and_its_customer_reads_no_note(desk):
    newer, case = desk.put(created_at="2024-05-01T10:00:00Z", tags=["old"]), desk.put(4034, tags=["old"], title="Zebra crossing")
    desk.add(case, {"kind": "created", "text": "It is *dark*."}, {"kind": "note", "author": OLLE, "text": "Secret one."},
             {"author": OLLE, "text": "Try the *fuse*.", "bcc": ["secret@example.com"]}, {"internal": True, "author": OLLE, "text": "Secret two."},
             {"author": {"type": "agent", "id": "sam"}, "text": "**Solved**", "is_markdown": True, "message_id": "<sent@acme.example>"},
             {"author": ANN | {"name": "Bo", "email": "bo@kund.example"}, "text": "Mine too."})
    entries = desk.entries(case)
    assert [(entry["kind"], entry["created_at"][:16], entry["author"]["type"], entry["author"]["name"], entry["html"]) for entry in entries] == [
        ("created", "2019-03-01T10:00", "customer", "Ann Berg", None), ("note", "2019-03-01T10:01", "agent", "Olle Former", None),
        ("reply", "2019-03-01T10:02", "agent", "Olle Former", None), ("note", "2019-03-01T10:03", "agent", "Olle Former", None),
        ("reply", "2019-03-01T10:04", "agent", "Sam Holm", "<p><strong>Solved</strong></p>"), ("reply", "2019-03-01T10:05", "third_party", "Bo", None)]
    assert (entries[1]["author"]["id"], entries[1]["author"]["email"]) == (None, OLLE["email"])
    for seen in str([desk.entries(case, "ann"), desk("ann", "Cases/Get", case_id="4034")]), desk.page("ann", f"/my/{case['id']}"):
        assert "Olle Former" in seen and "2019" in seen and not any(word in seen for word in ("ecret", OLLE["email"], SOURCE))
    listed = desk("sam", "Cases/List", statuses=["archived"], tag="old", order="newest")["cases"]
    assert [found["id"] for found in listed] == [newer["id"], case["id"]]
    until("search finds it", lambda: desk("sam", "Cases/Search", query="zebra before:2020-01-01")["hits"])
    assert not desk("sam", "Cases/Search", query="zebra after:2020-01-01")["hits"]
    found = [len(desk("sam", "Cases/Search", query=f"zebra {days}")["hits"]) for days in ("before:7d", "after:7d", "after:65535d")]
    assert found == [1, 0, 1]
    page = desk.page("sam", "/search?q=%234034")
    assert "Secret one." in page and page.count(f"Imported from {SOURCE} by Sam Holm") == 1
    twin = desk.put(4034, source="other", title="Twin")
    assert twin["number"] > 250_000 and twin["warnings"][0].startswith("number: ")


def test_a_second_run_adds_only_what_is_new_and_nothing_erased(desk):
    case, image = desk.put(), picture(4)
    messages = [{"text": "One."}, {"text": "Two.", "attachments": [{}]}, {"text": "Three."}]
    assert outcomes(desk.add(case, *messages)) == ["created", "needs_files", "needs_files"]
    uploaded = messages[1] | {"attachments": [{"token": desk.upload(case, "lamp.png", image)}]}
    assert outcomes(desk.add(case, messages[0], uploaded, messages[2])) == ["unchanged", "created", "created"]
    desk("sam", "Cases/Execute", case_id=case["id"], redact={"entry": 3})
    before = desk("sam", "Cases/Get", case_id=case["id"])
    assert desk.put(case["number"])["outcome"] == "unchanged" and outcomes(desk.add(case, *messages)) == ["unchanged"] * 3
    assert desk("sam", "Cases/Get", case_id=case["id"]) == before
    hidden = desk.add(case, *(message | {"internal": True} for message in messages))
    assert "redact entry 2 " in hidden[1]["warnings"][0] and not hidden[2]["warnings"]
    assert [entry["text"] for entry in desk.entries(case)][:3] == ["One.", "Two.", "[redacted]"]
    assert base64.b64decode(desk("sam", "Cases/GetAttachment", case_id=case["id"], entry=2, attachment=1)["content"]) == image

    def customer():
        return desk("sam", "Imports/PutCustomer", source=SOURCE, id="9", name="Cia", identities=["+46701234567", "cia@kund.example", "nonsense"])
    desk("sam", "Customers/Update", customer="cia@kund.example", company="Lamps")
    hers = desk.put(requester={"email": "cia@kund.example"})
    assert [customer()["outcome"], customer()["outcome"]] == ["updated", "unchanged"] and customer()["warnings"][0].startswith("identities[2]")
    assert desk("sam", "Customers/Erase", customer="cia@kund.example")["done"]
    assert outcomes([customer(), desk.put(hers["number"]), *desk.add(hers, {"text": "Back."})]) == ["erased"] * 3
    assert desk.send("sam", "Customers/Get", customer="+46701234567")[0] == 404


def test_values_are_cleaned_masked_and_cut_and_a_bad_message_stops_no_other(desk):
    case = desk.put(title="å" * 600, tags=[f"t{number}" for number in range(70)], cc=["no address"])
    assert [warning.split(":")[0] for warning in case["warnings"]] == ["title", "tags", "cc"]
    files = [{"token": desk.upload(case, "lamp.png", picture(4)), "content_id": "lamp@1"}]
    html = ('<script>steal()</script><p onclick="steal()"><b>4111 1111 1111 1111</b> <a href="javascript:steal()">x</a><img src="cid:lamp@1" onerror="steal()">'
            '<a href="https://evil.example">bank.com</a> <span style="background:lightblue">y</span></p><details><summary>…</summary><div>Old</div></details>')
    original = base64.b64encode(bytes(letter("Card", "Visa 4111 1111 1111 1111"))).decode()
    results = desk.add(case, {"text": "Visa 4111 1111 1111 1111", "html": html, "attachments": files, "original_email": original},
                       {"text": "x", "attachments": [{"token": "forged"}]}, {"text": "x", "kind": "status"}, {"text": "Long. " * 50_000})
    assert outcomes(results) == ["created", "refused", "refused", "created"]
    assert [result["warnings"][0].split(":")[0] for result in results[1:]] == ["attachments", "kind", "text"]
    first, long = desk.entries(case)
    kept = base64.b64decode(desk("sam", "Cases/GetOriginalEmail", case_id=case["id"], entry=1)["content"]).decode()
    assert "steal" not in first["html"] and 'data-attachment="1"' in first["html"] and "4111 1111" not in first["html"] + first["text"] + kept
    assert [(file["file_name"], file["size"]) for file in long["attachments"]] == [("message.txt", 300_000)]
    desk.add(case, {"id": "again", "text": "x", "html": first["html"], "attachments": files})
    assert desk.entries(case)[-1]["html"] == first["html"]
    record = base64.b64encode(b'{"chatID": "1"}').decode()
    desk.add(case, {"id": "chat", "channel": "chat", "text": "[10:09:00] Ann (visitor): Hi", "original_email": record, "created_at": "2019-03-01T10:09:00Z"})
    assert [(entry["has_original_email"], entry["chat"][0]["text"]) for entry in desk.entries(case)[-1:]] == [(True, "Hi")]
    assert desk("sam", "Cases/Get", case_id=case["id"])["last_message"]["text"] == "Hi"


def test_cleaning_html_costs_no_more_than_its_size_explains(desk):
    def seconds(unit, count):
        case, began = desk.put(), time.monotonic()
        assert outcomes(desk.add(case, {"html": unit * count})) == ["created"]
        return time.monotonic() - began
    for unit in "<div><b>", " <bdi data-host>[", "<details><summary>…</summary>":
        assert seconds(unit, 4_000) < 24 * seconds(unit, 500) + 0.5


def test_a_reply_to_an_old_email_finds_its_case_and_ours_threads_without_the_notes(desk):
    old = letter("The lamp is dark", "It is dark.")
    old["Date"] = "Fri, 01 Mar 2019 10:00:00 +0000"
    live, closed = desk.put(status="pending", assignee="sam"), desk.put(thread_ids=["<ENCODED@zendesk.com>"])
    desk.add(live, {"text": "It is dark.", "message_id": old["Message-ID"]},
             {"kind": "note", "author": OLLE, "text": "Secret.", "message_id": "note@acme.example"}, {"author": OLLE, "text": "Try the fuse."})
    desk.add(closed, {"text": "It was dark."})
    again = desk.submit(old)
    assert (again["id"], again["duplicate"], len(desk.entries(live))) == (live["id"], True, 3)
    reply = letter("Re: The lamp is dark", "Still dark.", answers=old)
    assert [desk.submit(reply)[key] for key in ("id", "outcome", "status")] == [live["id"], "replied", "open"]
    follow_up = desk.submit(letter("Re: The lamp", "Dark again.", answers={"Message-ID": "<ENCODED@zendesk.com>"}))
    assert [(link["kind"], link["id"]) for link in desk("sam", "Cases/Get", case_id=follow_up["id"])["links"]] == [("follow_up_of", closed["id"])]
    assert "It was dark." in desk.page("sam", f"/desk/mine/{follow_up['id']}")
    other = desk.submit(letter("Re: The lamp", "We have sent it.", "supplier", answers={"Message-ID": "<ENCODED@zendesk.com>"}))
    assert [(link["kind"], link["id"]) for link in desk("sam", "Cases/Get", case_id=other["id"])["links"]] == [("related_to", closed["id"])]
    shared = desk.put(status="pending", assignee="sam", cc=["bo@kund.example"], thread_ids=["<SHARED@zendesk.com>"])
    desk.add(shared, {"text": "It is dark."}, {"kind": "note", "author": {"type": "system", "name": "Old robot"}, "text": "Away."})
    for sender, status in ("supplier", "pending"), ("bo", "open"):
        assert desk.submit(letter("Re: The lamp", "Mine too.", sender, answers={"Message-ID": "<SHARED@zendesk.com>"}))["status"] == status
    assert "<b>Old robot</b>" in desk.page("sam", f"/desk/mine/{shared['id']}")

    desk("sam", "Cases/Execute", case_id=live["id"], reply={"text": "We send a new one."}, cc=["bo@kund.example"])
    until("both copies leave", lambda: len([mail for _, mail in desk.mails if "a new one" in text(mail)]) == 2)
    sent = {name: mail for name, mail in desk.mails if "a new one" in text(mail)}
    assert sent["ann"]["Subject"] == "Re: The lamp is dark" and sent["ann"]["In-Reply-To"] == reply["Message-ID"]
    assert old["Message-ID"] in sent["ann"]["References"] and "Try the fuse." in text(sent["bo"])
    assert not any("Secret" in str(mail) or "note@acme" in str(mail) for mail in sent.values())

    reused = letter("Another matter", "My mail program reuses its IDs.")
    reused.replace_header("Message-ID", old["Message-ID"])
    reused["Date"] = "Fri, 01 Mar 2199 10:00:00 +0000"
    assert desk.submit(reused)["outcome"] == "created"


def test_an_import_is_silent_also_in_the_following_month(cluster, relay, monkeypatch):
    desk = Desk(cluster, relay)
    desk("admin", "Cluster/SetSetting", name="send-acknowledgement", value="on")
    cluster.ctl("admin", "queue", "set", "default", "--ai-agent", nodes=[1])
    cluster.ctl("admin", "article", "add", "fuse", "--title", "Dark", "--text", "Try the fuse.", "--question", "It is dark",
                "--public", "--ai-approved", nodes=[1])
    desk("sam", "Directory/PutSavedReply", saved_reply={"name": "nudge", "text": "Nudge."})
    wait = {"when": "time_in_status", "hours": 1, "statuses": ["new", "pending"]}
    for moment in {"when": "customer_replied"}, {"when": "updated", "changes": ["priority"]}, wait:
        desk("sam", "Triggers/Put", trigger={"name": moment["when"], "add_tags": ["triggered"], "saved_reply": "nudge"} | moment)
    receiver = Receiver(cluster, "crm")
    cases = {status: desk.put(status=status, assignee="" if status == "new" else "sam") for status in ("new", "open", "pending", "resolved", "closed")}
    for case in cases.values():
        desk.add(case, {"text": "It is dark"}, {"author": OLLE, "text": "Is it?"},
                 {"kind": "note", "author": OLLE, "text": "@sue look"}, {"text": "It is dark"})
    desk("sam", "Imports/PutCustomer", source=SOURCE, id="1", name="Cia", identities=["cia@kund.example"])
    desk.put(cases["open"]["number"], status="pending", assignee="sam", priority="high")

    def passes_a_real_email(sender):
        """Its acknowledgement and its event follow whatever the import would have caused."""
        events = receiver.through("case.created", desk.submit(letter("Invoice", "Where is it?", sender))["id"])
        until("it is acknowledged", lambda: sender in dict(relay.mails))
        return {event["data"].get("case_id") for event in events}
    assert len(passes_a_real_email("bo")) == 1
    cluster.stop(1)
    # The library refuses a signature from the future.
    monkeypatch.setattr("standardwebhooks.Webhook.verify", lambda _, body, headers: json.loads(body))
    cluster.start([1], program=[*cluster.shifted(days=29), *CASENODE])
    until("the seven days end", lambda: desk("sam", "Cases/Get", case_id=cases["resolved"]["id"])["closed_at"])
    assert not passes_a_real_email("dan") & {case["id"] for case in cases.values()}
    assert "ann" not in dict(relay.mails)
    for case in cases.values():
        found = desk("sam", "Cases/Get", case_id=case["id"])
        assert (found["tags"], found["mentions"], found["deliveries"]) == ([], [], []) and found["assignee"] in (None, "sam")
