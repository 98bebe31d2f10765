"""Writes the table from which the module CaseJSON converts messages, and gives each Swift type its row.

usage: json_table.py [--check]
"""
import sys

from json_types import ENUMS, MESSAGES, SERVICES, calls, fields, reached, short, values
from swift_text import generated, source, write
from swift_types import TYPES

RESPONSES = reached(method.output_type for _, _, methods in SERVICES.values() for method, _ in methods)


def flags(message, field):
    if field.kind == "int64" and not field.name.endswith("_ms"):
        sys.exit(f'{message}.{field.name}: a time needs [(client) = "Date"] or "Date?", and the name of a duration ends in _ms')
    found = {
        "list": field.is_list, "optional": field.is_optional, "nullable": field.is_nullable, "read-only": field.is_read_only,
        # The key may come in a header instead.
        "required": field.is_required and not field.is_read_only and field.name != "idempotency_key" and not field.oneof,
        # A null that is sent back from a response must change nothing.
        "cleared-by-null": field.kind == "string" and field.described.proto3_optional and message not in RESPONSES,
        f"oneof={field.oneof}": field.oneof,
    }
    return [name for name, applies in found.items() if applies]


def table():
    """APISchema.init reads these lines. Types come first, because fields refer to them."""
    for name in ENUMS:
        yield f"enum {name} " + " ".join(f"{number} {word}" for number, word, _ in values(name))
    yield from (f"message {name}" for name in MESSAGES)
    for name in MESSAGES:
        for field in fields(name):
            yield " ".join(["field", name, str(field.described.number), field.name, field.target or field.kind, *flags(name, field)])
    for service, (_, _, methods) in SERVICES.items():
        offered = {method.name for method, _ in calls(service)}
        for method in (m for m, _ in methods if not m.server_streaming and not m.client_streaming):
            audience = "public" if method.name in offered else "internal"
            yield f"method /{service}/{method.name} {short(method.input_type)} {short(method.output_type)} {audience}"


def conformances():
    for name in MESSAGES:
        if swift := TYPES.get(f".casecluster.v1.{name}"):
            yield f'extension {swift.swift}: APIMessage {{ package static var messageName: Substring {{ "{name}" }} }}'


if __name__ == "__main__":
    write([(generated("CaseJSON", "Schema"), source("casecluster/v1", [], [['let schemaTable = ###"""', *table(), '"""###']])),
           (generated("CaseJSON", "Messages"), source("casecluster/v1", ["CaseAPI", "Primitives"], [list(conformances())]))])
