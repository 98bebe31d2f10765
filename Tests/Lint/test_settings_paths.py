"""Every way into the settings that a text describes leads to a section of that name."""

import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
SECTIONS = ROOT / "Sources/Clients/CaseDesk/Settings/Sections"
TITLES = [title for file in SECTIONS.glob("*/*.swift") for title in re.findall(r'\bSettingsSection\([^)]*?title: Phrase\("(.+?)"\)', file.read_text())]


def test_paths_name_a_section():
    files = [ROOT / "README.md", *ROOT.glob("Deploy/Guide/**/*.md"), *ROOT.glob("Protocol/Generator/*.py"), *ROOT.glob("Sources/Clients/**/*.swift")]
    wrong = []
    for file in files:
        text = " ".join(file.read_text().replace("**", "").split())
        # Only a path with an arrow can be checked.
        wrong += [(file.name, found) for found in re.findall(r'\bSettings(?:, (?:then )?| > )"?[A-Z][a-z]* ?\w*', text) if file.suffix != ".swift"]
        wrong += [(file.name, rest) for rest in re.findall(r"Settings → (?=(.{0,40}))", text) if not rest.startswith(tuple(TITLES))]
    assert not wrong


def test_the_guide_lists_every_section():
    guide = (ROOT / "Deploy/Guide/settings.md").read_text()
    assert len(TITLES) > 20 and [title for title in TITLES if f"| {title} |" not in guide] == []
