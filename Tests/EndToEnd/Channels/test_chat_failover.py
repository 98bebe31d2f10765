"""Chats go on, without a lost or doubled line, while nodes die behind the guide's HAProxy configuration."""
import concurrent.futures
import contextlib
import itertools
import re
import shutil
import signal
import subprocess
import threading
import time

import grpc
import pytest

from cluster import DESK, NODES, OPERATIONS, ROOT, until
from rig import get
from shop import Shop, Visitor
from stage import Screen

CHATS, LINES = 20, 50
# The pace of faults and of typing. No assertion depends on it.
KILL_SECONDS, LINE_SECONDS, OFFLINE_LINE_SECONDS = 10, 2, 12

# Notes when each line is written and when it appears, in the frame and on its clock.
WATCH = """() => {
  window.shown = [];
  new MutationObserver(changes => {
    for (const { addedNodes } of changes) for (const line of addedNodes) shown.push([line.querySelector(".bubble").textContent, Date.now() / 1000]);
  }).observe(document.querySelector("#log"), { childList: true });
}"""
# The desk may draw a line again, so only its first appearance counts.
WATCH_DESK = """() => {
  window.shown = {};
  new MutationObserver(() => {
    for (const line of document.querySelectorAll("#log > .line .text")) shown[line.textContent.trim()] ??= Date.now() / 1000;
  }).observe(document.querySelector("#log"), { childList: true });
}"""
WRITE = """async ([texts, seconds]) => {
  for (const text of texts) {
    (window.written ??= {})[text] = Date.now() / 1000;
    const field = document.querySelector("#composer textarea");
    field.value = text;
    field.form.requestSubmit(field.form.querySelector("[value=send]"));
    await new Promise(done => setTimeout(done, seconds * 1000));
  }
}"""


@pytest.fixture
def balancer(cluster):
    """Three nodes behind HAProxy. Returns its port for browsers."""
    cluster.start(NODES, "--shards", "3", *cluster.peers())
    text = re.search("```haproxy\n(.*?)```", (ROOT / "Deploy/Guide/operations/load-balancers.md").read_text(), re.S)[1]
    text = re.sub(r"case(\d):74(\d0) port 7490",
                  lambda found: f"{cluster.address(int(found[1]), int(found[2]))} port {cluster.port + OPERATIONS + int(found[1])}", text)
    (cluster.work / "haproxy").write_text(text.replace(":443", cluster.address(0, DESK)).replace(":7400", cluster.address(0)))
    until("all nodes are ready", lambda: all(is_ready(cluster, node) for node in NODES))
    process = subprocess.Popen([shutil.which("haproxy") or "/usr/sbin/haproxy", "-q", "-f", cluster.work / "haproxy"])
    until("HAProxy listens", lambda: get(f"http://{cluster.address(0, DESK)}/widget.js"))
    yield cluster.port + DESK
    process.kill()
    process.wait()


@pytest.fixture
def agents_browser(browser):
    """The agent's requests and drawing must not queue behind those of twenty visitors."""
    with contextlib.closing(browser.browser_type.launch(executable_path=shutil.which("chromium"), args=["--no-sandbox"])) as own:
        yield own


def is_ready(cluster, node):
    return get(f"http://{cluster.address(node, OPERATIONS)}/readyz")


def kill_in_turn(cluster, done):
    """Returns the number of kills."""
    for kills, node in enumerate(itertools.cycle(NODES)):
        due = time.monotonic() + KILL_SECONDS
        cluster.stop(node, signal.SIGKILL)
        time.sleep(KILL_SECONDS / 3)
        cluster.start([node], *cluster.peers())
        until(f"node {node} is back", lambda: is_ready(cluster, node))  # noqa: B023
        if done.wait(due - time.monotonic()):
            return kills + 1


class Agent:
    """Replies over gRPC through the balancer, and repeats a call under its key as the desk does."""

    def __init__(self, cluster, protocol):
        cluster.add("sam", "--role", "supervisor")
        self.messages, self.written = protocol("v1.cases_pb2"), {}
        channel = grpc.insecure_channel(cluster.address(0), [("grpc.enable_http_proxy", 0), ("grpc.initial_reconnect_backoff_ms", 100)])
        self.cases = protocol("v1.cases_pb2_grpc").CasesStub(channel)
        self.token = [("authorization", f"Bearer {cluster.token_file('sam').read_text().strip()}")]

    def reply(self, case, texts, seconds):
        for text in texts:
            self.written[text] = time.time()
            request = self.messages.ExecuteRequest(idempotency_key=text, case_id=case, reply={"text": text})
            until(text, lambda: self.attempt(request))  # noqa: B023
            time.sleep(max(0, self.written[text] + seconds - time.time()))

    def attempt(self, request):
        try:
            return self.cases.Execute(request, metadata=self.token, timeout=10)
        except grpc.RpcError as error:
            assert error.code() in (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED), error


