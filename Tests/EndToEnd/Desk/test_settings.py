"""The script of the settings."""


from stage import Screen


def test_the_list_of_holidays_grows_and_shrinks(node, browser):
    admin = Screen(browser, node.link("admin"))
    admin.page.goto(f"{node.address}/settings")
    admin.page.get_by_role("link", name="Business hours", exact=True).click()
    admin.see("Saturday", "main")
    admin.submit(hours=["weekly"], **{"holidays.0": "2030-12-25", "holidays.1": "2030-12-24"})
    admin.page.get_by_role("button", name="Remove this holiday").first.click()
    admin.submit()
    assert {row["name"]: row["value"] for row in node.ctl("settings", "list")}["holidays"] == "2030-12-25"
