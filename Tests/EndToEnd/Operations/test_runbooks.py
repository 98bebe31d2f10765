"""Runs the commands of the guide's pages as they are written."""
import pytest

from cluster import ROOT, run_script

PAGES = [page.stem for page in sorted(ROOT.glob("Deploy/Guide/runbooks/*.md")) if page.stem != "README"] + ["three-machines"]
NEED_ROOT = {"full-disk", "three-machines"}
# Each page takes three nodes and 20 seconds, so the others wait for the release job.
IN_EVERY_RUN = {"lost-node", "locked-out"}


def marks(page):
    return [pytest.mark.root] * (page in NEED_ROOT) + [pytest.mark.release(job="runbooks")] * (page not in IN_EVERY_RUN)


@pytest.mark.parametrize("page", [pytest.param(page, marks=marks(page)) for page in PAGES])
def test_a_page_works_as_written(cluster, page):
    run_script("Tests/EndToEnd/Operations/try-runbooks", page, CASECLUSTER_TRY_PORT=str(cluster.port))
