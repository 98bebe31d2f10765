"""Checks the alerts and the dashboard against a real node's metrics, drains a node, and lets a case's retention period end."""
import json
import re
import signal

from cluster import NODES, ROOT, until
from crm import Api
from rig import MONITORING


def test_alerts_and_dashboard_name_metrics_and_runbooks_that_exist(rig):
    rig.found()
    rig.run("promtool", "check", "config", MONITORING / "prometheus.yml")
    rig.run("promtool", "test", "rules", ROOT / "Tests/EndToEnd/Operations/slow-alerts.yml")
    rules, dashboard = (MONITORING / "alerts.yml").read_text(), json.loads((MONITORING / "dashboard.json").read_text())
    named = set(re.findall(r"\b(?:casecluster|process)_\w+", f"{rules} {dashboard}"))
    exported = {name for node in NODES for name in re.findall(r"^(?:# TYPE )?(\w+)", rig.probe(node, "metrics"), re.M)}
    assert named <= exported, named - exported
    runbooks = re.findall(r"runbook: ([^#\s]+)#?(.*)", rules)
    assert len(runbooks) == rules.count("- alert:"), "an alert has no runbook"
    for page, heading in runbooks:
        assert f"# {heading.replace('-', ' ')}" in (ROOT / page).read_text().lower(), (page, heading)


def test_a_drained_node_leads_nothing_and_unsafe_drains_are_refused(rig):
    rig.found()
    node = rig.ctl("admin", "cluster", "status")[0]["coordinator"]
    other = node % 3 + 1
    rig.ctl("admin", "node", "drain", str(node))
    status = rig.ctl("admin", "cluster", "status", nodes=[node])[0]
    assert node not in [group["leader"] for group in status["groups"]], status
    assert [one["node_id"] for one in status["nodes"] if one["drained"]] == [node]
    assert not rig.probe(node, "readyz") and rig.probe(node, "livez")
    changes = rig.ctl("admin", "audit", "list")
    assert "drained" in str(changes[0]) and "'new_value': 'supervisor'" in str(changes), changes
    rig.refuses(f"node {node} is drained", "admin", "node", "drain", str(other))
    rig.ctl("admin", "node", "undrain", str(node))
    rig.await_ready()
    rig.stop(node, signal.SIGKILL)
    rig.refuses("no quorum without it", "admin", "node", "drain", str(other))


def test_only_closed_cases_are_erased_after_the_retention_period(rig):
    rig.found()
    old, live = rig.create(), rig.create()
    rig.case("close", old, "--text", "done")
    rig.add("stina", "--email", "stina@kund.example")
    rig.ctl("admin", "requester", "add", "rut", "--email", "rut@kund.example")
    sara = Api(rig, "sara")
    names = ("gone", "ended", "live", "second", "trashed", "changed", "stina", "rut")
    profiles = {name: sara("Customers/Update", customer=f"{name}@kund.example", add_note="Calls early.")["id"] for name in names}
    sara("Customers/Update", customer=profiles["second"], add_identities=["other@kund.example"])
    cases = {name: sara.create(requester={"email": f"{name}@kund.example"}) for name in ("ended", "live", "other", "trashed")}
    rig.case("close", cases["ended"], "--text", "done")
    rig.refuses("whole years", "admin", "settings", "set", "erase-after", "7d")
    rig.set("erase-after", "1y")
    for node in list(rig.processes):
        rig.stop(node, signal.SIGKILL)
    rig.restart(*NODES, under=rig.shifted(367))
    young = rig.create()
    rig.case("delete", cases["trashed"], "--text", "A mistake.")
    sara = Api(rig, "sara")
    sara("Customers/Update", customer=profiles["changed"], company="Lamps")
    rig.set("archive-time", "every 1s")
    rig.case("close", young, "--text", "done")
    until("the old case is erased", lambda: rig.case("show", old)["status"] == "deleted")
    assert rig.ctl("admin", "cluster", "archive-runs")[0]["number"] > 7
    history = str(rig.ctl("sara", "case", "history", old))
    assert "retention period" in history and "It is dark" not in history, history
    assert rig.case("verify", old)["valid"]
    assert [rig.case("show", id)["status"] for id in (young, live)] == ["archived", "new"]

    def erased():
        return {name for name, id in profiles.items() if sara.send("Customers/Get", {"customer": id})[0] == 404}

    def last_run():
        return rig.ctl("admin", "cluster", "archive-runs")[0]["number"]

    until("the profiles without a case are erased", lambda: erased() >= {"gone", "ended"})
    seen = last_run()
    until("a further run has ended", lambda: last_run() > seen + 1)
    assert erased() == {"gone", "ended"}
