"""An email on the desk: as it was written, harmless, and read without being parsed again.

usage: emails.py [FOLDER]      saves screenshots in FOLDER
"""
import concurrent.futures
import contextlib
import email.message
import shutil
import sqlite3
import sys
import urllib.error
import urllib.request

from playwright.sync_api import expect, sync_playwright

sys.path.append(f"{sys.path[0]}/../../Support/Python")
from cluster import Cluster, Refused, until
from mailsystem import picture
from stage import Node, Screen

PDF = b"%PDF-1.4\n1 0 obj<</OpenAction<</S/JavaScript/JS(app.response('Password'))>>>>endobj\n"
SECRET = "Zk3Qw9xTb7LmPa2VcRy8" * 5
QUOTE = f"\n\nOn 2 Mar 2026, Eva <help@example.com> wrote:\n> Which one? https://desk.example/case#ccl_{SECRET}\n"
PAGE = """<p>Send <span style="text-decoration:line-through">2 chairs</span>, <span style="background:#ff0">1 table</span>,
<font color="#c00">4 lamps</font> and <span style="background-color:lime;color:black">1 shelf</span>.</p><p dir="rtl">שלום, עולם!</p>
<p><img src="cid:a@b" width="30"></p><p>Pay at <a href="https://evil.example/">www.bank.example</a></p>"""


class UpgradedNode(Node):
    # Version 2 stores a mail only as its raw bytes.
    options = ["--cluster-version-max", "2"]

    def start(self):
        self.cluster.start([1], "--shards", "1", *self.options)

    def upgrade(self):
        """Returns False until the restarted node has reported its version."""
        with contextlib.suppress(Refused):
            return self.ctl("cluster", "upgrade")[0]["version"] >= 5
        return False


def submit(name, text, subtype="plain", answers=None, files=()):
    mail = email.message.EmailMessage()
    mail["From"], mail["Subject"], mail["Message-ID"] = "ann@example.net", name, f"<{name}@example.net>"
    if answers:
        mail["In-Reply-To"] = f"<{answers}@example.net>"
    mail.set_content(text, subtype)
    if subtype == "html":
        mail.add_related(picture(60), "image", "png", cid="<a@b>")
    for file_name, content in files:
        mail.add_attachment(content, "application", "octet-stream", filename=file_name)
    return node.ctl("intake", "mail", "-", given=mail.as_string())[0]["id"]


def thread(name):
    submit(name, "It is dark.")
    return submit(f"{name}-2", "This one." + QUOTE, answers=name, files=[("a.txt", name.encode())])


def fetch(path, body=None):
    cookie = "; ".join(f"{cookie['name']}={cookie['value']}" for cookie in cookies)
    request = urllib.request.Request(node.address + path, body, {"Cookie": cookie, "Sec-Fetch-Site": "same-origin"})
    try:
        return urllib.request.urlopen(request, timeout=60).read()
    except urllib.error.HTTPError as error:
        return error.code


def assert_readable(case, name):
    number = next(entry["number"] for entry in node.ctl("case", "history", case, token=sara) if entry.get("text") == "This one.")
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        assert set(pool.map(fetch, [f"/cases/{case}/entries/{number}/files/0"] * 6)) == {name.encode()}
    assert fetch(f"/cases/{case}/entries/{number}/text").endswith(b"> Which one? https://desk.example/case#[removed]")


def as_written():
    case = submit("order", PAGE, "html", files=[("bill.pdf", PDF), ("invoice.pdf" + "\u2800" * 60 + "_" * 80 + ".exe", b"MZ")])
    page.goto(f"{node.address}/desk/mine/{case}")
    expect(page.locator(".rich s")).to_have_text("2 chairs")
    expect(page.locator(".rich mark")).to_have_text("1 table")
    expect(page.locator(".rich font")).to_have_css("color", "rgb(192, 28, 20)")
    expect(page.get_by_text("שלום").last).to_have_css("direction", "rtl")
    expect(page.locator(".rich img")).to_have_css("width", "30px")
    screen.see("www.bank.example [evil.example]")
    screen.see("Save · EXE")
    assert page.locator(".files li").last.evaluate("item => [item, ...item.querySelectorAll('*')].every(one => one.scrollWidth <= one.clientWidth)")
    for scheme in ("light", "dark") if sys.argv[1:] else ():
        page.emulate_media(color_scheme=scheme)
        page.screenshot(path=f"{sys.argv[1]}/email-{scheme}.png")
    with page.expect_download():
        page.get_by_role("link", name="bill.pdf", exact=True).click()
    headers = page.request.get(f"{node.address}/cases/{case}/entries/1/files/1").headers
    assert headers["content-disposition"].startswith("attachment") and "sandbox" in headers["content-security-policy"]


def mixed_directions():
    """A browser needs quadratic time for this text as one block."""
    page.goto(f"{node.address}/desk/mine/{submit('directions', '<b>' + 'a א ' * 20_000, 'html')}")
    expect(page.locator("p.text .block")).to_have_count(13)


def hostile_forms():
    """A decoder that is quadratic in any of these does not answer before the request's timeout."""
    for text in ("a" + "\u0301\u0316" * 200_000, "\U0001F1F8" * 200_000):
        assert fetch("/here", f"text={text}".encode()) == b""
        assert fetch("/here", f"{text}=1".encode()) == 400
    assert fetch("/here", b"".join(b"f%d=1&" % number for number in range(3_000))) == 400


with Cluster() as cluster, sync_playwright() as playwright:
    cluster.protection = lambda _: ["--plaintext"]
    node = UpgradedNode(cluster)
    node.ctl("agent", "add", "sara", "--role", "supervisor", "--team", "default")
    sara = node.ctl("token", "issue", "sara")[0]["secret"]
    older = thread("older")
    cluster.stop(1)
    node.options = []
    node.start()
    until("the upgrade", node.upgrade)
    newer = thread("newer")

    # With its raw bytes destroyed, only a read that parses nothing can succeed.
    cluster.stop(1)
    with contextlib.closing(sqlite3.connect(next(cluster.work.glob("data-1/store/shard-????.sqlite")))) as file, file:
        assert file.execute("UPDATE raw SET message = x'00' WHERE instr(message, CAST('newer' AS BLOB))").rowcount == 2
    node.start()
    browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=["--no-sandbox"])
    screen = Screen(browser, node.link("sara"))
    screen.context.set_default_timeout(30_000)
    page, cookies = screen.page, screen.context.cookies()
    assert_readable(older, "older")
    assert_readable(newer, "newer")
    as_written()
    mixed_directions()
    hostile_forms()
    assert not Screen.faults, Screen.faults
    print("emails: shown as written, and read without parsing")
