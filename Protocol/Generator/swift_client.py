"""Writes the Swift client's functions from the methods that have the option `function`, and its `Date` properties from the
fields that have the option `client`. options.proto explains both.

usage: swift_client.py [--check]
"""
import re
import sys

from protos import FILES, comments, module_of, option
from swift_items import resources
from swift_text import block, generated, listed, source, spaced, write
from swift_types import TYPES

# The page size with which a whole list is read. Every list that has such a function allows it.
PAGE_SIZE_MAX = 500
SPECIAL = {"request": " The request.", "condition": " A precondition, such as that the name is free."}


def field_of(message, name):
    return next((f for f in message.fields if f.described.name == name), None) or sys.exit(f"{message.swift}: has no field {name}")


class Parameter:
    """One of `name`, `label name` and `_ name`, with `?` if it may be left out. `SPECIAL` has the names that are no field."""

    def __init__(self, text, request):
        *label, name = text.removesuffix("?").split()
        self.field = None if name in SPECIAL else field_of(request, name)
        self.name, type, default = (name, "DirectoryCondition", ".always") if name == "condition" else (name, request.swift, ".init()")
        if f := self.field:
            self.name, type = f.client_name, f.client_type or f.type
            default = option(f.described, "preset") or ("nil" if type.endswith("?") else "[]" if f.shape == "repeated" else "" if f.target else f.scalar[1])
        typed = f"{type} = {default}" if text.endswith("?") else type.removesuffix("?")
        self.declaration = " ".join([*label, f"{self.name}: {typed}"])

    @property
    def doc(self):
        first, *rest = [line[3:] for line in self.field.doc] if self.field else [SPECIAL[self.name]]
        return [f"///   - {self.name}:{first}", *(f"///    {line}" for line in rest)]


def request_of(parameters, fixed):
    """The expression that makes the request."""
    values = [f"$0.{p.name} = {p.name}" for p in parameters if p.field] + [f"$0.{field.client_name} = {value}" for field, value in fixed]
    values += ["($0.createOnly, $0.directoryVersion) = condition.fields" for p in parameters if p.name == "condition"]
    return f".with {{ {'; '.join(values)} }}" if values else "request" if parameters else ".init()"


def function(service, method, doc, signature):
    request, response = TYPES[method.input_type], TYPES[method.output_type]
    name, inside, paging, returned = re.fullmatch(r"(\w+)\((.*)\)(?: -> (?:(all|each) )?(\w+))?", signature).groups()
    texts = [text for text in inside.split(", ") if text] + [f"page_size={PAGE_SIZE_MAX}"] * (paging == "all")
    parameters = [Parameter(text, request) for text in texts if "=" not in text]
    fixed = [(field_of(request, field), value) for field, value in (text.split("=") for text in texts if "=" in text)]
    is_keyed = any(f.described.name == "idempotency_key" for f in request.fields)
    helper = "command" if is_keyed else "write" if option(method, "writes") else "read"

    path = f"{service.name}Methods.{method.name[0].lower()}{method.name[1:]}"
    arguments = f"{path}, {request_of(parameters, fixed)}, options{'.slow' * option(method, 'slow')}"
    body, effects = f"try await client.{helper}({arguments})", " async throws(CaseClientError)"
    result, result_doc = f" -> {response.swift}", []
    if returned == "Void":
        result, body = "", f"_ = {body}"
    elif returned:
        f = field_of(response, returned)
        result, body = f" -> {f.client_type or f.type}", f"{body}.{f.client_name}"
        result_doc = ["/// - Returns:" + f.doc[0][3:], *("///  " + line[3:] for line in f.doc[1:])]
        pages = f"PagedList<{f.element}>(client, {arguments}, items: {{ $0.{f.name} }})"
        if paging == "all":
            body, doc = f"try await {pages}.collect()", [*doc, "///", "/// Reads all pages."]
        elif paging == "each":
            result, body, effects, doc = f" -> PagedList<{f.element}>", pages, "", [*doc, "///", "/// The sequence reads one page after the other, as it is iterated."]

    docs = [*doc, "/// - Parameters:", *(line for p in parameters for line in p.doc),
            f"///   - options: The {'idempotency key, ' * is_keyed}deadline and token of {'each' if paging else 'this'} call.", *result_doc]
    head = listed(f"public func {name}(", [p.declaration for p in parameters] + ["options: CaseCallOptions = CaseCallOptions()"], f"){effects}{result} {{")
    return docs + ["@discardableResult"] * bool(result and helper != "read") + head[:-1] + block(head[-1], [body])


def property_of(service):
    return service.name[0].lower() + service.name[1:]


def group(file, index, service):
    docs, name = comments(file), service.name
    functions = [function(service, m, docs((6, index, 2, i)), signature)
                 for i, m in enumerate(service.method) for signature in option(m, "function").split("; ") if signature]
    return block("extension CaseClient {", spaced([
        [f"/// The calls of the service `{name}`.", f"public var {property_of(service)}: {name} {{ {name}(client: self) }}"],
        docs((6, index)) + block(f"public struct {name}: Sendable {{", spaced([["let client: CaseClient"], *functions]))]))


def conformance(resource):
    """Adopts `DirectoryResource` through the kind's own functions."""
    def call(method, arguments):
        return [f"try await client.{property_of(resource.service)}.{option(method, 'function').split('(')[0]}({arguments}, options: options)"]
    type, rest = resource.item.element, "on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError)"
    return block(f"extension {type}: DirectoryResource {{", [
        f'public static var subject: String {{ "{resource.item.described.name.replace("_", "-")}" }}',
        *block(f"public static func all(named name: String, {rest} -> [{type}] {{", call(resource.list, "named: name")),
        *block(f"public func put(if condition: DirectoryCondition, renaming oldName: String, {rest} -> UInt64 {{",
               call(resource.put, "self, if: condition, renaming: oldName")),
        *block(f"public static func remove(_ name: String, {rest} -> UInt64 {{", call(resource.remove, "name"))])


def dates(message):
    return [[*f.doc, *block(f"public var {f.client_name}: {f.client_type} {{", [
        f"get {{ {f.client_type}(milliseconds: {f.name}) }}", f"set {{ {f.name} = newValue.milliseconds }}"])]
        for f in message.fields if f.client_type.startswith("Date")]


def sources():
    groups = [group(f, i, s) for f in FILES if module_of(f) == "CaseAPI" for i, s in enumerate(f.service)]
    yield generated("CaseClient", "Calls"), source("casecluster/v1", ["CaseAPI", "Foundation", "Primitives"], groups)
    kinds = ", ".join(f"{r.item.element}.self" for r in resources())
    every = block("extension CaseClient {", [f"package static var resources: [any DirectoryResource.Type] {{ [{kinds}] }}"])
    yield generated("CaseClient", "Resources"), source("casecluster/v1", ["CaseAPI"], [*map(conformance, resources()), every])
    extensions = [block(f"extension {t.swift} {{", spaced(dates(t))) for t in TYPES.values() if dates(t)]
    yield generated("CaseClient", "Dates"), source("casecluster/v1", ["CaseAPI", "Foundation"], extensions)


if __name__ == "__main__":
    write(sources())
