"""Conversations by real mail, while nodes and the mail relay are killed.

Each customer writes to support, is told that the mail has come, gets an agent's question, answers it, gets the
solution, and the case closes. At the end every mail is accounted for: none lost, none on two cases, each answer in the
mailbox once, or after a kill again under the same Message-ID.
"""

import concurrent.futures
import contextlib
import json
import random
import re
import signal
import smtplib
import subprocess
import threading
import time

import pytest

from cluster import BIN, NODES, SEED, until
from mailsystem import PORT, Mailroom, letter, text

AT_A_TIME = 24
PATIENCE = 300  # timeout in seconds; a relay that was down is retried after 5, 15, 45 seconds


def launch(cluster, node):
    cluster.launch(node, *cluster.peers(), "--shards", "8", "--console-listen-port", "off")


class Desk:
    """Follows all cases, as a team leader's screen does."""

    def __init__(self, cluster):
        self.statuses, self.changed = {}, threading.Condition()
        command = cluster.command("sam", "watch", "--from-start", seconds=PATIENCE)
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self.follow, daemon=True).start()

    def follow(self):
        for line in self.process.stdout:
            event = json.loads(line)
            with self.changed:
                self.statuses.setdefault(event["id"], []).append(event["status"])
                self.changed.notify_all()

    def wait(self, case, statuses):
        """Waits until the case has been in these statuses, one after the other."""
        def has_been():
            seen = iter(self.statuses.get(case, []))
            return all(status in seen for status in statuses)
        with self.changed:
            if not self.changed.wait_for(has_been, PATIENCE):
                raise TimeoutError(f"{case} never got to {statuses}: {self.statuses.get(case)}")


class Customer:
    def __init__(self, mailroom, name):
        self.mailroom, self.name = mailroom, name

    def send(self, subject, words, answers=None):
        """Retries while the server is down, as a mail program does. Returns the Message-ID."""
        mail = letter(subject, words, self.name, "support", answers)

        def is_sent():
            with contextlib.suppress(OSError, smtplib.SMTPException):
                self.mailroom.send(mail)
                return True
        until("the relay takes the email", is_sent)
        return mail["Message-ID"]

    def answer(self, mail, words):
        quoted = "".join(f"\n> {line}" for line in text(mail).splitlines())
        self.send(mail["Subject"], f"{words}\n\nOn {mail['Date']}, {mail['From']} wrote:{quoted}", mail)

    def expect(self, is_it):
        return until(f"an email for {self.name}", lambda: list(filter(is_it, self.mailroom.mails(self.name))), PATIENCE)[0]


def converse(number, cluster, mailroom, desk):
    """Runs one customer's whole case and returns its id."""
    customer = Customer(mailroom, f"kund{number}")
    question = customer.send(f"Lampan i hallen är mörk ({number})", f"Hej! Den lyser inte. Nr {number}")
    first = customer.expect(lambda mail: mail["Auto-Submitted"] == "auto-replied")
    assert "Lampan" not in first.as_string(), first.as_string()
    case = re.search(r"\[Ärende ([^]]+)\]", text(first))[1]
    cluster.ctl("eva", "case", "assign-to-me", case)
    cluster.ctl("eva", "case", "request-info", case, "--text", f"Vilken sockel har den? Nr {number}")
    asked = customer.expect(lambda mail: "Vilken sockel" in text(mail))
    assert question in asked["References"] and text(asked).strip().endswith(f"[Ärende {case}]"), asked.as_string()
    customer.answer(asked, f"E27, tror jag. Nr {number}")
    desk.wait(case, ["pending", "open"])
    cluster.ctl("eva", "case", "resolve", case, "--note", "bulb", "--text", f"Byt till en ny lampa. Nr {number}")
    solved = customer.expect(lambda mail: "Byt till en ny lampa" in text(mail))
    assert question in solved["References"], solved.as_string()
    desk.wait(case, ["resolved", "closed"])
    return case


