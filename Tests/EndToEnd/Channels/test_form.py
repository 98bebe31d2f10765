"""The web form, its settings, and the network address by which visitors are limited."""

import http.client
import http.server
import json
import re
import select
import socket
import struct
import threading
import urllib.parse

import grpc
import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

import mailsystem
from cluster import ROOT, until
from stage import Screen


@pytest.fixture
def site():
    """A server whose every page is `site.page`."""
    class Page(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.end_headers()
            self.wfile.write(server.page.encode())

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page) as server:
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        server.shop, server.stranger = (f"http://{name}.test:{server.server_port}" for name in ("shop", "stranger"))
        yield server
        server.shutdown()


@pytest.fixture
def sam(node):
    """The token of a supervisor who is an admin."""
    node.ctl("agent", "add", "sam", "--team", "default", "--role", "supervisor", "--admin")
    return node.ctl("token", "issue", "sam")[0]["secret"]


def post(node, message, headers=(), first=b""):
    """Posts as a program does, after the bytes `first`. Returns the response."""
    connection = http.client.HTTPConnection(node.address.removeprefix("http://"), timeout=30)
    connection.connect()
    connection.sock.sendall(first)
    connection.request("POST", "/form/shop", urllib.parse.urlencode({"email": "ann@kund.example", "message": message}), dict(headers))
    return connection.getresponse()


