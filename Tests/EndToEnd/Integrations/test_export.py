"""`casectl export` and `casectl import`: a round trip, later runs, a harmful folder, CSV files, and a large load under kills."""
import base64
import contextlib
import hashlib
import json
import mmap
import os
import random
import signal
import struct
import subprocess
import time

import pytest

from cluster import CASENODE, NODES, ROOT, SEED, Cluster, until
from crm import Api

PIXEL = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==")
EMAIL = ("From: Kofi <kofi@kund.example>\nTo: help@example.com\nSubject: Charged twice\nMessage-ID: <one@kund.example>\n"
         "Content-Type: text/html\n\n<p>Twice, <b>really</b>.</p>\n")


def api(cluster, call, node=1, **fields):
    with contextlib.closing((client := Api(cluster, "sam", node)).connection):
        return client(call, **fields)


def found(cluster, nodes=(1,), *options, program=CASENODE):
    cluster.start(nodes, "--shards", str(max(2, len(nodes))), *options, program=program)
    until("the admin's token", lambda: any(cluster.work.glob("data-*/admin.token")))
    cluster.add("sam", "--role", "supervisor", "--admin")
    api(cluster, "Directory/PutUser", user={"name": "eva", "role": "agent", "email": "eva@example.com", "display_name": "Eva Lind", "teams": ["default"]})


@pytest.fixture(scope="module")
def desk():
    with Cluster() as cluster:
        found(cluster)
        yield cluster


def run(cluster, *words, status=0):
    """Returns casectl's report and its standard error."""
    done = subprocess.run(cluster.command("sam", *map(str, words), nodes=cluster.processes), capture_output=True, text=True, check=False)
    assert done.returncode == status, done.stderr
    return done.stdout and json.loads(done.stdout), done.stderr


def read(path):
    return [json.loads(line) for line in path.read_bytes().splitlines()]


def write(folder, **files):
    """Writes a folder whose source is its name. A line is a record, or bytes."""
    (folder / "files").mkdir(parents=True, exist_ok=True)
    (folder / "export.json").write_text(json.dumps({"format": 1, "source": folder.name}))
    for name, lines in files.items():
        with open(folder / f"{name}.jsonl", "wb") as file:
            file.writelines((line if isinstance(line, bytes) else json.dumps(line).encode()) + b"\n" for line in lines)
    return folder


def case(number, /, **more):
    return {"id": f"T{number}", "number": number, "status": "closed", "title": f"Ticket {number}", "created_at": "2019-03-01T08:00:00Z",
            "requester": {"email": f"c{number}@kund.example"}} | more


def entry(number, key, **more):
    return {"case_id": f"T{number}", "id": key, "kind": "reply", "created_at": "2019-03-01T09:00:00Z", "author": {"type": "customer"},
            "text": f"Text {key}"} | more


def attach(folder, content):
    digest = hashlib.sha256(content).hexdigest()
    (folder / "files" / digest).write_bytes(content)
    return {"file_name": "a.bin", "path": f"files/{digest}", "sha256": digest}


def messages(cluster, number):
    return [line for line in api(cluster, "Cases/ListEntries", case_id=number, page_size=500)["entries"] if line["text"]]


def essence(folder):
    """The cases and their messages, without IDs, versions, timers and the records of changes."""
    numbers, cases = {line["id"]: line["number"] for line in read(folder / "cases.jsonl") if "case_id" not in line}, {}
    for line in read(folder / "cases.jsonl"):
        if "case_id" not in line:
            keys = "title requester channel created_at assignee queue priority tags fields external_id cc closed_at first_response_at"
            cases[line["number"]] = [{key: line[key] for key in keys.split()}, line["status"].replace("archived", "closed"),
                                     [(link["kind"], numbers[link["id"]]) for link in line["links"]]]
        elif line["kind"] in ("created", "reply", "note"):
            keys = "kind created_at author internal text plain_text html channel message_id to cc original_email_path"
            cases[numbers[line["case_id"]]] += [{key: line.get(key) for key in keys.split()}, [file | {"url": None} for file in line["attachments"]]]
    return cases


