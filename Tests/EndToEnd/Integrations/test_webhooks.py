"""Webhooks, against a receiver that verifies with the specification's own library."""
import collections
import concurrent.futures
import contextlib
import datetime
import http.client
import itertools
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
    cluster.start([1], "--shards", "1")
    cluster.add("sam", "--role", "supervisor")
    return Api(cluster, "sam")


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
@pytest.mark.parametrize("count", [600, pytest.param(100_008, marks=pytest.mark.release(job="webhooks"))])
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
            while third != "calm":
                kill()
                kills += 1
                if not concurrent.futures.wait(load, timeout=8).not_done:
                    break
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
    assert len(set(ids.values())) == len(written) == count and receiver.unverified == 0
    until("all events wait for the dead receiver", lambda: cluster.ctl("admin", "webhook", "deliveries", "dead")[0]["waiting"] == count)
    print(f"{count} events, {kills} kills, {len(receiver.events) - count} duplicates")
