"""Prints random values of every message, as Google's library writes them: the name, the bytes, and two spellings of the JSON."""
import json
import os
import pathlib
import random
import sys

from google.protobuf import json_format, message_factory

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[4] / "Protocol/Generator"))
import http_api  # noqa: E402

VALUES_PER_MESSAGE = 10
draw = random.Random(int(os.environ.get("CASECLUSTER_SEED", 1)))


def number(low, high):
    return draw.choice([low, high, 0, 1, draw.randint(low, high) >> draw.randrange(64)])


def scalar(field):
    return {
        field.TYPE_BOOL: lambda: draw.random() < 0.5,
        field.TYPE_STRING: lambda: "".join(draw.choices('ab /"\\\0\b\t\n\f\r\x1f\x7f<å€\u2028\ufeff😀,:{[', k=draw.randrange(8))),
        field.TYPE_BYTES: lambda: draw.randbytes(draw.randrange(8)),
        field.TYPE_UINT32: lambda: number(0, 2**32 - 1),
        field.TYPE_UINT64: lambda: number(0, 2**64 - 1),
        field.TYPE_INT64: lambda: number(-2**63, 2**63 - 1),
        field.TYPE_ENUM: lambda: draw.choice(field.enum_type.values).number,
    }[field.type]()


def fill(message, share):
    message.SetInParent()
    fields = list(message.DESCRIPTOR.fields)
    for field in draw.sample(fields, round(len(fields) * share)):
        value = getattr(message, field.name)
        for _ in range(draw.randrange(4) if field.is_repeated else 1):
            if field.message_type:
                fill(value.add() if field.is_repeated else value, share / 2)
            elif field.is_repeated:
                value.append(scalar(field))
            else:
                setattr(message, field.name, scalar(field))
    return message


pool = next(iter(message_factory.GetMessages(http_api.FILES).values())).DESCRIPTOR.file.pool
for name in http_api.MESSAGES:
    kind = message_factory.GetMessageClass(pool.FindMessageTypeByName(name if name.startswith("grpc.") else f"casecluster.v1.{name}"))
    for turn in range(VALUES_PER_MESSAGE):
        sample = fill(kind(), turn / (VALUES_PER_MESSAGE - 1))
        usual = json.dumps(json_format.MessageToDict(sample), separators=(",", ":"), ensure_ascii=False)
        other = json.dumps(json_format.MessageToDict(sample, always_print_fields_with_no_presence=True, preserving_proto_field_name=True,
                                                     use_integers_for_enums=True), sort_keys=True)
        sys.stdout.buffer.write(f"{name}\t{sample.SerializeToString().hex()}\t{usual}\t{other}\n".encode())
