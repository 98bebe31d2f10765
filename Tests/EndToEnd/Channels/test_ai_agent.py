"""The built-in AI agent answers each chat once while nodes die."""
import concurrent.futures
import secrets
import signal

import grpc
import pytest

from cluster import NODES, until

AI = "AI agent"
# Slug: title, text, example question and switches.
ARTICLES = {
    "fuse": ("Change a fuse", "Turn the lamp **off**, and change the fuse.", "My lamp is dark and the fuse has blown", "--public", "--ai-approved"),
    "parcel": ("Track a parcel", "Follow the link in your receipt.", "Where is my parcel with the shade", "--public", "--ai-approved"),
    "returns": ("Return a parcel", "Use the label in the box.", "How do I return my parcel with the shade", "--public", "--ai-approved"),
}
DARK = ARTICLES["fuse"][2]


class HelpDesk:
    """A queue with the AI agent, and callers who repeat a call under its key while nodes fail."""

    def __init__(self, cluster, protocol, relay, nodes):
        self.cluster, self.protocol, self.nodes = cluster, protocol, list(nodes)
        for slug, (title, text, question, *switches) in ARTICLES.items():
            self.ctl("article", "add", slug, "--title", title, "--text", text, "--question", question, *switches)
        self.ctl("queue", "set", "default", "--address", "support@example.com", "--ai-agent")
        self.ctl("widget", "add", "shop")
        for setting in (("email-relay", relay.url), ("public-url", "https://desk.example.com"), ("ai-chat-wait", "1m"), ("visitor-cases", "300"),
                        ("chat-email-delay", "1h"), ("trusted-email-server", "mx.example.com")):
            self.ctl("settings", "set", *setting)
        self.tokens = {}
        for name, role in ("sam", "supervisor"), ("door", "intake"):
            cluster.add(name, "--role", role)
            self.tokens[name] = cluster.token_file(name).read_text().strip()
        self.channels = {node: grpc.insecure_channel(cluster.address(node), [("grpc.enable_http_proxy", 0)]) for node in nodes}
        self.model = protocol("v1.model_pb2")

    def ctl(self, *words):
        return self.cluster.ctl("admin", *words, nodes=self.nodes)

    def call(self, service, method, message, token, **fields):
        request = getattr(self.protocol(f"v1.{service.lower()}_pb2"), message)(**fields)

        def attempt():
            stub = getattr(self.protocol(f"v1.{service.lower()}_pb2_grpc"), f"{service}Stub")(self.channels[self.nodes[0]])
            try:
                return [getattr(stub, method)(request, metadata=[("authorization", f"Bearer {token}")] if token else [], timeout=20)]
            except grpc.RpcError as error:
                assert error.code() in (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED), error
        return until(method, attempt)[0]

    def start(self, text):
        return self.call("Visitors", "Start", "StartRequest", None, widget="shop", idempotency_key=secrets.token_hex(), text=text)

    def entries(self, case):
        return self.call("Cases", "ListEntries", "ListEntriesRequest", self.tokens["sam"], case_id=case).entries

    def settled(self, case):
        """Waits until the AI agent has had its turn. Returns why it escalated, if it did, and its public messages."""
        def done():
            entries = self.entries(case)
            reasons = [self.model.HandOverReason.Name(entry.hand_over).removeprefix("HAND_OVER_REASON_") for entry in entries if entry.hand_over]
            turns = [entry.author.id for entry in entries if entry.author.id == AI or entry.role == self.model.ROLE_REQUESTER]
            sent = [entry.text for entry in entries if entry.author.id == AI and entry.kind == self.model.ENTRY_KIND_REPLY]
            return (reasons or turns[-1:] == [AI]) and ("".join(reasons), sent)
        return until(f"the AI agent has handled {case}", done, seconds=120)


@pytest.mark.parametrize("deaths", [1, pytest.param(2, marks=pytest.mark.release(job="channels"))])
def test_no_chat_gets_two_answers_or_none_when_the_coordinator_dies(cluster, protocol, relay, deaths):
    cluster.start(NODES, "--shards", "3", *cluster.peers())
    desk = HelpDesk(cluster, protocol, relay, NODES)
    until("all nodes are members", lambda: None not in cluster.versions()[1])

    def create(number):
        text = DARK if number % 2 else "Hi"
        return text, desk.start(text).id

    with concurrent.futures.ThreadPoolExecutor(16) as threads:
        made = []
        for _ in range(deaths):
            victim = until("there is a coordinator", lambda: cluster.ctl("admin", "cluster", "status")[0]["coordinator"])
            desk.nodes = [node for node in NODES if node != victim]
            made += [threads.submit(create, number) for number in range(len(made), len(made) + 100)]
            made[-60].result()
            cluster.stop(victim, signal.SIGKILL)
            concurrent.futures.wait(made)
            cluster.start([victim], *cluster.peers())
            until("the node is back", lambda: None not in cluster.versions()[1])
    cases = [future.result() for future in made]
    assert len({case for _, case in cases}) == 100 * deaths
    # The second round finds an answer that was repeated late.
    for text, case in cases * 2:
        reason, sent = desk.settled(case)
        # On a slow machine, two minutes may have passed since the answer.
        assert reason in ("", "NO_REPLY") and len(sent) == 1 and ("Change a fuse" in sent[0]) == (text == DARK), case
