"""The chat widget in a browser, on a site that has another host than the node and a strict Content Security Policy."""
import base64

import grpc
import pytest
from playwright.sync_api import expect

from cluster import until
from shop import Sam, Shop, Visitor, check_accessibility, inner, jwt
from stage import intercept

PIXEL = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==")


@pytest.fixture
def sam(node):
    return Sam(node)


@pytest.fixture
def shop(node):
    with Shop(node.address.rpartition(":")[2]) as shop:
        node.ctl("brand", "set", "--color", "#ffd400")
        node.ctl("widget", "add", "shop", "--site", shop.address, "--privacy-link", f"{shop.address}/privacy")
        yield shop


def stored(frame):
    return frame.evaluate("[document.cookie, ...Object.keys(localStorage), ...Object.keys(sessionStorage)].filter(Boolean)")


def tab_to(visitor, target, key="Shift+Tab"):
    expect(target).to_be_visible()
    for _ in range(12):
        if target.evaluate("element => element === document.activeElement && document.hasFocus()"):
            return
        visitor.page.keyboard.press(key)
    pytest.fail(f"the keyboard does not reach {target}")


def test_a_whole_chat_is_light_accessible_and_works_by_keyboard(node, browser, shop, sam):
    ann = Visitor(browser, viewport={"width": 320, "height": 568})
    requests, keyboard = [], ann.page.keyboard
    ann.context.on("request", lambda request: request.url.startswith(shop.desk) and requests.append(request))

    def sent_bytes():
        return sum(request.sizes()["responseBodySize"] + request.sizes()["responseHeadersSize"] for request in requests)

    ann.page.goto(f"{shop.address}/hostile")
    expect(ann.button).to_be_in_viewport(ratio=1)
    expect(ann.button).to_have_css("background-color", "rgb(255, 212, 0)")
    expect(ann.button).to_have_css("color", "rgb(0, 0, 0)")
    assert len(requests) == 1 and requests[0].sizes()["responseBodySize"] < 4_000
    check_accessibility(ann.page.main_frame)
    keyboard.press("Tab")
    keyboard.press("Enter")
    expect(ann.box).to_be_focused()
    expect(ann.page.locator("iframe")).to_have_css("width", "320px")
    assert sent_bytes() <= 40_000

    # No agent is available, so the frame asks for an address.
    ann.see("We reply as soon as we can", "header")
    check_accessibility(inner(ann))
    keyboard.type("My lamp <b>flickers</b>")
    tab_to(ann, ann.frame.get_by_role("textbox", name="Email address"))
    keyboard.type("ann@\n")
    ann.see("Enter an email address", "#contact")
    keyboard.type("example.com\n")
    expect(ann.box).to_be_focused()
    assert not stored(ann.page.main_frame) and not stored(inner(ann))
    keyboard.press("Enter")
    case = sam.case("My lamp <b>flickers</b>")
    assert sam.do("show", case)[0]["requester"]["email"] == "ann@example.com"
    assert f"{shop.address.removeprefix('http://')}/hostile" in str(sam.do("show", case)[0]["channel_info"])
    ann.see("Replies that you miss here go to ann@example.com.")

    keyboard.press("Escape")
    expect(ann.button).to_be_focused()
    sam.do("resolve", case, "Tighten the bulb.")
    expect(ann.button).to_have_accessible_name("Chat with us. Unread messages: 1")
    assert not [request for request in requests if request.url.endswith("/seen")]
    with ann.page.expect_response(lambda response: response.url.endswith("/seen") and response.ok):
        keyboard.press("Enter")
    ann.has("My lamp <b>flickers</b>", "Tighten the bulb.")
    ann.see("Sam Holm", "h1")
    expect(ann.box).to_be_focused()
    tab_to(ann, ann.frame.get_by_role("button", name="Yes, this solved it"))
    check_accessibility(inner(ann))
    keyboard.press("Enter")
    ann.see("How did we do?")
    expect(ann.box).to_be_focused()
    tab_to(ann, ann.frame.get_by_role("radio", name="Very good"))
    keyboard.press("ArrowLeft")
    ann.page.emulate_media(color_scheme="dark")
    check_accessibility(inner(ann))
    keyboard.press("Enter")
    ann.see("Thank you for your rating.")
    assert sam.do("show", case)[0]["satisfaction_rating"]["rating"] == 4

    expect(ann.box).to_be_focused()
    keyboard.type("Now the switch is stuck\nsince today\n")
    ann.has("My lamp <b>flickers</b>", "Tighten the bulb.", "Now the switch is stuck", "since today")
    assert sam.read(sam.case("Now the switch is stuck")) == ["Now the switch is stuck", "since today"]
    assert not ann.context.cookies() and not [request for request in requests if (token := request.headers.get("authorization")) and token[7:] in request.url]

    sam.do("update", sam.case("Now the switch is stuck"), "--requester-email", "ann@example.org")
    ann.see("This conversation continues by email.")


