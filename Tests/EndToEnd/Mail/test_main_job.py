"""The main job on real emails: from a mailbox through the desk to the archive, on three nodes of which one is killed."""
import os
import pathlib
import re
import signal

import pytest

from cluster import NODES, until
from mailsystem import PASSWORD, SERVERS, parse, text
from stage import Screen

EMAILS = pathlib.Path(os.environ.get("CASECLUSTER_SHARED", "/nowhere")) / "intake/mail"
REPLY, SOLUTION = "Which lamp is dark?", "Please change the fuse."


@pytest.mark.skipif(not EMAILS.exists(), reason="needs the folder that CASECLUSTER_SHARED names")
def test_an_email_is_answered_resolved_and_archived_although_a_node_is_killed(post, rig, browser):
    rig.found()
    rig.add("eva", "--team", "default")
    rig.ctl("admin", "mailbox", "add", "help@example.com", *SERVERS, "--password-file", "-", text=PASSWORD)
    paths = sorted(EMAILS.glob("*.eml"))
    for number, path in enumerate(paths):
        post.put("help", number, path.read_bytes())
    until("every email is taken", lambda: not post.files("help"))
    cases = rig.ctl("sara", "case", "list", "--all")
    assert [mail["From"] for mail in post.mails("help", "Rejected")] == ["postmaster@netpar.com.br"], "only the bounce is rejected"
    assert len(cases) == len(post.files("help", "Cases")) == len(paths) - 1
    [case] = [found["id"] for found in cases if found["requester"]["email"] == "bob@example.com"]

    victim = rig.ctl("admin", "cluster", "status")[0]["coordinator"]
    desk = re.search(r"desk: (https?://[\w.:]+)", rig.log(next(node for node in NODES if node != victim)))[1]
    secret = rig.ctl("admin", "token", "issue", "eva", "--single-use")[0]["secret"]
    eva = Screen(browser, f"{desk}/signin#{secret}", ignore_https_errors=True)
    eva.page.goto(f"{desk}/desk/unassigned")
    eva.page.locator(f"#case-{case} a").click()
    eva.see("Hello")
    eva.write(REPLY)
    eva.press("Send and keep open")
    eva.see(REPLY, "#pending")
    rig.stop(victim, signal.SIGKILL)
    eva.send_now()
    eva.see(REPLY)
    reply = post.take("bob")
    assert REPLY in text(reply) and reply["In-Reply-To"] == parse((EMAILS / "reply_android.eml").read_bytes())["Message-ID"]

    rig.set("reopen-window", "2s")
    rig.set("archive-time", "every 1s")
    eva.write(SOLUTION)
    eva.send("Send and resolve")
    assert SOLUTION in text(post.take("bob"))
    until("the case is archived", lambda: rig.case("show", case)["status"] == "archived")
    history = rig.ctl("sara", "case", "history", case)
    assert [entry["text"] for entry in history if entry.get("text") in (REPLY, SOLUTION)] == [REPLY, SOLUTION]
    statuses = ["open", "resolved", "closed", "archived"]
    assert [entry["new_value"] for entry in history if entry["kind"] == "status" and entry["new_value"] in statuses] == statuses
    assert {found["id"] for found in rig.ctl("sara", "case", "list", "--all")} | {case} == {found["id"] for found in cases}
    until("the outbox is empty", lambda: not rig.ctl("sara", "email", "list"))
    assert not post.files("bob"), "an email came twice"
