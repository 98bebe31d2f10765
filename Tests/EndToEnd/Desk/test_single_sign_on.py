"""Single sign-on with a provider that can lie. The release job has real providers, a browser and three nodes."""
import contextlib
import html
import http.client
import http.cookies
import json
import re
import resource
import selectors
import socket
import time
import urllib.parse

import pytest
from playwright.sync_api import expect

from cluster import CASENODE, DESK, NODES, Cluster, contents, until
from crm import Api
from providers import CLIENT, PLAIN_SECRET, SECRET, Glewlwyd, Mock, Scripted, parameters
from stage import Node, Screen

SETTINGS = "/settings/single-sign-on"
EXPIRED, UNVERIFIABLE, NOT_INVITED = "has expired, or was begun in another browser", "could not be verified", "Ask an admin to invite you"
# One worker runs the tests that share a node.
shares_a_node = pytest.mark.xdist_group("single-sign-on")


class Visitor:
    """A browser without scripts, which keeps cookies only for the desk."""

    def __init__(self, desk):
        self.desk, self.cookies = desk, http.cookies.SimpleCookie()

    def request(self, url, form=None):
        """Returns the target of a redirect, or None."""
        self.url = urllib.parse.urljoin(self.desk, url)
        parts = urllib.parse.urlsplit(self.url)
        cookies = "; ".join(f"{name}={cookie.value}" for name, cookie in self.cookies.items() if self.url.startswith(self.desk))
        with contextlib.closing(http.client.HTTPConnection(parts.netloc, timeout=30)) as server:
            server.request("GET" if form is None else "POST", parts.path + f"?{parts.query}" * bool(parts.query), urllib.parse.urlencode(form or {}),
                           {"Sec-Fetch-Site": "same-origin", "Accept": "text/html", "Cookie": cookies})
            response = server.getresponse()
            self.status, self.text = response.status, html.unescape(response.read().decode())
            if self.url.startswith(self.desk):
                self.cookies.load(response.getheader("Set-Cookie", ""))
            return response.getheader("Location")

    def visit(self, url, form=None):
        """Follows the redirects, and returns the last URL without the desk's origin."""
        while url := self.request(url, form):
            form = None
        return self.url.removeprefix(self.desk)

    def begin(self, start="/signin/sso"):
        """Returns the URL with the provider's answer."""
        return self.request(self.request(start))

    def is_refused(self, url, words):
        self.visit(url)
        assert words in self.text, re.findall(r'role="alert".*?</|<h1>.*?</', self.text)
        return self.status == 401 and "session" not in self.cookies


def invite(api, name, **fields):
    api("Directory/PutUser", user={"name": name, "role": "agent", "email": f"{name}@example.com"} | fields)


@pytest.fixture(scope="module")
def shared():
    with Cluster() as cluster, Scripted() as provider:
        node = Node(cluster, "--shards", "1", "--log-level", "debug")
        node.api("Cluster/SetSettings", settings={"public-url": node.address, "requester-rate": "100000"})
        invite(node.api, "eva")
        invite(node.api, "mia", role="supervisor", admin=True)
        yield node, provider


@pytest.fixture
def site(shared):
    """A node with single sign-on, to which no account is linked yet."""
    node, provider = shared
    provider.reset()
    provider.takes_secret_by = "basic"
    node.api("SingleSignOn/Put", provider={"issuer": provider.issuer.rstrip("/"), "client_id": CLIENT, "display_name": "Tallvik ID"}, client_secret=SECRET)
    yield shared
    node.api("SingleSignOn/Require", is_required=False)
    node.api("SingleSignOn/Remove")


def signed_in(site, name):
    node, provider = site
    provider.person, visitor = name, Visitor(node.address)
    visitor.visit("/signin/sso")
    assert visitor.status == 200 and "session" in visitor.cookies, visitor.text
    return visitor


def by_token(node, token):
    visitor = Visitor(node.address)
    visitor.visit("/signin", {"token": token})
    return visitor


