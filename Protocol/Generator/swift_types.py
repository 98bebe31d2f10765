"""Writes the Swift types of all .proto files. Protocol/Specs/types.md has the rules.

usage: swift_types.py [--check]      with --check nothing is written, and a file that is out of date is an error
"""
import functools
import json
import pathlib
import re
import sys
import textwrap

from google.protobuf import descriptor_pb2

from protos import FILES, ROOT, comments, module_of, option
from swift_text import block, camel, declared, generated, listed, source, spaced, switch, write

# The modules whose messages are stored together with the clients' types that they hold. Those types are read as strictly.
STORING_MODULES = ["CaseModel", "CaseDirectory", "CaseCoordinator"]
PB = descriptor_pb2.FieldDescriptorProto
SCALARS = {
    PB.TYPE_BOOL: ("Bool", "false"), PB.TYPE_STRING: ("String", '""'), PB.TYPE_BYTES: ("[UInt8]", "[]"),
    PB.TYPE_UINT32: ("UInt32", "0"), PB.TYPE_UINT64: ("UInt64", "0"), PB.TYPE_INT64: ("Int64", "0"),
    PB.TYPE_INT32: ("Int32", "0"), PB.TYPE_FIXED32: ("Fixed32", "Fixed32(0)"),
}
# A larger message keeps its fields on the heap. Copying it inline takes a retain for each text, and that code is
# repeated in every type that holds the message.
INLINE_WORDS_MAX = 20
TYPES = {}  # By their full names.


class Field:
    def __init__(self, described, doc):
        self.described, self.doc, self.number, self.name = described, doc, described.number, camel(described.name)
        self.shape = "repeated" if described.label == PB.LABEL_REPEATED else "optional" if described.proto3_optional else "plain"
        self.wrapper, self.since = option(described, "swift"), option(described, "since")
        self.is_member = described.HasField("oneof_index") and not described.proto3_optional
        # Users of the client see such a field as a computed property. The stored one has the wire's type, and a name that says so.
        self.client_name, self.client_type = self.name, option(described, "client")
        if self.client_type:
            self.name += {PB.TYPE_STRING: "Text", PB.TYPE_INT64: "Ms", PB.TYPE_ENUM: "IfKnown"}[described.type]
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
    def words(self):
        """An estimate of the field's size in memory, in words of eight bytes."""
        if self.shape == "repeated" or option(self.described, "indirect"):
            return 1
        if isinstance(self.target, Message):
            return 1 if self.target.is_boxed else self.target.words
        return 2 if self.described.type == PB.TYPE_STRING else 1

    @property
    def parameter(self):
        zero = None if self.wrapper or self.target else SCALARS[self.described.type][1]
        default = option(self.described, "preset") or {"plain": zero, "optional": "nil", "repeated": "[]"}[self.shape]
        has_default = default and not option(self.described, "explicit")
        return f"{'' if self.label else '_ '}{self.name}: {self.type}" + (f" = {default}" if has_default else "")

    @property
    def read(self):
        return f"try reader.{self.shape}({self.number})"

    def access(self, level):
        """Only the package sees the text of an id, and the milliseconds of a time."""
        return "package" if level == "public" and self.client_type and not self.target else level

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
        if held and held.is_versioned:
            raw = ".rawValue" if self.wrapper else ""
            lines.append(self.each(value, f"needed = max(needed, {{}}{raw}.versionNeeded)"))
        return lines


class Type:
    def __init__(self, described, file, parent, path, docs):
        self.described, self.parent, self.doc, self.file = described, parent, docs(path), file
        self.is_clients = not option(file, "module")
        self.access = "public" if module_of(file) == "CaseAPI" else "package"
        self.fields, self.nested = [], []
        self.full_name = f"{parent.full_name if parent else '.' + file.package}.{described.name}"
        self.is_stored = not self.is_clients or self.full_name in SHARED
        TYPES[self.full_name] = self

    @property
    def name(self):
        """A type of the nodes gets the suffix `Record` if a type of the clients has its name."""
        name = self.described.name
        return name + "Record" * (not self.parent and not self.is_clients and f".casecluster.v1.{name}" in TYPES)

    @property
    def swift(self):
        return f"{self.parent.swift}.{self.name}" if self.parent else self.name


