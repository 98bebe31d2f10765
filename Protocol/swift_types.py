"""Writes the nodes' Swift types from Protocol/casecluster/node/*.proto. Protocol/types.md has the rules.

usage: swift_types.py [--check]      with --check nothing is written, and a file that is out of date is an error
Needs grpcio-tools, for its protoc.
"""
import functools
import importlib
import pathlib
import re
import sys
import tempfile

import grpc_tools.protoc
from google.protobuf import descriptor_pb2

ROOT = pathlib.Path(__file__).resolve().parent.parent
# From the bottom up. A type of the clients' protocol goes into the first module that uses it.
MODULES = ["CaseModel", "CoordinatorCore", "CaseStore", "ShardRuntime", "CaseBackup", "CaseFeatures"]
PB = descriptor_pb2.FieldDescriptorProto
SCALARS = {
    PB.TYPE_BOOL: ("Bool", "false"), PB.TYPE_STRING: ("String", '""'), PB.TYPE_BYTES: ("[UInt8]", "[]"),
    PB.TYPE_UINT32: ("UInt32", "0"), PB.TYPE_UINT64: ("UInt64", "0"), PB.TYPE_INT64: ("Int64", "0"),
}
TYPES = {}  # By their full names.


def compile_protos():
    """Returns the files with their comments, and the Python module that knows our options."""
    with tempfile.TemporaryDirectory() as out:
        common = pathlib.Path(grpc_tools.__file__).parent / "_proto"
        files = sorted(map(str, ROOT.glob("Protocol/casecluster/*/*.proto")))
        flags = [f"-I{ROOT}/Protocol", f"-I{common}", f"--python_out={out}", f"-o{out}/set", "--include_source_info"]
        if grpc_tools.protoc.main(["protoc", *flags, *files]):
            sys.exit(1)
        sys.path.insert(0, out)
        options = importlib.import_module("casecluster.v1.options_pb2")
        return descriptor_pb2.FileDescriptorSet.FromString(pathlib.Path(out, "set").read_bytes()).file, options


FILES, OPTIONS = compile_protos()


def option(described, name):
    return described.options.Extensions[getattr(OPTIONS, name)]


def camel(name):
    first, *rest = name.lower().split("_")
    return first + "".join(word.upper() if word in ("id", "ai", "url") else word.capitalize() for word in rest)


def block(head, lines, end="}"):
    return [head, *("    " + line if line else "" for line in lines), end]


def switch(subject, lines):
    return [f"switch {subject} {{", *lines, "}"]


def listed(head, items, end=")"):
    return block(head, [item + "," for item in items[:-1]] + items[-1:], end)


class Field:
    def __init__(self, described, doc):
        self.described, self.doc, self.number, self.name = described, doc, described.number, camel(described.name)
        self.shape = "repeated" if described.label == PB.LABEL_REPEATED else "optional" if described.proto3_optional else "plain"
        self.wrapper, self.since = option(described, "swift"), option(described, "since")
        self.label = "" if option(described, "unlabeled") else f"{self.name}: "

    @property
    def target(self):
        """The message or enumeration of ours that the field holds, unless a Swift type wraps it."""
        return None if self.wrapper else TYPES.get(self.described.type_name)

    @property
    def scalar(self):
        """The Swift type and zero of a number, a text or bytes."""
        return SCALARS[self.described.type]

    @property
    def element(self):
        if not self.described.type_name and self.described.type not in SCALARS:
            sys.exit(f"{self.described.name}: {PB.Type.Name(self.described.type)} is not supported")
        return self.wrapper or (self.target.swift if self.target else SCALARS[self.described.type][0])

    @property
    def type(self):
        return {"plain": "{}", "optional": "{}?", "repeated": "[{}]"}[self.shape].format(self.element)

    @property
    def parameter(self):
        zero = None if self.wrapper or self.target else SCALARS[self.described.type][1]
        default = option(self.described, "preset") or {"plain": zero, "optional": "nil", "repeated": "[]"}[self.shape]
        has_default = default and not option(self.described, "explicit")
        return f"{'' if self.label else '_ '}{self.name}: {self.type}" + (f" = {default}" if has_default else "")

    @property
    def read(self):
        return f"try reader.{self.shape}({self.number})"

    def write(self, value):
        return f"writer.{self.shape}({self.number}, {value})"

    def equal(self, left, right):
        return f"{left}.hasSameBytes(as: {right})" if self.element == "String" else f"{left} == {right}"

    def each(self, value, statement):
        """Runs a statement on the value or values; `{}` stands for one of them."""
        head = {"optional": f"if let item = {value}", "repeated": f"for item in {value}"}.get(self.shape)
        return f"{head} {{ {statement.format('item')} }}" if head else statement.format(value)

    def versions(self, value, is_member=False):
        """Statements that raise `needed` to the version that the value needs."""
        lines = []
        if self.since and not is_member:
            if self.shape == "plain" and (self.described.type_name or self.wrapper in ("CaseID", "SHA256Digest")):
                sys.exit(f"{self.described.name}: must be optional, since older data lacks it and its type has no default")
            is_set = {"plain": "!{}.isProtoDefault", "optional": "{} != nil", "repeated": "!{}.isEmpty"}[self.shape]
            lines.append(f"if {is_set.format(value)} {{ needed = max(needed, {self.since}) }}")
        held = TYPES.get(self.described.type_name)
        if held and held.is_versioned and not self.wrapper.startswith("PB"):
            raw = ".rawValue" if self.wrapper else ""
            lines.append(self.each(value, f"needed = max(needed, {{}}{raw}.versionNeeded)"))
        return lines


