"""Describes the JSON API in OpenAPI 3.1.

A response has every key, and a request needs only its required ones. So a message that occurs in both has two schemas: `Queue` and `QueueInput`.
"""
import json
import re

from json_types import ENUMS, MESSAGES, SERVICES, calls, fields, reached, short, values
from protos import option

TEXT = {"type": "string"}
# By `Field.kind`.
SCALARS = {
    "bool": {"type": "boolean"},
    "string": TEXT,
    "case": TEXT,
    "uint32": {"type": "integer", "minimum": 0, "maximum": 2**32 - 1},
    "uint64": {"type": "integer", "format": "int64", "minimum": 0},
    "int64": {"type": "integer", "format": "int64"},
    "quoted": TEXT | {"pattern": "^[0-9]{1,20}$"},
    "time": TEXT | {"format": "date-time"},
    "bytes": TEXT | {"format": "byte", "contentEncoding": "base64"},
    "hex": TEXT | {"pattern": "^([0-9a-f]{2})*$"},
}
# These services need no token, or only for some of their calls.
OPEN = ["HelpCenter", "Visitors", "Health"]
INTRODUCTION = """Every call is a POST of one JSON object, with the header `Authorization: Bearer TOKEN`. The page `/api` has a guide and examples.

A response has every key, with `null` for a value that is not set. Later releases add keys, and values of enumerations. In a request, `maxLength` \
counts the bytes of a text's UTF-8, and a key that is `readOnly` is ignored."""
ERROR = {
    "type": "object", "description": "The body of every response whose status is not 200.", "required": ["code", "message", "kind", "field"],
    "properties": {
        "code": TEXT | {"description": "The class of the error, such as `invalid_argument`, `not_found` or `unavailable`."},
        "message": TEXT | {"description": "An explanation for people, in English. Its wording may change."},
        "kind": {"type": ["string", "null"], "description": "The exact cause, such as `missing` or `wrong-status`. It is stable, so programs can test it."},
        "field": {"type": ["string", "null"], "description": "The path of the request's field that is at fault, such as `reply.text` or `tags[2]`."},
    },
}
MAPS = {
    "NamedValues": {"type": "object", "description": "Texts by name.", "additionalProperties": TEXT},
    "NamedValuesInput": {"type": "object", "description": "Values by name. A number or a boolean is stored as its text. Null is the same as an empty text.",
                         "additionalProperties": {"type": ["string", "number", "boolean", "null"]}},
}
ATTACHMENT_PATH = "/cases/{case_id}/entries/{entry}/attachments/{attachment}"
ATTACHMENT_DOC = "Returns all bytes of an attachment. This is the `url` of each attachment: get it with the same token as a call."


def reference(name):
    return {"$ref": f"#/components/schemas/{name}"}


def content(schema):
    return {"content": {"application/json": {"schema": schema}}}


def responses(success):
    return {"200": {"description": "Success"} | success, "default": {"description": "An error"} | content(reference("Error"))}


def or_null(schema):
    if "$ref" in schema:
        return {"anyOf": [schema, {"type": "null"}]}
    return schema | {"type": [*([schema["type"]] if isinstance(schema["type"], str) else schema["type"]), "null"]}


