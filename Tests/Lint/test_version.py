"""ProgramVersion.swift has the release's version. Two files can't read it, and repeat it."""
import re

from cluster import ROOT


def test_the_change_log_and_the_helm_chart_have_the_programs_version():
    [version] = re.findall(r'text = "(\d+\.\d+\.\d+)"', (ROOT / "Sources/Base/Primitives/Identifiers/ProgramVersion.swift").read_text())
    assert re.search(r"^## (.*)", (ROOT / "Deploy/Guide/CHANGELOG.md").read_text(), re.M)[1] == version
    assert re.findall(r'^(?:version|appVersion): "?([^"\n]*)', (ROOT / "Deploy/Kubernetes/Chart.yaml").read_text(), re.M) == [version] * 2
