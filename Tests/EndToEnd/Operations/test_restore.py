"""Backs up three nodes under load, destroys all their disks, and restores a named second on new ones."""
import concurrent.futures
import contextlib
import datetime
import http.client
import math
import os
import shutil
import signal
import threading
import time
import urllib.request

import grpc
import pytest

from bucket import bucket, s3_put
from cluster import DESK, NODES, until
from mailsystem import PASSWORD, SERVERS, letter

WRITERS = 64
# The tolerance for comparing times. The cluster's timestamps are whole milliseconds and follow the median of the nodes'
# clocks.
CLOCK_SECONDS = 0.02


@pytest.fixture
def place(request, cluster, monkeypatch):
    """The backup's target: a directory or a bucket."""
    with bucket(cluster, monkeypatch) if request.param == "s3" else contextlib.nullcontext(str(cluster.work / "backup")) as place:
        yield place


def case(cluster, *words):
    return cluster.ctl("sara", "case", *words)[0]


def create(cluster, *options):
    return case(cluster, "create", "--text", "It is dark.", "--requester-name", "Bo", "--assign-to-me", *options)["id"]


def titled(cluster, title):
    return [found for found in cluster.ctl("sara", "case", "list", "--queue", "mail") if found["title"] == title]


def connect(cluster, protocol):
    """Returns a function that calls the nodes in turn until one answers."""
    messages = protocol("v1.cases_pb2")
    stubs = [protocol("v1.cases_pb2_grpc").CasesStub(grpc.insecure_channel(cluster.address(node))) for node in NODES]
    metadata = [("authorization", "Bearer " + cluster.token_file("sara").read_text().strip())]

    def call(method, **fields):
        request = getattr(messages, messages.DESCRIPTOR.services_by_name["Cases"].methods_by_name[method].input_type.name)(**fields)

        def attempt():
            for stub in stubs:
                try:
                    return getattr(stub, method)(request, metadata=metadata, timeout=30)
                except grpc.RpcError as error:
                    if error.code().name not in ("UNAVAILABLE", "RESOURCE_EXHAUSTED", "CANCELLED"):
                        raise
        return until(method, attempt)
    return call


def image_at(cluster, node, path):
    """An article's image as a stranger gets it, or None. A shard without a leader causes a 503 at the first chunk, and a cut response later."""
    url = f"http://{cluster.address(node, DESK)}{path}"
    with contextlib.suppress(OSError, http.client.IncompleteRead), urllib.request.urlopen(url, timeout=30) as response:
        return response.read()


def stamp(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.UTC).strftime("%FT%TZ")


@pytest.fixture
def pool():
    with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        yield pool


