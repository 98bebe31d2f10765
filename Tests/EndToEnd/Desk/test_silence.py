"""Customers who say thanks, or nothing: a person reads each case, and none waits for ever."""

from playwright.sync_api import expect


def thanks(floor):
    """One key resolves a thank-you without a message, unless the customer has written more meanwhile."""
    eva, node, token = floor.eva, floor.node, floor.tokens["eva"]
    case, number = floor.open("Thanks by key")
    node.ctl("case", "resolve", case, "--message", "Change the fuse.", token=token)
    assert floor.mail("Re: Thanks by key", answers=number, text="Thank you!")[0] == case
    eva.page.route("**/*only=case*", lambda route: route.abort())
    eva.page.reload()
    eva.see("Thank you!")
    floor.mail("Re: Thanks by key", answers=number, text="NO, it is dark again.")
    eva.page.keyboard.press("y")
    eva.see("NO, it is dark again.", "#notice")
    expect(eva.page.locator("#moves .facts")).to_contain_text("Open")
    eva.page.unroute("**/*only=case*")
    eva.page.keyboard.press("y")
    eva.see("Resolved", "#moves .facts")
    assert len(floor.said(case)) == 3, "nothing was sent"


def silence(floor):
    """A question without an answer brings the case back to its owner."""
    eva, node = floor.eva, floor.node
    case, _ = floor.open("Which lamp")
    queue = node.ctl("case", "show", case, token=floor.tokens["eva"])[0]["queue"]
    node.ctl("queue", "set", queue, "--silence-after", "2s")
    eva.write("Which lamp is it?")
    eva.press("Send and wait")
    eva.see("Pending", "#moves .facts")
    eva.see("Open", "#moves .facts", seconds=10)
    eva.see("No answer came")
    node.ctl("queue", "set", queue, "--silence-after", "7d")


def steps(floor, step):
    thanks(floor)
    step("customers who say thanks")
    silence(floor)
    step("customers who say nothing")
