#!/usr/bin/env python3
"""The desk in a real browser: two agents and a customer through a whole case, live on three screens.

Then what people leave a help desk for: a node is killed while somebody sends, and the text arrives once; lists that others
change are those of a fresh page; whoever uses the browser next finds no drafts; the keyboard alone does it; a phone's width
does; pages are small, and assistive programs can read them.

usage: desk.py [--pictures DIR] [--seed N]
  CASECLUSTER_BIN   where the programs are (.build/debug)
Needs Debian's chromium, and playwright and axe-playwright-python from PyPI.
"""

import argparse
import contextlib
import email
import email.policy
import json
import pathlib
import random
import re
import shutil
import socketserver
import subprocess
import sys
import threading
import time

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect, sync_playwright

sys.path.append(f"{sys.path[0]}/../../Support/Python")
import composing
import day
import calls
import looks
import readme
import roles
import search
import silence
import texts
from cluster import BIN, DESK, Refused, until
from stage import Screen, lone_node

PAGE_BYTES_MAX = 100_000
ANSWER_BYTES_MAX = 20_000


def first_minute(node, browser):
    """The admin opens the printed address, and has people and cases to work with."""
    admin = Screen(browser, f"{node.address}/signin#{node.token}")
    admin.page.locator("form[action='/people/samples'] button").click()
    links = admin.page.locator("#links a")
    expect(links).to_have_count(2)
    return [links.nth(place).get_attribute("href") for place in range(2)]


def whole_case(node, browser, links, pictures):
    """A customer asks, two agents help, and it ends."""
    node.ctl("requester", "add", "ann", "--address", "ann@kund.example", "--display-name", "Ann Berg")
    node.ctl("reply", "set", "Socket", "--text", "Hello {customer}! Which socket is it?")
    ann = Screen(browser, node.link("ann"))
    eva, sam = (Screen(browser, link) for link in links)
    for staff in (eva, sam):
        staff.page.get_by_role("link", name="Waiting").click()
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
    sam.press("Keep note")
    eva.see("She had one in May too.")
    eva.see("Sam Holm looks at this case too.", "#readers")
    eva.page.locator("#composer summary", has_text="Replies").click()
    eva.page.get_by_role("button", name="Socket").click()
    expect(eva.page.locator("#composer textarea")).to_have_value("Hello Ann Berg! Which socket is it?")
    eva.press("Send and wait")
    ann.see("Which socket is it?")
    assert "in May" not in ann.page.content()
    ann.page.locator("#answer textarea").fill("E27")
    ann.page.locator("#answer button").click()
    eva.see("E27")
    eva.see("Open", "#moves")
    pictures(eva, "desk")
    eva.write("A new bulb is on its way.")
    eva.page.locator("#moves summary", has_text="Resolve").click()
    expect(eva.page.locator("#moves details[open] [name=message]")).to_have_value("A new bulb is on its way.")
    eva.page.locator("#moves details[open] [name=note]").fill("Wrong bulb")
    eva.page.locator("#moves details[open] button").click()
    ann.see("A new bulb is on its way.")
    pictures(ann, "customer")
    ann.page.get_by_role("button", name="Yes, this solved it").click()
    ann.see("How did we do?", "#answer")
    sam.see("Closed", "#moves")
    ann.page.locator("[name=rating]").nth(4).check()
    ann.page.locator("#answer button").click()
    ann.see("Thank you", "#answer")
    return eva, sam, ann


