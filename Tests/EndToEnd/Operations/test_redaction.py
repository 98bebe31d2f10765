"""Card numbers never reach a disk, and redacted messages and words leave it. Both are checked in the files themselves."""
import base64
import datetime
import email.message
import json
import re
import subprocess
import urllib.parse
import urllib.request

from cluster import DESK, contents, until

CARD, MASKED = "4012 8888 8888 1881", "XXXX XXXX XXXX 1881"


def start(cluster):
    cluster.start([1], "--shards", "2", "--log-level", "debug")
    cluster.add("sara", "--role", "supervisor")
    cluster.ctl("admin", "backup", "create", "backup")
    return lambda *words, text=None: cluster.ctl("sara", *words, nodes=[1], text=text)


def holders(cluster, pattern, folder="data-1"):
    """The files that match. A file that vanishes meanwhile holds nothing."""
    return [path.name for path in cluster.work.glob(f"{folder}/**/*") if path.is_file() and re.search(pattern, contents(path))]


def submit(cluster, ctl, kind, content):
    path = cluster.work / f"incoming.{'eml' if kind == 'email' else 'json'}"
    path.write_bytes(content.as_bytes() if kind == "email" else json.dumps(content).encode())
    return ctl("intake", kind, str(path))[0]["id"]


def letter(subject, text, **options):
    mail = email.message.EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = "ann@kund.example", "support@example.com", subject
    mail.set_content(text, **options)
    return mail


def transcript(*texts):
    lines = [{"at": f"2026-03-02T08:1{minute}:00Z", "from": "visitor", "text": text} for minute, text in enumerate(texts)]
    return {"chatID": "4012888888881881", "widget": "shop", "startedAt": "2026-03-02T08:10:00Z", "visitor": {"name": "Bo"}, "messages": lines}


def test_no_card_number_reaches_the_data_directory_the_backup_or_the_log(cluster):
    ctl = start(cluster)
    cases = []
    for encoding in "8bit", "quoted-printable", "base64":
        mail = letter(f"Återköp {encoding} {CARD}", f"{'å' * 65} {CARD} CVV 737", cte=encoding, charset="latin-1")
        mail.add_alternative(f"<p>Card <b>{CARD.replace(' ', '&nbsp;')}</b></p>", subtype="html", cte=encoding)
        cases.append(submit(cluster, ctl, "email", mail))
    cases.append(submit(cluster, ctl, "chat", transcript(f"Here:\n{CARD}") | {"chatID": "c1", "cardNumber": int(CARD.replace(" ", ""))}))
    cases.append(submit(cluster, ctl, "call", {"callID": "p1", "direction": "inbound", "callerNumber": "+46701740612", "dialledNumber": "+46812345678",
                                               "startedAt": "2026-03-02T08:10:00Z", "summary": f"Read out {CARD}"}))
    cluster.ctl("admin", "widget", "add", "shop", "--site", "https://shop.example.com")
    [chat] = cluster.ctl(None, "chat", "start", "shop", f"Mine is {CARD}", "--token=none", nodes=[1])
    cluster.ctl(None, "chat", "send", f"Again: {CARD}", f"--token={chat['token']}", nodes=[1])
    # The form's key leaves digits out, and these two messages must still be two cases.
    for order in 1, 2:
        fields = urllib.parse.urlencode({"email": "dan@kund.example", "message": f"{CARD} paid order {order}"})
        urllib.request.urlopen(f"http://{cluster.address(1, DESK)}/form/shop", fields.encode()).close()
    forms = [case["id"] for case in ctl("case", "list") if case["requester"]["email"] == "dan@kund.example"]
    assert len(forms) == 2
    typed = ctl("case", "create", "--text", CARD, "--requester-email", "cia@kund.example", "--assign-to-me")[0]["id"]
    ctl("case", "note", typed, CARD)
    cluster.ctl("admin", "field", "add", "card")
    ctl("case", "update", typed, "--title", f"Refund {CARD}", "--field", f"card={CARD.replace(' ', '')}")
    ctl("customer", "set", "cia@kund.example", "--note", CARD)
    for case in [*cases, *forms, chat["id"], typed]:
        assert MASKED in ctl("case", "history", case)[0]["text"], case
    assert ctl("case", "show", cases[2])[0]["title"] == f"Återköp base64 {MASKED}"
    assert ctl("case", "history", cases[1])[0]["text"].endswith("CVV XXX")
    for case in cases[:3]:
        raw = email.message_from_bytes(subprocess.check_output(cluster.command("sara", "case", "original-email", case, "1", nodes=[1])))
        assert [b"XXXX" in part.get_payload(decode=True) for part in raw.get_payload()] == [True, True]

    cluster.ctl("admin", "backup", "create", "backup")
    encoded = [re.escape(base64.b64encode(b"x" * shift + CARD.encode())[4:16]) for shift in range(3)]
    pattern = b"|".join([rb"4012\D{0,6}8888", *encoded])
    for folder in "data-1", "backup":
        assert holders(cluster, MASKED.encode(), folder), f"{folder} can't be searched"
        assert not holders(cluster, pattern, folder)
    assert not re.search(pattern, cluster.log(1).encode())

    ctl("case", "resolve", typed, f"Pay to {CARD}", "--note", CARD)
    assert {MASKED, f"Pay to {CARD}"} <= {entry["text"] for entry in ctl("case", "history", typed)}, "a reply is sent as it was written"

    cluster.ctl("admin", "settings", "set", "mask-card-numbers", "off")
    ctl("case", "note", typed, CARD)
    assert ctl("case", "history", typed)[-1]["text"] == CARD


