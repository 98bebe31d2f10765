"""Writes casectl's verbs, the desk's buttons, the client's functions and the nodes' request checks from the table of actions,
`ExecuteRequest.action` in casecluster/v1/cases.proto. `Action` in options.proto explains a row.

usage: swift_actions.py [--check]
"""
import json
import re
import sys

from protos import OPTIONS, option
from swift_text import block, camel, generated, listed, source, switch, write
from swift_types import TYPES

# The first of these fields that an action has is its text in casectl: the last argument, or --text.
TEXTS = ["text", "message", "reason", "comment", "notes", "tag"]
MODEL = TYPES[".casecluster.node.CaseAction"]
NAMES = {name for name, _, _ in TYPES[".casecluster.node.ActionName"].values}
# A node makes these two into other actions, so no entry or event has their names.
COMPOSED = {"macro", "noReplyNeeded"}


def literal(value):
    return json.dumps(value, ensure_ascii=False)


def paragraphs(doc):
    return [" ".join(part.split()) for part in "\n".join(line[3:] for line in doc).split("\n\n")]


class Argument:
    """A field of an action's message: a text, a name, a flag, a number, a time (int64) or an enumeration."""

    def __init__(self, field, action):
        self.field, self.name, name, row = field, field.client_name, field.described.name, action.row
        self.path = literal(f"{action.member.described.name}.{name}")
        self.option = dict(pair.split("=") for pair in row.rename).get(name, name).replace("_", "-")
        self.is_required = name in row.required
        self.is_asked = self.is_required or name in row.asked
        self.is_enumeration = field.described.type == field.described.TYPE_ENUM
        self.type, self.zero = (field.target.swift, "nil") if field.target else (field.element, field.scalar[1])
        self.is_text = self.type == "String" and option(field.described, "max_size") > OPTIONS.NAME
        self.default = "" if self.is_asked else f" = {self.zero}"

    @property
    def parameter(self):
        """The name, type and default in the client's function."""
        if type := self.field.client_type:
            return f"{self.name}: {type}" + " = nil" * type.endswith("?")
        return f"{self.name}: {self.type}{'?' * (self.is_enumeration and not self.is_asked)}{self.default}"

    def declaration(self):
        text = paragraphs(self.field.doc)[0]
        text += " Use - for standard input." * self.is_text
        text += " Write 2030-01-31, '2030-01-31 08:00', or a duration such as 2h." * (self.type == "Int64")
        text = literal(text)[:-1] + f" One of: \\({self.type}.choices)." * self.is_enumeration + '"'
        transform = f", transform: {self.type}.parse" if self.is_enumeration else ""
        type = ("String" if self.is_asked else "String?") if self.type == "Int64" else self.type
        if self.is_enumeration and not self.is_asked:
            type += "?"
        default = "" if type.endswith("?") else self.default
        wrapper = "Flag" if self.type == "Bool" else "Option"
        help = f'.init({text}, valueName: "{self.field.described.name}")'
        names = f'name: .customLong("{self.option}"), help: {help}'
        return [f"@{wrapper}({names}{transform})", f"var {self.name}: {type}{default}"]

    def from_option(self):
        if self.type == "Int64":
            return f".init(milliseconds: try Times.future({self.name}))"
        return f"try Texts.read({self.name})" if self.is_text else self.name

    def from_form(self):
        value = f'value("{self.field.described.name}")'
        parsed = f"{self.type}(label: {value})" if self.is_enumeration else f"{self.type}({value}) ?? {self.zero}"
        special = {"String": value, "Bool": f"!{value}.isEmpty", "CaseID": f"CaseID({value})", "Date?": f".init(milliseconds: {parsed})"}
        return special.get(self.field.client_type or self.type, parsed)

    def checked(self, wanted):
        """The expression that turns the field into `wanted`, a value of the nodes' `CaseAction`."""
        value = f"body.{self.field.name}"
        if self.field.shape == "optional" and wanted.shape == "plain":
            value = f"Check.present({value}, {self.path})"
        if self.type == "String" and self.is_required:
            value = f"Check.required({value}, {self.path})"
        # A message may name a queue or a team, which must exist.
        if self.type == "Int64":
            return f"Timestamp(unlessZero: {value})"
        is_ready = wanted.element == self.type and (self.is_enumeration or not self.field.target)
        return value if is_ready else f"directory.resolve({value}, {self.path})"