def nothing_is_lost(node, eva, sam):
    """The node dies under a text: what was typed stays, and arrives once."""
    eva.page.get_by_role("link", name="Waiting").click()
    eva.page.locator("#cases li a").first.click()
    eva.page.locator("#composer textarea").fill("Half a sent")
    eva.page.reload()
    expect(eva.page.locator("#composer textarea")).to_have_value("Half a sent")
    case = eva.page.url.rsplit("/", 1)[1]
    text = "We have found the fault."
    eva.page.locator("#composer textarea").fill(text)
    node.kill()
    eva.press("Send")
    eva.see("No answer yet", "#notice")
    node.start()
    eva.see(text, seconds=20)
    expect(eva.page.locator("#composer textarea")).to_have_value("")
    token = node.ctl("token", "issue", "sam")[0]["secret"]
    entries = node.ctl("case", "history", case, token=token)
    assert sum(entry["text"] == text for entry in entries) == 1, entries
    # A colleague replies first. The page keeps the agent's unsent text and shows the colleague's reply.
    eva.page.route("**/events", lambda route: route.abort())
    eva.page.reload()
    eva.page.locator("#composer textarea").fill("Too late")
    node.ctl("case", "comment", case, "--text", "I was faster", token=token)
    eva.press("Send")
    eva.see("Sam Holm answered while you wrote", "#notice")
    eva.see("I was faster", "#notice")
    expect(eva.page.locator("#composer textarea")).to_have_value("Too late")
    eva.press("Send")
    eva.see("Too late")


def who_can_get_in(node, browser, used):
    """A link signs in once; signing out ends the session everywhere; a second admin ends the first one's token."""
    late = browser.new_context().new_page()
    late.goto(used)
    late.locator("button.primary").click()
    expect(late.get_by_role("alert")).to_contain_text("not known, or has ended")
    eva = Screen(browser, node.link("eva"))
    copy = browser.new_context(storage_state=eva.context.storage_state()).new_page()
    copy.goto(f"{node.address}/desk/mine")
    assert copy.url.endswith("/desk/mine"), copy.url
    eva.page.get_by_role("button", name="Sign out").click()
    eva.page.wait_for_url("**/signin")
    copy.reload()
    assert copy.url.endswith("/signin"), "a copied cookie outlives the session"
    admin = Screen(browser, f"{node.address}/signin#{node.token}")
    expect(admin.page.get_by_role("button", name="End it")).to_have_count(0)
    form = admin.page.locator("form[action='/people/agent']")
    form.locator("[name=name]").fill("Ida")
    form.locator("[name=role]").select_option("admin")
    form.locator("button").click()
    second = Screen(browser, admin.page.locator("#links a").get_attribute("href"))
    second.page.get_by_role("button", name="End it").click()
    own = second.page.locator("#links code").inner_text()
    admin.page.goto(f"{node.address}/people")
    assert admin.page.url.endswith("/signin"), "the first admin's token has ended, and its sessions with it"
    node.ctl("token", "list", token=own)


# Captures the case list and the navigation, to compare a live-updated page with a freshly loaded one. The value "help"
# in `data-lists` is ignored, because it may appear only in live-updated rows.
SCREEN = """() => [...document.querySelectorAll("#cases li, #views a")]
    .map(part => part.outerHTML.replace(/(?<=data-lists=")[^"]*/, lists => lists.split(" ").filter(list => list != "help").join(" ")))
    .concat(document.title)"""


