"""Runs the chaos harness and the simulator from their command lines."""
import pytest

from cluster import BIN, SEED, run_script

# One at a time, because each keeps the cores busy.
pytestmark = [pytest.mark.timeout(1_500), pytest.mark.xdist_group("chaos")]


def test_the_guarantees_hold_in_the_named_plans():
    run_script(f"{BIN}/casechaos", "--plan", "all", "--seed", str(SEED))


def test_the_plans_that_once_found_a_bug_find_none():
    run_script(f"{BIN}/casechaos", "--known")


def test_the_guarantees_hold_for_a_minute_of_all_faults():
    run_script(f"{BIN}/casechaos", "--seed", str(SEED), "--minutes", "1", "--page", ".build/chaos.html")


def test_the_guarantees_hold_in_simulated_clusters():
    run_script(f"{BIN}/clustersim", "--seed", str(SEED), "--seconds", "20")
