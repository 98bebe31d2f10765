"""Each test in a browser gets a node of its own, and Debian's Chromium."""
import functools
import shutil

import pytest
from playwright.sync_api import expect, sync_playwright

from office import furnish
from stage import Floor, Node, Screen

# Replaces Playwright's list, which also has ThirdPartyStoragePartitioning. Unlike in a user's browser, the chat's frame then has no storage.
DISABLED = ("AimEnabled,AvoidCorsURLLoaderRestartOnRedirect,AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,"
            "HttpsFirstBalancedModeAutoEnable,HttpsUpgrades,LensOverlay,MediaRouter,NetworkTimeServiceQuerying,OptimizationHints,"
            "PaintHolding,PreconnectToSearch,SuppressFullscreenFromUnfocusedView")


@pytest.fixture(scope="session")
def launch():
    """Starts a browser once. Every name that ends in .test is this machine, so that a site can be on another host than the node."""
    # The wait is shorter than the minute after which a page reloads itself, and so still finds a lost event.
    expect.set_options(timeout=20_000)
    with sync_playwright() as playwright:
        options = ["--no-sandbox", "--host-resolver-rules=MAP *.test 127.0.0.1", f"--disable-features={DISABLED}"]
        yield functools.cache(lambda program: playwright.chromium.launch(executable_path=shutil.which(program), args=options))


@pytest.fixture
def browser(launch, request):
    """Fails the test if a page's script has thrown an error."""
    # The shell is the same engine, and opens a window in a fifth of the time. Frames on other sites need the whole browser's rules for storage.
    chromium = launch("chromium-headless-shell" if request.path.parent.name == "Desk" else "chromium")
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
def samples(node):
    """People and cases, independent of the product's own samples. Returns the sign-in links of the agent Eva and the supervisor Sam."""
    furnish(node)
    return [node.link("eva"), node.link("sam")]


@pytest.fixture
def outbox(node, samples, relay):
    """The support queue sends email. Returns the relay's list of it."""
    node.ctl("queue", "set", "support", "--address", "support@example.com")
    node.api("Cluster/SetSetting", name="email-relay", value=relay.url)
    node.api("Cluster/SetSetting", name="public-url", value=node.address)
    return relay.mails


@pytest.fixture
def floor(node, browser, samples):
    return Floor(node, browser)


@pytest.fixture
def pictures(request):
    """Returns a function that saves a screenshot, if pytest was given --pictures. `without` selects what it leaves out."""
    def save(screen, name, without=":not(*)"):
        if folder := request.config.getoption("pictures"):
            # The pages' policy refuses the style sheet that Playwright would add.
            show = functools.partial(screen.page.locator(without).evaluate_all, "(all, display) => all.forEach(one => one.style.display = display)")
            show("none")
            screen.page.screenshot(path=folder / f"{name}.png")
            show("")

    return save
