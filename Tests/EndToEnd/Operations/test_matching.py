"""Suggested articles, through casectl: their readers, the evaluation, and the embedding endpoint."""
import os
import pathlib

import pytest

from cluster import Refused, until
from models import ScriptedModel, llama

QUESTIONS = pathlib.Path(os.environ.get("CASECLUSTER_SHARED", "/nowhere")) / "oracles/questions"


def add_articles(node):
    node.ctl("article", "add", "returns", "--title", "Returning a lamp", "--question", "Can I send it back for a refund?", "--public")
    node.ctl("article", "add", "delivery", "--title", "Delivery times", "--text", "A parcel arrives within three days.", "--public")


def names(found):
    return [article["slug"] for article in found["articles"]]


def check_that_customers_get_what_public_articles_alone_give(node):
    def suggest(*words, **options):
        return node.ctl("assistant", "suggest", *words, **options)[0]

    def token(kind, name, *options):
        node.ctl(kind, "add", name, *options)
        return node.ctl("token", "issue", name)[0]["secret"]

    sam, ann = token("agent", "sam", "--role", "supervisor"), token("requester", "ann")
    question = "What is the limit for a refund of a lamp?"
    assert names(suggest(question)) == []
    add_articles(node)
    before = suggest(question, token=ann)
    assert names(before)[0] == "returns" and before["scoring"] == "lexical"
    assert names(suggest("xqzt blorf")) == []

    node.ctl("article", "add", "limits", "--title", "The limit for a refund")
    assert names(suggest(question, token=sam))[0] == "limits"
    assert suggest(question, token=ann) == suggest(question, "--public") == before

    case = node.ctl("case", "create", "When does my parcel arrive?", token=ann)[0]["id"]
    assert names(suggest("--case", case, token=sam))[0] == "delivery"
    node.ctl("case", "reply", case, "Can I send the lamp back instead?", token=ann)
    node.ctl("case", "note", case, "Mind the limit for a refund.", token=sam)
    assert names(suggest("--case", case, token=sam))[0] == "returns"
    with pytest.raises(Refused, match="staff"):
        suggest("--case", case, token=ann)

    rows = "topic\ttext\nreturns\tsend it back\ndelivery\tparcel arrives\nlimits\tthree days\n-\tDelivery times\ngone\tzzz\n"
    result = node.ctl("assistant", "evaluate", "-", given=rows)[0]
    assert [result[key] for key in ("first", "three", "with_article", "offered_in_vain")] == [66.7, 66.7, 3, 50]
    with pytest.raises(Refused, match="staff"):
        node.ctl("assistant", "evaluate", "-", given=rows, token=ann)

    node.ctl("article", "set", "returns", "--no-public")
    assert "returns" not in names(suggest(question, token=ann))


def check_that_embeddings_are_mixed_in_while_their_endpoint_works(node):
    def suggest():
        return node.ctl("assistant", "suggest", "When does my parcel arrive?")[0]

    plain = suggest()
    with ScriptedModel() as model:
        node.ctl("settings", "set", "embedding-url", model.url)
        result = node.ctl("assistant", "evaluate", "-", given="topic\ttext\ndelivery\tmy parcel\n")[0]
        assert (result["scoring"], result["first"]) == ("hybrid", 100)
        mixed = until("the scores are mixed", lambda: (found := suggest())["scoring"] == "hybrid" and found)
        assert names(mixed)[0] == "delivery" and mixed["articles"][0]["score"] != plain["articles"][0]["score"]
        model.fault = "silent"
        assert suggest() == plain


def test_suggestions_follow_articles_readers_and_endpoint(node):
    check_that_customers_get_what_public_articles_alone_give(node)
    check_that_embeddings_are_mixed_in_while_their_endpoint_works(node)


@pytest.mark.release(job="models")
@pytest.mark.skipif(not QUESTIONS.exists(), reason="needs the folder that CASECLUSTER_SHARED names")
def test_a_real_embedding_model_finds_a_banks_articles(node):
    known = {}
    for row in (QUESTIONS / "bank-known.tsv").read_text().splitlines()[1:]:
        known.setdefault(row.split("\t")[0], []).append(row)
    topics = [known[topic] for number, topic in enumerate(sorted(known)) if number % 4 != 3]
    five = [rows[number * len(rows) // 5] for rows in topics for number in range(5)]
    (node.work / "known.tsv").write_text("\n".join(["topic\ttext", *five]))
    node.ctl("article", "import", "known.tsv")
    node.cluster.call_seconds = 600
    with llama("all-MiniLM-L6-v2", "--embeddings", "--pooling", "mean") as url:
        node.ctl("settings", "set", "embedding-url", url)
        result = node.ctl("assistant", "evaluate", str(QUESTIONS / "bank-asked.tsv"))[0]
    print(result)
    assert result["scoring"] == "hybrid" and result["three"] >= 92