def test_an_export_that_is_imported_and_exported_again_is_the_same(cluster, tmp_path):
    found(cluster)
    for call, fields in {
            "Directory/PutTeam": {"team": {"name": "money"}},
            "Directory/PutQueue": {"queue": {"name": "billing", "team": "money", "send_acknowledgement": True}},
            "Directory/PutField": {"field": {"name": "plan"}},
            "Directory/PutSavedReply": {"saved_reply": {"name": "Thanks", "text": "Thank you."}},
            "Directory/PutView": {"view": {"name": "Mine", "shared": True, "assignee": "eva"}},
            "Triggers/Put": {"trigger": {"name": "Thank", "words": ["never said"], "saved_reply": "Thanks"}},
            "Cluster/SetSettings": {"settings": {"reopen-window": "3d", "model-url": "https://model.example", "model-key": "very-secret"}},
            "Customers/Update": {"customer": "ann@kund.example", "name": "Ann Berg", "company": "Berg AB", "add_note": "Calls early."}}.items():
        api(cluster, call, **fields)
    (site := tmp_path / "site").mkdir()
    (site / "door.png").write_bytes(PIXEL)
    (site / "doors.md").write_text("# Doors\n\nPush. ![A door](door.png)\n")
    run(cluster, "article", "import", site, "--public")
    first = api(cluster, "Cases/Create", requester={"email": "ann@kund.example"}, message="It is dark.", tags=["vip"], fields={"plan": "Pro"},
                assign_to_me=True)["id"]
    second = cluster.ctl("sam", "intake", "email", "-", "--queue", "billing", text=EMAIL, nodes=[1])[0]["id"]
    token = api(cluster, "Cases/UploadAttachment", case_id=first, file_name="../\x1b[2Jå.bin", content=base64.b64encode(os.urandom(1_200_000)).decode())
    for action in [{"note": {"text": "A *secret*."}}, {"reply": {"text": "Try **this**."}, "attachments": [token["token"]]},
                   {"link": {"kind": "related_to", "id": second}}, {"close": {"notes": "Done."}}]:
        api(cluster, "Cases/Execute", case_id=first, **action)
    report, _ = run(cluster, "export", old := tmp_path / "old")
    assert report["recount"]["attachments"] == report["recount"]["original_emails"] == {"folder": 1, "cluster": 1}
    assert {path.stat().st_mode & 0o777 for path in [old, *old.rglob("*")]} == {0o700, 0o600}
    assert all(path.name == hashlib.sha256(path.read_bytes()).hexdigest() for path in old.glob("files/*/*"))
    assert "model-key" not in read(old / "settings.json")[0]
    assert "would double" in run(cluster, "import", old, status=76)[1]

    with Cluster() as other:
        found(other)
        report, errors = run(other, "import", old, "--live")
        assert all(row["folder"] == row["cluster"] > 0 for row in report["recount"].values())
        assert "reopen-window stays '7d', and was '3d'" in errors and "send_acknowledgement writes to customers" in errors
        run(other, "export", new := tmp_path / "new")
    assert essence(new) == essence(old)
    for name in ["teams.jsonl", "fields.jsonl", "saved_replies.jsonl", "views.jsonl", *(path.relative_to(old) for path in old.glob("articles/**/*.*"))]:
        assert (new / name).read_bytes() == (old / name).read_bytes() != b""
    assert read(new / "triggers.jsonl") == [trigger | {"disabled": trigger["name"] == "Thank"} for trigger in read(old / "triggers.jsonl")]
    assert read(new / "queues.jsonl") == [queue | {"send_acknowledgement": None} for queue in read(old / "queues.jsonl")]
    [[before], [after]] = (read(folder / "customers.jsonl") for folder in (old, new))
    assert all(before[key] == after[key] for key in ("name", "company", "identities")) and after["notes"][0]["text"] == "Calls early."


