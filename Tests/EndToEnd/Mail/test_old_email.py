"""Old email from mbox files, Maildirs and a mailbox. Real Dovecot, and notmuch as the judge of threads."""
import base64
import datetime
import email.utils
import json
import mailbox
import os
import pathlib
import random
import select
import signal
import socket
import socketserver
import subprocess
import threading
import time

import pytest

from cluster import SEED, until
from crm import Api
from mailsystem import PASSWORD, SERVERS, letter

HELP, EVA = "help@example.com", "eva@example.com"
NOW = int(time.time())
OPTIONS = ["--shards", "2"]


def old(days_ago, sender, to, body, answers=None, subject=None, **headers):
    """An email whose subject is its body, unless it answers another. A name stands for a customer's address."""
    mail = letter(subject or (answers["Subject"] if answers else body), body, answers=answers)
    for name, address in (("From", sender), ("To", to)):
        mail.replace_header(name, address if "@" in address else f"{address}@kund.example")
    mail["Date"] = email.utils.formatdate(NOW - days_ago * 86_400)
    for name, value in headers.items():
        del mail[name.replace("_", "-")]
        if value:
            mail[name.replace("_", "-")] = value
    return mail


def write(path, mails):
    with path.open("ab") as file:
        for mail in mails:
            file.write(b"From x Mon Mar  4 10:00:00 2019\n" + bytes(mail).replace(b"\nFrom ", b"\n>From ") + b"\n")


class Desk:
    """A node with the queue help, its agent Eva, and the supervisor Sara, who imports."""

    def __init__(self, cluster):
        self.cluster, cluster.servers = cluster, lambda _: cluster.address(1)
        cluster.start([1], *OPTIONS)
        cluster.add("sara", "--role", "supervisor", "--admin")
        cluster.ctl("admin", "agent", "add", "eva", "--team", "default", "--email", EVA)
        cluster.ctl("admin", "queue", "add", "help", "--team", "default", "--address", HELP, "--send-acknowledgement")
        self.api = Api(cluster, "sara")

    def run(self, *words):
        """Returns casectl's exit status, its last JSON, and its standard error."""
        done = subprocess.run(self.cluster.command("sara", *words), cwd=self.cluster.work, capture_output=True, text=True)
        return done.returncode, json.loads(done.stdout.splitlines()[-1]) if done.stdout else None, done.stderr

    def cases(self):
        return self.cluster.ctl("sara", "case", "list", "--all")

    def titled(self):
        found = self.cases()
        assert len({case["title"] for case in found}) == len(found), [case["title"] for case in found]
        return {case["title"]: case for case in found}

    def entries(self, case, api=None):
        return (api or self.api)("Cases/ListEntries", case_id=case["id"], page_size=500, include_quoted=True)["entries"]

    def texts(self, case, api=None):
        return [entry["text"] for entry in self.entries(case, api) if entry["kind"] in ("created", "reply", "note")]

    def customer(self, name):
        self.cluster.ctl("admin", "requester", "add", name, "--email", f"{name}@kund.example")
        self.cluster.issue(name)
        return Api(self.cluster, name)


@pytest.fixture
def desk(cluster):
    return Desk(cluster)


def test_a_malformed_case_id_is_refused_by_its_field(desk):
    status, answer = desk.api.send("Imports/AddEmail", {"email": base64.b64encode(bytes(old(1, "ann", HELP, "Dark"))).decode(), "thread_case_id": "?"})
    assert (status, answer["field"]) == (400, "thread_case_id") and not desk.cases()


