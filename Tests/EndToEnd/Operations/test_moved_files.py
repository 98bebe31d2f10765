"""Uses attachments and original emails that have moved to a real S3 server, also while it hangs."""
import base64
import contextlib
import http.server
import itertools
import os
import select
import signal
import socket
import socketserver
import sqlite3
import subprocess
import threading
import time

import pytest
from test_object_storage import PLACE, attach, download, has_problem, keys

from bucket import S3Server, s3
from cluster import NODES, until
from crm import Api
from mailsystem import letter


@pytest.mark.release(job="object-storage")
@pytest.mark.timeout(900)
def test_every_reader_finds_a_moved_file_and_a_hanging_bucket_holds_up_nothing_else(cluster, monkeypatch, relay):
    def receive(mail):
        return cluster.ctl("sara", "intake", "email", "-", text=mail.as_string())[0]["id"]

    def await_objects(count):
        def is_settled():
            status = admin("Storage/Status")
            return (status["local_bytes"], status["deletions_waiting"], len(keys("files"))) == (0, 0, count)
        until(f"the bucket has {count} objects", is_settled)

    def original(case, entry):
        return base64.b64decode(sara("Cases/GetOriginalEmail", case_id=case, entry=entry)["content"])

    def send_photo_again(key):
        token = sara("Cases/UploadAttachment", create_key=key, file_name="photo.bin", content=base64.b64encode(photo).decode())["token"]
        return sara.create(idempotency_key=key, attachments=[token])

    def sent(name):
        return [mail for to, mail in relay.mails if to == name]

    with S3Server(cluster, monkeypatch) as server:
        cluster.start(NODES, "--shards", "1", *cluster.peers())
        cluster.add("sara", "--role", "supervisor")
        admin, sara = Api(cluster, "admin"), Api(cluster, "sara", 2)
        cluster.ctl("admin", "queue", "set", "default", "--address", "help@example.com")
        admin("Cluster/SetSetting", name="email-relay", value=relay.url)
        scan, photo = os.urandom(200_000), os.urandom(2_500_000)
        first = letter("Lamp", "It is dark.")
        first["X-Shop"] = "north"
        second = letter("Re: Lamp, password hunter2", "And the fridge.", answers=first)
        second.add_attachment(scan, "application", "octet-stream", filename="scan.bin")
        lamp, with_photo = receive(first), attach(sara, photo)
        assert receive(second) == lamp
        entry = next(item["number"] for item in sara("Cases/ListEntries", case_id=lamp)["entries"] if item["attachments"])
        raw = original(lamp, entry)
        cluster.ctl("admin", "storage", "set", PLACE, "--move-after", "1s")
        await_objects(6)
        for node in NODES:
            until("the file shrinks", lambda: sum(path.stat().st_size for path in cluster.work.glob(f"data-{node}/store/shard-????.sqlite*")) < 750_000)

        assert len(cluster.ctl("sara", "trigger", "test", "--header", "X-Shop: north")) == 1
        cluster.export("sara")
        assert {scan, photo} <= {path.read_bytes() for path in (cluster.work / "export").rglob("*") if path.is_file()}
        # The same bytes need no second object.
        before = keys("files")
        twin = send_photo_again("twin")
        await_objects(6)
        assert keys("files") == before

        server.process.send_signal(signal.SIGSTOP)
        # This file is erased while its upload hangs.
        doomed = attach(sara, b"Erase me.")
        until("its name is reserved", lambda: cluster.row_counts(1, "garbage") == [1])
        cluster.ctl("sara", "case", "erase", doomed, "--text", "asked for")
        server.process.send_signal(signal.SIGCONT)
        until("the upload is deleted", lambda: cluster.row_counts(1, "garbage") == [0])

        server.process.send_signal(signal.SIGSTOP)
        cluster.ctl("sara", "case", "forward", lamp, "--to", "maker@kund.example", "--entry", str(entry), "--text", "Known?")
        cluster.ctl("sara", "case", "forward", lamp, "--to", "shop@kund.example", "--entry", "1", "--text", "Known?")
        until("the email without a file is sent", lambda: sent("shop"))
        until("the other one waits", lambda: "object storage" in str(sara("Cases/ListOutbox")))
        assert sara("Cases/PreviewRedaction", case_id=lamp, words=["hunter2"])["originals"] == 2
        cluster.ctl("sara", "case", "split", lamp, "--entry", str(entry))
        cluster.ctl("sara", "case", "erase", twin, "--text", "asked for")
        assert not sent("maker")
        server.process.send_signal(signal.SIGCONT)
        until("the waiting email is sent", lambda: sent("maker"), 300)
        assert [part.get_content() for part in sent("maker")[0].iter_attachments()] == [scan]
        assert keys("files") == before and download(sara, with_photo) == photo

        # Only the original has the word. The case that was split off keeps the same object.
        fridge = sara("Cases/Get", case_id=lamp)["links"][0]["id"]
        assert sara("Cases/PreviewRedaction", case_id=lamp, words=["hunter2"])["originals"] == 1
        cluster.ctl("sara", "case", "redact", lamp, "--words", "-", text="hunter2")
        assert sara.send("Cases/GetOriginalEmail", {"case_id": lamp, "entry": entry})[0] == 404 and original(fridge, 1) == raw
        cluster.ctl("sara", "case", "erase", fridge, "--text", "asked for")
        await_objects(5)
        cluster.ctl("sara", "case", "erase", lamp, "--text", "asked for")
        await_objects(3)

        s3("DELETE", f"backups/files/{min(keys('files'))}")
        assert download(sara, with_photo) is None
        send_photo_again("healer")
        await_objects(3)
        assert download(sara, with_photo) == photo
        cluster.ctl("admin", "cluster", "verify")


