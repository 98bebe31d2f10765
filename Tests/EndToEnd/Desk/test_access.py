"""The setup link, invitations, and sign-in links for staff and customers, with real Exim and Dovecot."""
import contextlib
import http.client
import http.cookies
import re
import urllib.parse

import pytest
from playwright.sync_api import expect

from cluster import CASENODE, DESK, NODES, until
from mailsystem import PASSWORD, SERVERS, letter, text
from stage import Node, Screen


def visit(browser, address, **options):
    """Opens an address in a new browser."""
    page = browser.new_context(reduced_motion="reduce", **options).new_page()
    page.on("pageerror", lambda error: Screen.faults.append(str(error)))
    page.goto(address)
    return page


def ask(page, address):
    """Asks for a sign-in link, and returns the words of the page that follows."""
    page.locator("[name=email]").fill(address)
    page.locator("button.primary").click()
    page.get_by_role("status").wait_for()
    return page.locator("main").inner_text().replace(address, "ADDRESS")


def link_in(mail):
    return re.search(r"http\S+/signin#\S+", text(mail))[0]


def bounce_of(mail):
    return (b"From: MAILER-DAEMON@example.com\nTo: help@example.com\nSubject: Undelivered\nMessage-ID: <bounce@example.com>\n"
            b"Content-Type: multipart/report; report-type=delivery-status; boundary=b\n\n--b\n\nIt failed.\n"
            b"--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; example.com\n\n"
            b"Final-Recipient: rfc822; nils@example.com\nAction: failed\nStatus: 5.1.1\n\n"
            b"--b\nContent-Type: message/rfc822\n\n" + bytes(mail) + b"\n--b--\n")


def is_refused(page):
    page.get_by_role("alert").wait_for()
    expect(page.get_by_role("alert")).to_contain_text("was already used")
    return not any(cookie["name"] == "session" for cookie in page.context.cookies())


def create_first_account(node, browser):
    link = re.search(r"desk: (\S+/setup#\S+)", node.cluster.log(1))[1]
    assert node.token not in node.cluster.log(1)
    page = visit(browser, link + "0")
    for label, value in {"Your name": "Eva Lind", "Email address": "eva@example.com", "Company name": "Tallvik Fibre"}.items():
        page.get_by_label(label).fill(value)
    page.get_by_role("button", name="Create account").click()
    expect(page.get_by_label("Setup code")).to_have_accessible_description(re.compile("not the code"))
    page.get_by_label("Setup code").fill(link.partition("#")[2])
    page.get_by_label("Email address").fill("eva")
    page.get_by_role("button", name="Create account").click()
    expect(page.get_by_label("Email address")).to_have_accessible_description(re.compile("Enter an email address"))
    page.get_by_label("Email address").fill("eva@example.com")
    page.get_by_role("button", name="Create account").click()
    page.wait_for_url("**/desk/mine")
    eva = next(person for person in node.ctl("agent", "list") if person["name"] == "eva")
    assert (eva["role"], eva["admin"], eva["teams"], eva["display_name"]) == ("supervisor", True, ["default"], "Eva Lind")
    page.goto(link)
    expect(page.locator("h1")).to_have_text("This desk is already set up")


def invitation_works_once_anywhere(node, browser, post, token):
    node.ctl("agent", "add", "nils", "--email", "nils@example.com", token=token)
    unsent = node.ctl("agent", "invite", "nils", token=token)[0]
    assert (unsent["emailed"], unsent["obstacle"]) == (False, "no-mailbox") and unsent["secret"]
    node.ctl("mailbox", "add", "help@example.com", "--queue", "default", *SERVERS, "--password-file", "-", token=token, given=PASSWORD)
    node.ctl("settings", "set", "desk-address", node.address, token=token)
    node.cluster.refuses("used by queue default", "admin", "agent", "set", "nils", "--email", "help+nils@example.com", nodes=[1])
    sent = node.ctl("agent", "invite", "nils", "--email-language", "sv", token=token)[0]
    assert sent["emailed"] and not sent.get("secret")
    mail = post.take("nils")
    assert "Eva Lind har bjudit in dig" in text(mail) and "Tallvik Fibre" in mail["From"]
    # This server files nothing by itself, so the test does what Google's would.
    post.put("help/.Sent", 1, bytes(mail))
    visit(browser, link_in(mail)).locator("button.primary").wait_for()  # A mail scanner.
    assert Screen(browser, link_in(mail)).page.url.endswith("/desk/mine")
    late = visit(browser, link_in(mail))
    late.locator("button.primary").click()
    assert is_refused(late)
    return mail


