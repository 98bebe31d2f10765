"""Searching, at the desk and at a terminal, also for cases that have ended."""

import contextlib
import functools
import json
import re
import subprocess

import pytest
from playwright.sync_api import expect

from cluster import until
from stage import Node, Screen

# This is more cases than fit on one page of a list.
LAMPS = 60


def archived(node, token, *words):
    """A case that has ended and was archived."""
    case = node.ctl("case", "create", *words, token=token)[0]["id"]
    node.ctl("case", "close", case, "--notes", "Done.", token=token)
    until("the night comes", lambda: node.ctl("case", "show", case, token=token)[0]["status"] == "archived")
    return case


@pytest.mark.long
def test_old_cases_are_found(node, browser, samples):
    """By a number as people write it, beside a conversation, and on the customer's own page; not in lists of work."""
    node.ctl("agent", "add", "sofia", "--role", "supervisor")
    boss = node.ctl("token", "issue", "sofia")[0]["secret"]
    node.ctl("requester", "add", "frida", "--address", "frida@kund.example", "--phone", "+46701234567")
    frida = ["--requester", "frida", "--requester-name", "Frida Åkerström", "--requester-phone", "+46701234567"]
    node.ctl("settings", "set", "night", "every 1s")
    old = archived(node, boss, "--title", "An old invoice", "--message", "Where is it?", *frida)
    node.ctl("settings", "set", "night", "02:00")
    node.ctl("case", "create", "--title", "A new delivery", "--message", "Where is it?", *frida, token=boss)
    eva = Screen(browser, node.link("eva"))
    for words in ["070-123 45 67", "akerstrom", "OLD invoice"]:
        eva.page.locator("#nav input[name=q]").fill(words)
        with eva.page.expect_navigation():
            eva.page.keyboard.press("Enter")
        eva.see("An old invoice", "#hits")
    eva.page.goto(f"{node.address}/desk/find.invoice")
    eva.see("An old invoice", "#cases .group ~ li")
    expect(eva.page.locator("#cases .group")).to_have_text("Closed")
    eva.see("It does not read messages.", "#reach")
    eva.page.goto(f"{node.address}/desk/waiting")
    expect(eva.page.locator("#cases")).not_to_contain_text("An old invoice")
    eva.page.locator("#cases").get_by_role("link", name="A new delivery").click()
    eva.page.locator("#customer").get_by_role("link", name="An old invoice").click()
    eva.page.wait_for_url(f"**/{old}")
    customer = Screen(browser, node.link("frida"))
    expect(customer.page.locator("main .many li")).to_have_text([re.compile("A new delivery"), re.compile("An old invoice")])
    a_short_page(node, eva, boss)
    a_search_goes_on(node, eva)


def a_short_page(node, eva, boss):
    """A page with little on it, and another one behind it, is asked for once after a change, and not again and again."""
    asked = []

    def has_more(route):
        asked.append(route.request.url)
        page = route.fetch()
        route.fulfill(response=page, body=page.text().replace('data-last=""', 'data-last="~"'))

    address = f"{node.address}/desk/find.delivery"
    eva.page.route(address, has_more)
    eva.page.goto(address)
    eva.see("A new delivery", "#cases")
    message = ["--message", "Where is it?", "--requester-address", "gun@kund.example"]
    node.ctl("case", "create", "--title", "Another delivery", *message, token=boss)
    eva.see("1 new", "#arrived")
    before = len(asked)
    eva.page.wait_for_timeout(1_500)  # A page stuck in a refresh loop sends a request every 200 ms.
    assert len(asked) <= before + 2, asked
    eva.page.unroute(address)