def test_a_dry_run_writes_nothing_and_a_later_run_adds_only_what_is_new(desk, tmp_path):
    folder = write(tmp_path / "later")
    lines = [case(101, assignee="u1", queue="sales", links=[{"kind": "related_to", "id": "T102"}], tags=[f"t{n}" for n in range(70)]),
             *(entry(101, f"m{n}", attachments=[attach(folder, b"%d" % n)] if n % 60 == 0 else []) for n in range(130)),
             case(102, status="pending", assignee="u2"), entry(102, "m1", kind="note", author={"type": "agent", "id": "u1"}), case(103, number=101)]
    users = [{"id": "u1", "email": "EVA@example.com"}, {"id": "u2", "email": "gone@example.com"}]
    write(folder, cases=lines[:-1], users=users, queues=[{"name": "sales", "team": "default"}], saved_replies=[{"name": "Old", "text": "Hi"}],
          skipped=[{"what": "ticket 4", "reason": "is deleted"}])

    def logs():
        return api(desk, "Directory/VerifyAuditLog")["count"], api(desk, "Cases/List")["cases"]

    api(desk, "Cluster/SetSetting", name="erase-after", value="5y")
    before = logs()
    report, errors = run(desk, "import", folder, "--dry-run")
    assert logs() == before and "cases.jsonl:1: tags has 70 items" in errors and report["cases"]["due_for_erase_after"] == 1
    assert {("EVA@example.com", "eva"), ("gone@example.com", "(nobody)"), ("sales", "sales"), ("pending", "(waits for --live)")} <= {
        (row["from"], row["to"]) for row in report["mapping"]}
    api(desk, "Cluster/SetSetting", name="erase-after", value="never")

    report, errors = run(desk, "import", folder)
    assert (report["cases"], report["files"]) == ({"created": 1, "waiting": 1}, {"uploaded": 3})
    assert "wait for --live: 1" in errors and "ticket 4: is deleted" in errors
    assert [line["text"] for line in messages(desk, 101)] == [f"Text m{n}" for n in range(130)]
    assert "cases.jsonl:132: the case needs an assignee" in run(desk, "import", folder, "--live", status=2)[1]
    api(desk, "Directory/RemoveSavedReply", name="Old")
    write(folder, cases=lines)
    live = ["import", folder, "--live", "--assignee", "sam"]
    assert "cases.jsonl:134: number: #101 is taken" in run(desk, *live)[1]
    old, waiting = (api(desk, "Cases/Get", case_id=number) for number in (101, 102))
    assert (old["status"], old["assignee"], old["links"][0]["id"]) == ("archived", "eva", waiting["id"])
    assert (waiting["status"], waiting["assignee"], messages(desk, 102)[0]["author"]["id"]) == ("pending", "sam", "eva")
    assert messages(desk, 102)[0]["number"] == 1
    before = logs()[1]
    report, _ = run(desk, *live)
    assert logs()[1] == before and "files" not in report and report["messages"] == {"unchanged": 131} and report["saved_replies"] == {"removed": 1}
    assert report["recount"]["attachments"] == {"folder": 3, "cluster": 3}
    write(folder, users=[{"id": "u1", "email": "changed@example.com"}])
    run(desk, *live)
    assert logs()[1] == before and api(desk, "Cases/Get", case_id=101)["assignee"] == "eva"


def test_a_group_named_support_is_the_default_queue_and_threads_outlive_an_export(desk, tmp_path):
    # The first account gives these display names.
    api(desk, "Directory/PutTeam", team={"name": "default", "display_name": "Support"})
    api(desk, "Directory/PutQueue", queue={"name": "default", "team": "default", "display_name": "Support"})
    # The second case is as an export has it.
    cases = [case(301, queue="support", thread_ids=["A@old.example"]), entry(301, "m1"),
             case(302, status="new", channel_info={"thread_ids": "B@old.example"}), entry(302, "m1")]
    folder = write(tmp_path / "groups", cases=cases, users=[{"id": "u1", "email": "eva@example.com", "teams": ["support", "night"]}],
                   teams=[{"name": "support"}, {"name": "night"}], queues=[{"name": "support", "team": "support", "signature": "Bye"}])
    assert {"what": "queue", "from": "support", "to": "default", "cases": 1} in run(desk, "import", folder, "--dry-run")[0]["mapping"]
    report, errors = run(desk, "import", folder, "--live")
    assert (report["teams"], report["queues"]) == ({"created": 1, "kept": 1}, {"kept": 1}) and "queue default: signature stays" in errors
    assert "team night: needs its members" in errors and errors.count("needs its members") == 1
    assert api(desk, "Cases/Get", case_id=301)["channel_info"] == {"thread_ids": "A@old.example"}
    email = "From: c302@kund.example\nTo: help@example.com\nMessage-ID: <re@kund.example>\nReferences: <B@old.example>\n\nAny news?\n"
    assert desk.ctl("sam", "intake", "email", "-", text=email, nodes=[1])[0]["id"] == api(desk, "Cases/Get", case_id=302)["id"]


