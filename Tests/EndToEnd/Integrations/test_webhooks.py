"""Webhooks, against a receiver that verifies with the specification's own library."""
import collections
import concurrent.futures
import contextlib
import datetime
import http.client
import itertools
import json
import pathlib
import re
import signal
import socket
import time

import pytest

from cluster import NODES, until
from crm import Api, Receiver


@pytest.fixture
def sam(cluster):
    """One shard puts all events into one order."""
    cluster.start([1], "--shards", "1")
    cluster.add("sam", "--role", "supervisor")
    return Api(cluster, "sam")


def email(cluster, number, text):
    head = f"From: ann@kund.example\nTo: help@example.com\nSubject: <!channel> [a](b)\nMessage-ID: <{number}@kund.example>\n"
    reply = "In-Reply-To: <1@kund.example>\n" * (number > 1)
    return cluster.ctl("mail", "intake", "email", "-", text=f"{head}{reply}\n{text}\n")[0]["id"]


def types(events):
    return [event["type"].removeprefix("case.") for event in events]


@pytest.mark.short
def test_each_webhook_gets_what_it_wants_and_may_see(cluster, sam):
    admin = Api(cluster, "admin")
    cluster.add("eva", "--team", "default")
    cluster.add("mail", "--role", "intake")
    admin("Directory/PutTeam", team={"name": "legal"})
    admin("Directory/PutQueue", queue={"name": "legal", "team": "legal"})
    sam.create(title="Before the webhooks")
    everything, own, late = Receiver(cluster, "all"), Receiver(cluster, "own", "--account", "eva"), Receiver(cluster, "late", "--paused")
    room = Receiver(cluster, "room", "--text-only", "--event", "case.customer_replied")
    hidden, case, eva = sam.create(queue="legal"), email(cluster, 1, "It is dark."), Api(cluster, "eva")
    eva.execute(case, assignToMe={})
    eva.execute(case, comment={"text": "Which lamp?"})
    email(cluster, 2, "The red one.")
    sam.execute(case, note={"text": "Again."})
    sam.execute(case, addTag={"text": "lamp"})
    events = everything.through("case.updated", case)
    assert types(events) == ["created", "created", "status_changed", "agent_replied", "customer_replied", "note_added", "updated"]
    reply = events[4]["data"]
    assert reply["types"] == ["case.customer_replied", "case.status_changed"] and reply["case"]["requester"]["address"] == "ann@kund.example"
    assert [entry["text"] for entry in reply["entries"] if entry["kind"] == "ENTRY_KIND_COMMENT"] == ["The red one."]
    assert types(own.through("case.updated", case)) == ["created", "customer_replied", "note_added", "updated"]
    line = until("the chat room's line", lambda: room.events)[0]
    assert line.keys() == {"text", "header", "arrived"} and line["text"] == f"Customer replied: “‹!channel› (a)(b)” {case}"

    sam.execute(case, delete={})
    sam.execute(case, erase={"reason": "asked for"})
    assert types(own.through("case.erased", case))[4:] == ["removed", "erased"]
    cluster.ctl("admin", "webhook", "set", "late", "--no-paused")
    assert [(event["data"]["caseId"], "case" in event["data"]) for event in late.through("case.erased", case)] == [(hidden, True), *[(case, False)] * 2]
    assert "hidden-path" not in json.dumps(admin("Directory/Changes"))

    everything.answer = lambda event: 413 if "entries" in event["data"] else 200
    sam.execute(hidden, proposeSolution={"message": "Too long for the receiver."})
    short = everything.through("case.agent_replied", hidden)[-1]["data"]
    assert short["truncated"] and "case.resolved" in short["types"]
    sam.execute(hidden, delete={})
    sam.execute(hidden, erase={"reason": "asked for"})
    assert own.through("case.erased", hidden)[-1]["data"].keys() == {"caseId", "version", "types"}


@pytest.mark.short
def test_private_and_link_local_addresses_are_refused(cluster, sam):
    def refusal(host):
        status, error = admin.send("Webhooks/Put", {"webhook": {"name": "new", "url": f"http://{host}/"}})
        assert status == 400, host
        return error["message"]

    admin = Api(cluster, "admin")
    for host in ("localhost", "a.localhost", "10.1.2.3", "2130706433", "0x7f.1", "example.com@192.168.0.1"):
        assert "private-webhooks" in refusal(host)
    receiver, elsewhere = Receiver(cluster, "crm"), socket.create_server(("127.0.0.1", 0))
    for host in ("169.254.169.254", "0xa9fea9fe", "0.0.0.0"):
        assert "never allowed" in refusal(host)
    receiver.answer, receiver.location = lambda _: 307, f"http://127.0.0.1:{elsewhere.getsockname()[1]}/"
    cluster.refuses("redirects are not followed", "admin", "webhook", "test", "crm")
    elsewhere.setblocking(False)
    pytest.raises(BlockingIOError, elsewhere.accept)

    # The check at each connection is the one that stops a name whose address has changed.
    receiver.answer = lambda _: 200
    cluster.ctl("admin", "webhook", "set", "crm", "--url", receiver.url.replace("127.0.0.1", "localhost"))
    receiver.through("case.created", sam.create())
    admin("Cluster/SetSetting", name="private-webhooks", value="off")
    sam.create()
    failing = until("the event fails", lambda: admin("Webhooks/Deliveries", name="crm").get("failing"))[0]
    assert "private address" in failing["problem"] and len(receiver.events) == 1