def a_search_goes_on(node, eva):
    """A page that ends before it is full is followed by the next one, without a hand."""
    folder = node.work / "lamps"
    folder.mkdir()
    for number in range(LAMPS):
        (folder / f"{number}.eml").write_text(
            f"From: lamp{number}@kund.example\nTo: support@example.com\nSubject: Lantern {number}\n"
            f"Message-ID: <lantern-{number}@kund.example>\n\nIt is dark.\n"
        )
    node.ctl("agent", "add", "lamps", "--role", "intake")
    door = node.ctl("token", "issue", "lamps")[0]["secret"]
    node.ctl("intake", "mail", str(folder), "--queue", "support", token=door)

    # Simulates a search that hits the server's half-second time limit and returns a partial page.
    def end_early(route):
        page = route.fetch()
        # Make this page of results overlap the next one, as happens when several cases have the same creation time.
        body = re.sub('data-last="[^"]+"', 'data-last="~"', page.text())
        route.fulfill(response=page, body=body.replace('"button" href', '"button" data-on href'))

    address = f"{node.address}/desk/find.lantern"
    eva.page.route(address, end_early)
    eva.page.goto(address)
    expect(eva.page.locator("#cases li a")).to_have_count(LAMPS)
    eva.see("It does not read messages.", "#reach")


LETTERS = {
    "soren": ("Søren Holt <holt@kund.example>", "Fakturaadress", "We moved to Hauptstraße, or Lange Straße 4. Order AB-12345."),
    "tokyo": ("Aiko <aiko@kund.example>", "A question", "先月の請求書が届いていません。"),
    "sofa": ("Ida Strand <ida@kund.example>", "Furniture", "The <b>orange</b> sofa came today."),
}


class Archive:
    """The samples, three emails, a call and a case of another team. `cases` has their IDs by name."""

    def __init__(self, node):
        self.node = node
        node.ctl("team", "add", "billing")
        node.ctl("queue", "add", "billing", "--team", "billing")
        node.ctl("field", "add", "product")
        node.ctl("agent", "add", "robot", "--role", "ai-agent", "--queue", "billing")
        node.ctl("requester", "add", "ida", "--address", "ida@kund.example")
        self.tokens = {name: node.ctl("token", "issue", name)[0]["secret"] for name in ("sam", "eva", "robot", "ida")}
        self.cases = {name: self.sam("intake", "mail", "-", given=(
            f"From: {sender}\nSubject: {subject}\nMessage-ID: <{name}@kund.example>\nContent-Type: text/plain; charset=utf-8\n\n{text}\n"))[0]["id"]
            for name, (sender, subject, text) in LETTERS.items()}
        call = {"callID": "1", "direction": "inbound", "callerNumber": "+46701740612", "dialledNumber": "+46846500400",
                "startedAt": "2026-03-02T09:00:00Z", "endedAt": "2026-03-02T09:01:00Z", "durationSeconds": 60}
        self.cases["call"] = self.sam("intake", "call", "-", given=json.dumps(call))[0]["id"]
        self.cases["other"] = self.sam("case", "create", "An orange bill", "--requester-name", "Bo", "--queue", "billing")[0]["id"]
        self.sam("case", "tag", self.cases["sofa"], "outage")
        self.sam("case", "update", self.cases["sofa"], "--field", "product=Big Sofa")
        self.sam("case", "note", self.cases["sofa"], "A zeppelin brings the spare leg.")

    def sam(self, *words, given=None):
        return self.node.ctl(*words, token=self.tokens["sam"], given=given)

    def found(self, query, who="sam"):
        names = {case: name for name, case in self.cases.items()}
        return [names.get(hit["id"], hit["title"]) for hit in self.node.ctl("search", query, token=self.tokens[who])]

    def finds(self, query, *names, who="sam"):
        """Each shard's index catches up by itself, so every search may have to wait."""
        until(f"{who} finds {names} by {query}", lambda: self.found(query, who) == list(names))


