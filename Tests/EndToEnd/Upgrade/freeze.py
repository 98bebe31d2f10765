"""Keeps a release's formats in Releases/VERSION.tar.xz, for test_releases.py. Run it once for a release, with that release's programs:

    PYTHONPATH=Tests/Support/Python .build/python/bin/python Tests/EndToEnd/Upgrade/freeze.py

The archive has a node's directory, its backup, rescue file and bucket, the node's responses to some reads, and the declarations of the
.proto files. Its keys and tokens protect nothing but the made-up data in it.
"""
import base64
import contextlib
import datetime
import json
import os
import pathlib
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tarfile
import time

import grpc_tools
import pytest
from google.protobuf.descriptor_pb2 import FieldDescriptorProto, FileDescriptorSet

from bucket import bucket
from cluster import CASENODE, ROOT, Cluster, contents, until
from crm import Api
from mailsystem import letter, picture

RELEASES = pathlib.Path(__file__).with_name("Releases")
OPTIONS = ["--shards", "2", "--log-segment-bytes", str(4 << 20)]
# Stored paths are absolute. This one is the node's working directory, wherever the archive is unpacked.
HERE = "/proc/self/cwd"
# The bucket's server is stored too. The node reaches it through a proxy, which may have any port.
ENDPOINT = "http://s3.example"
STATUSES = {"new", "escalated", "assigned", "open", "parked", "pending", "resolved", "closed", "archived", "deleted"}
LIVES = [
    ["add-tag new"],
    ["assign-to-me", "escalate angry --to-supervisor"],
    ["assign-to-me", "reassign --to eva leave"],
    ["assign-to-me", "note @eva", "reply Look --keep-open --attach logo.png", "send-later Later --at 80d"],
    ["assign-to-me", "park stock"],
    ["assign-to-me", "request-info Which?"],
    ["assign-to-me", "resolve Done. --note fuse"],
    ["assign-to-me", "close twice"],
    ["delete spam"],
]
ERASURES = [["assign-to-me", "note hunter2", "redact --words hunter2 --yes"], ["assign-to-me", "close hunter2", "erase asked --yes"]]
LISTS = """Directory/ListUsers Directory/ListTeams Directory/ListQueues Directory/ListSavedReplies Directory/ListViews Directory/ListWidgets
    Directory/ListFields Directory/ListBlockedSenders Triggers/List Webhooks/List Mailboxes/ListProviders Articles/List HelpCenter/GetLogo""".split()


class Node(Cluster):
    """One node with certificates of its own."""
    trust = ["--ca", "data-1/tls/ca.pem"]

    def protection(self, node):
        return []

    def servers(self, nodes=None):
        return self.address(1)


def through(proxy):
    return ["env", f"http_proxy={proxy}", "no_proxy=", "NO_PROXY="]


def declarations():
    """One line for each field, value of an enumeration and method of the .proto files."""
    def of_types(scope, messages, enums):
        yield from (f"{scope}.{enum.name}.{value.name} = {value.number}" for enum in enums for value in enum.value)
        for message in messages:
            for field in message.field:
                kind = field.type_name or FieldDescriptorProto.Type.Name(field.type)
                oneof = f" in {message.oneof_decl[field.oneof_index].name}" if field.HasField("oneof_index") else ""
                yield f"{scope}.{message.name}.{field.name} = {field.number}: {FieldDescriptorProto.Label.Name(field.label)} {kind}{oneof}"
            yield from of_types(f"{scope}.{message.name}", message.nested_type, message.enum_type)
    compiled = subprocess.check_output([sys.executable, "-m", "grpc_tools.protoc", f"-I{ROOT}/Protocol", f"-I{grpc_tools.__path__[0]}/_proto",
                                        "-o/dev/stdout", *ROOT.glob("Protocol/casecluster/*/*.proto")])
    for file in FileDescriptorSet.FromString(compiled).file:
        yield from of_types(file.package, file.message_type, file.enum_type)
        for service in file.service:
            for call in service.method:
                yield (f"{file.package}.{service.name}/{call.name}: {'stream ' * call.client_streaming}{call.input_type}"
                       f" -> {'stream ' * call.server_streaming}{call.output_type}")


