"""A node and real browsers, for the tests beside this file."""

import contextlib
import signal
import urllib.request

from playwright.sync_api import expect

from cluster import DESK, OPERATIONS, Cluster


@contextlib.contextmanager
def lone_node():
    with Cluster() as cluster:
        cluster.call_seconds, cluster.protection = 10, lambda _: ["--plaintext"]
        yield Node(cluster)
        cluster.stop(1)


class Node:
    """The only node of a cluster. Callers hold their tokens as text, as the desk shows them."""

    def __init__(self, cluster):
        self.cluster, self.work, self.address = cluster, cluster.work, f"http://{cluster.address(1, DESK)}"
        self.start()
        self.token = cluster.token_file("admin").read_text().strip()

    def start(self):
        self.cluster.start([1], "--log-level", "error")
        assert f"desk: {self.address}" in self.cluster.log(1)

    def kill(self):
        self.cluster.stop(1, signal.SIGKILL)

    def ctl(self, *words, token=None, given=None):
        return self.cluster.ctl(None, *words, f"--token={token or self.token}", nodes=[1], text=given)

    def calls(self):
        """The number of clients' calls that have ended, without streams."""
        lines = urllib.request.urlopen(f"http://{self.cluster.address(1, OPERATIONS)}/metrics").read().decode().splitlines()
        return sum(int(line.split()[-1]) for line in lines if line.startswith("casecluster_calls_total{") and "Watch" not in line)

    def link(self, name):
        secret = self.ctl("token", "issue", name, "--once")[0]["secret"]
        return f"{self.address}/signin#{secret}"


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