@shares_a_node
def test_an_invited_person_comes_back_to_the_page_of_each_tab(site):
    node, provider = site
    eva = Visitor(node.address)
    eva.visit("/search?q=a%26b")
    start = re.search(r'<a [^>]*href="([^"]+)">Sign in with Tallvik ID', eva.text)[1]
    first, second = eva.begin(start), eva.begin()
    assert [eva.visit(second), eva.visit(first)] == ["/desk/mine", "/search?q=a%26b"]
    assert all(cookie["httponly"] and cookie["samesite"] == "Lax" for cookie in eva.cookies.values())
    assert abs(int(eva.cookies["session"]["max-age"]) - 12 * 3600) < 60
    # From now on the account counts, and not its address.
    provider.claims = {"email": "eva.lind@example.com"}
    assert node.api("Directory/Me", token=signed_in(site, "eva").cookies["session"].value)["name"] == "eva"
    # The address may come from userinfo, and Microsoft does not say whether it is verified.
    provider.claims, provider.userinfo = {"email": None, "email_verified": None}, {"email_verified": None}
    signed_in(site, "mia")


@shares_a_node
def test_a_sign_in_at_another_host_name_moves_to_the_public_url(site):
    node, _ = site
    eva = Visitor(node.address)
    assert eva.visit(node.address.replace("127.0.0.1", "localhost") + "/signin/sso?back=/search") == "/search"


@shares_a_node
def test_a_false_id_token_is_refused(site):
    node, provider = site
    for lie, words in [
        ({"key": "other"}, UNVERIFIABLE),
        ({"key": None}, UNVERIFIABLE),
        ({"claims": {"iss": provider.issuer + "other"}}, UNVERIFIABLE),
        ({"claims": {"aud": "another-client"}}, UNVERIFIABLE),
        ({"claims": {"nonce": "another"}}, UNVERIFIABLE),
        ({"claims": {"nonce": None}}, UNVERIFIABLE),
        ({"claims": {"exp": int(time.time()) - 600}}, UNVERIFIABLE),
        ({"claims": {"email": None}, "userinfo": {"sub": "another"}}, UNVERIFIABLE),
        ({"claims": {"email_verified": False}}, "no verified email address"),
        ({"person": "stranger"}, NOT_INVITED),
    ]:
        vars(provider).update(lie)
        assert Visitor(node.address).is_refused("/signin/sso", words), lie
        provider.reset()
    signed_in(site, "eva")


@shares_a_node
def test_an_answer_works_once_and_only_in_its_browser(site):
    node, provider = site
    provider.reuses_codes = True
    eva, other = Visitor(node.address), Visitor(node.address)
    answer = eva.begin()
    state = parameters(urllib.parse.urlsplit(answer).query)["state"]
    assert eva.is_refused(answer.replace(state, state[:40] + "AB"[state[40] == "A"] + state[41:]), EXPIRED)
    assert eva.is_refused(f"/signin/sso/callback?state={state}&error=access_denied", "did not allow")
    assert eva.is_refused(f"/signin/sso/callback?state={'x' * 5000}", UNVERIFIABLE)
    assert other.is_refused(answer, EXPIRED), "without a cookie"
    # A stolen code does not pass in the thief's own sign-in either, since PKCE ties it to the first.
    own = parameters(urllib.parse.urlsplit(other.begin()).query)["state"]
    assert other.is_refused(answer, EXPIRED) and other.is_refused(answer.replace(state, own), "did not allow")
    assert eva.visit(answer) == "/desk/mine"
    eva.visit("/signout", {})
    del eva.cookies["session"]
    assert eva.is_refused(answer, EXPIRED)


@shares_a_node
def test_the_directory_decides_who_gets_in(site):
    node, provider = site
    invite(node.api, "nils")
    nils, mia = signed_in(site, "nils"), signed_in(site, "mia")
    for account, unlink in {"by-casectl": lambda: node.ctl("agent", "set", "nils", "--unlink"),
                            "by-desk": lambda: mia.visit("/people/unlink", {"name": "nils"})}.items():
        node.ctl("agent", "set", "nils", "--display-name", account)
        provider.person, provider.claims = "nils", {"sub": account}
        assert Visitor(node.address).is_refused("/signin/sso", "linked to another account")
        mia.visit("/settings/people?name=nils")
        assert "Unlink single sign-on" in mia.text and nils.visit("/desk/mine") == "/desk/mine"
        unlink()
        assert nils.visit("/desk/mine").startswith("/signin")
        nils = signed_in(site, "nils")
    assert "Unlinked." in mia.text and "Unlink single sign-on" not in mia.text
    provider.claims = {"sub": "a-new-account"}
    assert Visitor(node.address).is_refused("/signin/sso", "linked to another account")
    for address in ("away@example.com", "nils@example.com"):
        invite(node.api, "nils", email=address)
    nils = signed_in(site, "nils")
    node.api("Directory/RemoveUser", name="nils")
    assert nils.visit("/desk/mine").startswith("/signin")
    assert Visitor(node.address).is_refused("/signin/sso", NOT_INVITED)


