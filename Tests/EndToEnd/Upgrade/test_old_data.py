"""Opens the data directories that earlier versions made, on the day on which they were made, and carries them on.

With CASECLUSTER_MAKE_VERSION=N, the test first makes version-N.tar.gz. Never make a released version's again.
"""
import json
import os
import pathlib
import subprocess
import tarfile
import time

import pytest
from google.protobuf import symbol_database

from cluster import CASENODE, PEER, ROOT, Cluster, Refused, until

HERE = pathlib.Path(__file__).resolve().parent
PORT = 7860  # The saved data directories refer to this port.
OLDEST_SUPPORTED = 4
OPTIONS = ["--shards", "1", "--log-segment-bytes", "65536"]
MAIL = "From: Ann <ann@example.net>\nTo: help@example.com\nCc: ben@example.net\nSubject: Mörkt\nMessage-ID: <1@example.net>\n\nIt is dark.\n"
CREATE = ["case", "create", "--message", "No light.", "--requester-name", "Åsa", "--tag", "lamp", "--field", "order=7", "--as-owner"]
LIVES = [
    ["park --reason stock"],
    ["request-info --text Which?"],
    ["note --text odd", "propose-solution --note fuse --message Done."],
    ["escalate --reason angry --to-supervisor"],
    ["close --notes twice"],
    ["delete --reason spam"],
]
MAKE = os.environ.get("CASECLUSTER_MAKE_VERSION")
VERSIONS = [int(MAKE)] if MAKE else sorted(int(path.name.split(".")[0].removeprefix("version-")) for path in HERE.glob("version-*.tar.gz"))
assert VERSIONS, "there is no old data"
MESSAGES = {
    "shard-????.sqlite": [("cases", "record", "CaseRecord"), ("changes", "head", "AuditEntry"), ("changes", "salt", "SaltedActor"),
                          ("changes", "public", "ChangeContents"), ("changes", "staff", "ChangeContents"),
                          ("keys", "result", "ShardResult"), ("figures", "figures", "CaseFigures"), ("service", "queues", "QueueServices")],
    "system.sqlite": [("records", "value", "SystemRecord")],
}


def program(version):
    return [*CASENODE, "--cluster-version-max", str(version)]


def answers(cluster, ids):
    """The answers that every later program must give too, repeated commands among them."""
    found = [cluster.ctl("sara", "case", verb, id) for id in ids for verb in ("history", "verify")]
    return found + [
        cluster.ctl("sara", "case", "list"), cluster.ctl("sara", *CREATE, "--key", "life-0"),
        cluster.ctl("sara", "intake", "mail", "-", text=MAIL)[0]["id"],
        cluster.ctl("admin", "queue", "list"), cluster.ctl("admin", "audit", "verify"),
    ]


def assert_kept(old, new, place=""):
    """A later program may add fields, and change none."""
    if isinstance(old, dict):
        for name in old:
            assert name in new, f"{place}/{name} is gone"
            assert_kept(old[name], new[name], f"{place}/{name}")
    elif isinstance(old, list):
        for pair in zip(old, new, strict=True):
            assert_kept(*pair, place)
    else:
        assert old == new, f"{place}: {old!r} has become {new!r}"


def schema(protocol):
    """Loads the .proto files into Google's library, and returns the numbers and types that must never change."""
    found = {}

    def collect(enumerations, messages):
        for enumeration in enumerations.values():
            found[enumeration.full_name] = {value.name: value.number for value in enumeration.values}
        for message in messages.values():
            found[message.full_name] = {field.name: [field.number, field.type, field.has_presence] for field in message.fields}
            collect(message.enum_types_by_name, message.nested_types_by_name)
    for file in sorted(ROOT.glob("Protocol/casecluster/*/*.proto")):
        described = protocol(f"{file.parent.name}.{file.stem}_pb2").DESCRIPTOR
        collect(described.enum_types_by_name, described.message_types_by_name)
    return found


