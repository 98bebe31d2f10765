"""A restore of an earlier time gives nobody the access that was taken from them later."""
import json
import re
import secrets
import urllib.error
import urllib.request

import grpc
import pytest
from test_backup import backup, create, start
from test_damage import await_backup

from cluster import CASENODE, DESK, until
from crm import Api
from mailsystem import text
from shop import jwt


def call(cluster, method, token="", node=1, **fields):
    """Returns the JSON of a call's response, or its HTTP status if it fails."""
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    request = urllib.request.Request(f"http://{cluster.address(node, DESK)}/casecluster.v1.{method}", json.dumps(fields).encode(), headers)
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        with error:
            return error.code


def test_removed_staff_rights_keys_and_sessions_stay_gone(cluster, relay, protocol):
    def admin(words, who="admin"):
        return cluster.ctl(who, *words.split())

    def chat(widget):
        return call(cluster, "Visitors/Start", widget=widget, idempotency_key=secrets.token_hex(16), text="Hello")["token"]

    def internal(service, method, token="", **fields):
        """Makes a call that has no JSON."""
        with grpc.insecure_channel(cluster.address(1), [("grpc.enable_http_proxy", 0)]) as channel:
            stub = getattr(protocol(f"v1.{service.lower()}_pb2_grpc"), f"{service}Stub")(channel)
            request = getattr(protocol(f"v1.{service.lower()}_pb2"), f"{method}Request")(**fields)
            return getattr(stub, method)(request, metadata=[("authorization", f"Bearer {token}")] * bool(token), timeout=30)

    def works(token):
        return call(cluster, "Directory/Me", token) != 401

    start(cluster)
    cluster.add("sara", "--role", "supervisor")
    cluster.add("ida", "--role", "admin")
    for words in ("agent add rolf --role supervisor --admin --email rolf@example.org", "agent add mia --role supervisor --admin", "agent add eva",
                  "widget add shop", "widget add blog", "queue set default --address help@example.com",
                  f"settings set email-relay {relay.url}", "settings set public-url https://desk.example"):
        admin(words)
    backup(cluster, "create", "backup")
    old_key = chat("shop")
    before_rotation = create(cluster)
    admin("token rotate-key")
    kept, of_removed_widget = chat("shop"), chat("blog")
    internal("Access", "RequestLink", email="ann@example.com", for_customer=True)
    link = re.search(r"/my/signin#(\S+)", text(until("the link", lambda: relay.mails)[0][1]))[1]
    session = internal("Access", "OpenLink", secret=link).token
    assert works(session) and not works(old_key)
    cut = create(cluster)
    internal("Directory", "SignOut", session)
    for words in ("agent remove rolf", "agent set mia --role agent --no-admin", "agent set eva --role supervisor --admin", "widget remove blog",
                  "agent add bo --role admin"):
        admin(words)
    # No admin of the restored time is left.
    cluster.issue("bo")
    for name in ("admin", "ida"):
        admin(f"agent remove {name}", "bo")
    last = create(cluster)
    until("the backup catches up", lambda: (admin("backup status", "bo")[0]["restorable_until"] or "") > last)

    for time in (before_rotation, cut):
        cluster.stop(1)
        report = cluster.offline(1, "restore", "backup", "--replace", "--at", time)
        assert (report["removed_staff"], report["limited_staff"]) == (["admin", "ida", "rolf"], ["mia"])
        start(cluster)
        until("a new admin token", (cluster.work / "data-1/admin.token").exists)
        staff = {found["name"]: (found["role"], found["admin"]) for found in admin("agent list")}
        assert "rolf" not in staff and staff["mia"] == staff["eva"] == ("agent", False)
        assert not works(old_key)
    assert [works(token) for token in (kept, of_removed_widget, session)] == [True, False, False]
    with pytest.raises(grpc.RpcError, match="UNAUTHENTICATED"):
        internal("Access", "OpenLink", secret=link)
    admin("agent restore rolf")
    assert admin("agent invite rolf")[0]["not_sent_reason"] == "cluster_closed"