@shares_a_node
def test_the_page_to_return_to_is_never_another_sites(site):
    node, _ = site
    for page in ("https://evil.example/", "//evil.example/", "/\\evil.example/", "/\t/evil.example/", "/\r\nLocation: //evil.example/"):
        eva = Visitor(node.address)
        assert eva.request(eva.begin("/signin/sso?" + urllib.parse.urlencode({"back": page}))) == "/desk/mine", page


@shares_a_node
def test_an_admin_sets_it_up_and_the_test_finds_how_the_secret_is_sent(site):
    node, provider = site
    node.ctl("sso", "remove")
    assert Visitor(node.address).visit("/signin/sso") == "/signin"
    mia = by_token(node, node.issue("mia"))
    assert mia.visit(SETTINGS) == SETTINGS and f"{node.address}/signin/sso/callback" in mia.text
    form = {"issuer": provider.issuer, "client-id": CLIENT, "client-secret": PLAIN_SECRET}
    mia.visit(SETTINGS, form | {"issuer": "http://id.example.com"})
    assert mia.status == 400 and "field-issuer-error" in mia.text and "https" in mia.text and PLAIN_SECRET not in mia.text
    assert mia.visit(SETTINGS, form).endswith("saved=yes")
    provider.person, provider.takes_secret_by = "mia", "body"
    mia.visit(f"{SETTINGS}/test")
    assert "The test failed" in mia.text and "id or secret" in mia.text
    [status] = node.ctl("sso", "set", "--client-secret-file", "-", given=SECRET)
    assert (status["provider"]["issuer"], status["provider"]["client_id"]) == (provider.issuer, CLIENT)
    assert Visitor(node.address).is_refused("/signin/sso", "did not allow"), "only a test tries the body"
    provider.person = "stranger"
    mia.visit(f"{SETTINGS}/test")
    assert NOT_INVITED in mia.text and "stranger@example.com" in mia.text and "<stranger@example.com>" in node.cluster.log(1)
    provider.person = "mia"
    mia.visit(f"{SETTINGS}/test")
    assert "Single sign-on works" in mia.text and "sub-mia" in mia.text
    eva = signed_in(site, "eva")
    for path, form in ((f"{SETTINGS}/test", None), (f"{SETTINGS}/require", {"required": "yes"}), (f"{SETTINGS}/remove", {})):
        eva.visit(path, form)
        assert eva.status == 403, path
    mia.visit("/settings/audit")
    assert "set up single sign-on" in mia.text and "used single sign-on for the first time" in mia.text


@shares_a_node
def test_requiring_it_closes_the_other_ways_but_not_the_way_back(site, relay):
    node, _ = site
    node.ctl("queue", "set", "default", "--address", "help@example.com")
    node.api("Cluster/SetSetting", name="email-relay", value=relay.url)
    token, link = node.issue("eva"), node.issue("eva", single_use=True)
    eva, mia = by_token(node, token), by_token(node, node.issue("mia"))
    mia.visit(f"{SETTINGS}/require", {"required": "yes"})
    assert mia.status >= 400 and not node.api("SingleSignOn/Get")["provider"]["is_required"], "her session did not come by the provider"
    mia = signed_in(site, "mia")
    mia.visit(f"{SETTINGS}/require", {"required": "yes"})
    assert "Single sign-on is required" in mia.text

    assert eva.visit("/desk/mine").startswith("/signin") and "Sign in with Tallvik ID" in eva.text and "Email me" not in eva.text
    eva.visit("/signin/link", {"token": link})
    assert eva.status == 401
    assert "requires single sign-on" in by_token(node, token).text
    assert node.api("Directory/Me", token=token)["name"] == "eva", "an API token still works"
    forger = Visitor(node.address)
    forger.cookies["session"] = token
    assert forger.visit("/desk/mine").startswith("/signin")
    eva.visit("/signin/email", {"email": "eva@example.com"})
    assert "on its way" not in eva.text
    mia.visit("/people/link", {"name": "eva"})
    assert f'value="{node.address}/signin"' in mia.text and "works once" not in mia.text
    mia.visit("/people/invite", {"name": "eva"})
    ann = Visitor(node.address)
    assert ann.visit("/my") == "/my/signin" and "Tallvik ID" not in ann.text
    ann.visit("/my/signin", {"email": "ann@kund.example"})
    until("the customer's link", lambda: any(to == "ann" for to, _ in relay.mails))
    [invitation], [customers] = ([mail.get_body("plain").get_content() for to, mail in relay.mails if to == name] for name in ("eva", "ann"))
    assert f"{node.address}/signin" in invitation and "#" not in invitation
    assert ann.visit("/signin/link", {"token": re.search(r"signin#(\S+)", customers)[1]}).startswith("/my")

    admin = by_token(node, node.token)
    assert admin.visit(SETTINGS) == SETTINGS and "Make it optional" in admin.text
    assert not node.ctl("sso", "make-optional")[0]["provider"]["is_required"]
    assert by_token(node, token).visit("/desk/mine") == "/desk/mine"


