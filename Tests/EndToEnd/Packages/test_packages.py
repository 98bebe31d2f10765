"""Installs the release programs on fresh systems. The scripts beside this file say how."""
import pytest

from cluster import run_script

pytestmark = pytest.mark.timeout(3_600)


@pytest.mark.release(job="package")
@pytest.mark.root
def test_the_debian_package_and_the_tar_file_install_as_the_guide_says():
    run_script("Deploy/Scripts/package", "--fast")
    run_script("Tests/EndToEnd/Packages/try-package")


@pytest.mark.release(job="containers")
def test_containers_lose_no_acknowledged_write():
    run_script("Tests/EndToEnd/Packages/try-containers", "--install")
