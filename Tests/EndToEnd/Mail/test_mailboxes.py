"""Mailboxes as they are: old email, Junk, Sent, refused sign-ins and moves, and an email that kills its node. Real Dovecot and Exim.

usage: mailboxes.py [--failures]      --failures adds the slow steps, which restart Dovecot and the node
"""
import email
import email.policy
import os
import re
import signal
import sys
import time

sys.path.append(f"{sys.path[0]}/../../Support/Python")
from cluster import Cluster, until
from mailsystem import IMAP, PASSWORD, SMTP, MailSystem, letter

OPTIONS = ["--shards", "1", "--console-listen-port", "off"]
numbers = iter(range(1_000))


def ctl(who, *words, **options):
    return cluster.ctl(who, *words, nodes=[1], **options)


def connect(name, *options, password=PASSWORD):
    return ctl("admin", "mailbox", "add", f"{name}@example.com", "--queue", name, "--imap", IMAP, "--smtp", SMTP,
               "--password-file", "-", *options, text=password)[0]


def problem(name="help"):
    return next(box["problem"] for box in ctl("admin", "mailbox", "list") if box["address"] == f"{name}@example.com") or ""


def put(folder, mail, hours_ago=0):
    post.put(folder, next(numbers), bytes(mail), arrived=time.time() - hours_ago * 3_600)


def cases(title):
    return [case for case in ctl("sara", "case", "list", "--all") if case["title"] == title]


def case(title):
    return until(title, lambda: cases(title))[0]["id"]


def history(of):
    return ctl("sara", "case", "history", of)


def text(mail):
    return mail.get_body("plain").get_content().replace("\r", "")


def failures(log, words):
    return (post.work / "log" / log).read_text().count(words)


def reconfigure(old, new):
    conf = post.work / "dovecot.conf"
    conf.write_text(conf.read_text().replace(old, new))
    post.kill_imap()


def old_email_waits_for_the_admin():
    for number in range(3):
        put("help", letter("Old", f"Number {number}"), hours_ago=24 * 400)
    put("help/.Junk", letter("Spam", "Buy now."))
    (cluster.work / "wrong").write_text("wrong")
    said = connect("help", "--smtp-password-file", "wrong")
    assert said["inbox"] == {"all": 3, "unread": 3, "today": 0} and said["question"], said
    put("help", letter("Lamp", "<p>It is <b>dark</b>.</p>", subtype="html"), hours_ago=3)
    lamp = case("Lamp")
    assert not cases("Old")
    until("the SLA counts from the arrival", lambda: any(entry.get("to") == "late" for entry in history(lamp)), 20)
    ctl("admin", "mailbox", "import", "help@example.com", "unread")
    until("the old emails", lambda: len(cases("Old")) == 3)
    return lamp


def refused_sending_pauses(lamp):
    ctl("sara", "case", "note", lamp, "--text", "Only for staff")
    ctl("sara", "case", "comment", lamp, "--text", "Which room?")
    until("the server's words", lambda: "535" in problem())
    until("a third attempt", lambda: ctl("sara", "mail", "retry") and ctl("sara", "mail", "list")[0]["tries"] >= 3)
    assert failures("exim-mainlog", "authenticator failed") == 1
    connect("help")
    reply = post.take("ann")
    assert reply["Subject"] == "Re: Lamp" and text(reply).endswith(f"\n[Case {lamp}]\n") and not problem()
    return reply


def copies_hold_no_secret(lamp, reply):
    link = re.search(r"\S+ccl_\S+", text(reply))[0]
    ctl("sara", "case", "forward", lamp, "--to", "maker@kund.example", "--entry", "1", "--text", f"Known? {link}")
    forward = post.take("maker")
    assert "ccl_" not in text(forward) and re.search(r"From: ann@kund.example\nDate: 20\d\d-", text(forward)), text(forward)
    assert "<b>dark</b>" in forward.get_body("html").get_content()
    ctl("sara", "case", "comment", lamp, "--text", "Ben, do you approve?", "--cc", "ben@kund.example")
    told = text(post.take("ben"))
    assert "> It is dark" in told and "> Which room?" in told and "staff" not in told and "Known" not in told, told
    ctl("sara", "case", "comment", lamp, "--text", "Thank you.")
    assert "dark" not in text(post.take("ben"))
    post.take("ann"), post.take("ann")
    until("four copies in Sent", lambda: len(post.files("help", "Sent")) == 4)
    copies = [text(email.message_from_bytes(path.read_bytes(), policy=email.policy.default)) for path in post.files("help", "Sent")]
    assert any("Which room?" in copy and "/case#" in copy for copy in copies) and not any("ccl_" in copy for copy in copies)


