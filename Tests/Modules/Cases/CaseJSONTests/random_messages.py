"""Prints random values of every message: the name, the bytes by Google's library, the JSON, and the bytes that the JSON gives as a request."""
import base64
import datetime
import json
import os
import pathlib
import random
import sys

from google.protobuf import message_factory

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[4] / "Protocol/Generator"))
import json_types  # noqa: E402
from json_table import RESPONSES  # noqa: E402
from protos import FILES  # noqa: E402

VALUES_PER_MESSAGE = 10
EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
RANGES = {"uint32": (1, 2**32 - 1), "uint64": (1, 2**53), "int64": (-2**53, 2**53), "quoted": (1, 2**64 - 1), "time": (1, 7 * 10**12)}
draw = random.Random(int(os.environ.get("CASECLUSTER_SEED", 1)))


def text():
    return "".join(draw.choices('ab /"\\\0\t\n\r\x1f\x7f<å€\u2028\ufeff😀,:{[', k=draw.randrange(1, 8)))


def scalar(field):
    """A value other than the default, and its JSON."""
    if field.kind in RANGES:
        value = draw.choice([*RANGES[field.kind], 1, draw.randint(*RANGES[field.kind]) or 1])
        if field.kind == "time":
            return value, (EPOCH + datetime.timedelta(milliseconds=value)).isoformat(timespec="milliseconds").replace("+00:00", "Z")
        return value, str(value) if field.kind == "quoted" else value
    if field.kind in ("bytes", "hex"):
        value = draw.randbytes(draw.randrange(1, 8))
        return value, value.hex() if field.kind == "hex" else base64.b64encode(value).decode()
    if field.kind == "enum":
        return draw.choice(json_types.values(field.target))[:2]
    value = True if field.kind == "bool" else text()
    return value, value


def unset(field):
    if field.is_list or field.is_nullable:
        return [] if field.is_list else None
    return {"bool": False, "map": {}, "uint32": 0, "uint64": 0, "int64": 0, "quoted": "0", "time": "1970-01-01T00:00:00.000Z"}.get(field.kind, "")


def one(field, whole, writable, share):
    """Gives both messages a value, or one more item. Returns its JSON."""
    holders = [getattr(message, field.name) for message in (whole, writable)]
    if field.kind == "message":
        return fill(field.target, *(holder.add() if field.is_list else holder for holder in holders), share / 2)
    if field.kind == "map":
        pairs = {text().replace("\0", "0") + str(number): text() for number in range(draw.randrange(3))}
        for holder in holders:
            holder.extend(message_factory.GetMessageClass(whole.DESCRIPTOR.fields_by_name[field.name].message_type)(name=name, value=value)
                          for name, value in pairs.items())
        return pairs
    value, shown = scalar(field)
    for message, holder in zip((whole, writable), holders):
        holder.append(value) if field.is_list else setattr(message, field.name, value)
    return shown


def fill(name, whole, writable, share):
    """Fills `whole`, and `writable` with the part that a request can set. Returns the JSON."""
    whole.SetInParent()
    writable.SetInParent()
    shown, fields = {}, json_types.fields(name)
    chosen = {field.oneof: field.name for field in draw.sample(fields, len(fields))}
    for field in fields:
        is_always_there = field.is_required or field.kind == "message" and not field.is_optional
        if chosen[field.oneof] == field.name if field.oneof else is_always_there or draw.random() < share:
            count = draw.randrange(3) if field.is_list else 1
            items = [one(field, whole, writable, share) for _ in range(count)]
            shown[field.name] = items if field.is_list else items[0]
        else:
            shown[field.name] = unset(field)
            if field.kind == "string" and field.described.proto3_optional and name not in RESPONSES:
                setattr(writable, field.name, "")
        if field.is_read_only:
            writable.ClearField(field.name)
    for internal in (field for field in whole.DESCRIPTOR.fields if field.name not in shown and not field.is_repeated and not field.containing_oneof):
        if internal.type in (internal.TYPE_STRING, internal.TYPE_UINT32):
            setattr(whole, internal.name, text() if internal.type == internal.TYPE_STRING else 300)
    return shown


pool = next(iter(message_factory.GetMessages(FILES).values())).DESCRIPTOR.file.pool
for name in json_types.MESSAGES:
    kind = message_factory.GetMessageClass(pool.FindMessageTypeByName(name if name.startswith("grpc.") else f"casecluster.v1.{name}"))
    for turn in range(VALUES_PER_MESSAGE):
        whole, writable = kind(), kind()
        shown = json.dumps(fill(name, whole, writable, turn / (VALUES_PER_MESSAGE - 1)), separators=(",", ":"), ensure_ascii=False)
        shown = shown.replace("\x7f", "\\u007f").replace("\u2028", "\\u2028")
        sys.stdout.buffer.write(f"{name}\t{whole.SerializeToString().hex()}\t{shown}\t{writable.SerializeToString().hex()}\n".encode())
