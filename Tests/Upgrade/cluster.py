"""Nodes on loopback, without TLS, that each run a program of the test's choice."""
import contextlib
import json
import os
import pathlib
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
BIN = os.environ.get("CASECLUSTER_BIN", f"{ROOT}/.build/debug")
PORT = 7860  # The saved data directories refer to this port.
PATIENCE_SECONDS = 60


class Refused(Exception):
    """casectl ended with an error."""


def until(what, holds):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        assert time.monotonic() < deadline, f"waited in vain: {what}"
        time.sleep(0.1)


def peer(node):
    return f"127.0.0.1:{PORT + 10 + node}"


class Cluster:
    trust = ["--plaintext"]

    def protection(self, node):
        return ["--plaintext", "--peer-secret-file", "secret"]

    def __enter__(self):
        self.folder = tempfile.TemporaryDirectory()
        self.work, self.processes = pathlib.Path(self.folder.name), {}
        (self.work / "secret").touch(0o600)
        (self.work / "secret").write_text(os.urandom(32).hex())
        return self

    def __exit__(self, failure, *_):
        for node in list(self.processes):
            self.stop(node, signal.SIGKILL)
        for log in sorted(self.work.glob("*.log")) if failure else []:
            print(f"== {log.name}\n{log.read_text()[-2000:]}", file=sys.stderr)
        self.folder.cleanup()

    def start(self, node, program, *options):
        with open(self.work / f"{node}.log", "w") as log:
            self.processes[node] = subprocess.Popen(
                [*program, *self.protection(node), "--data-directory", f"data-{node}",
                 "--node-id", str(node), "--listen-port", str(PORT + node), "--peer-listen-port", str(PORT + 10 + node),
                 *options], cwd=self.work, stdout=log, stderr=log)

    def log(self, node):
        return (self.work / f"{node}.log").read_text()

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

    def ctl(self, who, *words, nodes=(1, 2, 3), text=None):
        """Runs casectl with somebody's token, and returns the lines of its JSON."""
        token = next(self.work.glob("data-*/admin.token")) if who == "admin" else self.work / f"{who}.token"
        done = subprocess.run(
            [f"{BIN}/casectl", *words, *self.trust, "--token-file", token, "--output", "json", "--timeout", "30s",
             "--server", ",".join(f"127.0.0.1:{PORT + node}" for node in nodes)],
            cwd=self.work, input=text, capture_output=True, text=True, timeout=PATIENCE_SECONDS)
        if done.returncode:
            raise Refused(f"{' '.join(words)}: {done.stdout}{done.stderr}")
        return [json.loads(line) for line in done.stdout.splitlines()]

    def refuses(self, reason, *words, **options):
        try:
            self.ctl(*words, **options)
        except Refused as error:
            assert reason in str(error), error
        else:
            raise AssertionError(f"not refused: {words}")

    def offline(self, node, *words):
        """Runs a subcommand of casenode on a stopped node's directory, and returns its report."""
        done = subprocess.run(
            [f"{BIN}/casenode", *words, "--peer-secret-file", "secret", "--data-directory", f"data-{node}",
             "--node-id", str(node), "--output", "json"], cwd=self.work, capture_output=True, text=True)
        if done.returncode:
            raise Refused(done.stderr)
        return json.loads(done.stdout)

    def add(self, name, *options):
        self.ctl("admin", "agent", "add", name, *options)
        self.issue(name)

    def issue(self, name):
        """On a busy machine casectl may repeat its call, and a repeated call shows no secret. Another token helps then."""
        def is_issued():
            try:
                return self.ctl("admin", "token", "issue", name, "--to", f"{name}.token")
            except Refused as error:
                assert "was issued before" in str(error), error
        until(f"a token for {name}", is_issued)

    def versions(self):
        """The cluster's version, and the version that each node knows; None for a node that is down."""
        found = self.ctl("admin", "cluster", "upgrade", "--dry-run")[0]
        return found["version"], [node["version_known"] if node["alive"] else None for node in found["nodes"]]

    def files(self, node, pattern="shard-????.sqlite"):
        for path in sorted(self.work.glob(f"data-{node}/store/{pattern}")):
            with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as file:
                yield file

    def await_equal_replicas(self, version):
        """Waits until all shards follow a version, with the same schema and rows on each node."""
        def are_equal():
            dumps = [[sorted(file.iterdump()) for file in self.files(node)] for node in self.processes]
            followed = {file.execute("SELECT cluster_version FROM meta").fetchone()[0] for file in self.files(1)}
            return followed == {version} and all(dump == dumps[0] for dump in dumps)
        until(f"equal replicas of version {version}", are_equal)
