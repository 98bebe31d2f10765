"""A benchmark: the node's processor time for a line of a chat that is open at a desk.

CASECLUSTER_OTHER_NODE names the casenode of another build. The two then take turns, and the report has their ratio.
"""
import contextlib
import http.client
import os
import pathlib
import secrets
import statistics
import time
import urllib.parse

import pytest
from playwright.sync_api import expect
from test_chat_desk import Visitor

from cluster import CASENODE, DESK, Cluster
from crm import Api
from office import furnish
from stage import Node, Screen

ROUNDS, LINES = 5, 10
# Lines that come faster than a desk updates would share their updates, and seem cheaper.
PAUSE_SECONDS = 0.3


class Desk:
    """A node, with an agent who holds a chat in a browser."""

    def __init__(self, cluster, program, browser, people, history):
        self.node = node = Node(cluster, program=program)
        furnish(node)
        node.ctl("widget", "add", "shop", "--queue", "support")
        node.ctl("settings", "set", "visitor-lines", "1000")
        admin = Api(cluster, "admin")
        for number in range(people):
            admin("Directory/PutUser", user={"name": f"agent{number}", "role": "agent", "teams": ["support"]})
            admin("Directory/PutSavedReply", saved_reply={"name": f"Reply {number}", "text": "Thank you for your patience. " * 10})
        self.eva = Screen(browser, node.link("eva"))
        self.eva.set_availability("Available")
        self.ann, self.count = Visitor(node, "My parcel has not come", name="Ann Lind"), 0
        self.ann.listen()
        # A browser keeps its connection between two lines.
        self.connection = http.client.HTTPConnection(cluster.address(1, DESK), timeout=30)
        for number in range(history):
            self.ann.post("lines", text=f"An earlier line, number {number}")
        self.eva.page.locator("#rings").get_by_role("button", name="Accept").click()
        expect(self.eva.page.locator("#log")).to_contain_text("line" if history else "parcel")

    def microseconds(self):
        threads = pathlib.Path(f"/proc/{self.node.cluster.processes[1].pid}/task")
        return sum(int(path.read_text().split()[0]) for path in threads.glob("*/schedstat")) / 1_000

    def line(self):
        self.count += 1
        body = urllib.parse.urlencode({"key": secrets.token_hex(16), "text": f"Where is parcel {self.count}?"})
        self.connection.request("POST", "/chat/shop/lines", body, self.ann.headers | {"Content-Type": "application/x-www-form-urlencoded"})
        response = self.connection.getresponse()
        assert response.status == 200 and response.read()
        self.eva.see(f"Where is parcel {self.count}?")
        time.sleep(PAUSE_SECONDS)

    def round(self):
        """Returns a line's microseconds and calls. An idle node's timers cost the same without the lines, and are subtracted."""
        # The first line opens the connection, which the node may have closed since the last round.
        self.connection.close()
        self.line()
        calls, began, before = self.node.calls(), time.monotonic(), self.microseconds()
        for _ in range(LINES):
            self.line()
        seconds, after = time.monotonic() - began, self.microseconds()
        time.sleep(seconds)
        idle = self.microseconds() - after
        return (after - before - idle) / LINES, (self.node.calls() - calls) / LINES, idle / LINES


@pytest.mark.release(job="channels")
@pytest.mark.timeout(900)
@pytest.mark.parametrize(("people", "history"), [(0, 0), (20, 20), (490, 150)])
def test_print_the_processor_time_of_a_line(browser, people, history):
    programs = [CASENODE] + [[other] for other in [os.environ.get("CASECLUSTER_OTHER_NODE")] if other]
    with contextlib.ExitStack() as stack:
        desks = [Desk(stack.enter_context(Cluster()), program, browser, people, history) for program in programs]
        rounds = [[desk.round() for desk in desks] for _ in range(ROUNDS)]
        medians = [[statistics.median(values) for values in zip(*results)] for results in zip(*rounds)]
        for program, (cost, calls, idle) in zip(programs, medians):
            print(f"{people} colleagues and saved replies, {history} earlier lines: "
                  f"{cost:.0f} µs and {calls:.1f} calls, besides {idle:.0f} µs idle ({program[0]})")
        if len(medians) == 2:
            print(f"ratio {medians[0][0] / medians[1][0]:.2f}")
