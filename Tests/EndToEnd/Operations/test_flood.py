"""One stranger sends their worst requests. The node grows little, and the others can work."""
import collections
import concurrent.futures
import http.client
import json
import os
import pathlib
import re
import time
import urllib.parse

import pytest

from cluster import CASENODE, DESK, until
from mailsystem import text

MB = 1_000_000
STRANGER, HONEST = "127.0.0.2", "127.0.0.3"
MAILBOXES, CHATS = 8, 4
SECONDS = int(os.environ.get("CASECLUSTER_FLOOD_SECONDS", 600))


def noise(size):
    """Words that never repeat, which cost the search index most."""
    return os.urandom(size // 9 * 4).hex(" ", 4)


class Browser:
    def __init__(self, cluster, source, protocol):
        self.access = protocol("v1.access_pb2")
        self.connection = http.client.HTTPConnection(cluster.address(1, DESK), timeout=60, source_address=(source, 0))

    def post(self, path, body, headers):
        try:
            self.connection.request("POST", path, body, headers)
            response = self.connection.getresponse()
            return response.status, response.read()
        except (ConnectionError, http.client.HTTPException):  # The node may hang up on a body that it has refused.
            self.connection.close()
            return 0, b""

    def send(self, call, token, **fields):
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
        return self.post(f"/casecluster.v1.{call}", json.dumps(fields), headers)

    def call(self, call, token, **fields):
        status, answer = self.send(call, token, **fields)
        assert status == 200, answer
        return json.loads(answer)

    def send_access(self, method, **fields):
        """The service Access is internal, so it has no JSON."""
        body = getattr(self.access, f"{method}Request")(**fields).SerializeToString()
        return self.post(f"/casecluster.v1.Access/{method}", body, {"Content-Type": "application/proto"})

    def form(self, message):
        body = urllib.parse.urlencode({"email": "eve@evil.example", "message": message})
        return self.post("/form/shop", body, {"Content-Type": "application/x-www-form-urlencoded"})

    def chat(self):
        return self.call("Visitors/Start", None, widget="shop", idempotency_key=os.urandom(16).hex(), text="My parcel is late")

    def sign_in(self, name, relay):
        """Returns the session of an emailed link, the link, and a case."""
        assert self.send_access("RequestLink", email=f"{name}@kund.example", for_customer=True)[0] == 200
        mail = until("the link arrives", lambda: next((mail for to, mail in relay.mails if to == name), None))
        link = {"secret": re.search(r"/my/signin#(\S+)", text(mail))[1]}
        token = self.access.SignInToken.FromString(self.send_access("OpenLink", **link)[1]).token
        return token, link, self.call("Cases/Create", token, message="Hello")["id"]


def attacks(browser, token, link, case, chat):
    """Each kind of request, by name."""
    def execute(**fields):
        return browser.send("Cases/Execute", token, **{"case_id": case} | fields)

    return {
        "long reply": lambda: execute(reply={"text": noise(250_000)}),
        "short reply": lambda: execute(idempotency_key=os.urandom(16).hex(), reply={"text": "x"}),
        "refused by the shard": lambda: execute(note={"text": noise(250_000)}),
        "long Cc": lambda: execute(reply={"text": "x"}, cc=[noise(1_000_000)]),
        "long case": lambda: browser.send("Cases/Create", token, message=noise(250_000)),
        "short case": lambda: browser.send("Cases/Create", token, message="x"),
        "preference": lambda: browser.send("Directory/SetPreferences", token, language="sv"),
        "list": lambda: browser.send("Cases/List", token),
        "history": lambda: browser.send("Cases/ListEntries", token, case_id=case),
        "form": lambda: browser.form(noise(250_000)),
        "new chat": lambda: browser.send("Visitors/Start", None, widget="shop", idempotency_key=os.urandom(16).hex(), text=noise(4_000)),
        "find a chat": lambda: browser.send("Visitors/Resume", None, widget="shop", guest_case=case, guest_key=os.urandom(16).hex()),
        "line": lambda: browser.send("Visitors/Send", chat, text=noise(4_000)),
        "new link": lambda: browser.send_access("RequestLink", email=f"{os.urandom(20).hex()}@evil.example", for_customer=True),
        "used link": lambda: browser.send_access("OpenLink", **link),
        "wrong token": lambda: browser.send("Cases/List", "cct_" + os.urandom(30).hex()),
        "help": lambda: browser.send("HelpCenter/Search", None, query=noise(4_000)),
    }


def sizes(cluster):
    """The bytes of the node's store, and of its memory."""
    status = pathlib.Path(f"/proc/{cluster.processes[1].pid}/status").read_text()
    return int(cluster.run("du", "-sk", "data-1/store").split()[0]) << 10, int(re.search(r"RssAnon:\s*(\d+)", status)[1]) << 10


@pytest.mark.release(job="flood")
@pytest.mark.timeout(3_600)
@pytest.mark.parametrize("only", [None, ("short reply", "used link")], ids=["all", "keys"])  # Long requests leave no budget for keys.
def test_a_strangers_worst_requests_leave_little_and_stop_nobody(cluster, relay, protocol, only):
    cluster.servers = lambda _: cluster.address(1)
    cluster.start([1], program=["env", "LD_PRELOAD=libjemalloc.so.2", *CASENODE])  # A debug build lacks the released allocator.
    for line in ("queue set default --address help@example.com", "widget add shop", f"settings set email-relay {relay.url}",
                 "settings set public-url https://desk.example.com"):
        cluster.ctl("admin", *line.split())
    cluster.add("sam", "--role", "supervisor")
    honest, stranger = Browser(cluster, HONEST, protocol), Browser(cluster, STRANGER, protocol)
    ann, _, own = honest.sign_in("ann", relay)
    audited, before = cluster.ctl("admin", "audit", "list"), sizes(cluster)

    sessions = [stranger.sign_in(f"eve{number}", relay) for number in range(MAILBOXES)]
    chats = [stranger.chat()["token"] for _ in range(CHATS)]
    assert stranger.form(noise(250_000))[0] == 303
    end = time.monotonic() + SECONDS

    def flood(number):
        kinds, counts = attacks(Browser(cluster, STRANGER, protocol), *sessions[number], chats[number % CHATS]), collections.Counter()
        while time.monotonic() < end:
            counts.update((name, attack()[0]) for name, attack in kinds.items() if not only or name in only)
        return counts

    with concurrent.futures.ThreadPoolExecutor(MAILBOXES) as pool:
        counts = sum(pool.map(flood, range(MAILBOXES)), collections.Counter())
    store, memory = (after - size for after, size in zip(sizes(cluster), before))
    for (name, status), count in sorted(counts.items()):
        print(f"{count:8} {name}: {status}")
    print(f"{counts.total()} requests in {SECONDS} s; the store grew by {store / MB:.1f} MB, the memory by {memory / MB:.1f} MB")
    assert counts["short reply" if only else "long reply", 200], "the requests are well-formed"
    assert store + memory < 50 * MB
    assert cluster.ctl("admin", "audit", "list") == audited

    honest = Browser(cluster, HONEST, protocol)
    honest.call("Cases/Execute", ann, case_id=own, reply={"text": "Any news?"})
    honest.call("Visitors/Send", honest.chat()["token"], text="Anybody there?")
    assert honest.form("My lamp is dark")[0] == 303
    cluster.ctl("sam", "case", "reply", own, "We are on it.")
    token = cluster.ctl("admin", "token", "issue", "sam")[0]
    cluster.ctl("admin", "token", "revoke", token["id"])
