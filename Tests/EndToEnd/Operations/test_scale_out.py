"""Measures the processor time of a write, a list and an idle node, as nodes are added. It prints the table of the sizing page."""
import collections
import json
import os
import pathlib
import subprocess
import time

import pytest

from cluster import BIN, NODES, contents, until

SECONDS = 4
# The load grows with the cluster. A fixed one would only make the batches smaller.
CALLERS_PER_NODE = 85


def processor_seconds(cluster):
    """The processor time that each node has used, without its search indexer, which works later and at a pace of its own."""
    def seconds(folder):
        return sum(map(int, (folder / "stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")

    folders = [pathlib.Path(f"/proc/{process.pid}") for process in cluster.processes.values()]
    return [seconds(node) - sum(seconds(thread) for thread in node.glob("task/*") if contents(thread / "comm") == b"search-index\n")
            for node in folders]


def since(before, cluster):
    return [now - then for now, then in zip(processor_seconds(cluster), before, strict=True)]


def cost(cluster, *workload):
    """Each node's processor seconds for one operation of casebench's second round."""
    report = cluster.work / "report.json"
    words = [f"{BIN}/casebench", *workload, "--server", cluster.servers(cluster.processes), "--plaintext", "--admin-token-file",
             cluster.token_file("admin"), "--warm-up", "0s", "--rounds", "2", "--duration", f"{SECONDS}s", "--json", report]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as bench:
        output = ""
        for line in bench.stdout:
            output += line
            if "round 1 of" in line:
                before = processor_seconds(cluster)
            elif "round 2 of" in line:
                used = since(before, cluster)
    assert bench.returncode == 0, output
    return [seconds / json.loads(report.read_text())["rounds"][1]["operations"] for seconds in used]


def grow(cluster, count, shards):
    """Adds nodes, and waits until each has its share of replicas and leaders."""
    for node in range(len(cluster.processes) + 1, count + 1):
        cluster.start([node], *cluster.peers(), "--console-listen-port", "off")

    def is_even():
        groups = cluster.ctl("admin", "cluster", "status")[0]["groups"][1:]
        leaders = collections.Counter(group["leader"] for group in groups)
        voters = collections.Counter(voter for group in groups for voter in group["voters"])
        return voters.total() == 3 * shards and all(
            abs(leaders[node] - shards / count) < 1 and abs(voters[node] - 3 * shards / count) < 1 for node in cluster.processes)
    until(f"the shards are spread over {count} nodes", is_even, 600)


@pytest.mark.release(job="scale")
@pytest.mark.timeout(1_800)
@pytest.mark.parametrize("shards", [16, 64, 256])
def test_added_nodes_take_their_share_of_the_writes(cluster, shards):
    cluster.start(NODES, "--shards", str(shards), *cluster.peers(), "--console-listen-port", "off")
    print("\n| shards | nodes | a write, all nodes | a write, busiest node | a list, all nodes | an idle node |")
    for count in (3, 6, 9):
        grow(cluster, count, shards)
        before = processor_seconds(cluster)
        time.sleep(SECONDS)
        idle = sum(since(before, cluster)) / count / SECONDS
        lists = cost(cluster, "desk", "--watchers", "0", "--in-flight", "4")
        writes = cost(cluster, "reply", "--in-flight", str(CALLERS_PER_NODE * count))
        print(f"| {shards} | {count} | {sum(writes) * 1e6:.0f} µs | {max(writes) * 1e6:.0f} µs | {sum(lists) * 1e3:.1f} ms | {idle * 100:.1f} % |", flush=True)