def test_no_line_is_lost_or_doubled_by_lost_responses_tabs_pages_or_a_restart(node, browser, shop, sam):
    ann, lost = Visitor(browser).open(shop.address), set()

    def lose_first_response(route):
        request = route.request
        if request.post_data in lost:
            return route.continue_()
        lost.add(request.post_data)
        route.fetch(url=request.url.replace("desk.test", "127.0.0.1"))
        route.abort()

    intercept(ann.frame, lambda url: url.endswith(("/begin", "/lines")), lose_first_response)
    ann.say(*(lines := ["The lamp is dark", "yes", "yes"]))
    ann.has(*lines)
    case = sam.case("The lamp is dark")
    ann.page.unroute_all(behavior="wait")

    # An unsent line and a draft outlive the page, and the chat opens by itself on the next one.
    intercept(ann.frame, "**/lines", lambda route: route.abort())
    ann.say("before the next page")
    ann.see("Sending…")
    ann.box.fill("A draft")
    ann.page.goto(f"{shop.address}/cart")
    ann.page.unroute_all(behavior="wait")
    ann.has(*(lines := [*lines, "before the next page"]))
    expect(ann.box).to_have_value("A draft")

    # Seven streams would use up the browser's six connections.
    tabs = [Visitor(ann.context) for _ in range(6)]
    for tab in tabs:
        tab.page.goto(shop.address)
        tab.has(*lines)
    tabs[2].say("from another tab")
    ann.has(*(lines := [*lines, "from another tab"]))
    for tab in tabs[1:]:
        tab.page.close()
    node.kill()
    ann.say("while the node is down", "and after that")
    ann.see("Reconnecting")
    node.start()
    ann.has(*(lines := [*lines, "while the node is down", "and after that"]))
    sam.do("reply", case, "Is it plugged in?")
    for tab in ann, tabs[0]:
        tab.has(*lines, "Is it plugged in?")
    assert sam.read(case) == [*lines, "Is it plugged in?"]

    # A chosen face is not lost when the visitor answers the question beside it.
    sam.do("resolve", case, "Plug it in.")
    ann.frame.get_by_title("Very good").click()
    ann.frame.get_by_role("button", name="Yes, this solved it").click()
    expect(ann.frame.locator("#question")).to_be_hidden()
    ann.box.fill("One more thing")
    ann.see("Thank you for your rating.")
    assert sam.do("show", case)[0]["satisfaction_rating"]["rating"] == 5

    # The visitor of a merged chat keeps their lines, and can still be answered.
    ann.say("One more thing")
    target = sam.do("create", "--text", "Not for Ann", "--requester-email", "bob@example.com")[0]["id"]
    sam.do("merge", sam.case("One more thing"), "--into", target)
    ann.see("We handle this together with another case.")
    ann.say("The switch is stuck too")
    expect(ann.frame.locator("#sent")).to_be_visible()
    sam.do("reply", sam.case("The switch is stuck too"), "Yes")
    ann.has(*lines, "Is it plugged in?", "Plug it in.", "One more thing", "The switch is stuck too", "Yes")
    assert sam.read(target)[-1] == "The switch is stuck too"


def test_a_suspended_chat_promises_no_reply_and_goes_on_once_it_is_restored(node, browser, shop, sam):
    node.ctl("agent", "add", "eva", "--team", "default")
    node.ctl("agent", "presence", "available", token=node.ctl("token", "issue", "eva")[0]["secret"])
    node.ctl("settings", "set", "widget-cases", "1")
    ann = Visitor(browser).open(shop.address)
    ann.see("We reply now", "header")
    node.ctl("chat", "start", "shop", "Cheap pills")
    ann.say("My lamp flickers")
    ann.see("Yours is saved and waits for review")
    ann.see("We reply as soon as we can", "header")
    expect(ann.frame.locator("#sending")).to_be_hidden()
    ann.frame.locator("#address").fill("ann@kund.example")
    ann.frame.locator("#address").press("Enter")
    expect(ann.frame.locator("#contact")).to_be_hidden()
    ann.say("It is order 1042")
    ann.see("This one will be sent after that", "#alert")

    [case] = sam.do("list", "--status", "deleted", "--tag", "suspended")
    assert case["requester"]["email"] == "ann@kund.example"
    sam.do("restore", case["id"])
    ann.page.reload()
    ann.has("My lamp flickers", "It is order 1042")
    expect(ann.frame.locator("#hand-over")).to_be_empty()