@pytest.mark.parametrize("place, cases, rate, shards", [
    pytest.param("directory", 200, 30, "3", marks=pytest.mark.release(job="restore")),
    pytest.param("s3", 200, 30, "3", marks=[pytest.mark.timeout(900)]),
    pytest.param("s3", 100_000, 500, "16", marks=[pytest.mark.release(job="restore"), pytest.mark.timeout(3_600)]),
], indirect=["place"])
def test_a_named_second_is_restored_after_all_disks_are_lost(place, post, cluster, protocol, pool, cases, rate, shards):
    written = []  # Each case's id, and the times at which it was sent and acknowledged.

    def write(number):
        while not done.wait(began + number / rate - time.time()):
            sent = time.time()
            made = call("Create", idempotency_key=str(number), message=f"Lamp {number} is dark. " * 20, requester={"name": "Ann"})
            written.append((made.id, sent, time.time()))
            number += WRITERS

    def await_cases(count):
        until(f"{count} cases", lambda: len(written) >= count or any(writer.done() and writer.result() for writer in writers), 60 + count / 10)

    options = ["--shards", shards, *cluster.peers()]
    cluster.start(NODES, *options)
    cluster.add("sara", "--role", "supervisor")
    cluster.ctl("admin", "queue", "add", "mail", "--team", "default", "--send-acknowledgement")
    cluster.ctl("admin", "mailbox", "add", "help@example.com", "--queue", "mail", *SERVERS,
                "--password-file", "-", text=PASSWORD)
    (cluster.work / "file").write_bytes(os.urandom(2_500_000))
    image = b"GIF89a" + os.urandom(1_500_000)
    (cluster.work / "image").write_bytes(image)
    image_path = cluster.ctl("sara", "article", "add-image", "image")[0]["path"]
    cluster.ctl("sara", "article", "add", "lamp", "--public", "--text", f"![The lamp]({image_path})")
    with_file, private = create(cluster, "--attach", "file"), letter("Private", "Forget this.", "ben")
    post.send(private)
    post.take("ben")
    erased = titled(cluster, "Private")[0]["id"]
    for name in ("kept", "gone"):
        cluster.ctl("sara", "customer", "set", f"{name}@example.com", "--company", name)
    post.send(letter("Early", "Before the backup."))
    post.take("ann")
    early = titled(cluster, "Early")[0]["id"]

    call, began, done = connect(cluster, protocol), time.time(), threading.Event()
    writers = [pool.submit(write, number) for number in range(WRITERS)]
    try:
        await_cases(cases // 3)
        cluster.ctl("admin", "backup", "create", place, "--key-file", "backup.key")
        if place.startswith("s3:"):
            # Test pagination: S3 lists 1,000 names per page, so add 1,000 dummy objects that sort before the real log
            # segments.
            assert s3_put(f"{place[5:]}/entries/{stamp(time.time())[:10]}/0x[1-1000]")
        await_cases(cases * 2 // 3)
        leader = cluster.ctl("admin", "cluster", "status")[0]["coordinator"]
        cluster.stop(leader, signal.SIGKILL)
        until("the other nodes serve the image", lambda: all(image_at(cluster, node, image_path) == image for node in NODES if node != leader))
        cluster.start([leader], *options)
        await_cases(cases)

        # Limit sending to one mail per minute. Each node then sends at most one of the following replies, and the rest
        # stay queued.
        cluster.ctl("admin", "settings", "set", "email-rate", "1")
        for number in range(4):
            case(cluster, "reply", early, "--text", f"Answer {number}")
        parked, solved = create(cluster), create(cluster)
        cluster.ctl("admin", "settings", "set", "reopen-window", "10s")
        case(cluster, "resolve", solved, "--note", "fuse", "--text", "Change the fuse.")
        case(cluster, "park", parked, "--text", "part", "--until", "10s")
        second = math.ceil(time.time()) + 1
        until("the named second has passed", lambda: written[-1][1] > second + 1)
        post.send(letter("Re: Private", "And this.", "ben", answers=private))
        until("the reply has left the inbox", lambda: len(post.files("help", "Cases")) == 3)
        case(cluster, "erase", erased, "--text", "asked for")
        cluster.ctl("sara", "customer", "erase", "gone@example.com")
        post.send(letter("Late", "After the named second.", "ben"))
        post.send(letter("Late and private", "Forget this too.", "ben"))
        until("the late mails have left the inbox", lambda: len(post.files("help", "Cases")) == 5)
        late = titled(cluster, "Late")[0]["id"]
        case(cluster, "erase", titled(cluster, "Late and private")[0]["id"], "--text", "asked for")
        last = stamp(time.time() + 1)
        until("the backup has the erasure", lambda: cluster.ctl("admin", "backup", "status")[0]["restorable_until"] > last)
    finally:
        done.set()
    for writer in writers:
        writer.result()
    print(f"{len(written)} cases at {len(written) / (time.time() - began):.0f} a second, backed up to {place}", flush=True)
    shutil.copy(cluster.work / "data-1/secret.keys", cluster.work)
    for node in NODES:
        cluster.stop(node, signal.SIGKILL)
        shutil.rmtree(cluster.work / f"data-{node}")
    for path in post.files("ann") + post.files("ben"):
        path.unlink()
    post.send(letter("Meanwhile", "While nothing ran.", "ann"))

    began = time.time()
    report = cluster.offline(1, "restore", place, "--at", stamp(second), "--key-file", "backup.key", "--secret-keys", "secret.keys", *options)
    assert report["erased_again"] == 1, report
    cluster.start(NODES, *options)
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    until("three voters", lambda: all(len(group["voters"]) == 3 for group in cluster.ctl("admin", "cluster", "status")[0]["groups"]))
    cluster.refuses("known and not expired", "sara", "case", "list")
    cluster.token_file("sara").unlink()
    cluster.issue("sara")
    found = {found["id"] for found in cluster.ctl("sara", "case", "list", "--all")}
    print(f"{len(found)} cases are back on three nodes after {time.time() - began:.0f} s, as at {stamp(second)}", flush=True)
    before = {id for id, _, acknowledged in written if acknowledged < second - CLOCK_SECONDS}
    after = {id for id, sent, _ in written if sent > second + CLOCK_SECONDS}
    assert len(before) >= cases and before <= found and after and not after & found
    call = connect(cluster, protocol)
    assert all(pool.map(lambda id: call("VerifyAuditLog", case_id=id).valid, found | {erased}))
    assert not case(cluster, "show", erased)["title"]
    assert cluster.ctl("sara", "customer", "show", "kept@example.com")[0]["company"] == "kept"
    cluster.refuses("not-found", "sara", "customer", "show", "gone@example.com")
    chunks = [call("GetAttachment", case_id=with_file, entry=1, attachment=1, chunk=chunk).content for chunk in range(3)]
    assert b"".join(chunks) == (cluster.work / "file").read_bytes()
    until("the restored nodes serve the image", lambda: all(image_at(cluster, node, image_path) == image for node in NODES))
    print(f"all {len(before)} acknowledged before it have their chain; none of the {len(after)} sent after it is there", flush=True)

    cluster.ctl("admin", "settings", "set", "email-rate", "0")
    case(cluster, "reply", early, "--text", "Written after the restore")
    cluster.await_equal_replicas(cluster.versions()[0])
    time.sleep(3)  # Mail and timer jobs poll every second. They must do nothing until the restored cluster is opened.
    held = cluster.ctl("admin", "cluster", "open", "--dry-run")[0]
    assert (held["stage"], held["new_emails"], held["held_timers"]) == ("closed", 1, 1) and held["waiting_emails"] > 0, held
    assert not post.files("ann") and post.files("help") and case(cluster, "show", parked)["status"] == "parked"

    assert cluster.ctl("admin", "cluster", "open")[0]["stage"] == "open"
    assert len(titled(cluster, "Late")) == len(titled(cluster, "Early")) == 1
    assert len(post.files("help", "Rejected")) == 2 and not titled(cluster, "Late and private")
    assert case(cluster, "show", late)["id"] == titled(cluster, "Late")[0]["id"] != late
    # The former cluster gave fewer than 100,000 numbers, so none of them is given again.
    assert case(cluster, "show", early)["number"] < 200_000 < case(cluster, "show", late)["number"]
    assert [str(cluster.ctl("sara", "case", "history", id)).count("may have been answered") for id in (late, early)] == [1, 0]
    until("new mail is read", lambda: titled(cluster, "Meanwhile"))
    until("timers run", lambda: case(cluster, "show", parked)["status"] == "open")
    until("no mail waits", lambda: not cluster.ctl("admin", "email", "list"))
    arrived = str(post.take("ann")) + str(post.take("ann"))
    assert "Written after the restore" in arrived and not post.files("ann") + post.files("ben")
    assert str(cluster.ctl("sara", "case", "history", early)).count("not sent again") >= held["waiting_emails"]
    assert case(cluster, "show", solved)["status"] == "resolved"
    cluster.refuses("another cluster", "admin", "backup", "create", place, "--key-file", "backup.key")
    assert cluster.ctl("admin", "backup", "create", place + "-new")[0]["encrypted"] == place.startswith("s3:")
    drill = cluster.ctl("admin", "backup", "verify")[0]
    assert drill["drill"]["cases"] == len(found) + 2, drill
    print(f"no mail left before the opening; then 2 did, {held['waiting_emails']} were withheld, and the lost mail was read again")


def test_the_sent_folder_has_the_id_of_a_case_that_the_backup_missed(post, cluster):
    cluster.start([1], "--shards", "2")
    cluster.add("sara", "--role", "supervisor")
    cluster.ctl("admin", "queue", "add", "mail", "--team", "default")
    cluster.ctl("admin", "mailbox", "add", "help@example.com", "--queue", "mail", *SERVERS, "--password-file", "-", text=PASSWORD)
    cluster.ctl("admin", "backup", "create", "backup")
    cluster.ctl("admin", "backup", "stop")
    post.send(letter("Refund", "Please pay it back."))
    old = until("the case", lambda: titled(cluster, "Refund"))[0]["id"]
    case(cluster, "reply", old, "--text", "It is paid.")
    until("the copy of the reply", lambda: post.files("help", "Sent"))
    cluster.stop(1)
    cluster.offline(1, "restore", "backup", "--replace")
    cluster.start([1])
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    cluster.token_file("sara").unlink()
    cluster.issue("sara")
    cluster.ctl("admin", "cluster", "open")
    assert f"Its ID was {old}" in str(cluster.ctl("sara", "case", "history", old))
    post.send(letter(f"About [Case {old}]", "Thank you for the money."))
    until("the old ID routes an email", lambda: "the money" in str(cluster.ctl("sara", "case", "history", old)))
