"""`casebench fill-year` gives a node a year's statistics, and the parts of each report on them add up."""
import subprocess

import pytest

from cluster import BIN, Cluster, until


@pytest.mark.release(job="reports")
@pytest.mark.timeout(1_800)
@pytest.mark.parametrize("cases, shards, repeats", [(100, 1, 1), (1_000_000, 16, 9)])
def test_reports_on_a_year_add_up(cases, shards, repeats):
    with Cluster() as cluster:
        cluster.protection = lambda _: ["--plaintext"]
        cluster.start([1], "--shards", str(shards))
        until("all shards have applied a command", lambda: cluster.row_counts(1, "figure_marks") == [1] * shards)
        cluster.stop(1)
        subprocess.run([f"{BIN}/casebench", "fill-year", "--data-dir", cluster.work / "data-1", "--cases", str(cases)], check=True)
        cluster.start([1], "--shards", str(shards))
        subprocess.run([f"{BIN}/casebench", "report", "--plaintext", "--server", cluster.address(1), "--admin-token-file", cluster.token_file("admin"),
                        "--cases", str(cases), "--repeats", str(repeats)], check=True)