def test_attachments_typing_an_address_and_limits_work_without_storage(node, browser, shop, sam, protocol, tmp_path):
    node.ctl("queue", "set", "default", "--address", "help@example.com")
    node.ctl("settings", "set", "visitor-cases", "1")
    ann = Visitor(browser)
    ann.context.add_init_script("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied'); } })")
    ann.open(shop.address).say("x" * 5_000)
    ann.see("This is too long", "#alert")
    ann.say("See the photo")
    case = sam.case("See the photo")
    with ann.page.expect_file_chooser() as chooser:
        ann.frame.get_by_role("button", name="Attach files").click()
    chooser.value.set_files([{"name": "lamp.png", "mimeType": "image/png", "buffer": PIXEL},
                             {"name": "kvitto å.txt", "mimeType": "text/plain", "buffer": b"paid" * 300_000}])
    with ann.page.expect_response(lambda response: response.url.endswith("/typing") and response.ok):
        ann.say("Here")
    ann.has("See the photo", "Here")
    expect(ann.frame.locator("#log img")).to_have_js_property("naturalWidth", 1)
    with ann.page.expect_download() as download:
        ann.frame.get_by_role("button", name="kvitto å.txt").click()
    assert download.value.path().read_bytes() == b"paid" * 300_000

    with grpc.insecure_channel(node.cluster.address(1), [("grpc.enable_http_proxy", 0)]) as channel:
        def is_shown():
            request, token = protocol("v1.cases_pb2").GetRequest(case_id=case), [("authorization", f"Bearer {sam.token}")]
            protocol("v1.cases_pb2_grpc").CasesStub(channel).Typing(request, metadata=token)
            return ann.frame.get_by_role("img", name="Typing…").is_visible()
        until("Ann sees that Sam types", is_shown)
    ann.see("Sam Holm", "h1")

    ann.see("Your browser does not keep this chat", "#contact")
    ann.frame.get_by_role("textbox", name="Email address").fill("ann@example.com")
    ann.frame.get_by_role("button", name="Save").click()
    ann.see("Replies that you miss here go to ann@example.com.")
    assert sam.do("show", case)[0]["requester"]["email"] == "ann@example.com"

    (tmp_path / "switch.png").write_bytes(PIXEL)
    sam.do("reply", case, "Press **here**: ![The switch](attachment:switch.png)", "--attach", str(tmp_path / "switch.png"))
    expect(ann.frame.locator(".bubble img[alt='The switch']")).to_have_js_property("naturalWidth", 1)
    expect(ann.frame.get_by_role("button", name="switch.png")).to_have_count(0)

    # A rejected solution gets a question.
    sam.do("resolve", case, "Turn it off and on.")
    ann.frame.get_by_role("button", name="No, I still need help").click()
    ann.see("What is still wrong?")

    bob = Visitor(browser).open(shop.address)
    bob.say("One chat too many")
    bob.see("Too many chats were started from your network. Try again in a few minutes. You can also email us at help@example.com.")
    expect(bob.box).to_have_value("One chat too many")

    # A chat whose token has ended gives the text back, and does not begin another by itself.
    intercept(ann.frame, "**/lines", lambda route: route.abort())
    ann.say("Too late")
    ann.see("Sending…")
    node.ctl("widget", "remove", "shop")
    ann.see("This chat has ended.")
    expect(ann.box).to_have_value("Too late")


