"""A late case calls a supervisor and stays with its owner; what went to a wrong queue is taken back."""

import pytest
from playwright.sync_api import expect

from stage import Screen


@pytest.mark.long
def test_an_overdue_case_alerts_a_supervisor(floor):
    """The supervisor hears of it wherever they look, and dismisses the alert."""
    eva, node = floor.eva, floor.node
    node.ctl("agent", "add", "bea", "--role", "supervisor")
    bea = Screen(eva.context.browser, node.link("bea"))
    case, _ = floor.open("Nobody answers")
    queue = node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["queue"]
    node.ctl("queue", "set", queue, "--service-level", "first-answer 1s", "--call-for-help", "--helper", "bea")
    late, _ = floor.open("Late already")
    eva.see("Supervisor alert: reply overdue", "#moves")
    # The exact count is unknown, because urgent cases from other tests may also be in the "Supervisor alerts" list.
    expect(bea.page.locator("#count-help")).not_to_have_text("0")
    bea.page.locator("#views a", has_text="Supervisor alerts").click()
    bea.page.locator("#cases a", has_text="Late already").click()
    bea.see("Supervisor alert: reply overdue", "#moves")
    bea.page.get_by_role("button", name="Dismiss alert").click()
    expect(bea.page.locator("#cases a", has_text="Late already")).to_have_count(0)
    shown = node.ctl("case", "show", late, token=floor.tokens["eva"])[0]
    assert (shown["status"], shown["owner"], shown["help_calls"]) == ("open", "eva", []), shown
    node.ctl("queue", "set", queue, "--no-call-for-help", "--service-level", "", "--helper", "")


@pytest.mark.long
def test_a_transfer_can_be_taken_back(floor):
    """For ten minutes it is a click to have it back."""
    eva, node = floor.eva, floor.node
    node.ctl("team", "add", "elsewhere")
    node.ctl("queue", "add", "elsewhere", "--team", "elsewhere")
    node.ctl("agent", "add", "liv", "--team", "elsewhere")
    case, _ = floor.open("Wrong click")
    form = eva.page.locator("#customer details", has=eva.page.locator("select[name=queue]"))
    form.locator("summary").click()
    form.locator("select").select_option("elsewhere")
    form.locator("[name=reason]").fill("An invoice")
    form.locator("button.primary").click()
    eva.see("New", "#moves .facts")
    eva.see("Transferred to elsewhere by Eva Lind An invoice")
    eva.page.locator("#strip").get_by_role("button", name="Take back").click()
    eva.see("Open", "#moves .facts")
    assert node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["owner"] == "eva"
    # An agent takes a phone call that is meant for another team, and creates the case in that team's queue.
    eva.page.goto(f"{node.address}/new")
    form = eva.page.locator("form[action='/new']")
    for name, words in (("phone", "+46701234567"), ("title", "Wrong team"), ("text", "An invoice, too.")):
        form.locator(f"[name={name}]").fill(words)
    form.locator("select").select_option("elsewhere")
    form.locator("button.primary").click()
    eva.page.wait_for_url("**/desk/mine")
    liv = node.ctl("token", "issue", "liv")[0]["secret"]
    assert [waits["title"] for waits in node.ctl("case", "list", "--queue", "elsewhere", token=liv)] == ["Wrong team"]
