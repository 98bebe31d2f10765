"""Three nodes with an operator's certificates for their desks, and an operator's authority."""
import os
import re
import shutil
import sys
import urllib.error
import urllib.request

from cluster import CASENODE, NODES, OPERATIONS, ROOT, Cluster, run_script, until

MONITORING = ROOT / "Deploy/Monitoring"
ISOLATED = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child", "sh", "-c",
            'ip link set lo up && mount -t tmpfs shm /dev/shm && "$@"', "-"]


def isolated(test):
    """Runs a test whose one parameter is `name` in a second pytest, with ports, mounts and processes of its own. Needs root."""
    def outside(request, name):
        run_script(*ISOLATED, sys.executable, "-m", "pytest", "-rP", "-m", "", f"{request.path}::{request.node.name}", TMPDIR="/dev/shm", IS_ISOLATED="1")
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
        return ["--certificate", f"tls/node-{node}.pem", "--key", f"tls/node-{node}.key", "--certificate-hosts", "help.example.com"]

    def localised(self, text):
        """Replaces the addresses of the pages, such as case2:7400, with those of these nodes."""
        return re.sub(r"case(\d):74(\d0)", lambda found: self.address(int(found[1]), int(found[2])), text)

    def certify(self, name, days_left=800):
        """Issues or renews a certificate in the folder tls. The one named ca signs the others."""
        key, new = self.work / f"tls/{name}.key", self.work / f"tls/{name}.new"
        if not key.exists():
            key.parent.mkdir(exist_ok=True)
            self.run("openssl", "ecparam", "-genkey", "-noout", "-name", "prime256v1", "-out", key)
        kind = ["-addext", "keyUsage=keyCertSign"] if name == "ca" else [
            "-CA", "tls/ca.pem", "-CAkey", "tls/ca.key", "-addext", "basicConstraints=CA:FALSE",
            "-addext", "subjectAltName=DNS:localhost,DNS:help.example.com,IP:127.0.0.1"]
        self.run(*self.shifted(days_left - 825), "openssl", "req", "-x509", "-key", key, "-subj", f"/CN={name}", "-days", 825, "-out", new, *kind)
        new.replace(new.with_suffix(".pem"))

    def found(self):
        for name in ("ca", *(f"node-{node}" for node in NODES)):
            self.certify(name)
        for node in NODES:
            (folder := self.work / f"data-{node}/tls").mkdir(parents=True, exist_ok=True)
            for name in ("ca.pem", "ca.key"):
                shutil.copy(self.work / "tls" / name, folder)
        self.restart(*NODES)
        self.await_ready()
        self.add("sara", "--role", "supervisor")

    def restart(self, *nodes, under=()):
        for node in self.processes.keys() & nodes:
            self.stop(node)
        self.start(nodes, "--shards", "3", "--log-segment-bytes", str(4 << 20), *self.peers(),
                   *self.options, program=[*under, *CASENODE])

    def probe(self, node, path):
        return get(f"http://{self.address(node, OPERATIONS)}/{path}")

    def await_ready(self):
        until("all nodes are ready", lambda: all(self.probe(node, "readyz") for node in NODES))

    def case(self, *words):
        return self.ctl("sara", "case", *words)[0]

    def create(self, *options, text="It is dark."):
        return self.case("create", "--text", text, "--requester-name", "Ann", *options)["id"]

    def set(self, name, value):
        self.ctl("admin", "settings", "set", name, value)