class Enumeration(Type):
    can_be_unknown = True

    def __init__(self, described, file, parent, path, docs):
        super().__init__(described, file, parent, path, docs)
        prefix = max(0, len(described.value[0].name) - len("UNSPECIFIED"))
        # In an optional field, Swift would take `.none` for nil.
        self.values = [(re.sub("^none$", "nothing", camel(v.name[prefix:])), v, docs(path + (2, i))) for i, v in enumerate(described.value) if v.number]
        # An action's label is its key in `ExecuteRequest`.
        separator = "_" if described.name == "ActionName" else "-"
        self.labels = [f'case .{name}: "{v.name[prefix:].lower().replace("_", separator)}"' for name, v, _ in self.values]
        self.later = [(name, option(v, "value_since")) for name, v, _ in self.values if option(v, "value_since")]
        self.is_versioned = bool(self.later)

    def declaration(self):
        body = [f"{self.access} typealias RawValue = UInt8", ""]
        body += [line for name, value, doc in self.values for line in [*doc, f"case {name} = {value.number}"]]
        body += ["", *block(f"{self.access} var label: String {{", switch("self", self.labels))]
        if self.later:
            cases = [f"case .{name}: {version}" for name, version in self.later] + ["default: .first"]
            body += ["", *block(f"{self.access} var versionNeeded: ClusterVersion {{", switch("self", cases))]
        return self.doc + block(f"{self.access} enum {self.name}: UInt8, ProtoEnumeration {{", body)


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

    @property
    def can_be_unknown(self):
        """True if a newer node may send a value that this type cannot hold."""
        return self.is_stored and (self.keyword == "enum" or any(f.target and f.target.can_be_unknown for f in self.fields))

    @functools.cached_property
    def words(self):
        return sum(f.words for f in self.fields if not f.is_member) + max((f.words for f in self.fields if f.is_member), default=0)

    @property
    def is_boxed(self):
        return self.keyword == "struct" and self.words > INLINE_WORDS_MAX

    def declaration(self):
        parts = self.boxed() if self.is_boxed else self.members(self.access) + self.coding(self.access)
        if self.is_clients and self.fields:
            names = ", ".join(f'{f.number}: "{f.described.name}"' for f in self.fields)
            parts.append([f"{self.access} static var fieldNames: KeyValuePairs<UInt64, String> {{ [{names}] }}"])
        protocols = ("ProtoMessage" if self.is_stored else "CallMessage") + ", CustomReflectable" * self.is_boxed
        head = f"{self.access} {self.keyword} {self.name}: Hashable, Sendable, {protocols} {{"
        return self.doc + block(head, spaced(self.types() + parts + self.client_fields() + self.customer_fields()))

    def boxed(self):
        """Members that forward to a struct in a `Box`, which is copied on write."""
        access, parameters = self.access, self.parameters()
        accessors = [line for level, name, type, doc in self.properties() for line in [*doc, *block(f"{level} var {declared(name)}: {type} {{", [
            f"get {{ box.value.{name} }}", f"_modify {{ Box.makeUnique(&box); yield &box.value.{name} }}"])]]
        values = ", ".join(f.label + f.name for f in parameters)
        return [
            block("struct Fields: Hashable, Sendable {", spaced(self.members("internal") + self.coding("internal"))),
            ["var box: Box<Fields>"], accessors, self.initializer(access, [f"box = Box(Fields({values}))"]),
            [f"{access} func writeFields(to writer: inout ProtoWriter) {{ box.value.writeFields(to: &writer) }}",
             f"{access} init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {{ box = Box(try Fields(fields: &reader)) }}",
             f"{access} static func == (left: Self, right: Self) -> Bool {{ left.box.value == right.box.value }}",
             f"{access} func hash(into hasher: inout Hasher) {{ box.value.hash(into: &hasher) }}",
             f"{access} var customMirror: Mirror {{ Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }}",
             *[f"{access} var versionNeeded: ClusterVersion {{ box.value.versionNeeded }}"] * self.is_versioned]]

    def coding(self, access):
        parts = [
            block(f"{access} func writeFields(to writer: inout ProtoWriter) {{", self.writing()),
            block(f"{access} init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {{", self.reading()),
        ]
        if comparing := self.comparing():
            parts.append(block(f"{access} static func == (left: Self, right: Self) -> Bool {{", comparing))
        if self.is_versioned:
            body = ["var needed = ClusterVersion.first", *self.versions(), "return needed"]
            parts.append(block(f"{access} var versionNeeded: ClusterVersion {{", body))
        return parts

    def types(self):
        return [nested.declaration() for nested in self.nested]

    def properties(self):
        return [(self.access, f.name, f.type, f.doc) for f in self.fields]

    def parameters(self):
        return self.fields

    def initializer(self, access, body):
        head = listed(f"{access} init(", [f.parameter for f in self.parameters()], ") {")
        return head[:-1] + block(head[-1], body)

    def members(self, access):
        stored = [line for f in self.fields for line in [*f.doc * (not self.is_boxed), f"{access} var {declared(f.name)}: {f.type}"]]
        return [stored, self.initializer(access, [f"self.{f.name} = {f.name}" for f in self.fields])]

    def client_fields(self):
        """The properties of the option `client`. swift_client.py writes those that need Foundation."""
        def accessors(f):
            if f.target:
                return [f"get {{ {f.name} ?? ({option(f.described, 'preset')}) }}", f"set {{ {f.name} = newValue }}"]
            if f.client_type == "CaseID?":
                return [f"get {{ CaseID({f.name}) }}", f'set {{ {f.name} = newValue?.description ?? "" }}']
            return [f"get {{ CaseID({f.name}) ?? .zero }}", f"set {{ {f.name} = newValue.description }}"]
        return [[*f.doc, *block(f"public var {f.client_name}: {f.client_type} {{", accessors(f))]
                for f in self.fields if f.client_type and not f.client_type.startswith("Date")]

    def customer_fields(self):
        shown = [f.label + f.name for f in self.fields if option(f.described, "customer")]
        return [["/// A copy of the fields that the customer may read.",
                 *block("package var customerFields: Self {", listed("Self(", shown))]] * bool(shown)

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

    def view(self):
        """An initializer of the clients' message that copies the fields of the same name."""
        view = TYPES[f".casecluster.v1.{option(self.described, 'shown_as')}"]
        shown = {f.client_name: f for f in view.fields}
        body = ["self.init()"]
        for f in (f for f in self.fields if f.name in shown):
            if f.element == shown[f.name].element and (f.shape != "optional" or shown[f.name].shape == "optional"):
                body.append(f"self.{shown[f.name].name} = value.{f.name}")
            else:
                item = "{}" if f.element == shown[f.name].element else ".init({})" if f.target else \
                    "{}.description" if f.wrapper == "CaseID" else "{}.rawValue"
                body.append(f.each(f"value.{f.name}", f"self.{shown[f.name].name}" + (f".append({item})" if f.shape == "repeated" else f" = {item}")))
        # A record with fields for staff is not for other modules to show as it is.
        access = "" if any(option(f.described, "customer") for f in self.fields) else "package "
        return block(f"extension {view.swift} {{", block(f"{access}init(_ value: {self.swift}) {{", body))


