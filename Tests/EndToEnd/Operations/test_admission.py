"""Nodes with the same options found a cluster, grow and shrink it, and keep strangers out. The runbooks' tests lose disks."""
import json
import os
import shutil
import signal
import socket

import pytest

from cluster import CASENODE, NODES, OPERATIONS, PATIENCE_SECONDS, PEER, Cluster, Refused, contents, until
from rig import get


class Peers(Cluster):
    def protection(self, node):
        return ["--plaintext", "--shards", "4", "--peers", self.servers(), "--cluster-secret-file", "secret"]

    def says(self, node, words):
        until(f"node {node} says: {words}", lambda: words in self.log(node))

    def voters(self):
        return {voter for group in self.ctl("admin", "cluster", "status")[0]["groups"] for voter in group["voters"]}


@pytest.fixture
def peers():
    with Peers() as peers:
        yield peers


def test_a_cluster_is_founded_grows_and_shrinks(peers):
    for node in NODES:
        peers.launch(node)
    peers.says(1, "start them once with --bootstrap")
    peers.stop(2)
    peers.start([2], "--bootstrap")
    for node in NODES:
        peers.await_node(node)
    peers.refuses("3 nodes must remain", "admin", "node", "decommission", "3")
    peers.refuses("there is no", "admin", "node", "decommission", "ends in a space ")

    peers.launch(4, "--advertise", peers.address(2))
    peers.says(4, "still answers, so it is not replaced")
    peers.stop(4)
    shutil.copy(peers.work / "secret", peers.work / "former")
    rescue = contents(peers.work / "data-1/rescue.json")
    (peers.work / "secret").write_text(os.urandom(32).hex())
    for node in NODES:
        peers.says(node, "the cluster secret has changed")
    until("the rescue file has the new secret", lambda: contents(peers.work / "data-1/rescue.json") != rescue)
    peers.launch(4, "--cluster-secret-file", "former")
    peers.says(4, "has another cluster secret")
    peers.stop(4)
    peers.start([4])
    until("the new node has its share", lambda: peers.voters() == {1, 2, 3, 4})
    assert "the cluster secret, at" in str(peers.ctl("admin", "audit", "list"))

    peers.ctl("admin", "node", "decommission", peers.address(4), nodes=[4])
    assert peers.processes[4].wait(60) == 77 and peers.voters() == {1, 2, 3}
    shutil.rmtree(peers.work / "data-4")
    peers.launch(4)
    peers.says(4, "was decommissioned")
    peers.ctl("admin", "node", "readmit", peers.address(4))
    until("the name is back under a new id", lambda: peers.voters() == {1, 2, 3, 5})


def test_the_rescue_file_gives_three_nodes_again(peers):
    peers.start(NODES, "--bootstrap")
    peers.add("sara", "--role", "supervisor")
    peers.ctl("sara", "case", "create", "--text", "It is dark.", "--requester-name", "Ann")
    until("the rescue file", (peers.work / "data-2/rescue.json").exists)
    shutil.copy(peers.work / "data-2/rescue.json", peers.work)
    peers.ctl("admin", "backup", "create", "backup", "--encrypt")
    peers.refuses("--rescue-file: lacks the present backup location, backup key", "admin", "backup", "verify", "--rescue-file", "rescue.json")
    shutil.copy(peers.work / "data-2/rescue.json", peers.work)
    peers.ctl("admin", "backup", "verify", "--rescue-file", "rescue.json")
    (peers.work / "weak.json").write_text(json.dumps(json.loads(contents(peers.work / "rescue.json")) | {"cluster_secret": ""}))
    peers.launch(4, "--cluster-secret-file", "weak.json")
    peers.says(4, "needs 32 random bytes")
    rescue = json.loads(contents(peers.work / "rescue.json"))

    def mistyped(part, line):  # The first letter of a line of PEM, which still parses.
        lines = rescue[part].splitlines(keepends=True)
        lines[line] = ("B" if lines[line][0] == "A" else "A") + lines[line][1:]
        return part, "".join(lines)
    for part, value in ("secret_keys", ["AA=="]), ("authority", "sun"), mistyped("authority_key", 2), mistyped("authority", -3):
        (peers.work / "damaged.json").write_text(json.dumps(rescue | {part: value}))
        with pytest.raises(Refused, match=f"--rescue-file: damaged.json: is damaged: (authority and )?{part}"):
            peers.offline(5, "restore", "--rescue-file", "damaged.json")
    authority = contents(peers.work / "data-1/tls/ca.pem")
    for node in NODES:
        peers.stop(node, signal.SIGKILL)
        shutil.rmtree(peers.work / f"data-{node}")
    for name in ("secret", "sara.token"):
        (peers.work / name).unlink()
    peers.run(*CASENODE, "restore", "--rescue-file", "rescue.json", "--data-directory", "data-3")
    peers.start(NODES, "--cluster-secret-file", "rescue.json")
    until("three voters", lambda: all(len(group["voters"]) == 3 for group in peers.ctl("admin", "cluster", "status")[0]["groups"]))
    peers.stop(3)
    peers.issue("sara")
    assert len(peers.ctl("sara", "case", "list")) == 1 and contents(peers.work / "data-1/tls/ca.pem") == authority