@pytest.mark.release(job="object-storage")
def test_an_upload_that_no_command_has_recorded_is_deleted_after_an_hour(cluster, monkeypatch):
    with S3Server(cluster, monkeypatch) as server:
        cluster.start([1], "--shards", "1")
        cluster.add("sara", "--role", "supervisor")
        cluster.ctl("admin", "storage", "set", PLACE, "--move-after", "1s")
        server.process.send_signal(signal.SIGSTOP)
        case = attach(Api(cluster, "sara"), b"A scan.")
        name, = until("its name is reserved", lambda: [row[0].hex() for file in cluster.files(1) for row in file.execute("SELECT name FROM garbage")])
        cluster.stop(1, signal.SIGKILL)
        server.process.send_signal(signal.SIGCONT)
        s3("PUT", f"backups/files/0/{name}", b"The server may have dropped the killed node's request.")
        assert keys("files") == {f"0/{name}"}
        # S3 refuses a client whose clock is an hour ahead, so the reservation's time moves instead.
        with contextlib.closing(sqlite3.connect(next(cluster.work.glob("data-1/store/shard-????.sqlite")), isolation_level=None)) as file:
            file.execute("UPDATE garbage SET due = due - 3595000")
        cluster.start([1])
        until("only the second upload is left", lambda: cluster.row_counts(1, "objects") == [1] and cluster.row_counts(1, "garbage") == [0])
        assert len(keys("files")) == 1 and keys("files") != {f"0/{name}"} and download(Api(cluster, "sara"), case) == b"A scan."


class Proxy(socketserver.ThreadingTCPServer):
    """Stands before the bucket. It delays each GET by `delay` seconds, refuses each PUT while `is_full`, and drips one answer if it `drips`."""
    daemon_threads, delay, is_full, drips = True, 0, False, False

    class Session(socketserver.BaseRequestHandler):
        def handle(self):
            with contextlib.suppress(OSError), socket.create_connection(self.server.bucket) as bucket:
                while data := (source := select.select([self.request, bucket], [], [])[0][0]).recv(1 << 16):
                    if data.startswith(b"PUT /") and self.server.is_full:
                        return self.request.sendall(b"HTTP/1.1 403 -\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                    if data.startswith(b"GET /") and self.server.drips:
                        self.server.drips = False
                        self.request.sendall(b"HTTP/1.1 200 -\r\nContent-Length: 100000\r\n\r\n")
                        while True:  # The node hangs up.
                            self.request.sendall(bytes(20))
                            time.sleep(1)
                    if data.startswith(b"GET /"):
                        time.sleep(self.server.delay)
                    (self.request if source is bucket else bucket).sendall(data)

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Session)
        self.bucket = "127.0.0.1", int(os.environ["AWS_ENDPOINT_URL"].rpartition(":")[2])
        threading.Thread(target=self.serve_forever, daemon=True).start()


