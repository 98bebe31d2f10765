"""The limits that the .proto files declare. The requests are made from Google's descriptors, so a new field is tested by itself."""
import collections
import datetime
import json
import secrets
import urllib.request

import grpc
import pytest
from google.protobuf import message_factory

from cluster import DESK, ROOT, contents
from crm import Api

ROLES = ["agent", "supervisor", "reviewer", "ai_agent", "intake", "integration"]
MARKER = "never-stored."
YEAR_2200 = 7_258_118_400_000
# One caller sends the files and emails of many megabytes.
SHARED_BYTES_MAX = 1 << 20
# The request that these calls may send as a whole is no larger than one of its fields.
SMALL_CALLS = {("SearchPublicArticlesRequest", "query"), ("SearchPublicArticlesRequest", "page_token"), ("ListPublicArticlesRequest", "page_token"),
               ("BrowsePublicArticlesRequest", "page_token"), ("RescueFileRequest", "content")}

# A field, and a function that sets it in a request: to its limit, or with `beyond` to one more.
Probe = collections.namedtuple("Probe", "field kind limit fill")


def probes(message, options, prefix="", reach=lambda request: request):
    def value(field, size):
        text = (MARKER * (size // len(MARKER) + 1))[:size]
        return text if field.type == field.TYPE_STRING else text.encode()

    def of(field):
        name, declared = prefix + field.name, field.GetOptions().Extensions
        size, items = declared[options.max_size], declared[options.max_items]

        def held(request):
            return getattr(reach(request), field.name)

        def put(request, new):
            held(request).append(new) if field.is_repeated else setattr(reach(request), field.name, new)

        def lengthen(request, beyond):
            held(request).extend([message_factory.GetMessageClass(field.message_type)() if field.message_type else value(field, 1) if size else 1]
                                 * (items + beyond))

        if field.is_repeated:
            assert items, f"{field.full_name} has no limit"
            yield Probe(name, "too-many", items, lengthen)
            name += "[0]"
        if field.type in (field.TYPE_STRING, field.TYPE_BYTES):
            assert size, f"{field.full_name} has no limit"
            yield Probe(name, "too-long", size, lambda request, beyond: put(request, value(field, size + beyond)))
        elif declared[options.client].startswith("Date"):
            yield Probe(name, "invalid", 2199, lambda request, beyond: put(request, YEAR_2200 - 1 + beyond))
        elif field.message_type and field.message_type.name == "NamedValue":
            name, limits = prefix + field.name, [f.GetOptions().Extensions[options.max_size] for f in field.message_type.fields]
            yield Probe(name, "too-long", limits[0], lambda request, beyond: held(request).add(name="a" * (limits[0] + beyond)))
            yield Probe(name + ".a", "too-long", limits[1], lambda request, beyond: held(request).add(name="a", value="a" * (limits[1] + beyond)))
        elif field.message_type:
            yield from probes(field.message_type, options, name + ".", (lambda request: held(request).add()) if field.is_repeated else held)

    for field in message.fields:
        yield from of(field)


def complete(message):
    """Sets the enumerations without which a message can't be decoded."""
    for field in message.DESCRIPTOR.fields:
        if field.message_type:
            held = getattr(message, field.name)
            for inner in held if field.is_repeated else [held] * message.HasField(field.name):
                complete(inner)
        elif field.enum_type and not field.is_repeated and not field.has_presence:
            setattr(message, field.name, 1)
    return message


def is_sent(field, options):
    """False for a field that a request in JSON can't have, or has to no effect."""
    declared = field.GetOptions().Extensions
    return not declared[options.internal] and not declared[options.read_only]


def as_json(message, options):
    """Writes the fields that are set, and those without which the JSON would be refused before its limits are checked."""
    def one(field, value):
        if field.message_type:
            return as_json(value, options)
        if field.enum_type:
            prefix = field.enum_type.values[0].name.removesuffix("UNSPECIFIED")
            return field.enum_type.values_by_number[value or 1].name.removeprefix(prefix).lower()
        if field.GetOptions().Extensions[options.client].startswith("Date"):
            return datetime.datetime.fromtimestamp(value / 1000, datetime.UTC).isoformat()
        return value

    def whole(field, value):
        if field.message_type and field.message_type.name == "NamedValue":
            return {pair.name or f"n{index}": pair.value for index, pair in enumerate(value)}
        return [one(field, item) for item in value] if field.is_repeated else one(field, value)

    given = [field for field, _ in message.ListFields()]
    if not given and message.DESCRIPTOR.name == "EscalationTarget":  # An empty one can't be decoded.
        return {"supervisor": True}
    return {field.name: whole(field, getattr(message, field.name)) for field in message.DESCRIPTOR.fields
            if is_sent(field, options) and (field in given or field.GetOptions().Extensions[options.required])}


def fields_on(path, message):
    """The fields that a path such as `links[0].id` passes. The key of a map is none."""
    for name in path.replace("[0]", "").split("."):
        if message and name in message.fields_by_name:
            yield (field := message.fields_by_name[name])
            message = field.message_type


class Calls:
    """All methods of the clients' services, over gRPC."""

    def __init__(self, cluster, protocol):
        self.options, self.detail = protocol("v1.options_pb2"), protocol("v1.model_pb2").ErrorDetail
        files = [protocol(f"v1.{file.stem}_pb2").DESCRIPTOR for file in sorted(ROOT.glob("Protocol/casecluster/v1/*.proto")) if file.stem != "peer"]
        self.methods = [method for file in files for service in file.services_by_name.values() for method in service.methods]
        self.channel = grpc.insecure_channel(cluster.address(1), [("grpc.enable_http_proxy", 0)])

    def requests(self, method, beyond, limit_max=SHARED_BYTES_MAX):
        for probe in probes(method.input_type, self.options):
            if probe.limit <= limit_max:
                request = message_factory.GetMessageClass(method.input_type)()
                probe.fill(request, beyond)
                yield probe, complete(request)

    def error(self, method, request, token):
        """Returns the code, message and detail of the call's error. The code is OK if there is none."""
        call = self.channel.unary_stream(f"/{method.containing_service.full_name}/{method.name}")(
            request.SerializeToString(), metadata=[("authorization", f"Bearer {token}")] * bool(token), timeout=60)
        try:
            next(call)
            call.cancel()
        except grpc.RpcError:
            return call.code(), call.details(), self.detail.FromString(dict(call.trailing_metadata()).get("casecluster-error-bin", b""))
        return grpc.StatusCode.OK, "", self.detail()


@pytest.fixture
def tokens(cluster):
    """A node, and the token of each kind of caller."""
    cluster.start([1], "--shards", "1")
    admin = Api(cluster, "admin")
    admin("Cluster/SetSettings", settings={"staff-rate": "1000000", "requester-rate": "1000000"})
    admin("Directory/PutWidget", widget={"name": "shop"})
    found = {"admin": admin.token, "stranger": None}
    for role in [*ROLES, "requester"]:
        admin("Directory/PutUser", user={"name": role, "role": role})
        found[role] = admin("Directory/IssueToken", user=role)["secret"]
    found["visitor"] = Api(cluster, None)("Visitors/Start", widget="shop", idempotency_key=secrets.token_hex(16), text="Hello")["token"]
    return found


def is_stored(cluster, text, folder=""):
    return any(text.encode() in contents(path) for path in cluster.work.glob(f"data-1/{folder}**/*") if path.is_file())


def test_every_field_beyond_its_limit_is_refused_for_every_caller_and_reaches_no_file(cluster, tokens, protocol):
    calls, checked = Calls(cluster, protocol), set()
    for who, token in tokens.items():
        for method in calls.methods:
            for probe, request in calls.requests(method, beyond=1, limit_max=2**32 if who == "supervisor" else SHARED_BYTES_MAX):
                code, message, detail = calls.error(method, request, token)
                if code in (grpc.StatusCode.UNAUTHENTICATED, grpc.StatusCode.PERMISSION_DENIED) and who in ("stranger", "visitor", "intake"):
                    break  # The node does not read this caller's request.
                if method.full_name == "casecluster.v1.HelpCenter.GetImage":  # Only the node's own web server may call it.
                    assert code == grpc.StatusCode.UNAUTHENTICATED, who
                    break
                where = (who, method.full_name, probe.field, code, message)
                if method.full_name == "casecluster.v1.HelpCenter.GetImage":  # Only the node's own web server may call it.
                    assert code == grpc.StatusCode.UNAUTHENTICATED, where
                    continue
                if (method.input_type.name, probe.field) in SMALL_CALLS:
                    assert code == grpc.StatusCode.RESOURCE_EXHAUSTED, where
                    continue
                assert (code, detail.kind, detail.field, detail.limit) == (grpc.StatusCode.INVALID_ARGUMENT, probe.kind, probe.field, probe.limit), where
                assert probe.field in message and str(probe.limit) in message and MARKER not in message, where
                checked.add(who)
    assert checked == set(tokens)
    assert not is_stored(cluster, MARKER)


def test_every_field_at_its_limit_passes_the_check(cluster, tokens, protocol):
    calls = Calls(cluster, protocol)
    for method in calls.methods:
        for probe, request in calls.requests(method, beyond=0):
            assert calls.error(method, request, tokens["reviewer"])[2].limit == 0, (method.full_name, probe.field)


def test_json_has_the_same_limits_and_openapi_shows_them(cluster, tokens, protocol):
    calls, api = Calls(cluster, protocol), Api(cluster, "admin")
    for method in calls.methods:
        if method.name in ("Create", "Execute", "PutQueue"):
            for probe, request in calls.requests(method, beyond=1):
                if all(is_sent(field, calls.options) for field in fields_on(probe.field, method.input_type)):
                    status, error = api.send(f"{method.containing_service.name}/{method.name}", as_json(request, calls.options))
                    assert (status, error["kind"], error["field"]) == (400, probe.kind, probe.field) and str(probe.limit) in error["message"], error
    schemas = json.load(urllib.request.urlopen(f"http://{cluster.address(1, DESK)}/openapi.json"))["components"]["schemas"]
    copies = schemas["ExecuteRequest"]["properties"]["cc"]
    assert (copies["maxItems"], copies["items"]["maxLength"]) == (20, 320)


def test_a_stored_refusal_holds_nothing_of_the_request(cluster, tokens, protocol):
    calls, customer = Calls(cluster, protocol), Api(cluster, None)
    customer.token = tokens["requester"]
    own = customer("Cases/Create", message="It is dark.")["id"]
    for who, call, fields in [
        ("requester", "Cases.Execute", {"case_id": own, "reply": {"text": MARKER}, "cc": [MARKER]}),
        ("requester", "Cases.Execute", {"case_id": own, "reply": {"text": MARKER}, "remove_cc": [MARKER]}),
        ("admin", "Directory.PutQueue", {"queue": {"name": "sales", "team": MARKER}}),
        ("admin", "Cluster.SetSetting", {"name": MARKER, "value": MARKER}),
    ]:
        [method] = [method for method in calls.methods if method.full_name == f"casecluster.v1.{call}"]
        request = message_factory.GetMessageClass(method.input_type)(idempotency_key=MARKER + secrets.token_hex(8), **fields)
        first, again = (calls.error(method, request, tokens[who])[2] for _ in range(2))
        assert first == again and first.refused, call
    cluster.stop(1)
    assert is_stored(cluster, "It is dark.", "store/") and not is_stored(cluster, MARKER, "store/")