class Action:
    def __init__(self, member):
        self.member, self.name, self.row = member, member.name, option(member.described, "action")
        self.label = member.described.name.replace("_", "-")
        self.command = f"{self.name[0].upper()}{self.name[1:]}Verb"
        self.arguments = [a for a in (Argument(field, self) for field in member.target.fields) if a.option]
        self.text = next((a for name in TEXTS for a in self.arguments if a.name == name), None)
        self.function, *labels = re.findall(r"\w+", self.row.function) or [self.name]
        self.labels = labels + [a.name for a in self.arguments[len(labels):]]
        if self.name not in NAMES | COMPOSED:
            sys.exit(f"{self.label}: is no ActionName in command.proto, so a case's actions and entries would have another word for it")
        unknown = {*self.row.required, *self.row.asked} - {f.described.name for f in member.target.fields}
        if unknown or not self.row.group or not member.doc:
            sys.exit(f"{self.label}: " + (f"has no field {min(unknown)}" if unknown else "needs a comment and a group"))

    def call(self, value):
        values = [f"{label}: ".removeprefix("_: ") + value(a) for label, a in zip(self.labels, self.arguments)]
        return f".{self.function}" + (f"({', '.join(values)})" if values else "")

    def client(self):
        if not self.arguments:
            return [*self.member.doc, f"public static let {self.function} = CaseOperation(.{self.name}(.init()))"]
        parameters = [f"{label} " * (label != a.name) + a.parameter for label, a in zip(self.labels, self.arguments)]
        if self.member.target.is_stored:
            body = [f"CaseOperation(.{self.name}(.init({', '.join(a.field.label + a.name for a in self.arguments)})))"]
        else:
            body = block(f"CaseOperation(.{self.name}(.with {{", [f"$0.{a.name} = {a.name}" for a in self.arguments], "}))")
        return self.member.doc + block(f"public static func {self.function}({', '.join(parameters)}) -> CaseOperation {{", body)

    def from_form(self):
        needed = [a for a in self.arguments if a.is_enumeration and a.is_asked or a.field.client_type == "CaseID"]
        guards = [f"guard let {a.name} = {a.from_form()} else {{ return nil }}" for a in needed]
        return block(f'case "{self.label}":', guards + ["self = " + self.call(lambda a: a.name if a in needed else a.from_form())])[:-1]

    def casectl(self):
        abstract, *rest = paragraphs(self.member.doc)
        examples = "".join(f"\n  casectl case {self.label} ID {example}" for example in self.row.example)
        texts = {"commandName": self.label, "abstract": abstract, "discussion": "\n\n".join(rest + ["EXAMPLES" + examples] * bool(examples))}
        body = listed("static let configuration = CommandConfiguration(", [f"{name}: {literal(text)}" for name, text in texts.items() if text])
        if text := self.text:
            help = paragraphs(text.field.doc)[0] if text.option == text.name else f"The {text.option}."
            body += [f"static let textHelp = {literal(help)}", f"static let isTextRequired = {literal(text.is_asked)}"]
        if "verb" in self.row.custom:
            return block(f"extension {self.command}{': TextCommand' * bool(text)} {{", body)
        body += [line for a in self.arguments if a is not text for line in a.declaration()]
        body += ["@OptionGroup var attached: AttachmentOptions", "var files: [String] { attached.paths }"] * self.row.files
        body += ["@OptionGroup var copies: CcOptions"] * self.row.copies + ["@OptionGroup var target: VerbOptions"]
        body += ["@OptionGroup var text: TextOptions<Self>"] * bool(text)
        if len(texts := ["text.given" if a is text else a.name for a in self.arguments if a.is_text]) > 1:
            body += [f"func validate() throws {{ try Texts.checkStandardInput({', '.join(texts)}) }}"]
        call = self.call(lambda a: "try text.read()" if a is text else a.from_option())
        body += block("func action() throws -> CaseOperation {", [call + ".copying(copies)" * self.row.copies])
        return block(f"struct {self.command}: CaseVerb{', TextCommand' * bool(text)} {{", body)

    def button(self):
        b = self.row.button
        fields = ", ".join(f".{camel(name)}" for name in b.form)
        return (f'ActionButton(action: "{self.label}", label: Phrase({literal(b.en)}), icon: .{b.icon}, key: "{b.key}", '
                f"fields: [{fields}], isNext: {literal(b.next)}, opensNextCase: {literal(b.leaves)}, actsAtOnce: {literal(b.at_once)})")

    def check(self):
        """The request's fields become the values of the nodes' action of the same name, in their order."""
        if "check" in self.row.custom:
            return f"case .{self.name}(let body): try body.action(directory)"
        model = next((m for m in MODEL.fields if m.name == self.name), None) or sys.exit(f"{self.label}: is no CaseAction in command.proto")
        is_shared = model.target is self.member.target
        wanted = model.target.fields if is_shared else MODEL.values(model)
        if len(wanted) != len(self.arguments):
            sys.exit(f"{self.label}: has {len(self.arguments)} fields in cases.proto and {len(wanted)} in command.proto")
        values = ", ".join(w.label * (w is not model) + a.checked(w) for a, w in zip(self.arguments, wanted))
        if not values:
            return f"case .{self.name}: .{self.name}"
        return f"case .{self.name}(let body): {'try ' * ('Check.' in values or 'directory.' in values)}.{self.name}({f'.init({values})' if is_shared else values})"


