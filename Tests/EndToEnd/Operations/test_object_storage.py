"""Moves attachments and original emails to a real S3 server: the setting, outages, the drill, restores, and a large move under kills."""
import base64
import concurrent.futures
import contextlib
import datetime
import hashlib
import http.client
import http.server
import os
import random
import re
import shutil
import signal
import threading
import time
import urllib.error
import urllib.parse
import urllib.request

import pytest
from test_damage import await_backup

from bucket import S3Server, s3
from cluster import DESK, NODES, OPERATIONS, SEED, Refused, until
from crm import Api

PLACE = "s3://backups/files"
MEGABYTES = int(os.environ.get("CASECLUSTER_MEGABYTES", 5_000))
PHOTO, SCAN = os.urandom(1_100_000), b"A secret scan."
EMAIL = b"From: ann@kund.example\r\nTo: help@example.com\r\nSubject: Lamp\r\n\r\nA secret lamp.\r\n"


def now():
    return (datetime.datetime.now(datetime.UTC) + datetime.timedelta(milliseconds=1)).isoformat(timespec="milliseconds")[:-6] + "Z"


def attach(api, content):
    """Creates a case with one attachment, and returns its id."""
    key = hashlib.sha256(content).hexdigest()
    token = api("Cases/UploadAttachment", create_key=key, file_name="scan.bin", content=base64.b64encode(content).decode())["token"]
    return api.create(idempotency_key=key, attachments=[token])


def download(api, case):
    """Returns the attachment of a case, or None after an error."""
    chunks = []
    while True:
        status, answer = api.send("Cases/GetAttachment", {"case_id": case, "entry": 1, "attachment": 1, "chunk": len(chunks)})
        if status != 200:
            return None
        chunks.append(base64.b64decode(answer["content"]))
        if not answer["more"]:
            return b"".join(chunks)


def keys(folder):
    return set(re.findall(rf"<Key>{folder}/(\d+/\w+)</Key>", s3("GET", f"backups?prefix={folder}").decode()))


def restore(cluster, node, cut):
    """Restores with the first copy of the rescue file, starts that node alone, and returns an admin's and a supervisor's connection."""
    cluster.offline(node, "restore", "--rescue-file", "rescue.json", "--at", cut)
    cluster.start([node])
    until("the new admin token", (cluster.work / f"data-{node}/admin.token").exists)
    cluster.ctl(f"data-{node}/admin", "token", "issue", "sara", "--to", f"sara-{node}.token", nodes=[node])
    return Api(cluster, f"data-{node}/admin", node), Api(cluster, f"sara-{node}", node)


@pytest.fixture
def server(cluster, monkeypatch):
    with S3Server(cluster, monkeypatch) as server:
        yield server


def start(cluster):
    """Starts a node with a backup, and returns an admin's and a supervisor's connection."""
    cluster.start([1], "--shards", "1")
    cluster.add("sara", "--role", "supervisor")
    # This backup has neither a key nor credentials, so it is the hardest case for the rescue file.
    cluster.ctl("admin", "backup", "create", "backup")
    shutil.copy(cluster.work / "data-1/rescue.json", cluster.work)
    return Api(cluster, "admin"), Api(cluster, "sara")


def move(cluster, admin):
    cluster.ctl("admin", "storage", "set", PLACE, "--move-after", "1s")
    until("all has moved", lambda: admin("Storage/Status")["local_bytes"] == 0)


def has_problem(admin):
    return any(problem["kind"] == "object_storage" for problem in admin("Cluster/Status")["problems"])


def open_desk(cluster, api):
    """Signs in, and returns a function that gets a page, or posts a form to it."""
    def desk(path, **form):
        request = urllib.request.Request(f"http://{cluster.address(1, DESK)}{path}", urllib.parse.urlencode(form).encode() or None,
                                         {"Sec-Fetch-Site": "same-origin"})
        return browser.open(request).read().decode()

    browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
    desk("/signin", token=api.token)
    return desk


