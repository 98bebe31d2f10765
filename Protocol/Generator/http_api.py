"""Writes what the HTTP API needs: the transcoder's table of fields, the OpenAPI document and the reference page.

usage: http_api.py [--check]
"""
import html
import json
import re

from google.protobuf.descriptor_pb2 import FieldDescriptorProto as PB

from protos import FILES, comments, module_of, option
from swift_text import generated, source, write

OFFERED = [file for file in FILES if file.package == "casecluster.v1" and module_of(file) == "CaseAPI" or file.name == "grpc/health.proto"]
SCALARS = {
    "bool": {"type": "boolean"},
    "string": {"type": "string"},
    "bytes": {"type": "string", "format": "byte"},
    "uint32": {"type": "integer", "minimum": 0, "maximum": 2**32 - 1},
    "int64": {"type": "string", "format": "int64", "pattern": "^-?[0-9]{1,19}$"},
    "uint64": {"type": "string", "format": "uint64", "pattern": "^[0-9]{1,20}$"},
}
INTRODUCTION = [
    "Every call is a POST of one JSON object, with the headers `Content-Type: application/json` and `Authorization: Bearer TOKEN`. "
    "An admin creates tokens at the desk, under Settings → API tokens. Clients of the Connect protocol work too. "
    "In the examples, `$DESK` is the address of the desk, such as `https://help.example.com`.",
    "A field may be spelled `caseId` or `case_id`. Responses leave out fields that are empty, 0 or false. Numbers of 64 bits are strings, "
    "times are milliseconds since 1970, and bytes are in base64.",
    "Every text and list of a request has a limit. The limit of a text counts the bytes of its UTF-8, and its `maxLength` has the same number. "
    "A time must lie in the years 1970 to 2199.",
    "An error has a status other than 200, a `code`, and a `message` that names the field. After 429, 503, 504 or no answer, "
    "send the request again with the same `idempotencyKey`: it takes effect once.",
]
EXAMPLES = {
    "CreateRequest": {"requester": {"address": "ann@example.com"}, "title": "No signal", "message": "Since this morning."},
    "ExecuteRequest": {"caseId": "CASE", "note": {"text": "The order was refunded."}},
}
# Each by its name: the declaration, its comment, and its members with theirs.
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
    return [(method, doc) for method, doc in SERVICES[service][2] if not method.server_streaming and not method.client_streaming]


def type_of(field):
    """A type that is not in SCALARS needs code in the module CaseJSON first."""
    name = short(field.type_name) or PB.Type.Name(field.type).removeprefix("TYPE_").lower()
    assert name in SCALARS or name in MESSAGES or name in ENUMS, f"{field.name}: the HTTP API has no type {name}"
    return name


def oneof(message, field):
    return message.oneof_decl[field.oneof_index].name if field.HasField("oneof_index") and not field.proto3_optional else ""


def table():
    """APISchema.init reads these lines. Types come first, because fields refer to them."""
    for name, (enum, _, _) in ENUMS.items():
        yield f"enum {name} " + " ".join(f"{value.number} {value.name}" for value in enum.value)
    yield from (f"message {name}" for name in MESSAGES)
    for name, (message, _, _) in MESSAGES.items():
        for field in sorted(message.field, key=lambda field: field.number):
            shape = "repeated" if field.label == PB.LABEL_REPEATED else "optional" if field.HasField("oneof_index") else "plain"
            yield f"field {name} {field.number} {field.name} {field.json_name} {type_of(field)} {shape} {oneof(message, field)}".strip()
        for removed in message.reserved_name:
            first, *rest = removed.split("_")
            yield f"reserved {name} {removed} {first}{''.join(map(str.capitalize, rest))}"
    for service in SERVICES:
        for method, _ in calls(service):
            yield f"method /{service}/{method.name} {short(method.input_type)} {short(method.output_type)}"


def field_doc(message, field, doc):
    doc = doc or MESSAGES.get(type_of(field), ("", ""))[1]
    return f"One choice of {oneof(message, field)}. {doc}" if oneof(message, field) else doc