class Schemas:
    """The schemas of some services' requests and responses, and of the further messages `sent`."""

    def __init__(self, services, sent):
        methods = [method for service in services for method, _ in calls(service)]
        self.inputs = reached(method.input_type for method in methods)
        self.outputs = reached([*(method.output_type for method in methods), *sent])

    def input_name(self, name):
        return name + "Input" * (name in MESSAGES and name in self.outputs)

    def output(self, field):
        one = SCALARS.get(field.kind) or reference(field.target or "NamedValues")
        return {"type": "array", "items": one} if field.is_list else or_null(one) if field.is_nullable else one

    def input(self, field):
        one = SCALARS.get(field.kind) or reference(self.input_name(field.target) or "NamedValuesInput")
        size, count = option(field.described, "max_size"), option(field.described, "max_items")
        if size:
            one = one | {"maxLength": {"bytes": (size + 2) // 3 * 4, "hex": 2 * size}.get(field.kind, size)}
        if field.kind == "case":
            one = one | {"type": ["string", "integer"]}
        if field.is_list:
            one = {"type": "array", "items": one, "maxItems": count}
        return (one if is_needed(field) else or_null(one)) | ({"maxProperties": count} if field.kind == "map" else {})

    def message(self, name, schema_of, required):
        def described(field):
            choice = f" Set only one {field.oneof}." * bool(field.oneof)
            return schema_of(field) | {"description": field.doc + choice} | ({"readOnly": True} if field.is_read_only else {})
        return {"type": "object", "description": MESSAGES[name][1], "properties": {field.name: described(field) for field in fields(name)},
                "required": [field.name for field in fields(name) if required(field)]}

    def all(self):
        schemas = {"Error": ERROR} | MAPS
        for name in (self.inputs | self.outputs) & ENUMS.keys():
            meanings = "".join(f"\n- `{value}`: {doc}" for _, value, doc in values(name))
            schemas[name] = {"type": "string", "description": f"{ENUMS[name][1]}\n{meanings}", "enum": [value for _, value, _ in values(name)]}
        for name in self.outputs & MESSAGES.keys():  # These stay open, because a later release may add keys.
            schemas[name] = self.message(name, self.output, lambda _: not option(MESSAGES[name][0], "partial"))
        for name in self.inputs & MESSAGES.keys():
            schemas[self.input_name(name)] = self.message(name, self.input, is_needed) | {"additionalProperties": False}
        return dict(sorted(schemas.items()))


def is_needed(field):
    """True if a request must have the field."""
    return field.is_required and not field.is_read_only


def document(title, services, paths, webhooks):
    schemas = Schemas(services, ["WebhookEvent"] * bool(webhooks))

    def operation(service, method, doc):
        body = {"required": True} | content(reference(schemas.input_name(short(method.input_type))))
        return {"operationId": f"{service.name}_{method.name}", "tags": [service.name], "description": doc, "requestBody": body,
                "responses": responses(content(reference(short(method.output_type))))} | ({"security": [{}, {"token": []}]} if service.name in OPEN else {})

    text = json.dumps({
        "openapi": "3.1.0",
        "info": {"title": title, "version": "v1", "description": INTRODUCTION},
        "servers": [{"url": "/"}],
        "security": [{"token": []}],
        "tags": [{"name": SERVICES[name][0].name, "description": SERVICES[name][1]} for name in services],
        "paths": {f"/{name}/{method.name}": {"post": operation(SERVICES[name][0], method, doc)} for name in services for method, doc in calls(name)} | paths,
        "webhooks": webhooks,
        "components": {"securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}, "schemas": schemas.all()},
    })
    # One line for each call and each type keeps the changes of the generated file readable.
    return re.sub(r' (?="/[\w./{}]+": \{"(post|get)"|"[A-Z][\w.]*": \{"type")', "\n", text)


def for_integrators(services):
    def parameters(place, *rows):
        return [{"name": name, "in": place, "required": True, "schema": schema, "description": doc} for name, schema, doc in rows]

    position, file = {"type": "integer", "minimum": 1}, {"schema": TEXT | {"format": "binary"}}
    download = {
        "operationId": "Cases_DownloadAttachment", "tags": ["Cases"], "description": ATTACHMENT_DOC,
        "parameters": parameters("path", ("case_id", TEXT, "The case's ID."), ("entry", position, "The entry's `number`."),
                                 ("attachment", position, "The attachment's position in the entry, from 1.")),
        "responses": responses({"content": dict.fromkeys(("application/octet-stream", "application/pdf", "image/*"), file)}),
    }
    event = {
        "operationId": "Webhooks_Event", "tags": ["Webhooks"], "security": [],
        "description": "The desk posts each event to a webhook whose format is `json`, signed as Standard Webhooks specifies.",
        "parameters": parameters("header", ("webhook-id", TEXT, "The event's `id`. An event that is sent again keeps it."),
                                 ("webhook-timestamp", TEXT, "The time of this attempt, in seconds since 1970."),
                                 ("webhook-signature", TEXT, "One or two signatures, separated by a space. One of them must verify.")),
        "requestBody": {"required": True} | content(reference("WebhookEvent")),
        "responses": {"2XX": {"description": "The event is delivered."}, "default": {"description": "The event is sent again."}},
    }
    return document("CaseCluster", services, {ATTACHMENT_PATH: {"get": download}}, {"event": {"post": event}})


def for_operators(services):
    return document("CaseCluster operations", services, {}, {})