def set_up(node):
    node.add("sara", "--role", "supervisor", "--admin")
    (node.work / "logo.png").write_bytes(picture(16))
    for folder in ("sent", "backup"):
        (node.work / folder).mkdir()
    for command in (
            "team add support", "agent add eva --team support", "field add order", "widget add shop --site https://shop.example.com",
            "queue set default --address help@example.com --accept-timeout 1d --sla-target resolution:8h", "brand set --name Lampor --logo logo.png",
            f"settings set email-relay {HERE}/sent", "settings set country-code 46", "settings set chat-email-delay 1h",
            "settings set public-url https://help.example.com", "mailbox provider google --client-id desk --client-secret-file secret"):
        node.ctl("sara", *(word.replace("resolution:", "resolution ") for word in command.split()))


def email(node, name):
    mail = letter("Kvitto", "Här är kvittot.", sender=name)
    mail.add_attachment(picture(24), "image", "png", filename="kvitto.png")
    return node.ctl("sara", "intake", "email", "-", text=mail.as_string())[0]["id"]


def move_files(node):
    node.ctl("admin", "storage", "set", "s3://backups/files", "--endpoint", ENDPOINT, "--move-after", "1s")
    api = Api(node, "admin")
    until("only the article's image is left", lambda: api("Storage/Status")["local_bytes"] <= (node.work / "logo.png").stat().st_size)
    api("Storage/Stop")


def fill(node, name, lives):
    """Stores one thing of each kind, and returns the ids of the cases."""
    def ctl(command, **options):
        return node.ctl("sara", *command.split(), **options)
    api, cases = Api(node, "sara"), []

    def live(steps):
        cases.append(id := ctl(f"case create Mörkt --requester-email {name}{len(cases)}@kund.example --tag lamp --field order=7")[0]["id"])
        for step in steps:
            verb, _, rest = step.partition(" ")
            ctl(f"case {verb} {id} {rest}")
        return id

    for command in (f"webhook add {name} --url https://crm.example.com/{name} --paused --header-name Authorization --header-value-file secret",
                    f"trigger add {name} --word kvitto --add-tag {name}", f"view add {name} --shared --tag lamp", f"sender block {name}.example",
                    f"saved-reply set {name} --text Hello", f"article add {name} --text First --public --question Dark?"):
        ctl(command)
    image = ctl("article add-image logo.png")[0]["path"]
    ctl(f"article set {name} --text -", text=f"Change the fuse.\n\n![Fuse]({image})")

    archived = live(["assign-to-me", "close old"])
    api("Cluster/SetSetting", name="archive-time", value="every 1s")
    until("the case is archived", lambda: api("Cases/Get", case_id=archived)["status"] == "archived")
    # The next run must not come within a test's minutes.
    api("Cluster/SetSetting", name="archive-time", value=f"{datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=12):%H:%M}")
    for steps in lives:
        live(steps)
    live(["assign-to-me", f"merge --into {cases[1]}"])

    cases.append(email(node, name))
    call = json.loads((ROOT / "Deploy/Samples/13-call-technician-appointment.json").read_text())
    cases.append(ctl("intake call -", text=json.dumps(call | {"callID": name, "callerNumber": f"+4670174060{len(name)}"}))[0]["id"])
    cases.append(ctl(f"chat start shop Hej --name {name}")[0]["id"])
    ctl(f"customer set {name}@kund.example --name Åsa --company Eken --note Regular")
    until("the emails have left", lambda: not api("Cases/ListOutbox")["emails"])
    return cases


