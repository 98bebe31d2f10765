"""Keeps the layers of Sources/README.md. The compiler does not: it finds every module that any dependency has."""
import json
import re
import subprocess

import pytest

from cluster import ROOT

LAYERS = {"Base": 0, "Network": 1, "Cluster": 2, "Cases": 3, "Server": 4, "Clients": 4, "Programs": 5, "Tests": 6}
# These modules have no clock, files, network or threads, so a seed replays them exactly. COpenSSL is there for hashes, and CStemmer for stems.
PURE = {"Primitives", "BinaryCoding", "RaftCore", "ReplicaDriver", "CaseAPI", "CaseModel", "CaseDirectory", "CaseCoordinator", "CaseKnowledge", "WordMatch"}
PURE_MAY_IMPORT = PURE | {"COpenSSL", "CStemmer"}


@pytest.fixture(scope="module")
def targets(tmp_path_factory):
    """Each target's layer, its declared dependencies, and the modules that it imports, each with a file."""
    # A scratch path of its own, because a running build locks .build.
    dump = ["swift", "package", "--scratch-path", tmp_path_factory.mktemp("manifest"), "dump-package"]
    return {target["name"]: {
        "layer": target["path"].removeprefix("Sources/").split("/")[0],
        "uses": {next(iter(dependency.values()))[0] for dependency in target["dependencies"]},
        "imports": {module: path.name for path in (ROOT / target["path"]).rglob("*.swift")
                    for module in re.findall(r"^ *(?:@\S+ |public |package |internal )*import (?:[a-z]+ )?(\w+)", path.read_text(), re.M)},
    } for target in json.loads(subprocess.check_output(dump, cwd=ROOT))["targets"]}


def reached(targets, name):
    """Our modules that a target depends on, also through others."""
    direct = targets[name]["uses"] & targets.keys()
    return direct.union(*(reached(targets, other) for other in direct))


def test_every_import_is_declared(targets):
    declarable = set(targets).union(*(target["uses"] for target in targets.values()))
    assert not [f"{name}/{file} imports {module}" for name, target in targets.items() for module, file in target["imports"].items()
                if module in declarable - target["uses"]]


def test_no_dependency_points_to_a_higher_layer(targets):
    assert not [f"{name} uses {other}" for name, target in targets.items() for other in target["uses"] & targets.keys()
                if LAYERS[targets[other]["layer"]] > LAYERS[target["layer"]]]


def test_the_client_holds_no_server_code(targets):
    assert reached(targets, "CaseClient") == {"CaseAPI", "RPC", "HTTP2Transport", "Primitives", "CNghttp2", "COpenSSL"}


def test_the_client_has_under_11000_handwritten_lines(targets):
    """Everybody who uses the client compiles these lines. Generate what the protocol describes, and keep out what only nodes need."""
    sources = [path for name in {"CaseClient", *reached(targets, "CaseClient")} for path in ROOT.glob(f"Sources/*/{name}/**/*")
               if path.suffix in (".swift", ".c", ".h") and "Generated" not in path.parts]
    assert 5_000 < sum(path.read_text().count("\n") for path in sources) < 11_000


def test_the_client_guards_what_only_linux_has(targets):
    sources = [path for name in {"CaseClient", *reached(targets, "CaseClient")} for path in ROOT.glob(f"Sources/*/{name}/**/*.swift")]
    assert not [path for path in sources for module in ("Glibc", "FoundationEssentials")
                if module in path.read_text().replace(f"#if canImport({module})\nimport {module}", "").replace(f"canImport({module})", "")]


def test_features_cannot_reach_consensus_or_the_log(targets):
    assert not targets["CaseServices"]["uses"] & {"RaftCore", "ReplicaDriver", "ReplicationLog"}


def test_the_rules_of_cases_cannot_reach_stems(targets):
    """Stems differ between versions of the library, and replicas must not."""
    assert "WordMatch" not in reached(targets, "CaseModel")


def test_pure_modules_import_no_io(targets):
    assert not [f"{name}/{file} imports {module}" for name in PURE for module, file in targets[name]["imports"].items()
                if module not in PURE_MAY_IMPORT]
