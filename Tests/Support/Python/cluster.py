"""Starts nodes on loopback and runs casectl, for all Python tests. CASECLUSTER_BIN names the programs."""
import contextlib
import fcntl
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import sqlite3
import subprocess
import tempfile
import time

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
BIN = os.path.abspath(os.environ.get("CASECLUSTER_BIN", ROOT / ".build/debug"))
CASENODE = [f"{BIN}/casenode"]
NODES = (1, 2, 3)
# Node N listens N above these offsets from its cluster's first port. They are casenode's defaults.
PEER, DESK, OPERATIONS = 10, 80, 90
PATIENCE_SECONDS = 60
SEED = int(os.environ.get("CASECLUSTER_SEED", 1))
# A shell script ends with this code if the machine lacks what it needs. Its last line says what.
EXIT_SKIPPED = 77
reservations = {}


def contents(path):
    """A file's bytes. There are none if a running node has just removed it, such as a search index or a segment of its log."""
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return b""


class Refused(Exception):
    """casectl ended with an error."""


def until(what, found, seconds=PATIENCE_SECONDS):
    """Calls `found` until its result is true, and returns that result."""
    began = asked = time.monotonic()
    while not (result := found()):
        now = time.monotonic()
        assert now < began + seconds, f"timed out: {what}"
        # A costly check, such as casectl, would starve the nodes that it waits for, so its pause grows with the wait.
        # A cheap one stays frequent, because some tests must catch a short state.
        time.sleep(max(0.05, min(3 * (now - asked), (now - began) / 5, 0.5)))
        asked = time.monotonic()
    return result


