"""A customer's profile is edited with the keyboard, and completes addresses."""

from playwright.sync_api import expect

NUMBER = "+46701740612"


def edit_beside_the_case(floor, case, pictures):
    eva, page = floor.eva, floor.eva.page
    # Outside a field, these letters would be shortcuts, and Ctrl Enter would email the rest.
    page.locator("summary", has_text="Change the customer").press("Enter")
    page.keyboard.press("Control+a")
    page.keyboard.type("kim.kund")
    floor.node.ctl("case", "note", case, "Meanwhile.", token=floor.tokens["sam"])
    eva.see("Meanwhile.")
    page.keyboard.type(".example")
    page.keyboard.press("Control+Enter")
    form = page.locator("#edit-customer")
    expect(form.get_by_role("alert")).to_contain_text("Enter a valid email address")
    expect(form.locator("[name=address]")).to_have_value("kim.kund.example")
    form.locator("[name=address]").fill("kim@kund.example")
    form.locator("[name=phone]").fill("+46 70 174 06 12")
    page.keyboard.press("Enter")
    eva.see(NUMBER, "#customer .ways")
    pictures(eva, "profile-column")


def choose_another_customer(floor, pictures):
    floor.node.ctl("customer", "set", "bo@kund.example", "--name", "Bo Alm", token=floor.tokens["sam"])
    eva, page = floor.eva, floor.eva.page
    page.locator("summary", has_text="Change the customer").click()
    page.locator("#edit-customer [name=address]").fill("alm")
    page.get_by_role("option", name="Bo Alm").click()
    pictures(eva, "profile-control")
    page.keyboard.press("Enter")
    eva.see("Bo Alm", "#customer .who")
    expect(page.locator("#customer .ways")).not_to_contain_text(NUMBER)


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
    choose_another_customer(floor, pictures)