class CallMessage(Message):
    """A message that is never stored. Becomes a struct in which every field may be missing."""

    def __init__(self, *place):
        super().__init__(*place)
        self.choice = [f for f in self.fields if f.is_member]
        self.choice_name = camel(self.described.oneof_decl[0].name) if self.choice else None
        if self.choice and any(self.choice[0].number < f.number < max(m.number for m in self.choice) for f in self.fields if not f.is_member):
            sys.exit(f"{self.name}: a field's number lies between those of the oneof")
        self.ascending = [f for f in self.ascending if not f.is_member or f is self.choice[0]]

    def types(self):
        cases = [line for m in self.choice for line in [*m.doc, f"case {m.name}({m.type})"]]
        return super().types() + ([block(f"{self.access} enum {self.choice_type}: Hashable, Sendable {{", cases)] if cases else [])

    @property
    def choice_type(self):
        return self.choice_name[0].upper() + self.choice_name[1:]

    def properties(self):
        choice = [(self.access, self.choice_name, f"{self.choice_type}?", [])] if self.choice else []
        return choice + [(f.access(self.access), f.name, f.type, f.doc) for f in self.fields if not f.is_member]

    def parameters(self):
        return []

    def members(self, access):
        stored = [f"{access} var {self.choice_name}: {self.choice_type}?"] if self.choice else []
        for f in (f for f in self.fields if not f.is_member):
            zero = {"optional": "", "repeated": " = []"}.get(f.shape, " = " + (".init()" if f.target else "" if f.described.type_name else f.scalar[1]))
            stored += [*f.doc * (not self.is_boxed), f"{f.access(access)} var {declared(f.name)}: {f.type}{zero}"]
        return [stored, [f"{access} init() {{}}"]]

    def writing(self):
        def lines(f):
            if f.is_member:
                return switch(f"self.{self.choice_name}", [f"case .{m.name}(let value): writer.put({m.number}, value)" for m in self.choice] + ["case nil: break"])
            return [f"writer.unlessEmpty({f.number}, self.{f.name})" if f.target and f.shape == "plain" else f.write(f"self.{f.name}")]
        return [line for f in reversed(self.ascending) for line in lines(f)]

    def reading(self):
        def lines(f):
            if f.is_member:
                cases = [f"case {m.number}: self.{self.choice_name} = .{m.name}(try reader.take())" for m in self.choice]
                return [f"_ = try reader.reaches({min(m.number for m in self.choice)})", *switch("reader.field", cases + ["default: break"]),
                        f"try reader.endOneOf({sorted(m.number for m in self.choice)})"]
            if f.target and f.shape == "plain":
                return [f"if let value: {f.type} = try reader.optional({f.number}) {{ self.{f.name} = value }}"]
            if f.target and f.target.can_be_unknown and (f.shape == "optional" or isinstance(f.target, Message)):
                return [f"self.{f.name} = try reader.{'known' if f.shape == 'optional' else 'allKnown'}({f.number})"]
            return [f"self.{f.name} = {f.read}"]
        return [line for f in self.ascending for line in lines(f)]

    def comparing(self):
        return []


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

    def types(self):
        return []

    def members(self, access):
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
                body = [f'guard try reader.take() else {{ throw reader.malformed({m.number}, "must be true") }}', f"self = .{m.name}"]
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


