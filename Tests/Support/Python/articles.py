"""Imports articles, and reads the help center as a visitor."""

import json
import subprocess
import time
import urllib.error
import urllib.request


def run_import(node, *words):
    """Returns the counts, and the report."""
    done = subprocess.run(node.cluster.command("admin", "article", "import", *words, nodes=[1]), capture_output=True, text=True, timeout=1_800)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout), done.stderr


def get(address):
    while True:
        try:
            return urllib.request.urlopen(address).read()
        except urllib.error.HTTPError as error:
            if error.code != 429:
                raise
            time.sleep(int(error.headers.get("Retry-After", 1)))
