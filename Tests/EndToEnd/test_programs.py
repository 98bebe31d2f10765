"""Runs the demo without a terminal. Desk/test_demo.py runs the same steps at one."""
import os

import pytest

from cluster import run_script


@pytest.mark.release(job="desk")
def test_the_demo_passes_its_own_checks(cluster):
    # A minimal Debian has no program `kill`, and the demo must stop its nodes there too.
    (cluster.work / "kill").symlink_to("/bin/false")
    run_script("Deploy/demo", CASECLUSTER_DEMO_PORT=str(cluster.port), PATH=f"{cluster.work}:{os.environ['PATH']}")