class Type:
    def __init__(self, described, file, parent, path, docs):
        self.described, self.parent, self.name, self.doc = described, parent, described.name, docs(path)
        self.swift = f"{parent.swift}.{self.name}" if parent else self.name
        self.is_clients = file.package == "casecluster.v1"
        self.home = None if self.is_clients else file
        self.fields, self.nested = [], []
        TYPES[f".{file.package}.{self.swift}"] = self


class Enumeration(Type):
    def __init__(self, described, file, parent, path, docs):
        super().__init__(described, file, parent, path, docs)
        prefix = len(described.value[0].name) - len("UNSPECIFIED")
        self.values = [(camel(v.name[prefix:]), v, docs(path + (2, i))) for i, v in enumerate(described.value) if v.number]
        self.later = [(name, option(v, "value_since")) for name, v, _ in self.values if option(v, "value_since")]
        self.is_versioned = bool(self.later)

    def declaration(self):
        body = ["package typealias RawValue = UInt8", ""]
        body += [line for name, value, doc in self.values for line in [*doc, f"case {name} = {value.number}"]]
        if self.later:
            cases = [f"case .{name}: {version}" for name, version in self.later] + ["default: .first"]
            body += ["", *block("package var versionNeeded: ClusterVersion {", switch("self", cases))]
        return self.doc + block(f"package enum {self.name}: UInt8, CaseIterable, Sendable, ProtoWrapper {{", body)

    def bridge(self):
        body = [f"package init(_ value: {self.name}) {{ self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }}"]
        return block(f"extension PB{self.name}: SharedEnumeration {{", body) if self.is_clients else []


