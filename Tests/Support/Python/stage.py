"""A node, and people's browsers, for the desk's tests."""

import contextlib
import functools
import pathlib
import signal
import tempfile
import urllib.parse
import urllib.request

from playwright.sync_api import expect

from cluster import CASENODE, DESK, OPERATIONS, until
from crm import Api

# See the desk's pending.js. A page without the desk's script has settled when it has loaded.
IS_SETTLED = """() => document.readyState === "complete"
  && (document.documentElement.dataset.pending === "0" || !document.querySelector("script[src$='/desk.js']"))"""
# A reply waits until the test sends or undoes it, so that no test races the countdown. A test of the countdown sets `undoSeconds`.
HOLD_REPLIES = """addEventListener("submit", ({ target }) =>
  target.querySelector("[data-delay]")?.setAttribute("data-delay", window.undoSeconds ?? 600), true)"""


def settle(page):
    """Waits until the page's script has run, its stream has begun, and no request, update or draft is on its way."""
    page.wait_for_function(IS_SETTLED)


def settle_after_loads(page):
    """Makes goto, reload and go_back wait until the page has settled. A test that holds a request back passes `wait_until`."""
    def load(navigate, *address, **options):
        response = navigate(*address, **options)
        if "wait_until" not in options:
            settle(page)
        return response

    for name in ("goto", "reload", "go_back"):
        setattr(page, name, functools.partial(load, getattr(page, name)))


def intercept(frame, pattern, handler, **options):
    """Routes the requests of a page or frame that has already loaded.

    Playwright's `route` returns before Chromium has told the document, so the request that the next key makes can slip past it.
    """
    root = frame.locator("html")
    root.page.route(pattern, handler, **options)
    root.page.route("**/intercepted", lambda route: route.fulfill(status=204), times=1)
    until("the browser intercepts requests", lambda: root.evaluate("() => fetch('/intercepted').then(answer => answer.status === 204)"))


PASTE = """([html, text, picture]) => {
  const clipboardData = new DataTransfer();
  for (const [type, data] of [["text/html", html], ["text/plain", text]]) if (data) clipboardData.setData(type, data);
  if (picture) clipboardData.items.add(new File([Uint8Array.from(atob(picture), letter => letter.charCodeAt(0))], "image.png", { type: "image/png" }));
  document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""
PIXEL = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=="


def paste(page, html="", text="", picture=False):
    """Pastes into the focused field. The picture is one pixel."""
    page.evaluate(PASTE, [html, text, PIXEL if picture else ""])
    settle(page)


def box_of(part):
    """The place and size of an element. Playwright answers None if an update removes it while it is measured."""
    return until("the element is shown", part.bounding_box)


class Node:
    """The only node of a cluster. Callers hold their tokens as text, as the desk shows them."""

    def __init__(self, cluster, *options, program=CASENODE):
        self.program = program
        cluster.call_seconds, cluster.protection, self.options = 10, lambda _: ["--plaintext"], options
        self.cluster, self.work, self.address = cluster, cluster.work, f"http://{cluster.address(1, DESK)}"
        self.start()
        self.token = cluster.token_file("admin").read_text().strip()

    def start(self):
        self.cluster.start([1], "--log-level", "error", *self.options, program=self.program)
        assert f"desk: {self.address}" in self.cluster.log(1)

    def kill(self):
        self.cluster.stop(1, signal.SIGKILL)

    def ctl(self, *words, token=None, given=None):
        return self.cluster.ctl(None, *words, f"--token={token or self.token}", nodes=[1], text=given)

    def api(self, call, token=None, **fields):
        """Calls the HTTP API. The fixtures use this, because a run of casectl costs many times as much."""
        api = Api(self.cluster, None)
        api.token = token or self.token
        with contextlib.closing(api.connection):
            return api(call, **fields)

    def issue(self, name, **options):
        return self.api("Directory/IssueToken", user=name, **options)["secret"]

    def calls(self):
        """The number of clients' calls that have ended, without streams."""
        lines = urllib.request.urlopen(f"http://{self.cluster.address(1, OPERATIONS)}/metrics").read().decode().splitlines()
        return sum(int(line.split()[-1]) for line in lines if line.startswith("casecluster_calls_total{") and "Watch" not in line)

    def link(self, name):
        return f"{self.address}/signin#{self.issue(name, single_use=True)}"


