"""Flips bits in the stores of stopped nodes: in an attachment, in an original email, and in a row."""
import base64
import contextlib
import json
import shutil
import sqlite3
import subprocess
import urllib.request

from cluster import DESK, NODES, OPERATIONS, contents, until
from rig import get

INVOICE, HEADER = b"Please pay 1000 kronor", b"X-Only-In-The-Original: 1000"
EMAIL = f"From: ann@kund.example\nTo: help@example.com\nSubject: Lamp\nMessage-ID: <1@kund.example>\n{HEADER.decode()}\n\nIt is dark.\n"
RUNBOOK = "runbooks/corrupted-file.md"


def start(cluster, *nodes, size=3):
    cluster.start(nodes, "--shards", "1", "--checkpoint-milliseconds", "200", *(cluster.peers() if size == 3 else []))
    until("the nodes are ready", lambda: all(probe(cluster, node, "readyz") for node in nodes))


def probe(cluster, node, path):
    return get(f"http://{cluster.address(node, OPERATIONS)}/{path}")


def fill(cluster):
    """Returns the words that download an attachment, and those that download an original."""
    cluster.add("sara", "--role", "supervisor")
    cluster.add("door", "--role", "intake")
    # The flipped bit is in the second chunk.
    (cluster.work / "invoice.txt").write_bytes(bytes(1 << 20) + INVOICE)
    id = cluster.ctl("sara", "case", "create", "--text", "Order 1000 is late", "--requester-name", "Ann", "--attach", "invoice.txt")[0]["id"]
    cluster.ctl("door", "intake", "email", "-", text=EMAIL)
    mailed = next(case["id"] for case in cluster.ctl("sara", "case", "list") if case["id"] != id)
    until("all stores have the email", lambda: all(cluster.row_counts(node, "raw") == [1] for node in cluster.processes))
    return ("attachment", id, "1"), ("original-email", mailed, "1")


def download(cluster, words):
    return subprocess.run(cluster.command("sara", "case", *words), cwd=cluster.work, capture_output=True)


def fetch(cluster, node, method, request):
    """Downloads from one node over HTTP. casectl would go on to the shard's leader."""
    call = urllib.request.Request(f"http://{cluster.address(node, DESK)}/casecluster.v1.Cases/{method}", json.dumps(request | {"entry": 1}).encode(), {
        "Content-Type": "application/json", "Authorization": f"Bearer {cluster.token_file('sara').read_text().strip()}"})
    return base64.b64decode(json.loads(get(call))["content"])


def flipped(text):
    return text.replace(b"1000", b"9000")


def flip(cluster, node, *texts, store="shard-0000", size=3):
    cluster.stop(node)
    path = cluster.work / f"data-{node}/store/{store}.sqlite"
    with contextlib.closing(sqlite3.connect(path)) as file:
        file.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    for text in texts:
        assert text in path.read_bytes()
        path.write_bytes(path.read_bytes().replace(text, flipped(text)))
    start(cluster, node, size=size)


def is_sound(cluster, node):
    rows = [row for file in cluster.files(node) for row, in file.execute("SELECT bytes FROM chunks UNION ALL SELECT message FROM raw")]
    return all(any(text in row for row in rows) for text in (INVOICE, HEADER))


def status(cluster):
    return cluster.ctl("admin", "cluster", "status")[0]


def damage(cluster):
    return {problem["node"]: problem for problem in status(cluster)["problems"] if problem["kind"] == "damaged_data"}


def replace(cluster, node):
    shutil.copy(cluster.token_file("admin"), cluster.work / "kept.token")
    cluster.stop(node)
    shutil.rmtree(cluster.work / f"data-{node}")
    for other in cluster.processes:
        shutil.copy(cluster.work / "kept.token", cluster.work / f"data-{other}/admin.token")
    start(cluster, node)
    until("the new node has taken over", lambda: all(node not in group["voters"] and len(group["voters"]) == 3 for group in status(cluster)["groups"]))


def test_downloads_backups_and_snapshots_use_a_good_copy_and_repair_the_bad_one(cluster):
    start(cluster, *NODES)
    attachment, original = fill(cluster)
    for method, request, text in (("GetAttachment", {"case_id": attachment[1], "attachment": 1, "chunk": 1}, INVOICE),
                                  ("GetOriginalEmail", {"case_id": original[1]}, HEADER)):
        flip(cluster, 2, text)

        # A node that is behind lets another one answer, and does not read its own copy.
        def is_repaired(method=method, request=request, text=text):
            assert text in fetch(cluster, 2, method, request)
            return is_sound(cluster, 2)
        until("the file is repaired", is_repaired)

    # The drain leaves the shard's leader, which writes the backup and sends snapshots, among the damaged nodes.
    for node in 1, 2:
        flip(cluster, node, INVOICE, HEADER)
    cluster.ctl("admin", "node", "drain", "3")
    assert cluster.ctl("admin", "backup", "create", "backup")[0]["lost_attachments"] == []
    cluster.ctl("admin", "backup", "verify")
    saved = b"".join(contents(path) for path in cluster.work.glob("backup/blocks/1/*"))
    assert INVOICE in saved and HEADER in saved and flipped(INVOICE) not in saved
    until("all replicas are repaired", lambda: all(is_sound(cluster, node) for node in NODES))
    cluster.ctl("admin", "backup", "stop")
    cluster.ctl("admin", "node", "undrain", "3")

    flip(cluster, 1, INVOICE)
    cluster.ctl("admin", "node", "drain", "2")
    until("the log is compacted", lambda: all(group["checkpoint_index"] == group["commit_index"] for group in status(cluster)["groups"]))
    replace(cluster, 3)
    until("the snapshot's sender and receiver are repaired", lambda: is_sound(cluster, 1) and is_sound(cluster, 3))
    assert not damage(cluster)


