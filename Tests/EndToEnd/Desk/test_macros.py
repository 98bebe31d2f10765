"""A macro's steps run once with its reply, or none does."""


from playwright.sync_api import expect


def test_a_macros_steps_stay_with_its_draft(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    field, steps = page.locator("#composer textarea"), page.locator("#steps button")
    node.ctl("team", "add", "billing")
    node.ctl("queue", "add", "billing", "--team", "billing", "--display-name", "Billing")
    node.ctl("saved-reply", "set", "Refund", "It is on its way, {first_name}.", "--priority", "high", "--status", "resolved",
             "--add-tag", "refund", "--add-tag", "paid out")
    node.ctl("saved-reply", "set", "To billing", "--queue", "billing", "--add-tag", "moved")

    # The steps can be removed, and stay with the draft through a reload and an undo.
    case, _ = floor.open("Money back")
    eva.see("Money back", "#title")
    field.press_sequentially("/ref")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Remove Add tag paid out").click()
    left = ["Add tag refund", "Set priority to High", "Set status to Resolved"]
    expect(steps).to_have_text(left)
    pictures(eva, "macro")
    eva.settle()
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

    # A macro without a text comes from the palette. A resolved case takes no transfer, and so no tag either.
    page.goto(f"{node.address}/desk/mine/{case}")
    eva.see("Money back", "#title")
    expect(steps).to_have_count(0)
    page.keyboard.press("Control+k")
    page.keyboard.type("To billing macro")
    page.keyboard.press("Enter")
    expect(steps).to_have_text(["Add tag moved", "Transfer to Billing"])
    eva.send()
    eva.see("Nothing was sent, because “Transfer to billing” was refused. That is not possible in the case's current status.", "body")
    pictures(eva, "macro-refused")
    expect(steps).to_have_text(["Add tag moved", "Transfer to Billing"])
    assert node.ctl("case", "show", case, token=floor.tokens["sam"])[0]["tags"] == ["refund"]
