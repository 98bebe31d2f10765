"""The kinds of groups in Tests/plan.toml: how each finds its tests, runs them, and learns their outcomes."""
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import threading
import time

ROOT = pathlib.Path(__file__).resolve().parents[3]
LOGS = ROOT / ".build/test-logs"
LEVELS = ["short", "long", "release"]
LANES = ["build", "idle", "alone", "shared", "last"]
PASSED, FAILED, SKIPPED = "passed", "failed", "skipped"
PYTEST = [sys.executable, "-m", "pytest", "--config-file=Tests/pyproject.toml", "--rootdir=."]
# The time that a process has after SIGINT to stop its servers.
CLEANUP_SECONDS = 20
interrupted = threading.Event()
interrupt = interrupted.set


def swift_tests():
    """Runs the binary itself, because a second `swift test` would wait for the first."""
    return [os.environ["CASECLUSTER_TEST_BINARY"], "--testing-library", "swift-testing"]


def records(path):
    """Reads JSON lines. A process that crashed may have left no file, or half a line."""
    return [json.loads(line) for line in path.read_text().split("\n")[:-1]] if path.exists() else []


@dataclasses.dataclass
class Group:
    name: str
    lane: str
    minutes: float
    kind: str = ""
    text: str = ""  # The regular expression, or the shell command.
    level: str | None = None
    env: dict = dataclasses.field(default_factory=dict)
    again: bool = False
    tests: list = dataclasses.field(default_factory=list)
    results: dict = dataclasses.field(default_factory=dict)  # For each test: its outcome and the reason.
    seconds: float = 0

    @staticmethod
    def of(row):
        kinds = {"swift": SwiftGroup, "python": PythonGroup, "run": CommandGroup}
        kind, = kinds.keys() & row.keys()
        text = row.pop(kind)
        assert row["lane"] in LANES and row.get("level", "short" if kind == "python" else None) in LEVELS, row
        return kinds[kind](kind=kind, text=text, **row)

    @property
    def log(self):
        return LOGS / (re.sub(r"\W+", "-", self.name) + ".log")

    def matches(self, kind, name, mark):
        return kind == self.kind and re.search(self.text, name)

    def offer(self, name, mark, options):
        """Takes a test if the command and the filter select it."""
        if LEVELS.index(mark or self.level) <= LEVELS.index(options.level) and any(map(options.filter.search, (name, self.name))):
            self.tests.append(name)

    def count(self, outcome):
        return sum(found == outcome for found, _ in self.results.values())

    def excerpt(self):
        return self.log.read_text(errors="replace").splitlines()

    def run(self):
        """Runs the tests. A test that reports no outcome has failed, and so has a process that fails without a failed test."""
        trouble = self.run_tests()
        for name in self.tests:
            self.results.setdefault(name, (FAILED, f"did not end: {trouble or 'its process reported nothing'}"))
        if trouble and not self.count(FAILED):
            self.results[self.name] = FAILED, trouble

    def execute(self, command):
        """Runs a command within the time that the group has left, and kills what it leaves behind. Returns why it failed, or None."""
        began = time.monotonic()
        deadline = began + 60 * self.minutes - self.seconds
        env = os.environ | {name: str(value) for name, value in self.env.items()}
        env["CASECLUSTER_BIN"] = os.path.abspath(env["CASECLUSTER_BIN"])
        with open(self.log, "ab") as log:
            if interrupted.is_set():
                return "interrupted"
            # A process group, not a session: Linux schedules sessions as equals, whatever their nice values.
            process = subprocess.Popen(["nice", "-n", "19" if self.lane == "idle" else "0", *map(str, command)], env=env,
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log, process_group=0)
        while process.poll() is None and time.monotonic() < deadline and not interrupted.wait(0.1):
            pass
        code = process.poll()
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, signal.SIGINT)
            process.wait(CLEANUP_SECONDS)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        self.seconds += time.monotonic() - began
        if code is None:
            return "interrupted" if interrupted.is_set() else f"the time limit of {self.minutes} minutes has passed"
        return None if code == 0 else f"exit code {code}" if code > 0 else f"the process crashed: {signal.strsignal(-code)}"


class CommandGroup(Group):
    def run_tests(self):
        trouble = self.execute(["bash", "-c", self.text])
        self.results[self.name] = (FAILED if trouble else PASSED), f"{self.text}: {trouble}"


