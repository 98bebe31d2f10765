"""Three nodes with certificates, as an operator runs them."""
import pathlib
import re
import subprocess
import sys
import urllib.error
import urllib.request

sys.path += [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ("Browser", "Upgrade")]
from cluster import BIN, PORT, ROOT, Cluster, Refused, peer, until

NODES = (1, 2, 3)
MONITORING = ROOT / "Deploy/monitoring"
# Node N listens N above these, in place of the default ports that the pages name.
PORTS = {7400: PORT, 7480: PORT + 20, 7490: PORT + 30}
# Gives a command its own ports and mounts, and ends all its processes with it. Needs root.
ISOLATED = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child", "sh", "-c",
            'ip link set lo up && mount -t tmpfs shm /dev/shm && "$@"', "-"]


def localised(text):
    """Replaces the addresses of the pages, such as case2:7400, with those of these nodes."""
    return re.sub(r"case(\d):(74\d0)", lambda found: f"127.0.0.1:{PORTS[int(found[2])] + int(found[1])}", text)


def get(url):
    """The body of a successful response, or None."""
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=30) as response:
            return response.read().decode()
    except (urllib.error.URLError, ConnectionError):
        return None


class Rig(Cluster):
    trust = ["--ca", "tls/ca.pem"]
    options = ()

    def protection(self, node):
        return ["--certificate", f"tls/node-{node}.pem", "--key", f"tls/node-{node}.key", "--peer-roots", "tls/ca.pem"]

    def run(self, *words):
        return subprocess.check_output([str(word) for word in words], cwd=self.work, text=True)

    def shifted(self, days):
        """The words that run a program with its clock shifted."""
        timers = self.work / "timers.so"
        if not timers.exists():
            self.run("gcc", "-shared", "-fPIC", "-o", timers, ROOT / "Tests/Interposer/timers.c", "-ldl")
        return ["env", f"LD_PRELOAD={timers}", "NO_FAKE_STAT=1", "faketime", "-m", "--exclude-monotonic", "-f", f"{days * 86_400:+.0f}"]

    def found(self, hosts="localhost,127.0.0.1"):
        self.run(f"{BIN}/casectl", "tls", "init", "--directory", "tls")
        for node in NODES:
            self.run(f"{BIN}/casectl", "tls", "node", "--directory", "tls", "--id", node, "--hosts", hosts)
        self.restart(*NODES)
        self.await_ready()
        self.add("sara", "--role", "supervisor")

    def restart(self, *nodes, under=()):
        for node in self.processes.keys() & nodes:
            self.stop(node)
        for node in nodes:
            self.start(node, [*under, f"{BIN}/casenode"], "--shards", "3", "--log-segment-bytes", str(4 << 20),
                       "--initial-members", ",".join(f"{node}={peer(node)}" for node in NODES), *self.options,
                       "--console-listen-port", str(PORTS[7480] + node), "--operations-listen-port", str(PORTS[7490] + node))
        for node in nodes:
            self.await_node(node)

    def probe(self, node, path):
        return get(f"http://127.0.0.1:{PORTS[7490] + node}/{path}")

    def await_ready(self):
        until("all nodes are ready", lambda: all(self.probe(node, "readyz") for node in NODES))

    def case(self, *words):
        return self.ctl("sara", "case", *words)[0]

    def create(self, *options, text="It is dark."):
        return self.case("create", "--message", text, "--requester-name", "Ann", *options)["id"]

    def set(self, name, value):
        self.ctl("admin", "settings", "set", name, value)
