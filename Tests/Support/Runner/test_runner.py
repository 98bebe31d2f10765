"""Runs the runner on a small repository whose tests pass, fail, crash, hang and belong to no command."""
import re
import shutil
import subprocess
import sys

import pytest

from cluster import ROOT

pytestmark = pytest.mark.short
FILES = {
    "tests.swift": """import Testing
@Suite struct Mixed {
    @Test func fails() { #expect(Bool(false)) }
    @Test func crashes() { fatalError() }
    @Test func passes() {}
    @Test(.disabled("no folder")) func skips() {}
}
@Test func orphan() {}
@main struct Main { static func main() async { await Testing.__swiftPMEntryPoint() as Never } }""",
    "Tests/test_some.py": """import pytest
@pytest.mark.short
def test_passes(): pass
@pytest.mark.long
def test_fails(): assert False
def test_unmarked(): pass""",
    "Tests/plan.toml": """groups = [
    { name = "hangs", level = "long", lane = "alone", minutes = 0.01, run = "sleep 600" },
    { name = "swift", level = "short", lane = "idle", minutes = 5, swift = "Mixed" },
    { name = "python", lane = "shared", minutes = 5, python = "test_some" },
]""",
}


@pytest.fixture(scope="module")
def run(tmp_path_factory):
    root = tmp_path_factory.mktemp("repository")
    for name in ("Python", "Runner"):
        shutil.copytree(ROOT / "Tests/Support" / name, root / "Tests/Support" / name, ignore=shutil.ignore_patterns("test_*"))
    for name, text in (FILES | {name: (ROOT / name).read_text() for name in ("Tests/conftest.py", "Tests/pyproject.toml")}).items():
        (root / name).write_text(text)
    subprocess.run("swiftc -parse-as-library -module-name X tests.swift -o CaseClusterPackageTests.xctest".split(), cwd=root, check=True)
    command = ["env", f"CASECLUSTER_BIN={root}", "SWIFT_BACKTRACE=enable=no", sys.executable, root / "Tests/Support/Runner/main.py", "--no-build"]
    return lambda *options: subprocess.run([*command, *options], capture_output=True, text=True)


def test_every_failure_is_named_and_the_other_tests_still_run(run):
    done = run("--all")
    assert done.returncode == 1
    assert set(re.findall(r"^failed: (.*)", done.stdout, re.M)) == {
        "hangs", "X.Mixed/fails()", "X.Mixed/crashes()", "X.orphan()", "Tests/test_some.py::test_fails", "Tests/test_some.py::test_unmarked"}
    assert "skipped: X.Mixed/skips()\n    no folder" in done.stdout
    assert re.search(r"^total.* 2 +6 +1 +\d+$", done.stdout, re.M)


def test_a_filter_reaches_both_languages_and_must_match(run):
    assert re.search(r"^swift +1 +0 +0 .*\npython +1 +0 +0 ", run("--filter", "passes").stdout, re.M)
    assert "no test of Deploy/test matches" in run("--filter", "test_fails").stderr
