"""The client library as an application sees it: the documentation's examples run, and it brings no server along."""
import json
import os
import re
import subprocess
import sys
import textwrap

import pytest

from cluster import BIN, ROOT, Cluster
from rig import isolated

README, SPEC, MODULE = "README.md", "Protocol/Specs/clients.md", "Sources/Clients/CaseClient/CaseClient.docc/CaseClient.md"
# Each example's page, token file and output. The page's own casectl commands make the token.
EXAMPLES = {
    "readme": (README, "sam.token", r"\w{13} open\n"),
    "customer": (SPEC, "ann.token", r"20\d\d-.* The door is stuck\n20\d\d-.* It is the back door\n"),
    "admin": (MODULE, "casenode-data/admin.token", r"nodes: 1\nchanged meanwhile: now at version 2\ncreate new\nassign_to_me open\n"),
    "python": (SPEC, "ann.token", r"\w{13} CASE_STATUS_NEW\n"),
}


def blocks(page, language):
    text = (ROOT / page).read_text()
    if page == README:
        text = text.partition("## The Swift client\n")[2].partition("\n## ")[0]
    return re.findall(rf"^```{language}\n(.*?)^```", text, re.M | re.S)


def test_the_pages_show_the_compiled_examples():
    source = (ROOT / "Tests/EndToEnd/Client/Examples.swift").read_text()
    compiled = {name: textwrap.dedent(body) for name, body in re.findall(r"^func (\w+).*?\n(.*?)^}", source, re.M | re.S)}
    for page in (README, SPEC, MODULE):
        assert blocks(page, "swift") == [body for name, body in compiled.items() if EXAMPLES[name][0] == page]
    for file in (ROOT / "Sources/Clients/CaseClient").rglob("*.swift"):
        assert "```" not in file.read_text(), f"{file.name} has an example that no test runs"


@pytest.mark.root
@pytest.mark.parametrize("name", EXAMPLES)
@isolated
def test_example_runs_against_a_new_node(name):
    page, token_file, expected = EXAMPLES[name]
    with Cluster() as node:
        def run(*words, **env):
            env = os.environ | {"PATH": f"{BIN}:{os.environ['PATH']}", "HOME": str(node.work)} | env
            return subprocess.run(words, cwd=node.work, env=env, stdout=subprocess.PIPE, text=True, timeout=120)

        with open(node.work / "1.log", "wb") as log:
            node.processes[1] = subprocess.Popen([f"{BIN}/casenode"], cwd=node.work, stdout=log, stderr=log)
        commands = [line for block in blocks(page, "sh") for line in block.splitlines() if line.startswith("casectl")]
        for command in ["casectl cluster status --wait 60s", *commands]:
            run("sh", "-c", command).check_returncode()

        token = (node.work / token_file).read_text().strip()
        if name == "python":
            protos = (ROOT / "Protocol/casecluster/v1").glob("*.proto")
            run(sys.executable, "-m", "grpc_tools.protoc", f"-I{ROOT}/Protocol", "--python_out=.", "--grpc_python_out=.", *protos)
            done = run(sys.executable, "-c", *blocks(page, "python"), token, no_proxy="localhost")
        elif name == "customer":
            assert "certificate" in run(f"{BIN}/outside", token, EXAMPLE=name).stdout, "the system does not trust this node"
            done = run(f"{BIN}/outside", token, EXAMPLE=name, SSL_CERT_FILE="casenode-data/tls/ca.pem")
        else:
            done = run(f"{BIN}/outside", token, EXAMPLE=name)
        assert done.returncode == 0 and re.fullmatch(expected, done.stdout), done.stdout


def test_the_client_compiles_nothing_of_the_server(tmp_path):
    manifest = subprocess.check_output(["swift", "package", "--scratch-path", tmp_path, "dump-package"], cwd=ROOT)
    targets = {target["name"]: target for target in json.loads(manifest)["targets"]}

    def needed(name):
        return {name}.union(*(needed(other["byName"][0]) for other in targets[name]["dependencies"] if "byName" in other))
    modules = needed("CaseClient")
    assert modules == {"CaseClient", "CaseAPI", "RPC", "HTTP2Transport", "Primitives", "CNghttp2", "COpenSSL"}


def test_the_client_loads_no_library_of_the_server():
    libraries = subprocess.check_output(["ldd", f"{BIN}/outside"], text=True)
    assert set(re.findall(r"\blib(nghttp2|ssl|sqlite3|gmime|curl|phonenumber)\b", libraries)) == {"nghttp2", "ssl"}