def assert_googles_bytes(cluster):
    """Google's library knows every stored field, and writes the same bytes."""
    for pattern, columns in MESSAGES.items():
        for file in cluster.files(1, pattern):
            for table, column, name in columns:
                rows = file.execute(f"SELECT {column} FROM {table}").fetchall()
                assert rows, table
                for stored, in rows:
                    message = symbol_database.Default().GetSymbol(f"casecluster.node.{name}").FromString(stored)
                    message.DiscardUnknownFields()
                    assert message.SerializeToString(deterministic=True) == stored, f"{table}.{column}"


def make(cluster, protocol, version):
    cluster.start([1], *OPTIONS, program=program(version))
    cluster.add("sara", "--role", "supervisor")
    cluster.ctl("admin", "queue", "set", "default", "--address", "help@example.com", "--hours", "mon-fri 08:00-17:00")
    ids = [cluster.ctl("sara", "intake", "mail", "-", text=MAIL)[0]["id"]]
    cluster.ctl("sara", "case", "take", ids[0])
    for number, life in enumerate(LIVES):
        ids.append(cluster.ctl("sara", *CREATE, "--key", f"life-{number}")[0]["id"])
        for step in life:
            cluster.ctl("sara", "case", *step.split(), ids[-1])
    made = {"ids": ids, "answers": answers(cluster, ids), "schema": schema(protocol), "at": int(time.time()) + 10}
    (cluster.work / "made.json").write_text(json.dumps(made))
    cluster.stop(1)
    with tarfile.open(HERE / f"version-{version}.tar.gz", "x:gz") as archive:
        for name in ("data-1", "sara.token", "made.json"):
            archive.add(cluster.work / name, name)


@pytest.fixture
def cluster(protocol, version):
    if MAKE:
        with Cluster(PORT) as cluster:
            make(cluster, protocol, version)
    with Cluster(PORT) as cluster:
        yield cluster


@pytest.mark.long
@pytest.mark.parametrize("version", VERSIONS)
def test_old_data_is_read_as_it_was_and_carried_on(cluster, protocol, version):
    subprocess.run(["tar", "-xf", HERE / f"version-{version}.tar.gz", "--no-same-owner"], cwd=cluster.work, check=True)
    made = json.loads((cluster.work / "made.json").read_text())
    assert_kept(made["schema"], schema(protocol))
    then = cluster.shifted(seconds=made["at"] - int(time.time()))
    new = [*then, *CASENODE]

    def write(followed):
        id = made["ids"][0]
        cluster.ctl("sara", "case", "comment", id, "--text", "Still here.")
        cluster.ctl("sara", *CREATE)
        assert cluster.ctl("sara", "case", "verify", id)[0]["valid"]
        cluster.await_equal_replicas(followed)

    if version < OLDEST_SUPPORTED:
        cluster.start([1], *OPTIONS, program=[*then, *program(OLDEST_SUPPORTED)])
        assert all(cluster.ctl("sara", "case", "verify", id)[0]["valid"] for id in made["ids"])
        if version < 3:
            with pytest.raises(Refused, match="casectl cluster upgrade"):
                cluster.ctl("sara", "intake", "mail", "-", text=MAIL.replace("<1@", "<2@"))
        until("the node has reported", lambda: cluster.versions()[1] == [OLDEST_SUPPORTED])
        version = cluster.ctl("admin", "cluster", "upgrade")[0]["version"]
        cluster.stop(1)
    cluster.start([1], *OPTIONS, program=new)
    assert_kept(made["answers"], answers(cluster, made["ids"]))
    write(version)
    join = ["--join", cluster.members(), "--cluster-id", cluster.ctl("admin", "cluster", "status")[0]["cluster_id"]]
    for node in (2, 3):
        cluster.launch(node, *join, program=[*then, *program(version)])
        cluster.ctl("admin", "node", "join", "--id", str(node), "--peer-address", cluster.address(node, PEER), nodes=[1])
    write(version)
    for node in (2, 3):
        cluster.stop(node)
        cluster.start([node], *join, program=new)
    until("all nodes have reported", lambda: len(set(cluster.versions()[1])) == 1)
    newest = cluster.ctl("admin", "cluster", "upgrade")[0]["version"]
    write(newest)
    assert_googles_bytes(cluster)
