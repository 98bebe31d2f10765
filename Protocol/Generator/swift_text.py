"""Lays out Swift source as lists of lines, and writes the generated files."""
import sys

from protos import ROOT


def camel(name):
    first, *rest = name.lower().split("_")
    return first + "".join(word.upper() if word in ("id", "ai", "url") else word.capitalize() for word in rest)


def declared(name):
    """A property whose name is a keyword of Swift needs backticks where it is declared."""
    return f"`{name}`" if name in ("case", "default", "internal", "public") else name


def block(head, lines, end="}"):
    return [head, *("    " + line if line else "" for line in lines), end]


def spaced(parts):
    return [line for part in parts if part for line in ["", *part]][1:]


def switch(subject, lines):
    return [f"switch {subject} {{", *lines, "}"]


def listed(head, items, end=")"):
    return block(head, [item + "," for item in items[:-1]] + items[-1:], end)


def generated(module, name):
    return f"{next(ROOT.glob(f'Sources/*/{module}')).relative_to(ROOT)}/Generated/{name}.swift"


def source(origin, imports, parts):
    head = [f"// Written by Protocol/generate from {origin}. Do not edit.", "", *(f"import {name}" for name in sorted(imports) if name != "Foundation")]
    if "Foundation" in imports:
        head += ["", "#if canImport(FoundationEssentials)", "import FoundationEssentials", "#else", "import Foundation", "#endif"]
    return "\n\n".join("\n".join(part) for part in [head, *parts] if part) + "\n"


def write(files):
    for name, text in files:
        target = ROOT / name
        if not target.exists() or target.read_text() != text:
            if "--check" in sys.argv:
                sys.exit(f"{name} is out of date: run Protocol/generate")
            target.parent.mkdir(exist_ok=True)
            target.write_text(text)
