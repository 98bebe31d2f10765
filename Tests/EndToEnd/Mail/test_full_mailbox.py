#!/usr/bin/env python3
"""Fills a mailbox, and kills the coordinator and the IMAP server while three nodes read it. Each mail must become exactly one case
or comment. CASECLUSTER_BIN names the programs; "Deploy/Scripts/prepare mail" installs the mail system."""
import argparse
import collections
import os
import pathlib
import re
import signal
import subprocess
import sys
import time

sys.path.append(f"{sys.path[0]}/../../Support/Python")
from cluster import NODES, Cluster, until
from mailsystem import IMAP, PASSWORD, SMTP, MailSystem, letter

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--mails", type=int, default=10_000)
parser.add_argument("--megabytes", type=int, default=500, help="of files in all, each of 1 to 25 MB")
parser.add_argument("--kills", type=int, default=5, help="of the coordinator, and as many of the IMAP server")
wish = parser.parse_args()
peak = 0


def note_memory():
    global peak
    for process in cluster.processes.values():
        peak = max(peak, int(re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{process.pid}/status").read_text())[1]) * 1024)


with MailSystem() as post, Cluster() as cluster:
    sizes, files = [], {}
    while sum(sizes) < wish.megabytes:
        sizes.append(min([1, 4, 2, 10, 3, 25][len(sizes) % 6], wish.megabytes - sum(sizes)))
    places = {wish.mails * index // len(sizes) // 4 * 4: size for index, size in enumerate(sizes)}
    mail = None
    for number in range(wish.mails):
        mail = letter(f"Matter {number}", f"mail-{number}.", f"c{number // 2}", answers=mail if number % 4 == 3 else None)
        if number in places:
            files[mail["Subject"]] = os.urandom(places[number] * 1_000_000)
            mail.add_attachment(files[mail["Subject"]], "application", "zip", filename="a.zip")
        post.put("help", number, bytes(mail))
    post.put("help", wish.mails, b"Subject: no sender\n\nHello\n")
    # Dovecot drops the connection over a message that it can't read. That must not hold up the mail behind it.
    post.put("help", -1, b"Subject: unreadable\n\nHello\n")
    min(post.files("help")).chmod(0)
    options = ["--initial-members", cluster.members()]
    cluster.start(NODES, *options)
    cluster.add("sara", "--role", "supervisor")
    began = time.monotonic()
    cluster.ctl("admin", "mailbox", "add", "help@example.com", "--imap", IMAP, "--smtp", SMTP, "--password-file", "-", text=PASSWORD)
    for kill in range(1, 2 * wish.kills + 2):
        goal = wish.mails * kill // (2 * wish.kills + 1)
        until(f"{goal} mails are taken", lambda: time.sleep(wish.mails / 10_000) or len(post.files("help", "Cases")) >= goal, 600)
        note_memory()
        print(f"{goal} mails after {time.monotonic() - began:.0f} s", flush=True)
        if kill % 2 == 0:
            post.kill_imap()
        elif goal < wish.mails:
            leader = cluster.ctl("admin", "cluster", "status")[0]["coordinator"]
            cluster.stop(leader, signal.SIGKILL)
            cluster.launch(leader, *options)
    until("the problem is shown", lambda: cluster.ctl("admin", "mailbox", "list")[0]["problem"] and len(post.files("help")) == 1)
    assert post.files("help", "Refused"), "the mail without a sender is not in Refused"
    cluster.await_node(leader if wish.kills else 1)
    cases = cluster.ctl("sara", "case", "list", "--all")
    assert len(cases) == wish.mails - wish.mails // 4, len(cases)

    def taken():
        rows = (row for file in cluster.files(1) for row, in file.execute("SELECT public FROM changes").fetchall())
        return collections.Counter(int(found[1]) for row in rows if (found := re.search(rb"mail-(\d+)\.", row)))
    until("each mail is stored once", lambda: taken() == dict.fromkeys(range(wish.mails), 1))
    for case in (case for case in cases if case["title"] in files):
        read = cluster.command("sara", "case", "file", case["id"], "1", nodes=[1], seconds=10)
        assert subprocess.check_output(read, cwd=cluster.work) == files[case["title"]]
    note_memory()
    print(f"{wish.mails} mails, each taken once; {sum(map(len, files.values())) // 10**6} MB of files intact; peak memory {peak // 10**6} MB")