def test_a_file_without_a_good_copy_is_refused_and_named_and_the_rest_is_saved(cluster):
    start(cluster, 1, size=1)
    attachment, original = fill(cluster)
    flip(cluster, 1, INVOICE, HEADER, size=1)
    named = f"attachment 1 in entry {attachment[2]} of case {attachment[1]} is damaged"
    assert "is damaged" in str(cluster.ctl("admin", "backup", "create", "backup")[0]["lost_attachments"])
    assert RUNBOOK in damage(cluster)[1]["reason"]
    for words, text in (attachment, INVOICE), (original, HEADER):
        done = download(cluster, words)
        assert done.returncode and flipped(text) not in done.stdout and b"attachment-damaged" in done.stdout + done.stderr
    for name in named, f"an original message of case {original[1]} is damaged":
        cluster.refuses(name, "admin", "backup", "verify")
    assert cluster.offline(9, "restore", "backup")["shards"][0]["cases"] == 2

    cluster.ctl("sara", "case", "erase", original[1], "--text", "damaged")
    cluster.refuses(named, "admin", "cluster", "verify")
    cluster.ctl("sara", "case", "note", attachment[1], "Here it is again.", "--attach", "invoice.txt")
    assert INVOICE in download(cluster, attachment).stdout
    cluster.ctl("admin", "cluster", "verify")
    assert cluster.ctl("admin", "backup", "create", "backup")[0]["lost_attachments"] == []
    cluster.ctl("admin", "backup", "verify")
    assert "invoice.txt" not in cluster.log(1)


def test_the_nightly_comparison_names_the_odd_node_until_it_is_repaired(cluster):
    start(cluster, *NODES)
    attachment, _ = fill(cluster)
    cluster.ctl("admin", "settings", "set", "company-name", "Lamps 1000 Ltd")
    writer = subprocess.Popen(["sh", "-c", 'while "$@"; do :; done', "-", *cluster.command("sara", "case", "note", attachment[1], "Busy.")],
                              cwd=cluster.work, stdout=subprocess.DEVNULL)
    try:
        for _ in range(3):
            assert cluster.ctl("admin", "cluster", "verify")[0] == {"running": False, "repaired": 0, "problems": [], "incomplete": []}
        assert writer.poll() is None
    finally:
        writer.kill()
        writer.wait()

    flip(cluster, 3, INVOICE)
    cluster.ctl("admin", "settings", "set", "archive-time", "every 2s")
    reason = until("the archive run finds the file", lambda: damage(cluster)).pop(3)["reason"]
    assert f"of case {attachment[1]}" in reason and "invoice.txt" not in reason and RUNBOOK in reason
    cluster.ctl("admin", "settings", "set", "archive-time", "02:00")
    coordinator = status(cluster)["coordinator"]
    cluster.stop(coordinator)
    until("another coordinator", lambda: status(cluster)["coordinator"] not in (None, coordinator))
    assert damage(cluster).keys() == {3}
    start(cluster, coordinator)
    until("the metric names the node", lambda: 'casecluster_replicas_damaged{damaged_node="3"} 1' in probe(cluster, 1, "metrics"))
    assert cluster.ctl("admin", "cluster", "verify")[0] == {"running": False, "repaired": 1, "problems": [], "incomplete": []}

    flip(cluster, 2, b"Order 1000 is late")
    flip(cluster, 2, b"Lamps 1000 Ltd", store="system")
    cluster.refuses("its rows differ from those of nodes 1 and 3", "admin", "cluster", "verify")
    until("the problem names both groups", lambda: {node: found["subject"] for node, found in damage(cluster).items()} == {2: "system, shard 0"})
    cluster.ctl("admin", "node", "drain", "2")
    replace(cluster, 2)
    until("the problem has gone", lambda: not damage(cluster))
    # The predecessor stays a member for a moment after it has lost its votes, and can't be compared.
    until("all replicas are equal", lambda: not subprocess.call(cluster.command("admin", "cluster", "verify"), cwd=cluster.work))
