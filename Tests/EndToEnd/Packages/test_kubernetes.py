"""Gives the Helm chart to a real API server, and runs its rendered pods with podman."""
import base64
import collections
import json
import os
import re
import subprocess

import pytest
import yaml

from bucket import bucket, program
from cluster import ROOT, run_script, until

pytestmark = [pytest.mark.release(job="kubernetes"), pytest.mark.timeout(3_600)]
CHART = ROOT / "Deploy/Kubernetes"
DOMAIN = "cases-nodes.default.svc.cluster.local"
SUBNET = "10.89.75"
# The load must outlast three changes of the members, each of which may take minutes on a busy machine.
CHANGE_SECONDS, ROUND_SECONDS = 240, 10
ROUNDS = 3 * CHANGE_SECONDS // ROUND_SECONDS


def run(*words, **options):
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True, **options)
    assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"
    return done.stdout


def helm(*words):
    return run(program("helm", "kubernetes-helm"), *words)


def render(*options):
    return {found["kind"]: found for found in yaml.safe_load_all(helm("template", "cases", CHART, *options)) if found}


@pytest.fixture
def api(cluster, monkeypatch, request):
    """Starts etcd and an API server. Returns a function that calls it."""
    def call(path, body=None):
        sending = ["--json", json.dumps(body)] if body else []
        return json.loads(run("curl", "-sk", "--fail-with-body", "-H", "Authorization: Bearer sesame", *sending, url + path))

    store, url = f"http://{cluster.address(1)}", f"https://{cluster.address(3)}"
    (cluster.work / "tokens").write_text("sesame,admin,1,system:masters\n")
    cluster.run("openssl", "genrsa", "-out", "accounts.key")
    for name, package, *options in (
            ["etcd", "etcd", f"--listen-client-urls={store}", f"--advertise-client-urls={store}", f"--listen-peer-urls=http://{cluster.address(2)}"],
            ["kube-apiserver", "kubernetes-server", f"--etcd-servers={store}", "--bind-address=127.0.0.1", f"--secure-port={cluster.port + 3}",
             "--advertise-address=192.0.2.1", "--cert-dir=.", "--token-auth-file=tokens", "--authorization-mode=RBAC", "--service-account-issuer=https://test",
             "--service-account-key-file=accounts.key", "--service-account-signing-key-file=accounts.key"]):
        with open(cluster.work / f"{name}.log", "w") as log:
            request.addfinalizer(subprocess.Popen([program(name, package), *options], cwd=cluster.work, stdout=log, stderr=log).kill)
    until("the API server is ready", lambda: not subprocess.call(["curl", "-skf", f"{url}/readyz"]), 120)
    for variable in dict(KUBECONFIG=os.devnull, HELM_KUBEAPISERVER=url, HELM_KUBETOKEN="sesame", HELM_KUBEINSECURE_SKIP_TLS_VERIFY="true").items():
        monkeypatch.setenv(*variable)
    return call