def test_former_customers_and_visitors_stay_shut_out(cluster, relay):
    def admin(words):
        return cluster.ctl("admin", *words.split())

    def case(*words):
        return cluster.ctl("sara", "case", *words)[0]

    def emailed(address):
        """Returns a new case, and the token in the link of its email."""
        id = case("create", "--text", "It is dark.", "--requester-email", address, "--requester-name", "Ann")["id"]
        case("reply", id, "--text", "Change the fuse.")
        mail = until("the email", lambda: [mail for _, mail in relay.mails if address in mail["To"]])[0]
        return id, re.search(r"#(ccl_\S+)", text(mail))[1]

    def chat():
        key = secrets.token_hex(16)
        receipt = call(cluster, "Visitors/Start", widget="shop", idempotency_key=key, text="Hello")
        return receipt["id"], receipt["token"], key

    def imported(address, updated_at):
        """Returns the case, whose times are years before the backup."""
        fields = {"status": "open", "assignee": "sara", "created_at": "2020-01-01T00:00:00Z", "updated_at": updated_at, "title": "Old"}
        return Api(cluster, "sara")("Imports/PutCase", source="old", id="1", requester={"email": address}, **fields)["id"]

    def opens(id, token, *_):
        return call(cluster, "Cases/Get", token, case_id=id) != 404

    def restore(*options):
        cluster.stop(1)
        report = cluster.offline(1, "restore", "backup", "--replace", "--at", cut, *options)
        start(cluster)
        until("a new admin token", (cluster.work / "data-1/admin.token").exists)
        cluster.token_file("sara").unlink()
        cluster.issue("sara")
        return report

    start(cluster)
    cluster.add("sara", "--role", "supervisor", "--admin")
    Api(cluster, "sara")("Imports/Begin", source="old")
    for words in ("widget add shop", "queue set default --address help@example.com", f"settings set email-relay {relay.url}",
                  "settings set public-url https://desk.example", "requester add kim --email kim@example.org --email kim@example.net"):
        admin(words)
    key = admin("widget key shop")[0]["key"]
    backup(cluster, "create", "backup")
    kept, moved, ended, signed_in, live = emailed("kept@example.org"), emailed("ann@example.org"), chat(), chat(), chat()
    case("reply", kept[0], "--text", "Cy knows more.", "--cc", "cy@example.org")
    old = imported("eva@example.org", "2020-01-02T00:00:00Z")
    cut = create(cluster)
    imported("ida@example.org", "2020-01-03T00:00:00Z")
    case("reply", kept[0], "--text", "Between us.", "--remove-cc", "cy@example.org")
    case("update", moved[0], "--requester-email", "bo@example.org")
    cluster.ctl("sara", "customer", "erase", "ann@example.org")
    call(cluster, "Visitors/End", ended[1])
    call(cluster, "Visitors/Resume", widget="shop", identity=jwt(key), guest_case=signed_in[0], guest_key=signed_in[2])
    for id, *_ in (kept, live):
        case("note", id, "--text", "Seen.")
    admin("requester set kim --email kim@example.org")
    everybody = (kept, live, moved, ended, signed_in)
    assert [opens(*held) for held in everybody] == [True, True, False, False, False]
    numbers = [case("show", id)["number"] for id, *_ in everybody]
    await_backup(cluster, create(cluster))

    cluster.start([2], program=[*CASENODE, "restore", "backup", "--read-only", "--at", cut])
    assert cluster.ctl("data-2/reader", "case", "show", moved[0], nodes=[2])[0]["requester"]["email"] == "ann@example.org"
    assert [call(cluster, "Cases/Get", token, node=2, case_id=id) for id, token, *_ in (moved, ended)] == [401, 401]
    cluster.stop(2)

    report = restore()
    assert case("show", kept[0])["cc"] == [] and "stay removed: cy@example.org" in str(cluster.ctl("sara", "case", "history", kept[0]))
    assert (report["cases_without_customer"], report["ended_chats"], report["limited_customers"]) == (
        sorted([numbers[2], case("show", old)["number"]]), sorted(numbers[3:]), ["kim"])
    assert [opens(*held) for held in everybody] == [True, True, False, False, False]
    assert not call(cluster, "Visitors/Resume", widget="shop", guest_case=ended[0], guest_key=ended[2])["token"]
    assert "example.org" not in str(case("show", moved[0]))
    assert "The later customer was bo@example.org" in str(cluster.ctl("sara", "case", "history", moved[0]))
    cluster.refuses("unreachable", "sara", "case", "reply", moved[0], "--text", "To nobody.")
    case("update", moved[0], "--requester-email", "bo@example.org")
    case("reply", moved[0], "--text", "This is for Bo.")
    admin("cluster open")
    mail = until("Bo's email", lambda: [mail for _, mail in relay.mails if "for Bo" in text(mail)])[0]
    assert "bo@example.org" in mail["To"] and "fuse" not in text(mail) and not opens(*moved)
    case("verify", moved[0])

    assert restore("--undo-customer-changes")["cases_without_customer"] == []
    assert [opens(*held) for held in everybody] == [True, True, True, False, False]


def test_lost_teams_and_roles_stay_gone_and_undone_changes_are_named(cluster):
    def admin(words):
        return cluster.ctl("admin", *words.split())

    start(cluster)
    cluster.add("sara", "--role", "supervisor")
    for words in ("team add a", "team add b", "agent add eva --team a --team b", "agent add narrowed --role integration --team a --team b",
                  "agent add limited --role integration", "agent add widened --role integration --team a",
                  "agent add moved --role integration --team b", "agent add to-new-team --role integration",
                  "webhook add crm --url https://crm.example/hook --user moved", "agent add vendor --role integration",
                  "webhook add all --url https://crm.example/all --user widened", "queue add hr --team a", "queue add kept --team a",
                  "sender block old.example"):
        admin(words)
    backup(cluster, "create", "backup")
    cut = create(cluster)
    for words in ("team add new", "agent set to-new-team --team new", "agent set widened --team a --team b", "agent set vendor --role admin",
                  "webhook set all --event case.erased", "queue set hr --team b", "sender unblock old.example",
                  "settings set crm-link https://crm.example/{email}",
                  *(f"agent set {name} --team a" for name in ("eva", "narrowed", "limited", "moved"))):
        admin(words)
    last = create(cluster)
    until("the backup catches up", lambda: (admin("backup status")[0]["restorable_until"] or "") > last)

    cluster.stop(1)
    report = cluster.offline(1, "restore", "backup", "--replace", "--at", cut)
    assert (report["removed_staff"], report["limited_staff"]) == (["moved", "to-new-team", "vendor"], ["eva", "limited", "narrowed"])
    assert report["paused_webhooks"] == ["all", "crm"]
    assert report["undone_changes"] == {"blocked_senders": ["old.example"], "queues": ["hr"], "settings": ["crm-link"]}
    start(cluster)
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    teams = {found["name"]: found["teams"] for found in admin("agent list") if found["name"] not in ("admin", "sara")}
    assert teams == {name: ["a"] for name in ("eva", "limited", "narrowed", "widened")}
