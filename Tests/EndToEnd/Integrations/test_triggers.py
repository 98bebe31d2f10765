"""Triggers on changes and on time, counted from outside while nodes are killed, and against Exim and Dovecot."""
import collections
import concurrent.futures
import contextlib
import datetime
import http.client
import os
import pathlib
import signal
import time

import pytest

from cluster import CASENODE, NODES, until
from crm import Api
from mailsystem import PASSWORD, SERVERS, letter, text

HOUR = 3_600
RELEASE = [pytest.mark.release(job="triggers"), pytest.mark.timeout(3_600)]


def seconds(time_text):
    return datetime.datetime.fromisoformat(time_text).timestamp()


def call(cluster, name, key, **fields):
    """Calls as Sam through any node that answers."""
    def attempt():
        for node in NODES:
            api = Api(cluster, "sam", node)
            with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(api.connection):
                status, answer = api.send(name, fields | ({"idempotency_key": key} if key else {}))
                assert status in (200, 429, 503, 504), answer
                if status == 200:
                    return answer
    return until(f"{name} is answered", attempt)


def add(cluster, name, **fields):
    call(cluster, "Triggers/Put", None, trigger={"name": name, **fields})


def restart(cluster, nodes, *options, shift):
    for node in nodes:
        if node in cluster.processes:
            cluster.stop(node)
    cluster.start(nodes, *options, program=[*cluster.shifted(seconds=shift), *CASENODE])


