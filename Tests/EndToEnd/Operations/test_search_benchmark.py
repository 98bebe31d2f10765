"""`casebench search` fills a node, gets right answers from every search and list, and can use the node again."""
import json
import subprocess

import pytest

from cluster import BIN


@pytest.mark.parametrize("cases, only", [
    (200, "order or customer"),
    pytest.param(20_000, "s", marks=[pytest.mark.release(job="scale"), pytest.mark.timeout(1_800)]),
])
def test_the_search_benchmark_fills_a_node_once(node, tmp_path, cases, only):
    def run(only):
        subprocess.run([
            f"{BIN}/casebench", "search", "--plaintext", "--server", node.cluster.address(1), "--admin-token-file", node.cluster.token_file("admin"),
            "--data-dir", node.cluster.work / "data-1", "--cases", str(cases), "--repeats", "1", "--only", only, "--json", tmp_path / "report.json",
        ], check=True)
        return json.loads((tmp_path / "report.json").read_text())

    for report in [run(only), run("sidebar")]:
        assert report["cases"] == cases and report["index_bytes"] > 0
        assert report["probes"] and not any(probe["wrong"] for probe in report["probes"])
