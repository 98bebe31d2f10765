"""The calls as JSON over HTTP."""
import base64
import gzip
import json
import os
import pathlib
import re
import socket
import statistics
import struct
import subprocess
import sys
import urllib.request

import pytest

from cluster import DESK, NODES, ROOT, SEED, contents
from crm import Api

NEW = {"requester": {"name": "Åsa"}, "message": "No signal 📵"}


@pytest.fixture
def api(cluster):
    cluster.start([1], "--shards", "2")
    cluster.add("crm", "--role", "supervisor")
    return Api(cluster, "crm")


def document(cluster):
    return json.load(urllib.request.urlopen(f"http://{cluster.address(1, DESK)}/openapi.json"))


def the_pages_commands(cluster, api):
    env = os.environ | {"TOKEN": api.token, "DESK": f"http://{cluster.address(1, DESK)}", "CASE": api.create(), "no_proxy": "*"}
    for page in ("README.md", "Deploy/Guide/api.md"):
        commands = re.findall(r"^curl (?:.*\\\n)*.*", (ROOT / page).read_text(), re.M)
        assert commands
        for command in commands:
            done = subprocess.run(command.replace("http://127.0.0.1:7480", "$DESK") + " --fail-with-body", shell=True, env=env, capture_output=True)
            assert done.returncode == 0, (command, done.stdout)


def bad_requests(cluster, api):
    before = api("Cases/List")
    for fields, name in (({"titel": ""}, "titel"), ({"links": [{"kind": 1.5}]}, "links[0].kind"), ({"message": ""}, "message")):
        status, error = api.send("Cases/Create", NEW | fields)
        assert (status, error["code"], error["details"][0]["debug"]["field"]) == (400, "invalid_argument", name) and name in error["message"]
    packed = gzip.compress(json.dumps(NEW).encode())
    for status, body, options in (
        (400, b'{"message": ', {}), (405, None, {"method": "GET"}), (415, NEW, {"content_type": "text/plain"}),
        (415, NEW, {"content_encoding": "br"}), (400, packed[:-4] + struct.pack("<I", 3), {"content_encoding": "gzip"}),
        (413, gzip.compress(bytes(2 << 20)), {"content_encoding": "gzip"}), (413, NEW | {"title": "a" * (2 << 20)}, {}),
        (400, NEW, {"connect_timeout_ms": "soon"}), (504, NEW, {"connect_timeout_ms": "0"}), (401, NEW, {"authorization": "Bearer x"}),
    ):
        assert api.send("Cases/Create", body, **options)[0] == status, options
    assert [api.send(call, {})[0] for call in ("Cases/Watch", "Peer/Read", "Webhooks/List")] == [404, 404, 403]
    assert api("Cases/List") == before


def a_cookie(cluster, api):
    browser = Api(cluster, None)
    form = {"Origin": f"http://{cluster.address(1, DESK)}", "Content-Type": "application/x-www-form-urlencoded"}
    browser.connection.request("POST", "/signin", f"token={api.token}", form)
    cookie = browser.connection.getresponse().getheader("Set-Cookie").split(";")[0]
    calls = [path.removeprefix("/casecluster.v1.") for path in document(cluster)["paths"] if "Health" not in path]
    statuses = {call: Api(cluster, None).send(call, {}, cookie=cookie)[0] for call in calls}
    assert len(calls) > 100 and max(statuses.values()) < 500, "the node serves every documented call"
    assert {call.split("/")[0] for call, status in statuses.items() if status != 401} == {"Access", "Help", "Visitors"}


@pytest.mark.short
def test_a_program_calls_with_json_and_a_token(cluster, api):
    first = api.send("Cases/Create", gzip.compress(json.dumps(NEW).encode()), content_encoding="gzip", idempotency_key="k")
    assert first == api.send("Cases/Create", NEW | {"idempotency_key": "k"}) and first[1]["status"] == "CASE_STATUS_NEW"
    assert NEW["message"] in [entry.get("text") for entry in api("Cases/History", caseId=first[1]["caseId"])["entries"]]
    the_pages_commands(cluster, api)
    bad_requests(cluster, api)
    a_cookie(cluster, api)


@pytest.mark.short
def test_strangers_have_limits_on_unread_responses_and_unpacked_bytes(cluster, api):
    def first_status(call, body, headers):
        """Leaves the connection open, and the rest of the response unread."""
        unread.append(line := socket.socket())
        line.settimeout(60)
        line.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        line.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 536)  # This keeps the node's send buffer small.
        line.connect((api.connection.host, api.connection.port))
        head = f"POST /casecluster.v1.{call} HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n{headers}\r\n\r\n"
        line.sendall(head.encode() + body)
        return int(line.recv(12)[9:])

    unread, visitor, content = [], Api(cluster, None), base64.b64encode(b"a" * 1_000_000).decode()
    assert first_status("Directory/Me", b"{}", "Expect: 100-continue") == 100
    cluster.ctl("admin", "widget", "add", "shop")
    status, chat = visitor.send("Visitors/Begin", iter([b'{"widget": "shop", "text": "Hi", ', b'"key": "%s"}' % (b"d1" * 16)]))
    assert status == 200, chat
    visitor.token = chat["token"]
    file = visitor("Cases/Upload", caseId=chat["caseId"], fileName="a.txt", content=content)
    visitor("Visitors/Send", idempotencyKey="k", text="See this.", files=[file["token"]])
    entries = visitor("Cases/History", caseId=chat["caseId"])["entries"]
    read = {"caseId": chat["caseId"], "number": next(entry["number"] for entry in entries if "a.txt" in str(entry))}
    assert content in visitor("Cases/GetFile", **read).values()
    assert 429 in (first_status("Cases/GetFile", json.dumps(read).encode(), f"Authorization: Bearer {visitor.token}") for _ in range(40))
    bomb = gzip.compress(b"[" * 1_000_000)
    assert 429 in (Api(cluster, None).send("Visitors/Begin", bomb, content_encoding="gzip")[0] for _ in range(600))
    assert content in api("Cases/GetFile", **read).values()