@pytest.mark.parametrize("cases, kills", [(12, True), pytest.param(1_000, True, marks=RELEASE), pytest.param(1_000, False, marks=RELEASE)])
def test_each_trigger_acts_once_on_each_change_and_each_wait(cluster, cases, kills):
    """Each case has ten changes and one wait."""
    def change(case):
        for number in range(10):
            call(cluster, "Cases/Execute", f"{case} {number}", case_id=case, update={"priority": "low" if number % 2 else "high"})

    def history(case):
        return call(cluster, "Cases/ListEntries", None, case_id=case)["entries"]

    def notes(case):
        return collections.Counter(entry["text"] for entry in history(case) if entry["kind"] == "note")

    def kill():
        node = until("a coordinator", lambda: call(cluster, "Cluster/Status", None)["coordinator"])
        cluster.stop(node, signal.SIGKILL)
        restart(cluster, [node], *options, shift=shift)

    options, killed = [*cluster.peers(), "--shards", "16" if cases > 100 else "3"], 0
    cluster.start(NODES, *options)
    cluster.add("sam", "--role", "supervisor")
    for priority in ("high", "low"):
        add(cluster, priority, when="updated", changes=["priority"], priorities=[priority], note=priority)
    add(cluster, "wait", when="time_in_status", hours=1, statuses=["new"], note="wait")
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        began = time.time()
        made = list(pool.map(lambda number: call(cluster, "Cases/Create", f"case {number}", requester={"name": "Ann"}, message="Hello.")["id"], range(cases)))
        # The small run can't wait for a second scan, so its waits have ended when the nodes start.
        shift = HOUR + 60 if cases < 100 else HOUR - (time.time() - began) - 20
        restart(cluster, NODES, *options, shift=shift)
        load = [pool.submit(change, case) for case in made]
        while kills:
            kill()
            killed += 1
            if not concurrent.futures.wait(load, timeout=4).not_done:
                break
        for done in load:
            done.result()
    for case in made:
        until("the triggers have acted", lambda: notes(case).total() >= 11, 300)
    if kills:
        # A new coordinator repeats the last changes and all waits, and then gets to a new change in each shard.
        kill()
        for case in made[:50]:
            call(cluster, "Cases/Execute", f"{case} last", case_id=case, update={"priority": "high"})
        for case in made[:50]:
            until("the last change is answered", lambda: notes(case)["high"] >= 6)
    on_change, on_time = [], []
    for number, case in enumerate(made):
        entries = history(case)
        written = [entry for entry in entries if entry["kind"] == "note"]
        assert [entry["text"] for entry in written if entry["text"] != "wait"] == ["high", "low"] * 5 + ["high"] * (kills and number < 50)
        (wait,) = [entry for entry in written if entry["text"] == "wait"]
        on_time.append(seconds(wait["created_at"]) - seconds(entries[0]["created_at"]) - HOUR)
        causes = [entry for entry in entries if entry["field"] == "priority"]
        on_change += [seconds(note["created_at"]) - seconds(cause["created_at"]) for cause, note in zip(causes, [e for e in written if e != wait])]
    assert min(on_time) >= 0, "a wait has ended early"
    p99 = sorted(on_change)[len(on_change) * 99 // 100]
    print(f"{len(on_change)} changes, {len(on_time)} waits, {killed} kills: a change's p99 is {p99:.3f} s, the latest wait {max(on_time):.0f} s")
    assert kills or (p99 < 2 and max(on_time) < 90)


def test_one_email_leaves_for_an_auto_responder_and_none_for_a_reply_that_waits_in_the_mailbox(post, cluster):
    def nudges(name):
        return [mail for mail in post.mails(name) if text(mail).startswith("Nudge")]

    def entries(name):
        return cluster.ctl("sam", "case", "history", cases[name])

    def automatic_replies():
        return [entry for entry in entries("away") if entry["kind"] == "note" and "I am away" in entry["text"]]

    cluster.start([1], "--shards", "1")
    cluster.add("sam", "--role", "supervisor")
    cluster.ctl("admin", "mailbox", "add", "help@example.com", *SERVERS, "--password-file", "-", text=PASSWORD)
    call(cluster, "Directory/PutSavedReply", None, saved_reply={"name": "nudge", "text": "Nudge."})
    add(cluster, "Remind", when="time_in_status", hours=24, statuses=["pending"], saved_reply="nudge")
    add(cluster, "Thank", when="customer_replied", words=["away"], saved_reply="nudge")
    mails = {name: letter(name, "Where is my lamp?", name) for name in ("away", "ann")}
    for mail in mails.values():
        post.send(mail)
    cases = until("the cases", lambda: len(found := {case["title"]: case["id"] for case in cluster.ctl("sam", "case", "list")}) == 2 and found)
    for case in cases.values():
        cluster.ctl("sam", "case", "request-info", case, "Which lamp?")
    until("the questions have left", lambda: not cluster.ctl("sam", "email", "list") and automatic_replies())
    before = len(automatic_replies())
    cluster.stop(1)
    post.send(letter("Re: ann", "The red one.", "ann", answers=mails["ann"]))
    until("the reply is in the mailbox", lambda: post.files("help"))
    restart(cluster, [1], shift=25 * HOUR)
    until("the auto-responder has answered the trigger's email", lambda: nudges("away") and len(automatic_replies()) > before)
    until("the outbox is empty", lambda: not cluster.ctl("sam", "email", "list"))
    assert (len(nudges("away")), len(nudges("ann"))) == (1, 0)
    assert [cluster.ctl("sam", "case", "show", cases[name])[0]["status"] for name in mails] == ["pending", "open"]
    assert [entry["text"] for name in mails for entry in entries(name) if entry["field"] == "triggers"] == ["Remind"]


def test_triggers_run_in_a_process_whose_kernel_timers_faketime_has_shifted(cluster):
    def tags():
        return Api(cluster, "sam")("Cases/Get", case_id=case)["tags"]

    cluster.start([1], "--shards", "1")
    cluster.add("sam", "--role", "supervisor")
    case = Api(cluster, "sam").create()
    add(cluster, "wait", when="time_in_status", hours=1, statuses=["new"], add_tags=["waited"])
    cluster.stop(1)
    shifted = cluster.shifted(days=29)  # More than most uptimes, and a node still trusts its clock.
    cluster.start([1], program=[*shifted[shifted.index("faketime"):], *CASENODE])
    until("the wait ends", lambda: tags() == ["waited"])


def test_a_restored_cluster_repeats_no_run_and_answers_new_changes(cluster):
    def runs():
        return [entry["text"] for entry in Api(cluster, "sam")("Cases/ListEntries", case_id=case)["entries"] if entry["field"] == "triggers"]

    def tag(name):
        Api(cluster, "sam")("Cases/Execute", case_id=case, add_tag={"tag": name})
        until("the trigger runs", lambda: name in runs())

    cluster.start([1], "--shards", "1")
    cluster.add("sam", "--role", "supervisor")
    for name in ("kept", "lost", "new"):
        add(cluster, name, when="updated", changes=["tags"], tags=[name], note=name)
    case = Api(cluster, "sam").create()
    tag("kept")
    cluster.ctl("admin", "backup", "create", "backup")
    cut = datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
    tag("lost")
    until("the backup has passed the cut", lambda: cluster.ctl("admin", "backup", "status")[0]["restorable_until"] > cut)
    cluster.stop(1)
    (cluster.work / "data-1/rescue.json").rename(cluster.work / "rescue.json")
    cluster.offline(1, "restore", "--rescue-file", "rescue.json", "--replace", "--at", cut)
    cluster.start([1])
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    cluster.ctl("admin", "cluster", "open")
    cluster.token_file("sam").unlink()
    cluster.issue("sam")
    tag("new")
    assert runs() == ["kept", "new"]


@pytest.mark.parametrize("cases", [pytest.param(100_000, marks=RELEASE)])
def test_200_triggers_cost_an_idle_node_under_two_percent_of_a_core(cluster, cases):
    def create(count):
        sam = Api(cluster, "sam")
        for _ in range(count):
            sam.create(requester={"name": "Ann"})

    def load():
        """The node's share of a core, over two scans."""
        def used():
            fields = pathlib.Path(f"/proc/{cluster.processes[1].pid}/stat").read_text().rpartition(")")[2].split()
            return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
        before = used()
        time.sleep(120)
        return (used() - before) / 120

    cluster.start([1], "--shards", "16")
    cluster.add("sam", "--role", "supervisor")
    cluster.ctl("admin", "settings", "set", "business-hours", "mon-fri 08:00-17:00")
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        list(pool.map(create, [cases // 16] * 16))
    load()  # The search index catches up.
    without = load()
    for number in range(199):  # A new desk has one, the spam filter.
        moment = {"when": "time_in_status", "hours": number + 1, "business_hours": number % 2 == 0} if number % 4 else {"when": "customer_replied"}
        add(cluster, f"t{number}", statuses=["new"], tags=[f"t{number}"], note="Look.", **moment)
    with_triggers = load()
    print(f"{cases} live cases: {without:.2%} of a core without triggers, {with_triggers:.2%} with 200")
    assert with_triggers - without < 0.02