class Screen:
    """The browser of one person."""

    faults = []

    def __init__(self, browser, link, **options):
        self.context = browser.new_context(reduced_motion="reduce", **options)
        self.context.set_default_timeout(30_000)
        self.context.add_init_script(HOLD_REPLIES)
        self.page = self.context.new_page()
        settle_after_loads(self.page)
        self.page.on("pageerror", lambda error: Screen.faults.append(str(error)))
        self.page.goto(link)
        self.page.locator("button.primary").click()
        self.page.wait_for_url(lambda address: "signin" not in address)
        self.settle()

    def settle(self):
        settle(self.page)

    def key(self, *keys):
        """Presses each key on a settled page, and waits for its effect."""
        for key in keys:
            self.settle()
            self.page.keyboard.press(key)
        self.settle()

    def see(self, words, where="#log", seconds=20):
        """Waits for the words, and then until their page has settled, so that the next key or click reaches it."""
        expect(self.page.locator(where)).to_contain_text(words, timeout=seconds * 1_000)
        self.settle()

    def show_arrived(self):
        """Presses the button for new cases, if it is there. One step in the page, because an update can hide the button."""
        self.page.evaluate("document.querySelector('#arrived:not([hidden])')?.click()")

    def set_availability(self, word):
        self.page.locator("#availability summary").click()
        self.page.locator(f"#availability [data-command='{word}']").click()
        self.see(word, "#availability summary")

    def submit(self, **values):
        """Fills in the form of a settings page, and submits it. A list is a select's option, and a bool ticks a box."""
        form = self.page.locator("main form.form")
        for name, value in values.items():
            field = form.locator(f"[name='{name}']")
            field.select_option(value) if isinstance(value, list) else field.set_checked(value) if isinstance(value, bool) else field.fill(value)
        with self.page.expect_navigation():
            form.locator("button.primary").click()
        self.settle()

    def invite(self, name, role="agent"):
        """The admin adds somebody without an email address. Returns the sign-in link that is shown."""
        self.page.goto(urllib.parse.urljoin(self.page.url, "/settings/people/new"))
        self.submit(name=name, role=[role])
        return self.page.locator("#invitation-link").input_value()

    def write(self, text, kind="reply"):
        self.page.locator(f"#as-{kind}").check()
        self.page.locator("#composer textarea").fill(text)

    def press(self, name):
        """Presses a button of the composer. The other ways to send are in a menu."""
        if name.startswith("Send and"):
            self.page.locator("#ways .send > details > summary").click()
        self.page.locator("#composer").get_by_role("button", name=name, exact=True).click()

    def send(self, name="Send"):
        """Sends the reply without waiting for the time for undo. The next case opens, unless the case is kept open."""
        self.press(name)
        self.send_now()

    def send_now(self):
        try:
            self.page.locator("#undo").get_by_role("button", name="Send now").click()
        except Exception as error:
            error.add_note(f"The page's notice: {self.page.locator('#notice').all_text_contents()}")
            raise
        expect(self.page.locator("#undo")).to_have_count(0, timeout=30_000)
        self.settle()


class Floor:
    """Two agents, and a customer whose words come as a channel brings them."""

    def __init__(self, node, browser):
        self.node = node
        node.api("Directory/PutUser", user={"name": "door", "role": "intake"})
        node.ctl("agent", "set", "eva", "--case-limit", "1000")
        self.tokens = {name: node.issue(name) for name in ("eva", "sam", "door")}
        self.eva = Screen(browser, node.link("eva"))
        self.count = 0

    def mails(self, subjects, answers=None, text="Please help."):
        """Mails come in. Returns their cases."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.node.work))
        thread = f"In-Reply-To: <{answers}@kund.example>\n" if answers else ""
        for subject in subjects:
            self.count += 1
            (folder / f"{self.count:04}.eml").write_text(
                f"From: Kim Ek <kim@kund.example>\nTo: support@example.com\nSubject: {subject}\n"
                f"Message-ID: <{self.count}@kund.example>\n{thread}\n{text}\n"
            )
        return [made["id"] for made in self.node.ctl("intake", "email", str(folder), token=self.tokens["door"])]

    def mail(self, subject, answers=None, text="Please help."):
        """A mail comes in. Returns its case, and its own number."""
        return self.mails([subject], answers, text)[0], self.count

    def open(self, subject, view="mine"):
        case, number = self.mail(subject)
        self.node.ctl("case", "assign-to-me", case, token=self.tokens["eva"])
        self.eva.page.goto(f"{self.node.address}/desk/{view}/{case}")
        return case, number

    def said(self, case):
        entries = self.node.ctl("case", "history", case, token=self.tokens["eva"])
        return [entry["text"] for entry in entries if entry["kind"] == "reply"]
