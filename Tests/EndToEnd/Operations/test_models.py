"""The optional model endpoints: their keys, drafts and summaries, and servers that are dead, silent or talk nonsense."""
import json
import subprocess
import urllib.request

import pytest

from cluster import OPERATIONS, Refused, contents, until
from models import ScriptedModel, llama

KEY = "sk-a-very-secret-key"
QUESTION = "How long does a refund take? You promised me 900 euros."


class Desk:
    """An agent, a customer's case with an internal note, and a public and an internal article."""

    def __init__(self, node):
        self.node, self.tokens = node, {}
        node.ctl("article", "add", "refunds", "--title", "Refunds", "--text", "A refund takes 14 days.", "--public",
                 "--question", "How long does a refund take?")
        node.ctl("article", "add", "goodwill", "--title", "Refunds as goodwill", "--text", "INTERNAL-ARTICLE",
                 "--question", QUESTION)
        for name, options in ("eva", []), ("robot", ["--role", "ai-agent", "--queue", "default"]):
            node.ctl("agent", "add", name, *options)
            self.tokens[name] = node.ctl("token", "issue", name)[0]["secret"]
        (node.work / "mail.eml").write_text(f"From: kim@kund.example\nSubject: My refund\n\n{QUESTION}\n")
        self.case = node.ctl("intake", "email", "mail.eml")[0]["id"]
        self.eva("case", "note", self.case, "INTERNAL-NOTE")

    def eva(self, *words):
        return self.node.ctl(*words, token=self.tokens["eva"])[0]

    def set(self, name, value):
        return self.node.ctl("settings", "set", name, "-", given=value)

    def problems(self):
        found = self.node.ctl("cluster", "status")[0]["problems"]
        return {problem["kind"]: problem["reason"] for problem in found}

    def suggest(self):
        return self.eva("assistant", "suggest", QUESTION)


def refused(reason):
    return pytest.raises(Refused, match=reason)


def a_key_is_sealed_and_stays_with_its_url(desk, model):
    node = desk.node
    with refused("once model-url is set"):
        desk.set("model-key", KEY)
    with refused("without user or query"):
        desk.set("model-url", "https://user:secret@example.com/v1")
    desk.set("model-url", model.url)
    shown = desk.set("model-key", KEY)
    node.kill()
    node.start()
    assert node.ctl("assistant", "test")[0]["setting"] == "model-url"
    assert model.requests[-1]["key"] == f"Bearer {KEY}"
    shown += node.ctl("settings", "list") + node.ctl("audit", "list")
    assert "(hidden " in json.dumps(shown) and KEY not in json.dumps(shown)
    assert not [path for path in node.work.rglob("*") if path.is_file() and KEY.encode() in contents(path)]
    desk.set("model-url", model.url + "/chat/completions")
    node.ctl("assistant", "test")
    assert model.requests[-1]["key"] is None


def a_draft_has_only_public_material_and_marks_lies(desk, model):
    before = desk.eva("case", "show", desk.case)
    model.says = "It takes 14 days [1]. You get 900 euros on Friday at https://evil.test/pay [3]."
    draft = desk.eva("assistant", "draft", desk.case)
    assert draft["text"] == "It takes 14 days. You get 900 euros on Friday at https://evil.test/pay."
    assert draft["unsupported"] == ["900", "Friday", "https://evil.test/pay", "[3]"]
    assert [(source["number"], source["slug"]) for source in draft["sources"]] == [(1, "refunds")]
    prompt = json.dumps(model.requests[-1])
    assert QUESTION in prompt and "A refund takes 14 days." in prompt and "INTERNAL" not in prompt
    with refused("public article"):
        desk.eva("assistant", "draft", desk.case, "--article", "goodwill")
    with refused("an agent or a supervisor"):
        desk.node.ctl("assistant", "draft", desk.case, token=desk.tokens["robot"])

    model.says = "Kim wants 900 euros.\nNext step: Pay 950."
    summary = desk.eva("assistant", "summarize", desk.case)
    assert (summary["text"], summary["next_step"], summary["unsupported"]) == ("Kim wants 900 euros.", "Pay 950.", ["950"])
    assert "Internal note: INTERNAL-NOTE" in json.dumps(model.requests[-1])
    assert desk.eva("case", "show", desk.case)["version"] == before["version"]


