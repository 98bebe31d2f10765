"""Runs the chaos harness and the simulator from their command lines."""
import subprocess

import pytest

from cluster import BIN, SEED, run_script

# One at a time, because each keeps the cores busy.
pytestmark = [pytest.mark.timeout(1_500), pytest.mark.xdist_group("chaos")]
OWN_NETWORK = ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]


def chaos(*options):
    """As root the harness adds network interfaces. A browser test's Chromium would see that, and abort its requests."""
    may_isolate = subprocess.run([*OWN_NETWORK, "true"], capture_output=True).returncode == 0
    run_script(*OWN_NETWORK * may_isolate, f"{BIN}/casechaos", *options)


def test_the_guarantees_hold_through_a_power_cut_in_each_storage_operation():
    """The release job chaos-plans runs all named plans, and the job chaos makes random faults."""
    chaos("--plan", "power-cut-alone", "--seed", str(SEED), "--page", ".build/chaos.html")


def test_the_plans_that_once_found_a_bug_find_none():
    chaos("--known")


def test_the_guarantees_hold_in_simulated_clusters():
    run_script(f"{BIN}/clustersim", "--seed", str(SEED), "--seconds", "5")