class Message(Type):
    """Becomes a struct."""
    keyword = "struct"

    def __init__(self, described, file, parent, path, docs):
        super().__init__(described, file, parent, path, docs)
        self.fields = [Field(field, docs(path + (2, i))) for i, field in enumerate(described.field)]
        self.ascending = sorted(self.fields, key=lambda field: field.number)
        self.nested = [Enumeration(e, file, self, path + (4, i), docs) for i, e in enumerate(described.enum_type)]
        self.nested += [message(m, file, self, path + (3, i), docs) for i, m in enumerate(described.nested_type)]

    @functools.cached_property
    def is_versioned(self):
        return any(field.since or field.versions("") for field in self.fields)

    def declaration(self):
        parts = self.members() + [
            block("package func writeFields(to writer: inout ProtoWriter) {", self.writing()),
            block("package init(fields reader: inout ProtoReader) throws(DecodingFault) {", self.reading()),
        ]
        if comparing := self.comparing():
            parts.append(block("package static func == (left: Self, right: Self) -> Bool {", comparing))
        if self.is_versioned:
            body = ["var needed = ClusterVersion.first", *self.versions(), "return needed"]
            parts.append(block("package var versionNeeded: ClusterVersion {", body))
        body = [line for part in parts for line in ["", *part]][1:]
        return self.doc + block(f"package {self.keyword} {self.name}: Hashable, Sendable, ProtoMessage {{", body)

    def members(self):
        head = listed("package init(", [f.parameter for f in self.fields], ") {")
        parts = [nested.declaration() for nested in self.nested] + [
            [line for f in self.fields for line in [*f.doc, f"package var {f.name}: {f.type}"]],
            head[:-1] + block(head[-1], [f"self.{f.name} = {f.name}" for f in self.fields]),
        ]
        if shown := [f.label + f.name for f in self.fields if option(f.described, "customer")]:
            parts.append(["/// A copy of the fields that the customer may read.",
                          *block("package var customerFields: Self {", listed("Self(", shown))])
        return parts

    def writing(self):
        return [f.write(f"self.{f.name}") for f in reversed(self.ascending)]

    def reading(self):
        return [f"self.{f.name} = {f.read}" for f in self.ascending]

    def comparing(self):
        """Empty without texts: Swift's own comparison is right then."""
        tests = [f"guard {f.equal('left.' + f.name, 'right.' + f.name)} else {{ return false }}" for f in self.fields]
        return tests + ["return true"] if any(f.element == "String" for f in self.fields) else []

    def versions(self):
        return [line for f in self.fields for line in f.versions(f"self.{f.name}")]

    def bridge(self):
        """An initializer of the clients' message that copies the fields of the same name."""
        name = self.name if self.is_clients else option(self.described, "shown_as")
        if not name:
            return []
        body = ["self.init()", *self.copying({f.name for f in TYPES[f".casecluster.v1.{name}"].fields})]
        # A record with fields for staff is not for other modules to show as it is.
        access = "" if any(option(f.described, "customer") for f in self.fields) else "package "
        return block(f"extension PB{name} {{", block(f"{access}init(_ value: {self.swift}) {{", body))

    def copying(self, shown):
        def store(f):
            return f"self.{f.name}.append({for_clients(f)})" if f.shape == "repeated" else f"self.{f.name} = {for_clients(f)}"
        return [f.each(f"value.{f.name}", store(f)) for f in self.fields if f.name in shown]


def for_clients(field):
    if field.target or re.fullmatch(r"U?Int\d*", field.wrapper):
        return ".init({})"
    return {"": "{}", "CaseID": "{}.description", "SHA256Digest": ".init({}.bytes)"}.get(field.wrapper, "{}.rawValue")


class Choice(Message):
    """A message that is one oneof. Becomes an enum; the fields of a nested message become a case's associated values."""
    keyword = "enum"

    def is_spread(self, member):
        return member.target and (member.target.parent is self or member.target.name == "Nothing")

    def values(self, member):
        return member.target.fields if self.is_spread(member) else [] if member.element == "Bool" else [member]

    def pattern(self, member, name, used=lambda value: True):
        names = ", ".join(f"let {name}{v.number}" if used(v) else "_" for v in self.values(member))
        return f".{member.name}" + (f"({names})" if names else "")

    def declaration(self):
        protocol = option(self.described, "members_adopt")
        if not protocol:
            return super().declaration()
        table = listed(f"static let members: [UInt64: any {protocol}.Type] = [", [f"{m.number}: {m.type}.self" for m in self.fields], "]")
        numbers = [f"extension {m.type} {{ static let fieldNumber: UInt64 = {m.number} }}" for m in self.fields]
        return self.doc + block(f"enum {self.name} {{", table) + ["", *numbers]

    def members(self):
        cases = []
        for m in self.fields:
            presets = {v: f" = {option(v.described, 'preset')}" for v in self.values(m) if option(v.described, "preset")}
            values = ", ".join(("" if v is m else v.label) + v.type + presets.get(v, "") for v in self.values(m))
            cases += [*m.doc, "indirect " * option(m.described, "indirect") + f"case {m.name}" + (f"({values})" if values else "")]
        numbers = switch("self", [f"case .{m.name}: {m.number}" for m in self.fields])
        return [cases, ["/// The number of the member that is set.", *block("package var fieldNumber: UInt8 {", numbers)]]

    def writing(self):
        lines = []
        for m in self.fields:
            if self.is_spread(m):
                body = ["let end = writer.count", *(v.write(f"value{v.number}") for v in reversed(m.target.ascending)),
                        f"writer.nest({m.number}, since: end)"]
            else:
                body = [f"writer.put({m.number}, {f'value{m.number}' if self.values(m) else 'true'})"]
            lines += block(f"case {self.pattern(m, 'value')}:", body)[:-1]
        return switch("self", lines)

    def reading(self):
        lines = []
        for m in self.fields:
            if self.is_spread(m):
                if m.target.fields != m.target.ascending:
                    sys.exit(f"{m.target.swift}: declare its fields in the order of their numbers")
                values = ", ".join(v.label + v.read for v in m.target.fields)
                body = ["let outer = try reader.enter()", f"self = .{m.name}" + (f"({values})" if values else ""),
                        "try reader.leave(outer)", "try reader.advance()"]
            elif self.values(m):
                body = [f"self = .{m.name}(try reader.take())"]
            else:
                body = [f'guard try reader.take() else {{ throw reader.fault("{m.name} is false") }}', f"self = .{m.name}"]
            lines += block(f"case {m.number}:", body)[:-1]
        return switch("reader.field", lines + ["default: throw reader.unexpected"])

    def comparing(self):
        if not any(v.element == "String" for m in self.fields for v in self.values(m)):
            return []
        cases = [f"case ({self.pattern(m, 'left')}, {self.pattern(m, 'right')}): return "
                 + " && ".join(v.equal(f"left{v.number}", f"right{v.number}") for v in self.values(m))
                 for m in self.fields if self.values(m)]
        return ["guard left.fieldNumber == right.fieldNumber else { return false }",
                *switch("(left, right)", cases + ["default: return true"])]

    def versions(self):
        lines = []
        for m in self.fields:
            def inner(value):
                return value.versions(f"value{value.number}", is_member=value is m)
            body = [f"needed = {m.since}"] * bool(m.since) + [line for v in self.values(m) for line in inner(v)]
            lines += block(f"case {self.pattern(m, 'value', inner)}:", body or ["break"])[:-1]
        return switch("self", lines)

    def copying(self, shown):
        def value(m):
            return for_clients(m).format(f"value{m.number}") if self.values(m) else "true"
        return switch("value", [f"case {self.pattern(m, 'value')}: self.{m.name} = {value(m)}" for m in self.fields])