def openapi():
    def reference(name):
        return SCALARS.get(name) or {"$ref": f"#/components/schemas/{name}"}

    def content(name):
        return {"content": {"application/json": {"schema": reference(short(name))}}}

    def schema(message, field, doc):
        one, size, items = reference(type_of(field)), option(field, "max_size"), option(field, "max_items")
        if size:
            one = one | {"maxLength": size if field.type == PB.TYPE_STRING else (size + 2) // 3 * 4}
        if field.label == PB.LABEL_REPEATED:
            one = {"type": "array", "items": one} | ({"maxItems": items} if items else {})
        return one | {"description": field_doc(message, field, doc)}

    text = SCALARS["string"]
    detail = {"type": "object", "properties": {"type": text, "value": text, "debug": reference("ErrorDetail")}}
    schemas = {"Error": {"type": "object", "required": ["code"],
                         "properties": {"code": text, "message": text, "details": {"type": "array", "items": detail}}}}
    for name, (enum, doc, _) in ENUMS.items():
        schemas[name] = {"type": "string", "description": doc, "enum": [value.name for value in enum.value]}
    for name, (message, doc, fields) in MESSAGES.items():
        schemas[name] = {"type": "object", "description": doc, "properties": {f.json_name: schema(message, f, d) for f, d in fields}}
        if name.endswith("Request"):  # Responses stay open, because a newer node may add fields.
            schemas[name]["additionalProperties"] = False
        if name in EXAMPLES:
            schemas[name]["examples"] = [EXAMPLES[name]]
    document = {
        "openapi": "3.1.0",
        "info": {"title": "CaseCluster", "version": "v1", "description": "\n\n".join(INTRODUCTION)},
        "servers": [{"url": "/"}],
        "security": [{"token": []}],
        "tags": [{"name": service.name, "description": doc} for service, doc, _ in SERVICES.values()],
        "paths": {f"/{name}/{method.name}": {"post": {
            "operationId": f"{service.name}_{method.name}", "tags": [service.name], "description": doc,
            "requestBody": {"required": True} | content(method.input_type),
            "responses": {"200": {"description": "Success"} | content(method.output_type), "default": {"description": "An error"} | content("Error")},
        }} for name, (service, _, _) in SERVICES.items() for method, doc in calls(name)},
        "webhooks": {"event": {"post": {"requestBody": content("WebhookEvent"), "responses": {"2XX": {"description": "The event is delivered."}}}}},
        "components": {"securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}, "schemas": schemas},
    }
    # One line for each call and each type keeps the changes of the generated file readable.
    return re.sub(r' (?="/[\w./]+": \{"post"|"[A-Z][\w.]*": \{"type")', "\n", json.dumps(document)).split("\n")


def reference_page():
    def prose(text):
        return re.sub(r"`([^`]+)`", r"<code>\1</code>", html.escape(text, quote=False))

    def link(name):
        return name if name in SCALARS else f'<a href="#type-{name}">{name}</a>'

    def kind(field):
        size, items = option(field, "max_size"), option(field, "max_items")
        start = f"list of up to {items:,} " if items else "list of " * (field.label == PB.LABEL_REPEATED)
        return start + link(type_of(field)) + f", up to {size:,} bytes{' each' * bool(items)}" * bool(size)

    def members(name):
        if name in ENUMS:
            rows = [(value.name, "", doc) for value, doc in ENUMS[name][2]]
        else:
            message, _, fields = MESSAGES[name]
            rows = [(f.json_name, kind(f), field_doc(message, f, doc)) for f, doc in fields]
        items = "".join(f"<dt><code>{key}</code> <small>{shape}</small></dt><dd>{prose(doc)}</dd>" for key, shape, doc in rows)
        return f"<dl>{items}</dl>" if rows else "<p>No fields: <code>{}</code></p>"

    names = sorted(SERVICES, key=lambda name: (short(name) not in ("Cases", "Customers"), name))
    yield '<nav aria-label="Services">' + "".join(f'<a href="#{short(name)}">{SERVICES[name][0].name}</a>' for name in names)
    yield '<a href="#type-WebhookEvent">Webhook events</a><a href="#types">Types</a><a href="/openapi.json">openapi.json</a></nav>'
    yield "<main><h1>CaseCluster API</h1>" + "".join(f"<p>{prose(paragraph)}</p>" for paragraph in INTRODUCTION)
    for name in names:
        yield f'<h2 id="{short(name)}">{SERVICES[name][0].name}</h2><p>{prose(SERVICES[name][1])}</p>'
        yield "<p>" + " · ".join(f'<a href="#{short(name)}/{method.name}">{method.name}</a>' for method, _ in calls(name)) + "</p>"
        for method, doc in calls(name):
            request = short(method.input_type)
            yield f'<h3 id="{short(name)}/{method.name}"><small>POST</small> /{name}/{method.name}</h3><p>{prose(doc)}</p>'
            if request in EXAMPLES:
                yield f"""<pre>curl $DESK/{name}/{method.name} -H "Authorization: Bearer $TOKEN" --json '{json.dumps(EXAMPLES[request])}'</pre>"""
            yield f"{members(request)}<p>Returns {link(short(method.output_type))}.</p>"
    yield '<h2 id="types">Types</h2>'
    linked = {type_of(field) for message, _, _ in MESSAGES.values() for field in message.field}
    for name, (_, doc, _) in sorted((MESSAGES | ENUMS).items()):
        if name in linked or not name.endswith("Request"):
            yield f'<h3 id="type-{name}">{name}</h3><p>{prose(doc)}</p>{members(name)}'
    yield "</main>"


def constant(module, file, name, lines):
    return generated(module, file), source("casecluster/v1", [], [[f'let {name} = ###"""', *lines, '"""###']])


for offered in OFFERED:
    load(offered)
if __name__ == "__main__":
    write([constant("CaseJSON", "Schema", "schemaTable", table()), constant("CaseHTTP", "OpenAPI", "openAPIDocument", openapi()),
           constant("CaseHTTP", "Reference", "referenceBody", reference_page())])