def test_files_move_to_a_bucket_that_is_checked_and_watched(cluster, server):
    def set_bucket(location, **fields):
        target = {"location": location, "endpoint": os.environ["AWS_ENDPOINT_URL"], "access_key": "test"}
        return admin.send("Storage/Set", {"target": target, "secret": "s3-sesame"} | fields)[1]

    admin, sara = start(cluster)
    with_photo, with_scan = attach(sara, PHOTO), attach(sara, SCAN)
    mailed = cluster.ctl("sara", "intake", "email", "-", text=EMAIL.decode())[0]["id"]

    s3("PUT", "backups/taken/readme")
    assert "holds other files" in str(set_bucket("s3://backups/taken")) and "write s3://" in str(set_bucket("/tmp"))
    assert "refused the access key" in str(set_bucket(PLACE, secret="wrong")) and sara.send("Storage/Stop", {})[0] == 403
    move(cluster, admin)
    after, moved = now(), {key: s3("GET", f"backups/files/{key}") for key in keys("files")}
    assert len(moved) == admin("Storage/Status")["objects"] == 4 and not any(b"secret" in content for content in moved.values())
    assert (download(sara, with_photo), download(sara, with_scan)) == (PHOTO, SCAN)
    assert base64.b64decode(sara("Cases/GetOriginalEmail", case_id=mailed, entry=1)["content"]) == EMAIL

    # Another bucket must have every object.
    largest = max(moved, key=lambda key: len(moved[key]))
    assert "stop the move first" in str(set_bucket("s3://backups/new"))
    assert not admin("Storage/Stop")["moving"]
    for key in {*moved, "casecluster-files"} - {largest}:
        s3("PUT", f"backups/new/{key}", s3("GET", f"backups/files/{key}"))
    assert "lacks 1 of 4 objects" in str(set_bucket("s3://backups/new"))
    s3("PUT", f"backups/new/{largest}", moved[largest])
    desk = open_desk(cluster, admin)
    form = {"location": "s3://backups/new", "endpoint": os.environ["AWS_ENDPOINT_URL"], "access-key": "test", "secret": "s3-sesame",
            "age": "2", "age.unit": "h"}
    page, audit = desk("/settings/storage", **form), desk("/settings/audit")
    assert "1.1 MB are in the bucket" in page and "Stop moving files" in page and "after 2 hours" in page
    assert "changed the object storage" in audit and "sesame" not in page + audit
    assert "after 3 hours" in desk("/settings/storage", **form | {"secret": "", "age": "3"}), "the stored secret is kept"
    elsewhere = admin("Storage/Status")["target"] | {"region": "eu-north-1"}
    assert admin.send("Storage/Set", {"target": elsewhere})[0] == 400, "but only for the same target"
    audit = desk("/settings/audit")
    set_bucket("s3://backups/new")
    assert desk("/settings/audit").count("changed the object storage") > audit.count("changed the object storage"), "new credentials are audited"
    cluster.refuses("must be apart from the files", "admin", "backup", "create", "s3://backups/new/backup")

    s3("PUT", f"backups/new/{largest}", moved[largest][:-1])
    until("the backup has the move", lambda: admin("Backups/Status")["restorable_until"] > after)
    cluster.refuses(f"attachment 1 in entry 1 of case {with_photo} is damaged in the object storage", "admin", "backup", "verify")
    assert admin("Backups/Status")["drill"]["objects"] == 3 and keys("new") == moved.keys()
    until("the drill's finding is the storage's problem", lambda: largest in (admin("Storage/Status")["problem"] or ""))
    s3("PUT", f"backups/new/{largest}", moved[largest])
    cluster.ctl("admin", "backup", "verify")
    until("a drill that passes ends it", lambda: not has_problem(admin))
    assert "object storage are not in the backup" in desk("/settings/backup")

    server.kill()
    assert download(sara, with_scan) is None and download(sara, attach(sara, b"New")) == b"New"
    until("the problem is shown", lambda: has_problem(admin))
    metrics = f"http://{cluster.address(1, OPERATIONS)}/metrics"
    until("the metric shows it", lambda: b"object_storage_failing 1" in urllib.request.urlopen(metrics).read())


