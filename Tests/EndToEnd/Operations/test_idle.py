"""Measures the cost of a node while nothing happens."""
import pathlib
import time

import pytest

from cluster import NODES, until

CORE_PERCENT_MAX, DAILY_MB_MAX = 1.5, 50
ALERT_MS = 45_000  # The age at which CaseClusterBackupFailing fires.
# The first checkpoints and the first backup end within the first time. The second is long enough for the jobs that run every few minutes.
SETTLING_SECONDS, MEASURED_SECONDS = 120, 600


def used(process):
    """The processor's seconds, and the bytes written to storage, since the process began."""
    folder = pathlib.Path(f"/proc/{process.pid}")
    counters = dict(line.split(": ") for line in (folder / "io").read_text().splitlines())
    clock = ~process.pid << 3 | 2  # As clock_getcpuclockid(3) makes it. /proc/PID/stat counts only hundredths.
    return time.clock_gettime(clock), int(counters["write_bytes"])


@pytest.mark.release(job="idle")
@pytest.mark.timeout(1_200)
def test_an_idle_node_of_three_is_cheap(cluster):
    cluster.start(NODES, *cluster.peers())
    until("the cluster is founded", lambda: list(cluster.work.glob("data-*/admin.token")))
    cluster.ctl("admin", "team", "add", "support")
    cluster.ctl("admin", "queue", "add", "support", "--team", "support")
    cluster.add("sara", "--role", "supervisor")
    for _ in range(20):
        cluster.ctl("sara", "case", "create", "--text", "It is dark.", "--requester-name", "Ann", "--queue", "support")
    cluster.ctl("admin", "backup", "create", "backup")
    time.sleep(SETTLING_SECONDS)
    before = [used(process) for process in cluster.processes.values()]
    assert all(written for _, written in before), "this file system does not count writes: set TMPDIR to a folder on a disk"
    time.sleep(MEASURED_SECONDS)
    after = [used(process) for process in cluster.processes.values()]
    costs = [(100 * (new[0] - old[0]) / MEASURED_SECONDS, (new[1] - old[1]) * 86_400 / MEASURED_SECONDS / 1e6) for old, new in zip(before, after, strict=True)]
    for node, (percent, megabytes) in zip(NODES, costs, strict=True):
        print(f"node {node}: {percent:.2f} % of a core (limit {CORE_PERCENT_MAX}), {megabytes:.1f} MB a day (limit {DAILY_MB_MAX})")
    assert cluster.ctl("admin", "backup", "status")[0]["age_ms"] < ALERT_MS, "an idle backup looks late"
    assert all(percent < CORE_PERCENT_MAX and megabytes < DAILY_MB_MAX for percent, megabytes in costs)
