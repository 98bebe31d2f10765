"""Runs the configurations of Deploy/Guide/operations/load-balancers.md in front of three nodes."""
import http.client
import json
import os
import re
import signal
import ssl
import subprocess

import pytest

from cluster import BIN, NODES, OPERATIONS, ROOT, until
from mailsystem import letter
from rig import isolated


def start_balancer(rig, name):
    text = re.search(f"```{name}\n(.*?)```", (ROOT / "Deploy/Guide/operations/load-balancers.md").read_text(), re.S)[1]
    text = rig.localised(re.sub(r"(case(\d):\d+ port) 7490", lambda found: f"{found[1]} {rig.port + OPERATIONS + int(found[2])}", text))
    if name == "nginx":
        text = text.replace("/etc/nginx", str(rig.work)).replace("public.", "node-1.")
        text = f"user www-data; pid {rig.work}/pid; error_log {rig.work}/nginx.log; events {{}} http {{ access_log off; {text} }}"
    (rig.work / name).write_text(text)
    subprocess.check_call([name, *(["-c"] if name == "nginx" else ["-D", "-f"]), rig.work / name])


def desk(rig, method, path, body=None, **headers):
    tls = ssl.create_default_context(cafile=rig.work / "tls/ca.pem")
    connection = http.client.HTTPSConnection("127.0.0.1", timeout=10, context=tls)
    connection.request(method, path, body, {"Origin": "https://127.0.0.1", **headers})
    return connection.getresponse()


def call(rig, *words):
    return rig.run(f"{BIN}/casectl", *words, *rig.trust, "--server", "127.0.0.1:7400", "--token-file", "sara.token", "--output", "json")


@pytest.mark.release(job="scale")
@pytest.mark.root
@pytest.mark.parametrize("name", ["haproxy", "nginx"])
@isolated
def test_no_request_fails_after_a_drain_a_stop_or_a_kill(rig, name):
    def answering():
        """Uses the desk and gRPC often enough to meet every node, and returns the nodes that answered."""
        assert [desk(rig, "GET", home, Cookie=cookie).status for _ in range(6)] == [200] * 6
        return {json.loads(call(rig, "cluster", "status"))["node_id"] for _ in range(6)}

    rig.options = ["--console-listen-host", "0.0.0.0", "--log-segment-bytes", str(32 << 20)]
    rig.found()
    start_balancer(rig, name)
    signed_in = desk(rig, "POST", "/signin", f"token={(rig.work / 'sara.token').read_text().strip()}")
    cookie, home = signed_in.headers["Set-Cookie"].split(";")[0], signed_in.headers["Location"]
    assert answering() == set(NODES)
    events = desk(rig, "GET", "/events", Cookie=cookie)
    events.readline()
    id = rig.create()
    assert any(id.encode() in line for line in events), "no live update"
    mail = letter("Photo", "See the file.")
    mail.add_attachment(os.urandom(10_000_000), "application", "zip", filename="a.zip")
    (rig.work / "large.eml").write_bytes(bytes(mail))
    call(rig, "intake", "email", "large.eml", "--timeout", "60s")
    rig.ctl("admin", "node", "drain", "1")
    if name == "haproxy":
        until("the balancer avoids the drained node", lambda: answering() == {2, 3})
    rig.stop(1)
    assert answering() == {2, 3}
    rig.restart(1)
    rig.ctl("admin", "node", "undrain", "1")
    until("node 1 is used again", lambda: answering() == set(NODES))
    rig.stop(2, signal.SIGKILL)
    assert answering() == {1, 3}