def test_a_node_renews_its_certificates(peers):
    alone = ["--peers", peers.address(1), "--bootstrap"]
    peers.start([1], *alone, program=peers.shifted(days=-3_700) + CASENODE)
    peers.stop(1)
    peers.start([1], *alone)
    assert "OK" in peers.run("openssl", "verify", "-CAfile", "data-1/tls/ca.pem", "data-1/tls/peer.pem")


def test_a_disk_that_returns_during_its_replacement_stays(peers):
    disk = peers.work / "data-3"
    peers.start(NODES, "--bootstrap")
    peers.stop(3)
    disk.rename(peers.work / "unmounted")
    # The successor is admitted, but can't start.
    with socket.create_server(("127.0.0.1", peers.port + PEER + 3)):
        peers.launch(3)
        peers.processes[3].wait(60)
    assert b"node 4" in contents(disk / "identity")
    shutil.rmtree(disk)
    (peers.work / "unmounted").rename(disk)
    peers.start([3])
    until("the successor has left", lambda: [node["node_id"] for node in peers.ctl("admin", "cluster", "status")[0]["nodes"]] == [1, 2, 3])
    assert peers.voters() == {1, 2, 3}


def test_a_failed_start_ends_with_its_exit_code_while_a_peer_is_looked_up_and_the_output_is_full(peers):
    peers.start(NODES, "--bootstrap")
    peers.stop(3)
    program = ["sh", "-c", 'exec "$@" 2>/dev/full', "sh", "env", peers.preload("lookups"), f"LATE_PORT={peers.port + PEER + 2}", *CASENODE]
    peers.launch(3, "--shards", "5", program=program)
    assert peers.processes[3].wait(PATIENCE_SECONDS) == 78


def test_each_node_that_is_rolled_back_to_a_snapshot_stops_and_rejoins(peers):
    """The last node's snapshot knows none of the members by then, so no leader's heartbeat reaches it."""
    def is_ready(node):
        return get(f"http://{peers.address(node, OPERATIONS)}/readyz")

    def has_ended(node):
        assert not is_ready(node)
        return peers.processes[node].poll() is not None

    peers.start(NODES, "--bootstrap")
    for node in NODES:
        peers.stop(node)
        peers.run("cp", "-a", "--sparse=always", f"data-{node}", f"snapshot-{node}")
        peers.start([node])
    peers.add("sara", "--role", "supervisor")
    for node in reversed(NODES):
        # The node answers once it has stored this change, so its snapshot lacks something acknowledged.
        peers.ctl("admin", "agent", "add", f"agent{node}", "--role", "agent", nodes=[node])
        for _ in range(4):
            peers.ctl("sara", "case", "create", "--text", "It is dark.", "--requester-name", "Ann")
        peers.stop(node, signal.SIGKILL)
        shutil.rmtree(peers.work / f"data-{node}")
        (peers.work / f"snapshot-{node}").rename(peers.work / f"data-{node}")
        for words in ("rolled back to a snapshot", "an earlier run found that"):
            peers.launch(node)
            until(f"node {node} stops", lambda node=node: has_ended(node))
            assert peers.processes[node].returncode == 65
            assert words in peers.log(node) and "it rejoins by itself" in peers.log(node)
        shutil.rmtree(peers.work / f"data-{node}")
        peers.start([node])
        until(f"node {node} is ready", lambda node=node: is_ready(node))
    # The status shows the last node's own replicas, which learn of a change after their leaders.
    until("only the successors vote", lambda: peers.voters() == {4, 5, 6})
    assert len(peers.ctl("sara", "case", "list")) == 12


def test_a_disk_that_is_lost_again_during_its_replacement_is_replaced(peers):
    disk = peers.work / "data-3"
    peers.start(NODES, "--bootstrap")
    peers.stop(3)
    for successor in (4, 5):
        shutil.rmtree(disk)
        with socket.create_server(("127.0.0.1", peers.port + PEER + 3)):
            peers.launch(3)
            peers.processes[3].wait(60)
        until("the successor is a learner", lambda successor=successor: all(
            successor in group["learners"] for group in peers.ctl("admin", "cluster", "status")[0]["groups"]))
    shutil.rmtree(disk)
    peers.start([3])
    until("the last successor has taken over", lambda: peers.voters() == {1, 2, 6})
    assert "hostname mismatch" not in peers.log(3), "the predecessor's address is reported as a certificate's fault"


def test_a_power_cut_cannot_make_a_node_forget_its_peers(peers):
    """A node without peers trusts its own clock. A power cut loses a store's WAL, so only the store's own file counts."""
    def has_saved_the_members(node):
        saved = contents(peers.work / f"data-{node}/store/system.sqlite")
        return all(peers.address(other).encode() in saved for other in NODES)

    peers.start(NODES, "--bootstrap", "--checkpoint-milliseconds", "600000")
    until("the members are saved", lambda: all(map(has_saved_the_members, NODES)))
