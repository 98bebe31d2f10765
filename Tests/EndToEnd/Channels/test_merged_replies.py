"""Replies to a merged case reach the case that goes on, by every channel, and no customer reads another's words."""
import json
import re

import pytest
from telephone import CENTRE, leave_voicemail, report, tone

from cluster import Refused, until
from mailsystem import letter, text


@pytest.mark.long
def test_replies_reach_the_target_and_customers_see_only_their_own(node, relay):
    node.ctl("queue", "add", "help", "--team", "default", "--address", "help@example.com", "--address", CENTRE)
    for name, value in {"mail-relay": relay.url, "desk-address": node.address, "country-code": "46"}.items():
        node.ctl("settings", "set", name, value)
    node.ctl("widget", "add", "shop")
    node.ctl("agent", "add", "sam", "--role", "supervisor")
    node.ctl("agent", "add", "pbx", "--role", "intake")
    sam, pbx = (node.ctl("token", "issue", name)[0]["secret"] for name in ("sam", "pbx"))

    def case(*words, token=sam):
        return node.ctl("case", *words, token=token)

    def receive(mail):
        return node.ctl("intake", "mail", "-", token=sam, given=mail.as_string())[0]["id"]

    def answer(id, words):
        """Replies, and returns the email with the token of its link."""
        case("comment", id, words)
        mail = until("the reply is sent", lambda: next((mail for _, mail in list(relay.mails) if text(mail).startswith(words)), None))
        return mail, re.search(r"ccl_[\w-]+", text(mail))[0]

    def last(id):
        return [entry for entry in case("history", id) if entry["kind"] == "comment"][-1]

    target, twin, bens = (receive(letter("Sofa", words, sender)) for sender, words in [("ann", "ANN1"), ("ann", "ANN2"), ("ben", "BEN1")])
    (_, link), (twins_mail, twins_link), (bens_mail, bens_link) = answer(target, "TOANN1"), answer(twin, "TOANN2"), answer(bens, "TOBEN")
    # Ben's case reaches the target through a chain.
    case("merge", bens, "--into", twin)
    assert case("merge", twin, "--into", target)[0]["status"] == "closed"
    assert case("show", target)[0]["links"] == [{"kind": "merged-from", "id": twin}]
    with pytest.raises(Refused, match="has ended"):
        case("merge", target, "--into", bens)

    assert receive(letter("Re: Sofa", "BEN2", "ben", answers=bens_mail)) == target
    assert case("show", target)[0]["status"] == "open"
    assert receive(letter("Re: Sofa", "ANN3", answers=twins_mail)) == target
    # The number of a merged case is no way to become a Cc recipient.
    forged = letter(f"Re: Sofa [Case {twin}]", "ANN4")
    forged["Cc"] = "eve@kund.example"
    assert receive(forged) == target and not case("show", target)[0]["copies"]

    (node.work / "photo.txt").write_text("BENFILE")
    for _ in range(2):
        [receipt] = case("comment", bens, "BEN3", "--attach", "photo.txt", "--key", "once", token=bens_link)
        assert (receipt["id"], receipt["status"]) == (bens, "closed")
    assert [entry["text"] for entry in case("history", target)].count("BEN3") == 1
    assert (last(target)["from"], [file["bytes"] for file in last(target)["attachments"]]) == ("ben@kund.example", [7])
    case("comment", twin, "ANN5", token=twins_link)
    with pytest.raises(Refused, match="not possible"):
        case("survey", bens, "--rating", "1", token=bens_link)

    [chat] = node.ctl("chat", "begin", "shop", "CHAT1", "--address", "ann@kund.example", token="none")
    case("merge", chat["id"], "--into", target)
    # The visitor goes on in a follow-up, which can show them an answer.
    [onward] = node.ctl("chat", "send", "CHAT2", token=chat["token"])
    assert last(target)["text"] == "CHAT2"
    assert case("history", onward["id"], token=onward["token"])[0]["text"] == "CHAT2"

    url = f"{node.address}/calls/{pbx}"
    for event in ("newCall", "hangup"):
        report(url, event, "first")
    call = until("the call is missed", lambda: next((found["id"] for found in case("list", "--all") if found["needs_call_back"]), None))
    case("merge", call, "--into", target)
    leave_voicemail(url, "first", tone(1)[:2_000])
    report(url, "newCall", "second")
    until("the voicemail and the next call reach the target",
          lambda: {entry["call"]["id"] for entry in case("history", target) if entry["call"]} == {"first", "second"})

    def seen(id, token):
        return json.dumps(case("show", id, token=token) + case("history", id, token=token))

    anns = seen(target, link) + text(answer(target, "TOANN3")[0])
    assert "ANN3" in anns and "ANN5" in anns and not re.search(f"BEN|ben@|CHAT|{bens}|{call}|{chat['id']}", anns)
    assert not re.search(f"ANN|ann@|{target}|{twin}", seen(bens, bens_link))
    assert not re.search(f"ANN|BEN|{target}", seen(chat["id"], chat["token"]))
    with pytest.raises(Refused, match="no such case"):
        case("show", target, token=twins_link)

    assert case("undo-merge", bens)[0]["status"] == "open"
    assert (case("show", bens)[0]["queue"], case("show", twin)[0]["links"]) == ("help", [{"kind": "merged-into", "id": target}])
    assert receive(letter("Re: Sofa", "BEN4", "ben", answers=bens_mail)) == bens

    def status(id):
        return case("show", id)[0]["status"]

    # No open question goes with a deleted target, or with an erased customer at the end of a chain.
    first, second = (receive(letter("Lamp", words, "cia")) for words in ("CIA1", "CIA2"))
    case("merge", bens, "--into", first)
    with pytest.raises(Refused):
        case("delete", first, token=bens_link)
    assert status(bens) == "closed"
    case("delete", first)
    assert status(bens) == "open"
    case("restore", first)
    case("merge", bens, "--into", first)
    case("merge", first, "--into", second)
    node.ctl("customer", "erase", "cia@kund.example", "--yes", token=sam)
    assert status(bens) == "open"

    # A matter that has ended stays so, and a reply is not lost with its erased target.
    case("close", target, "--notes", "Done")
    case("erase", target, "--yes")
    follow_up = receive(letter("Re: Sofa", "ANN6", answers=twins_mail))
    assert case("show", follow_up)[0]["links"] == [{"kind": "follow-up-of", "id": twin}]