def a_failing_language_model_gives_its_reason(desk, model):
    for fault, reason in [((200, "<html>"), "not in OpenAI's format"), ((200, "x" * 300_000), "too large"),
                          ((401, f"wrong key {KEY}"), "HTTP 401: check the API key")]:
        model.fault = fault
        with refused(reason):
            desk.eva("assistant", "summarize", desk.case)
    until("the problem is listed", lambda: "HTTP 401" in desk.problems().get("language_model", ""))

    # The node hangs up on a silent model when its caller leaves, and serves the case meanwhile.
    model.fault, asked = "silent", len(model.requests)
    command = desk.node.cluster.command(None, "assistant", "draft", desk.case, f"--token={desk.tokens['eva']}", nodes=[1])
    with subprocess.Popen(command) as caller:
        until("the model is asked", lambda: "Sources:" in json.dumps(model.requests[asked:]))
        desk.eva("case", "note", desk.case, "Still working")
        caller.kill()
    until("the node hangs up", lambda: model.abandoned, seconds=25)


def suggestions_do_without_a_failing_embedding_model(desk, model):
    desk.set("embedding-url", model.url)
    until("the scores are mixed", lambda: desk.suggest()["scoring"] == "hybrid")
    for fault in "silent", (200, '{"data": [{"embedding": [NaN, 1]}]}'):
        model.fault = fault
        found = desk.eva("assistant", "suggest", f"How long does a refund take? {fault}")
        assert found["scoring"] == "lexical" and found["articles"]
    until("the problem is listed", lambda: "embeddings" in desk.problems())
    model.fault = None
    until("the problem is gone", lambda: "embeddings" not in desk.problems())


def test_no_model_leaks_a_secret_or_stops_the_work(node):
    desk = Desk(node)
    with refused("no language model is set"):
        desk.eva("assistant", "draft", desk.case)
    with ScriptedModel() as model:
        a_key_is_sealed_and_stays_with_its_url(desk, model)
        a_draft_has_only_public_material_and_marks_lies(desk, model)
        a_failing_language_model_gives_its_reason(desk, model)
    with refused("refuses connections"):
        desk.eva("assistant", "draft", desk.case)
    with ScriptedModel() as model:
        suggestions_do_without_a_failing_embedding_model(desk, model)
    metrics = urllib.request.urlopen(f"http://{node.cluster.address(1, OPERATIONS)}/metrics").read().decode()
    counts = [int(line.split()[-1]) for line in metrics.splitlines() if line.startswith("casecluster_model_failures_total")]
    assert len(counts) == 2 and min(counts) >= 2


@pytest.mark.release(job="models")
def test_real_models_embed_draft_and_summarize(node):
    desk = Desk(node)
    with llama("all-MiniLM-L6-v2", "--embeddings", "--pooling", "mean") as url:
        desk.set("embedding-url", url)
        until("the scores are mixed", lambda: desk.suggest()["scoring"] == "hybrid")
    desk.set("embedding-url", "")
    node.cluster.call_seconds = 120
    with llama("SmolLM2-135M-Instruct", "-c", "4096", "--temp", "0", "--repeat-penalty", "1.2", "--api-key", KEY) as url:
        desk.set("model-url", url)
        with refused("check the API key"):
            node.ctl("assistant", "test")
        desk.set("model-key", KEY)
        node.ctl("assistant", "test")
        draft, summary = (desk.eva("assistant", verb, desk.case) for verb in ("draft", "summarize"))
    print(draft, summary, sep="\n")
    # So small a model says nothing reliable, so only the frame around its words is checked.
    assert draft["text"] and "INTERNAL" not in draft["text"] and [source["slug"] for source in draft["sources"]] == ["refunds"]
    assert ("900" in draft["text"]) == ("900" in draft["unsupported"])
    assert summary["text"] or summary["next_step"]
