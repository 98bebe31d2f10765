"""Three nodes with certificates, as an operator runs them."""
import os
import re
import sys
import urllib.error
import urllib.request

from cluster import BIN, CASENODE, NODES, OPERATIONS, ROOT, Cluster, run_script, until

MONITORING = ROOT / "Deploy/Monitoring"
ISOLATED = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child", "sh", "-c",
            'ip link set lo up && mount -t tmpfs shm /dev/shm && "$@"', "-"]


def isolated(test):
    """Runs a test whose one parameter is `name` in a second pytest, with ports, mounts and processes of its own. Needs root."""
    def outside(request, name):
        run_script(*ISOLATED, sys.executable, "-m", "pytest", f"{request.path}::{request.node.name}", TMPDIR="/dev/shm", IS_ISOLATED="1")
    return test if "IS_ISOLATED" in os.environ else outside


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

    def localised(self, text):
        """Replaces the addresses of the pages, such as case2:7400, with those of these nodes."""
        return re.sub(r"case(\d):74(\d0)", lambda found: self.address(int(found[1]), int(found[2])), text)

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
        self.start(nodes, "--shards", "3", "--log-segment-bytes", str(4 << 20), "--initial-members", self.members(),
                   *self.options, program=[*under, *CASENODE])

    def probe(self, node, path):
        return get(f"http://{self.address(node, OPERATIONS)}/{path}")

    def await_ready(self):
        until("all nodes are ready", lambda: all(self.probe(node, "readyz") for node in NODES))

    def case(self, *words):
        return self.ctl("sara", "case", *words)[0]

    def create(self, *options, text="It is dark."):
        return self.case("create", "--message", text, "--requester-name", "Ann", *options)["id"]

    def set(self, name, value):
        self.ctl("admin", "settings", "set", name, value)
