"""Sign-in links with real Exim and Dovecot, and on three nodes. Routes/Desk/SignInTests.swift has their rules."""
import contextlib
import http.client
import http.cookies
import re
import urllib.parse

from cluster import CASENODE, DESK, NODES, until
from mailsystem import PASSWORD, SERVERS, letter, text
from stage import Node


def link_in(mail):
    return re.search(r"http\S+/signin#\S+", text(mail))[0]


def bounce_of(mail):
    return (b"From: MAILER-DAEMON@example.com\nTo: help@example.com\nSubject: Undelivered\nMessage-ID: <bounce@example.com>\n"
            b"Content-Type: multipart/report; report-type=delivery-status; boundary=b\n\n--b\n\nIt failed.\n"
            b"--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; example.com\n\n"
            b"Final-Recipient: rfc822; nils@example.com\nAction: failed\nStatus: 5.1.1\n\n"
            b"--b\nContent-Type: message/rfc822\n\n" + bytes(mail) + b"\n--b--\n")


def test_emailed_links_are_kept_nowhere(cluster, post):
    node, visitor = Node(cluster, "--shards", "2"), Visitor(cluster)
    assert node.token not in cluster.log(1)
    secret = re.search(r"desk: \S+/setup#(\S+)", cluster.log(1))[1]
    assert visitor.request("/setup", secret=secret, name="Eva Lind", email="eva@example.com", company="Tallvik Fibre") == (303, "/desk/mine")
    token = visitor.cookies["session"]
    node.ctl("agent", "add", "nils", "--email", "nils@example.com", token=token)
    node.ctl("mailbox", "add", "help@example.com", "--queue", "default", *SERVERS, "--password-file", "-", token=token, given=PASSWORD)
    node.ctl("settings", "set", "public-url", node.address, token=token)
    node.ctl("agent", "invite", "nils", token=token)
    mails = [post.take("nils")]
    # This server files nothing by itself, so the test does what Google's would.
    post.put("help/.Sent", 1, bytes(mails[0]))
    post.send(letter("Lamp", "It is dark."))
    case = until("the case", lambda: node.ctl("case", "list", "--all", token=token))[0]["id"]
    for path, address in (("/signin/email", "nils@example.com"), ("/my/signin", "ann@kund.example")):
        visitor.request(path, email=address)
        mails.append(post.take(address.partition("@")[0]))
    assert all(visitor.opens(link_in(mail).partition("#")[2]) for mail in mails)
    node.ctl("case", "update", case, "--requester-name", "Ann Ek", token=token)
    node.ctl("case", "reply", case, "--text", "Change the bulb.", token=token)

    # The links come back: in a bounce, and quoted and attached in a reply.
    post.put("help", 2, bounce_of(mails[0]))
    reply = letter("Fwd: links", "\n".join(map(text, mails)), sender="bo")
    for mail in mails:
        reply.add_attachment(mail)
    post.send(reply)
    until("all three emails are imported", lambda: len(post.files("help", "Cases") + post.files("help", "Rejected")) == 3)
    until("the server's own copy is deleted", lambda: not any(".test" in path.name for path in post.files("help", "Sent")))
    assert [mail["To"] for mail in until("the reply's copy", lambda: post.mails("help", "Sent"))] == ["Ann Ek <ann@kund.example>"]
    cluster.stop(1)
    kept = b"".join(path.read_bytes() for path in cluster.work.rglob("*") if path.is_file())
    assert b"It is dark." in kept
    for mail in mails:
        assert link_in(mail).partition("#")[2][8:24].encode() not in kept
    node.start()
    assert "/setup#" not in cluster.log(1)


class Visitor:
    """A browser without scripts. It keeps its cookies for every node, as behind a load balancer."""

    def __init__(self, cluster):
        self.cluster, self.cookies = cluster, {}

    def request(self, path, node=1, **form):
        """Returns the status, and the target of a redirect."""
        with contextlib.closing(http.client.HTTPConnection(self.cluster.address(node, DESK), timeout=30)) as desk:
            headers = {"Sec-Fetch-Site": "same-origin", "Cookie": "; ".join(map("=".join, self.cookies.items()))}
            desk.request("POST" if form else "GET", path, urllib.parse.urlencode(form), headers)
            response = desk.getresponse()
            for name, cookie in http.cookies.SimpleCookie(response.getheader("Set-Cookie", "")).items():
                self.cookies[name] = cookie.value
            return response.status, response.getheader("Location")

    def opens(self, secret, node=1):
        return self.request("/signin/link", node, token=secret)[0] == 303


def send_through(cluster, relay):
    for words in ("queue set default --address help@example.com", f"settings set email-relay {relay.url}",
                  "settings set public-url https://desk.example", "agent add eva --email eva@example.com"):
        cluster.ctl("admin", *words.split())


def secrets(relay, name):
    return [re.search(r"https://desk\.example\S*/signin#(\S+)", text(mail))[1] for to, mail in relay.mails if to == name]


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
        assert visitor.opens(secret, node=2) and not visitor.opens(secret, node=3)
    assert Visitor(cluster).request("/signin", token=secret)[0] == 401, "a customer's link alone is a token"
    copy = Visitor(cluster)
    copy.cookies = dict(visitor.cookies)
    assert all(copy.request("/my", node)[0] == 200 for node in NODES)
    visitor.request("/signout", now="yes")
    until("the copied cookie works on no node", lambda: all(copy.request("/my", node)[0] == 303 for node in NODES))
    for spelling in ("help+x@example.com", "help@\uff45xample.com", "bo+1@example.com", "bo@\uff45xample.com", "bo@ex\u00adample.com",
                     "bo+2@example.com", "bo+3@example.com"):
        visitor.request("/my/signin", email=spelling)
    until("three links for all spellings, and one for the network", lambda: sum(name.startswith("bo") for name, _ in relay.mails) >= 4)
    for number in range(40):
        visitor.request("/my/signin", NODES[number % 3], email=f"stranger@{number}.example")
    until("the limit for strangers", lambda: any("hourly limit" in cluster.log(node) for node in NODES))
    visitor.request("/signin/email", email="eva@example.com")
    for node in NODES:
        cluster.stop(node)
    names = [name.partition("+")[0] for name, _ in relay.mails]
    assert set(names) == {"eva", "ann", "bo", "stranger"}
    assert [names.count(name) for name in ("eva", "ann", "bo")] == [3, 3, 4] and names.count("stranger") <= 21


def test_links_and_sessions_keep_their_lifetimes_over_a_restart(cluster):
    def restart(days):
        cluster.stop(1)
        cluster.start([1], program=[*cluster.shifted(days), *CASENODE])

    def invite(name):
        cluster.ctl("admin", "agent", "add", name, nodes=[1])
        return cluster.ctl("admin", "agent", "invite", name, "--without-email", nodes=[1])[0]["secret"]

    cluster.start([1], "--shards", "1")
    sam, sams, toms = Visitor(cluster), invite("sam"), invite("tom")
    restart(days=6)
    assert sam.opens(sams)
    restart(days=29)
    assert not Visitor(cluster).opens(toms)
    assert sam.request("/desk/mine")[0] == 200