def test_an_api_server_accepts_the_chart(api):
    def deploy(verb, space, *options):
        helm(verb, "cases", CHART, "--namespace", space, *options)
        spec = api(f"/apis/apps/v1/namespaces/{space}/statefulsets/cases")["spec"]
        # Only a pod is checked in full, and against its namespace's security level.
        pod = spec["template"]["spec"] | {"volumes": spec["template"]["spec"]["volumes"] + [{"name": "data", "emptyDir": {}}]}
        for other in [pod] + [job["spec"]["template"]["spec"] for job in api(f"/apis/batch/v1/namespaces/{space}/jobs")["items"]]:
            api(f"/api/v1/namespaces/{space}/pods?dryRun=All", {"metadata": {"name": "pod"}, "spec": other})
        return spec["replicas"], "--bootstrap" in pod["containers"][0]["args"]

    helm("lint", "--strict", CHART, "--set", "ingress.enabled=true,restore.rescueSecret=rescue")
    for space in ("new", "restored"):
        api("/api/v1/namespaces", {"metadata": {"name": space, "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}})
    assert deploy("install", "new", "--set", "ingress.enabled=true,ingress.trustedProxies={10.0.0.0/8,fc00::/7}") == (3, True)
    rules = api("/apis/networking.k8s.io/v1/namespaces/new/networkpolicies/cases")["spec"]["ingress"]
    nodes = [{"podSelector": render()["StatefulSet"]["spec"]["selector"]}]
    assert [rule["from"] for rule in rules if {"replication", "admission"} & {port["port"] for port in rule["ports"]}] == [nodes]
    secret = api("/api/v1/namespaces/new/secrets/cases")["data"]
    assert deploy("upgrade", "new", "--reuse-values", "--set", "replicas=5") == (5, False)
    assert api("/api/v1/namespaces/new/secrets/cases")["data"] == secret
    assert deploy("install", "restored", "--set", "restore.rescueSecret=rescue") == (0, False)
    assert deploy("upgrade", "restored", "--reuse-values", "--set", "restore.rescueSecret=") == (3, False)
    assert "deletionTimestamp" not in api("/api/v1/namespaces/restored/persistentvolumeclaims/data-cases-0")["metadata"]


class Pods:
    """Containers with the host names, mounts and arguments of the chart's pods. Number 5 is the clients'."""

    def __init__(self, work):
        self.name, self.secrets = f"casecluster-chart-{os.getpid()}", work / "secrets"
        self.secrets.mkdir()

    def start(self, number, workload, *options):
        container = workload["spec"]["template"]["spec"]["containers"][0]
        mounts = {mount["name"]: mount["mountPath"] for mount in container["volumeMounts"]}
        return run("podman", "run", *(options or ["--detach"]), "--name", f"{self.name}-{number}", "--hostname", f"cases-{number}",
                   "--network", self.name, "--ip", f"{SUBNET}.1{number}", *(f"--add-host=cases-{n}.{DOMAIN}:{SUBNET}.1{n}" for n in range(5)),
                   "--read-only", "--cap-drop", "ALL", "--no-healthcheck", "--http-proxy=false", "--volume", f"{self.name}-{number}:{mounts['data']}",
                   "--volume", f"{self.secrets}:{mounts['secret']}:ro", self.name, *(container["args"] if number < 5 else ["infinity"]))

    def lose(self, *numbers):
        names = [f"{self.name}-{number}" for number in numbers]
        subprocess.run(["podman", "kill", *names], capture_output=True)
        run("podman", "rm", "--force", "--ignore", *names)
        run("podman", "volume", "rm", "--force", *names)

    def inside(self, number, *words):
        return ["podman", "exec", "--interactive", "--env", "AWS_*", f"{self.name}-{number}", *words]

    def ctl(self, *words, text=""):
        return [json.loads(line) for line in run(*self.inside(0, "casectl", *words, "--output", "json"), input=text).splitlines()]

    def log(self, number):
        return subprocess.run(["podman", "logs", f"{self.name}-{number}"], capture_output=True, text=True).stderr

    def await_members(self, *ids):
        def is_even():
            status = self.ctl("cluster", "status", "--wait", "60s")[0]
            shards = status["groups"][1:]
            leaders, voters = collections.Counter(s["leader"] for s in shards), collections.Counter(v for s in shards for v in s["voters"])
            return [node["node_id"] for node in status["nodes"]] == list(ids) and voters.total() == 48 and all(
                leaders[id] >= 16 // len(ids) and voters[id] >= 48 // len(ids) for id in ids)
        until(f"the nodes {ids} have equal shares", is_even, CHANGE_SECONDS)
        print(f"the nodes {ids} have equal shares of replicas and leaders", flush=True)


@pytest.fixture
def pods(cluster, monkeypatch):
    pods = Pods(cluster.work)
    run_script("Tests/EndToEnd/Packages/build-image", pods.name)
    if (settings := ROOT / ".build/container-tools/containers.conf").exists():
        monkeypatch.setenv("CONTAINERS_CONF", str(settings))
    run("podman", "network", "create", "--subnet", f"{SUBNET}.0/24", pods.name)
    yield pods
    for number in range(5):
        (cluster.work / f"{number}.log").write_text(pods.log(number))
    pods.lose(*range(6))
    run("podman", "network", "rm", pods.name)
    run("podman", "rmi", pods.name)


@pytest.mark.root
def test_the_rendered_pods_survive_lost_volumes_growth_and_a_restore(pods, cluster, monkeypatch):
    chart = render()
    nodes = chart["StatefulSet"]
    (pods.secrets / "cluster.secret").write_bytes(base64.b64decode(chart["Secret"]["data"]["cluster.secret"]))
    for number in range(3):
        pods.start(number, nodes)
    pods.start(5, nodes, "--detach", "--entrypoint", "sleep")
    pods.await_members(1, 2, 3)
    for name in ("admin.token", "tls/ca.pem"):
        run(*pods.inside(5, "tee", os.path.basename(name)), input=run(*pods.inside(0, "cat", name)))
    load = subprocess.Popen(pods.inside(5, "casebench", "reply", "--server", ",".join(f"cases-{n}.{DOMAIN}" for n in range(3)), "--ca", "ca.pem",
                                        "--admin-token-file", "admin.token", "--in-flight", "4", "--cases", "64",
                                        "--rounds", str(ROUNDS), "--duration", f"{ROUND_SECONDS}s"),
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    assert any("round 1 of" in line for line in load.stdout)
    pods.lose(1)
    pods.start(1, nodes)
    pods.await_members(1, 3, 4)
    for number in (3, 4):
        pods.start(number, nodes)
    pods.await_members(1, 3, 4, 5, 6)
    pods.ctl("node", "decommission", "cases-4", "cases-3")
    assert run("podman", "wait", f"{pods.name}-3", f"{pods.name}-4").split() == ["77", "77"]
    assert load.poll() is None, "the load has ended too early"
    print(report := load.stdout.read())
    assert load.wait() == 0 and " 0 lost, 0 repeated" in report and set(re.findall(r"(\d+) errors", report)) == {"0"}

    with bucket(cluster, monkeypatch, f"{SUBNET}.1") as place:
        assert pods.ctl("backup", "create", place)[0]["encrypted"]
        (pods.secrets / "rescue.json").write_text(rescue := run(*pods.inside(0, "cat", "rescue.json")))
        cases = pods.ctl("backup", "verify", "--rescue-file", "-", text=rescue)[0]["drill"]["cases"]
        pods.lose(0, 1)
        for number in (0, 1):
            pods.start(number, nodes)
        for number in (0, 1):
            until("the message names the runbook", lambda: "have no quorum" in (log := pods.log(number)) and "runbooks/lost-quorum.md" in log)
            assert "identity" not in run(*pods.inside(number, "ls"))
        print(pods.log(0).splitlines()[-1])

        pods.lose(*range(5))
        print(report := pods.start(0, render("--set", "restore.rescueSecret=rescue")["Job"], "--rm"))
        assert f"Restored {cases} cases" in report and cases > 0
    chart = render("--is-upgrade")
    (pods.secrets / "cluster.secret").write_bytes(base64.b64decode(chart["Secret"]["data"]["cluster.secret"]))
    for number in range(3):
        pods.start(number, chart["StatefulSet"])
    pods.await_members(1, 2, 3)
    assert sum(sum(group["cases_by_status"]) for group in pods.ctl("cluster", "status")[0]["groups"]) == cases