def message(described, file, *place):
    members = [field for field in described.field if field.HasField("oneof_index") and not field.proto3_optional]
    if option(file, "module") and (described.options.map_entry or 0 < len(members) < len(described.field)):
        sys.exit(f"{described.name}: maps, and a oneof beside other fields, are not supported")
    return (Choice if members else Message)(described, file, *place)


def load(file):
    comments = {tuple(place.path): place.leading_comments for place in file.source_code_info.location}

    def docs(path):
        return ["///" + line for line in comments.get(path, "").splitlines()]
    for i, described in enumerate(file.enum_type):
        Enumeration(described, file, None, (5, i), docs)
    for i, described in enumerate(file.message_type):
        message(described, file, None, (4, i), docs)


def adopt(type, file):
    """Gives the clients' types that a type uses a home in its file, unless they have one."""
    for used in (field.target for field in type.fields):
        if used and not used.home:
            used.home = file
            adopt(used, file)


def source(origin, imports, parts):
    head = [f"// Written by Protocol/generate from {origin}. Do not edit.", "", *(f"import {name}" for name in sorted(imports))]
    return "\n\n".join("\n".join(part) for part in [head, *parts] if part) + "\n"


def sources():
    for file in sorted((f for f in FILES if option(f, "module")), key=lambda f: MODULES.index(option(f, "module"))):
        module = option(file, "module")
        for type in [t for t in TYPES.values() if t.home is file]:
            adopt(type, file)
        own = [t for t in TYPES.values() if t.home is file]
        imports = {"ClusterPrimitives", *MODULES[:MODULES.index(module)]}
        imports |= {"CaseProtocol" for t in own for f in t.fields if f.wrapper.startswith("PB")}
        path = f"Sources/{module}/Generated/{pathlib.Path(file.name).stem}.proto.swift"
        yield path, source(file.name, imports, [t.declaration() for t in own if not t.parent and t.name != "Nothing"])
    bridges = [t.bridge() for t in TYPES.values() if t.home]
    yield "Sources/CaseProtocol/Generated/Bridges.swift", source("casecluster/node", ["ClusterPrimitives", *MODULES[:2]], bridges)


def write(files):
    for name, text in files:
        target = ROOT / name
        if not target.exists() or target.read_text() != text:
            if "--check" in sys.argv:
                sys.exit(f"{name} is out of date: run Protocol/generate")
            target.parent.mkdir(exist_ok=True)
            target.write_text(text)


for described in FILES:
    load(described)
if __name__ == "__main__":
    write(sources())
