"""A node that was away fetches what it missed from the others' logs, as far as their budget reaches."""
import os
import re
import signal

import pytest

from cluster import CASENODE, NODES, OPERATIONS, until
from rig import get

MB = 1 << 20


class Desk:
    def __init__(self, cluster, shards, *options):
        self.cluster, self.options = cluster, ["--shards", str(shards), "--checkpoint-milliseconds", "200", *options]
        self.start(*NODES)
        cluster.add("sara", "--role", "supervisor")

    def start(self, *nodes):
        self.cluster.start(nodes, *self.options, *self.cluster.peers())
        until("the nodes are ready", lambda: all(get(f"http://{self.cluster.address(node, OPERATIONS)}/readyz") for node in nodes), 300)

    def restart_others(self):
        for node in (1, 2):
            self.cluster.stop(node, signal.SIGKILL)
        self.start(1, 2)

    def metric(self, name, *nodes):
        pages = (get(f"http://{self.cluster.address(node, OPERATIONS)}/metrics") for node in nodes)
        return sum(float(re.search(rf"^{name} (\S+)", page, re.M)[1]) for page in pages)

    def attach(self, size):
        (self.cluster.work / "photo.jpg").write_bytes(os.urandom(size))
        return self.cluster.ctl("sara", "case", "create", "--text", "A photo", "--requester-name", "Ann", "--attach", "photo.jpg", nodes=[1, 2])[0]["id"]

    def await_return(self):
        """Starts node 3, and returns the number of snapshots that it needed."""
        self.start(3)
        until("node 3 has all cases", lambda: self.cluster.row_counts(3, "cases") == self.cluster.row_counts(1, "cases"), 300)
        return self.metric("casecluster_snapshots_installed_total", 3)


def test_restarted_nodes_serve_missed_entries_from_disk(cluster):
    desk = Desk(cluster, 1, "--retained-log-bytes", str(8 * MB))  # The photo fits on disk, and not in the shard's share of memory.
    cluster.stop(3)
    desk.attach(6 * MB)
    desk.restart_others()
    assert desk.await_return() == 0
    assert desk.metric("casecluster_entries_loaded_total", 1, 2) > 0


@pytest.mark.release(job="absence")
def test_a_long_absence_costs_disk_until_the_node_returns_and_no_snapshot(cluster):
    desk = Desk(cluster, 4)
    # A restart must not purge the log again for an old erasure.
    cluster.ctl("sara", "case", "erase", desk.attach(100), "asked for")
    until("the logs are purged", lambda: len(list(cluster.work.glob("data-*/log/purged-*"))) == 3)
    cluster.stop(3)
    for _ in range(2):
        for _ in range(30):
            desk.attach(8 * MB)
        desk.restart_others()
    assert desk.metric("casecluster_log_bytes", 1) > 480 * MB
    assert desk.await_return() == 0
    for node in NODES:
        status = open(f"/proc/{cluster.processes[node].pid}/status").read()
        assert int(re.search(r"VmHWM:\s*(\d+)", status)[1]) < 300 << 10
    until("the logs are freed", lambda: desk.metric("casecluster_log_bytes", *NODES) <= 3 * 128 * MB)


@pytest.mark.release(job="absence")
def test_a_node_beyond_the_budget_holds_no_log_and_gets_snapshots(cluster):
    desk = Desk(cluster, 4, "--retained-log-bytes", str(64 * MB), "--log-segment-bytes", str(32 * MB))
    cluster.stop(3)
    for _ in range(30):
        desk.attach(8 * MB)
        assert desk.metric("casecluster_log_bytes", 1) <= 128 * MB
    assert desk.await_return() > 0
    until("the copies are deleted", lambda: not list(cluster.work.glob("data-*/store/*.outgoing-*")))


@pytest.mark.release(job="absence")
def test_a_receiver_that_refuses_snapshots_does_not_keep_the_same_copies_for_ever(cluster):
    desk = Desk(cluster, 1, "--retained-log-bytes", "65536")
    cluster.stop(3)
    for _ in range(3):
        desk.attach(4 * MB)
    # Files above 8 MiB fail at the receiver. Its log's segments exist already, and are written only at their start.
    cluster.start([3], *desk.options, *cluster.peers(), program=["sh", "-c", 'trap "" XFSZ; ulimit -f 16384; exec "$@"', "-", *CASENODE])
    copies = set()
    until("a copy is replaced", lambda: copies.update(path.name for path in cluster.work.glob("data-*/store/*.outgoing-*.sqlite")) or len(copies) > 1, 120)
    assert desk.metric("casecluster_snapshots_installed_total", 3) == 0
    cluster.stop(3)
    assert desk.await_return() > 0