@shares_a_node
def test_no_secret_code_or_token_is_logged_exported_or_stored(site):
    """Also searches for those of the tests above."""
    node, provider = site
    signed_in(site, "eva")
    provider.key = "other"
    assert Visitor(node.address).is_refused("/signin/sso", UNVERIFIABLE)
    node.ctl("export", "exported", token=node.issue("mia"))
    audit = json.dumps(node.api("Directory/ListAuditLog")).encode()
    assert provider.issuer.encode() in audit and "a single sign-on failed" in node.cluster.log(1)
    # A log's segment is mostly zeros, and a token ends with its signature.
    kept = audit + b"".join(contents(path).rstrip(b"\0") for path in node.work.rglob("*") if path.is_file())
    assert not [secret for secret in (PLAIN_SECRET, *provider.issued) if secret[-32:].encode() in kept]


@shares_a_node
def test_a_sign_in_lasts_ten_minutes(site):
    node, _ = site
    eva = Visitor(node.address)
    answer = eva.begin()
    node.cluster.stop(1)
    node.program = [*node.cluster.shifted(seconds=660), *CASENODE]
    node.start()
    until("the node serves", lambda: eva.visit("/signin") and "Tallvik ID" in eva.text)
    assert eva.is_refused(answer, EXPIRED)
    signed_in(site, "eva")


def three_nodes(cluster, public_url):
    """Returns the admin's calls."""
    cluster.start(NODES, "--shards", "2", *cluster.peers())
    cluster.ctl("admin", "settings", "set", "public-url", public_url)

    def api(call, **fields):
        return Api(cluster, "admin")(call, **fields)

    invite(api, "eva", teams=["default"])
    invite(api, "mia", role="supervisor", admin=True)
    cluster.issue("eva")
    return api


@pytest.mark.release(job="single-sign-on")
@pytest.mark.parametrize("kind", [Glewlwyd, Mock])
def test_a_browser_signs_in_at_a_real_provider_across_nodes(cluster, browser, pictures, kind):
    # The provider is at 127.0.0.1, which is another site than localhost.
    first, second = (f"http://localhost:{cluster.port + DESK + node}" for node in (1, 2))
    api = three_nodes(cluster, second)
    with kind(cluster.port + 50, second) as provider:
        mia = Screen(browser, f"{first}/signin#{api('Directory/IssueToken', user='mia', single_use=True)['secret']}")
        mia.page.goto(first + SETTINGS)
        mia.submit(**{"issuer": provider.issuer, "client-id": CLIENT, "client-secret": provider.secret, "display-name": kind.__name__})
        mia.page.get_by_role("link", name="Test", exact=True).click()
        provider.sign_in(mia.page, "mia")
        mia.see("mia@example.com", ".claims")
        mia.see("Single sign-on works", "h1")
        pictures(mia, f"{kind.__name__}-test")
        assert mia.page.url.startswith(second)
        mia.page.get_by_role("link", name="Back to the settings").click()
        mia.page.get_by_role("button", name="Require single sign-on").click()
        mia.see("Single sign-on is required", "#state")
        pictures(mia, f"{kind.__name__}-required")

        def sign_in(page, name):
            page.get_by_role("link", name=f"Sign in with {kind.__name__}").click()
            provider.sign_in(page, name)

        stranger = browser.new_context().new_page()
        stranger.goto(first)
        sign_in(stranger, "stranger")
        expect(stranger.get_by_role("alert")).to_contain_text(NOT_INVITED)

        eva = Api(cluster, "eva")
        case = eva.create()
        eva("Cases/Execute", case_id=case, assign_to_me={})
        page = browser.new_context().new_page()
        page.goto(f"{first}/desk/mine/{case}")
        sign_in(page, "eva")
        page.wait_for_url(address := f"{second}/desk/mine/{case}")

        # Her session ends while she writes.
        page.locator("#as-note").check()
        page.locator("#composer textarea").fill("Careful words")
        for token in api("Directory/ListTokens")["tokens"]:
            if token["user"] == "eva" and token["kind"] == "session":
                api("Directory/RevokeToken", name=token["id"])
        page.locator("#composer").get_by_role("button", name="Add note", exact=True).click()
        page.get_by_role("link", name="Please sign in again.").click()
        page.context.clear_cookies(domain="127.0.0.1")
        page.get_by_role("link", name=f"Sign in with {kind.__name__}").click()
        provider.sign_in(page, "eva", is_first=False)
        page.wait_for_url(address)
        expect(page.locator("#composer textarea")).to_have_value("Careful words")
    assert not [node for node in NODES if PLAIN_SECRET in cluster.log(node) or "code=" in cluster.log(node)]