@pytest.mark.short
def test_any_word_is_found_by_those_who_may_read_it(node, samples):
    archive = Archive(node)
    node.ctl("settings", "set", "country-code", "46")
    node.ctl("field", "add", "amount", "--kind", "number")
    archive.sam("case", "update", archive.cases["sofa"], "--field", "amount=1250.50")
    archive.sam("customer", "set", "ida@kund.example", "--name", "Ida Strand", "--company", "Garden", "--add", "+46701740612", "--note", "A parrot.")
    for query, *names in [
        ("soren", "soren"), ("strasse", "soren"), ("ab12345", "soren"), ("請求書", "tokyo"), ("070-174 06 12", "call"),
        ("orange zeppelin", "sofa"), ("zepp", "sofa"), ("orange", "other", "sofa"), ('"spare leg"', "sofa"), ('"leg spare"',),
        ("turaadr", "soren"), (archive.cases["call"].lower(), "call"),
        ("from:ida", "call", "sofa"), ("from:ida strasse",), ("tag:outage", "sofa"), ("product:sofa", "sofa"), ("product:orange",),
        ("orange queue:billing", "other"), ("orange kö:support", "sofa"), ("channel:call", "call"), ("orange status:closed",),
        ("orange after:2020-01-01", "other", "sofa"), ("orange before:2020-01-01",), ("orange after:9999-12-31",),
        ("orange -zeppelin", "other"), ('orange -"spare leg"', "other"), ('orange -"leg spare"', "other", "sofa"), ("turaadr -moved",),
        ("zepp* AND orange", "sofa"), ("requester:aiko", "tokyo"), ("orange assignee:none", "other", "sofa"), ("orange ansvarig:mig",),
        ("amount:1250.5", "sofa"), ("amount:1250.05",), ("amount:50",),
        ("from:garden", "call", "sofa"), ('from:"Ida Strand"', "call", "sofa"), ("from:070-1740612", "call", "sofa"), ("from:garden orange", "sofa"),
        ("from:id@kund.example",), ("from:parrot",),
        ("",), ('" * ( NEAR/2 ^ AND -x: \'',),
    ]:
        archive.finds(query, *names)
    archive.finds("orange", "sofa", who="eva")
    archive.finds("orange", "other", who="robot")
    node.cluster.refuses("token", None, "search", "orange", f"--token={archive.tokens['ida']}", nodes=[1])
    passages = archive.sam("search", "orange zeppelin")[0]["passages"]
    assert [(one["author"], one["staff_only"], one["matches"]) for one in passages] == [("Ida Strand", False, ["orange"]), ("Sam Holm", True, ["zeppelin"])]
    # An email from another address is no internal note, and a match in its sender shows its text.
    archive.sam("intake", "mail", "-", given="From: kenji@post.example\nSubject: Re: A question\nIn-Reply-To: <tokyo@kund.example>\n\nMe too.\n")
    archive.finds("kenji", "tokyo")
    command = node.cluster.command(None, "search", "kenji", f"--token={archive.tokens['sam']}", nodes=[1])
    command[command.index("json")] = "table"
    assert " [kenji]@post.example: Me too." in node.cluster.run(*command)
    # The store decides, so an erased word is gone at once.
    archive.sam("case", "erase", archive.cases["sofa"], "Asked for it")
    assert archive.found("orange") == ["other"]


@pytest.mark.long
def test_a_result_opens_its_case_at_the_message(node, browser, samples, pictures):
    archive = Archive(node)
    archive.sam("case", "note", archive.cases["sofa"], "A long note.\n\n" * 40)
    archive.sam("case", "note", archive.cases["sofa"], "The last note.")
    archive.sam("customer", "set", "ida@kund.example", "--company", "Orange Garden", "--note", "She keeps a parrot.")
    archive.finds("orange zeppelin", "sofa")
    archive.finds("orange", "other", "sofa")
    sam = Screen(browser, samples[1])
    page = sam.page
    page.locator("#nav input[name=q]").fill("orange")
    page.keyboard.press("Enter")
    sam.see("Ida Strand: The <b>orange</b> sofa came today.", "#hits")
    expect(page.locator("#hits mark").last).to_have_text("orange")
    expect(page.locator("#customers")).to_contain_text("Orange Garden")
    pictures(sam, "search")
    page.get_by_text("Any queue").first.click()
    page.locator(".filters").get_by_role("link", name="billing").click()
    expect(page.locator("#hits b")).to_have_text(["An orange bill"])
    page.goto(f"{node.address}/find?q=orange+queue:nowhere")
    sam.see("“queue:nowhere” has an unknown value", "main")
    sam.see("queue:billing", ".warning >> nth=1")
    page.goto(f"{node.address}/find?q=lam*+OR+subject:sofa+status:solved")
    expect(page.locator(".warning")).to_contain_text(["“lam*” is too short", "“OR” is not supported", "“subject:sofa” is not supported"])
    expect(page.locator("main")).not_to_contain_text("unknown value")
    page.goto(f"{node.address}/find?q=parrot")
    sam.see("Orange Garden", "#customers")
    page.goto(f"{node.address}/find?q=turaadr")
    expect(page.locator("#hits b mark")).to_have_text("turaadr")
    page.goto(f"{node.address}/find?q=zeppelin")
    page.keyboard.press("j")
    page.keyboard.press("Enter")
    sam.see("A zeppelin brings", "#log > :target")
    expect(page.locator("#log > :target")).to_be_in_viewport()
    expect(page.get_by_text("The last note.").last).not_to_be_in_viewport()
    pictures(sam, "search-opened")
    a_merged_case_opens_in_its_conversation(node, archive, sam)
    a_deleted_index_is_reported_and_comes_back(node, archive, sam, pictures)