def test_a_backup_keeps_its_server_and_its_folder(cluster, server, monkeypatch):
    cluster.start([1], "--shards", "1")
    target = cluster.ctl("admin", "backup", "create", "s3://backups/cases")[0]["target"]
    cluster.refuses("must be apart from the backup", "admin", "storage", "set", "s3://backups/cases/files")
    monkeypatch.delenv("AWS_ENDPOINT_URL")
    assert cluster.ctl("admin", "backup", "create", "s3://backups/cases", "--keep", "90d")[0]["target"] == target

    admin = Api(cluster, "admin")
    desk, form = open_desk(cluster, admin), {"step": "access", "endpoint": target["endpoint"], "access-key": "test"}
    assert f'value="{target["endpoint"]}"' in desk("/settings/backup")
    with pytest.raises(urllib.error.HTTPError) as failure:
        desk("/settings/backup", secret="wrong", **form)
    assert "refused the access key" in failure.value.read().decode()
    assert "sesame" not in desk("/settings/backup", secret="s3-sesame", **form)
    assert desk("/settings/audit").count("changed the backup") == 2
    status = admin("Backups/Status")
    assert status["encrypted"] and status["keep_ms"] == 90 * 86_400_000


def test_an_endless_response_is_cut_off_at_once(cluster):
    class Bucket(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(int(self.path.split("/")[1]))
            self.end_headers()
            with contextlib.suppress(OSError):
                while True:
                    sent.append(self.wfile.write(b"<Code>" + b"A" * 100_000))

    cluster.start([1], "--shards", "1")
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Bucket) as bucket:
        threading.Thread(target=bucket.serve_forever, daemon=True).start()
        for status, reason in (403, "the server answered 403"), (200, "choose an empty folder"):
            sent = []
            target = {"location": f"s3://{status}/files", "endpoint": f"http://127.0.0.1:{bucket.server_port}", "access_key": "test"}
            assert reason in str(Api(cluster, "admin").send("Storage/Set", {"target": target, "secret": "x"})[1])
            assert sum(sent) < 20_000_000, "more than the sockets' buffers hold"
        bucket.shutdown()


@pytest.mark.release(job="object-storage")
def test_the_desk_and_casectl_explain_the_setting_and_an_outage(cluster, server, monkeypatch):
    admin, sara = start(cluster)
    case, desk, saras_desk = attach(sara, SCAN), open_desk(cluster, admin), open_desk(cluster, sara)
    assert "An empty folder" in desk("/settings/storage")
    move(cluster, admin)
    assert PLACE in desk("/settings/audit")
    await_backup(cluster, now())

    endpoint = os.environ["AWS_ENDPOINT_URL"]
    monkeypatch.delenv("AWS_ENDPOINT_URL")
    cluster.ctl("admin", "storage", "set", PLACE, "--move-after", "2m")
    status = cluster.run(*["table" if word == "json" else word for word in cluster.command("admin", "storage", "status", nodes=[1])])
    assert endpoint in status and "older than 2m" in status and "on the nodes" in status
    page, audit = desk("/settings/storage"), desk("/settings/audit")
    assert "Files move to the bucket after 2 minutes." in page and "An empty folder" not in page
    assert page.index("the only copy") < page.index("are in the bucket")
    assert "<del>1 second</del> <ins>2 minutes</ins>" in audit and "move_after" not in audit

    # A browser saves even an error page if the link has the attribute `download`.
    link = f"/cases/{case}/entries/1/attachments/1?download=yes"
    assert saras_desk(f"/desk/all/{case}").count(f'href="{link}" target="_blank"') == 2 and saras_desk(link) == SCAN.decode()
    server.kill()
    began = time.monotonic()
    with pytest.raises(urllib.error.HTTPError) as failure:
        saras_desk(link)
    assert "Older files can" in failure.value.read().decode() and time.monotonic() - began < 8
    with pytest.raises(Refused, match="bucket-unavailable") as failure:
        cluster.ctl("sara", "case", "attachment", case, "1", nodes=[1])
    assert "is a node running" not in str(failure.value)
    cluster.refuses("the object storage could not be checked", "admin", "backup", "verify")
    banners = "Some older attachments may not open.", "A restore may lack some data."
    until("the banners are shown", lambda: all(banner in desk("/settings/storage") for banner in banners))


