"""The desk in a real browser: two agents and a customer through a whole case, live on three screens.

Then what people leave a help desk for: a node is killed while somebody sends, and the text arrives once; lists that others
change are those of a fresh page; whoever uses the browser next finds no drafts; the keyboard alone does it; a phone's width
does; pages are small, and assistive programs can read them.
"""

import contextlib
import itertools
import random
import subprocess

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import BIN, DESK, SEED, Refused, until
from stage import Screen, intercept, settle

PAGE_BYTES_MAX = 100_000
PAGE_REQUESTS_MAX = 10
ANSWER_BYTES_MAX = 20_000
# Switches off a page's own refresh of every minute, which would hide a lost event.
NO_REFRESH = "const later = setTimeout; window.setTimeout = (run, wait, ...rest) => wait >= 45000 ? 0 : later(run, wait, ...rest)"


def test_a_case_is_live_on_three_screens_from_question_to_rating(node, browser, samples, pictures):
    """A customer asks, two agents help, and it ends."""
    node.ctl("requester", "add", "ann", "--email", "ann@kund.example", "--display-name", "Ann Berg")
    node.ctl("saved-reply", "set", "Socket", "--text", "Hello {customer}! Which socket is it?")
    ann = Screen(browser, node.link("ann"))
    eva, sam = (Screen(browser, link) for link in samples)
    for staff in (eva, sam):
        staff.page.goto(f"{node.address}/desk/unassigned")
    ann.page.goto(f"{node.address}/my/new")
    ann.page.locator("input[name=title]").fill("The lamp <b>blinks</b>")
    ann.page.locator("textarea").fill("Every night & all night.\nWhy?")
    ann.page.locator("main .composer button").click()
    ann.page.wait_for_url("**/my/*")
    for staff in (eva, sam):
        staff.see("1 new", "#arrived")
        staff.page.locator("#arrived").click()
        staff.see("The lamp <b>blinks</b>", "#cases")
        staff.page.get_by_role("link", name="The lamp").click()
        staff.see("Every night & all night.")
    eva.page.keyboard.press("a")
    sam.see("Open · Eva Lind", "#moves")
    sam.write("She had one in May too.", "note")
    sam.press("Add note")
    eva.see("She had one in May too.")
    eva.see("Sam", "#readers")
    eva.press("Saved replies")
    eva.page.get_by_role("option", name="Socket").click()
    expect(eva.page.locator("#composer textarea")).to_have_value("Hello Ann Berg! Which socket is it?")
    address = eva.page.url
    eva.send()
    ann.see("Which socket is it?")
    sam.see("Pending", "#moves .facts")
    eva.page.goto(address)
    assert "in May" not in ann.page.content()
    ann.page.locator("#answer textarea").fill("E27")
    ann.page.locator("#answer button.primary").first.click()
    eva.see("E27")
    eva.see("Open", "#moves")
    pictures(eva, "desk")
    eva.write("A new bulb is on its way.")
    eva.send("Send and resolve")
    ann.see("A new bulb is on its way.", "#solution")
    pictures(ann, "customer")
    ann.page.get_by_role("button", name="Yes, this solved it").click()
    for screen in ann, sam:
        screen.see("Closed", "#moves")
    ann.page.locator("[name=rating]").nth(4).check()
    ann.page.get_by_role("button", name="Send rating").click()
    ann.see("Thank you", "#answer")


def test_a_text_arrives_once_when_the_node_dies_under_it(node, browser, samples):
    """The node dies under a text: what was typed stays, and arrives once."""
    eva = Screen(browser, samples[0])
    eva.page.goto(f"{node.address}/desk/unassigned")
    eva.page.locator("#cases li a").first.click()
    eva.page.locator("#composer textarea").fill("Half a sent")
    eva.settle()
    eva.page.reload()
    expect(eva.page.locator("#composer textarea")).to_have_value("Half a sent")
    case = eva.page.url.rsplit("/", 1)[1]
    text = "We have found the fault."
    eva.page.locator("#composer textarea").fill(text)
    node.kill()
    eva.press("Send")
    eva.page.get_by_role("button", name="Send now").click()
    expect(eva.page.locator("#notice")).to_contain_text("No connection")
    node.start()
    eva.see(text)
    expect(eva.page.locator("#composer textarea")).to_have_value("")
    token = node.ctl("token", "issue", "sam")[0]["secret"]
    entries = node.ctl("case", "history", case, token=token)
    assert sum(entry["text"] == text for entry in entries) == 1, entries
    # A colleague replies first. The page keeps the agent's unsent text and shows the colleague's reply.
    eva.page.route("**/events?*", lambda route: route.abort())
    eva.page.reload()
    eva.page.locator("#composer textarea").fill("Too late")
    node.ctl("case", "reply", case, "--text", "I was faster", token=token)
    eva.press("Send")
    eva.see("Sam Holm replied in the meantime", "#notice")
    eva.see("I was faster", "#notice")
    expect(eva.page.locator("#composer textarea")).to_have_value("Too late")
    eva.send()
    assert "Too late" in [entry["text"] for entry in node.ctl("case", "history", case, token=token)]


