"""An admin connects a CRM in the browser."""
import pytest
from playwright.sync_api import expect
from test_settings import go, press

from cluster import OPERATIONS, until
from crm import Api, Receiver
from rig import get
from stage import Screen


@pytest.mark.long
def test_an_admin_makes_a_token_a_webhook_and_a_link(node, browser, pictures):
    node.ctl("agent", "add", "mia", "--role", "supervisor", "--admin", "--team", "default", "--display-name", "Mia Ek")
    mia, api, receiver = Screen(browser, node.link("mia")), Api(node.cluster, None), Receiver(node.cluster)
    mia.page.goto(f"{node.address}/settings/api-tokens")
    mia.submit(name="Shop CRM")
    api.token = mia.page.locator("#secret").input_value()
    assert api("Directory/Me")["name"] == "shop-crm"
    pictures(mia, "api-tokens")

    go(mia, "Webhooks", "Add webhook")
    mia.submit(name="Shop CRM", url=receiver.url)
    mia.see("not a public address", "#field-url-error")
    node.ctl("settings", "set", "private-webhooks", "on")
    mia.submit()
    press(mia, "Show secret")
    receiver.secret = mia.page.locator("#secret").input_value()
    press(mia, "Send a test")
    mia.see("The test arrived", "main [role=status]")
    receiver.answer = lambda event: 500 if event["type"] == "case.created" else 200
    case = api.create(requester={"address": "ann+1@kund.example"})
    api.execute(case, note={"text": "It waits behind the failing event."})

    go(mia, "CRM link")
    mia.submit(**{"crm-link": "https://crm.example.com/find?q={email}"})
    for path in (f"/desk/mine/{case}", f"/customers/{case}"):
        mia.page.goto(node.address + path)
        expect(mia.page.get_by_role("link", name="Open in CRM")).to_have_attribute("href", "https://crm.example.com/find?q=ann%2B1%40kund.example")

    until("the alert's metric", lambda: "casecluster_webhooks_failing 1" in get(f"http://{node.cluster.address(1, OPERATIONS)}/metrics"))
    mia.page.reload()
    mia.see("The webhook Shop CRM is failing", "#problems")
    mia.page.get_by_role("link", name="Fix this").click()
    mia.see("HTTP 500", "[aria-label='Failing events']")
    mia.page.get_by_text("Skip", exact=True).click()
    pictures(mia, "webhook")
    assert len(receiver.events) == 1
    press(mia, "Skip this event")
    expect(mia.page.locator("#problems")).to_be_hidden()
    receiver.through("case.note_added", case)
    go(mia, "Audit log")
    mia.see("Mia Ek skipped an event of the webhook Shop CRM.", "main")

    go(mia, "API tokens")
    mia.page.locator("tbody summary").first.click()
    press(mia, "Revoke token")
    assert api.send("Directory/Me", {})[0] == 401
