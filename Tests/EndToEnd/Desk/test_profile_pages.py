"""A customer's profile is edited with the keyboard, and completes addresses."""

from playwright.sync_api import expect

NUMBER = "+46701740612"


def edit_beside_the_case(floor, case, pictures):
    eva, page = floor.eva, floor.eva.page
    # Outside a field, these letters would be shortcuts, and Ctrl Enter would email the rest.
    page.locator("summary", has_text="Add a customer note").click()
    page.keyboard.type("Call after ")
    floor.node.ctl("case", "note", case, "Meanwhile.", token=floor.tokens["sam"])
    eva.see("Meanwhile.")
    page.keyboard.type("<ten>.")
    page.keyboard.press("Control+Enter")
    eva.see("Call after <ten>.", "#customer .remark")
    expect(page.locator("#log")).not_to_contain_text("<ten>")
    page.locator("summary", has_text="Add an address or number").press("Enter")
    page.keyboard.type("kim.kund.example")
    page.keyboard.press("Control+Enter")
    form = page.locator(".value[open] form")
    expect(form.locator("[name=identity]")).to_have_value("kim.kund.example")
    expect(form.get_by_role("alert")).to_contain_text("Enter the customer's email address")
    form.locator("[name=identity]").fill("+46 70 174 06 12")
    form.locator(".primary").click()
    eva.see(NUMBER, "#customer .ways")
    pictures(eva, "profile-column")


def complete_addresses(node, eva, case, pictures):
    page = eva.page
    page.goto(f"{node.address}/new")
    page.locator("#field-name").fill("storgatan")
    expect(page.get_by_role("option", name="Kim Ek")).to_be_visible()
    pictures(eva, "profile-completion")
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    for name, value in ("name", "Kim Ek"), ("address", "kim@kund.example"), ("phone", NUMBER):
        expect(page.locator(f"#field-{name}")).to_have_value(value)
    page.goto(f"{node.address}/desk/mine/{case}")
    page.locator("label:has(#shows-copies)").click()
    page.locator("#field-cc").fill("bo@kund.example, kim@b")
    page.get_by_role("option", name="kim@bakery.example").click()
    expect(page.locator("#field-cc")).to_have_value("bo@kund.example, kim@bakery.example, ")


def test_a_profile_takes_typed_keys_and_completes_addresses(node, floor, outbox, pictures):
    case, _ = floor.open("No light")
    edit_beside_the_case(floor, case, pictures)
    node.ctl("customer", "set", case, "--company", "Storgatan Bakery", "--add", "kim@bakery.example", token=floor.tokens["sam"])
    complete_addresses(node, floor.eva, case, pictures)
