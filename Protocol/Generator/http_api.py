"""Writes the HTTP API's documentation: a page and an OpenAPI document for integrators, and the same for operators.

usage: http_api.py [--check]
"""
import openapi
import reference_page
from json_types import SERVICES, calls
from swift_text import generated, source, write

OPERATED = ["Cluster", "Backups", "Storage", "Health"]
# The services that an integrator needs first. The others follow by name.
FIRST = ["Cases", "Customers", "Directory", "Webhooks"]


def services(is_operated):
    def rank(full_name):
        name, order = SERVICES[full_name][0].name, FIRST + OPERATED
        return order.index(name) if name in order else len(order), name
    return sorted((name for name, (service, _, _) in SERVICES.items() if calls(name) and (service.name in OPERATED) == is_operated), key=rank)


def constants(file, **texts):
    return generated("CaseHTTP", file), source("casecluster/v1 and Deploy/Guide", [],
                                               [[f'let {name} = ###"""', *text.split("\n"), '"""###'] for name, text in texts.items()])


def documents():
    """The text of each document, by its name in Swift."""
    return {"openAPIDocument": openapi.for_integrators(services(False)), "clusterOpenAPIDocument": openapi.for_operators(services(True)),
            "referenceBody": reference_page.for_integrators(services(False)), "clusterReferenceBody": reference_page.for_operators(services(True))}


if __name__ == "__main__":
    texts = documents()
    write([constants("OpenAPI", **{name: text for name, text in texts.items() if name.endswith("Document")}),
           constants("Reference", **{name: text for name, text in texts.items() if name.endswith("Body")})])