# Captures the case list and the navigation, to compare a live-updated page with a freshly loaded one.
# An update adds an attribute after the others, so they are sorted. A minute may pass between the two, so minutes are left out.
SCREEN = """() => [...document.querySelectorAll("#cases li, #cases li *, #views a, #views a *")].map(part =>
  [part.localName, ...[...part.attributes].map(({ name, value }) => `${name}=${value}`).sort(), part.textContent.replace(/[0-9]+ min/g, "")]
    .join(" ")).concat(document.title)"""


def test_a_live_list_equals_a_fresh_one(node, browser, samples):
    """Random changes by others: what the stream has made of a page is what a fresh page shows."""
    chance = random.Random(SEED)
    node.ctl("team", "add", "billing")
    node.ctl("queue", "add", "billing", "--team", "billing")
    node.ctl("queue", "add", "phones", "--team", "support")
    node.ctl("agent", "add", "bo", "--team", "support", "--team", "billing", "--case-limit", "100")
    node.ctl("agent", "set", "eva", "--case-limit", "100")
    tokens = {name: node.ctl("token", "issue", name)[0]["secret"] for name in ("eva", "sam", "bo")}
    screens = [Screen(browser, node.link("eva")) for _ in range(4)]
    screens.append(Screen(browser, node.link("sam"), locale="sv"))
    views = ["mine", "unassigned", "queue.phones", "resolved", "assignee.bo"]
    for screen, view in zip(screens, views):
        screen.page.add_init_script(NO_REFRESH)
        screen.page.goto(f"{node.address}/desk/{view}")
        screen.asked = 0

        def count(request, screen=screen):
            screen.asked += "/desk/" in request.url

        screen.page.on("request", count)

    # Create an urgent case for the supervisor's "Supervisor alerts" list, because the random actions usually leave that list
    # empty.
    node.ctl("case", "create", "--text", "It burns.", "--requester-name", "Kim", "--queue", "support", "--priority", "urgent",
             "--assign-to-me", token=tokens["bo"])
    cases, done = [], 0
    for number in range(60):
        who = chance.choice(list(tokens))
        if number < 12 or chance.random() < 0.2:
            queue = chance.choice(["support", "phones"])
            made = node.ctl(
                "case", "create", "--title", f"Case {number} <&>", "--text", "It hums.",
                "--requester-name", f"Kim {number}", "--requester-email", f"kim{number}@kund.example", "--queue", queue,
                "--priority", chance.choice(["low", "normal", "high", "urgent"]), token=tokens[who],
            )
            cases.append(made[0]["id"])
            continue
        case = chance.choice(cases)
        words = chance.choice([
            ("assign-to-me",), ("assign-to-me",), ("reply", "--text", f"Word {number}"), ("note", "--text", "A note"),
            ("park", "--text", "parts"), ("resume",), ("escalate", "--text", "hard", "--to-supervisor"),
            ("transfer-to-queue", "--to", "billing"), ("transfer-to-queue", "--to", "phones"),
            ("resolve", "--note", "done", "--text", "Done."), ("reopen", "--text", "no"),
            ("close", "--text", "gone"),
        ])
        with contextlib.suppress(Refused):  # Some randomly chosen actions are not allowed.
            node.ctl("case", words[0], case, *words[1:], token=tokens[who])
            done += 1
    assert done > 10, f"only {done} changes were allowed, seed {SEED}"
    for screen, view in zip(screens, views):
        # A tab of the same browser would take over the stream.
        fresh = browser.new_context(storage_state=screen.context.storage_state(), locale=screen.page.evaluate("navigator.language")).new_page()

        def is_equal():
            fresh.goto(f"{node.address}/desk/{view}")
            settle(fresh)
            screen.show_arrived()
            found, wanted = screen.page.evaluate(SCREEN), fresh.evaluate(SCREEN)
            print(view, [pair for pair in itertools.zip_longest(found, wanted) if pair[0] != pair[1]][:2])
            return found == wanted
        until(f"{view} equals a fresh page, seed {SEED}", is_equal)
        fresh.context.close()
        assert not screen.asked, f"{view} was asked for {screen.asked} times"


