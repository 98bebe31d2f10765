"""The calls as JSON over HTTP."""
import json
import os
import pathlib
import statistics
import struct

import pytest

from cluster import DESK, NODES, contents
from crm import Api

NEW = {"requester": {"name": "Åsa"}, "message": "No signal 📵"}


@pytest.fixture
def api(cluster):
    cluster.start([1], "--shards", "2")
    cluster.add("crm", "--role", "supervisor")
    return Api(cluster, "crm")


def test_a_forbidden_change_reaches_no_log_through_any_node(cluster):
    cluster.start(NODES, "--shards", "1", *cluster.peers())
    cluster.ctl("admin", "requester", "add", "ann")
    cluster.issue("ann")
    for node in NODES:
        assert Api(cluster, "ann", node).send("Directory/PutTeam", {"team": {"name": "forbidden-team"}})[0] == 403
    Api(cluster, "admin")("Directory/PutTeam", team={"name": "permitted-team"})
    stored = b"".join(contents(path) for path in cluster.work.glob("data-*/**/*") if path.is_file())
    assert (b"permitted-team" in stored, b"forbidden-team" in stored) == (True, False)


@pytest.mark.release(job="api")
def test_connects_client_works_with_protocol_buffers(cluster, api, protocol):
    from connectrpc import client, compat, errors, method

    request, receipt = protocol("v1.cases_pb2").CreateRequest, protocol("v1.model_pb2").Receipt
    create = method.MethodInfo(name="Create", service_name="casecluster.v1.Cases", input=request, output=receipt,
                               idempotency_level=method.IdempotencyLevel.UNKNOWN, stream_type=method.StreamType.UNARY)
    connect = client.ConnectClientSync(f"http://{cluster.address(1, DESK)}", codec=compat.google_protobuf_binary_codec(), timeout_ms=30_000)
    options = {"method": create, "headers": {"authorization": f"Bearer {api.token}"}}
    assert connect.execute_unary(request=request(**NEW), **options).version == 1
    with pytest.raises(errors.ConnectError) as refusal:
        connect.execute_unary(request=request(), **options)
    assert refusal.value.code.value == "invalid_argument" and refusal.value.details


@pytest.mark.release(job="api")
def test_print_the_processor_time_of_json_and_grpc(cluster, api, protocol):
    """A benchmark. h2load sends the same call both ways, one at a time on each connection, in alternating rounds."""
    def seconds():
        return sum(map(int, pathlib.Path(f"/proc/{cluster.processes[1].pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")

    def cost(count, port, content_type, body, *options):
        (cluster.work / "body").write_bytes(body)
        before = seconds()
        report = cluster.run("h2load", "-n", count, "-c", callers, "-d", "body", "-H", f"authorization: Bearer {api.token}", "-H", "te: trailers",
                             "-H", f"content-type: {content_type}", *options, f"http://{cluster.address(1, port)}/casecluster.v1.Cases/{call}")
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