def test_an_mbox_and_a_maildir_become_threads_that_only_their_customers_read(desk, relay):
    work = desk.cluster.work
    desk.cluster.ctl("admin", "settings", "set", "email-relay", relay.url)
    ann = desk.customer("ann")
    lamp = old(900, "ann", HELP, "Dark\nFrom here on", subject="Lamp")
    lamp.add_attachment(b"\0\1\2", "application", "zip", filename="a.zip")
    answer = old(899, EVA, "ann", "A new fuse", lamp, Bcc="secret@example.com")
    forward = old(898, HELP, "maker", "secret forward", lamp, Reply_To="ann@kund.example")
    door, bell = old(40, "ben", HELP, "Door"), old(3, "cy", HELP, "Bell")
    offer = old(600, "sales@example.org", "di", "Offer")
    inbox = [
        old(897, "maker", HELP, "secret price", forward), old(896, EVA, HELP, "secret remark", lamp, Reply_To="ann@kund.example"), lamp,
        old(901, "mallory", HELP, "secret intruder", lamp), old(500, "bo", HELP, "secret namesake", subject="Re: Lamp", Message_ID="<same@kund.example>"),
        old(400, "flo", HELP, "Reused ID", Message_ID="<same@kund.example>"), door, old(2, "ben", HELP, "Still stuck", door), bell,
        old(1, "cy", HELP, "Away", bell, Auto_Submitted="auto-replied"), old(599, "di", HELP, "Yes please", offer),
        old(0, "gus", HELP, "Bare", Message_ID="", Date="Thu, 1 Jan 1970 00:00:00 +0000"),
        old(-9_000, "hal", HELP, "Future", Received="from a by b; Tue, 5 May 2020 10:00:00 +0000"),
        old(50, "spammer", HELP, "Pills", X_Gmail_Labels="Unread,Spam"), old(50, "ida", HELP, "Out of office", Auto_Submitted="auto-replied"),
        old(50, "x", HELP, "No sender", From=""),
    ]
    write(work / "Inbox.mbox", inbox)
    sent = mailbox.Maildir(work / "Sent")
    acknowledgement = old(1, HELP, "ben", "We have received it", door, Auto_Submitted="auto-replied")
    for mail in (answer, forward, offer, acknowledgement, old(39, HELP, "ben", "Push", door), old(2, EVA, "cy", "Fixed", bell),
                 old(1, EVA, "maker", "Is it the lock?", door)):
        sent.add(bytes(mail))
    sent.add_folder("Trash").add(bytes(old(9, "jo", HELP, "Trashed")))
    (work / "Sent/dovecot-uidlist").write_text("3 V1 N1\n")
    (work / "Sent/cur/1:2,DS").write_bytes(bytes(old(9, HELP, "jo", "Draft")))
    words = ["import", "mbox", "Inbox.mbox", "Sent", "--own-address", "@example.org"]

    status, _, said = desk.run("intake", "email", "Inbox.mbox")
    assert status == 2 and "import mbox" in said
    desk.api("Cluster/SetSetting", name="erase-after", value="5y")
    _, counts, said = desk.run(*words, "--dry-run")
    assert counts["imported"] == 13 and "will erase 2 of the cases" in said and not desk.cases()
    desk.api("Cluster/SetSetting", name="erase-after", value="30y")
    status, counts, said = desk.run(*words)
    line = (work / "Inbox.mbox").read_text().rpartition("From x ")[0].count("\n") + 1
    assert status == 2 and f"Inbox.mbox:{line}: " in said and "no sender" in said
    wanted = {"found": 25, "imported": 12, "waiting": 8, "discarded": 3, "automatic": 1, "failed": 1, "cases": 6, "unanswered": 6}
    assert counts | wanted == counts
    cases = desk.titled()
    assert {title: case["status"] for title, case in cases.items()} == dict.fromkeys(["Lamp", "Re: Lamp", "Reused ID", "Offer", "Bare", "Future"], "archived")
    assert [cases[title]["created_at"][:10] for title in ("Bare", "Future")] == ["2019-03-04", "2020-05-05"]
    assert datetime.datetime.fromisoformat(cases["Lamp"]["closed_at"]).timestamp() == NOW - 896 * 86_400
    assert cases["Offer"]["requester"]["email"] == "di@kund.example" and cases["Lamp"]["queue"] == "help"

    assert len(desk.texts(cases["Lamp"])) == 6 and desk.texts(cases["Lamp"], ann) == ["Dark\nFrom here on", "A new fuse"]
    assert "secret" not in json.dumps([desk.entries(cases["Lamp"], ann), ann("Cases/Get", case_id=cases["Lamp"]["id"])])
    first, reply = desk.entries(cases["Lamp"])[0], desk.entries(cases["Lamp"], ann)[-1]
    assert ann.send("Cases/GetOriginalEmail", {"case_id": cases["Lamp"]["id"], "entry": reply["number"]})[0] == 404
    assert first["attachments"][0]["size"] == 3 and reply["author"]["id"] == "eva"
    assert base64.b64decode(desk.api("Cases/GetOriginalEmail", case_id=cases["Lamp"]["id"], entry=1)["content"]) == bytes(lamp)

    counts = desk.run(*words, "--live")[1]
    assert counts | {"imported": 7, "known": 12, "open": 1, "resolved": 1} == counts
    cases = desk.titled()
    assert (cases["Door"]["status"], cases["Bell"]["status"], cases["Bell"]["assignee"]) == ("new", "resolved", "eva")
    assert desk.texts(cases["Door"]) == ["Door", "Push", "Still stuck", "Is it the lock?"]
    assert desk.run(*words, "--live")[1]["imported"] == 0 and desk.titled() == cases

    write(work / "Inbox.mbox", [old(1, "di", HELP, "Where is it?", offer)])
    desk.run(*words, "--live")
    assert desk.titled()["Offer"]["status"] == "new"
    # A mail server's pipe puts a separator above its one email.
    write(work / "known.eml", [door]), write(work / "new.eml", [old(0, "ben", HELP, "Hello?", door)]), write(work / "last.eml", [old(0, "kay", HELP, "Last")])
    known, new, _ = desk.cluster.ctl("sara", "intake", "email", "known.eml", "new.eml", "last.eml")
    assert known["duplicate"] and new["outcome"] == "replied" and known["id"] == new["id"] == cases["Door"]["id"]
    assert [name for name, _ in until("Kay's acknowledgement", lambda: relay.mails)] == ["kay"]
    forged_references_do_not_join_two_customers(desk)
    a_retry_does_not_find_its_own_email_known(desk)
    hostile_files_cost_time_in_proportion_to_their_size(desk)