def lists_stay_true(node, browser, seed):
    """Random changes by others: what the stream has made of a page is what a fresh page shows."""
    chance = random.Random(seed)
    node.ctl("team", "add", "billing")
    node.ctl("queue", "add", "billing", "--team", "billing")
    node.ctl("queue", "add", "phones", "--team", "support")
    node.ctl("agent", "add", "bo", "--team", "support", "--team", "billing", "--maximum", "100")
    node.ctl("agent", "set", "eva", "--maximum", "100")
    tokens = {name: node.ctl("token", "issue", name)[0]["secret"] for name in ("eva", "sam", "bo")}
    screens = [Screen(browser, node.link("eva")) for _ in range(4)]
    screens.append(Screen(browser, node.link("sam"), locale="sv"))
    views = ["mine", "waiting", "queue.phones", "solved", "owner.bo"]
    for screen, view in zip(screens, views):
        screen.page.goto(f"{node.address}/desk/{view}")
        screen.page.wait_for_timeout(300)  # Let the event stream start.
        screen.asked = 0

        def count(request, screen=screen):
            screen.asked += "/desk/" in request.url

        screen.page.on("request", count)

    # Create an urgent case for the supervisor's "Needs help" list, because the random actions usually leave that list
    # empty.
    node.ctl("case", "create", "--message", "It burns.", "--requester-name", "Kim", "--queue", "support", "--priority", "urgent",
             "--as-owner", token=tokens["bo"])
    cases, done = [], 0
    for number in range(60):
        who = chance.choice(list(tokens))
        if number < 12 or chance.random() < 0.2:
            queue = chance.choice(["support", "phones"])
            made = node.ctl(
                "case", "create", "--title", f"Case {number} <&>", "--message", "It hums.",
                "--requester-name", f"Kim {number}", "--requester-address", f"kim{number}@kund.example", "--queue", queue,
                "--priority", chance.choice(["low", "normal", "high", "urgent"]), token=tokens[who],
            )
            cases.append(made[0]["id"])
            continue
        case = chance.choice(cases)
        words = chance.choice([
            ("take",), ("take",), ("comment", "--text", f"Word {number}"), ("note", "--text", "A note"),
            ("park", "--reason", "parts"), ("resume",), ("escalate", "--reason", "hard", "--to-supervisor"),
            ("transfer-queue", "--to", "billing"), ("transfer-queue", "--to", "phones"),
            ("propose-solution", "--note", "done", "--message", "Done."), ("reopen", "--reason", "no"),
            ("close", "--notes", "gone"),
        ])
        with contextlib.suppress(Refused):  # Some randomly chosen actions are not allowed.
            node.ctl("case", words[0], case, *words[1:], token=tokens[who])
            done += 1
    assert done > 10, f"only {done} changes were allowed, seed {seed}"
    for screen, view in zip(screens, views):
        if screen.page.locator("#arrived").is_visible():
            screen.page.locator("#arrived").click()
            screen.page.mouse.move(700, 5)
        fresh = screen.context.new_page()
        fresh.goto(f"{node.address}/desk/{view}")
        fresh.wait_for_timeout(200)  # Let the page's script finish.
        wanted = fresh.evaluate(SCREEN)
        fresh.close()
        ends = time.monotonic() + 1
        while (found := screen.page.evaluate(SCREEN)) != wanted and time.monotonic() < ends:
            screen.page.wait_for_timeout(50)
        differences = [pair for pair in zip(found, wanted) if pair[0] != pair[1]]
        assert found == wanted, f"{view}, seed {seed}: {len(found)}, {len(wanted)}, {differences[:2]}"
        assert screen.asked <= 2, f"{view} was asked for {screen.asked} times"


def many_screens(node):
    """A change reaches every browser that it concerns, and no other one."""
    command = [
        f"{BIN}/casebench", "browsers", "--plaintext", "--server", node.cluster.address(1),
        "--admin-token-file", node.cluster.token_file("admin"), "--desk", node.cluster.address(1, DESK),
        "--browsers", "300", "--teams", "3", "--in-flight", "10", "--warm-up", "0s", "--duration", "5s",
    ]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    print(done.stdout.strip())


def nobody_finds_anothers_draft(node, browser):
    """Two people at one computer, one after the other."""
    eva = Screen(browser, node.link("eva"))
    eva.page.goto(f"{node.address}/desk/waiting")
    eva.page.locator("#cases li a").first.click()
    eva.page.locator("#log").wait_for()
    address = eva.page.url
    eva.write("Her husband has called, too.", "note")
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


class Relay(socketserver.StreamRequestHandler):
    """Takes mails as a mail relay does, and keeps them."""

    mails = []

    def handle(self):
        def say(line):
            self.wfile.write(f"{line}\r\n".encode())

        say("220 relay")
        for line in self.rfile:
            verb = line[:4].upper()
            if verb == b"DATA":
                say("354 go on")
                text = b"".join(iter(self.rfile.readline, b".\r\n"))
                mail = email.message_from_bytes(text, policy=email.policy.default)
                Relay.mails.append(mail.get_body(("plain",)).get_content())
            say("221 bye" if verb == b"QUIT" else "250 ok")


