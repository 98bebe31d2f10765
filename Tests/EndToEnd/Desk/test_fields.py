"""An admin defines custom fields, and agents fill them in."""

import pytest
from playwright.sync_api import expect

from cluster import Refused, until
from stage import Screen


def define(node, sam, pictures):
    def add(**values):
        sam.page.goto(f"{node.address}/settings/fields/new")
        expect(sam.page.locator("[name=choices]")).to_be_hidden()
        sam.submit(**values)

    add(name="Status", kind=["choice"])
    sam.see("This field is required.", "#field-choices-error")
    pictures(sam, "field-new")
    sam.submit(choices="Sent\n\nReturned, unopened\nSent")
    add(name="Refund (€)", kind=["number"])
    node.ctl("field", "add", "due", "--kind", "date", "--display-name", "Delivery date")
    assert [(field["name"], field["kind"], field["choices"]) for field in node.ctl("field", "list")] == [
        ("status-2", "choice", ["Sent", "Returned, unopened"]), ("refund", "number", []), ("due", "date", [])]


@pytest.mark.short
def test_fields_are_defined_checked_and_changed_where_they_stand(node, browser, samples, pictures):
    node.ctl("agent", "set", "sam", "--admin")
    sam, token = Screen(browser, node.link("sam")), node.ctl("token", "issue", "sam")[0]["secret"]
    page = sam.page
    define(node, sam, pictures)

    page.goto(f"{node.address}/new")
    for name, value in {"name": "Kim Ek", "title": "A sofa", "text": "She called.", "field.refund": "much", "field.due": "2030-01-31"}.items():
        page.locator(f"[name='{name}']").fill(value)
    page.get_by_role("button", name="Create case").click()
    sam.see("Enter a number", "[id='field-field.refund-error']")
    pictures(sam, "field-new-case")
    page.locator("[name='field.refund']").fill("1 250,50")
    page.get_by_role("button", name="Create case").click()
    sam.see("1250.50", "#about")
    case = page.url.split("?")[0].rsplit("/", 1)[1]

    def change(title, name, fill):
        page.get_by_title(f"Change “{title}”").click()
        fill(page.locator(f"#edit-field-{name} [name=value]"))
        page.locator(f"#edit-field-{name} button").click()

    change("Status", "status-2", lambda field: field.select_option("Returned, unopened"))
    sam.see("Status changed to Returned, unopened by Sam Holm")
    change("Delivery date", "due", lambda field: field.fill(""))
    sam.see("Delivery date removed by Sam Holm")
    change("Refund (€)", "refund", lambda field: field.fill("1,250"))
    sam.see("Enter a number", "#edit-field-refund")
    expect(page.locator("#edit-field-refund [name=value]")).to_have_value("1,250")
    pictures(sam, "field-refused")

    with pytest.raises(Refused, match="due takes a day"):
        node.ctl("case", "update", case, "--field", "due=tomorrow", token=token)
    until("the case is found by its fields", lambda: case in str(node.ctl("search", 'refund:1250.50 status-2:"returned, unopened"', token=token)))
    assert case not in str(node.ctl("search", "status-2:sent", token=token))
    node.ctl("field", "remove", "refund")
    node.ctl("case", "update", case, "--field", "crm=any text", token=token)
    assert node.ctl("case", "show", case, token=token)[0]["fields"] == {"crm": "any text", "refund": "1250.50", "status-2": "Returned, unopened"}
    page.goto(f"{node.address}/settings/audit")
    sam.see("removed the custom field Refund (€)", "main")
    page.get_by_role("button", name="Restore").click()
    page.wait_for_url("**/audit?restored=yes")
    assert [field["name"] for field in node.ctl("field", "list")] == ["status-2", "refund", "due"]
