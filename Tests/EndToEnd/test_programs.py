"""Runs the demo."""
from cluster import run_script


def test_the_demo_passes_its_own_checks(cluster):
    run_script("Deploy/demo", CASECLUSTER_DEMO_PORT=str(cluster.port))