def forged_references_do_not_join_two_customers(desk):
    bait, question = old(90, "mallory", HELP, "Bait"), old(80, "vic", HELP, "Question")
    answer = old(79, HELP, "vic", "Answer", question)
    bridge = old(85, "mallory", HELP, "Bridge", bait, References=" ".join(mail["Message-ID"] for mail in (bait, answer, question)))
    write(desk.cluster.work / "forged", [bridge, answer, bait, question])
    desk.run("import", "mbox", "forged")
    cases = desk.titled()
    assert [desk.texts(cases[title]) for title in ("Bait", "Question")] == [["Bait", "Bridge"], ["Question", "Answer"]]


def a_retry_does_not_find_its_own_email_known(desk):
    """A proxy ends the first connection in place of the answer, which names the Message-ID."""
    answers = []

    class Proxy(socketserver.BaseRequestHandler):
        def handle(self):
            with socket.create_connection(("127.0.0.1", desk.cluster.port + 1)) as node:
                while data := (source := select.select([self.request, node], [], [])[0][0]).recv(65_536):
                    if source is node and b"retried@" in data:
                        answers.append(data)
                        if len(answers) == 1:
                            return
                    (self.request if source is node else node).sendall(data)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, args=[0.05], daemon=True).start()
        desk.cluster.servers = lambda _: f"127.0.0.1:{proxy.server_address[1]}"
        found = desk.cluster.ctl("sara", "intake", "email", "-", text=str(old(0, "lu", HELP, "Twice", Message_ID="<retried@kund.example>")))
        desk.cluster.servers = lambda _: desk.cluster.address(1)
        proxy.shutdown()
    assert len(answers) == 2 and not found[0]["duplicate"]


def hostile_files_cost_time_in_proportion_to_their_size(desk):
    def seconds(count):
        separator = b"From x Mon Mar  4 10:00:00 2019\n"
        header = b"From: a@kund.example\nReferences: " + b"<a@b>" * count + b"\n <c@d>" * count
        (desk.cluster.work / "bad").write_bytes(separator + header + b"\n\n" + b">" * count * 20 + b"\n" + b"From x 1:1\n" * count)
        began = time.monotonic()
        assert desk.run("import", "mbox", "bad", "--dry-run")[1]["imported"] == 1
        return time.monotonic() - began
    assert seconds(4_000) < 16 * seconds(500)


