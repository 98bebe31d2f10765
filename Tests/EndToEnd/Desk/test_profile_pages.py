"""One customer who emails, calls and chats, as agents and supervisors see her at the desk."""

import json
import re
import urllib.parse
import urllib.request

import pytest
from playwright.sync_api import expect

from stage import Screen

NUMBER = "+46701740612"


def fill_in(page, opener, **values):
    """Opens the small form that has these words on its button, and submits it."""
    page.locator("summary", has_text=opener).click()
    form = page.locator(".value[open] form")
    for name, value in values.items():
        form.locator(f"[name={name}]").fill(value)
    form.locator(".primary").click()
    return form


def edit_beside_the_case(floor, case, pictures):
    eva, page = floor.eva, floor.eva.page
    fill_in(page, "Edit profile", company="Storgatan Bakery")
    eva.see("Storgatan Bakery", "#customer .who")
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
    eva.see("Slow in the evening", "#customer .others")
    pictures(eva, "profile-column")
    page.locator("#customer .others a", has_text="Slow in the evening").click()
    page.get_by_role("button", name="Reply to kim@kund.example").wait_for()
    pictures(eva, "profile-offers-address")
    page.get_by_role("button", name="Reply to kim@kund.example").click()
    eva.see("To: kim@kund.example", "#composer")


def merge_a_visitor_and_undo(node, eva, pictures):
    page = eva.page
    node.ctl("widget", "add", "shop", "--queue", "support")
    typed = {"key": "0123456789abcdef" * 2, "text": "Where is my invoice?", "name": "Kimmy", "address": "kim@kund.example"}
    chat = json.load(urllib.request.urlopen(f"{node.address}/chat/shop/begin", urllib.parse.urlencode(typed).encode(), timeout=30))["case"]
    page.goto(f"{node.address}/desk/waiting/{chat}")
    eva.see("Is this Kim Ek?", "#customer")
    expect(page.locator("#customer")).not_to_contain_text("Call after")
    pictures(eva, "profile-suggestion")
    page.get_by_role("button", name="Merge profiles").click()
    eva.see("Call after", "#customer")
    page.get_by_role("link", name="Show all 3").click()
    eva.see("Kimmy", ".beside")
    pictures(eva, "profile-page")
    page.locator(".beside").get_by_role("button", name="Undo").click()
    eva.see("2 cases", ".split header")


def merge_two_profiles(node, floor, pictures):
    eva, page = floor.eva, floor.eva.page
    node.ctl("case", "create", "At work", "--requester-name", "K. Ek", "--requester-address", "kim@bakery.example", "--requester-phone", "+46701740613",
             token=floor.tokens["eva"])
    fill_in(page, "Add an address or number", identity="kim@bakery.example")
    eva.see("is in another customer's profile", "main")
    pictures(eva, "profile-merge")
    page.locator(".matches li", has_text="K. Ek").get_by_role("button").click()
    eva.see("At work", "main")
    page.locator(".remark summary").click()
    page.locator(".remark textarea").fill("Call after eleven.")
    page.locator(".remark .primary").click()
    expect(page.locator(".remark > p")).to_have_text(["Call after eleven."])
    page.wait_for_load_state()
    page.locator(".ways summary", has_text="+46701740613").click()
    page.get_by_role("button", name="Remove from the profile").click()
    expect(page.locator(".ways summary")).to_have_text(["kim@kund.example", NUMBER, "kim@bakery.example"])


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


def export_and_erase(node, sam, eva, case, pictures):
    page, path = sam.page, f"{node.address}/customers/{case}"
    assert eva.page.goto(f"{path}/erase").status == 403
    page.goto(path)
    page.get_by_label("More", exact=True).click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Export all data").click()
    exported = json.loads(download.value.path().read_text())
    assert sorted(each["case"]["title"] for each in exported["cases"]) == ["At work", "No light", "Slow in the evening"]
    page.get_by_role("link", name="Erase this customer").click()
    sam.see("the profile and 3 cases", "main")
    page.get_by_role("button", name="Erase this customer").click()
    sam.see("Tick the box", "main")
    pictures(sam, "profile-erase")
    page.get_by_label("Erase this customer for good").check()
    page.get_by_role("button", name="Erase this customer").click()
    sam.see("The customer is erased", "main", 60)
    pictures(sam, "profile-erased")
    page.goto(f"{node.address}/customers/{urllib.parse.quote(NUMBER)}")
    sam.see("0 cases", "main")
    expect(page.locator("main")).not_to_contain_text(re.compile("Kim|Bakery|eleven"))


@pytest.mark.long
def test_a_customer_is_one_person_over_all_channels(node, browser, floor, pictures):
    node.ctl("queue", "set", "support", "--address", "support@example.com")
    node.ctl("settings", "set", "mail-relay", "smtp://127.0.0.1:9")
    node.ctl("case", "create", "Slow in the evening", "--requester-phone", NUMBER, token=floor.tokens["sam"])
    case, _ = floor.open("No light")
    edit_beside_the_case(floor, case, pictures)
    merge_a_visitor_and_undo(node, floor.eva, pictures)
    merge_two_profiles(node, floor, pictures)
    complete_addresses(node, floor.eva, case, pictures)
    export_and_erase(node, Screen(browser, node.link("sam")), floor.eva, case, pictures)
