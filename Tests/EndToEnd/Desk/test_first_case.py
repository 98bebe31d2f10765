"""The guide's first case, by the words that it puts in quotes."""

import re

import pytest
from playwright.sync_api import expect

from cluster import ROOT
from stage import Screen


@pytest.mark.long
def test_the_guides_first_case_works_as_written(node, browser, pictures):
    section = (ROOT / "Deploy/Guide/install.md").read_text().split("## The first case")[1].split("\n\n")[1]
    samples, available, send, resolve = re.findall(r'"([^"]+)"', " ".join(section.split()))
    admin = Screen(browser, f"{node.address}/signin#{node.token}")
    admin.page.get_by_role("button", name=samples).click()
    eva = Screen(browser, admin.page.locator("#links a").first.get_attribute("href"))
    eva.page.get_by_role("button", name=available).click()
    eva.page.locator("#cases li a:visible, #arrived:visible").first.click()
    eva.page.locator("#cases li a").first.click()
    expect(eva.page.locator("#log .entry:not(.event, .note, .us)")).to_have_count(1)
    eva.page.locator("#composer textarea").fill("We have mended the line.")
    eva.press(send)
    eva.see("We have mended the line.")
    expect(eva.page.locator("#composer textarea")).to_have_value("")
    eva.page.locator("#moves").get_by_title(resolve, exact=True).click()
    eva.see("Resolved", "#moves .facts")
    expect(eva.page.locator("#log .text", has_text="We have mended the line.")).to_have_count(1)
    pictures(eva, "first-case")
