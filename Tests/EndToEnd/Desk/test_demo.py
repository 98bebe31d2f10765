"""Deploy/demo at a terminal, as a newcomer meets it."""
import os
import pathlib
import pty
import re
import subprocess

import pytest
from playwright.sync_api import expect

from cluster import BIN, ROOT, are_free
from stage import Screen


def test_the_demos_links_sign_in_and_ctrl_c_cleans_up(cluster, browser, pictures):
    keyboard, terminal = pty.openpty()
    environment = os.environ | {"CASECLUSTER_BIN": BIN, "CASECLUSTER_DEMO_PORT": str(cluster.port)}
    demo = subprocess.Popen(["setsid", "--ctty", ROOT / "Deploy/demo"], env=environment, stdin=terminal, stdout=terminal, stderr=terminal)
    os.close(terminal)
    output = b""
    try:
        while b"Ctrl-C" not in output:
            try:
                output += os.read(keyboard, 4096)
            except OSError:
                pytest.fail(f"the demo has ended with:\n{output[-1_500:].decode(errors='replace')}", pytrace=False)
        outbox = pathlib.Path(re.search(r"Replies go to: +(\S+)", output.decode())[1])
        eva, mia = (Screen(browser, link) for link in re.findall(r"http\S+/signin#\S+", output.decode()))
        eva.page.locator("#cases li a", has_text="Warranty").click()
        eva.see("router")
        pictures(eva, "demo")
        visitor = browser.new_page()
        visitor.goto(re.search(r"http\S+/chat/shop", output.decode())[0])
        visitor.get_by_role("button").click()
        expect(visitor.frame_locator("iframe").get_by_text("Hello! How can we help?")).to_be_visible()
        visitor.goto(re.search(r"http\S+/help(?= +\(help center)", output.decode())[0])
        expect(visitor.get_by_role("listitem")).to_have_count(9)
        assert re.search(rb", [1-9]\d* acknowledged, 0 lost", output)
        assert b"Why it was escalated" in output
        mia.see("Try with samples", "main")
        emails = [file.read_bytes() for file in outbox.glob("*.eml")]
        assert emails and not any(b"Re: bench" in email for email in emails)
        os.write(keyboard, b"\x03")
        assert demo.wait() == 0
    finally:
        print(output.decode(errors="replace"))
        os.close(keyboard)  # The hang-up ends a demo that still runs.
        demo.wait()
    assert not outbox.parent.exists() and are_free(range(cluster.port, cluster.port + 99))