def read(node, cases):
    """Returns reads of all that `fill` has stored, each with its response."""
    api, reads = Api(node, "sara"), []

    def keep(call, **fields):
        response = api(call, **fields)
        response.pop("directory_version", None)  # A restore raises it.
        reads.append([call, fields, response])
        return response
    assert {keep("Cases/Get", case_id=id)["status"] for id in cases} == STATUSES
    for id in cases:
        assert keep("Cases/VerifyAuditLog", case_id=id)["valid"]
        for entry in keep("Cases/ListEntries", case_id=id)["entries"]:
            if entry["has_original_email"]:
                assert base64.b64decode(keep("Cases/GetOriginalEmail", case_id=id, entry=entry["number"])["content"])
            for number, _ in enumerate(entry["attachments"], 1):
                assert base64.b64decode(keep("Cases/GetAttachment", case_id=id, entry=entry["number"], attachment=number)["content"])
    for call in LISTS:
        assert any(keep(call).values()), call
    for name in ("stored", "log"):
        keep("Webhooks/Secret", name=name)
        keep("Articles/GetImage", path=re.search(r"/help/images/\w+", str(keep("Articles/Get", slug=name)))[0])
        keep("Articles/Versions", slug=name)
        keep("Customers/Get", customer=f"{name}@kund.example")
    return reads


def back_up(node):
    """Copies every group. Only the API stores the path as it is."""
    api = Api(node, "admin")
    api("Backups/Create", target={"location": f"{HERE}/backup"}, encrypt=True)
    until("the copies are complete", lambda: (status := api("Backups/Status"))["groups_copied"] == status["groups"])


def backed_up_until(node):
    found = Api(node, "admin")("Backups/Status")["restorable_until"]
    return datetime.datetime.fromisoformat(found).timestamp() if found else 0


def download_bucket(node):
    def get(path, *options):
        return node.run("curl", "-sf", "--aws-sigv4", "aws:amz:us-east-1:s3", "--user", "{AWS_ACCESS_KEY_ID}:{AWS_SECRET_ACCESS_KEY}".format(**os.environ),
                        f"{os.environ['AWS_ENDPOINT_URL']}/backups{path}", *options)
    for key in re.findall(r"<Key>(.*?)</Key>", get("")):
        get(f"/{key}", "--create-dirs", "--output", f"bucket/backups/{key}")


def freeze(node):
    work, store = node.work, node.work / "data-1/store"
    node.start([1], *OPTIONS, "--checkpoint-milliseconds", "3600000", program=[*through(os.environ["AWS_ENDPOINT_URL"]), *CASENODE])
    set_up(node)
    back_up(node)
    cases = fill(node, "stored", LIVES + ERASURES)
    move_files(node)
    back_up(node)
    cases.append(email(node, "moved"))
    move_files(node)
    cases.append(email(node, "local"))
    until("the erasures have compacted the log", lambda: not any(b"hunter2" in contents(path) for path in work.glob("data-1/log/*")))

    # The later cases are only in the log, as after a power cut, and in the backup only as entries: later programs must apply them alike.
    # An erasure or a move would end that, by a checkpoint.
    for shard, file in enumerate(node.files(1)):
        with contextlib.closing(sqlite3.connect(work / f"shard-{shard:04}.sqlite")) as copy:
            file.backup(copy)
    cases += fill(node, "log", LIVES)
    reads, written = read(node, cases), time.time()
    until("the backup has it all", lambda: backed_up_until(node) > written)
    node.stop(1, signal.SIGKILL)
    for path in store.glob("shard-????.sqlite*"):
        path.unlink()
    for path in work.glob("shard-????.sqlite"):
        shutil.copy(path, store)

    download_bucket(node)
    shutil.copy(work / "data-1/rescue.json", work)
    (work / "release.json").write_text(json.dumps({"time": time.time(), "reads": reads, "declarations": sorted(declarations())}, indent=1))
    RELEASES.mkdir(exist_ok=True)
    with tarfile.open(RELEASES / f"{node.run(*CASENODE, '--version').strip()}.tar.xz", "x:xz") as archive:
        for name in ("data-1", "backup", "bucket", "rescue.json", "sara.token", "release.json"):
            archive.add(work / name, name, filter=anonymous)


def anonymous(member):
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    return member


if __name__ == "__main__":
    # The tests never use this port, so they prove that the directory works on another.
    with Node(port=17_400) as node, pytest.MonkeyPatch.context() as environment, bucket(node, environment):
        freeze(node)