@pytest.mark.release(job="object-storage")
def test_a_slow_bucket_still_sends_a_full_one_still_deletes_and_a_lost_object_stops_no_export(cluster, monkeypatch, relay):
    with S3Server(cluster, monkeypatch):
        proxy, photo = Proxy(), os.urandom(2_200_000)
        cluster.start([1], "--shards", "2")
        cluster.add("sara", "--role", "supervisor")
        admin, sara = Api(cluster, "admin"), Api(cluster, "sara")
        cluster.ctl("admin", "queue", "set", "default", "--address", "help@example.com")
        admin("Cluster/SetSetting", name="email-relay", value=relay.url)
        endpoint = f"http://127.0.0.1:{proxy.server_address[1]}"
        cluster.ctl("admin", "storage", "set", PLACE, "--move-after", "1s", "--endpoint", endpoint)
        mail = letter("Lamp", "It is dark.")
        mail.add_attachment(photo, "application", "octet-stream", filename="photo.bin")
        with_photo = cluster.ctl("sara", "intake", "email", "-", text=mail.as_string())[0]["id"]
        until("the photo and its email have moved", lambda: admin("Storage/Status")["objects"] == 4)
        photos = keys("files")
        proxy.drips = True
        cases = [attach(sara, bytes([number])) for number in range(10)]
        until("all has moved", lambda: admin("Storage/Status")["objects"] == 14)
        assert not proxy.drips
        assert {key[0] for key in keys("files") - photos} == {"0", "1"}

        # Three chunks take longer than an attempt to send may wait.
        proxy.delay = 3
        cluster.ctl("sara", "case", "forward", with_photo, "--to", "maker@kund.example", "--entry", "1", "--text", "Known?")
        table = [word for word in cluster.command("sara", "email", "list", nodes=[1]) if word not in ("--output", "json")]
        until("the list shows the attempt", lambda: "under way" in subprocess.check_output(table, cwd=cluster.work, text=True))
        mail, = until("the email is sent", lambda: [mail for to, mail in relay.mails if to == "maker"])
        assert [part.get_content() for part in mail.iter_attachments()] == [photo]

        proxy.delay, proxy.is_full = 0, True
        for number in range(10, 20):
            attach(sara, bytes([number]))
        until("the first shard has failed to move", lambda: cluster.row_counts(1, "garbage")[0] and admin("Storage/Status")["problem"])
        for case in cases:
            cluster.ctl("sara", "case", "erase", case, "--text", "asked for")
        until("the objects are deleted", lambda: keys("files") == photos)

        for key in photos:
            s3("DELETE", f"backups/files/{key}")
        assert with_photo in str(sara("Customers/Export", customer="ann@kund.example", page_size=50))

        # The problem of a lost object ends with a new setting, or with its file.
        proxy.is_full = False
        until("all has moved", lambda: admin("Storage/Status")["local_bytes"] == 0)
        for who, *words in ("admin", "storage", "set", PLACE, "--endpoint", endpoint), ("sara", "case", "erase", with_photo, "--text", "asked for"):
            assert download(sara, with_photo) is None
            until("the loss is shown", lambda: "casectl backup verify" in (admin("Storage/Status")["problem"] or ""))
            cluster.ctl(who, *words)
            until("the problem is gone", lambda: not has_problem(admin))


@pytest.mark.release(job="object-storage")
def test_a_malformed_target_and_an_endless_listing_are_refused(cluster):
    class Endless(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            is_listing = "list-type" in self.path
            self.send_response(200 if is_listing else 404)
            self.end_headers()
            self.wfile.write(b"<IsTruncated>true</IsTruncated><Key>files/%09d</Key>" % next(pages) if is_listing else b"<Code>NoSuchKey</Code>")

    def refusal(location, endpoint):
        return admin.send("Storage/Set", {"target": {"location": location, "endpoint": endpoint, "access_key": "test"}, "secret": "s3-sesame"})[1]["message"]

    cluster.start([1], "--shards", "1")
    admin, pages = Api(cluster, "admin"), itertools.count()
    with http.server.HTTPServer(("127.0.0.1", 0), Endless) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        endpoint = f"http://127.0.0.1:{server.server_port}"
        assert "the endpoint must be" in refusal(PLACE, endpoint + "\0") and "write s3://" in refusal("s3:///files", endpoint)
        assert "holds other files" in refusal(PLACE, endpoint) and next(pages) == 1
        server.shutdown()