def test_a_dry_run_names_the_phone_numbers_that_are_left_out(desk, tmp_path):
    (file := tmp_path / "phones.csv").write_text("Email;Phone\ngun@kund.example;4,67011E+10\n;070-123 45 67\nbo@kund.example;+0\n")
    for options in (["--dry-run"], []):
        errors = run(desk, "import", "customers", file, *options, status=2)[1]
        assert all(text in errors for text in ('"4,67011E+10" is left out', '"070-123 45 67" is left out', "country-code", "csv:3: the customer has no"))
    assert '"+0" is no customer' in errors


def test_a_harmful_folder_does_no_harm(desk, tmp_path):
    folder = write(tmp_path / "harmful")
    (secret := tmp_path / "secret").write_text('{"name": "stolen"}\n')
    for name, target in {"files/link": secret, "files/up": tmp_path, "teams.jsonl": secret, "settings.json": secret, "articles": tmp_path}.items():
        (folder / name).symlink_to(target)
    (tmp_path / "stolen.md").write_text("# Stolen\n\nA secret.")
    os.mkfifo(folder / "files/pipe")
    os.mkfifo(folder / "customers.jsonl")
    paths = {"../secret": "is not in files/", str(secret): "is not in files/", "/dev/zero": "is not in files/", "files/../../secret": "leads out",
             "files/link": "symbolic link", "files/up/secret": "symbolic link", "files/pipe": "no ordinary file", "files/\x1b[2J": "no such file"}
    bad = [(entry(201, path, attachments=[{"file_name": "a", "path": path}]), reason) for path, reason in paths.items()] + [
        (entry(201, "raw", original_email_path="files/link"), "symbolic link"),
        (entry(201, "sum", attachments=[attach(folder, b"one") | {"sha256": "0" * 64}]), "SHA-256"),
        (entry(201, "typo", public=False), "the key public is unknown"), (entry(201, "word", internal="true"), "internal must be true or false"),
        (entry(999, "lost"), "does not follow the case"), (b'{"text": "' + b"a" * 20_000_000 + b'"}', "more than 3145728 bytes"),
        (b"[" * 100_000, "more than 32 levels"), (b"\xff{", "not valid JSON"), (b"7", "no object")]
    last = [(case(201), "an earlier case has the id"), (case(202, created_at="soon"), "created_at must be a time"),
            (case(203, tags=["a"] * 2_000), "tags has more than")]
    # The title may come from the first note, and must not reach the customer without it.
    note = entry(205, "first", kind="note", attachments=[attach(folder, b"one") | {"sha256": "0" * 64}])
    held = [case(205), note, entry(205, "public"), case(206), b"{", entry(206, "public")]
    write(folder, cases=[case(201), entry(201, "first"), *(line for line, _ in bad),
                         entry(201, "good", html="<p onclick='x()'><b>Hi</b><script>x()</script></p>"),
                         *(line for line, _ in last), case(204, number=2**62), *held],
          skipped=[{"what": "\x1b]0;title\x07", "reason": "a\nb"}])
    report, errors = run(desk, "import", folder, status=2)
    listed = dict(line.split(": ", 2)[1:] for line in errors.splitlines() if line.startswith("casectl: cases.jsonl:"))
    for number, (_, reason) in [*enumerate(bad, 3), *enumerate(last, len(bad) + 4)]:
        assert reason in listed[f"cases.jsonl:{number}"]
    assert all(f"{name}: is behind a symbolic link, or is no ordinary file" in errors for name in ("teams.jsonl", "customers.jsonl", "articles"))
    assert "\x1b" not in errors and "files" not in report and report["cases"]["created"] == 3
    assert errors.count("its first entry is bad") == 2 and not messages(desk, 205)
    [_, good] = messages(desk, 201)
    assert "Hi" in good["html"] and "x()" not in good["html"]
    assert "stolen" not in json.dumps([api(desk, "Directory/ListTeams"), desk.ctl("sam", "article", "list", nodes=[1])])


