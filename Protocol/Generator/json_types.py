"""Describes the API's JSON. The table of the module CaseJSON, the OpenAPI document and the reference all come from this description."""
import sys

from google.protobuf.descriptor_pb2 import FieldDescriptorProto as PB

from protos import FILES, OPTIONS, comments, module_of, option

OFFERED = [file for file in FILES if file.package == "casecluster.v1" and module_of(file) == "CaseAPI" or file.name == "grpc/health.proto"]
# Each by its name: the declaration, its comment, and its members with theirs. These include what is internal.
MESSAGES, ENUMS, SERVICES = {}, {}, {}


def short(name):
    return name.lstrip(".").removeprefix("casecluster.v1.")


def load(file):
    docs = comments(file)

    def declare(table, name, described, members, path):
        def text(*more):
            return " ".join(" ".join(line[3:] for line in docs(path + more)).split())
        table[name] = described, text(), [(member, text(2, i)) for i, member in enumerate(members)]

    def visit(scope, messages, message_path, enums, enum_path):
        for i, enum in enumerate(enums):
            declare(ENUMS, short(f"{scope}.{enum.name}"), enum, enum.value, (*enum_path, i))
        for i, message in enumerate(messages):
            name, path = f"{scope}.{message.name}", (*message_path, i)
            declare(MESSAGES, short(name), message, message.field, path)
            visit(name, message.nested_type, (*path, 3), message.enum_type, (*path, 4))

    visit(file.package, file.message_type, (4,), file.enum_type, (5,))
    for i, service in enumerate(file.service):
        declare(SERVICES, f"{file.package}.{service.name}", service, service.method, (6, i))


def calls(service):
    """The methods that JSON has, each with its comment."""
    described, _, methods = SERVICES[service]
    return [(method, doc) for method, doc in methods
            if not (method.server_streaming or method.client_streaming or option(method, "internal_method") or option(described, "internal_service"))]


def values(enum):
    """An enumeration's number, name in JSON and comment for each value. JSON has null for the value 0."""
    described, _, members = ENUMS[enum]
    prefix = described.value[0].name.removesuffix("UNSPECIFIED")
    return [(value.number, value.name.removeprefix(prefix).lower(), doc) for value, doc in members if value.number]


def kind_of(field):
    """One of the kinds that `Field` lists."""
    form = OPTIONS.JSONForm.Name(option(field, "json"))
    if field.type_name:
        return "enum" if field.type == PB.TYPE_ENUM else "map" if short(field.type_name) == "NamedValue" else "message"
    if form == "TIME" or option(field, "client").startswith("Date") or option(field, "swift") == "Timestamp":
        return "time"
    if option(field, "client").startswith("CaseID") or option(field, "swift") == "CaseID":
        return "case"
    if form == "HEX" or option(field, "swift") == "SHA256Digest":
        return "hex"
    if form == "QUOTED":
        return "quoted"
    kind = PB.Type.Name(field.type).removeprefix("TYPE_").lower()
    if kind not in ("bool", "string", "bytes", "uint32", "uint64", "int64"):
        sys.exit(f"{field.name}: the module CaseJSON has no type {kind}")
    return kind


class Field:
    """A field as JSON has it. Its `kind` is one of:

    bool, string
    uint32, uint64, int64   a number. Those of 64 bits lie within 2^53
    quoted                  a string of digits, for a number that can pass 2^53
    time                    a string in RFC 3339
    case                    a case's id. A request may give the case's number, also as a JSON number
    bytes, hex              a string in base64, or in hexadecimal
    enum, message           `target` names it
    map                     an object of strings. A request may give numbers, booleans and null as values. `is_list` is false
    """

    def __init__(self, message, described, doc):
        self.described, self.doc, self.name, self.kind = described, doc, described.name, kind_of(described)
        self.target = short(described.type_name) if self.kind in ("enum", "message") else ""
        self.is_list = described.label == PB.LABEL_REPEATED and self.kind != "map"
        self.is_optional = described.HasField("oneof_index")
        self.oneof = message.oneof_decl[described.oneof_index].name if self.is_optional and not described.proto3_optional else ""
        self.is_required, self.is_read_only = option(described, "required"), option(described, "read_only")

    @property
    def is_nullable(self):
        """True if a response has null for the field while it is not set. A request may have null for any field that is not required."""
        if self.is_list or self.kind in ("map", "bool") and not self.described.proto3_optional:
            return False
        if self.is_optional or option(self.described, "json") == OPTIONS.NULL_IF_ZERO:
            return True
        if self.kind in ("uint32", "uint64", "int64", "quoted"):
            return False
        if self.kind == "time" and option(self.described, "client") == "Date" or option(self.described, "client") == "CaseID":
            return False
        return self.kind not in ("message", "bytes") and not self.is_required


def fields(message):
    """The fields that JSON has, in the order in which it has them."""
    described, _, members = MESSAGES[message]
    return [Field(described, field, doc) for field, doc in members if not option(field, "internal")]


def reached(names):
    """The messages and enumerations of these names, and those that their JSON holds."""
    found, open_names = set(), [short(name) for name in names]
    while open_names:
        if (name := open_names.pop()) not in found:
            found.add(name)
            open_names += [field.target for field in fields(name) if field.target] if name in MESSAGES else []
    return found


for offered in OFFERED:
    load(offered)
