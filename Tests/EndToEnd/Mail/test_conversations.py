#!/usr/bin/env python3
"""Conversations by real mail, while nodes and the mail relay are killed.

Each customer writes to support, is told that the mail has come, gets an agent's question, answers it, gets the
solution, and the case closes. At the end every mail is accounted for: none lost, none on two cases, each answer in the
mailbox once, or after a kill again under the same Message-ID.

usage: Tests/EndToEnd/Mail/soak-mail [--conversations 1000] [--kills 40] [--at-a-time 24] [--keep]
  CASECLUSTER_BIN   where the programs are; without it they are built, as Deploy/test builds them
Needs Exim and Dovecot: Deploy/Scripts/prepare test installs them.
"""

import argparse
import collections
import concurrent.futures
import json
import os
import random
import re
import signal
import subprocess
import sys
import threading
import time

sys.path += [f"{sys.path[0]}/../../Support/Python", f"{sys.path[0]}/../../Support/MailSystem"]
from cluster import BIN, NODES, ROOT, Cluster, until
from customer import Customer, body
from mailsystem import PORT, Mailroom

PATIENCE = 300  # timeout in seconds; a relay that was down is retried after 5, 15, 45 seconds


def launch(cluster, node):
    cluster.launch(node, "--initial-members", cluster.members(), "--shards", "8", "--console-listen-port", "off")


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


def converse(number, cluster, desk):
    """Runs one customer's whole case and returns its id."""
    customer = Customer(f"kund{number}", PORT)
    question = customer.send(f"Lampan i hallen är mörk ({number})", f"Hej! Den lyser inte. Nr {number}")
    first = customer.expect(lambda mail: mail["Auto-Submitted"] == "auto-replied", PATIENCE)
    assert "Lampan" not in first.as_string(), first.as_string()
    case = re.search(r"\[Case ([^]]+)\]", body(first))[1]
    cluster.ctl("eva", "case", "take", case)
    cluster.ctl("eva", "case", "request-info", case, "--text", f"Vilken sockel har den? Nr {number}")
    asked = customer.expect(lambda mail: "Vilken sockel" in body(mail), PATIENCE)
    assert question in asked["References"] and body(asked).endswith(f"[Case {case}]"), asked.as_string()
    customer.answer(asked, f"E27, tror jag. Nr {number}")
    desk.wait(case, ["pending", "open"])
    cluster.ctl(
        "eva", "case", "propose-solution", case, "--note", "bulb",
        "--message", f"Byt till en ny lampa. Nr {number}",
    )
    solved = customer.expect(lambda mail: "Byt till en ny lampa" in body(mail), PATIENCE)
    assert question in solved["References"], solved.as_string()
    desk.wait(case, ["resolved", "closed"])
    return case


def echo(most):
    """A machine that answers each mail with a new one, and doesn't say that it is a machine."""
    machine = Customer("eko", PORT)
    for count in range(3 * most):
        machine.send(f"Re: your message {count}", f"Thank you! We have got it. {count}")
        try:
            machine.expect(lambda mail: len(machine.mails()) > count, 10 if count >= most else 60)
        except TimeoutError:
            return count
    return 3 * most


def misfortunes(cluster, mailroom, kills, done):
    """Kills a node or the relay repeatedly, until all kills or all conversations are done."""
    for count in range(kills):
        if done.wait(random.uniform(3, 12)):
            return count
        if count % 3 == 2:
            mailroom.kill_relay()
            time.sleep(random.uniform(0, 3))
            mailroom.start_relay()
        else:
            victim = random.choice(NODES)
            cluster.stop(victim, signal.SIGKILL)
            time.sleep(random.uniform(0, 3))
            launch(cluster, victim)
    return kills