@pytest.mark.parametrize("encoding, separator", [("utf-8-sig", ";"), ("cp1252", ",")])
def test_customers_come_from_a_spreadsheet(desk, tmp_path, encoding, separator):
    rows = ["First Name|Last Name|E-mail Address|Organization|Notes|Role|Shoe size", f'Åsa|O’Neil|asa@{encoding}.example|"Berg|""AB"""|"One\r\n\r\ntwo"||38',
            "|||||", "No|Address|||||", f"An|Agent|agent@{encoding}.example|||Agent|", "Bad|Address|nowhere||||", 'Open|"quote', f"Bo||bo@{encoding}.example"]
    (file := tmp_path / "people.csv").write_bytes("\r\n".join(rows).replace("|", separator).encode(encoding))
    for options, outcome in [(["--dry-run"], "to_load"), ([], "created"), ([], "unchanged")]:
        report, errors = run(desk, "import", "customers", file, *options, status=2)
        assert (report["customers"], report["staff"]) == ({outcome: 2}, {"left_out": 1})
        assert all(text in errors for text in ("left out: Shoe size", "csv:6: the customer has no", "csv:8: 'nowhere'", "csv:9: the row has"))
    asa = api(desk, "Customers/Get", customer=f"asa@{encoding}.example")["customer"]
    assert (asa["name"], asa["company"], asa["notes"][0]["text"]) == ("Åsa O’Neil", f'Berg{separator}"AB"', "One\n\ntwo")


def watch(process, step):
    """Calls `step` until the process ends. Returns its peak memory in MB."""
    while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
        with contextlib.suppress(StopIteration), open(f"/proc/{process.pid}/status") as status:  # A process that has ended has no such line.
            peak = next(int(line.split()[1]) / 1_000 for line in status if line.startswith("VmHWM"))
        step()
        time.sleep(0.2)
    process.returncode = os.waitstatus_to_exitcode(ended[1])
    return peak


