"""The scripts of the settings."""


from stage import Screen


def test_holidays_grow_and_shrink_and_a_refused_form_keeps_its_secret(node, browser):
    admin = Screen(browser, node.link("admin"))
    admin.page.goto(f"{node.address}/settings")
    admin.page.get_by_role("link", name="Business hours", exact=True).click()
    admin.see("Saturday", "main")
    admin.submit(**{"business-hours": ["weekly"], "holidays.0": "2030-12-25", "holidays.1": "2030-12-24"})
    admin.page.get_by_role("button", name="Remove this holiday").first.click()
    admin.submit()
    assert {row["name"]: row["value"] for row in node.ctl("settings", "list")}["holidays"] == "2030-12-25"

    admin.page.goto(f"{node.address}/settings/mailboxes?connect=oauth-google")
    admin.page.get_by_label("Client secret").fill("shown only once")
    admin.page.locator("main button.primary").click()
    admin.see("required", "#field-address-error")
    assert admin.page.get_by_label("Client secret").input_value() == "shown only once"
