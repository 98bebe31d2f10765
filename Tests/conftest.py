"""The fixtures that the Python tests share, and their report to Deploy/test."""
import importlib
import json
import os
import pathlib

import grpc_tools.protoc
import pytest

pytest.register_assert_rewrite("cluster", "mailsystem", "rig", "stage")

from cluster import ROOT, Cluster  # noqa: E402
from mailsystem import MailSystem, Relay  # noqa: E402
from rig import Rig  # noqa: E402


def pytest_addoption(parser):
    parser.addoption("--report", help="appends a JSON line for each test's mark and outcome to this file")
    parser.addoption("--pictures", type=pathlib.Path, help="saves the desk's screenshots in this folder")


def write(item, **record):
    if path := item.config.getoption("report"):
        with open(path, "a") as file:
            print(json.dumps({"name": item.nodeid, **record}), file=file)


def pytest_itemcollected(item):
    write(item, mark=next((mark.name for mark in item.iter_markers() if mark.name in ("short", "long", "release")), None))
    if item.get_closest_marker("root") and os.getuid():
        item.add_marker(pytest.mark.skip(reason="needs root, for mounts or namespaces"))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.when == "call" or not report.passed:
        write(item, outcome=report.outcome, reason=call.excinfo and reason(item, call.excinfo))
    return report


def reason(item, error):
    """One line. A failure ends with its place in the test's file, because a timeout's own text does not say where it struck."""
    lines = [str(entry.lineno + 1) for entry in error.traceback if entry.path == item.path]
    place = f" (line {', '.join(lines)})" if lines and not error.errisinstance(pytest.skip.Exception) else ""
    return error.exconly().partition("\n")[0][:300] + place


@pytest.fixture
def cluster():
    """Ports and a directory for nodes without TLS. The test starts the nodes."""
    with Cluster() as cluster:
        yield cluster


@pytest.fixture
def rig():
    """The same with certificates. `found` starts three nodes."""
    with Rig() as rig:
        yield rig


@pytest.fixture
def post():
    """Exim and Dovecot. Only nodes that start later trust their certificate."""
    with MailSystem() as post:
        yield post


@pytest.fixture
def relay():
    with Relay() as relay:
        yield relay


@pytest.fixture(scope="session")
def protocol(tmp_path_factory):
    """Compiles the .proto files with Google's tools. Returns a function that imports a module, such as "v1.cases_pb2"."""
    folder, common = tmp_path_factory.mktemp("protocol"), pathlib.Path(grpc_tools.__file__).parent / "_proto"
    assert not grpc_tools.protoc.main(["protoc", f"-I{ROOT}/Protocol", f"-I{common}", f"--python_out={folder}",
                                       f"--grpc_python_out={folder}", *map(str, ROOT.glob("Protocol/casecluster/*/*.proto"))])
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(folder)
        yield lambda name: importlib.import_module(f"casecluster.{name}")
