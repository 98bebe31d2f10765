"""Live lists in two tabs, which share one stream."""


from playwright.sync_api import expect

from stage import settle


def test_lists_are_grouped_filtered_and_live(floor):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    plain, answered, asked, urgent = floor.mails(["Plain", "Answered", "Asked", "Burning"])
    for case in (plain, answered, asked, urgent):
        node.ctl("case", "assign-to-me", case, token=floor.tokens["eva"])
    node.ctl("case", "update", urgent, "--priority", "urgent", token=floor.tokens["eva"])
    page.goto(f"{node.address}/desk/mine")
    node.ctl("case", "reply", answered, "--text", "Soon.", "--keep-open", token=floor.tokens["eva"])
    node.ctl("case", "reply", asked, "--text", "Which?", token=floor.tokens["eva"])
    # A case that is assigned to the user needs no click to appear.
    given, _ = floor.mail("Given")
    node.ctl("case", "reassign", given, "--to", "eva", token=floor.tokens["sam"])
    lines = page.locator("#cases .group:visible, #cases li b")
    expect(lines).to_have_text(["To answer", "Burning", "Plain", "Given", "To follow up", "Answered", "Waiting on customer", "Asked"])
    # Another tab takes over the stream, and must follow this tab's list too.
    other = eva.context.new_page()
    other.goto(f"{node.address}/desk/queue.support")
    settle(other)
    expect(other.locator("#cases li[id]")).to_have_count(9)
    expect(other.locator("[id='count-queue.support']")).to_have_text("9")
    other.locator("#filter summary").click()
    other.get_by_label("Priority", exact=True).select_option("high")
    other.get_by_role("button", name="Apply").click()
    expect(other.locator("main")).to_contain_text("No cases match these filters")
    settle(other)
    node.ctl("case", "update", given, "--priority", "high", token=floor.tokens["eva"])
    expect(other.locator("#cases li b")).to_have_text(["Given"])
    expect(page.locator("#cases li b")).to_have_text(["Burning", "Given", "Plain", "Answered", "Asked"])
