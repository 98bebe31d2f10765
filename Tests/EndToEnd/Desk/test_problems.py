"""On a new node the first people see the first queue, and staff see problems on every page. Customers don't."""

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import until
from mailsystem import PASSWORD, SERVERS
from stage import Screen


def problems(node):
    return [(problem["kind"], problem["subject"]) for problem in node.ctl("cluster", "status")[0]["problems"]]


def look(pictures, screen, name):
    pictures(screen, name)
    found = Axe().run(screen.page, "#problems")
    assert not found.violations_count, found.generate_report()


def mailbox_before_people(node, browser, pictures, admin):
    assert problems(node) == []
    (node.work / "password").write_text(PASSWORD)
    node.ctl("mailbox", "add", "help@example.com", *SERVERS, "--password-file", "password")
    assert problems(node) == [("queue_without_agents", "default")]
    admin.page.goto(f"{node.address}/mailboxes")
    admin.see("The queue default has no agents", "#problems")
    admin.page.locator("[name=me]").fill("mia@kund.example")
    admin.page.get_by_role("button", name="Send me a test").click()
    admin.see("its queue default has no agents", "main", 30)
    # The page loads itself again until the test has ended, and its button then says so.
    admin.see("Send me a test email", "main")
    expect(admin.page.locator("main")).not_to_contain_text("Became a case")
    look(pictures, admin, "admin")
    admin.page.get_by_role("link", name="Fix this").click()
    admin.page.get_by_role("link", name="Invite teammate").click()
    admin.submit(name="Eva")
    eva = Screen(browser, admin.page.locator("#invitation-link").input_value())
    expect(admin.page.locator("#problems")).to_be_hidden()
    eva.page.goto(f"{node.address}/desk/unassigned")
    eva.page.locator("#cases a", has_text="Test").click()
    eva.see("Test", "#title")
    return eva


def casectl_joins_the_same_team(node):
    node.ctl("queue", "add", "orders")
    node.ctl("agent", "add", "bo")
    token = node.ctl("token", "issue", "bo")[0]["secret"]
    assert len(node.ctl("case", "list", token=token)) == 1 and problems(node) == []
    return token


def open_pages_learn_of_a_problem(post, node, browser, pictures, admin, eva, bo):
    node.ctl("requester", "add", "ann", "--email", "ann@kund.example")
    ann = Screen(browser, node.link("ann"))
    admin.page.clock.install()
    admin.page.goto(f"{node.address}/backup")
    post.kill_relay()
    case = node.ctl("case", "list", token=bo)[0]["id"]
    node.ctl("case", "assign-to-me", case, token=bo)
    node.ctl("case", "reply", case, "--text", "We come.", token=bo)
    until("the relay is listed", lambda: problems(node) == [("relay", "help@example.com")])
    # Any change brings the stream's next heartbeat, which would otherwise take 15 s.
    node.ctl("case", "note", case, "--text", "Waits.", token=bo)
    eva.see("help@example.com sends no email", "#problems")
    words = eva.page.locator("#problems span[lang=en]")
    expect(words).to_contain_text("onnect")
    expect(words).to_be_hidden()
    eva.page.locator("#problems summary").click()
    expect(words).to_be_visible()
    admin.page.clock.fast_forward(15_000)
    admin.see("sends no email", "#problems")
    look(pictures, eva, "agent")
    eva.page.set_viewport_size({"width": 390, "height": 800})
    look(pictures, eva, "phone")
    for path in ("/my", f"/my/{case}", "/problems"):
        assert "sends no email" not in ann.page.request.get(node.address + path).text()
    post.start_relay()
    node.ctl("email", "retry")
    until("the relay works again", lambda: problems(node) == [])
    node.ctl("case", "note", case, "--text", "Has left.", token=bo)
    expect(eva.page.locator("#problems")).to_be_hidden()


def test_staff_see_a_problem_on_open_pages_until_it_is_fixed(post, node, browser, pictures):
    admin = Screen(browser, f"{node.address}/signin#{node.token}")
    eva = mailbox_before_people(node, browser, pictures, admin)
    bo = casectl_joins_the_same_team(node)
    open_pages_learn_of_a_problem(post, node, browser, pictures, admin, eva, bo)
