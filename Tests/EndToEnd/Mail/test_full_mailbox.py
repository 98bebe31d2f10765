"""Fills a mailbox, and kills the coordinator and the IMAP server while three nodes read it."""
import collections
import os
import pathlib
import re
import signal
import subprocess
import time

import pytest

from cluster import NODES, until
from mailsystem import PASSWORD, SERVERS, letter


def peak_bytes(cluster):
    statuses = (pathlib.Path(f"/proc/{process.pid}/status").read_text() for process in cluster.processes.values())
    return max(int(re.search(r"VmHWM:\s*(\d+)", status)[1]) for status in statuses) * 1024


@pytest.mark.parametrize("mails, megabytes, kills", [
    (100, 5, 1),
    pytest.param(10_000, 500, 5, marks=[pytest.mark.release(job="full-mailbox"), pytest.mark.timeout(3_600)]),
])
def test_each_email_becomes_exactly_one_case_or_reply(post, cluster, mails, megabytes, kills):
    sizes, files, peak = [], {}, 0
    while sum(sizes) < megabytes:
        sizes.append(min([1, 4, 2, 10, 3, 25][len(sizes) % 6], megabytes - sum(sizes)))
    places = {mails * index // len(sizes) // 4 * 4: size for index, size in enumerate(sizes)}
    mail = None
    for number in range(mails):
        mail = letter(f"Matter {number}", f"mail-{number}.", f"c{number // 2}", answers=mail if number % 4 == 3 else None)
        if number in places:
            files[mail["Subject"]] = os.urandom(places[number] * 1_000_000)
            mail.add_attachment(files[mail["Subject"]], "application", "zip", filename="a.zip")
        post.put("help", number, bytes(mail))
    post.put("help", mails, b"Subject: no sender\n\nHello\n")
    # Dovecot drops the connection over a message that it can't read. That must not hold up the mail behind it.
    post.put("help", -1, b"Subject: unreadable\n\nHello\n")
    min(post.files("help")).chmod(0)
    options = cluster.peers()
    cluster.start(NODES, *options)
    cluster.add("sara", "--role", "supervisor")
    began = time.monotonic()
    cluster.ctl("admin", "mailbox", "add", "help@example.com", *SERVERS, "--password-file", "-", text=PASSWORD)
    for kill in range(1, 2 * kills + 2):
        goal = mails * kill // (2 * kills + 1)
        until(f"{goal} mails are taken", lambda: time.sleep(mails / 10_000) or len(post.files("help", "Cases")) >= goal, 600)
        peak = max(peak, peak_bytes(cluster))
        print(f"{goal} mails after {time.monotonic() - began:.0f} s", flush=True)
        if kill % 2 == 0:
            post.kill_imap()
        elif goal < mails:
            leader = cluster.ctl("admin", "cluster", "status")[0]["coordinator"]
            cluster.stop(leader, signal.SIGKILL)
            cluster.launch(leader, *options)
    until("the problem is shown", lambda: cluster.ctl("admin", "mailbox", "list")[0]["error"] and len(post.files("help")) == 1)
    assert post.files("help", "Rejected"), "the email without a sender is not in Rejected"
    cluster.await_node(leader if kills else 1)
    cases = cluster.ctl("sara", "case", "list", "--all")
    assert len(cases) == mails - mails // 4, len(cases)

    def taken():
        rows = (row for file in cluster.files(1) for row, in file.execute("SELECT public FROM changes").fetchall())
        return collections.Counter(int(found[1]) for row in rows if (found := re.search(rb"mail-(\d+)\.", row)))
    until("each mail is stored once", lambda: taken() == dict.fromkeys(range(mails), 1))
    for case in (case for case in cases if case["title"] in files):
        read = cluster.command("sara", "case", "attachment", case["id"], "1", nodes=[1], seconds=10)
        assert subprocess.check_output(read, cwd=cluster.work) == files[case["title"]]
    peak = max(peak, peak_bytes(cluster))
    print(f"{mails} mails, each taken once; {sum(map(len, files.values())) // 10**6} MB of files intact; peak memory {peak // 10**6} MB")
