"""Each test of the desk gets a node of its own, and Debian's Chromium."""
import shutil

import pytest
from playwright.sync_api import expect, sync_playwright

from stage import Floor, Node, Screen


@pytest.fixture(scope="package")
def chromium():
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=shutil.which("chromium"), args=["--no-sandbox"])


@pytest.fixture
def browser(chromium):
    """Fails the test if a page's script has thrown an error."""
    Screen.faults.clear()
    yield chromium
    for context in chromium.contexts:
        context.close()
    assert not Screen.faults


@pytest.fixture
def node(cluster):
    yield Node(cluster)
    cluster.stop(1)


@pytest.fixture
def samples(node, browser):
    """The admin adds the sample people and cases. Returns the sign-in links of the agent Eva and the supervisor Sam."""
    admin = Screen(browser, f"{node.address}/signin#{node.token}")
    admin.page.locator("form[action='/people/samples'] button").click()
    expect(admin.page.locator("#links a")).to_have_count(2, timeout=30_000)
    with admin.context:
        return [link.get_attribute("href") for link in admin.page.locator("#links a").all()]


@pytest.fixture
def outbox(node, samples, relay):
    """The sample queue sends email. Returns the relay's list of it."""
    node.ctl("queue", "set", "support", "--address", "support@example.com")
    node.ctl("settings", "set", "mail-relay", relay.url)
    node.ctl("settings", "set", "desk-address", node.address)
    return relay.mails


@pytest.fixture
def floor(node, browser, samples):
    return Floor(node, browser)


@pytest.fixture
def pictures(request):
    """Returns a function that saves a screenshot, if pytest was given --pictures."""
    folder = request.config.getoption("pictures")
    return lambda screen, name: folder and screen.page.screenshot(path=folder / f"{name}.png")