def test_a_page_whose_locks_are_refused_stays_usable(node, browser, samples):
    """WebKit refuses every lock to a page that is being left. Asking again at once froze the tab."""
    eva = Screen(browser, samples[0])
    eva.page.add_init_script("""
      const request = navigator.locks.request.bind(navigator.locks);
      window.refusals = 0;
      navigator.locks.request = (name, ...rest) =>
        name.startsWith("cases ") && !window.isAllowed && ++window.refusals < 1000 ? Promise.reject(new Error()) : request(name, ...rest);""")
    eva.page.reload()
    assert 0 < eva.page.evaluate("window.isAllowed = true, refusals") < 1000
    until("the page has its stream", lambda: any(lock["name"].startswith("cases ") for lock in eva.page.evaluate("navigator.locks.query()")["held"]))


def test_a_change_reaches_only_the_browsers_that_it_concerns(node):
    command = [
        f"{BIN}/casebench", "browsers", "--plaintext", "--server", node.cluster.address(1),
        "--admin-token-file", node.cluster.token_file("admin"), "--desk", node.cluster.address(1, DESK),
        "--browsers", "300", "--teams", "3", "--in-flight", "10", "--warm-up", "0s", "--duration", "5s",
    ]
    subprocess.run(command, check=True)


def test_nobody_finds_anothers_draft(node, browser, samples):
    """Two people at one computer, one after the other."""
    eva = Screen(browser, node.link("eva"))
    eva.page.goto(f"{node.address}/desk/unassigned")
    eva.page.locator("#cases li a").first.click()
    eva.see("Broadband", "#title")
    address = eva.page.url
    eva.write("Her husband has called, too.", "note")
    eva.settle()
    eva.page.get_by_role("button", name="Sign out").click()
    eva.page.wait_for_url("**/signin")
    eva.page.goto(node.link("sam"))
    eva.page.locator("button.primary").click()
    eva.page.wait_for_url("**/desk/**")
    eva.page.goto(address)
    expect(eva.page.locator("#composer textarea")).to_have_value("")
    left = eva.page.evaluate("JSON.stringify([localStorage, sessionStorage])")
    assert "husband" not in left, left
    eva.page.get_by_role("button", name="Sign out").click()
    eva.page.wait_for_url("**/signin")
    eva.page.goto(node.link("eva"))
    eva.page.locator("button.primary").click()
    eva.page.wait_for_url("**/desk/**")
    eva.page.goto(address)
    expect(eva.page.locator("#composer textarea")).to_have_value("Her husband has called, too.")
    expect(eva.page.locator("#as-note")).to_be_checked()


def test_a_draft_is_deleted_after_90_days(node, browser, samples):
    def in_store(work):
        return eva.page.evaluate(f"""() => new Promise(done => indexedDB.open("casecluster").onsuccess = ({{ target }}) => {{
            const change = target.result.transaction("drafts", "readwrite"), drafts = change.objectStore("drafts"), request = {work};
            change.oncomplete = () => done(request.result);
        }})""")

    eva = Screen(browser, node.link("eva"))
    for days in 89, 91:
        in_store(f"drafts.put({{ at: Date.now() - {days} * 86_400_000 }}, 'sam {days} days')")
    eva.page.reload()
    until("only the younger draft is left", lambda: in_store("drafts.getAllKeys()") == ["sam 89 days"])


