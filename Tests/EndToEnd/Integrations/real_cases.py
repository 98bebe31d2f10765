"""A hook of schemathesis. A made-up ID finds no case, so half of the requests get a real one, and reach the code behind that check."""
import os
import zlib

import schemathesis

CASES = os.environ["CASES"].split()


@schemathesis.hook
def map_body(_, body):
    draw = zlib.crc32(ascii(body).encode())
    if isinstance(body, dict) and draw % 2:
        return {key: CASES[draw // 2 % len(CASES)] if key in ("case_id", "customer") else value for key, value in body.items()}
    return body
