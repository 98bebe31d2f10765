"""A saved view is live."""

from playwright.sync_api import expect

from stage import intercept


def test_a_filtered_list_becomes_a_live_view(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    rows = page.locator("#cases li[id]")

    def sam(*words):
        return node.ctl(*words, token=floor.tokens["sam"])

    page.goto(f"{node.address}/desk/unassigned;priority=urgent")
    page.get_by_role("link", name="Save as view").click()
    eva.see("Save as view", "h1")
    pictures(eva, "view-form")
    eva.submit(name="Hot / now")
    eva.see("Hot / now", "#cases h2")
    expect(rows).to_have_count(1)

    # A change of priority alone moves the case into the list, and into the count.
    case, _ = floor.mail("Smoke")
    sam("case", "update", case, "--priority", "urgent")
    expect(page.locator("#views [aria-current] .count")).to_have_text("2")
    expect(page.locator(f"#arrived:visible, #case-{case}")).to_be_visible()
    eva.show_arrived()
    expect(rows).to_have_count(2)
    pictures(eva, "view")

    # The counts are live beside any list.
    sam("view", "add", "Low", "--priority", "low", "--shared")
    page.goto(f"{node.address}/desk/mine")
    sam("case", "update", case, "--priority", "low")
    expect(page.locator("#count-shared\\.Low")).to_have_text("1")

    # The lists scroll in a low window. The account stays in sight, also on a phone.
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 560})
        if width == 390:
            page.get_by_role("link", name="Menu").click()
        expect(page.locator("#availability > summary")).to_be_in_viewport(ratio=1)

    # Times stay current without a request.
    page.set_viewport_size({"width": 1280, "height": 560})
    page.clock.install()
    page.goto(f"{node.address}/desk/unassigned")
    eva.see("waiting", f"#case-{case} .due")
    eva.settle()
    intercept(page, "**/desk/**", lambda route: route.abort())
    page.clock.fast_forward("03:30:00")
    eva.see("waiting 3 h", f"#case-{case} .due")
