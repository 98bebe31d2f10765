"""An admin sets the desk up in the browser, and casectl finds what was meant."""

import pytest
from playwright.sync_api import expect

from stage import Screen


def entry(node, kind, name):
    return next((found for found in node.ctl(kind, "list") if found["name"] == name), None)


def go(screen, *links):
    for link in links:
        screen.page.locator(".settings").get_by_role("link", name=link, exact=True).last.click()


def press(screen, name):
    with screen.page.expect_navigation():
        screen.page.locator("main").get_by_role("button", name=name, exact=True).first.click()


def general(node, mia):
    expect(mia.page.locator("[name=desk-address]")).to_have_value(node.address)
    mia.submit(**{"centre-name": "Tallvik Fibre", "zone": ["Europe/Stockholm"], "desk-address": "tallvik.example/help"})
    mia.see("without a path", "#field-desk-address-error")
    expect(mia.page.locator("[name=centre-name]")).to_have_value("Tallvik Fibre")
    assert entry(node, "settings", "centre-name")["value"] == "", "a refused form saves nothing"
    mia.submit(**{"desk-address": node.address, "reopen-window": "3"})
    mia.see("Saved", "main [role=status]")
    values = {setting["name"]: setting["value"] for setting in node.ctl("settings", "list")}
    assert [values[name] for name in ("centre-name", "zone", "reopen-window")] == ["Tallvik Fibre", "Europe/Stockholm", "3d"]


def a_queue_with_hours_and_targets(node, mia):
    go(mia, "Queues", "Add queue")
    mia.submit(name="Kundtjänst Syd", addresses="syd@example.com")
    go(mia, "Kundtjänst Syd", "Business hours")
    mia.submit(hours=["weekly"], **{"hours.sat": True, "hours.sat.0.to": "07:00", "holidays.0": "2030-12-25", "holidays.1": "2030-12-24"})
    mia.see("after the start", "[role=group][aria-label=Saturday] [role=alert]")
    mia.submit(**{"hours.sat.0.to": "00:00"})
    mia.page.get_by_role("button", name="Remove this holiday").first.click()
    mia.submit()
    mia.page.goto(f"{node.address}/settings/slas?queue=kundtjanst-syd&back=/settings/teams")
    mia.submit(**{"sla.all.solution": "48", "sla.urgent.first-answer": "30", "sla.urgent.first-answer.unit": ["m"]})
    assert mia.page.url == f"{node.address}/settings/teams"
    queue = entry(node, "queue", "kundtjanst-syd")
    assert (queue["hours"], queue["holidays"], queue["zone"]) == ("mon-fri 08:00-17:00, sat 08:00-24:00", ["2030-12-25"], "Europe/Stockholm")
    assert (queue["service_levels"], queue["addresses"]) == (["solution 2d", "urgent first-answer 30m"], ["mailto:syd@example.com"])
    go(mia, "Queues", "Kundtjänst Syd")
    mia.submit(**{"ai-agent": True})
    assert not queue["ai_agent"] and entry(node, "queue", "kundtjanst-syd")["ai_agent"]


def two_admins_at_once(node, mia):
    go(mia, "Queues", "Kundtjänst Syd")
    node.ctl("queue", "set", "kundtjanst-syd", "--signature", "From casectl", "--offer-time", "45s")
    mia.submit(signature="From Mia")
    mia.see("changed this to “From casectl”", "#field-signature-error")
    mia.submit()
    queue = entry(node, "queue", "kundtjanst-syd")
    assert (queue["signature"], queue["offer_time"], queue["holidays"]) == ("From Mia", "45s", ["2030-12-25"])


def people(node, browser, mia):
    go(mia, "People", "Invite teammate")
    mia.submit(name="Nils Wik", email="syd@example.com", role=["supervisor"])
    mia.see("become cases", "#field-email-error")
    mia.submit(email="nils@example.com")
    nils = Screen(browser, mia.page.locator("#invitation-link").input_value())
    assert nils.page.goto(f"{node.address}/settings/people").status == 403
    nils.page.goto(f"{node.address}/settings")
    go(nils, "Add saved reply")
    nils.submit(name="Restart / router?", text="Hello {customer}!")
    go(nils, "Restart / router?")
    nils.submit(name="Restart")
    go(nils, "Restart")
    press(nils, "Remove saved reply")
    assert node.ctl("saved-reply", "list") == []
    press(nils, "Restore")
    assert [(reply["name"], reply["text"]) for reply in node.ctl("saved-reply", "list")] == [("Restart", "Hello {customer}!")]

    go(mia, "People", "Nils Wik")
    mia.submit(maximum="5", skills="billing systems, fibre", phones="201\n+46 8 465 004 01")
    go(mia, "Nils Wik")
    press(mia, "Revoke")
    nils.page.reload()
    assert nils.page.url.endswith("/signin")
    press(mia, "Remove Nils Wik")
    mia.see("“Nils Wik” was removed.", "main [role=status]")
    go(mia, "Audit log")
    mia.see("Mia Ek changed the signature of the queue Kundtjänst Syd.", "main")
    press(mia, "Restore")
    nils = entry(node, "agent", "nils")
    assert (nils["maximum"], nils["skills"], nils["teams"]) == (5, ["billing-systems", "fibre"], ["default"])
    assert nils["phones"] == ["+46846500401", "201"]

    go(mia, "AI agents and channels", "Add AI agent or channel")
    mia.submit(name="Triage bot")
    assert node.ctl("whoami", token=mia.page.locator("#secret").input_value())[0]["name"] == "triage-bot"
    go(mia, "Teams", "default")
    press(mia, "Remove team")
    mia.see("belongs to this team", "main [role=alert]")


@pytest.mark.long
def test_an_admin_changes_removes_and_restores_settings(node, browser):
    node.ctl("agent", "add", "mia", "--role", "supervisor", "--admin", "--display-name", "Mia Ek")
    mia = Screen(browser, node.link("mia"))
    mia.page.locator("#nav").get_by_role("link", name="Settings").click()
    general(node, mia)
    a_queue_with_hours_and_targets(node, mia)
    two_admins_at_once(node, mia)
    people(node, browser, mia)