def restore(cluster, time):
    cluster.ctl("admin", "backup", "create", "backup")
    cluster.stop(1)
    cluster.offline(1, "restore", "backup", "--replace", "--at", time)
    cluster.start([1])
    until("a new admin token", lambda: list(cluster.work.glob("data-*/admin.token")))
    cluster.token_file("sara").unlink()
    cluster.issue("sara")


def now():
    return (datetime.datetime.now(datetime.UTC) + datetime.timedelta(milliseconds=1)).isoformat(timespec="milliseconds")[:-6] + "Z"


def test_redacted_words_leave_quotations_merged_cases_and_originals_and_stay_away(cluster):
    ctl = start(cluster)
    cluster.add("eva")

    def reply(subject, text):
        mail = letter(subject, text, cte="base64")
        mail["In-Reply-To"] = "<1@kund.example>"
        return submit(cluster, ctl, "email", mail)

    first = letter("Login", "My password is zebrafinch.")
    first["Message-ID"] = "<1@kund.example>"
    first.add_attachment(b"data", maintype="application", subtype="octet-stream", filename="zebrafinch.bin")
    case = submit(cluster, ctl, "email", first)
    assert reply("Re: Login", "Any news?\n\nOn Mon, 5 Jan 2026 at 10:00, Support <support@example.com> wrote:\n> Is it zebrafinch or okapi?") == case
    assert reply("Re: Lösenord zebrafinch", "Only the subject has it") == reply("Re: Login", "Harmless") == case
    until("quoted text is found", lambda: ctl("search", "okapi"))
    other = submit(cluster, ctl, "email", letter("Zebrafinch again", "See the subject"))
    ctl("case", "merge", other, "--into", case)
    chat = submit(cluster, ctl, "chat", transcript("Hi", "My PIN is quetzal"))
    before = now()
    ctl("case", "update", case, "--title", "Reset zebrafinch")

    cluster.refuses("wrong-role", "eva", "case", "redact", case, "--words", "zebrafinch", nodes=[1])
    [preview] = ctl("case", "redact", case, "--words", "zebrafinch", "--dry-run")
    assert (preview["matches"], preview["originals"]) == (5, 4)
    receipts = [ctl("case", "redact", case, "--words", "-", "--idempotency-key", "once", text="zebrafinch\n") for _ in range(2)]
    assert receipts[0] == receipts[1]
    ctl("case", "redact", chat, "--words", "quetzal")
    assert submit(cluster, ctl, "chat", transcript("Hi", "My PIN is quetzal", "Are you there?")) == chat
    assert ctl("case", "history", chat)[-1]["text"].endswith("Are you there?")

    def check(title):
        assert ctl("case", "show", case)[0]["title"] == title and ctl("case", "show", other)[0]["title"] == "XXXXXXXXXX again"
        history = ctl("case", "history", case)
        assert history[0]["text"] == "My password is XXXXXXXXXX."
        assert [entry["text"] for entry in history if entry["has_original_email"]] == ["Harmless"]
        assert all(ctl("case", "verify", each)[0]["valid"] for each in (case, other, chat))
        until("the words have left all files", lambda: not holders(cluster, b"(?i)zebrafinch|quetzal", "data-1/[!r]*"))

    check("Reset XXXXXXXXXX")
    assert not ctl("search", "zebrafinch") and ctl("search", "okapi")
    restore(cluster, before)
    check("Login")
    assert holders(cluster, b"", "backup/erased") and not holders(cluster, b"(?i)zebrafinch|quetzal", "backup/erased")


def test_a_redacted_message_leaves_the_files_and_stays_away(cluster):
    ctl = start(cluster)
    cluster.add("eva")
    mail = letter("Password zebrafinch", "It is zebrafinch.")
    mail.add_attachment(b"passport-okapi", maintype="application", subtype="octet-stream", filename="okapi.bin")
    case = submit(cluster, ctl, "email", mail)
    chat = submit(cluster, ctl, "chat", transcript("My PIN is quetzal"))
    ctl("case", "note", case, "A harmless remark")
    until("the word is found", lambda: ctl("search", "zebrafinch"))
    before = now()
    assert holders(cluster, b"okapi")

    cluster.refuses("wrong-role", "eva", "case", "redact", case, "--entry", "1", "--yes", nodes=[1])
    ctl("case", "redact", case, "--entry", "1", "--attachment", "1", "--yes")
    first = ctl("case", "history", case)[0]
    assert first["text"] == "It is zebrafinch." and first["attachments"][0]["is_redacted"] and not first["has_original_email"]
    ctl("case", "redact", case, "--entry", "1", "--yes")
    ctl("case", "redact", chat, "--entry", "1", "--yes")
    # The chat system submits the whole transcript again when it has grown.
    assert submit(cluster, ctl, "chat", transcript("My PIN is quetzal", "Are you there?")) == chat
    assert ctl("case", "history", chat)[-1]["text"].endswith("Are you there?")
    assert not ctl("search", "zebrafinch")
    until("the words have left all files", lambda: not holders(cluster, b"zebrafinch|okapi|quetzal"))

    restore(cluster, before)
    history = ctl("case", "history", case)
    assert history[0]["is_redacted"] and "A harmless remark" in [entry["text"] for entry in history]
    assert ctl("case", "verify", case)[0]["valid"] and ctl("case", "show", case)[0]["title"] == f"Case #{ctl('case', 'show', case)[0]['number']}"