@pytest.mark.short
def test_a_forbidden_change_reaches_no_log_through_any_node(cluster):
    cluster.start(NODES, "--shards", "1", *cluster.peers())
    cluster.ctl("admin", "requester", "add", "ann")
    cluster.issue("ann")
    for node in NODES:
        assert Api(cluster, "ann", node).send("Directory/PutTeam", {"team": {"name": "forbidden-team"}})[0] == 403
    Api(cluster, "admin")("Directory/PutTeam", team={"name": "permitted-team"})
    stored = b"".join(contents(path) for path in cluster.work.glob("data-*/**/*") if path.is_file())
    assert (b"permitted-team" in stored, b"forbidden-team" in stored) == (True, False)


@pytest.mark.release
def test_the_largest_file_fits_in_base64(api):
    assert api("Cases/Upload", caseId=api.create(), fileName="film.mp4", content=base64.b64encode(os.urandom(25 << 20)).decode())


@pytest.mark.release
def test_connects_client_and_openapis_validator_agree(cluster, api, protocol):
    import openapi_spec_validator
    from connectrpc import client, compat, errors, method

    openapi_spec_validator.validate(document(cluster))
    request = protocol("v1.cases_pb2").CreateRequest
    receipt = protocol("v1.cases_pb2").DESCRIPTOR.services_by_name["Cases"].methods_by_name["Create"].output_type._concrete_class
    create = method.MethodInfo(name="Create", service_name="casecluster.v1.Cases", input=request, output=receipt,
                               idempotency_level=method.IdempotencyLevel.UNKNOWN, stream_type=method.StreamType.UNARY)
    for codec in (compat.google_protobuf_binary_codec(), compat.google_protobuf_json_codec()):
        connect = client.ConnectClientSync(f"http://{cluster.address(1, DESK)}", codec=codec, timeout_ms=30_000)
        options = {"method": create, "headers": {"authorization": f"Bearer {api.token}"}}
        assert connect.execute_unary(request=request(**NEW), **options).version == 1
        with pytest.raises(errors.ConnectError) as refusal:
            connect.execute_unary(request=request(), **options)
        assert refusal.value.code.value == "invalid_argument" and refusal.value.details


@pytest.mark.release
@pytest.mark.timeout(1_800)
def test_ten_minutes_of_generated_requests_find_no_server_error(cluster, api):
    cluster.ctl("admin", "agent", "set", "crm", "--admin")
    api.create()
    # The calls that are left out would write to any folder of this machine, or change the cluster's members.
    words = [pathlib.Path(sys.executable).parent / "schemathesis", "run", f"http://{cluster.address(1, DESK)}/openapi.json", "--seed", str(SEED),
             "--header", f"Authorization: Bearer {api.token}", "--checks", "not_a_server_error,response_schema_conformance", "--max-time", "600",
             "--exclude-path-regex", r"Backups/Create|Node$", "--suppress-health-check", "all", "--request-timeout", "90"]
    assert subprocess.call(words, cwd=cluster.work) == 0
    assert Api(cluster, "crm")("Directory/Me")["admin"]  # The node has closed the first connection, which was idle.


@pytest.mark.release
def test_print_the_processor_time_of_json_and_grpc(cluster, api, protocol):
    """A benchmark. h2load sends the same call both ways, one at a time on each connection, in alternating rounds."""
    def seconds():
        return sum(map(int, pathlib.Path(f"/proc/{cluster.processes[1].pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")

    def cost(count, port, media_type, body, *options):
        (cluster.work / "body").write_bytes(body)
        before = seconds()
        report = cluster.run("h2load", "-n", count, "-c", callers, "-d", "body", "-H", f"authorization: Bearer {api.token}", "-H", "te: trailers",
                             "-H", f"content-type: {media_type}", *options, f"http://{cluster.address(1, port)}/casecluster.v1.Cases/{call}")
        assert f"{count} succeeded" in report and "(0) data" not in report, report
        return (seconds() - before) / count * 1e6

    cluster.ctl("admin", "settings", "set", "staff-rate", "1000000")
    case = api.create()
    for call, count, fields in (("Get", 20_000, {"case_id": case}), ("List", 4_000, {}), ("Create", 2_000, NEW), ("List", 1_000, {"page_size": 50})):
        message = getattr(protocol("v1.cases_pb2"), f"{call}Request")(**fields).SerializeToString()
        for callers in (1, 16):
            rounds = [(cost(count, DESK, "application/json", json.dumps(fields).encode(), "--h1"),
                       cost(count, 0, "application/grpc", struct.pack(">BI", 0, len(message)) + message)) for _ in range(3)]
            with_json, with_grpc = map(statistics.median, zip(*rounds))
            print(f"{call} {fields.get('page_size', '')}, {callers} callers: {with_json:.0f} µs / {with_grpc:.0f} µs = {with_json / with_grpc:.2f}")