class PythonGroup(Group):
    def matches(self, kind, name, mark):
        return super().matches(kind, name, mark) and mark in ([self.level] if self.level else ["short", "long"])

    def run_tests(self):
        report = self.log.with_suffix(".jsonl")
        trouble = self.execute([*PYTEST, "--verbose", "--durations=0", "--durations-min=1", f"--report={report}", *self.tests])
        for record in records(report):
            # Set-up, call and teardown report in turn. The first failure stands.
            if "outcome" in record and self.results.get(record["name"], [PASSED])[0] != FAILED:
                self.results[record["name"]] = record["outcome"], record["reason"]
        return trouble


class SwiftGroup(Group):
    known = []  # The names of all tests in the binary.

    def excerpt(self):
        return [line for line in super().excerpt() if not line.startswith(("◇", "✔"))]

    def filters(self, names):
        """Selects exactly these tests, by module or suite where possible: the testing library is slow with many filters."""
        def prefixes(name):
            return [name[:found.end()] for found in re.finditer(r"[./]|$", name)]
        unwanted = {prefix for name in set(self.known) - set(names) for prefix in prefixes(name)}
        chosen = {next(prefix for prefix in prefixes(name) if prefix not in unwanted) for name in names}
        return [word for prefix in sorted(chosen) for word in ("--filter", "^" + re.escape(prefix))]

    def run_tests(self):
        """Goes on after a crash: a new process runs the tests that have not started."""
        waiting, report, troubles = self.tests, self.log.with_suffix(".jsonl"), []
        while waiting:
            report.unlink(missing_ok=True)
            troubles.append(self.execute([*swift_tests(), "--no-parallel", "--event-stream-output-path", report,
                                          "--event-stream-version", "0", *self.filters(waiting)]))
            started = self.read(report)
            for name in started.intersection(waiting):
                self.results.setdefault(name, (FAILED, f"did not end: {troubles[-1]}"))
            is_stuck = started.isdisjoint(waiting) or self.seconds >= 60 * self.minutes
            waiting = [] if is_stuck else [name for name in waiting if name not in self.results]
        return next(filter(None, reversed(troubles)), None)

    def read(self, report):
        """Records the outcomes in the testing library's event stream. Returns the tests that have started."""
        started = set()
        for event in (record["payload"] for record in records(report) if record["kind"] == "event"):
            name = re.sub(r"/[^/]+\.swift:\d+:\d+$", "", event.get("testID", self.name))
            text = event["messages"][0]["text"].partition("\n")[0][:300] if event["messages"] else ""
            if event["kind"] == "issueRecorded" and not event["issue"]["isKnown"]:
                self.results.setdefault(name, (FAILED, text))
            elif event["kind"] == "testStarted":
                started.add(name)
            elif event["kind"] == "testEnded" and name in self.tests:
                self.results.setdefault(name, (PASSED, ""))
            elif event["kind"] == "testSkipped" and name in self.tests:
                self.results[name] = SKIPPED, text.partition("skipped: ")[2].strip('"') or "its condition does not hold"
        return started


class Build(Group):
    has_programs = True

    def __init__(self, tests):
        super().__init__("build", "build", minutes=45, tests=tests)

    def excerpt(self):
        return sorted({line for line in super().excerpt() if re.search("error:|warning:", line)})

    def run_tests(self):
        print(f"building, about 7 minutes the first time: see {os.path.relpath(self.log)}", flush=True)
        trouble = self.execute(["Deploy/Scripts/build-debug"])
        self.has_programs = not trouble
        # A warning is an error here, and not for users who build with a later compiler.
        for path in set(re.findall(rf"^({re.escape(str(ROOT))}/(?:Sources|Tests)/[^:]+):[\d:]+ warning: ", self.log.read_text(), re.M)):
            os.utime(path)  # The next build compiles the file again, and so repeats the warning.
            trouble = trouble or "the compiler warns"
        self.results["build"] = (FAILED if trouble else PASSED), trouble


class Listing(Group):
    """Finds all Swift or Python tests. It has results only if something is wrong."""

    def __init__(self, kind):
        super().__init__(f"finding {kind.title()} tests", "build", minutes=5, kind=kind)

    def find(self):
        """Returns each test's name, with its mark if it has one."""
        if self.kind == "swift":
            trouble = self.execute([*swift_tests(), "--list-tests"])
            SwiftGroup.known = [] if trouble else [re.sub(r"/[^/]+\.swift:\d+:\d+$", "", line) for line in self.excerpt()]
            found = dict.fromkeys(SwiftGroup.known)
        else:
            report = self.log.with_suffix(".jsonl")
            trouble = self.execute([*PYTEST, "--collect-only", "--quiet", f"--report={report}", "Tests"])
            found = {record["name"]: record["mark"] for record in records(report)}
        if trouble:
            self.results[self.name] = FAILED, "\n    ".join([trouble, *self.excerpt()[-5:]])
        return found