@pytest.mark.release(job="object-storage")
def test_an_older_rescue_file_restores_and_only_an_opened_cluster_deletes(cluster, server):
    admin, sara = start(cluster)
    with_photo, with_scan = attach(sara, PHOTO), attach(sara, SCAN)
    before = now()
    move(cluster, admin)
    admin("Directory/RotateTokenKey")
    after, moved = now(), {key: s3("GET", f"backups/files/{key}") for key in keys("files")}
    await_backup(cluster, after)

    # The backup may still name the erased object, which is no damage.
    cluster.ctl("sara", "case", "erase", with_scan, "--text", "asked for")
    until("the erased file's object is deleted", lambda: len(keys("files")) == 2)
    assert cluster.ctl("admin", "backup", "verify")[0]["drill"]["objects"] == 2
    await_backup(cluster, now())

    server.kill()
    assert download(sara, with_photo) is None
    until("the problem is shown", lambda: has_problem(admin))
    cluster.refuses("the object storage could not be checked", "admin", "backup", "verify")
    for api in admin, sara:
        reasons = {problem["kind"]: problem["reason"] or "" for problem in api("Cluster/Status")["problems"]}
        assert [os.environ["AWS_ENDPOINT_URL"] in reasons[kind] for kind in ("object_storage", "backup")] == [api is admin] * 2
    server.start()
    until("the problem is gone", lambda: not has_problem(admin) and download(sara, with_photo) == PHOTO)

    # The restores must follow a change of bucket. The erased object is copied too, to see when it is deleted.
    [erased] = moved.keys() - keys("files")
    admin("Storage/Stop")
    for key, content in (moved | {"casecluster-files": s3("GET", "backups/files/casecluster-files")}).items():
        s3("PUT", f"backups/new/{key}", content)
        s3("DELETE", f"backups/files/{key}")
    first, last = sorted(moved.keys() - {erased})
    for key, content, reason in (last, moved[last][:-1], "lacks 1 of 2 objects"), (first, bytes(len(moved[first])), f"{first} is damaged"):
        s3("PUT", f"backups/new/{key}", content)
        cluster.refuses(reason, "admin", "storage", "set", "s3://backups/new")
        s3("PUT", f"backups/new/{key}", moved[key])
    cluster.ctl("admin", "storage", "set", "s3://backups/new")
    await_backup(cluster, now())
    cluster.stop(1)

    admin, sara = restore(cluster, 2, after)
    assert download(sara, with_photo) == PHOTO and download(sara, with_scan) is None
    assert admin("Storage/Status")["deletions_waiting"] == 1 and keys("new") == moved.keys()
    marker = s3("GET", "backups/new/casecluster-files")
    cluster.ctl("data-2/admin", "storage", "set", "s3://backups/new", nodes=[2])
    assert s3("GET", "backups/new/casecluster-files") == marker, "each write has a new nonce"
    plan = cluster.run(*["table" if word == "json" else word for word in cluster.command("data-2/admin", "cluster", "open", "--dry-run", nodes=[2])])
    assert "deleted from s3://backups/new. Objects that wait for this: 1." in plan
    admin("Backups/Open")
    until("the opened cluster deletes the object", lambda: keys("new") == moved.keys() - {erased})
    cluster.stop(2)

    # A file that moves again takes its former objects, so an erasure reaches them.
    admin, sara = restore(cluster, 3, before)
    assert download(sara, with_photo) == PHOTO and download(sara, with_scan) is None
    admin("Backups/Open")
    until("all has moved again", lambda: admin("Storage/Status")["local_bytes"] == 0)
    assert download(sara, with_photo) == PHOTO and keys("new") == moved.keys() - {erased}
    cluster.ctl("sara-3", "case", "erase", with_photo, "--text", "asked for", nodes=[3])
    until("the bucket is empty", lambda: not keys("new"))