def account(numbers, cases, cluster, kills):
    """Checks mailboxes and cases against what was sent."""
    faults, repeated = [], 0
    known = [case["id"] for case in cluster.ctl("sam", "case", "list", "--all")]
    known += [case["id"] for case in cluster.ctl("sam", "case", "list", "--all", "--status", "archived")]
    machines = sum(
        case["requester"].get("address") == "eko@kund.example"
        for case in cluster.ctl("sam", "case", "list", "--all")
    )
    if len(set(known)) - machines != len(set(cases)) or len(set(cases)) != len(numbers):
        faults.append(f"{len(numbers)} conversations made {len(set(known)) - machines} cases")
    for number, case in zip(numbers, cases):
        texts = [entry["text"] for entry in cluster.ctl("sam", "case", "history", case)]
        for words in ("Den lyser inte", "Vilken sockel", "E27", "Byt till en ny lampa"):
            count = sum(words in text for text in texts)
            if count != 1:
                faults.append(f"{case}: '{words}' stands {count} times")
        mails = Customer(f"kund{number}", PORT).mails()
        copies = collections.Counter(mail["Message-ID"] for mail in mails)
        if len(copies) != 3:
            faults.append(f"{case}: its customer got {len(copies)} different mails, not 3")
        repeated += len(mails) - len(copies)
    if repeated and not kills:
        faults.append(f"{repeated} mails came twice, and nothing was killed")
    return faults, repeated


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--conversations", type=int, default=1000)
    parser.add_argument("--kills", type=int, default=40)
    parser.add_argument("--at-a-time", type=int, default=24)
    parser.add_argument("--keep", action="store_true")
    wish = parser.parse_args()
    if "CASECLUSTER_BIN" not in os.environ:
        subprocess.run([ROOT / "Deploy/Scripts/prepare", "test"], check=True)
        for program in ("casenode", "casectl"):
            subprocess.run(["swift", "build", "--product", program], cwd=ROOT, check=True)
    started = time.monotonic()
    with Cluster() as cluster, Mailroom() as mailroom:
        cluster.call_seconds, cluster.keeps_files = 60, wish.keep
        cluster.work.chmod(0o755)  # Exim delivers as another user.
        for node in NODES:
            launch(cluster, node)
        until("an admin token", lambda: list(cluster.work.glob("data-*/admin.token")), PATIENCE)
        cluster.ctl("admin", "team", "add", "support")
        cluster.ctl(
            "admin", "queue", "add", "support", "--team", "support", "--acknowledge",
            "--address", "support@example.com", "--signature", "Lampor AB",
        )
        cluster.add("eva", "--role", "agent", "--team", "support")
        cluster.add("sam", "--role", "supervisor", "--team", "support")
        cluster.add("mailroom", "--role", "intake")
        mailroom.start(cluster.work / "mail", f"{BIN}/casectl", cluster.servers(), cluster.token_file("mailroom"))
        for setting in (
            ("default-queue", "support"), ("reopen-window", "2s"),
            ("mail-relay", f"smtp://127.0.0.1:{PORT}"), ("acknowledgements", "1000000"),
        ):
            cluster.ctl("admin", "settings", "set", *setting)
        desk, done = Desk(cluster), threading.Event()
        mailroom.callback(desk.process.kill)
        numbers, cases, faults = list(range(wish.conversations)), [], []
        with concurrent.futures.ThreadPoolExecutor(wish.at_a_time + 2) as people:
            killing = people.submit(misfortunes, cluster, mailroom, wish.kills, done)
            machine = people.submit(echo, 4)
            talks = [people.submit(converse, n, cluster, desk) for n in numbers]
            for place, talk in enumerate(talks):
                try:
                    cases.append(talk.result())
                except Exception as error:  # All failures are reported at the end.
                    cases.append(None)
                    faults.append(f"conversation {place}: {type(error).__name__}: {error}")
                if sys.stderr.isatty():
                    print(f"\r{place + 1} of {len(talks)}", end="", file=sys.stderr)
            done.set()
            kills, answered = killing.result(), machine.result()
        # The hour may have ended meanwhile, and a node that was killed may have counted what it did not send.
        if not 4 - kills <= answered <= 8:
            faults.append(f"a machine that answers everything got {answered} acknowledgements, not 4")
        repeated = 0
        if not faults:
            found, repeated = account(numbers, cases, cluster, kills)
            faults += found
        print(
            f"{len(numbers)} conversations, {kills} kills, {repeated} mails that came twice, under one",
            f"Message-ID; a machine got {answered} acknowledgements; {time.monotonic() - started:.0f} s",
        )
        for fault in faults[:20]:
            print(f"FAULT {fault}")
        if faults:
            cluster.keeps_files = True
        return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
