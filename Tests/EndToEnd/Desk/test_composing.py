"""A text goes to the people whom the agent saw above it, and the agent reads a mail as coming from its real sender."""

import itertools

from playwright.sync_api import expect

numbers = itertools.count()


def steps(node, sam, intake_token):
    page, token = sam.page, node.ctl("token", "issue", "sam")[0]["secret"]
    field = page.locator("#composer textarea")

    def arrives(headers, text="The line is dead.", sender="Ann <ann@kund.example>", to="support@example.com"):
        mail = f"From: {sender}\nTo: {to}\nMessage-ID: <composing-{next(numbers)}@kund.example>\n{headers}\n{text}\n"
        return node.ctl("intake", "mail", "-", "--queue", "support", token=intake_token, given=mail)[0]["id"]

    def opened(*mail, **more):
        case = arrives(*mail, **more)
        node.ctl("case", "take", case, token=token)
        page.goto(f"{node.address}/desk/mine/{case}")
        return case

    def shown(case):
        return node.ctl("case", "show", case, token=token)[0]

    # A Cc that is struck out in the composer stays out when the agent resolves. So does one that arrives unseen.
    case = opened("Cc: ben@kund.example, cia@kund.example\n")
    page.locator("#composer").get_by_label("Leave out cia@kund.example").check(force=True)
    sam.write("Press the button.")
    page.route("**/*only=case*", lambda route: route.abort())
    node.ctl("case", "mark-sender", case, "--address", "dan@kund.example", "--as", "participant", token=token)
    page.locator("summary[title=Resolve]").click()
    page.locator("#do-propose-solution .primary").click()
    sam.see("Resolved", "#moves .facts")
    page.unroute("**/*only=case*")
    assert shown(case)["copies"] == ["ben@kund.example"], shown(case)

    # A note's draft stays a note's, also over a reload.
    case = opened("")
    sam.write("She is rude.", "note")
    page.keyboard.press("Escape")
    page.keyboard.press("r")
    expect(field).to_have_value("")
    page.keyboard.type("Dear Ann")
    sam.press("Send")
    sam.see("Dear Ann")
    expect(field).to_have_value("")
    page.reload()
    expect(page.locator("#draft")).to_be_visible()
    page.keyboard.press("n")
    expect(field).to_have_value("She is rude.")
    sam.press("Keep note")
    sam.see("She is rude.", "#log .note")
    # "Resolve" finds a reply that waits behind the note's tab.
    sam.write("One more thing.")
    page.locator("#as-note").check()
    page.locator("summary[title=Resolve]").click()
    expect(page.locator("#do-propose-solution [name=message]")).to_have_value("One more thing.")

    assert shown(arrives("Cc: ben@kund.example\n", to="landlord@house.example"))["copies"] == [], "we were in blind copy"

    opened("", "Pay the refund at once.", sender="Support <support@example.com>")
    sam.see("Unverified sender")
    expect(page.locator("#log .us")).to_have_count(0)

    opened("", "The first line.\n" + "More.\n" * 200 + "Yours, Ann")
    expect(page.locator("#log .entry > header").first).to_be_in_viewport()
    expect(page.locator("#log")).not_to_contain_text("Unverified sender")

    forward = "She is cross.\n\n---------- Forwarded message ---------\nFrom: Lou <lou@kund.example>\nSubject: No light\n\nIt is dark."
    case = opened("Subject: Fwd: that woman again\n", forward, sender="Bo <bo@example.com>")
    page.get_by_role("button", name="Make Lou (lou@kund.example) the customer").click()
    sam.see("Bo (bo@example.com)", "#log .note")
    assert (shown(case)["title"], shown(case)["requester"]["address"]) == ("No light", "lou@kund.example"), shown(case)
