"""Spam begins in the trash, costs no email and no statistics, and can be restored."""
import pathlib
import tempfile

import pytest

from cluster import Refused, until
from mailsystem import letter


class Desk:
    """A queue that acknowledges email, with an agent who takes cases."""

    def __init__(self, node, relay):
        self.node, self.sent = node, relay.mails
        node.ctl("queue", "set", "default", "--address", "help@example.com", "--send-acknowledgement")
        node.ctl("settings", "set", "email-relay", relay.url)
        self.tokens = {}
        for name, *options in (("sam", "--role", "supervisor"), ("eva",), ("door", "--role", "intake")):
            node.ctl("agent", "add", name, *options)
            self.tokens[name] = node.ctl("token", "issue", name)[0]["secret"]

    def ctl(self, who, *words):
        return self.node.ctl(*words, token=self.tokens[who])

    def receive(self, *mails):
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.node.work))
        for number, mail in enumerate(mails):
            (folder / f"{number:04}.eml").write_bytes(mail.as_bytes())
        return self.ctl("door", "intake", "email", str(folder))

    def created(self):
        return sum(row["created"] for row in self.ctl("sam", "stats"))

    def blocked(self):
        return [entry["name"] for entry in self.ctl("sam", "sender", "list")]


def flagged(mail):
    mail["X-Spam-Flag"] = "YES"
    return mail


@pytest.mark.parametrize("count", [6, pytest.param(1_000, marks=pytest.mark.release(job="mail"))])
def test_no_spam_is_in_a_queue_and_each_can_be_restored(node, relay, count):
    desk = Desk(node, relay)
    node.cluster.call_seconds = 300
    desk.ctl("sam", "sender", "block", "junk.example")
    spams = [letter(f"Offer {number}", "Cheap pills", sender=f"s{number}") for number in range(count)]
    for number, mail in enumerate(spams):
        mail.replace_header("From", f"s{number}@mail.junk.example") if number % 2 else flagged(mail)
    made = desk.receive(*spams)
    ids = {case["id"] for case in made}
    assert len(ids) == count and {case["status"] for case in made} == {"deleted"}
    assert desk.ctl("sam", "case", "list", "--all") == [] and desk.created() == 0

    # An ordinary email is acknowledged, so the spams have used up no limit. It is also the only email that leaves.
    [real] = desk.receive(letter("Lamp", "It is dark."))
    until("the acknowledgement is sent", lambda: desk.sent)

    # Version 1 shows that a case began in the trash, and has never been anywhere else.
    trash = desk.ctl("sam", "case", "list", "--all", "--status", "deleted")
    assert {case["id"] for case in trash} == ids
    assert {(case["version"], case["spam"]["source"]) for case in trash} == {(1, "Spam filter"), (1, "junk.example")}
    desk.ctl("sam", "case", "bulk", *ids, "--restore")
    assert {case["id"] for case in desk.ctl("eva", "case", "list", "--all")} == ids | {real["id"]}
    assert desk.created() == count + 1
    until("no email waits", lambda: not desk.ctl("sam", "email", "list"))
    assert [name for name, _ in desk.sent] == ["ann"]


def test_spam_blocks_its_sender_but_never_their_reply_to_our_email(node, relay):
    desk = Desk(node, relay)
    first = letter("Offer", "Cheap pills")
    [case] = desk.receive(first)
    _, acknowledgement = until("the acknowledgement is sent", lambda: desk.sent)[0]
    mark = ("case", "mark-spam", case["id"], "--idempotency-key", "once")
    assert desk.ctl("eva", *mark)[0]["blocked_sender"] == "ann@kund.example"
    assert desk.blocked() == ["ann@kund.example"] and desk.created() == 0
    for words in (("sender", "list"), ("sender", "unblock", "ann@kund.example"), ("sender", "block", "kund.example")):
        with pytest.raises(Refused, match="wrong-role"):
            desk.ctl("eva", *words)

    automatic = letter("Re: Offer", "Your ticket has changed", answers=first)
    automatic["Auto-Submitted"] = "auto-generated"
    made = desk.receive(letter("Re: Offer", "More", answers=first), automatic, flagged(letter("Re: Offer", "Hello?", answers=acknowledgement)))
    assert [new["status"] for new in made] == ["deleted", "deleted", "new"] and case["id"] not in [new["id"] for new in made]

    # The agent undoes the step, and a late retry of it blocks nobody.
    undo = ("case", "restore", case["id"], "--idempotency-key", "undo")
    assert desk.ctl("eva", *undo)[0]["unblocked_sender"] == "ann@kund.example"
    desk.ctl("eva", *mark)
    assert desk.blocked() == []

    # Neither a late retry of the undo lifts a later block, nor a restore of somebody else's case under this address.
    desk.ctl("eva", "case", "mark-spam", case["id"])
    desk.ctl("eva", *undo)
    other = desk.ctl("eva", "case", "create", "Lamp", "--requester-email", "bo@kund.example")[0]["id"]
    desk.ctl("eva", "case", "update", other, "--requester-email", "ann@kund.example")
    desk.ctl("eva", "case", "mark-spam", other)
    desk.ctl("sam", "case", "restore", other)
    assert desk.blocked() == ["ann@kund.example"]
    desk.ctl("eva", "case", "restore", case["id"])

    # An agent can't lift a supervisor's block. Erasing the customer does, and the audit log never had the address.
    desk.ctl("sam", "sender", "block", "Ann@Kund.example")
    desk.ctl("eva", "case", "mark-spam", case["id"])
    assert desk.ctl("eva", "case", "restore", case["id"])[0]["blocked_sender"] == "ann@kund.example"
    desk.ctl("sam", "customer", "erase", "ann@kund.example", "--yes")
    assert desk.blocked() == []
    audit = node.ctl("audit", "list")
    assert any(change["subject"] == "blocked-sender" for change in audit) and "ann@" not in str(audit)
