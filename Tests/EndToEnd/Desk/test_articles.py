"""Staff write, publish, import and export the articles of the knowledge base."""

import re

import pytest
from playwright.sync_api import expect

from cluster import Refused
from stage import Screen


def shown(node, name, *options):
    return node.ctl("article", "show", name, *options)[0]


def save(screen, **values):
    for name, value in values.items():
        screen.page.locator(f"main [name={name}]").fill(value)
    screen.page.locator("main button.primary").click()


@pytest.mark.short
def test_an_agent_writes_an_article_and_a_supervisor_publishes_it(node, browser, samples, pictures):
    eva, sam = (Screen(browser, link) for link in samples)
    token, name = node.ctl("token", "issue", "eva")[0]["secret"], "the-lamp-is-red"
    path = f"{node.address}/articles/{name}"
    eva.page.goto(f"{node.address}/articles")
    pictures(eva, "articles-empty")

    case = node.ctl("case", "create", "--title", "Red", "Why is\nit red? Kim", "--requester-name", "Kim", "--requester-address", "kim@kund.example",
                    "--as-owner", token=token)[0]["id"]
    node.ctl("case", "comment", case, "Change the **fuse**.", token=token)
    reply, = (entry["number"] for entry in node.ctl("case", "history", case, token=token) if "fuse" in entry["text"])
    eva.page.goto(f"{node.address}/new-article?case={case}&entry={reply}")
    eva.see("fuse", ".preview strong")
    expect(eva.page.locator("[name=questions]")).to_have_value("Why is it red? Kim")
    save(eva, questions="Why is it red?\nRed light", text="Change the **fuse**.\n\n## Still red\n\n- Call <b>us</b>.")
    eva.see("This field is required.", "#field-title-error")
    eva.see("Call", ".preview li")
    pictures(eva, "article-editor")
    save(eva, title="The lamp is red")
    eva.see("Why is it red?", ".questions")
    expect(eva.page.get_by_role("button", name="Public")).to_be_disabled()

    # A switch approves only the text that the supervisor saw.
    sam.page.goto(path)
    eva.page.goto(f"{path}/edit")
    node.ctl("article", "change", name, "--text", "Change the bulb.", "--question", "It glows", token=token)
    sam.page.get_by_role("button", name="Public").click()
    sam.see("Somebody else changed this", "main")
    assert not shown(node, name)["public"]

    save(eva, text="Change the fuse.", questions="Why is it red?")
    eva.see("Save again to replace their text", "#notice")
    assert shown(node, name)["text"] == "Change the bulb."
    save(eva)
    eva.see("Version 3", ".versions")
    assert (shown(node, name)["text"], shown(node, name)["questions"]) == ("Change the fuse.", ["Why is it red?", "It glows"])

    sam.page.goto(f"{path}/versions/1")
    sam.page.get_by_role("button", name="Restore this version").click()
    sam.see("Version 4", ".versions")
    sam.page.get_by_role("button", name="Public").click()
    sam.see("Anybody can read it.", ".article-facts")
    sam.page.get_by_role("button", name="The AI agent may send it").click()
    sam.see("word for word", ".article-facts")
    pictures(sam, "article")
    assert shown(node, name)["automatic"] and "Still red" in shown(node, name)["text"]

    eva.page.goto(f"{path}/question?case={case}&entry=1")
    expect(eva.page.locator("main [name=question]")).to_have_value("Why is it red? Kim")
    save(eva, question="Is red bad?")
    eva.page.wait_for_url(f"**/{case}")
    assert shown(node, name)["questions"] == ["Why is it red?", "Red light", "Is red bad?"]
    assert eva.page.request.get(f"{path}/edit").status == 403
    assert eva.page.request.post(f"{path}/edit", form={"title": "Mine", "version": "7"}, headers={"Origin": node.address}).status == 400
    assert shown(node, name)["title"] == "The lamp is red"

    node.ctl("article", "add", "refunds", "--title", "Refunds over €100", "--text", "Ask Åsa.")
    for words, title in (("asa", "Refunds over €100"), ("BAD+lamp", "The lamp is red")):
        sam.page.goto(f"{node.address}/articles?q={words}")
        expect(sam.page.locator(".article-list li b")).to_have_text([title])
    sam.page.goto(path)
    sam.page.locator("summary[aria-label=Delete]").click()
    sam.page.get_by_role("button", name="Delete this article").click()
    sam.page.wait_for_url(re.compile(r"/articles(\?.*)?$"))
    assert sam.page.goto(f"{path}/versions/1").status == 404


