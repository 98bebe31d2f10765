"""The sample cases on three nodes: their customers reply, their email stays in, and only they are removed."""

from cluster import NODES, until

FORGED = "From: Ann Berg <ann.berg@example.com>\nTo: help@example.com\nSubject: A real one\nMessage-ID: <1@example.com>\n\nHelp!"


def test_samples_reply_send_nothing_and_leave_nothing(cluster, relay):
    cluster.start(NODES, "--shards", "3", *cluster.peers())
    cluster.add("mia", "--role", "supervisor", "--team", "default")
    cluster.add("eva", "--team", "default")
    cluster.ctl("admin", "queue", "set", "default", "--address", "help@example.com")
    cluster.ctl("admin", "settings", "set", "email-relay", relay.url)

    def mia(*words, **options):
        return cluster.ctl("mia", *words, **options)

    def said(case):
        return [entry["text"] for entry in mia("case", "history", case) if entry["kind"] == "reply"]

    def ids(*words):
        return [found["id"] for found in mia(*words)]

    real = mia("intake", "email", "-", text=FORGED)[0]["id"]
    cluster.refuses("supervisor", "eva", "samples", "add")
    ann, kofi, elin, _, _, tom, call, chat, nora, omar = added = ids("samples", "add")
    assert len(added) == 10 and real not in added and ids("samples", "add") == added
    assert sorted(ids("case", "list", "--assignee", "me")) == sorted(added[:6])
    assert [mia("case", "show", case)[0]["status"] for case in (call, chat)] == ["closed", "closed"]
    assert mia("customer", "show", call)[0]["company"] == mia("customer", "show", chat)[0]["company"] == "Berg Translations"
    cluster.refuses("sample", "mia", "case", "update", ann, "--requester-email", "kim@kund.example")

    # The AI agent has really answered, although its switch is off.
    assert sorted(article["public"] for article in mia("article", "list")) == [False] + 9 * [True]
    assert [mia("case", "show", case)[0]["status"] for case in (nora, omar)] == ["closed", "escalated"]
    assert mia("article", "show", "sample-wifi-password")[0]["title"] in "".join(said(nora))
    assert mia("article", "show", "sample-slow-speed")[0]["title"] in "".join(said(omar))
    mia("case", "assign-to-me", omar)
    mia("case", "reply", omar, "Where is the router?")

    # Ann's SLA is near its end, so a sweep visits her case at once, and must keep the samples' own target.
    assert mia("case", "show", ann)[0]["response_due_at"]

    # The customers reply in turn, so Kofi's reply would come before Ann's.
    mia("case", "resolve", kofi, "We have refunded it.")
    until("Kofi has the solution", lambda: not mia("case", "show", kofi)[0]["deliveries"])
    mia("case", "reply", ann, "Is the cable loose?", "--cc", "boss@kund.example")
    until("Ann replies", lambda: "back online" in said(ann)[-1])
    assert mia("case", "show", ann)[0]["status"] == "open" and mia("case", "show", kofi)[0]["status"] == "resolved"
    until("the copy counts as delivered", lambda: not mia("case", "show", ann)[0]["deliveries"])
    mia("case", "reply", tom, "Sorry! When are you at home?")
    until("Tom answers in the chat", lambda: "Thursday" in said(tom)[-1])
    assert mia("case", "show", tom)[0]["channel"] == "chat"
    until("Omar answers a person", lambda: "attic" in said(omar)[-1])
    mia("case", "reply", real, "A real reply.")
    until("the real reply", lambda: relay.mails)
    assert [mail["Subject"] for _, mail in relay.mails] == ["Re: A real one"]

    mia("case", "delete", elin, "--text", "spam")
    cluster.refuses("supervisor", "eva", "samples", "remove")
    assert ids("samples", "list") == added

    # A real customer gets no sample article: not while there are only samples, and not beside an edited one.
    def ask(name):
        mail = f"From: {name}@kund.example\nTo: help@example.com\nSubject: Wifi password\n\nI have forgotten our wifi password. Where can I find it?"
        return mia("intake", "email", "-", text=mail)[0]["id"]
    cluster.ctl("admin", "queue", "set", "default", "--ai-agent")
    early = ask("kim")
    assert mia("case", "show", early)[0]["status"] == "new"
    mia("article", "set", "sample-cancel", "--text", "Our own words.", "--ai-approved")
    late = ask("lee")
    assert not [entry for case in (early, late) for entry in mia("case", "history", case) if entry["articles"]]
    mia("samples", "remove")
    assert [article["slug"] for article in mia("article", "list")] == ["sample-cancel"]
    assert set(ids("case", "list")) == {real, early, late} and not ids("case", "list", "--status", "deleted") and not ids("samples", "list")
    days = [row for row in mia("stats", "--days", "2") if row["created"] or row["resolved"]]
    assert [(row["created"], row["resolved"], row["first_response_time"]["count"]) for row in days] == [(3, 0, 1)]
    assert mia("customer", "show", real)[0]["company"] is None, "the profile goes with the samples"
    again = ids("samples", "add")
    assert len(again) == 8 and not set(again) & set(added), "a desk with an article of its own gets no chats with the AI agent"
    assert len(mia("article", "list")) == 1
