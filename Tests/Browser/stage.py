"""A node and real browsers, for the tests beside this file."""

import json
import os
import pathlib
import socket
import subprocess
import urllib.request

from playwright.sync_api import expect

root = pathlib.Path(__file__).resolve().parents[2]
programs = pathlib.Path(os.environ.get("CASECLUSTER_BIN", root / ".build/debug"))


class Node:
    """A node alone, and casectl."""

    def __init__(self, work):
        self.work = work
        self.port = free_port()
        self.console = free_port()
        self.operations = free_port()
        self.address = f"http://127.0.0.1:{self.console}"
        self.start()
        self.token = (work / "data/admin.token").read_text().strip()

    def start(self):
        self.process = subprocess.Popen(
            [
                programs / "casenode", "--data-directory", self.work / "data", "--plaintext",
                "--listen-port", str(self.port), "--operations-listen-port", str(self.operations),
                "--console-listen-port", str(self.console), "--log-level", "error",
            ],
            stdout=subprocess.PIPE, text=True,
        )
        for line in self.process.stdout:
            if line.startswith("desk: "):
                assert self.address in line, line
                return
        raise RuntimeError("the node did not start")

    def kill(self):
        self.process.kill()
        self.process.wait()

    def ctl(self, *words, token=None, given=None):
        command = [programs / "casectl", *words, "--plaintext", "--output", "json"]
        environment = os.environ | {
            "CASECTL_SERVER": f"127.0.0.1:{self.port}", "CASECTL_TOKEN": token or self.token,
        }
        done = subprocess.run(command, env=environment, input=given, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{words}: {done.stderr}"
        return [json.loads(line) for line in done.stdout.splitlines()]

    def calls(self):
        """The number of clients' calls that have ended, without streams."""
        lines = urllib.request.urlopen(f"http://127.0.0.1:{self.operations}/metrics").read().decode().splitlines()
        return sum(int(line.split()[-1]) for line in lines if line.startswith("casecluster_calls_total{") and "Watch" not in line)

    def link(self, name):
        secret = self.ctl("token", "issue", name, "--once")[0]["secret"]
        return f"{self.address}/signin#{secret}"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Screen:
    """The browser of one person."""

    faults = []

    def __init__(self, browser, link, **options):
        self.context = browser.new_context(reduced_motion="reduce", **options)
        self.context.set_default_timeout(5_000)
        self.page = self.context.new_page()
        self.page.on("pageerror", lambda error: Screen.faults.append(str(error)))
        self.page.goto(link)
        self.page.locator("button.primary").click()
        self.page.wait_for_url(lambda address: "signin" not in address)

    def see(self, words, where="#log", seconds=5):
        expect(self.page.locator(where)).to_contain_text(words, timeout=seconds * 1_000)

    def write(self, text, kind="reply"):
        self.page.locator(f"#as-{kind}").check()
        self.page.locator("#composer textarea").fill(text)

    def press(self, name):
        self.page.locator("#composer").get_by_role("button", name=name, exact=True).click()