@pytest.mark.release(job="import")
@pytest.mark.timeout(7_200)
def test_a_large_import_survives_kills_and_emails_nobody(cluster, relay):
    count, draw, digests = int(os.environ.get("CASECLUSTER_TICKETS", 30_000)), random.Random(SEED), {}
    folder = write(cluster.work / "large")

    def tickets():
        """A ticket has 67 KB of attachments on average, and one in twenty is not closed. The first has the largest file, and a long history."""
        for number in range(1, count + 1):
            sizes = [25 << 20] * (number == 1) + [draw.randrange(400_000) if number % 300 else 4_000_000] * (number % 4 == 0)
            files = [attach(folder, draw.randbytes(size)) for size in sizes]
            digests[number] = [file["sha256"] for file in files]
            yield case(number, assignee="u1", status="closed" if number % 20 else draw.choice(["new", "open", "pending", "resolved"]))
            yield entry(number, "m1", kind="created", attachments=files, message_id=f"{number}@kund.example", channel="email")
            yield entry(number, "m2", author={"type": "agent", "id": "u1"})
            yield from (entry(number, f"n{note}", kind="note", author={"type": "agent", "id": "u1"}) for note in range(count if number == 1 else 1))

    write(folder, cases=tickets(), users=[{"id": "u1", "email": "eva@example.com"}],
          customers=({"id": f"C{number}", "emails": [f"c{number}@kund.example"]} for number in range(1, count // 3)))
    (cluster.work / "jump").write_bytes(struct.pack("qq", 0, 0))
    cluster.run("gcc", "-shared", "-fPIC", "-O2", "-o", "jump.so", ROOT / "Tests/EndToEnd/Operations/jump.c")
    program = ["env", f"LD_PRELOAD={cluster.work}/jump.so", *CASENODE]
    found(cluster, NODES, *cluster.peers(), program=program)
    api(cluster, "Directory/PutQueue", queue={"name": "default", "team": "default", "addresses": ["help@example.com"], "remind_after": "3d"})
    api(cluster, "Cluster/SetSetting", name="email-relay", value=relay.url)
    own = api(cluster, "Cases/Create", requester={"name": "Walk-in"}, message="An agent works on this.", assign_to_me=True)["id"]
    words, latencies, victims = ["import", folder, "--live"], [], []

    def loaded():
        return sum(sum(group["cases_by_status"]) for group in api(cluster, "Cluster/Status")["groups"])

    def work():
        began = time.monotonic()
        api(cluster, "Cases/Execute", case_id=own, note={"text": "Still here."})
        latencies.append(time.monotonic() - began)

    def kill_loader():
        work()
        if loaded() > count / 4:
            os.kill(loader.pid, signal.SIGKILL)

    def status_of(node):
        """None while the node refuses calls: after its start, and after a jump of its clock, until its directory is up to date."""
        with contextlib.closing((client := Api(cluster, "sam", node)).connection):
            code, answer = client.send("Cluster/Status", {})
        assert code == 200 or answer["kind"] in ("starting", "directory-old"), answer
        return answer if code == 200 else None

    def has_leaders():
        return (answer := status_of(1)) and all(group["leader"] for group in answer["groups"])

    def kill_leader():
        work()
        if not victims and loaded() > count / 2:
            victims.append(api(cluster, "Cluster/Status")["groups"][1]["leader"])
            [node] = [node for node in NODES if api(cluster, "Cluster/Status", node)["node_id"] == victims[0]]
            cluster.stop(node, signal.SIGKILL)
            cluster.start([node], "--shards", "3", *cluster.peers(), program=program)
            until("all shards have leaders", has_leaders)

    began, peaks = time.monotonic(), []
    for step, status in [(kill_loader, -signal.SIGKILL), (kill_leader, 0)]:
        with subprocess.Popen(cluster.command("sam", *words, seconds=10), stdout=subprocess.PIPE) as loader:
            try:
                peaks.append(watch(loader, step))
            finally:
                loader.kill()
            assert loader.returncode == status
            output = loader.stdout.read()
    seconds, latencies = time.monotonic() - began, sorted(latencies)
    print(f"{count} tickets in {seconds:.0f} s, loader at most {max(peaks):.0f} MB; "
          f"an agent's note: median {latencies[len(latencies) // 2] * 1000:.0f} ms, p99 {latencies[len(latencies) * 99 // 100] * 1000:.0f} ms")
    expected = {"cases": count, "messages": 2 * count, "notes": 2 * count - 1, "attachments": sum(map(len, digests.values())), "original_emails": 0}
    assert json.loads(output)["recount"] == {part: {"folder": number, "cluster": number} for part, number in expected.items()}
    assert victims and max(peaks) < 300 and seconds < 900 and latencies[len(latencies) // 2] < 0.5
    report, _ = run(cluster, *words)
    assert "files" not in report and (report["cases"], report["messages"]) == ({"unchanged": count}, {"unchanged": 4 * count - 1})

    # The export downloads every file. It is killed too, after its first checkpoint.
    export = cluster.work / "export"
    with subprocess.Popen(cluster.command("sam", "export", export)) as exporter:
        until("a checkpoint", lambda: (export / "unfinished").exists() and b"page_token" in (export / "unfinished").read_bytes(), 600)
        exporter.kill()
    assert "is unfinished" in run(cluster, "import", export, status=65)[1]
    assert run(cluster, "export", export)[0]["recount"]["cases"]["folder"] == count + 1
    exported = {}
    for line in map(json.loads, (export / "cases.jsonl").read_bytes().splitlines()):
        if "case_id" not in line:
            files = exported[line["number"]] = []
        files += [hashlib.sha256((export / file["path"]).read_bytes()).hexdigest() for file in line.get("attachments", [])]
    assert {number: exported[number] for number in digests} == digests

    def is_idle():
        answers = [status_of(node) for node in NODES]
        return all(answers) and all(group["leader"] and today <= group["time"] < (group["next_due_at"] or "9")
                                    for answer in answers for group in answer["groups"][1:])

    with open(cluster.work / "jump", "r+b") as file:
        shift = memoryview(mmap.mmap(file.fileno(), 0)).cast("q")
    for _ in range(30):
        shift[1] += 86_400
        today = time.strftime("%FT%T", time.gmtime(time.time() + shift[1]))
        until("the day's timers have fired", is_idle, 600)
    until("resolved cases close", lambda: api(cluster, "Cases/Count", lists=[{"statuses": ["resolved"]}])["counts"] == [0])
    assert run(cluster, *words)[0]["cases"] == {"unchanged": count}
    # An email that must arrive shows that the relay works, and that the outbox has caught up.
    api(cluster, "Cases/Create", requester={"email": "last@kund.example"}, message="Hello.", send=True)
    until("the outbox is empty", lambda: relay.mails and not api(cluster, "Cases/ListOutbox")["emails"])
    assert [name for name, _ in relay.mails] == ["last"]