def requested_link_works_once_where_it_was_asked_for(node, browser, post, path, address, home):
    page = visit(browser, node.address + path)
    expect(page.locator("header")).to_have_text("Tallvik Fibre")
    ask(page, address)
    asked = page.context.storage_state()
    mail = post.take(address.partition("@")[0])
    assert is_refused(visit(browser, link_in(mail))), "a mail scanner is signed in"
    other = visit(browser, node.address + path)
    ask(other, "somebody@kund.example")
    other.goto(link_in(mail))
    assert is_refused(other), "another browser's cookie opens the link"
    page.goto(link_in(mail))
    page.wait_for_url(f"**{home}")
    assert is_refused(visit(browser, link_in(mail), storage_state=asked))
    return page, mail


def requests_reveal_nothing(node, browser, post):
    page, words = visit(browser, node.address), set()
    for address in ("ghost@example.com", "EVA@example.com"):
        page.goto(f"{node.address}/signin")
        words.add(ask(page, address))
    assert len(words) == 1, words
    assert link_in(post.take("eva")) and not post.files("ghost")


def customer_has_own_cases_only(node, page, token):
    expect(page.locator("main")).to_contain_text("Lamp")
    expect(page.locator("main")).not_to_contain_text("Router")
    session = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "session")
    made = node.ctl("case", "create", "--title", "Invoice", "--message", "Why?", "--requester-address", "bo@kund.example", token=session)[0]
    assert node.ctl("case", "show", made["id"], token=token)[0]["requester"]["address"] == "ann@kund.example"
    page.reload()
    expect(page.locator("main")).to_contain_text("Invoice")
    node.ctl("case", "update", made["id"], "--requester-name", "Ann Ek", token=token)
    page.get_by_role("link", name="New case").click()
    page.get_by_label("Subject").fill("Moving")
    page.get_by_label("How can we help?").fill("We move in May.")
    page.get_by_role("button", name="Send").click()
    expect(page.locator("h1")).to_have_text("Moving")
    assert node.ctl("case", "show", page.url.rsplit("/", 1)[1], token=token)[0]["requester"]["name"] == "Ann Ek"
    assert not node.ctl("requester", "list")


def former_customer_is_told_the_truth(node, browser, post, token):
    case = next(case["id"] for case in node.ctl("case", "list", "--all", token=token) if case["title"] == "Invoice")
    node.ctl("case", "comment", case, "--text", "It is paid.", token=token)
    page = visit(browser, re.search(r"http\S+/case#\S+", text(post.take("ann")))[0])
    expect(page.locator("body")).to_contain_text("Tallvik Fibre")
    node.ctl("case", "update", case, "--requester-address", "bo@kund.example", token=token)
    page.locator("button.primary").click()
    page.wait_for_url("**/my/*")
    expect(page.locator("h1")).to_have_text("This link no longer opens the case")


@pytest.mark.long
def test_links_let_in_only_their_owner_and_are_kept_nowhere(cluster, post, browser):
    node = Node(cluster, "--shards", "2")
    create_first_account(node, browser)
    token = node.ctl("token", "issue", "eva")[0]["secret"]
    mails = [invitation_works_once_anywhere(node, browser, post, token)]

    def titles():
        return {case["title"] for case in node.ctl("case", "list", "--all", token=token)}

    post.send(letter("Lamp", "It is dark."))
    post.send(letter("Router", "It blinks.", sender="bo"))
    mails.append(requested_link_works_once_where_it_was_asked_for(node, browser, post, "/signin", "nils@example.com", "/desk/mine")[1])
    until("both cases", lambda: {"Lamp", "Router"} <= titles())
    page, mail = requested_link_works_once_where_it_was_asked_for(node, browser, post, "/my", "ann@kund.example", "/my")
    mails.append(mail)
    customer_has_own_cases_only(node, page, token)
    assert "/my/signin#" in link_in(post.take("somebody")), "somebody who has never written gets no link"
    requests_reveal_nothing(node, browser, post)

    former_customer_is_told_the_truth(node, browser, post, token)

    # The links come back: in a bounce, and quoted and attached in a reply.
    post.put("help", 2, bounce_of(mails[0]))
    reply = letter("Fwd: links", "\n".join(map(text, mails)), sender="bo")
    for mail in mails:
        reply.add_attachment(mail)
    post.send(reply)
    until("all four emails are imported", lambda: len(post.files("help", "Cases") + post.files("help", "Refused")) == 4)
    until("the server's own copy is deleted", lambda: not any(".test" in path.name for path in post.files("help", "Sent")))
    assert [mail["To"] for mail in until("the reply's copy", lambda: post.mails("help", "Sent"))] == ["Ann Ek <ann@kund.example>"]
    cluster.stop(1)
    kept = b"".join(path.read_bytes() for path in cluster.work.rglob("*") if path.is_file())
    assert b"It is dark." in kept
    for mail in mails:
        assert link_in(mail).partition("#")[2][8:24].encode() not in kept


