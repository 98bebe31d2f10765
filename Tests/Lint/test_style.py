"""The formatters and linters, and the repository's own rules for comments, links and generated files."""
import itertools
import os
import pathlib
import re
import subprocess
import sys

import pytest

from cluster import ROOT

TOOLS = pathlib.Path(sys.executable).parent
FILES = [path for folder in (".ci", ".github", "Deploy", "Protocol", "Sources", "Tests") for path in sorted((ROOT / folder).rglob("*"))
         if path.is_file() and "Generated" not in path.parts] + [ROOT / "README.md", ROOT / "Package.swift"]
SCRIPTS = [path for path in FILES if re.match(rb"#!.*sh\n|# shellcheck", path.read_bytes())]


def files(*suffixes):
    return [path for path in FILES if path.suffix in suffixes]


def run(*words):
    assert subprocess.call(words, cwd=ROOT) == 0, f"{os.path.basename(words[0])} has complaints"


def test_swift_is_formatted():
    run("swift", "format", "lint", "--strict", "--parallel", "--configuration", ".swift-format", *files(".swift"))


def test_ruff_accepts_the_python():
    run(TOOLS / "ruff", "check", "--no-cache", "--config", "Tests/pyproject.toml", *files(".py"), "Deploy/Scripts/translations")


def test_shellcheck_accepts_the_scripts():
    """SC2016 objects to a $ in single quotes, which is how the scripts hand commands to other shells."""
    run(TOOLS / "shellcheck", "--external-sources", "--exclude=SC2016", *SCRIPTS)


@pytest.mark.parametrize("generator", ["swift_types", "swift_limits", "swift_actions", "json_table", "swift_items", "swift_client", "http_api"])
def test_generated_code_is_up_to_date(generator):
    run(sys.executable, "-B", f"Protocol/Generator/{generator}.py", "--check")


def test_comments_begin_with_their_subject_or_a_verb():
    """Such a comment can be understood, and searched for."""
    riddle = re.compile(r'(^| )("""|(//+|/\*|#) +)(MARK: )?(What|Who|Whose|Whom|Whoever|Nobody|Somebody)([^A-Za-z]|$)')
    assert not [f"{path}:{number}" for path in files(".swift", ".proto", ".js", ".css", ".py", ".c", ".h")
                for number, (before, line) in enumerate(itertools.pairwise(["", *path.read_text().split("\n")]), 1)
                if riddle.search(line) and not re.match(r" *(//+|#) +[^ ]", before)]


def is_there(page, link):
    name, _, anchor = link.partition("#")
    target = page.parent / name if name else page
    if not target.is_file() or not anchor or target.suffix != ".md":
        return target.exists()
    headings = re.findall(r"^#+ (.*)", target.read_text(), re.M)
    return anchor in [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings]


def test_relative_links_lead_to_a_file_and_a_heading():
    broken = [f"{page.relative_to(ROOT)}: {link}" for page in files(".md")
              for link in re.findall(r"\]\(([^):\s]+)\)", re.sub(r"```.*?```|`[^`\n]*`", "", page.read_text(), flags=re.S)) if not is_there(page, link)]
    assert not broken, "\n".join(broken)


def test_every_test_script_belongs_to_a_command():
    """try-upgrade builds another commit for test_rolling.py."""
    callers = "".join(path.read_text() for path in files(".py"))
    assert not [path for path in SCRIPTS if path.is_relative_to(ROOT / "Tests") and os.access(path, os.X_OK)
                and f"/{path.name}" not in callers and path.name != "try-upgrade"]


def test_every_swift_suite_has_a_level():
    """A test without one would run outside the scheduler, and could make others miss their deadlines."""
    def lacks_level(text):
        declarations = re.findall(r"^(?:@Suite|@Test|(?:struct|final class) \w+Tests\b)[^{]*", text, re.M)
        return not all(re.search(r"\.(short|long|release)\b", declaration) for declaration in declarations)
    assert not [path for path in files(".swift") if lacks_level(path.read_text())]


def test_no_closure_is_the_value_of_a_mutex():
    """It would grow at each use. `Callback` says why; a structure or an array that holds it is safe too."""
    texts = {path: path.read_text() for path in files(".swift")}
    aliases = {name for text in texts.values() for name in re.findall(r"typealias (\w+) =\s*@Sendable", text)}
    assert not [f"{path}: {value}" for path, text in texts.items() for value in re.findall(r"Mutex<((?:->|[^>])*)", text)
                if {"->", *aliases} & set(re.findall(r"->|\w+", re.sub(r"\[[^]]*]", "", value)))]


def test_every_text_is_translated():
    run(sys.executable, "Deploy/Scripts/translations", "--check")
