"""An email on the desk: as it was written, harmless, and read without being parsed again."""
import concurrent.futures
import contextlib
import email.message
import sqlite3
import urllib.error
import urllib.request

import pytest
from playwright.sync_api import expect

from cluster import Refused, until
from mailsystem import picture
from stage import Node, Screen

PDF = b"%PDF-1.4\n1 0 obj<</OpenAction<</S/JavaScript/JS(app.response('Password'))>>>>endobj\n"
SECRET = "Zk3Qw9xTb7LmPa2VcRy8" * 5
QUOTE = f"\n\nOn 2 Mar 2026, Eva <help@example.com> wrote:\n> Which one? https://desk.example/case#ccl_{SECRET}\n"
PAGE = """<p>Send <span style="text-decoration:line-through">2 chairs</span>, <span style="background:#ff0">1 table</span>,
<font color="#c00">4 lamps</font> and <span style="background-color:lime;color:black">1 shelf</span>.</p><p dir="rtl">שלום, עולם!</p>
<p><img src="cid:a@b" width="30"></p><p>Pay at <a href="https://evil.example/">www.bank.example</a></p>"""


pytestmark = pytest.mark.long


def submit(node, name, text, subtype="plain", answers=None, files=()):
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


def thread(node, name):
    submit(node, name, "It is dark.")
    return submit(node, f"{name}-2", "This one." + QUOTE, answers=name, files=[("a.txt", name.encode())])


def fetch(node, cookies, path, body=None):
    cookie = "; ".join(f"{cookie['name']}={cookie['value']}" for cookie in cookies)
    request = urllib.request.Request(node.address + path, body, {"Cookie": cookie, "Sec-Fetch-Site": "same-origin"})
    try:
        return urllib.request.urlopen(request, timeout=60).read()
    except urllib.error.HTTPError as error:
        return error.code


def assert_readable(node, cookies, sara, case, name):
    number = next(entry["number"] for entry in node.ctl("case", "history", case, token=sara) if entry.get("text") == "This one.")
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        assert set(pool.map(lambda path: fetch(node, cookies, path), [f"/cases/{case}/entries/{number}/files/0"] * 6)) == {name.encode()}
    assert fetch(node, cookies, f"/cases/{case}/entries/{number}/text").endswith(b"> Which one? https://desk.example/case#[removed]")


@pytest.fixture
def screen(node, browser):
    node.ctl("agent", "add", "sara", "--role", "supervisor", "--team", "default")
    return Screen(browser, node.link("sara"))


def test_html_is_shown_as_written_and_attachments_are_downloaded(node, screen, pictures):
    page = screen.page
    case = submit(node, "order", PAGE, "html", files=[("bill.pdf", PDF), ("invoice.pdf" + "\u2800" * 60 + "_" * 80 + ".exe", b"MZ")])
    page.goto(f"{node.address}/desk/mine/{case}")
    expect(page.locator(".rich s")).to_have_text("2 chairs")
    expect(page.locator(".rich mark")).to_have_text("1 table")
    expect(page.locator(".rich font")).to_have_css("color", "rgb(192, 28, 20)")
    expect(page.get_by_text("שלום").last).to_have_css("direction", "rtl")
    expect(page.locator(".rich img")).to_have_css("width", "30px")
    screen.see("www.bank.example [evil.example]")
    screen.see("Download · EXE")
    assert page.locator(".files li").last.evaluate("item => [item, ...item.querySelectorAll('*')].every(one => one.scrollWidth <= one.clientWidth)")
    for scheme in ("light", "dark"):
        page.emulate_media(color_scheme=scheme)
        pictures(screen, f"email-{scheme}")
    with page.expect_download():
        page.get_by_role("link", name="bill.pdf", exact=True).click()
    headers = page.request.get(f"{node.address}/cases/{case}/entries/1/files/1").headers
    assert headers["content-disposition"].startswith("attachment") and "sandbox" in headers["content-security-policy"]


def test_long_text_of_mixed_directions_is_split_into_blocks(node, screen):
    """A browser needs quadratic time for this text as one block."""
    screen.page.goto(f"{node.address}/desk/mine/{submit(node, 'directions', '<b>' + 'a א ' * 20_000, 'html')}")
    expect(screen.page.locator("p.text .block")).to_have_count(13)


def test_hostile_forms_are_decoded_in_time(node, screen):
    """A decoder that is quadratic in any of these does not answer before the request's timeout."""
    cookies = screen.context.cookies()
    for text in ("a" + "\u0301\u0316" * 200_000, "\U0001F1F8" * 200_000):
        assert fetch(node, cookies, "/here", f"text={text}".encode()) == b""
        assert fetch(node, cookies, "/here", f"{text}=1".encode()) == 400
    assert fetch(node, cookies, "/here", b"".join(b"f%d=1&" % number for number in range(3_000))) == 400


def test_email_is_read_without_being_parsed_again(cluster, browser):
    def is_upgraded():
        with contextlib.suppress(Refused):  # The restarted node has not reported its version yet.
            return node.ctl("cluster", "upgrade")[0]["version"] >= 5

    # Version 4 stores an email only as its raw bytes.
    node = Node(cluster, "--shards", "1", "--cluster-version-max", "4")
    node.ctl("agent", "add", "sara", "--role", "supervisor", "--team", "default")
    sara = node.ctl("token", "issue", "sara")[0]["secret"]
    older = thread(node, "older")
    cluster.stop(1)
    node.options = ["--shards", "1"]
    node.start()
    until("the upgrade", is_upgraded)
    newer = thread(node, "newer")

    # With its raw bytes destroyed, only a read that parses nothing can succeed.
    cluster.stop(1)
    with contextlib.closing(sqlite3.connect(next(cluster.work.glob("data-1/store/shard-????.sqlite")))) as file, file:
        assert file.execute("UPDATE raw SET message = x'00' WHERE instr(message, CAST('newer' AS BLOB))").rowcount == 2
    node.start()
    cookies = Screen(browser, node.link("sara")).context.cookies()
    assert_readable(node, cookies, sara, older, "older")
    assert_readable(node, cookies, sara, newer, "newer")
