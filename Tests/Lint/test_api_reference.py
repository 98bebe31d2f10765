"""The API's reference is written for a stranger who sees JSON."""
import html
import importlib
import re

import pytest

from cluster import ROOT

# Words that mean something only to the people who build the product.
PRIVATE = r"""cluster version|withdrawn|Swift|[Pp]rincipals?|linearizable|\b[Oo]wner(s|'s)?\b|\b[Mm]ails?\b(?! server)|centre|colour|\bsurveys?\b|service.level|
recycle bin|web UI|\.proto\b|\b[A-Z]+_[A-Z_]+\b(?<!SSL_CERT_FILE)|ABORTED|Required\.|Output only|Read only|[Mm]illiseconds since 1970"""
# The operators' page may speak of these.
INNER = r"\b[Ss]hards?\b|Raft|coordinator|\breplicas?\b"


@pytest.fixture(scope="module")
def generator():
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(ROOT / "Protocol/Generator")
        yield importlib.import_module


@pytest.fixture(scope="module")
def documents(generator):
    return generator("http_api").documents()


def test_the_reference_has_no_private_word(documents):
    found = [f"{name}: {text[max(0, word.start() - 40):word.end() + 40]}" for name, text in documents.items()
             for word in re.finditer(PRIVATE.replace("\n", "") + f"|{INNER}" * (not name.startswith("cluster")), text)]
    assert not found, "\n".join(found)


def test_every_call_type_field_and_value_has_a_comment(generator):
    types = generator("json_types")
    calls = {f"{name}/{method.name}": (method, doc) for name in types.SERVICES for method, doc in types.calls(name)}
    docs = {name: doc for name, (_, doc) in calls.items()}
    for name in types.reached(["WebhookEvent", *(end for method, _ in calls.values() for end in (method.input_type, method.output_type))]):
        members = [row[1:] for row in types.values(name)] if name in types.ENUMS else [(field.name, field.doc) for field in types.fields(name)]
        docs |= {name: (types.ENUMS | types.MESSAGES)[name][1]} | {f"{name}.{member}": doc for member, doc in members}
    assert not [name for name, doc in docs.items() if not doc]


@pytest.mark.parametrize("page", ["referenceBody", "clusterReferenceBody"])
def test_every_link_within_a_page_leads_to_one_place(documents, page):
    places = re.findall(r' id="([^"]+)"', documents[page])
    assert len(places) == len(set(places)) and not set(re.findall(r'href="#([^"]+)"', documents[page])) - set(places)


def test_every_key_that_a_comment_names_exists(generator, documents):
    """A comment must not keep a field's former name, or name one that JSON lacks."""
    types = generator("json_types")
    known = {field.name for name in types.MESSAGES for field in types.fields(name)} | {value for name in types.ENUMS for _, value, _ in types.values(name)}
    known |= {"own_address", "quoted_lines", "sender_warning", "sent_at", "sent_via"}  # Entry.interaction is a map, which has these.
    known |= {"declined_by", "due_soon", "triggers_stopped"}  # Values of the texts Entry.field and Entry.new_value.
    named = re.findall(r"<code>(?:([A-Z]\w+)\.(\w+)|([a-z]+_[a-z_]+))</code>", html.unescape(documents["referenceBody"] + documents["clusterReferenceBody"]))
    assert not {f"{message}.{field}" if message else key for message, field, key in named
                if (key not in known if key else message not in types.MESSAGES or field not in [found.name for found in types.fields(message)])}


def test_the_page_begins_with_the_guide(documents):
    headings = re.findall(r'<h1 id="([^"]+)"', documents["referenceBody"])
    assert headings == ["api", "webhooks", "reference"]