@pytest.mark.release(job="object-storage")
@pytest.mark.timeout(4 * 3_600)
def test_gigabytes_move_while_nodes_and_the_bucket_are_killed(cluster, server):
    def retried(who, call):
        """Asks the running nodes in turn until one answers."""
        def attempt():
            with contextlib.suppress(AssertionError, OSError, http.client.HTTPException):
                return call(Api(cluster, who, random.choice(list(cluster.processes))))
        return until("an answer", attempt, 300)

    def status():
        return retried("admin", lambda api: api("Storage/Status"))

    def shard_bytes():
        """The size of the shards' files on the node that has most."""
        return max(sum(path.stat().st_size for path in cluster.work.glob(f"data-{node}/store/shard-????.sqlite*")) for node in NODES)

    def stop(node, how):
        with open(f"/proc/{cluster.processes[node].pid}/status") as lines:
            peaks.append(int(re.search(r"VmHWM:\s*(\d+)", lines.read())[1]) * 1_024)
        print(f"node {node} has used {peaks[-1] / 1e6:.0f} MB at most since its start")
        cluster.stop(node, how)

    def check(when, who):
        began = time.monotonic()
        found = pool.map(lambda case: hashlib.sha256(retried(who, lambda api: download(api, case))).digest(), digests)
        assert dict(zip(digests, found)) == digests, when
        print(f"{when}: {len(digests)} attachments have their SHA-256 ({time.monotonic() - began:.0f} s)")

    def add(size):
        content = os.urandom(size)
        return retried("sara", lambda api: attach(api, content)), hashlib.sha256(content).digest()

    draw, sizes, peaks, seconds = random.Random(SEED), [], [], 120 + MEGABYTES
    while sum(sizes) < MEGABYTES * 1_000_000:
        sizes.append(draw.randint(1_000, draw.choice([100_000, 1_000_000, 8_000_000])))
    options = ["--shards", "4", *cluster.peers()]
    cluster.call_seconds = seconds
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        cluster.start(NODES, *options)
        cluster.add("sara", "--role", "supervisor")
        digests = dict(pool.map(add, sizes))
        cluster.ctl("admin", "backup", "create", "backup", "--encrypt")
        shutil.copy(cluster.work / "data-1/rescue.json", cluster.work)
        full, before, began = shard_bytes(), now(), time.monotonic()

        cluster.ctl("admin", "storage", "set", PLACE, "--move-after", "1s")
        victims = [*NODES, "bucket", "bucket"]
        draw.shuffle(victims)
        for step, victim in enumerate(victims):
            until("the move goes on", lambda: status()["moved_bytes"] >= sum(sizes) * step / (len(victims) + 3), seconds)
            if victim == "bucket":
                server.kill()
            else:
                stop(victim, signal.SIGKILL)
            print(f"killed {victim} at {status()['moved_bytes'] / sum(sizes):.0%}")
            server.start() if victim == "bucket" else cluster.start([victim], *options)
        until("all has moved", lambda: status()["local_bytes"] == 0, seconds)
        after = now()
        print(f"{sum(sizes) / 1e6:.0f} MB moved to {status()['objects']} objects in {time.monotonic() - began:.0f} s")
        check("after the move", "sara")
        with contextlib.suppress(AssertionError):  # The assertion below has the figures.
            until("the shards shrink", lambda: shard_bytes() < full / 10, 300)
        print(f"a node's shards: {full / 1e6:.0f} MB before, {shard_bytes() / 1e6:.1f} MB after")
        assert shard_bytes() < full / 10

        until("the backup has the move", lambda: (retried("admin", lambda api: api("Backups/Status"))["restorable_until"] or "") > after, seconds)
        assert cluster.ctl("admin", "backup", "verify")[0]["drill"]["objects"] == status()["objects"]
        for node in NODES:
            stop(node, signal.SIGKILL)
            shutil.rmtree(cluster.work / f"data-{node}")
        for node, when, cut in (4, "before", before), (5, "after", after):
            admin, _ = restore(cluster, node, cut)
            assert admin("Storage/Status")["local_bytes"] == (sum(sizes) if when == "before" else 0)
            check(f"restored to {when} the move", f"sara-{node}")
            stop(node, signal.SIGKILL)
            shutil.rmtree(cluster.work / f"data-{node}")
    print(f"a node's peak memory: {max(peaks) / 1e6:.0f} MB")
    assert max(peaks) < 400_000_000
