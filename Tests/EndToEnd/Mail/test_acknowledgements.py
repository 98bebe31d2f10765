"""A case and the counters of its acknowledgement are in different shards, which can fail separately."""

import concurrent.futures
import contextlib
import itertools
import signal

import pytest

from cluster import Refused, until
from mailsystem import letter

NODES = (1, 2, 3, 4)


@pytest.mark.parametrize("role", ["intake", "integration"])
def test_a_case_that_arrives_while_some_shards_are_down_is_acknowledged(cluster, role):
    def voters():
        """Those of the system group, and those of each shard."""
        groups = {group["group"]: set(group["voters"]) for group in cluster.ctl("admin", "cluster", "status")[0]["groups"]}
        return groups.pop(0), list(groups.values())

    def submit(mail):
        """Returns the case's ID, or None if the sender must try again."""
        words = ["intake", "email", "-"] if role == "intake" else [
            "case", "create", "-", "--requester-email", mail["From"], "--idempotency-key", mail["From"]]
        with contextlib.suppress(Refused):
            return cluster.ctl("sender", *words, nodes=list(cluster.processes), text=mail.as_string())[0]["id"]

    options = ["--shards", "8", *cluster.peers()]
    cluster.start(NODES[:3], *options)
    cluster.start(NODES[3:], *options)
    cluster.add("sara", "--role", "supervisor")
    cluster.add("sender", "--role", role, *["--team", "default"] * (role == "integration"))
    cluster.ctl("admin", "queue", "set", "default", "--send-acknowledgement", "--address", "help@example.com")
    # Nothing listens there, so the emails stay in the outbox.
    cluster.ctl("admin", "settings", "set", "email-relay", f"smtp://{cluster.address(0)}")
    until("the fourth node has most of its share", lambda: sum(4 in shard for shard in voters()[1]) >= 4, 180)

    system, shards = voters()
    pairs = [set(pair) for pair in itertools.combinations(NODES, 2) if not set(pair) <= system]
    down = max(pairs, key=lambda pair: sum(pair <= shard for shard in shards))
    for node in down:
        cluster.stop(node, signal.SIGKILL)
    mails = [letter("My lamp is dark", f"It is lamp {number}.", f"kund{number}") for number in range(24)]
    with concurrent.futures.ThreadPoolExecutor(len(mails)) as senders:
        usual, cluster.call_seconds = cluster.call_seconds, 10
        assert not all(list(senders.map(submit, mails))), "some shards are down"
        cluster.call_seconds = usual
        cluster.start(down, *options)
        cases = list(senders.map(lambda mail: until("a case", lambda: submit(mail), 180), mails))
    assert sorted(email["case_id"] for email in cluster.ctl("sara", "email", "list")) == sorted(cases)