def answers_from_a_mail(node, browser):
    """A customer follows the links below a solution: the page has a button, since mail scanners open links."""
    relay = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay)
    relay.daemon_threads = True
    threading.Thread(target=relay.serve_forever, daemon=True).start()
    node.ctl("queue", "set", "support", "--address", "support@example.com")
    node.ctl("settings", "set", "mail-relay", f"smtp://127.0.0.1:{relay.server_address[1]}")
    node.ctl("settings", "set", "desk-address", node.address)
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    case = node.ctl(
        "case", "create", "--title", "Dark hall", "--message", "No light.", "--queue", "support", "--as-owner",
        "--requester-address", "kim@kund.example", token=sam,
    )[0]["id"]

    def status():
        return node.ctl("case", "show", case, token=sam)[0]["status"]

    for answer, after in (("fails", "open"), ("works", "closed")):
        Relay.mails.clear()
        node.ctl("case", "propose-solution", case, "--note", "bulb", "--message", "Change the bulb.", token=sam)
        until("the solution is mailed", lambda: Relay.mails, 10)
        link = re.search(rf"http\S+/case/{answer}#\S+", Relay.mails[0])
        page = browser.new_context(locale="en").new_page()
        page.goto(link.group())
        assert status() == "resolved", "a link alone says nothing"
        page.locator("textarea").fill(f"Thank you: it {answer}")
        # Simulate a brief outage, as when the cluster has no leader.
        page.route("**/signin", lambda route: route.fulfill(status=503), times=1)
        page.locator("button.primary").click()
        page.wait_for_url("**/my/*")
        assert status() == after, status()
        expect(page.locator("#log")).to_contain_text(f"Thank you: it {answer}")
    expect(page.locator("#answer")).to_contain_text("How did we do?")
    # Words that come too late stay in their field, and the page says so.
    page.goto(link.group().replace("/works#", "/fails#"))
    page.locator("textarea").fill("Dark again")
    page.locator("button.primary").click()
    expect(page.get_by_role("alert")).to_contain_text("Your text was not sent. This case is closed.")
    expect(page.locator("textarea")).to_have_value("Dark again")
    # The link closes a live case. A text that was not sent can still be copied.
    live = node.ctl("case", "create", "--message", "We called.", "--send", "--requester-address", "kim@kund.example", token=sam)[0]["id"]
    mail = until("the message is mailed", lambda: [mail for mail in Relay.mails if "We called." in mail], 10)[0]
    page.goto(re.search(r"http\S+/case#\S+", mail).group())
    page.locator("button.primary").click()
    page.locator("#answer textarea").fill("Half a reply")
    page.get_by_text("Close this case").click()
    page.get_by_role("button", name="Yes, close it").click()
    expect(page.locator("#kept textarea")).to_have_value("Half a reply")
    assert node.ctl("case", "show", live, token=sam)[0]["status"] == "closed"
    # If the customer adds a comment when clicking "It works", the case stays in the owner's list until the owner has
    # read the comment.
    owner = Screen(browser, node.link("sam"), locale="en").page
    owner.goto(f"{node.address}/desk/mine/{case}")
    expect(owner.locator("#cases")).to_contain_text("To read")
    owner.get_by_role("button", name="I have read it").click()
    expect(owner.locator(f"#case-{case}")).to_have_count(0)
    relay.shutdown()


