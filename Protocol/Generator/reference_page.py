"""Lays out the API's reference in HTML, from the guide's pages and the comments of the .proto files."""
import html
import re

import markdown_it

from json_types import ENUMS, MESSAGES, SERVICES, calls, fields, reached, short, values
from openapi import ATTACHMENT_DOC, ATTACHMENT_PATH, ERROR, is_needed
from protos import ROOT, option

GUIDE = ["api.md", "webhooks.md"]
# By `Field.kind`.
KINDS = {"bool": "boolean", "string": "string", "case": "string", "uint32": "integer", "uint64": "integer", "int64": "integer", "quoted": "string of digits",
         "time": "time", "bytes": "base64", "hex": "hexadecimal", "map": "object of strings"}
TERMS = ("<p><em>Staff</em> are agents and supervisors. A key that is <em>staff only</em> is hidden from a customer's own token, but not from an "
         "integration. A case is <em>active</em> until it is closed. "
         "The <em>directory</em> holds users, teams, queues and the other things that admins set up.</p>")
OPERATORS_INTRODUCTION = ('<h1 id="top">Cluster and backups</h1><p>These calls are for operators and their scripts. Most need an admin\'s token. '
                          'They have the same JSON, errors and retries as <a href="/api">the other calls</a>.</p>')


def escaped(text):
    return html.escape(text, quote=False)


def link(anchor, text):
    return f'<a href="#{anchor}">{text}</a>'


def heading(level, anchor, text):
    return f'<h{level} id="{anchor}">{link(anchor, text)}</h{level}>'


def group(title, links, is_open=False):
    """One part of the navigation."""
    return f"<details{' open' * is_open}><summary>{title}</summary>{''.join(links)}</details>"


def highlighted(code, language, _):
    """Marks the keys and strings of JSON. An empty result leaves other languages as they are."""
    def marked(found):
        return f"<b>{found[1]}</b>:" if found[2] else f"<i>{found[1]}</i>"
    return re.sub(r'("(?:[^"\\]|\\.)*")(:?)', marked, escaped(code)) if language == "json" else ""


