"""A macro's steps run once with its reply, and a refused one is named."""

import re

import pytest
from playwright.sync_api import expect

from cluster import Refused
from stage import Screen

pytestmark = pytest.mark.long


def test_a_macro_goes_from_the_settings_to_a_case(floor, browser, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    field, steps = page.locator("#composer textarea"), page.locator("#steps button")
    node.ctl("team", "add", "billing")
    node.ctl("queue", "add", "billing", "--team", "billing", "--display-name", "Billing")

    sam = Screen(browser, node.link("sam"))
    sam.page.goto(f"{node.address}/settings/replies/new")
    sam.submit(name="Refund", text="It is on its way, {first_name}.", priority=["high"], queue=["billing"], status=["resolved"],
               **{"add-tags": "refund, paid out"})
    sam.see("Choose a queue or a status", "#field-status-error")
    pictures(sam, "macro-form")
    sam.submit(queue=[""])
    sam.see("Add tag paid out, Add tag refund", "main")
    node.ctl("saved-reply", "set", "To billing", "--queue", "billing", "--add-tag", "moved")
    with pytest.raises(Refused, match="macro To billing"):
        node.ctl("queue", "remove", "billing")

    # The steps can be removed, and stay with the draft through a reload and an undo.
    case, _ = floor.open("Money back")
    eva.see("Money back", "#title")
    field.press_sequentially("/ref")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Remove Add tag paid out").click()
    left = ["Add tag refund", "Set priority to High", "Set status to Resolved"]
    expect(steps).to_have_text(left)
    pictures(eva, "macro")
    page.reload()
    expect(steps).to_have_text(left)
    eva.press("Send")
    page.locator("#undo").get_by_role("button", name="Undo").click()
    expect(field).to_have_value("It is on its way, Kim.")
    expect(steps).to_have_text(left)
    eva.send()
    shown = node.ctl("case", "show", case, token=floor.tokens["sam"])[0]
    assert (shown["status"], shown["tags"], shown["priority"]) == ("resolved", ["refund"], "high")
    assert floor.said(case) == ["It is on its way, Kim."]

    # A macro without a text comes from the palette. A resolved case takes its tag, but no transfer.
    page.goto(f"{node.address}/desk/mine/{case}")
    eva.see("Money back", "#title")
    expect(steps).to_have_count(0)
    page.keyboard.press("Control+k")
    page.keyboard.type("To billing macro")
    page.keyboard.press("Enter")
    expect(steps).to_have_text(["Add tag moved", "Transfer to Billing"])
    eva.send()
    eva.see("Money back: “Transfer to Billing” was not done. That is not possible in the case's current status.", "#strips")
    pictures(eva, "macro-refused")
    assert node.ctl("case", "show", case, token=floor.tokens["sam"])[0]["tags"] == ["moved", "refund"]


def test_a_macro_works_from_each_status_and_a_retry_repeats_nothing(node):
    node.ctl("queue", "set", "default", "--no-comment-pends")
    node.ctl("queue", "add", "billing", "--team", "default")
    node.ctl("agent", "add", "eva", "--team", "default", "--role", "supervisor")
    node.ctl("saved-reply", "set", "Ask", "Which lamp?", "--status", "pending", "--add-tag", "asked", "--remove-tag", "old", "--priority", "normal")
    node.ctl("saved-reply", "set", "Done", "Fixed.", "--status", "resolved")
    node.ctl("saved-reply", "set", "Move", "Billing will answer.", "--queue", "billing", "--priority", "high")
    node.ctl("saved-reply", "set", "Wait", "--queue", "default")
    token = node.ctl("token", "issue", "eva")[0]["secret"]

    def case(*words):
        return node.ctl("case", *words, token=token)

    lamp = case("create", "Dark", "--requester-name", "Ann")[0]["id"]
    assert case("macro", lamp, "Wait")[0]["version"] == 1, "a case that waits there already needs no transfer"
    runs = [("Ask", "pending"), ("Ask", "pending"), ("Move", "new"), ("assign", "assigned"), ("Ask", "pending"), ("Done", "resolved"), ("Done", "resolved")]
    for number, (name, status) in enumerate(runs):
        words = ("reassign", lamp, "--to", "eva") if name == "assign" else ("macro", lamp, name)
        receipt = case(*words, "--key", f"run-{number}")[0]
        assert (receipt["status"], receipt["key"]) == (status, f"run-{number}"), name
    with pytest.raises(Refused, match=re.escape("queue billing was refused")):
        case("macro", lamp, "Move", "--key", "late")

    # The case is in another status by now, which must not send a retry down another path.
    history = case("history", lamp)
    for number in (0, 2, 4, 6):
        case("macro", lamp, runs[number][0], "--key", f"run-{number}")
    assert case("history", lamp) == history
    said = [entry["text"] for entry in history if entry["kind"] == "comment"]
    assert said == ["Which lamp?"] * 2 + ["Billing will answer.", "Which lamp?", "Fixed.", "Fixed.", "Billing will answer."]
