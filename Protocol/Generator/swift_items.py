"""Writes what follows from the shape of a message: the protocols of requests and pages, and all that the kinds of directory items have in common.
A new kind therefore needs no line in a switch or a list.

usage: swift_items.py [--check]
"""
import collections
import sys

from protos import FILES, module_of, option
from swift_text import block, generated, source, switch, write
from swift_types import TYPES

METHODS = [(service, method) for file in FILES if module_of(file) == "CaseAPI" for service in file.service for method in service.method]
ROWS = [row for row in TYPES[".casecluster.node.SystemRecord"].fields if option(row.described, "directory_item")]
# A kind's three methods, and its field in the request of `put`.
Resource = collections.namedtuple("Resource", "service list put remove item")


def has(message, *names):
    return set(names) <= {field.described.name for field in message.fields}


def item_of(request):
    """The field that holds the item in the request of a Put."""
    return next(field for field in request.fields if field.target)


def resources():
    """The kinds whose Put takes a `directory_version`."""
    for service, put in METHODS:
        if has(TYPES[put.input_type], "create_only", "rename_from", "directory_version"):
            item = item_of(TYPES[put.input_type])
            lists = [m for m in service.method if m.name.startswith("List") and TYPES[m.output_type].fields[0].target is item.target]
            removes = [m for m in service.method if m.name == put.name.replace("Put", "Remove", 1)]
            if not lists or not removes:
                sys.exit(f"{service.name}/{put.name}: needs a List and a Remove beside it")
            yield Resource(service, lists[0], put, removes[0], item)


def protocols():
    """The conformances to the protocols of RequestKinds.swift."""
    for request in (TYPES[name] for name in sorted({method.input_type for _, method in METHODS})):
        yield [f"extension {request.swift}: {protocol} {{}}" for protocol, field in [("KeyedRequest", "idempotency_key"), ("PagedRequest", "page_token")]
               if has(request, field)]
        if has(request, "create_only", "rename_from"):
            item = item_of(request)
            yield block(f"extension {request.swift}: PutRequest {{", [
                f'package static var itemField: String {{ "{item.described.name}" }}', f"package var item: {item.type} {{ {item.name} }}"])
            if item.target.is_stored:
                yield block(f"extension {item.element}: CallMessage {{", ["/// Creates a message with no field set.", 'public init() { self.init(name: "") }'])
    for response in (TYPES[name] for name in sorted({method.output_type for _, method in METHODS})):
        if has(response, "next_page_token"):
            yield [f"extension {response.swift}: {'DirectoryPage' if has(response, 'directory_version') else 'PagedResponse'} {{}}"]


def tables():
    """Gives each kind its table in the state, and maps between rows, subjects and types."""
    subjects = {name: value.number for name, value, _ in TYPES[".casecluster.node.AuditEvent.Subject"].values}
    if lacking := [row.described.name for row in ROWS if subjects.get(row.name) != row.number]:
        sys.exit(f"system_state.proto: the enumeration `Subject` needs a value with the name and number of the row {lacking[0]}")
    yield ["/// One table for each kind of ``DirectoryItem``.",
           *block("struct ItemTables: Sendable, Equatable {", [f"var {row.name} = Table<TextKey, {row.type}>()" for row in ROWS])]
    yield block("extension SystemState {", [f"var {row.name}Table: Table<TextKey, {row.type}> {{ tables.{row.name} }}" for row in ROWS])
    for row in ROWS:
        yield block(f"extension {row.type} {{", [
            f"package static var table: WritableKeyPath<SystemState, Table<TextKey, {row.type}>> {{ \\.tables.{row.name} }}",
            f"package var record: SystemRecord {{ .{row.name}(self) }}"])
    items = switch("self", [f"case .{row.name}(let item): item" for row in ROWS] + ["default: nil"])
    yield block("extension SystemRecord {", ["/// The item that this row holds. Nil for other rows.", *block("package var item: (any DirectoryItem)? {", items)])
    types = switch("self", [f"case .{row.name}: {row.type}.self" for row in ROWS] + ["default: nil"])
    yield block(f"extension {TYPES['.casecluster.node.AuditEvent.Subject'].swift} {{", [
        "/// The subject's kind of item. Nil for other subjects.", *block("package var itemType: (any DirectoryItem.Type)? {", types)])


def handlers():
    """Publishes the items that are stored as clients see them, and registers the calls of those that are `served`."""
    def path(resource, method):
        return f"{resource.service.name}Methods.{method.name[0].lower()}{method.name[1:]}"
    yield [f"extension {row.type}: PublishedItem {{ var message: {row.type} {{ self }} }}" for row in ROWS if row.target.is_clients]
    lines = []
    for row in (row for row in ROWS if option(row.described, "served")):
        kind = next((r for r in resources() if r.item.target is row.target), None) or sys.exit(f"{row.type}: is `served`, but has no Put")
        lines += [f"list(&router, {path(kind, kind.list)}, {row.type}.self, into: \\.{TYPES[kind.list.output_type].fields[0].name})",
                  f"put(&router, {path(kind, kind.put)}) {{ $0 }}", f"remove(&router, {path(kind, kind.remove)}, .{row.name})"]
    yield block("extension DirectoryService {", block("func registerServedItems(in router: inout RPCRouter) {", lines))


if __name__ == "__main__":
    write([(generated("CaseAPI", "Conformances"), source("casecluster/v1", ["Primitives"], protocols())),
           (generated("CaseDirectory", "Items"), source("system_state.proto", ["CaseAPI"], tables())),
           (generated("CaseServices", "Items"), source("system_state.proto", ["CaseAPI", "CaseDirectory", "RPCServer"], handlers()))])