class Page:
    def __init__(self, services):
        self.services, self.navigation, self.body = services, [], []
        self.calls = {f"{SERVICES[name][0].name}/{method.name}" for name in services for method, _ in calls(name)}
        methods = [method for name in services for method, _ in calls(name)]
        self.inputs = reached(method.input_type for method in methods)
        self.outputs = reached([*(method.output_type for method in methods), "WebhookEvent"])
        self.linked = set()  # The types that need a section of their own.
        self.examples = {}  # For each call, links to the guide's sections that use it.

    def code(self, text):
        return link(text, f"<code>{text}</code>") if text in self.calls else f"<code>{text}</code>"

    def prose(self, text):
        return re.sub(r"`([^`]+)`", lambda found: self.code(found[1]), escaped(text))

    def add_guide(self, name):
        """A link to a page of the guide that is not here keeps only its words, because a node does not serve the guide."""
        def anchor(page, fragment):
            return "-".join(filter(None, [page.removesuffix(".md"), fragment]))

        def relink(found):
            page, _, fragment = found[1].partition("#")
            return found[0] if "://" in page else link(anchor(page or name, fragment), found[2]) if (page or name) in GUIDE else found[2]

        text = markdown_it.MarkdownIt("commonmark", {"highlight": highlighted}).enable("table").render((ROOT / "Deploy/Guide" / name).read_text())
        text = re.sub(r'<a href="([^"]*)">(.*?)</a>', relink, text, flags=re.S)
        text = re.sub(r"<code>/api#([\w./-]+)</code>", lambda found: link(found[1], found[1].removeprefix("type-")), text)
        text = re.sub(r"<code>(\w+/\w+)</code>", lambda found: self.code(found[1]), text)
        sections, title = [], ""
        for level, words, rest in re.findall(r"<h(\d)>(.*?)</h\d>(.*?)(?=<h\d>|\Z)", text, re.S):
            # The fragment is the one that GitHub gives a heading, so that one link works in both places.
            target = anchor(name, "" if level == "1" else re.sub(r"<.*?>|&\w+;|[^\w -]", "", words.lower()).replace(" ", "-"))
            title = title or words
            sections.append(f'<a href="#{target}" class="level{level}">{"Overview" if level == "1" else words}</a>')
            for call in dict.fromkeys(re.findall(r"casecluster\.v1\.(\w+/\w+)", rest)):
                self.examples.setdefault(call, []).append(link(target, re.sub(r"^\d+\. ", "", words)))
            self.body += [heading(level, target, words), rest]
        self.navigation.append(group(title, sections, is_open=name == GUIDE[0]))

    def type_link(self, name):
        self.linked.add(name)
        return link(f"type-{name}", name)

    def members(self, message, anchor=""):
        """The fields of a message. With `anchor`, each member of a oneof shows its own fields, and has an address."""
        def row(field):
            is_spelled_out = anchor and field.oneof and field.kind == "message"
            kind = "object" if is_spelled_out else self.type_link(field.target) if field.target else KINDS[field.kind]
            size, count = option(field.described, "max_size"), option(field.described, "max_items")
            notes = ["list of " * field.is_list + kind + " or null" * (field.is_nullable and message in self.outputs)]
            if message in self.inputs and field.is_read_only:
                notes.append("read-only")
            elif message in self.inputs and field.kind != "case":
                notes += [f"up to {count:,} items"] * bool(count) + [f"up to {size:,} bytes{' each' * bool(count)}"] * bool(size)
            required = " <em>required</em>" * (message in self.inputs and is_needed(field))
            inner = self.members(field.target) if is_spelled_out and fields(field.target) else ""
            address = f' id="{anchor}/{field.name}"' if is_spelled_out else ""
            return f"<dt{address}><code>{field.name}</code> <small>{' · '.join(notes)}</small>{required}</dt><dd>{self.prose(field.doc)}{inner}</dd>"

        parts = []
        for oneof in dict.fromkeys(["", *(field.oneof for field in fields(message))]):
            rows = [field for field in fields(message) if field.oneof == oneof]
            if oneof:
                index = ": " + " ".join(link(f"{anchor}/{field.name}", f"<code>{field.name}</code>") for field in rows) if anchor and len(rows) > 5 else ""
                parts.append(f'<p class="choices"><strong>Exactly one {oneof}</strong>{index}</p>')
            parts.append(f"<dl>{''.join(map(row, rows))}</dl>" if rows else "")
        return "".join(parts) or "<p>No fields: <code>{}</code></p>"

    def add_call(self, anchor, route, doc, *parts):
        examples = f"<p>Examples: {' · '.join(self.examples[anchor])}</p>" if anchor in self.examples else ""
        self.body.append(f'{heading(3, anchor, anchor)}<p class="route"><code>{route}</code></p><p>{self.prose(doc)}</p>{examples}{"".join(parts)}')
        return link(anchor, anchor.partition("/")[2])

    def add_service(self, name):
        service, doc, _ = SERVICES[name]
        self.body.append(f"{heading(2, service.name, service.name)}<p>{self.prose(doc)}</p>")
        links = []
        for method, doc in calls(name):
            anchor, response = f"{service.name}/{method.name}", short(method.output_type)
            returned = self.members(response) if response.endswith("Response") else f"<p>{self.type_link(response)}</p>"
            links.append(self.add_call(anchor, f"POST /{name}/{method.name}", doc, "<h4>Request</h4>", self.members(short(method.input_type), anchor),
                                       "<h4>Response</h4>", returned))
        if service.name == "Cases":
            links.append(self.add_call("Cases/DownloadAttachment", f"GET {ATTACHMENT_PATH}", ATTACHMENT_DOC))
        self.navigation.append(group(service.name, [link(service.name, "Overview"), *links], is_open=len(self.services) < 4))

    def add_types(self):
        def listed(rows):
            return "<dl>" + "".join(f"<dt><code>{name}</code></dt><dd>{self.prose(doc)}</dd>" for name, doc in rows) + "</dl>"

        types = {"Error": f"<p>{ERROR['description']}</p>" + listed((name, field["description"]) for name, field in ERROR["properties"].items())}
        while missing := self.linked - types.keys():
            for name in missing:
                rows = listed(row[1:] for row in values(name)) if name in ENUMS else self.members(name)
                types[name] = f"<p>{self.prose((ENUMS | MESSAGES)[name][1])}</p>{rows}"
        self.body += [heading(2, "types", "Types"), *(heading(3, f"type-{name}", name) + types[name] for name in sorted(types))]
        self.navigation.append(group("Types", [link(f"type-{name}", name) for name in sorted(types)]))

    def text(self, *shortcuts):
        links = "".join(f'<a href="{path}">{words}</a>' for path, words in shortcuts)
        return "\n".join([f'<header><a class="home" href="/api">CaseCluster API</a><p>{links}</p></header>',
                          '<nav id="contents" aria-label="Contents">', *self.navigation,
                          "</nav><main>", *self.body, '</main><a class="up" href="#contents">Contents</a>'])


def index(services):
    def row(service, methods):
        return f"<dt><strong>{service}</strong></dt><dd>{' '.join(link(f'{service}/{method.name}', method.name) for method, _ in methods)}</dd>"
    return f'<dl class="index">{"".join(row(SERVICES[name][0].name, calls(name)) for name in services)}</dl>'


def for_integrators(services):
    page = Page(services)
    for name in GUIDE:
        page.add_guide(name)
    page.navigation.append("<hr>")
    page.body += [heading(1, "reference", "Reference"), TERMS, index(services),
                  '<p>Settings, nodes and backups have <a href="/api/cluster">a page of their own</a>.</p>']
    for name in services:
        page.add_service(name)
    page.linked.add("WebhookEvent")
    page.add_types()
    page.navigation.append('<hr><a href="/api/cluster">Cluster and backups</a>')
    return page.text(("#reference", "All calls"), ("#webhooks", "Webhooks"), ("/openapi.json", "OpenAPI"))


def for_operators(services):
    page = Page(services)
    page.body.append(OPERATORS_INTRODUCTION)
    for name in services:
        page.add_service(name)
    page.add_types()
    return page.text(("/api/cluster/openapi.json", "OpenAPI"))
