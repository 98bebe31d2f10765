"""Writes the check of every client request against the limits that its fields declare, and those limits as Swift constants.
Also writes `visitCaseIDs`, through which a node replaces case numbers with IDs.

usage: swift_limits.py [--check]

Fails if a text, bytes or list that a request can hold has no limit. `Size` and `Items` in options.proto name the limits.
"""
import sys

from protos import FILES, OPTIONS, module_of, option
from swift_text import block, camel, generated, source, switch, write
from swift_types import PB, TYPES, CallMessage, Choice, Message

ADVICE = """Every text, bytes field and list of a request needs a limit. Write it before the semicolon, as in:
    string tag = 1 [(max_size) = NAME];
    repeated string tags = 2 [(max_size) = NAME, (max_items) = LIST];
    repeated NamedValue fields = 3 [(max_items) = LIST];
The file must import "casecluster/v1/options.proto", which explains the limits. Then run Protocol/generate again."""


def in_requests():
    """The requests of the clients' services, and the messages that they hold."""
    found = {}

    def visit(message):
        if isinstance(message, Message) and message.full_name not in found:
            found[message.full_name] = message
            for field in message.fields:
                visit(field.target)
    for method in (m for file in FILES if module_of(file) == "CaseAPI" for service in file.service for m in service.method):
        visit(TYPES[method.input_type])
    return [found[name] for name in sorted(found)]


def missing(field):
    """The options that the field lacks."""
    needs = {"max_size": field.described.type in (PB.TYPE_STRING, PB.TYPE_BYTES), "max_items": field.shape == "repeated"}
    return [f"({name})" for name, is_needed in needs.items() if is_needed and not option(field.described, name)]


def checks(field, value):
    """The statements that check `value`, which has the field's type."""
    name, size, is_list = f'"{field.described.name}"', option(field.described, "max_size"), field.shape == "repeated"
    lines = [f"try LimitCheck.items({value}.count, {name}, max: {option(field.described, 'max_items')})"] * is_list
    count = ".rawValue" * bool(field.wrapper) + (".utf8.count" if field.described.type == PB.TYPE_STRING else ".count")
    if size and is_list:
        lines.append(f"try LimitCheck.sizes({value}, {name}, max: {size}) {{ $0{count} }}")
    elif size:
        lines.append(f"try LimitCheck.size({value}{f'?{count} ?? 0' if field.shape == 'optional' else count}, {name}, max: {size})")
    elif field.client_type.startswith("Date"):
        lines.append(f"try LimitCheck.time({value}, {name})")
    elif field.described.type_name == ".casecluster.v1.NamedValue":
        lines.append(f"try LimitCheck.pairs({value}, {name}) {{ $0.name }}")
    elif isinstance(field.target, Message) and body(field.target):
        lines.append(f"try LimitCheck.message{'s' * is_list}({value}, {name})")
    return lines


def body(message):
    lines = [line for f in message.fields if not f.is_member for line in checks(f, f"self.{f.name}")]
    members = [(f.name, check) for f in message.fields if f.is_member for check in checks(f, "value")]
    if members and isinstance(message, CallMessage):
        lines += switch(f"self.{message.choice_name}", [f"case .{name}(let value): {check}" for name, check in members] + ["default: break"])
    elif isinstance(message, Choice):
        lines += [f"if case .{name}(let value) = self {{ {check} }}" for name, check in members]
    return lines


def visits(message):
    """The statements that pass every text that names a case to `visit`."""
    lines = []
    for f in message.fields:
        if f.client_type.startswith("CaseID"):
            lines.append(f"visit(&self.{f.name})")
        elif not (isinstance(f.target, CallMessage) and visits(f.target)):
            continue
        elif f.is_member:
            choice = f"self.{message.choice_name}"
            lines += block(f"if case .{f.name}(var value)? = {choice} {{", ["value.visitCaseIDs(visit)", f"{choice} = .{f.name}(value)"])
        elif f.shape == "repeated":
            lines.append(f"for index in self.{f.name}.indices {{ self.{f.name}[index].visitCaseIDs(visit) }}")
        else:
            lines.append(f"self.{f.name}{'?' * (f.shape == 'optional')}.visitCaseIDs(visit)")
    return lines


def constants():
    return [f"package static let {camel(name)}{suffix} = {number}"
            for limits, suffix in [(OPTIONS.Size, "BytesMax"), (OPTIONS.Items, "Max")] for name, number in limits.items() if number]


def main():
    messages = in_requests()
    faults = [f"Protocol/{m.file.name}: {m.described.name}.{f.described.name} lacks {' and '.join(missing(f))}"
              for m in messages for f in m.fields if missing(f)]
    if faults:
        sys.exit("\n".join([*faults, ADVICE, f"Sizes: {', '.join(OPTIONS.Size.keys()[1:])}", f"Items: {', '.join(OPTIONS.Items.keys()[1:])}"]))
    parts = [["/// The limits of requests' fields, from `Size` and `Items` in options.proto.", *block("package enum RequestLimits {", constants())]]
    parts += [block(f"extension {m.swift} {{", block("public func checkLimits() throws(RequestFault) {", body(m))) for m in messages if body(m)]
    parts += [block(f"extension {m.swift} {{", block("public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {", visits(m)))
              for m in messages if visits(m)]
    write([(generated("CaseAPI", "Limits"), source("casecluster/v1", ["Primitives"], parts))])


if __name__ == "__main__":
    main()