def run_script(*words, **env):
    """Runs a shell script that checks its own results."""
    with tempfile.TemporaryFile("w+", errors="replace") as log:  # Not a pipe, which the script's servers would hold open.
        process = subprocess.Popen(words, cwd=ROOT, env=os.environ | {"CASECLUSTER_BIN": BIN} | env, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            code = process.wait()
        finally:
            process.terminate()  # After a timeout. Unlike SIGKILL, it lets the script clean up.
            log.seek(0)
            print(output := log.read())
    if code == EXIT_SKIPPED:
        pytest.skip(output.splitlines()[-1])
    assert code == 0, f"{words[0]} ends with {code}"


def are_free(ports):
    try:
        for port in ports:
            socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True


def reserve_ports():
    """Returns the first of 99 free ports. Other tests avoid them while the reservation lasts, also while a server is down."""
    # The Swift tests draw their ports from 12,000 up, and the kernel from 32,768 up.
    for first in range(10_000, 12_000, 100):
        with contextlib.suppress(OSError):
            # A lock in /tmp holds across network namespaces. So do SeaweedFS's sockets there, which it names after its ports.
            reservation = open(f"/tmp/casecluster-ports-{first}", "a")
            fcntl.flock(reservation, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if are_free(range(first, first + 99)):
                reservations[first] = reservation
                return first
    raise OSError("no ports are free")


class Cluster:
    """Nodes in a temporary directory, whose clients use no TLS. The end of the `with` block kills them."""
    trust = ["--plaintext"]
    call_seconds = 30

    def __init__(self, port=None):
        self.port, self.processes, self.log_starts = port or reserve_ports(), {}, {}

    def protection(self, node):
        return ["--plaintext"]

    def __enter__(self):
        self.work = pathlib.Path(tempfile.mkdtemp(prefix="casecluster."))
        (self.work / "secret").touch(0o600)
        (self.work / "secret").write_text(os.urandom(32).hex())
        return self

    def __exit__(self, *_):
        for node in list(self.processes):
            self.stop(node, signal.SIGKILL)
        for log in sorted(self.work.glob("*.log")):  # pytest shows this if the test has failed.
            print(f"== {log.name}\n{log.read_text(errors='replace')[-2000:]}")
        shutil.rmtree(self.work, ignore_errors=True)
        reservations.pop(self.port, None)

    def address(self, node, offset=0):
        return f"127.0.0.1:{self.port + offset + node}"

    def peers(self):
        """The options with which nodes 1 to 3 found a cluster, and further nodes join it."""
        return ["--peers", self.servers(), "--cluster-secret-file", "secret", "--bootstrap"]

    def run(self, *words):
        return subprocess.check_output([str(word) for word in words], cwd=self.work, text=True)

    def preload(self, name):
        """Compiles an interposer, and returns the variable that loads it."""
        library = self.work / f"{name}.so"
        if not library.exists():
            self.run("gcc", "-shared", "-fPIC", "-o", library, ROOT / f"Tests/Chaos/Interposer/{name}.c", "-ldl")
        return f"LD_PRELOAD={library}"

    def shifted(self, days=0, seconds=0):
        """The words that run a program with its clock shifted."""
        return ["env", self.preload("timers"), "NO_FAKE_STAT=1", "faketime", "-m", "--exclude-monotonic", "-f",
                f"{days * 86_400 + seconds:+.0f}"]

    def launch(self, node, *options, program=CASENODE):
        """Starts a node, and does not wait for it."""
        with open(self.work / f"{node}.log", "ab") as log:
            self.log_starts[node] = log.tell()
            self.processes[node] = subprocess.Popen(
                [*program, *self.protection(node), "--data-directory", f"data-{node}",
                 "--listen-port", str(self.port + node), *options], cwd=self.work, stdout=log, stderr=log)

    def start(self, nodes, *options, program=CASENODE):
        """Starts nodes, and waits until they listen."""
        for node in nodes:
            self.launch(node, *options, program=program)
        for node in nodes:
            self.await_node(node)

    def log(self, node):
        """The node's output since its last start."""
        return (self.work / f"{node}.log").read_bytes()[self.log_starts[node]:].decode(errors="replace")

    def await_node(self, node):
        until(f"node {node} listens", lambda: "listens on" in self.log(node) or self.processes[node].poll() is not None)
        assert self.processes[node].poll() is None, f"node {node} has ended"

    def stop(self, node, how=signal.SIGTERM):
        process = self.processes.pop(node)
        if process.poll() is None:
            # faketime runs the node as a child process and does not forward signals.
            children = pathlib.Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
            os.kill(int(children[0]) if children else process.pid, how)
        process.wait(PATIENCE_SECONDS)

    def servers(self, nodes=NODES):
        return ",".join(map(self.address, nodes))

    def token_file(self, who):
        return next(self.work.glob("data-*/admin.token")) if who == "admin" else self.work / f"{who}.token"

    def command(self, who, *words, nodes=NODES, seconds=None):
        """The words that run casectl as a user. If `who` is None, `words` must include --token."""
        return [f"{BIN}/casectl", *words, *self.trust, *(["--token-file", self.token_file(who)] if who else []),
                "--server", self.servers(nodes), "--output", "json", "--timeout", f"{seconds or self.call_seconds}s"]

    def ctl(self, who, *words, nodes=NODES, text=None):
        """Runs casectl as a user, and returns the lines of its JSON."""
        done = subprocess.run(self.command(who, *words, nodes=nodes), cwd=self.work, input=text, capture_output=True,
                              text=True, timeout=self.call_seconds + PATIENCE_SECONDS)
        if done.returncode:
            raise Refused(f"{' '.join(words)}: {done.stdout}{done.stderr}")
        return [json.loads(line) for line in done.stdout.splitlines()]

    def export(self, who):
        """The cases and entries of `casectl export` at node 1."""
        self.ctl(who, "export", "export", nodes=[1])
        return [json.loads(line) for line in (self.work / "export/cases.jsonl").read_bytes().splitlines()]

    def refuses(self, reason, *words, **options):
        with pytest.raises(Refused, match=re.escape(reason)):
            self.ctl(*words, **options)

    def offline(self, node, *words):
        """Runs a subcommand of casenode on a stopped node's directory, and returns its report."""
        done = subprocess.run(
            [*CASENODE, *words, "--data-directory", f"data-{node}", "--output", "json"], cwd=self.work, capture_output=True, text=True)
        if done.returncode:
            raise Refused(done.stderr)
        return json.loads(done.stdout)

    def add(self, name, *options):
        self.ctl("admin", "agent", "add", name, *options)
        self.issue(name)

    def issue(self, name):
        self.ctl("admin", "token", "issue", name, "--to", f"{name}.token")

    def versions(self):
        """The cluster's version, and the version that each node knows; None for a node that is down."""
        found = self.ctl("admin", "cluster", "upgrade", "--dry-run")[0]
        return found["version"], [node["version_known"] if node["alive"] else None for node in found["nodes"]]

    def files(self, node, pattern="shard-????.sqlite"):
        for path in sorted(self.work.glob(f"data-{node}/store/{pattern}")):
            with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as file:
                yield file

    def row_counts(self, node, table):
        """The rows of a table in each shard."""
        return [file.execute(f"SELECT count(*) FROM {table}").fetchone()[0] for file in self.files(node)]

    def await_equal_replicas(self, version):
        """Waits until all shards follow a version, with the same schema and rows on each node."""
        def are_equal():
            dumps = [[sorted(file.iterdump()) for file in self.files(node)] for node in self.processes]
            followed = {file.execute("SELECT cluster_version FROM meta").fetchone()[0] for file in self.files(1)}
            return followed == {version} and all(dump == dumps[0] for dump in dumps)
        until(f"equal replicas of version {version}", are_equal)
