"""Customers' uploads: slow ones block nobody, at the desk or by gRPC, and stored ones have budgets."""
import contextlib
import http.client
import os
import resource
import socket
import struct
import urllib.parse

import pytest

from cluster import DESK, until

MIB = 1 << 20
SHARDS = 6  # So many shards have the smallest budget each: 50 MiB.


class Customer:
    def __init__(self, cluster, name):
        self.cluster = cluster
        cluster.ctl("admin", "requester", "add", name, "--email", f"{name}@kund.example")
        cluster.issue(name)
        self.token = cluster.token_file(name).read_text().strip()
        self.cookie = ""
        self.cookie = self.post("/signin", urllib.parse.urlencode({"token": self.token})).getheader("Set-Cookie").split(";")[0]
        self.case = self.create()

    def create(self):
        self.cluster.case_count += 1
        return self.post("/my", f"title=Roof&text=It+leaks.&key={os.urandom(8).hex()}").getheader("Location").split("/")[-1]

    def post(self, path, body):
        connection = http.client.HTTPConnection(self.cluster.address(1, DESK), timeout=60)
        connection.request("POST", path, body, {"Cookie": self.cookie, "Sec-Fetch-Site": "same-origin"})
        return connection.getresponse()

    def upload(self, size, case=None):
        """Returns the status and the upload's token."""
        answer = self.post(f"/files?case={case or self.case}&name=a", os.urandom(size))
        return answer.status, answer.read().decode()

    def attach(self, token, case=None):
        return self.post(f"/my/{case or self.case}/reply", urllib.parse.urlencode({"text": "See.", "files": token})).status

    def stall(self, sent, is_chunked=False):
        """Announces 25 MiB at the desk, and sends only some."""
        held = socket.create_connection(("127.0.0.1", self.cluster.port + DESK + 1), timeout=30)
        length = "Transfer-Encoding: chunked\r\n\r\n1900000" if is_chunked else f"Content-Length: {25 * MIB}\r\n"
        with contextlib.suppress(ConnectionError):  # The node may refuse it.
            held.sendall(f"POST /files?case={self.case}&name=a HTTP/1.1\r\nHost: x\r\nSec-Fetch-Site: same-origin\r\n"
                         f"Cookie: {self.cookie}\r\n{length}\r\n".encode() + bytes(sent))
        return held

    def stall_by_grpc(self):
        """Begins an UploadAttachment call of 25 MiB, and sends only 16 KiB. gRPC's libraries can't send half a message."""
        fields = {":method": "POST", ":scheme": "http", ":path": "/casecluster.v1.Cases/UploadAttachment", ":authority": "x",
                  "content-type": "application/grpc", "te": "trailers", "authorization": f"Bearer {self.token}"}
        head = b"".join(bytes([0, len(name)]) + name.encode() + bytes([len(value)]) + value.encode() for name, value in fields.items())
        frames = [(4, 0, 0, b""), (1, 4, 1, head), (0, 0, 1, struct.pack(">BI", 0, 25 * MIB).ljust(16 << 10, b"x"))]
        held = socket.create_connection(("127.0.0.1", self.cluster.port + 1), timeout=30)
        held.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + b"".join(
            len(data).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + data for kind, flags, stream, data in frames))
        return held


def await_reset(held):
    """Reads HTTP/2 frames until RST_STREAM. It waits less than the 30 s that the node gives any request."""
    held.settimeout(20)
    frames = held.makefile("rb")
    while (head := frames.read(9))[3] != 3:
        frames.read(int.from_bytes(head[:3], "big"))


def stored_mebibytes(cluster, shard):
    return cluster.row_counts(1, "chunks")[shard]


@pytest.fixture
def ann(cluster):
    cluster.protection, cluster.servers, cluster.case_count = lambda _: ["--plaintext"], lambda _: cluster.address(1), 0
    cluster.start([1], "--shards", str(SHARDS))
    cluster.add("sue", "--role", "supervisor")
    return Customer(cluster, "ann")


def test_stalled_uploads_block_nobody_and_are_cut_off(cluster, ann):
    thieves = [Customer(cluster, f"thief{number}") for number in range(3)]
    by_grpc = thieves[0].stall_by_grpc()
    held = [thief.stall(0) for thief in thieves for _ in range(3)]
    held += [thief.stall(21 * MIB + MIB // 4, is_chunked=thief is thieves[0]) for thief in thieves]
    assert ann.upload(2 * MIB)[0] == 200
    assert ann.post(f"/my/{ann.case}/reply", "text=" + "word+" * 8_000).status == 303
    await_reset(by_grpc)
    # The three large ones exceed the budget. If one is refused rather than evicted, it holds no memory, and its connection is idle.
    for connection in held:
        with connection, contextlib.suppress(ConnectionError):
            assert connection.recv(12) in (b"", b"HTTP/1.1 503")


def test_a_strangers_unfinished_forms_keep_nobody_out(cluster, ann):
    """There are more of them than the desk has connections, and more bytes than it has memory for."""
    limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))
    head = (b"POST /signin HTTP/1.1\r\nHost: x\r\nSec-Fetch-Site: same-origin\r\n"
            b"Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 1048000\r\n\r\ntoken=")
    with contextlib.ExitStack() as held:
        for number in range(4_200):
            connection = held.enter_context(socket.create_connection(("127.0.0.1", cluster.port + DESK + 1), timeout=30))
            with contextlib.suppress(ConnectionError):  # The node may refuse it.
                connection.sendall(head + b"a" * 1_040_000 * (number < 100))
        assert ann.upload(MIB)[0] == 200
        assert ann.create() != ann.case


def case_in(cluster, customer, shard=None):
    """Creates cases until one is in the shard. Returns it, and its shard."""
    def counts():
        return cluster.row_counts(1, "cases")
    until("all cases are stored", lambda: sum(counts()) == cluster.case_count)
    while True:
        before, case = counts(), customer.create()
        until("the case is stored", lambda: counts() != before)
        found = [new - old for new, old in zip(counts(), before)].index(1)
        if shard in (None, found):
            return case, found


def test_stored_uploads_keep_to_their_budgets_and_go_with_an_erasure(cluster, ann):
    thief = Customer(cluster, "hoarder")
    own, shard = case_in(cluster, ann)
    case, _ = case_in(cluster, thief, shard)
    photo = ann.upload(MIB, own)[1]
    (first, oldest), (second, _) = thief.upload(24 * MIB, case), thief.upload(24 * MIB, case)
    assert (first, second) == (200, 200)
    assert thief.upload(3 * MIB, case)[0] == 409, "the case's budget is used up"
    status, second = ann.upload(2 * MIB, own)
    assert status == 200
    until("the largest holder's oldest upload has gone", lambda: stored_mebibytes(cluster, shard) == 1 + 24 + 2)
    assert thief.attach(oldest, case) == 400 and ann.attach(f"{photo} {second}", own) == 303
    cluster.ctl("sue", "case", "erase", case, "--text", "spam", "--yes")
    until("the erasure has taken the other", lambda: stored_mebibytes(cluster, shard) == 3)