def message(described, file, *place):
    members = [field for field in described.field if field.HasField("oneof_index") and not field.proto3_optional]
    is_stored = option(file, "module") or f".{file.package}.{described.name}" in SHARED
    if described.options.map_entry or is_stored and 0 < len(members) < len(described.field):
        sys.exit(f"{described.name}: maps, and a oneof beside other fields, are not supported")
    return (CallMessage if not is_stored else Choice if members else Message)(described, file, *place)


def load(file):
    docs = comments(file)
    for i, described in enumerate(file.enum_type):
        Enumeration(described, file, None, (5, i), docs)
    for i, described in enumerate(file.message_type):
        message(described, file, None, (4, i), docs)


def shared_types():
    """The clients' types that the nodes store."""
    messages = {f".{file.package}.{m.name}": m for file in FILES for m in file.message_type}
    found = set()

    def visit(described):
        for nested in described.nested_type:
            visit(nested)
        for name in (field.type_name for field in described.field):
            if name.startswith(".casecluster.v1.") and name not in found:
                found.add(name)
                if name in messages:
                    visit(messages[name])
    for file in (f for f in FILES if module_of(f) in STORING_MODULES):
        for described in file.message_type:
            visit(described)
    return found


def methods(file, service):
    def method(m):
        types = ", ".join(TYPES[name].swift for name in (m.input_type, m.output_type))
        return f'package static let {m.name[0].lower()}{m.name[1:]} = ProtocolMethod<{types}>(path: "/{file.package}.{service.name}/{m.name}")'
    return [f"/// The methods of `{file.package}.{service.name}`.", *block(f"package enum {service.name}Methods {{", [method(m) for m in service.method])]


