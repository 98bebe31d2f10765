"""One customer over email, telephone and chat, through casectl: her profile, her export and her erasure."""
import base64
import json
import subprocess

import pytest

from cluster import contents, until

HOME, WORK, PHONE = "quenby.home@example.com", "quenby.work@example.com", "+46701740612"


@pytest.fixture
def centre(cluster):
    cluster.servers = lambda _: cluster.address(1)
    cluster.start([1], "--shards", "4")
    cluster.ctl("admin", "settings", "set", "country-code", "46")
    cluster.add("sam", "--role", "supervisor")
    return cluster


def email(centre, sender, subject, text="Please help."):
    return centre.ctl("sam", "intake", "mail", "-", text=f"From: {sender}\nTo: help@centre.example\nSubject: {subject}\n\n{text}\n")[0]


@pytest.mark.short
def test_a_person_is_one_customer_and_is_exported_and_erased_whole(centre):
    def customer(*words):
        return centre.ctl("sam", "customer", *words)[0]

    (centre.work / "photo.bin").write_bytes(photo := bytes(range(256)) * 5_000)
    first = centre.ctl("sam", "case", "create", "The oven is cold", "--requester-name", "Quenby Åström", "--requester-address", HOME,
                       "--requester-phone", "070-174 06 12", "--attach", "photo.bin")[0]["id"]
    assert customer("show", PHONE)["identities"] == [f"mailto:{HOME}", f"tel:{PHONE}"]

    customer("set", HOME, "--name", "Quenby Öberg", "--company", "Zythum Bakery", "--note", "Bakes xylocarps")
    event = {"callID": "1", "event": "newCall", "callerNumber": "0701740612", "dialledNumber": "+46771223344"}
    call = centre.ctl("sam", "intake", "call", "-", text=json.dumps(event))[0]["id"]
    assert centre.ctl("sam", "case", "show", call)[0]["title"] == "Call from Quenby Öberg"

    second, bo = email(centre, f"Q <{WORK}>", "An invoice")["id"], email(centre, "Bo Ek <bo@example.com>", "The neighbour")["id"]
    assert email(centre, WORK, f"Re: [Case {bo}]", "I saw the smoke too.")["id"] == bo
    customer("set", WORK, "--note", "Pays wergild")
    centre.refuses("merge the two instead", "sam", "customer", "set", HOME, "--add", WORK)
    merged = customer("merge", WORK, "--with", call)
    assert [[found["id"] for found in centre.ctl("sam", "customer", "find", words)] for words in ("zyth ober", "quenby.w", "070-174 06 12", "bo e")] \
        == [[merged["id"]]] * 3 + [["mailto:bo@example.com"]]
    customer("undo-merge", HOME)
    assert [case["id"] for case in customer("show", WORK)["cases"]] == [second]
    customer("merge", HOME, "--with", WORK)
    assert {case["id"] for case in customer("show", WORK)["cases"]} == {first, second, call}

    centre.ctl("sam", "case", "delete", second)
    export = json.loads(subprocess.run(centre.command("sam", "customer", "export", PHONE), cwd=centre.work, capture_output=True, check=True).stdout)
    assert [note["text"] for note in export["customer"]["notes"]] == ["Bakes xylocarps", "Pays wergild"]
    cases = {part["case"]["id"]: part["entries"] for part in export["cases"]}
    assert cases.keys() == {first, second, call} and cases[first][0]["staff_only"]
    assert [base64.b64decode(file["base64"]) for entry in cases[first] for file in entry["attachments"]] == [photo]

    until("her words in Bo's case are indexed", lambda: centre.ctl("sam", "search", "smoke"))
    report = customer("erase", second)
    assert (report["erased"], report["other_cases"]) == (3, [bo])
    assert customer("erase", merged["id"])["erased"] == customer("erase", HOME)["erased"] == 0
    assert [(found["version"], found["cases"]) for found in (customer("show", name) for name in (HOME, WORK, PHONE))] == [(0, [])] * 3
    assert centre.ctl("sam", "case", "show", bo)[0]["status"] == "new"


@pytest.mark.long
def test_an_erased_profile_leaves_every_file(centre):
    centre.ctl("sam", "customer", "set", HOME, "--name", "Quenby", "--company", "Zythum", "--note", "Bakes xylocarps")
    centre.ctl("sam", "customer", "set", WORK, "--note", "Pays wergild")
    centre.ctl("sam", "customer", "merge", HOME, "--with", WORK)

    def holders():
        def holds(path):
            return any(word in contents(path).lower() for word in (b"quenby", b"zythum", b"xylocarp", b"wergild"))
        return [path for path in (centre.work / "data-1").rglob("*") if path.is_file() and holds(path)]
    assert holders()
    centre.ctl("sam", "customer", "erase", WORK)
    until("no file holds the profile", lambda: not holders(), 120)