def test_the_keyboard_alone_resolves_a_case(node, browser, samples):
    """Next case, take it, answer it, solve it: without a mouse."""
    nils = Screen(browser, samples[0])
    keys = nils.page.keyboard
    # The test takes the first case in the list, so use a new queue. In an existing queue, that case might be one that
    # waits for a supervisor.
    node.ctl("queue", "add", "keys", "--team", "support")
    node.ctl(
        "case", "create", "--title", "No sound", "--text", "It is quiet.", "--queue", "keys", "--requester-email",
        "kim@kund.example", token=node.ctl("token", "issue", "sam")[0]["secret"],
    )
    nils.page.goto(f"{node.address}/desk/queue.keys")
    title = nils.page.locator("#cases li b").first.inner_text()
    keys.press("j")
    keys.press("Enter")
    nils.see(title, "#title")
    keys.press("a")
    nils.see("Open", "#moves")
    # The event stream shows the note before the POST response arrives. Text typed in between must be kept.
    held = []
    intercept(nils.page, "**/reply", lambda route: held.append((route, route.fetch())), times=1)
    keys.press("n")
    keys.type("It is mended.")
    keys.press("Control+Enter")
    expect(nils.page.locator("#log")).to_contain_text("It is mended.")
    keys.type("It was the cable.")
    for route, answer in until("the response is held", lambda: nils.page.title() and held):
        route.fulfill(response=answer)
    expect(nils.page.locator("#composer textarea")).to_have_value("It was the cable.")
    nils.key("Escape")
    keys.press("r")
    keys.type("All is well now.")
    address = nils.page.url
    keys.press("Control+Shift+Enter")
    nils.page.locator("#undo").wait_for()
    nils.page.goto(address)
    nils.see("Resolved", "#moves .facts")
    nils.see("All is well now.")


def test_pages_are_small_accessible_and_fit_a_phone(node, browser, samples, pictures):
    """A phone's width, both colours, both languages; small pages; nothing serious for assistive programs."""
    for scheme, locale, width in (("light", "en", 1440), ("dark", "sv", 1440), ("light", "sv", 360)):
        eva = Screen(
            browser, node.link("eva"), color_scheme=scheme, locale=locale,
            viewport={"width": width, "height": 800},
        )
        eva.page.goto(f"{node.address}/desk/unassigned")
        eva.page.locator("#cases li a").first.click()
        eva.see("Broadband", "#title")
        # Fetches after that of the case are live updates, whose number depends on timing.
        sizes = eva.page.evaluate("""() => {
            const entries = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")];
            const opened = entries.find(entry => entry.name.endsWith("only=case")).startTime;
            return entries.filter(entry => entry.initiatorType !== "fetch" || entry.startTime <= opened).map(entry => entry.encodedBodySize);
        }""")
        assert 0 < sizes[0] < ANSWER_BYTES_MAX and sum(sizes) < PAGE_BYTES_MAX, sizes
        # The stream of events has not ended, so the browser does not list it.
        assert len(sizes) + 1 <= PAGE_REQUESTS_MAX, sizes
        overflow = eva.page.evaluate("document.documentElement.scrollWidth - innerWidth")
        assert overflow <= 0, f"{width} px: {overflow} px too wide"
        pictures(eva, f"desk-{scheme}-{locale}-{width}")
        serious = [
            (fault["id"], fault["nodes"][0]["html"][:100])
            for fault in Axe().run(eva.page).response["violations"]
            if fault["impact"] in ("serious", "critical")
        ]
        assert not serious, serious


# Notes the lists' events. The node sends one after it has made all calls for its change.
NOTE_EVENTS = """window.events = [];
window.EventSource = class extends EventSource {
  constructor(address) { super(address); this.addEventListener("case", ({ data }) => events.push(data)); }
};"""


def test_a_page_and_a_step_cost_few_calls(floor):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    page.add_init_script(NOTE_EVENTS + NO_REFRESH)
    case, _ = floor.open("Leaking roof")

    def await_event(version):
        page.wait_for_function("row => events.some(event => event.includes(row))", arg=f'id="case-{case}" data-version="{version}"')
        eva.settle()

    version = node.ctl("case", "reply", case, "--text", "We come today.", "--keep-open", token=floor.tokens["eva"])[0]["version"]
    await_event(version)
    # The first key or click reports that Eva is present, which is no part of the step.
    eva.key("Shift")
    before = node.calls()
    page.request.get(page.url)
    loaded = node.calls()
    page.locator("[data-resolve]").click()
    await_event(version + 1)
    # Resolve is the action (2) and its page (2), the changed row (1), two counts of the sidebar, and the next case (2).
    assert 0 < loaded - before <= 3 and 0 < node.calls() - loaded <= 9
