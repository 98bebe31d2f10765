"""Reads the compose files with Debian's podman-compose, the oldest that must understand them. try-containers runs them."""
import os
import subprocess

import pytest

from cluster import ROOT


def planned(*files, **variables):
    """The podman commands that `up` would run, with an engine that has nothing yet."""
    options = [word for file in files for word in ("-f", ROOT / "Deploy/Container" / file)]
    done = subprocess.run(["/usr/bin/podman-compose", "--podman-path", "/bin/true", "--dry-run", *options, "up", "--detach"],
                          env=os.environ | variables, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return [line.split()[1:] for line in done.stdout.splitlines() if line.split()[1:2] in (["build"], ["run"])]


def published(commands):
    return {port for words in commands for option, port in zip(words, words[1:], strict=False) if option == "-p"}


def test_one_build_starts_three_nodes_and_caddy_for_this_machine_alone():
    commands = planned("compose.yaml")
    assert [words[0] for words in commands] == ["build", "run", "run", "run", "run"]
    assert "127.0.0.1:7480:7480" in published(commands) and all(port.startswith("127.0.0.1:") for port in published(commands))


def test_one_variable_names_the_public_url():
    commands = planned("compose.yaml", "https.yaml", "monitoring.yaml", CASECLUSTER_DOMAIN="help.example.com")
    assert {"80:80", "443:443"} < published(commands)
    assert sum("CASENODE_PUBLIC_URL=https://help.example.com" in words for words in commands) == 3
    with pytest.raises(AssertionError, match="set CASECLUSTER_DOMAIN"):
        planned("compose.yaml", "https.yaml")
