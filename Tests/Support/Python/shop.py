"""A site on another host than the node, with the chat widget on it, and its visitors' browsers."""

import base64
import hmac
import http.server
import json
import threading
import time
import urllib.parse

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import expect

from cluster import until
from stage import Screen

PLAIN = """
body { margin: 0; font: 16px/1.5 Inter, sans-serif; background: #faf7f2; color: #2b2620; }
main { padding: 48px 64px; } h1 { font-size: 44px; letter-spacing: -.03em; }
"""
HOSTILE = """
* { color: #000 !important; font: 30px serif !important; letter-spacing: 4px !important; margin: 9px !important; }
button, iframe, svg, b, body > :not(main) { display: none !important; opacity: 0 !important; transform: scale(.1) !important; }
"""


def jwt(key, algorithm="HS256", **claims):
    def encoded(data):
        return base64.urlsafe_b64encode(data).rstrip(b"=").decode()
    claims = {"sub": "17", "email": "ann.berg@example.com", "name": "Ann Berg", "exp": int(time.time()) + 3600} | claims
    text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": algorithm, "typ": "JWT"}, claims))
    return f"{text}.{encoded(hmac.digest(key.encode(), text.encode(), 'sha256')) if algorithm == 'HS256' else ''}"


class Shop:
    """Serves every path as a page with the widget "shop". `?identity=` signs a user in, `/hostile` has styles that hide everything,
    `/sv` is in Swedish, and `/bare` has neither the line nor a policy."""

    def __init__(self, desk_port):
        desk = self.desk = f"http://desk.test:{desk_port}"

        class Page(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                url = urllib.parse.urlsplit(self.path)
                identity = "".join(f' data-identity="{value}"' for value in urllib.parse.parse_qs(url.query).get("identity", []))
                text = {"/plain.css": PLAIN, "/hostile.css": HOSTILE}.get(url.path) or (
                    f'<!doctype html><html lang="{"sv" if url.path == "/sv" else "en"}"><meta name="viewport" content="width=device-width"><title>Shop</title>'
                    f'<link rel="stylesheet" href="/{"hostile" if url.path == "/hostile" else "plain"}.css"><main><h1>Lamps</h1></main>'
                    f'<script async src="{desk}/widget.js" data-widget="shop"{identity}></script>')
                self.send_response(200)
                if url.path == "/bare":
                    self.send_header("Content-Type", "text/html")
                    self.end_headers()
                    return self.wfile.write(b'<!doctype html><html lang="en"><title>Shop</title><main><h1>Lamps</h1></main>')
                self.send_header("Content-Type", "text/css" if url.path.endswith(".css") else "text/html")
                self.send_header("Content-Security-Policy", f"default-src 'none'; style-src 'self'; script-src {desk}; frame-src {desk}; "
                                                            "require-trusted-types-for 'script'; trusted-types 'none'")
                self.end_headers()
                self.wfile.write(text.encode())

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page)
        self.address = f"http://shop.test:{self.server.server_port}"

    def __enter__(self):
        threading.Thread(target=self.server.serve_forever, args=[0.05], daemon=True).start()
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()


class Visitor:
    """One tab on the shop. `where` is a browser, or the context of another tab."""

    def __init__(self, where, **options):
        self.context = where.new_context(reduced_motion="reduce", **options) if hasattr(where, "new_context") else where
        self.context.set_default_timeout(30_000)
        self.page = self.context.new_page()
        self.page.on("pageerror", lambda error: Screen.faults.append(str(error)))
        self.button = self.page.locator("casecluster-chat button")
        self.frame = self.page.frame_locator("casecluster-chat iframe")
        self.box = self.frame.get_by_role("textbox", name="Message")
        self.lines = self.frame.locator("#log .bubble")

    def open(self, address):
        self.page.goto(address)
        self.button.click()
        expect(self.box).to_be_visible()
        return self

    def settle(self):
        expect(self.frame.locator("html")).to_have_attribute("data-pending", "0")
        return self

    def say(self, *texts):
        for text in texts:
            self.box.fill(text)
            self.box.press("Enter")

    def has(self, *texts):
        """The conversation is exactly these lines, and none is on its way."""
        expect(self.lines).to_have_text(list(texts))
        expect(self.frame.locator("#waiting .line")).to_have_count(0)

    def see(self, words, where="body"):
        expect(self.frame.locator(where)).to_contain_text(words, use_inner_text=True)


class Sam:
    """A supervisor who answers chats."""

    def __init__(self, node):
        node.ctl("agent", "add", "sam", "--role", "supervisor", "--display-name", "Sam Holm")
        self.node, self.token = node, node.ctl("token", "issue", "sam")[0]["secret"]

    def do(self, *words):
        return self.node.ctl("case", *words, token=self.token)

    def case(self, title):
        return until(title, lambda: [case["id"] for case in self.do("list") if case["title"] == title])[0]

    def read(self, case):
        return [entry["text"] for entry in self.do("history", case) if entry["kind"] in ("created", "reply")]


def inner(visitor):
    return until("the frame", lambda: visitor.page.main_frame.child_frames)[0]


def check_accessibility(frame):
    frame.evaluate(AXE_SCRIPT)
    found = frame.evaluate("axe.run({ iframes: false, preload: false })")["violations"]
    assert not [(violation["id"], violation["nodes"][0]["html"]) for violation in found]
    assert frame.evaluate("document.documentElement.scrollWidth <= innerWidth")
