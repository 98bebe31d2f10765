"""Bulk actions at the desk."""


from playwright.sync_api import expect

from cluster import until
from mailsystem import text
from stage import Screen, intercept

# Keeps the browser's store of drafts busy, as a slow disk does. `releaseDrafts` returns when a form has got its draft.
HOLD_DRAFTS = """async () => {
  const opening = indexedDB.open("casecluster");
  await new Promise(done => opening.onsuccess = done);
  const drafts = opening.result.transaction("drafts", "readwrite").objectStore("drafts");
  let isHeld = true;
  (function hold() { if (isHeld) drafts.count().onsuccess = hold; })();
  window.releaseDrafts = () => new Promise(done => { document.addEventListener("draft:filled", done); isHeld = false; }).then(() => {});
}"""


def test_selected_cases_are_answered_once_and_the_others_are_named(node, browser, samples, outbox, pictures):
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    node.ctl("agent", "add", "door", "--role", "intake")
    door = node.ctl("token", "issue", "door")[0]["secret"]
    cases = {case["title"].split()[0]: case["id"] for case in node.ctl("case", "list", token=sam)}
    broadband, invoice, address, contract = (cases[word] for word in ("Broadband", "Invoice", "Ny", "A"))
    node.ctl("case", "escalate", contract, "--to-supervisor", token=sam)
    eva = Screen(browser, samples[0])
    page = eva.page
    page.goto(f"{node.address}/desk/queue.support")
    boxes, pane = page.locator("#cases li input"), page.locator("#bulk-pane")

    page.locator("#cases li > a").first.focus()
    page.keyboard.press("x")
    eva.see("1 selected", "#bulk")
    boxes.nth(2).click(modifiers=["Shift"])
    eva.see("3 selected", "#bulk")
    page.locator("#select-all").check()

    # Ticks outlast live updates. A new priority is no reason to hold a reply back, but a customer's message is.
    node.ctl("case", "update", address, "--priority", "high", token=sam)
    node.ctl("intake", "email", "-", token=door,
             given=f"From: kofi@example.com\nTo: support@example.com\nSubject: Re: [Case {invoice}]\nMessage-ID: <2@kofi>\n\nAnd a third time!")
    eva.see("High", f"#case-{address}")
    eva.see("And a third time!", f"#case-{invoice}")
    eva.see("4 selected", "#bulk")
    pictures(eva, "bulk-selected")

    page.keyboard.press("r")
    pane.get_by_label("Message").fill("Hello {first_name}, about {{ticket.id}}")
    pane.get_by_role("button", name="Continue").click()
    eva.see("{{ticket.id}} is not a known placeholder", "#bulk-pane")

    # The correction is typed before the old text's draft has loaded.
    page.evaluate(HOLD_DRAFTS)
    pane.get_by_role("button", name="Back").click()
    pane.get_by_label("Message").fill("Hello {first_name}, it works again.")
    page.evaluate("releaseDrafts()")
    expect(pane.get_by_label("Message")).to_have_text("Hello {first_name}, it works again.")
    pane.get_by_label("After sending").select_option("resolved")
    pictures(eva, "bulk-reply")
    pane.get_by_role("button", name="Continue").click()
    eva.see("Hello Ann, it works again.", "#bulk-pane")
    pictures(eva, "bulk-question")

    # The node does the work, and its first response is lost.
    lost = []

    def lose_the_first(route):
        if lost or "check=" in route.request.post_data:
            return route.continue_()
        lost.append(route.fetch(headers=route.request.headers | {"Sec-Fetch-Site": "same-origin"}).status)
        route.abort()
    intercept(page, "**/bulk/reply", lose_the_first)
    pane.get_by_role("button", name="Send to 3 customers").click()
    eva.see("2 of 4 done", "#bulk-pane")
    assert lost == [200]
    eva.see("A message came after you selected it", f"#bulk-failed [data-case='{invoice}']")
    eva.see("only a supervisor can do that", f"#bulk-failed [data-case='{contract}']")
    pictures(eva, "bulk-result")
    with page.context.expect_page() as tab:
        pane.locator(f"[data-case='{invoice}']").get_by_role("link", name="Open").click()
    expect(tab.value.locator("#log")).to_contain_text("And a third time!")
    tab.value.close()

    node.ctl("case", "reassign", contract, "--to", "eva", token=sam)
    pane.get_by_role("button", name="Try again").click()
    eva.see("3 of 4 done", "#bulk-pane")
    pane.get_by_role("link", name="Back to the list").click()
    eva.see("1 selected", "#bulk")
    expect(page.locator(f"#case-{invoice} input")).to_be_checked()

    def replies(case):
        entries = node.ctl("case", "history", case, token=sam)
        return [entry["text"] for entry in entries if entry["kind"] == "reply" and entry["author"]["id"] == "eva"]
    assert [replies(case) for case in (broadband, contract, address, invoice)] == [
        ["Hello Ann, it works again."], ["Hello Ann, it works again."], ["Hello Elin, it works again."], []]
    until("three emails", lambda: sum("works again" in text(mail) for _, mail in outbox) == 3)

    page.goto(f"{node.address}/search?q=status:resolved")
    page.locator("#select-all").check()
    page.keyboard.press("l")
    pane.get_by_label("Add tags").fill("outage, night")
    pane.get_by_role("button", name="Change the tags of 3 cases").click()
    eva.see("3 of 3 done", "#bulk-pane")
    assert {case["id"] for case in node.ctl("case", "list", "--tag", "night", token=sam)} == {broadband, contract, address}