@pytest.mark.release(job="single-sign-on")
def test_a_dead_provider_stops_no_agent_and_the_runbook_lets_an_admin_in(cluster):
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    desk = f"http://{cluster.address(1, DESK)}"
    api = three_nodes(cluster, desk)
    with Scripted(cluster.port + 50) as provider:
        api("SingleSignOn/Put", provider={"issuer": provider.issuer, "client_id": CLIENT}, client_secret=SECRET)
        eva, mia, stranger = Visitor(desk), Visitor(desk), Visitor(desk)
        assert eva.visit("/signin/sso") == "/desk/mine"
        provider.person = "mia"
        mia.visit("/signin/sso")
        mia.visit(f"{SETTINGS}/require", {"required": "yes"})
        assert "Single sign-on is required" in mia.text
        answer = stranger.begin().removeprefix(desk)
    calls = Api(cluster, "eva")

    def work():
        """Returns the seconds in which the agent creates a case and opens it."""
        began = time.monotonic()
        case = calls.create()
        eva.visit(f"/desk/unassigned/{case}")
        assert "It is dark." in eva.text, (eva.status, eva.text[-400:])
        return time.monotonic() - began

    before = sorted(work() for _ in range(20))
    # The kernel accepts the connections, and nothing answers them.
    with socket.create_server(("127.0.0.1", cluster.port + 50), backlog=1000) as dead, contextlib.ExitStack() as stack:
        callbacks, flooded = [], time.monotonic()
        for number in range(1000):
            # Each comes from an address of its own, so that no limit on one sender refuses it first.
            connection = http.client.HTTPConnection(cluster.address(1, DESK), timeout=60, source_address=(f"127.1.{number // 250}.{number % 250 + 1}", 0))
            stack.callback(connection.close)
            connection.request("GET", answer, headers={"Cookie": f"sso={stranger.cookies['sso'].value}"})
            callbacks.append(connection)
        first = work()
        with selectors.DefaultSelector() as answered:
            for connection in callbacks:
                answered.register(connection.sock, selectors.EVENT_READ)
            assert len(answered.select(0)) <= 1000 - 4, "the agent is served while callbacks wait for the provider"
        during = sorted([first, *(work() for _ in range(19))])
        dead.setblocking(False)
        asked = []
        with contextlib.suppress(BlockingIOError):
            while True:
                asked.append(stack.enter_context(dead.accept()[0]))
        assert 4 <= len(asked) <= 4 * (1 + (time.monotonic() - flooded) // 10), "four requests wait at a time, for 10 seconds"

        admin = Visitor(f"http://{cluster.address(2, DESK)}")
        admin.visit("/signin", {"token": cluster.token_file("admin").read_text().strip()})
        assert admin.visit(SETTINGS) == SETTINGS and "Single sign-on is required" in admin.text
        cluster.ctl("admin", "sso", "make-optional")
        link = cluster.ctl("admin", "agent", "invite", "mia", "--without-email")[0]["link"]
        assert Visitor(desk).visit("/signin/link", {"token": link.partition("#")[2]}) == "/desk/mine"
        pages = []
        for connection in callbacks:
            with contextlib.suppress(ConnectionError):  # The node closes a stranger's connection after 15 seconds.
                pages.append(connection.getresponse().read().decode())
        assert pages and all("not responding" in page for page in pages)
    print(f"{len(pages)} callbacks were told that the provider is not responding, and the others were cut off")
    print(f"an agent's case, median and slowest: {before[10]:.3f} and {before[-1]:.3f} s before, {during[10]:.3f} and {during[-1]:.3f} s with 1,000 callbacks")