@pytest.mark.short
def test_files_are_imported_twice_and_exported(node, tmp_path):
    def imported(*words, given=None):
        return {key: count for key, count in node.ctl("article", "import", *map(str, words), given=given)[0].items() if count}

    topics = '\ufefftopic\ttext\r\nCard_lost?\t"Lost" it\r\n-\tHello\r\nfees\tWhy a fee?\r\nCard_lost?\tIt is gone\r\n'
    assert imported("-", given=topics) == {"added": 2}
    node.ctl("agent", "add", "kim")
    node.ctl("article", "change", "fees", "--question", "Too dear", token=node.ctl("token", "issue", "kim")[0]["secret"])
    assert imported("-", given=topics) == {"unchanged": 2}
    assert imported("-", "--public", given="topic\ttext\nfees\tNone.\n") == {"changed": 1}
    assert [shown(node, "card_lost")[key] for key in ("title", "text", "questions")] == ["Card lost?", "", ['"Lost" it', "It is gone"]]
    assert [shown(node, "fees")[key] for key in ("public", "text", "questions")] == [True, "None.", ["Why a fee?", "Too dear"]]
    assert shown(node, "fees", "--at-version", "1")["questions"] == ["Why a fee?"]
    with pytest.raises(Refused, match="standard input:3: needs a topic"):
        imported("-", given="topic\ttext\na\tb\nno tab\n")

    node.ctl("article", "change", "card_lost", "--text", "Nobody has read this.")
    with pytest.raises(Refused, match="casectl article change card_lost --public"):
        imported("-", "--public", given=topics)
    assert not shown(node, "card_lost")["public"]

    folder = tmp_path / "help"
    (folder / "billing").mkdir(parents=True)
    (folder / "billing/Återköp.md").write_text("\n# Återköp\n\n# Så gör du\n")
    (folder / "lamp.md").write_text("---\ntitle: 'It''s dark: why'\ntags:\n  - light\npublic: yes\nautomatic: true\nquestions:\n- Dark?\n---\nFuse.\n")
    (folder / "long.md").write_text("x" * 17_000)
    with pytest.raises(Refused, match=r'(?s)"added":2.*long\.md: long: .*more than 16384 bytes'):
        imported(folder)
    assert [shown(node, "billing-aterkop")[key] for key in ("title", "text", "public")] == ["Återköp", "# Så gör du", False]
    assert [shown(node, "lamp")[key] for key in ("title", "questions", "automatic")] == ["It's dark: why", ["Dark?"], True]

    def contents():
        return [shown(node, row["name"]) | {"version": 0, "changed_at": 0} for row in node.ctl("article", "list")]

    before = contents()
    node.ctl("article", "export", str(tmp_path / "out"))
    for article in before:
        node.ctl("article", "remove", article["name"])
    assert imported(tmp_path / "out") == {"added": 4} and contents() == before

    node.ctl("requester", "add", "ann", "--address", "ann@kund.example")
    ann = node.ctl("token", "issue", "ann")[0]["secret"]
    for words in (["list"], ["show", "lamp"], ["versions", "lamp"], ["add", "own"]):
        with pytest.raises(Refused, match="requester"):
            node.ctl("article", *words, token=ann)