class Visitor:
    """A browser without scripts. It keeps its cookies for every node, as behind a load balancer."""

    def __init__(self, cluster):
        self.cluster, self.cookies, self.lifetimes = cluster, {}, {}

    def request(self, path, node=1, **form):
        """Returns the status, and the target of a redirect."""
        with contextlib.closing(http.client.HTTPConnection(self.cluster.address(node, DESK), timeout=30)) as desk:
            headers = {"Sec-Fetch-Site": "same-origin", "Cookie": "; ".join(map("=".join, self.cookies.items()))}
            desk.request("POST" if form else "GET", path, urllib.parse.urlencode(form), headers)
            response = desk.getresponse()
            for name, cookie in http.cookies.SimpleCookie(response.getheader("Set-Cookie", "")).items():
                self.cookies[name], self.lifetimes[name] = cookie.value, int(cookie["max-age"])
            return response.status, response.getheader("Location")

    def opens(self, secret, node=1):
        return self.request("/signin/link", node, token=secret)[0] == 303

    def is_signed_in(self):
        return self.request("/")[1] == "/desk/mine"


def send_through(cluster, relay, **options):
    for words in ("queue set default --address help@example.com", f"settings set mail-relay {relay.url}",
                  "settings set desk-address https://desk.example", "agent add eva --email eva@example.com"):
        cluster.ctl("admin", *words.split(), **options)


def secrets(relay, name):
    return [re.search(r"https://desk\.example\S*/signin#(\S+)", text(mail))[1] for to, mail in relay.mails if to == name]


@pytest.mark.long
def test_links_and_their_limits_hold_on_every_node(cluster, relay):
    cluster.start(NODES, "--shards", "2", *cluster.peers())
    assert len({re.search(r"/setup#\S+", cluster.log(node))[0] for node in NODES}) == 1
    send_through(cluster, relay)
    visitor = Visitor(cluster)
    for node in NODES:
        until("the node knows the settings", lambda: visitor.request("/signin/email", node, email="ghost@example.com")[0] == 200)
        cluster.ctl("admin", "agent", "list", nodes=[node])
    for path, name in (("/signin/email", "eva"), ("/my/signin", "ann")):
        for node in (*NODES, *NODES):
            visitor.request(path, node, email=f"{name}@example.com")
        until("three links", lambda: len(secrets(relay, name)) >= 3)
        secret = secrets(relay, name)[0]
        for token in (secret, "ccl_" + secret[4:]):
            assert visitor.request("/signin", token=token)[0] == 401, "a link alone is a token"
        assert visitor.opens(secret, node=2) and not visitor.opens(secret, node=3)
    for spelling in ("help+x@example.com", "help@\uff45xample.com", "ann@\uff45xample.com", "ann@ex\u00adample.com"):
        visitor.request("/my/signin", email=spelling)
    for number in range(40):
        visitor.request("/my/signin", NODES[number % 3], email=f"stranger@{number}.example")
    until("the limit for strangers", lambda: any("hourly limit" in cluster.log(node) for node in NODES))
    visitor.request("/signin/email", email="eva@example.com")
    for node in NODES:
        cluster.stop(node)
    assert {name for name, _ in relay.mails} == {"eva", "ann", "stranger"}
    assert len(secrets(relay, "eva")) == len(secrets(relay, "ann")) == 3 and 0 < len(secrets(relay, "stranger")) <= 27


@pytest.mark.long
def test_links_expire_and_nobody_is_locked_out_on_day_31(cluster, relay):
    def restart(**later):
        cluster.stop(1)
        cluster.start([1], "--shards", "1", program=[*cluster.shifted(**later), *CASENODE])

    def invitation(name):
        return cluster.ctl("admin", "agent", "invite", name, "--without-email", nodes=[1])[0]["secret"]

    cluster.start([1], "--shards", "1")
    send_through(cluster, relay, nodes=[1])
    for name in ("sam", "tom"):
        cluster.ctl("admin", "agent", "add", name, nodes=[1])
    replaced = invitation("sam")
    eva, sam, invitations = Visitor(cluster), Visitor(cluster), [invitation("sam"), invitation("tom")]
    assert not sam.opens(replaced)
    eva.request("/signin/email", email="eva@example.com")
    eva.request("/my/signin", email="ann@example.com")
    until("both links", lambda: len(relay.mails) == 2)
    restart(seconds=601)
    assert not eva.opens(secrets(relay, "eva")[0]) and not eva.opens(secrets(relay, "ann")[0])
    assert eva.opens(invitation("eva"))
    restart(days=6)
    assert "/setup#" not in cluster.log(1) and sam.opens(invitations[0])
    restart(days=29)
    assert not Visitor(cluster).opens(invitations[1])
    sam.lifetimes.clear()
    assert eva.is_signed_in() and sam.is_signed_in() and sam.lifetimes["session"] > 29 * 86_400
    restart(days=40)
    assert sam.is_signed_in(), "Sam has no address, so the session must go on"
    assert not eva.is_signed_in()
    eva.request("/signin/email", email="eva@example.com")
    assert eva.opens(until("a new link", lambda: secrets(relay, "eva")[1:])[0]) and eva.is_signed_in()
