"""One reply to many cases, through Exim, while nodes are killed."""

import collections
import concurrent.futures
import http.client
import itertools
import json
import signal
import subprocess
import urllib.parse

import pytest

from cluster import DESK, NODES, until
from mailsystem import PORT, Mailroom, letter, text

REPLY = "Hello {first_name}, the line works again."
KILLS = 3
# OutboxScheduler.mailsMax: the emails that a node can have handed to the relay without having recorded it.
IN_FLIGHT = 4
# An attempt that died with its node expires after 140 seconds.
PATIENCE = 600


def post(cluster, node, path, fields, **headers):
    connection = http.client.HTTPConnection(cluster.address(node, DESK), timeout=PATIENCE)
    connection.request("POST", path, urllib.parse.urlencode(fields), {"Sec-Fetch-Site": "same-origin", **headers})
    response = connection.getresponse()
    return response, response.read().decode()


def first_name(customer):
    """A name of the customer's own. It has letters for digits, because a greeting takes no word with digits."""
    return customer.translate(str.maketrans("0123456789", "abcdefghij")).capitalize()


def at_the_desk(cluster, listed):
    """Submits one form, first to the node that dies first, and again to the next node until a page says that all is done."""
    cookie = post(cluster, 1, "/signin", {"token": cluster.token_file("sam").read_text().strip()})[0].getheader("Set-Cookie").split(";")[0]
    form = {"key": "outage", "step": "run", "text": REPLY, "status": "resolved"} | {f"case.{case['id']}": case["version"] for case in listed}
    nodes = itertools.cycle(NODES)

    def is_done():
        try:
            return f"{len(listed)} of {len(listed)} done" in post(cluster, next(nodes), "/bulk/reply", form, Cookie=cookie)[1]
        except (OSError, http.client.HTTPException) as error:
            print(f"the desk's node is gone: {error!r}")
    until("the desk has answered all", is_done, PATIENCE)


def in_the_terminal(cluster, listed):
    """One run must outlast the kills, and a second one must add nothing."""
    for _ in range(2):
        done = subprocess.run(cluster.command("sam", "case", "bulk", "-", "--reply", REPLY, "--resolve", "--idempotency-key", "outage", seconds=10),
                              input="\n".join(map(json.dumps, listed)), capture_output=True, text=True, timeout=PATIENCE)
        assert done.returncode == 0, done.stderr
        assert [json.loads(line)["outcome"] for line in done.stdout.splitlines()] == ["done"] * len(listed)


@pytest.mark.release(job="mail")
@pytest.mark.timeout(1_800)
@pytest.mark.parametrize("answer", [at_the_desk, in_the_terminal])
def test_each_of_500_customers_gets_one_email_while_nodes_are_killed(cluster, answer, count=500):
    options = ["--shards", "6", *cluster.peers()]
    cluster.call_seconds = PATIENCE
    cluster.work.chmod(0o755)  # Exim delivers as another user.
    cluster.start(NODES, *options)
    until("an admin token", lambda: list(cluster.work.glob("data-*/admin.token")))
    cluster.add("sam", "--role", "supervisor")
    cluster.ctl("admin", "queue", "set", "default", "--address", "support@example.com", "--no-send-acknowledgement")
    cluster.ctl("admin", "settings", "set", "email-relay", f"smtp://127.0.0.1:{PORT}")
    customers = [f"kund{number}" for number in range(count)]
    (cluster.work / "in").mkdir()
    for name in customers:
        mail = letter(f"No internet at {name}", "Nothing loads.", name, "support")
        mail.replace_header("From", f"{first_name(name)} Ek <{name}@kund.example>")
        (cluster.work / f"in/{name}.eml").write_bytes(mail.as_bytes())
    cluster.ctl("sam", "intake", "email", "in")
    listed = cluster.ctl("sam", "case", "list", "--all")
    assert len(listed) == count
    # The limit keeps the action running through all kills, on any machine.
    cluster.ctl("admin", "settings", "set", "staff-rate", "20")
    cluster.add("boss", "--role", "supervisor")

    def resolved():
        return len(cluster.ctl("boss", "case", "list", "--all", "--status", "resolved"))

    with Mailroom() as mailroom, concurrent.futures.ThreadPoolExecutor(1) as threads:
        mailroom.start(cluster.work / "mail")
        answering, before = threads.submit(answer, cluster, listed), 0
        for node in NODES[:KILLS]:
            until("more cases are answered", lambda: resolved() > before + count // 10, PATIENCE)  # noqa: B023
            cluster.stop(node, signal.SIGKILL)
            before = resolved()
            assert before < count, "the kill came too late"
            print(f"killed node {node} at {before} of {count}")
            cluster.start([node], *options)
        answering.result()
        cluster.ctl("admin", "settings", "set", "staff-rate", "2000")
        assert resolved() == count
        until("the cluster has sent all", lambda: not cluster.ctl("boss", "email", "list"), PATIENCE)
        until("Exim has delivered all", lambda: not list(mailroom.work.glob("spool/input/**/*-H")), PATIENCE)
        mails = {name: mailroom.mails(name) for name in customers}

    for name, got in mails.items():
        assert len({mail["Message-ID"] for mail in got}) == 1, name
        assert f"Hello {first_name(name)}, the line works again." in text(got[0])
    copies = collections.Counter(map(len, mails.values()))
    print(f"customers by the number of copies that the relay got: {dict(copies)}")
    assert sum(map(len, mails.values())) - count <= KILLS * IN_FLIGHT