def sources():
    members = TYPES[".casecluster.v1.ExecuteRequest"].fields
    actions = [Action(m) for m in members if m.is_member]

    def file(module, imports, *parts):
        return generated(module, "Actions"), source("casecluster/v1/cases.proto", imports, parts)

    plain = [a for a in actions if "function" not in a.row.custom]
    named = switch("name", [line for a in plain for line in a.from_form()] + ["default: return nil"])
    yield file("CaseClient", ["CaseAPI", "Foundation", "Primitives"], block("extension CaseOperation {", [
        *(line for a in plain for line in [*a.client(), ""]),
        "/// The action of this name, with its fields read from a form; nil for an unknown name.",
        *block("package init?(named name: String, _ value: (_ field: String) -> String) {", named)]))
    groups = [f'CommandGroup(name: "{group}", subcommands: [{", ".join(a.command + ".self" for a in actions if a.row.group == group)}])'
              for group in dict.fromkeys(a.row.group for a in actions)]
    yield file("casectl", ["ArgumentParser", "CaseClient"],
               block("extension CaseCommand {", listed("static let verbs = [", groups, "]")), *(a.casectl() for a in actions))
    buttons = [a.button() for a in sorted(actions, key=lambda a: a.row.button.order) if a.row.HasField("button")]
    yield file("CaseDesk", ["Translations"], block("extension ActionButton {", listed("static let all = [", buttons, "]")))
    checks = ['case nil: throw RequestError("action", "is required, or is not known here")', *(a.check() for a in actions)]
    yield file("CaseServices", ["CaseAPI", "CaseModel", "Primitives"], block("extension ExecuteRequest {", [
        "/// The actions that `Execute` takes. The others are the system's, or steps of other calls.",
        *listed("static let actionNames: Set<ActionName> = [", [f".{a.name}" for a in actions if a.name in NAMES], "]"), "",
        "/// The action, checked field by field, with names resolved in the directory.",
        *block("package func caseAction(directory: some DirectoryLookup) throws(RequestError) -> CaseAction {", switch("action", checks))]))


write(sources())