def whom_an_answer_reaches(node, browser):
    """The line above "Send" names everybody, and a click takes one out. A caller without an address can't be written to."""
    node.ctl("agent", "add", "mailroom", "--role", "intake")
    room = node.ctl("token", "issue", "mailroom")[0]["secret"]
    mail = (
        "From: Ann <ann@kund.example>\nTo: support@example.com\nCc: ben@kund.example, cia@kund.example\n"
        "Message-ID: <copies@kund.example>\n\nThe line is dead.\n"
    )
    case = node.ctl("intake", "mail", "-", token=room, given=mail)[0]["id"]
    sam = Screen(browser, node.link("sam"), locale="en")
    sam.page.goto(f"{node.address}/desk/waiting/{case}")
    sam.see("ben@kund.example", "#people")
    sam.page.get_by_label("Leave out cia@kund.example").check(force=True)
    sam.write("Press the button.")
    # The customer's next mail adds a Cc address, which is offered but not added. The address that the agent removed
    # earlier must not come back.
    mail = mail.replace("cia@", "dan@kund.example, cia@").replace("<copies@", "<more@").replace("is dead", "is still dead")
    node.ctl("intake", "mail", "-", token=room, given=f"In-Reply-To: <copies@kund.example>\n{mail}")
    expect(sam.page.locator("#composer").get_by_label("Leave out dan@kund.example")).to_be_checked()
    sam.page.locator("#composer").get_by_label("Leave out dan@kund.example").uncheck(force=True)
    sam.press("Send")
    sam.see("Press the button.")
    expect(sam.page.locator("#people")).not_to_contain_text("cia@kund.example")
    assert node.ctl("case", "show", case, token=node.ctl("token", "issue", "sam")[0]["secret"])[0]["copies"] == [
        "ben@kund.example", "dan@kund.example",
    ]
    call = {
        "callID": "p1", "direction": "inbound", "callerNumber": "+46701239876", "dialledNumber": "+46846500400",
        "startedAt": "2026-12-17T09:00:12Z",
    }
    case = node.ctl("intake", "call", "-", token=room, given=json.dumps(call))[0]["id"]
    sam.page.goto(f"{node.address}/desk/waiting/{case}")
    sam.see("Call back +46701239876", "#people")
    expect(sam.page.locator("#as-reply")).to_have_count(0)
    sam.page.locator("#people input[name=address]").fill("lou@kund.example")
    sam.page.get_by_role("button", name="Add an address").click()
    sam.write("We will call you.")
    sam.press("Send")
    sam.see("We will call you.")
    composing.steps(node, sam, room)
    # The mail relay has stopped, so clear its setting. Later replies then count as delivered without any mail being
    # sent.
    node.ctl("settings", "set", "mail-relay", "")


def keyboard_alone(node, browser, link):
    """Next case, take it, answer it, solve it: without a mouse."""
    nils = Screen(browser, link)
    keys = nils.page.keyboard
    # The test takes the first case in the list, so use a new queue. In an existing queue, that case might be one that
    # waits for a supervisor.
    node.ctl("queue", "add", "keys", "--team", "support")
    node.ctl(
        "case", "create", "--title", "No sound", "--message", "It is quiet.", "--queue", "keys", "--requester-address",
        "kim@kund.example", token=node.ctl("token", "issue", "sam")[0]["secret"],
    )
    nils.page.goto(f"{node.address}/desk/queue.keys")
    title = nils.page.locator("#cases li b").first.inner_text()
    keys.press("j")
    keys.press("Enter")
    nils.see(title, "#title")
    keys.press("a")
    nils.see("Open", "#moves")
    # The event stream shows the reply before the POST response arrives. Text typed in between must be kept.
    held = []
    nils.page.route("**/comment", lambda route: held.append((route, route.fetch())))
    keys.press("r")
    keys.type("It is mended.")
    keys.press("Control+Enter")
    nils.see("It is mended.")
    keys.type("All is well now.")
    for route, answer in held:
        route.fulfill(response=answer)
    expect(nils.page.locator("#composer textarea")).to_have_value("All is well now.")
    keys.press("Escape")
    keys.press("s")
    expect(nils.page.locator("#do-propose-solution [name=message]")).to_have_value("All is well now.")
    keys.press("Tab")
    keys.type("Cable")
    keys.press("Control+Enter")
    nils.see("Resolved", "#moves")


