"""Runs the demo without a terminal. Desk/test_demo.py runs the same steps at one."""
import pytest

from cluster import run_script


@pytest.mark.release(job="desk")
def test_the_demo_passes_its_own_checks(cluster):
    run_script("Deploy/demo", CASECLUSTER_DEMO_PORT=str(cluster.port))