def replies_are_found(lamp, reply):
    entries = len(history(lamp))
    put("help/.Junk", letter("Re: Lamp", "The kitchen.", answers=reply))
    put("help", reply)
    put("help", letter("Re: Lamp", f"And the hall.\n\nOn Monday, Help wrote:\n> Which room?\n> [Case {lamp}]\n"))
    until("both replies", lambda: {"The kitchen.", "And the hall."} <= {entry.get("text") for entry in history(lamp)})
    assert len(history(lamp)) == entries + 2, "our own email came back into the case"
    assert len(post.files("help", "Junk")) == 1 and not cases("Spam")


def other_queues_get_their_email():
    connect("billing")
    notice = letter("Notice", "I give notice.")
    put("help", notice)
    case("Notice")
    put("billing", notice), put("billing", notice)
    put("billing", letter("Invoice", "Was it paid?", "bo", "billing"))
    case("Invoice")
    assert sorted(found["queue"] for found in cases("Notice")) == ["billing", "help"]
    ctl("admin", "mailbox", "remove", "billing@example.com")


def another_cluster_keeps_its_thread():
    ctl("admin", "queue", "set", "help", "--acknowledge")
    theirs = letter("Order", "A lamp, please.", "cy")
    theirs.replace_header("Message-ID", "<0000000000000.4.1.0123456789abcdef0123@kund.example>")
    put("help", theirs)
    assert post.take("cy")["In-Reply-To"].strip() == theirs["Message-ID"]


def closing_waits_for_the_mailbox(lamp):
    ctl("admin", "settings", "set", "reopen-window", "1s")
    reconfigure("password=open-sesame", "password=another")
    until("the server's words", lambda: "AUTHENTICATIONFAILED" in problem())
    other = case("Invoice")
    ctl("sara", "case", "take", other)
    for one, customer in ((lamp, "ann"), (other, "bo")):
        ctl("sara", "case", "propose-solution", one, "--note", "Fuse", "--message", "It works.")
        post.take(customer)
    until("a queue without a mailbox closes", lambda: cases("Invoice")[0]["status"] == "closed")
    assert cases("Lamp")[0]["status"] == "resolved" and failures("dovecot.log", "auth failed") == 1
    (cluster.work / "sending").write_text(PASSWORD)
    connect("help", "--smtp-password-file", "sending", password="another")
    until("the closing", lambda: cases("Lamp")[0]["status"] == "closed", 20)


def kept_original_is_copied_once():
    """The server has no MOVE, and lets the user copy but not delete."""
    until("an empty inbox", lambda: not post.files("help"))
    (post.work / "acl").write_text("* owner lrwsipk\n")
    reconfigure("protocols =", f"imap_capability = IMAP4rev1 IDLE UIDPLUS\nmail_plugins = acl\nplugin {{\n  acl = vfile:{post.work}/acl\n}}\nprotocols =")
    before = len(post.files("help", "Cases"))
    for title in ("Kept 1", "Kept 2", "Kept 3"):
        put("help", letter(title, "Hello."))
        case(title)
        until("the problem", lambda: "can't be moved" in problem())
    assert len(post.files("help", "Cases")) <= before + 3, "copies without end"
    reconfigure("mail_plugins = acl", "")
    until("an empty inbox", lambda: not post.files("help") and not problem())
    assert len(post.files("help", "Cases")) == before + 3


def email_that_kills_twice_is_refused():
    large = letter("Large", "Here.")
    large.add_attachment(os.urandom(6_000_000), "application", "zip", filename="a.zip")
    put("help", large), put("help", letter("Behind", "Hello."))
    for has_begun in (lambda: any(file.execute("SELECT 1 FROM chunks").fetchone() for file in cluster.files(1)),
                      lambda: "retrying an interrupted email import" in cluster.log(1)):
        until("the import has begun", has_begun)
        cluster.stop(1, signal.SIGKILL)
        cluster.launch(1, *OPTIONS)
    cluster.await_node(1)
    case("Behind")
    until("the folder Refused", lambda: post.files("help", "Refused") and "Refused" in problem())
    assert "begun twice" in ctl("admin", "intake", "refused")[0]["reason"] and not cases("Large")


with MailSystem() as post, Cluster() as cluster:
    cluster.start([1], *OPTIONS)
    cluster.add("sara", "--role", "supervisor")
    ctl("admin", "settings", "set", "desk-address", "https://desk.example.com")
    ctl("admin", "queue", "add", "help", "--team", "default", "--service-level", "first-answer 2h")
    ctl("admin", "queue", "add", "billing", "--team", "default")
    lamp = old_email_waits_for_the_admin()
    reply = refused_sending_pauses(lamp)
    copies_hold_no_secret(lamp, reply)
    replies_are_found(lamp, reply)
    other_queues_get_their_email()
    another_cluster_keeps_its_thread()
    print("mailboxes: old email, a refused sign-in, Junk, Sent and threads hold")
    if "--failures" in sys.argv:
        closing_waits_for_the_mailbox(lamp)
        kept_original_is_copied_once()
        email_that_kills_twice_is_refused()
        print("mailboxes: a changed password, a refused move and two crashes hold")