def test_only_a_listed_site_and_a_valid_jwt_show_a_chat(node, browser, shop, sam):
    node.ctl("widget", "add", "other")
    key, other_key = (node.ctl("widget", "key", name)[0]["key"] for name in ("shop", "other"))
    ann = Visitor(browser).open(f"{shop.address}/?identity={jwt(key)}")
    ann.say("My door code is 1234")
    ann.has("My door code is 1234")
    assert sam.do("show", sam.case("My door code is 1234"))[0]["requester"]["name"] == "Ann Berg"
    ann.page.goto(f"{shop.address}/?identity={jwt(key, name='Ann B')}")
    ann.has("My door code is 1234")
    expect(ann.box).to_be_visible()
    ann.button.click()
    expect(ann.box).to_be_hidden()

    # Her draft comes along to her next page. The next user of the browser finds neither that nor a token.
    def kept():
        return inner(ann).evaluate("JSON.stringify([localStorage, sessionStorage])")

    ann.button.click()
    ann.box.fill("My PIN is")
    ann.page.reload()
    expect(ann.settle().box).to_have_value("My PIN is")
    assert "ccl_" not in kept()
    ann.page.goto(shop.address)
    ann.settle()
    until("the draft is gone", lambda: "My PIN" not in kept())

    # All of these are in Ann's own browser.
    for identity in ["", jwt(key, exp=1), jwt(key, "none"), jwt(other_key), jwt(key, sub="18", email="bob@example.com")]:
        ann.open(f"{shop.address}/?identity={identity}").settle()
        expect(ann.frame.locator("body.begun")).to_have_count(0)

    stranger = Visitor(browser)
    stranger.page.goto(shop.address.replace("shop.test", "unlisted.test"))
    stranger.button.click()
    expect(stranger.page.get_by_role("status")).to_have_text("The chat is not available right now. Please try again later.")
    stranger.open(f"{shop.desk}/chat/shop").see("Hi! How can we help?")


def test_a_chat_follows_its_person_and_nobody_else(node, browser, shop, sam):
    key = node.ctl("widget", "key", "shop")[0]["key"]
    bens = jwt(key, sub="18", email="ben@example.com", name="Ben Ek")
    ann = Visitor(browser).open(shop.address)
    ann.say("I can't sign in")
    case = sam.case("I can't sign in")
    other_tab = Visitor(ann.context)
    other_tab.page.goto(shop.address)
    other_tab.has("I can't sign in")

    # The guest signs in, and goes on in both tabs and on her phone.
    ann.box.fill("It works")
    ann.page.evaluate("jwt => CaseClusterChat.identify(jwt)", jwt(key))
    until("the chat is Ann's", lambda: sam.do("show", case)[0]["requester"]["name"] == "Ann Berg")
    expect(ann.settle().box).to_have_value("It works")
    ann.box.press("Enter")
    phone = Visitor(browser, has_touch=True, is_mobile=True).open(f"{shop.address}/?identity={jwt(key)}")
    expect(phone.frame.locator("main")).to_have_class("touched")
    expect(phone.frame.locator("main")).to_have_css("outline-width", "0px")
    phone.say("My door code is 1234")
    for device in ann, other_tab, phone:
        expect(device.lines).to_have_count(3)

    # Neither a new JWT nor a new token key disturbs her.
    inner(ann).evaluate("window.isSame = true")
    ann.page.evaluate("jwt => CaseClusterChat.identify(jwt)", jwt(key, name="Ann B"))
    node.ctl("token", "rotate-key")
    ann.say("And the lamp?")
    expect(phone.lines).to_have_count(4)
    assert inner(ann).evaluate("window.isSame")

    # With a JWT that has expired, she is a guest until the site has a valid one.
    ann.page.evaluate("jwt => CaseClusterChat.identify(jwt)", jwt(key, exp=1))
    ann.see("Your sign-in has expired", "#alert")
    ann.settle().has()
    ann.page.evaluate("jwt => CaseClusterChat.identify(jwt)", jwt(key))
    expect(ann.lines).to_have_count(4)

    # Ben gets neither her lines, her unsent line, her draft nor her badge.
    for tab in ann, other_tab:
        intercept(tab.frame, "**/lines", lambda route: route.abort())
    ann.say("Never sent")
    ann.box.fill("A draft")
    for tab in ann, other_tab:
        tab.button.click()
    phone.button.click()
    sam.do("reply", case, "Is it plugged in?")
    expect(ann.button).to_have_text("1")
    assert ann.page.evaluate("""jwt => {
        const root = document.querySelector("casecluster-chat").shadowRoot, frame = root.querySelector("iframe");
        CaseClusterChat.identify(jwt);
        return !frame.isConnected && !root.querySelector("b").textContent;
    }""", bens)
    expect(other_tab.button).to_have_text("")
    for tab in ann, other_tab:
        tab.page.unroute_all(behavior="wait")
    for tab in ann, other_tab:
        tab.page.evaluate("CaseClusterChat.open()")
        tab.settle().has()
        expect(tab.box).to_have_value("")
    assert not stored(inner(ann))
    other_tab.say("My switch is stuck")
    assert sam.do("show", sam.case("My switch is stuck"))[0]["requester"]["name"] == "Ben Ek"
    assert "Never sent" not in sam.read(case)

    # Signing out clears the browser, also if the page goes at once.
    ann.has("My switch is stuck")
    ann.page.evaluate("CaseClusterChat.reset(), location.assign('/cart')")
    ann.page.wait_for_url("**/cart")
    other_tab.has()
    other_tab.settle()
    until("nothing is stored", lambda: not stored(inner(other_tab)) and not stored(other_tab.page.main_frame))

    # Ann ends her chat on the laptop, and so on the phone.
    other_tab.page.close()
    ann.open(f"{shop.address}/?identity={jwt(key)}")
    expect(ann.settle().box).to_be_focused()
    phone.button.click()
    ann.frame.locator("#end").press("Enter")
    check_accessibility(inner(ann))
    ann.frame.locator("#ending").get_by_role("button", name="End chat").click()
    for device in ann, phone:
        device.see("The chat has ended.")
        device.has()
    phone.open(f"{shop.address}/?identity={jwt(key)}").settle().has()


