"""A saved view is live, and shows each reader only their own cases."""

import pytest
from playwright.sync_api import expect

from cluster import Refused

pytestmark = pytest.mark.long


def test_a_filtered_list_becomes_a_live_view(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    rows = page.locator("#cases li[id]")

    def sam(*words):
        return node.ctl(*words, token=floor.tokens["sam"])

    node.ctl("team", "add", "billing")
    node.ctl("queue", "add", "billing", "--team", "billing")
    hidden = sam("case", "create", "Invoice of another team", "--requester-name", "Bo", "--queue", "billing", "--priority", "urgent")[0]["id"]
    sam("view", "add", "Billing", "--queue", "billing", "--shared")

    page.goto(f"{node.address}/desk/waiting;priority=urgent")
    page.get_by_role("link", name="Save as view").click()
    eva.see("Save as view", "h1")
    pictures(eva, "view-form")
    eva.submit(name="Hot / now")
    eva.see("Hot / now", "#cases h2")
    expect(rows).to_have_count(1)
    expect(page.locator("#count-shared\\.Billing")).to_have_text("0")

    # A change of priority alone moves the case into the list, and into the count.
    case, _ = floor.mail("Smoke")
    sam("case", "update", case, "--priority", "urgent")
    expect(page.locator("#views [aria-current] .count")).to_have_text("2")
    expect(page.locator(f"#arrived:visible, #case-{case}")).to_be_visible()
    eva.show_arrived()
    expect(rows).to_have_count(2)
    pictures(eva, "view")

    # The view is Eva's alone, and the shared one is not hers to change.
    assert [view["name"] for view in sam("view", "list")] == ["Billing"]
    assert [row["id"] for row in sam("case", "list", "--view", "Billing")] == [hidden]
    assert node.ctl("case", "list", "--view", "Billing", token=floor.tokens["eva"]) == []
    with pytest.raises(Refused, match="wrong-role"):
        node.ctl("view", "remove", "Billing", "--shared", token=floor.tokens["eva"])

    page.get_by_role("link", name="Edit view").click()
    eva.see("Edit view", "h1")
    eva.submit(name="Hot")
    eva.see("Hot", "#cases h2")
    page.get_by_role("link", name="Edit view").click()
    page.locator("summary", has_text="Delete view").click()
    page.get_by_role("button", name="Delete view").click()
    eva.see("My cases", "#cases h2")
    expect(page.locator("#views")).not_to_contain_text("Hot")

    # A view with words has no count.
    page.goto(f"{node.address}/find?q=invoice")
    page.get_by_role("link", name="Save as view").click()
    eva.see("Save as view", "h1")
    eva.see("A view does not search messages", ".warning")
    pictures(eva, "view-of-search")
    eva.submit(name="Invoices")
    expect(rows).to_contain_text(["Invoice charged twice"])
    expect(rows).to_have_count(1)
    expect(page.locator("#views [aria-current]")).to_have_text("Invoices")

    # The counts are live beside any list.
    sam("view", "add", "Low", "--priority", "low", "--shared")
    page.goto(f"{node.address}/desk/mine")
    sam("case", "update", case, "--priority", "low")
    expect(page.locator("#count-shared\\.Low")).to_have_text("1")

    # A view outlives its queue, and breaks no page.
    sam("case", "close", hidden, "Done")
    node.ctl("queue", "remove", "billing")
    page.goto(f"{node.address}/desk/shared.Billing")
    eva.see("The queue of this view has been removed.", "#cases")

    # The lists scroll in a low window. The account and the switches stay in sight, also on a phone.
    page.locator("#alerts summary").click()
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 560})
        if width == 390:
            page.get_by_role("link", name="Menu").click()
        expect(page.locator("#availability > summary")).to_be_in_viewport(ratio=1)
        expect(page.get_by_label("Ring for chats")).to_be_in_viewport(ratio=1)
