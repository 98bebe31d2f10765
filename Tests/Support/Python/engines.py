"""Debian's builds of the three browser engines, driven by WebDriver. Playwright needs patched builds of WebKit and Firefox."""

import contextlib
import itertools
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import urllib.error
import urllib.request

from cluster import until

ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
KEYS = {"Control": "\ue009", "Shift": "\ue008", "Enter": "\ue006", "Backspace": "\ue003", "End": "\ue010", "Escape": "\ue00c"}
# Each command's path in WebDriver, and its name in Marionette, which is Firefox's form of the same protocol.
COMMANDS = {"url": "Navigate", "refresh": "Refresh", "execute/sync": "ExecuteScript", "actions": "PerformActions", "frame": "SwitchToFrame",
            "window": "SwitchToWindow", "window/new": "NewWindow", "window/rect": "SetWindowRect", "element/{id}/click": "ElementClick"}
TIMEOUT_SECONDS = 60
# Shorter than the minute after which a page refreshes itself, so that a lost event is found.
WAIT_SECONDS = 30


def connect(port):
    with contextlib.suppress(OSError):
        return socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)


class Browser(contextlib.ExitStack):
    """One window of `engine` ("chromium", "webkit" or "firefox") on a screen of its own, so that it has a real clipboard."""

    def __init__(self, engine, work, port):
        super().__init__()
        self.engine, self.profile, self.port, self.numbers = engine, pathlib.Path(work) / engine, port, itertools.count()

    def __enter__(self):
        with contextlib.ExitStack() as failure:
            failure.push(self)
            self.start()
            failure.pop_all()
        return self

    def start(self):
        self.profile.mkdir()
        self.display = self.spawn("Xvfb", "-displayfd", "1", "-screen", "0", "1400x900x24").stdout.readline().strip()
        environment = {"DISPLAY": f":{self.display}", "HOME": str(self.profile), "WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
        (self.profile / "user.js").write_text(f'user_pref("marionette.port", {self.port});')
        self.spawn(*{"chromium": ["chromedriver", f"--port={self.port}"], "webkit": ["WebKitWebDriver", f"--port={self.port}"],
                     "firefox": ["firefox-esr", "--marionette", "--profile", self.profile]}[self.engine], **environment)
        self.wire = self.enter_context(until("the driver listens", lambda: connect(self.port), TIMEOUT_SECONDS).makefile("rwb"))
        if self.engine == "firefox":
            self.receive()
            self.marionette("NewSession", {})
        else:
            options = {"goog:chromeOptions": {"binary": shutil.which("chromium"), "args": ["--no-sandbox"]}} if self.engine == "chromium" else {}
            self.session = self.http("session", {"capabilities": {"alwaysMatch": options}})["sessionId"]
        self.command("window/rect", width=1366, height=800)
        self.window = self.marionette("GetWindowHandle", {}) if self.engine == "firefox" else self.http(f"session/{self.session}/window")

    def spawn(self, *words, **environment):
        process = subprocess.Popen(words, env=os.environ | environment, stdout=subprocess.PIPE if words[0] == "Xvfb" else subprocess.DEVNULL,
                                   stderr=subprocess.DEVNULL, text=True, start_new_session=True)
        self.enter_context(process)
        # Xvfb removes its lock file only if it may end by itself. A frozen browser must be killed.
        self.callback(os.killpg, process.pid, signal.SIGTERM if words[0] == "Xvfb" else signal.SIGKILL)
        return process

    def http(self, path, body=None):
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}/{path}", None if body is None else json.dumps(body).encode())
        try:
            return json.load(urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS))["value"]
        except urllib.error.HTTPError as refusal:
            raise AssertionError(refusal.read().decode()) from None

    def receive(self):
        return json.loads(self.wire.read(int(b"".join(itertools.takewhile(bytes.isdigit, iter(lambda: self.wire.read(1), b""))))))

    def marionette(self, name, body):
        message = json.dumps([0, next(self.numbers), f"WebDriver:{name}", body]).encode()
        self.wire.write(b"%d:%s" % (len(message), message))
        self.wire.flush()
        _, _, error, result = self.receive()
        assert not error, error
        return result.get("value", result) if isinstance(result, dict) else result

    def command(self, path, **body):
        if self.engine != "firefox":
            return self.http(f"session/{self.session}/{path.format(**body)}", body)
        is_into_frame = path == "frame" and body["id"]
        return self.marionette(COMMANDS[path], {"element": body["id"][ELEMENT]} if is_into_frame else body)

    def run(self, script, *arguments):
        """Returns the value of an expression, in which `arguments` are those given."""
        return self.command("execute/sync", script=f"return {script}", args=arguments)

    def wait(self, script, *arguments):
        try:
            return until(f"{script} {arguments}", lambda: self.run(script, *arguments), WAIT_SECONDS)
        except AssertionError as error:
            error.add_note(f"The page reads: {self.run('document.body.innerText')!r}")
            raise

    def go(self, address):
        self.command("url", url=address)

    def show(self, window):
        self.command("window", handle=window)

    def see(self, words, where="body"):
        self.wait("document.querySelector(arguments[0])?.innerText.includes(arguments[1])", where, words)

    def click(self, where, words=""):
        """Clicks the first visible element that matches the selector and contains the words."""
        self.click_on(self.wait("[...document.querySelectorAll(arguments[0])].find(one => one.checkVisibility() && one.innerText.includes(arguments[1]))",
                                where, words))

    def click_on(self, element):
        self.command("element/{id}/click", id=element[ELEMENT])

    def copy_image(self, png):
        """Puts an image on the clipboard, as a screenshot tool does. xclip keeps it there until the screen ends."""
        subprocess.run(["xclip", "-display", f":{self.display}", "-selection", "clipboard", "-target", "image/png"], input=png, check=True,
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def type(self, text):
        self.press(*("Enter" if letter == "\n" else letter for letter in text))

    def press(self, *chords):
        """Presses keys such as "a", "Enter" and "Control+b"."""
        actions = []
        for chord in chords:
            keys = [KEYS.get(key, key) for key in (chord.split("+") if len(chord) > 1 else [chord])]
            actions += [{"type": "keyDown", "value": key} for key in keys] + [{"type": "keyUp", "value": key} for key in reversed(keys)]
        self.command("actions", actions=[{"type": "key", "id": "keyboard", "actions": actions}])
