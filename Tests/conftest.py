"""The fixtures that the Python tests share, and the order in which they run."""
import collections
import importlib
import os
import pathlib

import grpc_tools.protoc
import pytest

pytest.register_assert_rewrite("cluster", "mailsystem", "rig", "stage")

from cluster import ROOT, Cluster  # noqa: E402
from mailsystem import MailSystem, Relay  # noqa: E402
from rig import Rig  # noqa: E402

# Long tests that would otherwise come last, and keep one worker busy after the other has ended.
EARLY = {"test_no_client_sees_an_upgrade_or_a_rollback", "test_a_named_second_is_restored_after_all_disks_are_lost[s3-200-30-3]"}


def pytest_addoption(parser):
    parser.addoption("--pictures", type=pathlib.Path, help="saves the desk's screenshots in this folder")


def pytest_itemcollected(item):
    if item.get_closest_marker("root") and os.getuid():
        item.add_marker(pytest.mark.skip(reason="needs root, for mounts or namespaces"))
    if "browser" in item.fixturenames:
        item.add_marker(pytest.mark.xdist_group("browser"))  # One worker runs them all, one at a time.
    if mark := item.get_closest_marker("release"):
        assert f"job_{mark.kwargs.get('job')}()" in (ROOT / "Deploy/Scripts/release-jobs").read_text(), f"{item.nodeid} names no release job"


def pytest_collection_modifyitems(items):
    """xdist hands out the groups first, and then the other tests in this order."""
    items.sort(key=lambda item: item.name not in EARLY)


def pytest_terminal_summary(terminalreporter):
    reasons = collections.Counter(report.longrepr[2].removeprefix("Skipped: ") for report in terminalreporter.stats.get("skipped", []))
    for reason, count in reasons.items():
        terminalreporter.write_line(f"{count:7} skipped: {reason}")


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
