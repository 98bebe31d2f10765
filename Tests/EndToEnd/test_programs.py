"""Runs the demo, and attacks that were written without knowledge of the code."""
import os
import pathlib
import sys

import pytest

from cluster import BIN, run_script

SHARED = os.environ.get("CASECLUSTER_SHARED")


def test_the_demo_passes_its_own_checks(cluster):
    run_script("Deploy/demo", CASECLUSTER_DEMO_PORT=str(cluster.port))


@pytest.mark.skipif(not SHARED, reason="needs the folder that CASECLUSTER_SHARED names")
@pytest.mark.parametrize("number", [2, 3, 5, 10])
def test_the_desk_withstands_an_attack(cluster, number):
    script, = pathlib.Path(SHARED).glob(f"attacks/desk/{number}-*.py")
    run_script(sys.executable, "-B", script, BIN=BIN, PORT=str(cluster.port))
