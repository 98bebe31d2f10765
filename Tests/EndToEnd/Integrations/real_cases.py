"""Hooks for schemathesis. A made-up ID finds no case, so half of the requests get a real one, and reach the code behind that check."""
import os
import zlib

import schemathesis

CASES = os.environ["CASES"].split()
CALLER = os.environ["CALLER"].split()  # The user's name and the IDs of their tokens.


@schemathesis.hook
def map_body(_, body):
    draw = zlib.crc32(ascii(body).encode())
    if isinstance(body, dict) and draw % 2:
        return {key: CASES[draw // 2 % len(CASES)] if key in ("case_id", "customer") else value for key, value in body.items()}
    return body


@schemathesis.hook
def before_call(_, case, kwargs):
    """Schemathesis reuses the values of responses. It would revoke its own token or remove its own user, and then get only 401."""
    if case.path.endswith(("/RevokeToken", "/RemoveUser", "/PutUser")):
        case.body = spare_the_caller(case.body)


def spare_the_caller(value):
    if isinstance(value, dict):
        return {key: spare_the_caller(item) for key, item in value.items()}
    return "nobody" if isinstance(value, str) and value.strip().lower() in CALLER else value
