"""Staff who are offline get emails. The nodes' clocks jump, so that minutes pass at once."""

import signal
import time

import pytest

from cluster import CASENODE, until
from mailsystem import letter, text

# A node follows a jump of more than a minute only when it has lasted for two seconds.
STEP_SECONDS = 4


@pytest.mark.parametrize("nodes", [[1], pytest.param([1, 2, 3], marks=pytest.mark.release(job="mail"))], ids=["one", "three"])
def test_offline_staff_get_each_event_once_and_one_email_in_ten_minutes(cluster, relay, nodes):
    shift, ahead, running = cluster.work / "shift", 0, list(nodes)

    def let_pass(seconds):
        nonlocal ahead
        ahead += seconds
        shift.with_suffix(".new").write_text(f"+{ahead}\n")
        shift.with_suffix(".new").replace(shift)

    def start(*which):
        clock = [*cluster.shifted(), "env", "-u", "FAKETIME", f"FAKETIME_TIMESTAMP_FILE={shift}", "FAKETIME_NO_CACHE=1"]
        members = cluster.peers() if len(nodes) > 1 else []
        cluster.start(which, "--shards", "2", *members, program=[*clock, *CASENODE])

    def ctl(who, *words, **options):
        return cluster.ctl(who, *words, nodes=running, **options)

    def submit(mail):
        return ctl("sam", "intake", "email", "-", text=mail.as_string())[0]

    def await_mails(count, step=31):
        """Lets time pass in steps until so many emails have come, and returns their recipients."""
        stepped_at = None

        def have_come():
            nonlocal stepped_at
            if len(relay.mails) < count and (not stepped_at or time.monotonic() > stepped_at + STEP_SECONDS):
                let_pass(step)
                stepped_at = time.monotonic()
            return len(relay.mails) >= count

        until(f"{count} emails", have_come)
        return [name for name, _ in relay.mails]

    let_pass(0)
    start(*nodes)
    until("the admin's token", lambda: any(cluster.work.glob("data-*/admin.token")))
    ctl("admin", "queue", "set", "default", "--address", "help@example.com")
    ctl("admin", "settings", "set", "email-relay", relay.url)
    ctl("admin", "settings", "set", "public-url", "https://desk.example.com")
    for name, role in ("eva", "agent"), ("quiet", "agent"), ("sam", "supervisor"), ("zed", "agent"):
        ctl("admin", "agent", "add", name, "--role", role, "--email", f"{name}@kund.example")
        ctl("admin", "token", "issue", name, "--to", f"{name}.token")
    ctl("eva", "agent", "notifications", "on")
    ctl("admin", "agent", "notifications", "on", "--name", "zed")
    ctl("admin", "agent", "preferences", "--name", "zed", "--desk-language", "sv")
    first = letter("Answered", "Secret words")
    others = [letter(title, "Secret words") for title in ("Assigned", "Mentioned", "Read", "Taken")]
    answered, assigned, mentioned, read, taken = (submit(mail)["id"] for mail in [first, *others])
    for case in answered, taken:
        ctl("eva", "case", "assign-to-me", case)
    for name in "eva", "quiet", "zed":
        ctl(name, "agent", "presence", "offline")

    ctl("sam", "case", "note", read, "@eva Secret words")
    ctl("eva", "case", "read-mention", read)
    submit(letter("Re: Answered", "Secret words", answers=first))
    ctl("sam", "case", "reassign", assigned, "--to", "eva")
    assert await_mails(1) == ["eva"]
    mail = relay.mails[0][1]
    assert mail["Auto-Submitted"] != "no" and "AutoReply" in mail["X-Auto-Response-Suppress"]
    assert "The customer replied: Answered" in text(mail) and f"https://desk.example.com/desk/mine/{assigned}" in text(mail)
    assert "Answered #1" in text(mail)
    assert text(mail).count("/desk/") == 2 and "Secret" not in mail.as_string()

    # Zed's email shows that the coordinator has seen the mention, and has held Eva's back.
    ctl("sam", "case", "note", mentioned, "@eva @quiet @zed Secret words")
    assert await_mails(2) == ["eva", "zed"]
    assert relay.mails[1][1]["Subject"].startswith("Du har nämnts: Mentioned")

    away = letter("Out of office", "Back on Monday", sender="eva")
    away["Auto-Submitted"] = "auto-replied"
    replies = [letter("Thanks", "On it", sender="private", answers=mail), letter(f"Re: {mail['Subject']}", "On it", sender="eva"), away]
    assert [submit(reply)["outcome"] for reply in replies] == ["rejected"] * 3

    coordinator = next(node for node in nodes if "became coordinator" in cluster.log(node))
    cluster.stop(coordinator, signal.SIGKILL)
    running.remove(coordinator) if len(nodes) > 1 else start(coordinator)
    assert await_mails(3, step=630) == ["eva", "zed", "eva"]
    mail = relay.mails[2][1]
    assert mail["Subject"].startswith("You were mentioned: Mentioned") and text(mail).count("/desk/") == 1

    ctl("sam", "case", "note", taken, "@zed")
    assert await_mails(4) == ["eva", "zed", "eva", "zed"]
    assert text(relay.mails[3][1]).count("/desk/") == 1