def cases_come_by_themselves(node, browser, pictures):
    """An agent who asks for cases gets the next one, up to the maximum; the board shows it."""
    agents = {agent["name"]: agent for agent in node.ctl("board")[0]["agents"]}
    node.ctl("agent", "set", "eva", "--maximum", str(agents["eva"]["in_hand"] + 2))
    eva = Screen(browser, node.link("eva"))
    eva.page.get_by_role("button", name="Give me cases").click()
    eva.see("Available", "#me")
    eva.page.get_by_role("link", name="My cases").click()
    eva.page.locator("#cases li[id] a").first.click()
    eva.page.locator("#log").wait_for()
    eva.page.keyboard.press("a")
    eva.see("Open · Eva Lind", "#moves")
    node.ctl("agent", "add", "kim", "--role", "supervisor")
    kim = Screen(browser, node.link("kim"))
    kim.page.goto(f"{node.address}/board")
    kim.see("all have their maximum", "#board")
    pictures(kim, "board")
    eva.page.get_by_role("button", name="Give me cases").click()
    eva.see("Paused", "#me")


def fits_everybody(node, browser, pictures):
    """A phone's width, both colours, both languages; small pages; nothing serious for assistive programs."""
    for scheme, locale, width in (("light", "en", 1440), ("dark", "sv", 1440), ("light", "sv", 360)):
        eva = Screen(
            browser, node.link("eva"), color_scheme=scheme, locale=locale,
            viewport={"width": width, "height": 800},
        )
        eva.page.goto(f"{node.address}/desk/waiting")
        eva.page.locator("#cases li a").first.click()
        eva.page.locator("#log").wait_for()
        sizes = eva.page.evaluate(
            "[...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]"
            ".map(entry => entry.decodedBodySize)"
        )
        assert 0 < sizes[0] < ANSWER_BYTES_MAX and sum(sizes) < PAGE_BYTES_MAX, sizes
        overflow = eva.page.evaluate("document.documentElement.scrollWidth - innerWidth")
        assert overflow <= 0, f"{width} px: {overflow} px too wide"
        pictures(eva, f"desk-{scheme}-{locale}-{width}")
        serious = [
            (fault["id"], fault["nodes"][0]["html"][:100])
            for fault in Axe().run(eva.page).response["violations"]
            if fault["impact"] in ("serious", "critical")
        ]
        assert not serious, serious


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--pictures", type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=time.time_ns() % 100_000)
    wish = parser.parse_args()

    def pictures(screen, name):
        if wish.pictures:
            wish.pictures.mkdir(parents=True, exist_ok=True)
            screen.page.screenshot(path=wish.pictures / f"{name}.png")

    with lone_node() as node:
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(
                executable_path=shutil.which("chromium"), args=["--no-sandbox"]
            )
            steps = time.monotonic()

            def step(name):
                nonlocal steps
                print(f"{name}: {time.monotonic() - steps:.1f} s", flush=True)
                steps = time.monotonic()

            def end(name):
                """The last step with these screens: open ones would take up every change of the steps that follow."""
                step(name)
                for context in browser.contexts:
                    context.close()

            links = first_minute(node, browser)
            step("the first minute")
            eva, sam, _ = whole_case(node, browser, links, pictures)
            step("a whole case on three screens")
            nothing_is_lost(node, eva, sam)
            end("a node that dies under a text")
            nobody_finds_anothers_draft(node, browser)
            end("two people at one computer")
            lists_stay_true(node, browser, wish.seed)
            end("lists that others change")
            many_screens(node)
            step("many screens")
            keyboard_alone(node, browser, node.link("eva"))
            end("the keyboard alone")
            cases_come_by_themselves(node, browser, pictures)
            end("cases that come by themselves")
            fits_everybody(node, browser, pictures)
            end("every width, colour and language")
            search.old_cases_are_found(node, browser, pictures)
            end("old cases")
            looks.steps(node, browser, end)
            answers_from_a_mail(node, browser)
            end("answers from a mail")
            whom_an_answer_reaches(node, browser)
            end("whom an answer reaches")
            floor = texts.steps(node, browser, step)
            silence.steps(floor, step)
            calls.steps(floor, step)
            who_can_get_in(node, browser, links[0])
            end("signing in, and out")
            readme.first_case(browser, pictures)
            end("the README's first case")
            roles.steps(browser, end, pictures)
            day.work(browser)
            step("a working day")
            browser.close()
        assert not Screen.faults, Screen.faults


if __name__ == "__main__":
    main()