@pytest.mark.short
def test_a_visitor_without_scripts_keeps_a_refused_text_and_gets_one_case(node, browser, sam, site, relay):
    node.ctl("queue", "set", "default", "--address", "help@example.com", "--acknowledge")
    node.ctl("settings", "set", "mail-relay", relay.url)
    node.ctl("widget", "add", "shop", "--site", site.shop)
    context = browser.new_context(java_script_enabled=False, viewport={"width": 320, "height": 700})
    page, text = context.new_page(), "The lamp <b>flickers</b>.\n" + "It began on Monday. " * 1_500 + "Help!"

    def send(*sizes):
        files = [node.work / f"lampa å{number}.txt" for number in range(len(sizes))]
        for file, size in zip(files, sizes):
            file.write_bytes(b"\r\n-" * (size // 3))
        page.get_by_label("Attachments").set_input_files(files)
        page.get_by_role("button", name="Send message").click()

    page.goto(f"{node.address}/form/shop")
    page.get_by_label("Email address").fill("ann@kund.example")
    page.get_by_label("Message").fill(text)
    send(22 << 20)
    expect(page.locator("#files-notes")).to_contain_text("fewer or smaller")
    expect(page.get_by_role("alert")).to_contain_text("help@example.com")
    expect(page.get_by_label("Message")).to_have_value(text)
    send(30_000, 300)
    expect(page.get_by_role("heading")).to_have_text("Thank you")
    [case] = node.ctl("case", "list", token=sam)
    expect(page.locator("main")).to_contain_text(case["id"])
    assert "ccl_" not in page.content() + page.url and not context.cookies()
    [first] = [entry for entry in node.ctl("case", "history", case["id"], token=sam) if entry["text"]]
    assert (case["title"], first["text"]) == ("The lamp <b>flickers</b>.", text)
    assert [(file["file_name"], int(file["bytes"])) for file in first["attachments"]] == [("lampa å0.txt", 30_000), ("lampa å1.txt", 300)]

    # The guide's sample, on a site that is not listed, and then on the shop.
    site.page = re.search("```html\n(.*?)```", (ROOT / "Deploy/Guide/form.md").read_text(), re.S)[1] \
        .replace("https://help.example.com/form/support", f"{node.address}/form/shop").replace("https://www.example.com", site.shop)
    for address in (site.stranger, site.shop):
        page.goto(address)
        for label, value in (("Email", "bo@kund.example"), ("Order number", "1042"), ("Message", "Where is my parcel?")):
            page.get_by_label(label).fill(value)
        page.get_by_role("button", name="Send").click()
        if address == site.stranger:
            expect(page.get_by_role("alert")).to_contain_text("a site that we don't know")
            expect(page.get_by_label("Message")).to_have_value("Where is my parcel?\n\nOrder number: 1042")
            assert len(node.ctl("case", "list", token=sam)) == 1
    expect(page).to_have_url(f"{site.shop}/thanks")
    assert len(node.ctl("case", "list", token=sam)) == 2

    # Of three attempts, two are in the same hour.
    assert len({post(node, "Sent again").headers["Location"] for _ in range(3)}) < 3

    node.ctl("case", "take", case["id"], token=sam)
    node.ctl("case", "comment", case["id"], "Tighten the bulb.", token=sam)
    until("the reply is sent", lambda: relay.mails)
    assert [(name, "Tighten the bulb." in mailsystem.text(mail)) for name, mail in relay.mails] == [("ann", True)], "a typed address gets no acknowledgement"


@pytest.mark.long
def test_a_visitor_is_limited_by_an_address_that_only_a_trusted_proxy_can_name(node, sam):
    node.ctl("widget", "add", "shop")
    node.ctl("settings", "set", "visitor-cases", "1")

    def begin_by_rpc(address):
        fields = {1: "shop", 2: "k" * 32, 3: "Forged"}
        request = b"".join(bytes([number << 3 | 2, len(value)]) + value.encode() for number, value in fields.items())
        with grpc.insecure_channel(node.cluster.address(1)) as channel:
            metadata = [("x-forwarded-for", address), ("casecluster-relayed-for", f"guess {address}")]
            channel.unary_unary("/casecluster.v1.Visitors/Begin")(request, timeout=30, metadata=metadata)

    text_header = b"PROXY TCP4 192.0.2.2 127.0.0.1 4711 443\r\n"
    binary_header = b"\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c" + socket.inet_aton("192.0.2.3") + socket.inet_aton("127.0.0.1") + struct.pack("!HH", 4711, 443)
    assert post(node, "First").status == 303
    refused = post(node, "Forged", {"X-Forwarded-For": "192.0.2.1"}, text_header)
    page = refused.read().decode()
    assert refused.status == 429 and refused.headers["Retry-After"] and "from your network" in page and ">Forged</textarea>" in page
    node.ctl("settings", "set", "trusted-proxies", "127.0.0.0/8")
    with pytest.raises(grpc.RpcError, match="visitor-cases"):
        begin_by_rpc("192.0.2.1")
    for number, (forwarded, first, status) in enumerate([
        ("192.0.2.1", b"", 303), ("192.0.2.77, 192.0.2.1", b"", 429),
        ("192.0.2.1", text_header, 303), ("192.0.2.78", text_header, 429), ("192.0.2.1", binary_header, 303),
        ("2001:db8::1", b"", 303), ("2001:db8::2", b"", 429), ("2001:db8:0:1::1", b"", 303),
    ]):
        assert post(node, f"Message {number}", {"X-Forwarded-For": forwarded}, first).status == status, number
    assert len(node.ctl("case", "list", token=sam)) == 6


@pytest.mark.long
def test_a_stranger_sends_a_long_letter_but_no_flood_of_bytes(node, sam):
    node.ctl("widget", "add", "shop")
    node.ctl("settings", "set", "trusted-proxies", "127.0.0.0/8")

    def announce(megabytes, subtype):
        """Begins a post whose body never comes."""
        connection = http.client.HTTPConnection(node.address.removeprefix("http://"), timeout=30)
        connection.request("POST", "/form/shop", None, {
            "Content-Type": f"multipart/{subtype}; boundary=b", "Content-Length": megabytes << 20, "X-Forwarded-For": "192.0.2.1"})
        return connection

    assert announce(2, "other").getresponse().status == 413
    posts = {connection.sock: connection for connection in (announce(250, "form-data"), announce(250, "form-data"))}
    [first, *_], _, _ = select.select(posts, [], [], 30)
    assert posts[first].getresponse().status == 429
    letter = "å" * (128 << 10)
    assert post(node, letter).status == 303
    refused = post(node, letter + "!")
    assert refused.status == 400 and f">{letter}!</textarea>" in refused.read().decode()


@pytest.mark.long
def test_the_chats_of_one_address_share_its_memory_and_get_statuses_that_the_frame_knows(node):
    node.ctl("widget", "add", "shop")
    node.ctl("settings", "set", "visitor-lines", "1")

    def request(path, token="", headers=(), **fields):
        connection = http.client.HTTPConnection(node.address.removeprefix("http://"), timeout=30)
        connection.request("POST" if fields or headers else "GET", path, urllib.parse.urlencode(fields) or None,
                           dict(headers) | ({"Authorization": f"Bearer {token}"} if token else {}))
        return connection

    ann, bo = (json.load(request("/chat/shop/begin", key=name * 32, text="Hi").getresponse())["token"] for name in "ab")
    assert [request("/chat/shop/lines", ann, key=key, text="Hi").getresponse().status for key in "ab"] == [200, 429]
    assert request("/chat/shop/files/1/0", ann).getresponse().status == 404
    assert request(f"/calls/{ann}", event="newCall", callId="x").getresponse().status == 401

    # Each upload fits a share of 26 MB. Neither ends, so only a refusal is a response.
    uploads = {upload.sock: upload for upload in (request("/chat/shop/files?name=a", token, {"Content-Length": 15 << 20}) for token in (ann, bo))}
    for _ in range(14):
        for upload in uploads:
            upload.sendall(bytes(1 << 20))
    [first, *_], _, _ = select.select(uploads, [], [], 30)
    assert uploads[first].getresponse().status == 503


@pytest.mark.long
def test_unfinished_first_messages_hold_only_the_share_of_their_address(node):
    done = threading.Event()

    def unfinished():
        yield b"a" * 60_000
        done.wait()

    with grpc.insecure_channel(node.cluster.address(1)) as channel:
        calls = [channel.stream_unary("/casecluster.v1.Visitors/Begin").future(unfinished()) for _ in range(50)]
        try:
            until("a call is refused", lambda: any(call.done() and "too many large messages" in call.details() for call in calls))
        finally:
            done.set()


@pytest.mark.long
def test_an_admin_sets_chat_and_form_up_without_a_terminal(node, browser, sam, site):
    admin = Screen(browser, node.link("sam"))
    page, preview = admin.page, admin.page.frame_locator("[data-preview]")

    def go(link):
        with page.expect_navigation():
            page.locator(".settings > nav").get_by_role("link", name=link, exact=True).click()

    def press(name):
        with page.expect_navigation():
            page.get_by_role("button", name=name).click()

    page.goto(f"{node.address}/settings/chat")
    admin.submit(sites="my shop", name="Vår Butik")
    admin.see("one on each line", "#field-sites-error")
    admin.submit(sites=f"{site.shop}/contact")
    admin.see(f'src="{node.address}/widget.js" data-widget="var-butik"', "#line")
    admin.see("No email can be sent yet", "main")
    page.get_by_label("Greeting").fill("Ask us anything")
    expect(preview.locator("body")).to_contain_text("Ask us anything")

    press("Create signing key")
    expect(page.locator("#signing-key")).to_have_text(re.compile("^[0-9a-f]{64}$"))
    page.reload()
    admin.see("The signing key was created", "main")
    expect(page.locator("#signing-key")).to_have_count(0)

    go("Web form")
    page.get_by_label("Brand color").fill("FD0")
    expect(preview.locator("header")).to_have_css("background-color", "rgb(255, 221, 0)")
    admin.submit(greeting="Ask us anything")
    [widget] = node.ctl("widget", "list")
    assert (widget["colour"], widget["sites"]) == ("#ffdd00", [site.shop])
    site.page = page.locator("#line").text_content()
    visitor = browser.new_context().new_page()
    visitor.goto(site.shop)
    expect(visitor.frame_locator("iframe").locator("header")).to_have_css("background-color", "rgb(255, 221, 0)")
    visitor.goto(f"{node.address}/form/var-butik")
    assert not Axe().run(visitor).response["violations"]

    press("Remove chat and web form")
    assert visitor.reload().status == 404
    press("Restore")
    assert visitor.reload().status == 200
    assert node.ctl("widget", "list")[0]["colour"] == "#ffdd00"
    go("Audit log")
    expect(page.locator(".audit li", has_text="created a signing key")).to_have_count(1)
