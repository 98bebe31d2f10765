"""Writes the Swift client's functions from the methods that have the option `function`, and its `Date` properties from the
fields that have the option `client`. options.proto explains both.

usage: swift_client.py [--check]
"""
import re
import sys

from protos import FILES, comments, module_of, option
from swift_text import block, generated, listed, source, spaced, write
from swift_types import TYPES


def field_of(message, name):
    return next((f for f in message.fields if f.described.name == name), None) or sys.exit(f"{message.swift}: has no field {name}")


class Parameter:
    """One of `name`, `label name` and `_ name`, with `?` if it may be left out. `request` is the whole message."""

    def __init__(self, text, request):
        *label, name = text.removesuffix("?").split()
        self.field = None if name == "request" else field_of(request, name)
        self.name, type, default = name, request.swift, ".init()"
        if f := self.field:
            self.name, type = f.client_name, f.client_type or f.type
            default = option(f.described, "preset") or ("nil" if type.endswith("?") else "[]" if f.shape == "repeated" else "" if f.target else f.scalar[1])
        typed = f"{type} = {default}" if text.endswith("?") else type.removesuffix("?")
        self.declaration = " ".join([*label, f"{self.name}: {typed}"])

    @property
    def doc(self):
        first, *rest = [line[3:] for line in self.field.doc] if self.field else [" The request."]
        return [f"///   - {self.name}:{first}", *(f"///    {line}" for line in rest)]


def function(service, method, doc):
    request, response = TYPES[method.input_type], TYPES[method.output_type]
    name, inside, returned = re.fullmatch(r"(\w+)\((.*)\)(?: -> (\w+))?", option(method, "function")).groups()
    parameters = [Parameter(text, request) for text in inside.split(", ") if text]
    is_keyed = any(f.described.name == "idempotency_key" for f in request.fields)
    helper = "command" if is_keyed else "write" if option(method, "writes") else "read"

    values = "; ".join(f"$0.{p.name} = {p.name}" for p in parameters if p.field)
    message = f".with {{ {values} }}" if values else "request" if parameters else ".init()"
    path = f"{service.name}Methods.{method.name[0].lower()}{method.name[1:]}"
    body = f"try await client.{helper}({path}, {message}, options{'.slow' * option(method, 'slow')})"
    result, result_doc = f" -> {response.swift}", []
    if returned == "Void":
        result, body = "", f"_ = {body}"
    elif returned:
        f = field_of(response, returned)
        result, body = f" -> {f.client_type or f.type}", f"{body}.{f.client_name}"
        result_doc = ["/// - Returns:" + f.doc[0][3:], *("///  " + line[3:] for line in f.doc[1:])]

    docs = [*doc, "/// - Parameters:", *(line for p in parameters for line in p.doc),
            f"///   - options: The {'idempotency key, ' * is_keyed}deadline and token of this call.", *result_doc]
    head = listed(f"public func {name}(", [p.declaration for p in parameters] + ["options: CaseCallOptions = CaseCallOptions()"],
                  f") async throws(CaseClientError){result} {{")
    return docs + ["@discardableResult"] * bool(result and helper != "read") + head[:-1] + block(head[-1], [body])


def group(file, index, service):
    docs, name = comments(file), service.name
    functions = [function(service, m, docs((6, index, 2, i))) for i, m in enumerate(service.method) if option(m, "function")]
    return block("extension CaseClient {", spaced([
        [f"/// The calls of the service `{name}`.", f"public var {name[0].lower()}{name[1:]}: {name} {{ {name}(client: self) }}"],
        docs((6, index)) + block(f"public struct {name}: Sendable {{", spaced([["let client: CaseClient"], *functions]))]))


def dates(message):
    return [[*f.doc, *block(f"public var {f.client_name}: {f.client_type} {{", [
        f"get {{ {f.client_type}(milliseconds: {f.name}) }}", f"set {{ {f.name} = newValue.milliseconds }}"])]
        for f in message.fields if f.client_type.startswith("Date")]


def sources():
    groups = [group(f, i, s) for f in FILES if module_of(f) == "CaseAPI" for i, s in enumerate(f.service)]
    yield generated("CaseClient", "Calls"), source("casecluster/v1", ["CaseAPI", "Foundation", "Primitives"], groups)
    extensions = [block(f"extension {t.swift} {{", spaced(dates(t))) for t in TYPES.values() if dates(t)]
    yield generated("CaseClient", "Dates"), source("casecluster/v1", ["CaseAPI", "Foundation"], extensions)


if __name__ == "__main__":
    write(sources())