def a_merged_case_opens_in_its_conversation(node, archive, sam):
    archive.sam("case", "merge", archive.cases["soren"], "--into", archive.cases["tokyo"])
    archive.finds("strasse status:closed", "soren")
    sam.page.goto(f"{node.address}/find?q=strasse")
    expect(sam.page.locator("#hits .tag")).to_have_text("Merged")
    sam.page.locator("#hits a").click()
    sam.page.wait_for_url(f"**/{archive.cases['tokyo']}#*")
    sam.see("We moved to", "#log > :target")


def a_deleted_index_is_reported_and_comes_back(node, archive, sam, pictures):
    def search():
        command = node.cluster.command(None, "search", "zeppelin", f"--token={archive.tokens['sam']}", nodes=[1])
        done = subprocess.run(command, capture_output=True, text=True, check=True)
        return archive.cases["sofa"] in done.stdout, "incomplete" in done.stderr

    def block(path):
        """A small index is back within milliseconds, so a folder takes its place. The node may be quicker than this."""
        path.unlink(missing_ok=True)
        with contextlib.suppress(FileExistsError):
            path.mkdir()
        return path.is_dir()

    until("the word is found", lambda: search() == (True, False))
    files = until("an index is written", lambda: list(node.work.glob("data-1/store/*.search-index.sqlite")))
    for path in files:
        until("the index is deleted", functools.partial(block, path))
    until("the search says that it is incomplete", lambda: search()[1])
    sam.page.goto(f"{node.address}/find?q=furniture")
    sam.see("Results may be incomplete", "main")
    expect(sam.page.locator("#hits b")).to_have_text(["Furniture"])
    pictures(sam, "search-incomplete")
    until("the node reports the index", lambda: "search-index" in [problem["kind"] for problem in node.ctl("cluster", "status")[0]["problems"]])
    for path in files:
        # The node may remove the folder itself.
        with contextlib.suppress(FileNotFoundError, NotADirectoryError):
            path.rmdir()
    until("the index is back", lambda: search() == (True, False) and all(path.is_file() for path in files))


@pytest.mark.long
def test_pages_hold_each_case_once(cluster):
    """Half of the cases have the word, and half have it as a part of their title."""
    node = Node(cluster, "--shards", "4")
    node.ctl("agent", "add", "sam", "--role", "supervisor")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    folder = node.work / "lamps"
    folder.mkdir()
    for number in range(110):
        subject, text = ("Desklamps", "It is dark.") if number % 2 else ("Dark", "The lamp is off.")
        (folder / f"{number:03}.eml").write_text(f"From: c{number}@kund.example\nSubject: {subject}\n\n{text}\n")
    cases = [made["id"] for made in node.ctl("intake", "mail", str(folder), token=sam)]

    def found():
        return [hit["id"] for hit in node.ctl("search", "lamp", "--all", token=sam)]

    until("all cases are found", lambda: found() == sorted(cases, reverse=True))
