"""Takes three nodes under load to a new program, back again, and forward for good. No client may see an error.

The new program is casenode-next, which knows a version that exists only in tests. If CASECLUSTER_OLD_CASENODE names an old
program, the new one is casenode.
"""
import concurrent.futures
import contextlib
import os
import threading

from cluster import BIN, CASENODE, NODES, PATIENCE_SECONDS, Refused, until

GIVEN = os.environ.get("CASECLUSTER_OLD_CASENODE")
OLD, NEW = ([GIVEN], CASENODE) if GIVEN else (CASENODE, [f"{BIN}/casenode-next"])
EXIT_CONFIGURATION = 78


def work(cluster, solved, nodes, done):
    while not done.is_set():
        def case(*words):
            return cluster.ctl("sara", "case", *words, nodes=nodes)[0]
        id = case("create", "--text", "It is dark.", "--requester-name", "Ann", "--priority", "urgent", "--assign-to-me")["id"]
        case("reply", id, "--text", "Which lamp?")
        case("list")
        case("resolve", id, "--note", "fuse", "--text", "Change the fuse.")
        solved.append(id)


@contextlib.contextmanager
def load(cluster, solved):
    """Two clients solve cases before, during and after the block. A client's error is raised at its end."""
    def await_progress():
        goal = len(solved) + 2
        until("cases are solved", lambda: len(solved) >= goal or any(client.done() for client in clients))
    done = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        clients = [pool.submit(work, cluster, solved, nodes, done) for nodes in (NODES, NODES[::-1])]
        try:
            await_progress()
            yield
            await_progress()
        finally:
            done.set()
    for client in clients:
        client.result()


def test_no_client_sees_an_upgrade_or_a_rollback(cluster):
    solved = []
    options = ["--shards", "3", *cluster.peers()]

    def restart(node, program, version):
        with load(cluster, solved):
            cluster.stop(node)
            cluster.start([node], *options, program=program)
        cluster.await_equal_replicas(version)
        print(f"node {node} runs the {'old' if program is OLD else 'new'} program; versions {cluster.versions()}", flush=True)

    cluster.start(NODES, *options, program=OLD)
    cluster.add("sara", "--role", "supervisor")
    old, _ = cluster.versions()
    for program in (NEW, OLD):
        for node in NODES:
            restart(node, program, old)
    restart(1, NEW, old)
    new = cluster.versions()[1][0]
    assert new > old or GIVEN, "the node has not reported its version"
    with contextlib.suppress(Refused):
        cluster.ctl("admin", "cluster", "upgrade")
        assert new == old, "an upgrade was not refused while two nodes were old"
    for node in NODES[1:]:
        restart(node, NEW, old)
    until("all nodes have reported", lambda: cluster.versions() == (old, [new] * 3))
    with load(cluster, solved):
        assert cluster.ctl("admin", "cluster", "upgrade")[0]["version"] == new
    cluster.await_equal_replicas(new)
    assert GIVEN or cluster.row_counts(1, "gone") == [1] * 3, "each shard has run the migration once"
    for id in solved:
        assert cluster.ctl("sara", "case", "verify", id)[0]["valid"]
    if new > old:
        cluster.stop(3)
        cluster.launch(3, *options, program=OLD)
        assert cluster.processes[3].wait(PATIENCE_SECONDS) == EXIT_CONFIGURATION
        assert f"the cluster has version {new}" in cluster.log(3)
    print(f"version {old} to {new}: {len(solved)} cases solved meanwhile, no client saw an error")