def echo(mailroom, most):
    """A machine that answers each mail with a new one, and doesn't say that it is a machine. Returns how many it got."""
    got = 0
    for count in range(3 * most):
        Customer(mailroom, "eko").send(f"Re: your message {count}", f"Thank you! We have got it. {count}")
        try:
            until("an acknowledgement", lambda got=got: len(mailroom.files("eko")) > got, 10 if got >= most else PATIENCE)
        except AssertionError:
            break
        got = len(mailroom.files("eko"))
    return got


def misfortunes(cluster, mailroom, kills, done):
    """Kills a node or the relay repeatedly, until all kills or all conversations are done."""
    chance = random.Random(SEED)
    for count in range(kills):
        if done.wait(chance.uniform(3, 12)):
            return count
        if count % 3 == 2:
            mailroom.kill_relay()
            time.sleep(chance.uniform(0, 3))
            mailroom.start_relay()
        else:
            victim = chance.choice(NODES)
            cluster.stop(victim, signal.SIGKILL)
            time.sleep(chance.uniform(0, 3))
            launch(cluster, victim)
    return kills


def account(cluster, mailroom, cases, kills):
    """Checks mailboxes and cases against what was sent."""
    known = cluster.ctl("sam", "case", "list", "--all") + cluster.ctl("sam", "case", "list", "--all", "--status", "archived")
    assert sorted({case["id"] for case in known if case["requester"]["email"] != "eko@kund.example"}) == sorted(cases)
    for number, case in enumerate(cases):
        texts = [entry["text"] for entry in cluster.ctl("sam", "case", "history", case)]
        for words in ("Den lyser inte", "Vilken sockel", "E27", "Byt till en ny lampa"):
            assert sum(words in one for one in texts) == 1, (case, words)
        ids = [mail["Message-ID"] for mail in mailroom.mails(f"kund{number}")]
        assert len(set(ids)) == 3 and (kills or len(ids) == 3), (case, ids)


@pytest.fixture
def mailroom(cluster):
    """Three nodes, and an Exim that pipes the email for support@example.com to casectl."""
    cluster.call_seconds = 60
    cluster.work.chmod(0o755)  # Exim delivers as another user.
    for node in NODES:
        launch(cluster, node)
    for node in NODES:
        cluster.await_node(node)
    cluster.ctl("admin", "team", "add", "support")
    cluster.ctl("admin", "queue", "add", "support", "--team", "support", "--send-acknowledgement", "--address", "support@example.com",
                "--signature", "Lampor AB")
    cluster.add("eva", "--role", "agent", "--team", "support")
    cluster.add("sam", "--role", "supervisor", "--team", "support")
    cluster.add("mailroom", "--role", "intake")
    for setting in ("default-queue support", "reopen-window 2s", f"email-relay smtp://127.0.0.1:{PORT}", "acknowledgements 1000000"):
        cluster.ctl("admin", "settings", "set", *setting.split())
    with Mailroom() as mailroom:
        mailroom.start(cluster.work / "mail", f"{BIN}/casectl", cluster.servers(), cluster.token_file("mailroom"))
        yield mailroom


@pytest.mark.release(job="conversations")
@pytest.mark.parametrize("conversations, kills", [(20, 1), pytest.param(1_000, 40, marks=pytest.mark.timeout(3_600))])
def test_no_email_is_lost_or_on_two_cases(cluster, mailroom, conversations, kills):
    desk, done = Desk(cluster), threading.Event()
    mailroom.callback(desk.process.kill)
    with concurrent.futures.ThreadPoolExecutor(AT_A_TIME + 2) as people:
        killing, machine = people.submit(misfortunes, cluster, mailroom, kills, done), people.submit(echo, mailroom, 4)
        try:
            cases = list(people.map(lambda number: converse(number, cluster, mailroom, desk), range(conversations)))
        finally:
            done.set()
    # The hour may have ended meanwhile, and a kill may have sent an acknowledgement twice.
    assert 4 <= machine.result() <= 8, "a machine that answers everything gets 4 acknowledgements"
    account(cluster, mailroom, cases, killing.result())
