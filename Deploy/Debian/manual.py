"""Writes man pages from a program's own help: one for the program, one for each of its commands.

usage: manual.py PROGRAM VERSION DATE DIRECTORY
"""

import gzip
import json
import pathlib
import re
import subprocess
import sys

program, version, date, directory = sys.argv[1:]


def escape(text):
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq").replace("`", r"\(ga")
    return r"\&" + re.sub(r"[^\x00-\x7f]", lambda match: rf"\[u{ord(match[0]):04X}]", text)


def prose(text):
    """Keeps the help's layout: capitals are headings, and indented lines stay separate."""
    for line in text.splitlines():
        if not line:
            yield ".PP"
        elif re.fullmatch("[A-Z][A-Z ]+", line):
            yield f".SS {line}"
        else:
            yield from [".br"] * line.startswith(" ") + [escape(line)]


def spelling(argument):
    value = f"<{argument.get('valueName')}>" + " ..." * argument["isRepeating"]
    if argument["kind"] == "positional":
        return value
    names = ", ".join(("--" if n["kind"] == "long" else "-") + n["name"] for n in argument["names"])
    return names if argument["kind"] == "flag" else f"{names} {value}"


def explanation(argument):
    text = argument.get("abstract", "")
    if argument.get("allValues"):
        text += f" (values: {', '.join(argument['allValues'])})"
    if argument.get("defaultValue"):
        text += f" (default: {argument['defaultValue']})"
    return f"{text} {argument.get('discussion', '')}".strip()


def write(command, parents):
    words = parents + [command["commandName"]]
    name = "-".join(words)
    arguments = [a for a in command.get("arguments", []) if a["shouldDisplay"]]
    children = [c for c in command.get("subcommands", []) if c["shouldDisplay"] and c["commandName"] != "help"]
    usage = words + ["[<command>]"] * bool(children) + ["[options]"]
    usage += [spelling(a) for a in arguments if not a["isOptional"]]
    usage += [f"[{spelling(a)}]" for a in arguments if a["isOptional"] and a["kind"] == "positional"]

    lines = [f'.TH {name.upper()} 1 {date} "CaseCluster {version}" CaseCluster', ".nh", ".ad l"]
    lines += [".SH NAME", rf"{name} \- {escape(command['abstract'])}"]
    lines += [".SH SYNOPSIS", escape(" ".join(usage))]
    if command.get("discussion"):
        lines += [".SH DESCRIPTION", *prose(command["discussion"])]
    lines += [".SH OPTIONS"]
    for argument in arguments:
        lines += [".TP", rf"\fB{escape(spelling(argument))}\fR", escape(explanation(argument))]
    if children:
        lines += [".SH COMMANDS"]
    for child in children:
        lines += [".TP", f".BR {escape(name + '-' + child['commandName'])} (1)", escape(child["abstract"])]
        write(child, words)
    if parents:
        lines += [".SH SEE ALSO", f".BR {escape('-'.join(parents))} (1)"]
    page = "\n".join(lines) + "\n"
    pathlib.Path(directory, f"{name}.1.gz").write_bytes(gzip.compress(page.encode(), mtime=0))


write(json.loads(subprocess.check_output([program, "--experimental-dump-help"]))["command"], [])
