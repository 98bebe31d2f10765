"""The Dashboard and the Reports, and the same numbers in casectl."""
import datetime
import time

import pytest
from playwright.sync_api import expect

from cluster import CASENODE, Refused
from stage import Node, Screen


@pytest.mark.long
def test_a_supervisor_finds_last_weeks_slowest_queue_and_the_busiest_hour(cluster, browser, pictures):
    today = datetime.datetime.now(datetime.UTC).replace(hour=0, minute=0, second=0)
    tuesday = today - datetime.timedelta(days=today.weekday() + 6)

    class PastNode(Node):
        def start(self, hour=10):
            """Starts at ten past an hour of last week's Tuesday."""
            shift = tuesday.timestamp() + hour * 3600 + 600 - time.time()
            cluster.start([1], "--shards", "1", program=[*cluster.shifted(seconds=shift), *CASENODE])

    node = PastNode(cluster)
    node.ctl("queue", "add", "billing", "--team", "default", "--display-name", "Billing", "--service-level", "first-answer 1h")
    node.ctl("agent", "add", "sam", "--team", "default", "--role", "supervisor")
    node.ctl("agent", "add", "eva", "--team", "default")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    quick, slow, _ = (
        node.ctl("case", "create", "--message", title, "--requester-address", "ann@kund.example", "--queue", queue, token=sam)[0]["id"]
        for title, queue in (("No light", "default"), ("Charged twice", "billing"), ("Forgotten", "billing")))
    node.ctl("case", "resolve", quick, "Done.", token=sam)
    cluster.stop(1)
    node.start(hour=15)
    node.ctl("case", "resolve", slow, "Refunded.", token=sam)
    cluster.stop(1)
    Node.start(node)

    screen = Screen(browser, node.link("sam"))
    page = screen.page
    page.get_by_role("link", name="Dashboard").click()
    screen.see("No first response · Unassigned", ".overdue")
    expect(page.get_by_role("link", name="Overdue: 1")).to_have_attribute("href", "/desk/due")
    expect(page.get_by_role("link", name="SLA met: –")).to_be_visible()

    page.get_by_role("link", name="Reports").click()
    page.get_by_role("link", name="Last week").click()
    screen.see("Last week", ".periods [aria-current] >> nth=0")
    screen.see("Slowest to resolve: Billing", ".findings")
    expect(page.locator(".findings li").first).to_contain_text("Last week")
    expect(page.locator("#breakdown thead")).to_contain_text("UnassignedOpenPending or parked")
    screen.see("The team is busiest on Tuesday, 10:00–11:00.", ".findings")
    expect(page.locator("#breakdown tbody tr").first).to_contain_text("Billing5 hSlowest")
    pictures(screen, "reports")

    for section, options in (("#breakdown", ["--by", "queue"]), ("#hours", ["--busiest-hours"]), (".figures + p", ["--total"])):
        file = page.request.get(node.address + page.locator(f"{section} [download]").get_attribute("href")).body()
        command = cluster.command("admin", "stats", "--period", "last-week", "--csv", *options, nodes=[1])
        assert file.decode("utf-8-sig") == cluster.run(*command)
    rows = node.ctl("stats", "--period", "last-week", "--by", "queue")
    assert [(row["queue"], row["created"], row["backlog"], row["sla_met_percent"], row["csat_percent"]) for row in rows] == [
        ("billing", 2, 1, 0, None), ("default", 1, 0, None, None)]

    page.locator("#breakdown").get_by_role("link", name="Billing").click()
    screen.see("Queue: Billing", ".scope")
    expect(page.locator(".figures dd:not(.soft)").first).to_have_text("2")
    page.get_by_label("Last day").fill("2020-01-01")
    page.get_by_role("button", name="Apply").click()
    screen.see("The last day is before the first day.", "#field-to-error")
    with pytest.raises(Refused, match="--from: Enter a date"):
        node.ctl("stats", "--from", "2026-02-30")

    eva = Screen(browser, node.link("eva")).page
    expect(eva.get_by_role("link", name="Reports")).to_have_count(0)
    assert [eva.request.get(f"{node.address}/reports{path}").status for path in ("", "/summary.csv")] == [403, 403]