def descriptor(file):
    """A file as reflection returns it."""
    plain = descriptor_pb2.FileDescriptorProto.FromString(file.SerializeToString())
    plain.ClearField("source_code_info")
    names = [f"{file.package}.{part.name}" for part in [*file.message_type, *file.enum_type, *file.extension]]
    return listed("ProtocolFile(", [
        f'name: "{file.name}"', f"imports: {json.dumps(list(file.dependency))}", f"symbols: {json.dumps(names)}",
        f"services: {json.dumps([f'{file.package}.{service.name}' for service in file.service])}",
        "extensions: [" + ", ".join(f'("{e.extendee[1:]}", {e.number})' for e in file.extension) + "]",
        'hex: """\n' + "\\\n".join(textwrap.wrap(plain.SerializeToString(deterministic=True).hex(), 120)) + '\n"""'], "),")


def sources():
    for file in FILES:
        module = module_of(file)
        own = [t for t in TYPES.values() if t.file is file and not t.parent and t.name != "Nothing"]
        imports = {"Primitives", *(module_of(t.file) for t in TYPES.values() if t.file.name in file.dependency)} - {module}
        imports |= {"CaseModel"} if "CaseDirectory" in imports else set()  # It declares the ids that the directory uses.
        if own:
            parts = [t.declaration() for t in own] + [methods(file, service) for service in file.service]
            yield generated(module, f"{pathlib.Path(file.name).stem}.proto"), source(file.name, imports, parts)
    views = [t.view() for t in TYPES.values() if isinstance(t, Message) and option(t.described, "shown_as")]
    yield generated("CaseServices", "Views"), source("casecluster/node", ["CaseAPI", *STORING_MODULES], views)

    # Clients do not reach the nodes' own service.
    offered = [f for f in FILES if f.name.startswith(("casecluster/v1", "grpc")) and not f.name.endswith("peer.proto")]
    files = block("package static let all = google + [", [line for f in offered for line in descriptor(f)], "]")
    yield generated("CaseServices", "Descriptors"), source("all files", ["RPCServer"], [block("extension ProtocolFile {", files)])
    # Google's file changes with the version of grpcio-tools, so it is written only if it is missing.
    if not (ROOT / (name := generated("CaseServices", "GoogleDescriptors"))).exists():
        files = block("static let google = [", [line for f in FILES if f.package == "google.protobuf" for line in descriptor(f)], "]")
        yield name, source("descriptor.proto", ["RPCServer"], [block("extension ProtocolFile {", files)])

    rows = "".join(f"| `{f.package}.{s.name}` | " + ", ".join(m.name + " (stream of responses)" * m.server_streaming for m in s.method) + " |\n"
                   for f in sorted(offered, key=lambda f: f.name) if f.package == "casecluster.v1" for s in f.service)
    yield "Protocol/Specs/wire.md", re.sub(r"(^\| `casecluster\..*\n)+", rows, (ROOT / "Protocol/Specs/wire.md").read_text(), flags=re.M)


SHARED = shared_types()
for described in FILES:
    if described.package not in ("google.protobuf", "casecluster"):  # These two only declare options.
        load(described)
for field in (f for t in TYPES.values() if isinstance(t, CallMessage) for f in t.fields):
    if field.described.type == PB.TYPE_ENUM and field.shape == "plain":
        field.shape = "optional"
if __name__ == "__main__":
    write(sources())
