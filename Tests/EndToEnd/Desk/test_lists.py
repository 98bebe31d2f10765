"""Lists: their order and groups, their filters, and that the desk's one `matches` agrees with the cluster."""

import contextlib
import http.client
import random
import re

import pytest
from playwright.sync_api import expect

from cluster import DESK, SEED, Refused

VIEWS = [
    "mine", "waiting", "all", "due", "help", "bin", "solved", "owner.eva", "queue.phones", "all;sort=newest", "all;tag=vip;sort=oldest",
    "all;priority=urgent;sort=updated", "all;channel=email", "queue.support;status=pending", "all;queue=support;assignee=eva",
]


def request(node, method, path, body=None, **headers):
    connection = http.client.HTTPConnection(node.cluster.address(1, DESK), timeout=20)
    connection.request(method, path, body, {"Sec-Fetch-Site": "same-origin", **headers})
    return connection.getresponse()


@pytest.mark.long
def test_the_stream_places_each_case_as_the_cluster_lists_it(node, samples):
    """After random changes, the ranks and counts that the events brought are those of fresh pages, in every view."""
    chance = random.Random(SEED)
    node.ctl("queue", "add", "phones", "--team", "support", "--service-level", "first-answer 1h", "--alert", "--supervisor", "sam")
    tokens = {name: node.ctl("token", "issue", name)[0]["secret"] for name in ("eva", "sam")}
    cookie = request(node, "POST", "/signin", f"token={tokens['sam']}").getheader("Set-Cookie").split(";")[0]
    stream = request(node, "GET", f"/events?views={'+'.join(VIEWS).replace('=', '%3D')}", Cookie=cookie)
    while not stream.readline().startswith(b"id: "):
        pass

    def listed(view):
        page = request(node, "GET", f"/desk/{view}", Cookie=cookie).read().decode()
        rows = re.findall(r'<li id="case-(\w+)" data-version="\d+" data-rank="(\w+)"', page)
        return rows, dict(re.findall(r'id="count-([^"]+)">(\d+)', page))

    def create(title, *more):
        words = ["--title", title, "--message", "It hums.", "--requester-address", "kim@kund.example", *more]
        return node.ctl("case", "create", *words, token=tokens["sam"])[0]["id"]

    live = {view: dict(listed(view)[0]) for view in VIEWS}
    counts = listed("all")[1]
    cases = list(live["all"])
    for number in range(8):
        priority = ["low", "normal", "high", "urgent"][number % 4]
        cases.append(create(f"Case {number}", "--queue", ["support", "phones"][number % 3 % 2], "--priority", priority))
    for _ in range(50):
        verb, *words = chance.choice([
            ("take",), ("take",), ("comment", "--text", "Which?"), ("comment", "--text", "Soon.", "--keep-open"), ("park",), ("escalate",),
            ("update", "--add-tag", "vip"), ("update", "--priority", "urgent"), ("transfer-queue", "--to", "phones"),
            ("propose-solution", "--message", "Done."), ("close", "--notes", "Gone."), ("delete",),
        ])
        with contextlib.suppress(Refused):  # Some randomly chosen actions are not allowed.
            node.ctl("case", verb, chance.choice(cases), *words, token=tokens[chance.choice(["eva", "sam"])])

    def differences():
        fresh = {view: listed(view) for view in VIEWS}
        found = {view: (rows, live[view]) for view, (rows, _) in fresh.items() if dict(rows) != live[view]}
        return found if counts == fresh["all"][1] else {**found, "counts": (fresh["all"][1], counts)}

    # Alerts are raised by a timer, so a change may still follow the last command.
    last, has_ended, tries, event = create("The last"), False, 0, ""
    while True:
        event += stream.readline().decode()
        if not event.endswith("\n\n"):
            continue
        if found := re.match(r'event: case\ndata: (.*)\ndata: <li id="case-(\w+)"', event):
            ranks = dict(pair.split(":") for pair in found[1].split())
            for view in VIEWS:
                live[view].pop(found[2], None)
                live[view].update({found[2]: ranks[view]} if ranks.get(view) else {})
            has_ended |= found[2] == last
        counts.update(re.findall(r'id="count-([^"]+)">(\d+)', event))
        if has_ended and event.startswith("id: "):
            if not (wrong := differences()):
                break
            tries += 1
            assert tries < 4, f"seed {SEED}: {wrong}"
        event = ""
    assert sum(bool(rows) for rows in live.values()) >= 10, f"seed {SEED}: too many views are empty"
    # Pages sort their rows by the desk's ranks, and the cluster cuts them by its own order. Both must be the same.
    for view, order in (("all", "work"), ("all;sort=newest", "newest"), ("all;sort=updated", "updated"), ("due", "due")):
        ordered = node.ctl("case", "list", "--order", order, token=tokens["sam"])
        assert [case for case, _ in listed(view)[0]] == [case["id"] for case in ordered], f"seed {SEED}: {view}"


@pytest.mark.long
def test_lists_are_grouped_filtered_and_live(floor, browser):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    plain, answered, asked, urgent = floor.mails(["Plain", "Answered", "Asked", "Burning"])
    for case in (plain, answered, asked, urgent):
        node.ctl("case", "take", case, token=floor.tokens["eva"])
    node.ctl("case", "update", urgent, "--priority", "urgent", token=floor.tokens["eva"])
    page.goto(f"{node.address}/desk/mine")
    node.ctl("case", "comment", answered, "--text", "Soon.", "--keep-open", token=floor.tokens["eva"])
    node.ctl("case", "comment", asked, "--text", "Which?", token=floor.tokens["eva"])
    # A case that is assigned to the user needs no click to appear.
    given, _ = floor.mail("Given")
    node.ctl("case", "reassign", given, "--to", "eva", token=floor.tokens["sam"])
    lines = page.locator("#cases .group:visible, #cases li b")
    expect(lines).to_have_text(["To answer", "Burning", "Plain", "Given", "To follow up", "Answered", "Waiting on customer", "Asked"])
    # Another tab takes over the stream, and must follow this tab's list too.
    other = eva.context.new_page()
    other.goto(f"{node.address}/desk/queue.support")
    expect(other.locator("#cases li[id]")).to_have_count(9)
    expect(other.locator("[id='count-queue.support']")).to_have_text("9")
    other.locator("#filter summary").click()
    other.get_by_label("Priority", exact=True).select_option("high")
    other.get_by_role("button", name="Apply").click()
    expect(other.locator("main")).to_contain_text("No cases match these filters")
    node.ctl("case", "update", given, "--priority", "high", token=floor.tokens["eva"])
    expect(other.locator("#cases li b")).to_have_text(["Given"])
    expect(page.locator("#cases li b")).to_have_text(["Burning", "Given", "Plain", "Answered", "Asked"])
    # Sorting and filtering need no script, and an open case keeps both.
    context = browser.new_context(java_script_enabled=False, storage_state=eva.context.storage_state())
    bare = context.new_page()
    bare.goto(f"{node.address}/desk/mine")
    bare.locator("#cases summary", has_text="Urgent first").click()
    bare.get_by_role("link", name="Oldest first").click()
    bare.locator("#filter summary").click()
    bare.get_by_label("Status", exact=True).select_option("open")
    bare.get_by_role("button", name="Apply").click()
    bare.locator("#cases li a").first.click()
    expect(bare.locator("#cases li b")).to_have_text(["Plain", "Answered", "Burning"])
    assert bare.url.endswith(f"/desk/mine;status=open;sort=oldest/{plain}"), bare.url
