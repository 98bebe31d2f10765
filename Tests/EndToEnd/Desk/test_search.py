"""Results open at their message, and lists of results fetch what they lack."""

import re

from playwright.sync_api import expect

from cluster import until

# This is more cases than fit on one page of a list.
LAMPS = 60


def test_a_result_opens_at_its_message_and_short_pages_go_on(node, floor, pictures):
    eva, page, sam = floor.eva, floor.eva.page, floor.tokens["sam"]
    case, _ = floor.mail("A new delivery")
    for text in ("A zeppelin brings the spare leg.", "A long note.\n\n" * 40, "The last note."):
        node.ctl("case", "note", case, text, token=sam)
    until("the note is indexed", lambda: node.ctl("search", "zeppelin", token=sam))
    page.locator("#nav input[name=q]").fill("zeppelin")
    eva.key("Enter")
    eva.see("A new delivery", "#hits")
    pictures(eva, "search")
    eva.key("j", "Enter")
    eva.see("A zeppelin brings", "#log > :target")
    expect(page.locator("#log > :target")).to_be_in_viewport()
    expect(page.get_by_text("The last note.").last).not_to_be_in_viewport()
    pictures(eva, "search-opened")
    a_short_page(node, eva, sam)
    floor.mails([f"Lantern {number}" for number in range(LAMPS)])
    a_search_goes_on(node, eva)
    an_old_ticket_opens_by_its_number_and_shows_its_year(node, eva)


def an_old_ticket_opens_by_its_number_and_shows_its_year(node, eva):
    node.api("Directory/PutUser", user={"name": "mia", "role": "supervisor", "admin": True})
    mia, time = node.issue("mia"), "2019-03-04T12:00:00Z"
    case = node.api("Imports/PutCase", mia, source="old", id="7", number=7, status="closed", queue="support", requester={"name": "Ann"}, created_at=time)
    message = {"id": "1", "kind": "created", "author": {"type": "customer"}, "text": "The shade is cracked.", "created_at": time}
    node.api("Imports/AddMessages", mia, case_id=case["id"], messages=[message])
    eva.page.locator("#nav input[name=q]").fill("#7")
    eva.key("Enter")
    eva.see("The shade is cracked.")
    eva.see("Mar 4, 2019")


def a_short_page(node, eva, boss):
    """A page with little on it, and another one behind it, is asked for once after a change, and not again and again."""
    asked = []

    def has_more(route):
        asked.append(route.request.url)
        page = route.fetch()
        route.fulfill(response=page, body=page.text().replace('data-last=""', 'data-last="~"'))

    address = f"{node.address}/desk/search.delivery"
    eva.page.route(address, has_more)
    eva.page.goto(address)
    eva.see("A new delivery", "#cases")
    message = ["--text", "Where is it?", "--requester-email", "gun@kund.example"]
    node.ctl("case", "create", "--title", "Another delivery", *message, token=boss)
    expect(eva.page.locator("#arrived")).to_have_text("1 new")
    before = len(asked)
    eva.settle()  # A page in a loop of refreshes never settles.
    assert len(asked) <= before + 2, asked
    eva.page.unroute(address)


def a_search_goes_on(node, eva):
    """A page that ends before it is full is followed by the next one, without a hand."""
    # Simulates a search that hits the server's half-second time limit and returns a partial page.
    def end_early(route):
        page = route.fetch()
        # Make this page of results overlap the next one, as happens when several cases have the same creation time.
        body = re.sub('data-last="[^"]+"', 'data-last="~"', page.text())
        route.fulfill(response=page, body=body.replace('"button" href', '"button" data-on href'))

    address = f"{node.address}/desk/search.lantern"
    eva.page.route(address, end_early)
    eva.page.goto(address)
    expect(eva.page.locator("#cases li a")).to_have_count(LAMPS)
    # The page refreshes itself once a minute and after a lost stream. That fetches only the first page again.
    eva.page.evaluate("""() => new Promise(done => {
        document.addEventListener("page:updated", () => done());
        new BroadcastChannel(`cases ${document.documentElement.dataset.reader}`).postMessage(["page"]);
    })""")
    assert eva.page.locator("#cases li:not(.gone) a").count() == LAMPS


def test_filters_are_alternatives_and_find_a_follow_up_by_the_closed_cases_values(node, samples):
    sam = node.issue("sam")
    node.api("Directory/PutField", field={"name": "plan"})

    def mail(headers, sender="kim"):
        text = f"From: {sender}@kund.example\nTo: support@example.com\nSubject: Zeppelin\n{headers}\n\nA zeppelin.\n"
        return node.ctl("intake", "email", "-", token=sam, given=text)[0]["id"]

    def found(query):
        hits = {hit["case"]["id"] for hit in node.api("Cases/Search", sam, query=f"zeppelin {query}")["hits"]}
        assert hits == {case["id"] for case in node.api("Cases/List", sam, query=f"zeppelin {query}")["cases"]}
        return hits

    cases = {}
    for name, token, options in (("north", sam, {"assign_to_me": True}), ("south", node.issue("eva"), {"assign_to_me": True}), ("west", sam, {})):
        node.api("Directory/PutQueue", queue={"name": name, "team": "support"})
        cases[name] = node.api("Cases/Create", token, requester={"name": "Ann"}, message="A zeppelin.", queue=name, **options)["id"]
    north, south, west = cases.values()
    old = mail("Message-ID: <1@kund.example>\nCc: bo@kund.example")
    assert found("queue:north queue:south") == found("assignee:me assignee:eva") == {north, south}
    assert found("assignee:none assignee:eva") == {south, west, old} and found("assignee:none") == {west, old}
    assert found("channel:email channel:chat") == {old} and found("queue:north queue:west assignee:me") == {north}

    for words in ("add-tag", old, "vip"), ("add-tag", old, "automatic"), ("update", old, "--field", "plan=Pro"), ("close", old, "--text", "Done."):
        node.ctl("case", *words, token=sam)
    node.api("Directory/RemoveField", name="plan")
    node.api("Directory/PutField", field={"name": "plan", "kind": "number"})
    others, follow_up = (mail(f"Message-ID: <{name}@kund.example>\nIn-Reply-To: <1@kund.example>", name) for name in ("bo", "kim"))
    values = [(case["tags"], case["fields"]) for case in (node.api("Cases/Get", sam, case_id=id) for id in (others, follow_up))]
    assert values == [([], {}), (["vip"], {"plan": "Pro"})] and follow_up != old
