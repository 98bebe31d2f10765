"""Deno's linter, with its recommended rules and the one for undefined names."""
import json
import os
import subprocess

from deno import find_deno_bin

from cluster import ROOT

# Deno knows only its own globals, and has no setting for more.
BROWSER_GLOBALS = """AudioContext CSS CSSStyleSheet DOMParser Element GainNode HTMLElement HTMLTextAreaElement Highlight Image InputEvent
    KeyboardEvent MouseEvent MutationObserver Node NodeFilter Notification OscillatorNode Range ResizeObserver StaticRange
    customElements document focus getComputedStyle getSelection history indexedDB innerHeight matchMedia parent""".split()
# The node declares these names when it serves the script.
DECLARED = {"loader.js": ["given"]}


def complaints(paths, cache):
    done = subprocess.run([find_deno_bin(), "lint", "--no-config", "--json", "--rules-include=no-undef", *paths],
                          env={"DENO_DIR": str(cache), "DENO_NO_UPDATE_CHECK": "1"}, stdout=subprocess.PIPE)
    report = json.loads(done.stdout)
    assert paths and not report["errors"]
    return [f"{found['filename']}:{found['range']['start']['line']}: {found['message']}" for found in report["diagnostics"]
            if found["message"].removesuffix(" is not defined") not in BROWSER_GLOBALS + DECLARED.get(os.path.basename(found["filename"]), [])]


def test_deno_accepts_the_javascript(tmp_path):
    assert not (found := complaints(sorted(ROOT.glob("Sources/**/*.js")), tmp_path)), "\n".join(found)


def test_undefined_and_unused_names_are_found(tmp_path):
    (script := tmp_path / "wrong.js").write_text("const spare = document.title + missing;\n")
    assert sorted(line.split(": ")[1] for line in complaints([script], tmp_path)) == ["`spare` is never used", "missing is not defined"]


def test_the_desk_tracks_every_request():
    """Otherwise a page would say too early that it has settled."""
    assert [path.name for path in ROOT.glob("Sources/Clients/CaseDesk/**/*.js") if "fetch(" in path.read_text()] == ["pending.js"]