def test_a_frame_that_loads_again_has_the_whole_time_to_report(browser, shop):
    ann = Visitor(browser)
    ann.context.add_init_script("addEventListener('message', event => window.isDeaf && event.stopImmediatePropagation())")
    ann.page.clock.install(time=0)
    ann.page.clock.pause_at(60)
    ann.open(shop.address).settle()
    ann.page.clock.run_for(2_000)
    frame = ann.page.locator("casecluster-chat iframe").element_handle()
    frame.evaluate("""frame => {
        window.isDeaf = true;
        window.loaded = new Promise(done => frame.addEventListener("load", () => done()));
    }""")
    inner(ann).evaluate("location.reload()")
    ann.page.evaluate("loaded")
    ann.page.clock.run_for(2_000)
    assert frame.evaluate("frame => frame.isConnected")
    ann.page.clock.run_for(1_000)
    assert not frame.evaluate("frame => frame.isConnected")


def test_a_page_has_one_widget_that_follows_it_and_asks_for_an_address_first(node, browser, shop, sam, relay):
    node.ctl("queue", "set", "default", "--address", "help@example.com")
    node.ctl("settings", "set", "email-relay", relay.url)
    node.ctl("widget", "add", "other", "--site", shop.address, "--greeting", "Welcome to the other shop")
    ann = Visitor(browser)
    ann.context.add_init_script("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied'); } })")
    ann.page.goto(f"{shop.address}/bare")
    ann.page.evaluate("(window.CaseClusterChat ??= []).push(['open'])")
    for _ in range(2):
        ann.page.add_script_tag(url=f"{shop.desk}/widget.js?widget=shop&position=left")
    expect(ann.box).to_be_focused()
    expect(ann.button).to_have_css("left", "20px")

    # The key that ends a composition sends nothing, whichever way the browser reports it.
    ann.box.fill("こんにちは")
    for composing in {"isComposing": True}, {"keyCode": 229}:
        ann.box.dispatch_event("keydown", {"key": "Enter"} | composing)
    expect(ann.frame.locator("#address-error")).to_be_empty()
    ann.box.press("Enter")
    ann.see("Enter an email address", "#address-error")
    expect(ann.frame.locator("#address")).to_be_focused()
    expect(ann.box).to_have_value("こんにちは")
    ann.page.keyboard.type("ann@example.com\n")
    ann.box.press("Enter")
    ann.has("こんにちは")

    # The chat outlasts a new body and a new language, even without storage.
    ann.box.fill("A draft")
    ann.page.evaluate("document.body.replaceWith(document.createElement('body')), document.documentElement.lang = 'sv-SE'")
    expect(ann.button).to_have_accessible_name("Chatta med oss")
    expect(ann.frame.locator("html")).to_have_attribute("lang", "sv")
    ann.has("こんにちは")
    expect(ann.frame.locator("#text")).to_have_value("A draft")

    ann.page.evaluate("CaseClusterChat.hide()")
    expect(ann.button).to_be_hidden()
    expect(ann.page.locator("iframe")).to_be_hidden()
    ann.page.evaluate("line => { document.documentElement.innerHTML = line; CaseClusterChat.open(); }",
                      f'<script async src="{shop.desk}/widget.js" data-widget="other"></script>')
    ann.see("Welcome to the other shop")
    expect(ann.button).to_have_css("right", "20px")
    expect(ann.page.locator("casecluster-chat")).to_have_count(1)