@pytest.mark.release(job="channels")
def test_every_line_arrives_once_and_in_order_while_nodes_die(cluster, balancer, browser, agents_browser, protocol):
    sam = Agent(cluster, protocol)
    cluster.ctl("admin", "settings", "set", "visitor-cases", str(CHATS))
    cluster.ctl("admin", "settings", "set", "visitor-lines", "100")
    with Shop(balancer) as shop:
        cluster.ctl("admin", "widget", "add", "shop", "--site", shop.address)
        # Each node makes the loader from its own copy of the directory, which may be a moment behind.
        until("every node's loader has the widget", lambda: all(
            re.search(r'"widgets":\[\d', get(f"http://{cluster.address(node, DESK)}/widget.js") or "") for node in NODES))
        visitors = [Visitor(browser, viewport={"width": 320, "height": 480}).open(shop.address) for _ in range(CHATS)]
    frames = [visitor.page.main_frame.child_frames[0] for visitor in visitors]
    for chat, visitor in enumerate(visitors):
        visitor.say(f"Lamp {chat} is dark")
        visitor.has(f"Lamp {chat} is dark")
        frames[chat].evaluate(WATCH)
    titles = {case["title"]: case["id"] for case in cluster.ctl("sam", "case", "list")}
    cases = [titles[f"Lamp {chat} is dark"] for chat in range(CHATS)]
    # The first chat is answered at the desk.
    link = cluster.ctl("admin", "token", "issue", "sam", "--single-use")[0]["secret"]
    desk = Screen(agents_browser, f"http://127.0.0.1:{balancer}/signin#{link}").page
    cluster.ctl("sam", "case", "assign-to-me", cases[0])
    desk.goto(f"http://127.0.0.1:{balancer}/desk/mine/{cases[0]}")
    desk.evaluate(WATCH_DESK)

    def write(page, texts, seconds):
        page.evaluate(f"given => {{ ({WRITE})(given); }}", [texts, seconds])

    def texts(author, chat, numbers):
        return [f"{author} {chat}.{number}" for number in numbers]

    def converse(numbers, seconds, is_offline=False):
        """Both sides write while nodes die. Prints the lines' delays, from a visitor's return at the earliest."""
        done = threading.Event()
        for visitor in visitors:
            visitor.context.set_offline(is_offline)
        with concurrent.futures.ThreadPoolExecutor(CHATS + 1) as threads:
            killer = threads.submit(kill_in_turn, cluster, done)
            try:
                for chat, frame in enumerate(frames):
                    write(frame, texts("visitor", chat, numbers), seconds)
                write(desk, texts("agent", 0, numbers), seconds)
                replies = [threads.submit(sam.reply, cases[chat], texts("agent", chat, numbers), seconds) for chat in range(1, CHATS)]
                for reply in replies:
                    reply.result()
                online = [visitor.context.set_offline(False) or time.time() if is_offline else 0 for visitor in visitors]
                for frame in frames:
                    until("all lines are shown", lambda: frame.evaluate("shown.length") >= 2 * numbers.stop)  # noqa: B023
                until("the desk shows all lines",
                      lambda: desk.evaluate("Object.keys(shown).filter(text => /^(visitor|agent) /.test(text)).length") == 2 * numbers.stop)
            except AssertionError:  # Tells a slow chat from one that has stopped.
                for chat, frame in enumerate(frames):
                    shown = frame.evaluate("shown")
                    print(f"chat {chat} shows {len(shown)} lines;", *(f"{text} since {time.time() - at:.0f} s" for text, at in shown[-2:]))
                raise
            finally:
                done.set()
        delays = []
        for chat, frame in enumerate(frames):
            shown, written = frame.evaluate("shown"), frame.evaluate("written") | desk.evaluate("written") | sam.written
            stored = [entry["text"] for entry in cluster.ctl("sam", "case", "history", cases[chat]) if entry["kind"] == "reply"]
            assert [text for text, _ in shown] == stored
            for author in "visitor", "agent":
                assert [text for text in stored if text.startswith(author)] == texts(author, chat, range(numbers.stop))
            lines = shown[2 * numbers.start:]
            sides = {"frames" if chat else "the desk's visitor": lines}
            if chat == 0:
                # The desk shows a case's latest entries.
                drawn = [text.strip() for text in desk.locator("#log > .line .text").all_text_contents()]
                assert len(drawn) >= len(numbers) and drawn == ["Lamp 0 is dark", *stored][-len(drawn):]
                times = desk.evaluate("shown")
                sides["desk"] = [(text, times[text]) for text, _ in lines]
            delays += [(max(0, at - max(written[text], online[chat])), side, text) for side in sides for text, at in sides[side]]
        delays.sort()
        print(f"{killer.result()} kills")
        for side in "frames", "the desk's visitor", "desk":
            own = [(delay, text) for delay, where, text in delays if where == side]
            print(f"{side}: {len(own)} lines, median {own[len(own) // 2][0]:.2f} s, longest {own[-1][0]:.2f} s ({own[-1][1]})")

    converse(range(LINES), LINE_SECONDS)
    converse(range(LINES, LINES + 5), OFFLINE_LINE_SECONDS, is_offline=True)