@pytest.mark.long
def test_a_restored_cluster_sends_nothing_until_it_is_opened_and_pauses_a_removed_webhook(cluster, sam):
    def now():
        return datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")

    receiver = Receiver(cluster, "crm")
    receiver.answer = lambda _: 503
    case = sam.create()
    cluster.ctl("admin", "webhook", "add", "former", "--url", receiver.url + "-former", "--event", "case.rated")
    cluster.ctl("admin", "backup", "create", "backup")
    cut = now()
    cluster.ctl("admin", "webhook", "remove", "former")
    removed = now()
    until("the backup has the removal", lambda: cluster.ctl("admin", "backup", "status")[0]["restorable_until"] > removed)
    cluster.stop(1)
    (cluster.work / "data-1/rescue.json").rename(cluster.work / "rescue.json")
    receiver.answer = lambda _: 200
    assert cluster.offline(1, "restore", "--rescue-file", "rescue.json", "--replace", "--at", cut)["paused_webhooks"] == ["former"]
    cluster.start([1])
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    cluster.refuses("until it is opened", "admin", "webhook", "test", "crm")
    until("the coordinator takes the webhook over", lambda: not cluster.ctl("admin", "webhook", "deliveries", "crm")[0]["failing"])
    assert not receiver.events
    assert [webhook["name"] for webhook in Api(cluster, "admin")("Webhooks/List")["webhooks"] if webhook.get("paused")] == ["former"]
    cluster.ctl("admin", "cluster", "open")
    assert receiver.through("case.created", case)[0]["id"] == "evt_2_0_1"


def write(cluster, name, count, pause=0):
    """Makes `count` changes, ten on each case, through any node that answers. Returns their cases and versions."""
    apis, written = itertools.cycle([Api(cluster, "sam", node) for node in NODES]), []

    def attempt(call, fields):
        api = next(apis)
        with contextlib.suppress(OSError, http.client.HTTPException):
            status, answer = api.send(call, fields | {"idempotencyKey": f"{name} {len(written)}"})
            assert status in (200, 429, 503, 504), answer
            return status == 200 and (answer["caseId"], int(answer["version"]))
        api.connection.close()

    for number in range(count):
        request = (("Cases/Execute", {"caseId": written[-1][0], "note": {"text": "More."}}) if number % 10
                   else ("Cases/Create", {"requester": {"name": "Ann"}, "message": "Hello."}))
        written.append(until("a change is acknowledged", lambda: attempt(*request)))
        time.sleep(pause)
    return written


@pytest.mark.timeout(1_800)
@pytest.mark.parametrize("count", [pytest.param(600, marks=pytest.mark.long), pytest.param(100_008, marks=pytest.mark.release)])
def test_no_event_is_lost_or_overtaken_while_coordinators_are_killed(cluster, count):
    def coordinator():
        return until("a coordinator", lambda: cluster.ctl("admin", "cluster", "status")[0]["coordinator"])

    def kill():
        cluster.stop(node := coordinator(), signal.SIGKILL)
        cluster.start([node], *options)

    def await_all():
        until("all events arrive", lambda: len(receiver.events) >= len(written) and written <= {event[0] for event in receiver.events}, 600)

    def megabytes():
        return int(re.search(r"RssAnon:\s*(\d+)", pathlib.Path(f"/proc/{cluster.processes[coordinator()].pid}/status").read_text())[1]) >> 10

    options, writers, written, kills = [*cluster.peers(), "--shards", "16" if count > 1_000 else "4"], 4, set(), 0
    cluster.start(NODES, *options)
    cluster.add("sam", "--role", "supervisor")
    receiver, dead = Receiver(cluster, "crm"), socket.create_server(("127.0.0.1", 0))
    receiver.keep = lambda event: ((event["data"]["caseId"], int(event["data"]["version"])), event["header"],
                                   event["arrived"] - datetime.datetime.fromisoformat(event["timestamp"]).timestamp())
    cluster.ctl("admin", "webhook", "add", "dead", "--url", f"http://127.0.0.1:{dead.getsockname()[1]}/")
    with concurrent.futures.ThreadPoolExecutor(writers) as pool:
        for third in ("calm", "away", "back"):
            receiver.answer = lambda _: None if third == "away" else 200
            began = time.time()
            load = [pool.submit(write, cluster, f"{third} {n}", count // 3 // writers, 0.01 * (third == "calm")) for n in range(writers)]
            while third != "calm" and not all(writer.done() for writer in load):
                kill()
                kills += 1
                concurrent.futures.wait(load, timeout=8)
            written.update(*(writer.result() for writer in load))
            print(f"{third}: {count / 3 / (time.time() - began):.0f} changes a second; the coordinator has {megabytes()} MB")
            if third == "calm":
                await_all()
                delays = sorted(event[2] for event in receiver.events)
                print(f"beside a receiver that hangs: p50 {delays[len(delays) // 2]:.3f} s, p99 {delays[len(delays) * 99 // 100]:.3f} s")
    await_all()
    ids, newest = {}, collections.Counter()
    for (case, version), id, _ in receiver.events:
        assert version <= newest[case] + 1, "an event has overtaken another of its case"
        newest[case] = max(newest[case], version)
        assert ids.setdefault((case, version), id) == id, "a duplicate has another id"
    assert len(set(ids.values())) == len(written) == count and receiver.unverified == 0 and kills
    assert cluster.ctl("admin", "webhook", "deliveries", "dead")[0]["waiting"] == count
    print(f"{count} events, {kills} kills, {len(receiver.events) - count} duplicates")
