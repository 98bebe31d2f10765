"""Three nodes send scheduled replies through Exim, and read the customers' answers from Dovecot."""
import contextlib
import datetime
import signal
import time

import pytest

from cluster import NODES, Refused, until
from mailsystem import PASSWORD, SERVERS, letter, parse, text

SHARDS = 3


class Desk:
    def __init__(self, cluster, post):
        self.cluster, self.post, self.count = cluster, post, 0
        self.options = ["--shards", str(SHARDS), *cluster.peers(), "--console-listen-port", "off"]
        cluster.start(NODES, *self.options)
        cluster.add("sara", "--role", "supervisor")
        cluster.ctl("admin", "mailbox", "add", "help@example.com", *SERVERS, "--password-file", "-", text=PASSWORD)

    def case(self, *words):
        return self.cluster.ctl("sara", "case", *words)

    def arrive(self, mail):
        self.count += 1
        self.post.put("help", self.count, bytes(mail))

    def ask(self, names):
        """Each customer sends an email. Returns their emails and cases."""
        mails = {name: letter(name, "Where is my lamp?", name) for name in names}
        for mail in mails.values():
            self.arrive(mail)

        def cases():
            found = {case["title"]: case["id"] for case in self.case("list", "--all") if case["title"] in mails}
            return len(found) == len(mails) and found
        return mails, until("the cases", cases)

    def arrivals(self, name):
        """The times at which the scheduled reply reached a customer's mailbox."""
        return [path.stat().st_mtime for path in self.post.files(name) if "It has left." in text(parse(path.read_bytes()))]

    def schedule(self, quiet, lead):
        """Schedules replies to new customers, for a time that is still `lead` seconds away afterwards. A slow machine gets a new try."""
        for factor in (1.5, 4, 16):
            mails, cases = self.ask([f"c{self.count + index}" for index in range(quiet + 1)])
            began = time.time()
            leader = self.cluster.ctl("admin", "cluster", "status")[0]["coordinator"]
            due = round(time.time() + lead + 0.5 + factor * len(cases) * (time.time() - began), 3)
            with contextlib.suppress(Refused):
                for case in cases.values():
                    self.case("send-later", case, "It has left.", "--at", datetime.datetime.fromtimestamp(due, datetime.UTC).isoformat())
                if time.time() < due - lead:
                    return mails, cases, leader, due
            assert time.time() >= due - lead, "a reply was refused, although its time was in the future"
        pytest.fail("the replies could not be scheduled in time")


def send_round(desk, quiet, kill_before):
    """Schedules replies to `quiet` customers and to one who writes again. Returns the seconds by which each email was late."""
    cluster = desk.cluster
    mails, cases, leader, due = desk.schedule(quiet, kill_before or 0.2)
    hasty, *names = mails
    time.sleep(max(0, due - (kill_before or 0.2) - time.time()))
    if kill_before:
        cluster.stop(leader, signal.SIGKILL)
    # After a kill, this email waits in the mailbox until the next coordinator reads it.
    desk.arrive(letter(f"Re: {hasty}", "Never mind.", hasty, answers=mails[hasty]))
    was_first = time.time() < due
    until("the emails", lambda: all(desk.arrivals(name) for name in names))
    until("the outbox is empty", lambda: not cluster.ctl("sara", "email", "list"))
    if was_first:
        reply = until("the draft", lambda: (found := desk.case("show", cases[hasty])[0]["scheduled_reply"])["is_draft"] and found)
        assert (reply["hold_reason"], reply["message"]["text"]) == ("new_message", "It has left.") and not desk.arrivals(hasty)
    lateness = []
    for name in names:
        [arrival] = desk.arrivals(name)
        [sent] = [entry for entry in desk.case("history", cases[name]) if entry["kind"] == "reply" and entry["author"]["id"] == "sara"]
        assert datetime.datetime.fromisoformat(sent["created_at"]).timestamp() >= due - 0.001 and arrival >= due - 0.02, "early"
        lateness.append(arrival - due)
    return leader, lateness


@pytest.mark.parametrize("kills, quiet", [
    ([0.4], 2),
    pytest.param([None, None, None, 3, 2, 1, 0.5, 0.25, 0.1, 0.02], 6, marks=[pytest.mark.release(job="mail"), pytest.mark.timeout(900)]),
])
def test_a_scheduled_email_leaves_once_and_never_early_unless_the_customer_wrote(post, cluster, kills, quiet):
    desk, killed = Desk(cluster, post), None
    for kill_before in kills:
        if killed:
            cluster.start([killed], *desk.options)
            until("the node is back", lambda: None not in cluster.versions()[1])
        leader, lateness = send_round(desk, quiet, kill_before)
        killed = kill_before and leader
        what = f"coordinator killed {kill_before} s before" if kill_before else "no kill"
        print(f"{what}: {len(lateness)} emails arrived {min(lateness):.2f} to {max(lateness):.2f} s after their time", flush=True)