def test_all_of_a_mailbox_lets_new_email_pass_and_survives_a_crash(post, desk):
    cluster, door, bell = desk.cluster, old(40, "ben", HELP, "Door"), old(3, "cy", HELP, "Bell")
    inbox = [bell, old(2, "ben", HELP, "Still stuck", door), door] + [old(500 + n, "ann", HELP, f"Old {n}") for n in range(40)]
    sent = [old(39, "alias@example.org", "ben", "Push", door), old(2, HELP, "cy", "Fixed", bell)]
    for folder, mails in (("help", inbox), ("help/.Sent", sent)):
        for number, mail in enumerate(mails):
            post.put(folder, number, bytes(mail), arrived=mail["Date"].datetime.replace(tzinfo=datetime.UTC).timestamp())
    cluster.ctl("admin", "mailbox", "add", HELP, "--queue", "help", *SERVERS, "--password-file", "-", "--import", "all", text=PASSWORD)
    post.put("help", 999, bytes(letter("New", "Hello", "bo")))
    until("the import has begun", lambda: any(cluster.row_counts(1, "archived")))
    cluster.stop(1, signal.SIGKILL)
    cluster.start([1], *OPTIONS)
    desk.api.connection.close()
    until("the import has ended", lambda: desk.api("Mailboxes/List")["mailboxes"][0]["inbox"]["remaining"] == 0)
    cases = desk.titled()
    assert [cases.pop(title)["status"] for title in ("New", "Bell")] == ["new", "resolved"] and cases["Door"]["status"] == "new"
    assert desk.texts(cases.pop("Door")) == ["Door", "Push", "Still stuck"]
    assert [case["status"] for case in cases.values()] == ["archived"] * 40
    post.take("bo")
    assert len(post.files("help")) == len(inbox) and not any(post.files(name) for name in ("ann", "ben", "cy"))


@pytest.mark.release(job="old-email")
@pytest.mark.parametrize(("corpus", "emails", "threads"), [("default", 52, 24), ("lkml", 176, 7)])
def test_threads_equal_those_of_notmuch(desk, corpus, emails, threads):
    folder, config = pathlib.Path(os.environ["CASECLUSTER_NOTMUCH"], "test/corpora", corpus), desk.cluster.work / "notmuch"
    (index := desk.cluster.work / "index").mkdir()
    config.write_text(f"[database]\npath={index}\nmail_root={folder}\n[maildir]\nsynchronize_flags=false\n")

    def notmuch(*words):
        return desk.cluster.run("notmuch", f"--config={config}", *words)

    def search(output, query):
        return json.loads(notmuch("search", "--format=json", f"--output={output}", query))
    notmuch("new")
    wanted = sorted(sorted(search("messages", f"thread:{thread}")) for thread in search("threads", "*"))
    assert desk.run("import", "mbox", str(folder))[0] == 0
    found = sorted(sorted(entry["message_id"] for entry in desk.entries(case) if entry["message_id"]) for case in desk.cases())
    assert found == wanted and (sum(map(len, found)), len(found)) == (emails, threads)


@pytest.mark.release(job="old-email")
@pytest.mark.timeout(3_600)
def test_a_large_mbox_survives_kills_in_little_memory(desk):
    cluster, threads, draw = desk.cluster, int(os.environ.get("CASECLUSTER_THREADS", 25_000)), random.Random(SEED)
    for number in range(threads):
        mails = [old(days := draw.randrange(100, 3_000), f"c{number}", HELP, f"Question {number}")]
        if number % 1_000 == 0:
            mails[0].add_attachment(draw.randbytes(20_000_000), "application", "zip", filename="a.zip")
        for turn, people in enumerate([(HELP, f"c{number}"), (f"c{number}", HELP), (EVA, f"c{number}")]):
            mails.append(old(days - turn - 1, *people, "Some words. " * 200, mails[-1]))
        write(cluster.work / "all.mbox", reversed(mails))
    command, began = cluster.command("sara", "import", "mbox", "all.mbox"), time.monotonic()
    for share in (4, 2):
        loader = subprocess.Popen(command, cwd=cluster.work, stdout=subprocess.DEVNULL)
        until("some progress", lambda share=share: sum(cluster.row_counts(1, "archived")) > threads / share, 1_800)
        if share == 4:
            loader.kill(), loader.wait()
    cluster.stop(1, signal.SIGKILL)
    cluster.start([1], *OPTIONS)
    _, status, usage = os.wait4(loader.pid, 0)
    print(f"{4 * threads} emails in {time.monotonic() - began:.0f} s and {usage.ru_maxrss >> 10} MB")
    counts = desk.run("import", "mbox", "all.mbox")[1]
    assert status == 0 and usage.ru_maxrss < 300 << 10
    assert (counts["known"], counts["cases"], sum(cluster.row_counts(1, "archived"))) == (4 * threads, threads, threads)
