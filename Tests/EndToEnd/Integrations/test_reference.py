"""The guide's examples run as they stand, and the OpenAPI documents are true and of use to other people's tools."""
import json
import os
import pathlib
import re
import subprocess
import sys

import pytest

from cluster import DESK, ROOT, SEED, until
from crm import Api, Receiver, Schemas

TOOLS, HERE = pathlib.Path(sys.executable).parent, pathlib.Path(__file__).parent
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z")
# The guide's IDs and tokens, and its case number.
MADE_UP = re.compile(r"(profile-)?0AB3\w{9}|AT6t\w+|104217")
MORE = "…"
DOCUMENTS = ["/openapi.json", "/api/cluster/openapi.json"]


@pytest.fixture
def env(cluster):
    """The shell's variables for a new desk, on which an admin has done what the guide asks for."""
    cluster.start([1], "--shards", "2")
    cluster.add("crm", "--role", "integration", "--display-name", "CRM")
    cluster.ctl("admin", "field", "add", "plan")
    return os.environ | {"TOKEN": Api(cluster, "crm").token, "DESK": f"http://{cluster.address(1, DESK)}", "no_proxy": "*"}


def curl(command, env):
    """Returns the status and the body."""
    body, _, status = subprocess.check_output(command + r" -sS -w '\n%{http_code}'", shell=True, env=env, text=True).rpartition("\n")
    return int(status), body


def filled_in(text, real):
    return MADE_UP.sub(lambda found: str(real[found[0]]), text)


def compare(shown, value, real, path="response"):
    """Asserts that the guide shows the value. `real` learns the value behind each made-up ID when it first occurs."""
    if isinstance(shown, dict):
        assert shown.keys() - {MORE} <= value.keys() if MORE in shown else shown.keys() == value.keys(), f"{path}: {value}"
        for key in (key for key in shown if key != MORE):
            compare(shown[key], value[key], real, f"{path}.{key}")
    elif isinstance(shown, list):
        assert len(shown) == len(value), f"{path}: {value}"
        for index, pair in enumerate(zip(shown, value)):
            compare(*pair, real, f"{path}[{index}]")
    elif MADE_UP.fullmatch(str(shown)):
        assert type(value) is type(shown) and real.setdefault(str(shown), value) == value, f"{path}: {value}"
    elif TIME.fullmatch(str(shown)):
        assert TIME.fullmatch(value), f"{path}: {value}"
    else:
        assert json.dumps(value) == filled_in(json.dumps(shown), real), path


def test_the_guides_ten_tasks_give_the_responses_that_it_shows(cluster, env):
    guide = (ROOT / "Deploy/Guide/api.md").read_text()
    assert [int(number) for number in re.findall(r"^### (\d+)\. .*\n(?:(?!#).*\n)*?```sh\ncurl", guide, re.M)] == list(range(1, 11))
    examples = re.findall(r"^```sh\n(.*?)\n```\n\n```(\w+)\n(.*?)^```", guide, re.M | re.S)
    assert len(examples) == guide.count("curl $DESK"), "a command has no response"
    cluster.ctl("admin", "settings", "set", "public-url", "https://help.example.com")
    schemas, real = Schemas(cluster), {}
    for command, language, shown in examples:
        command = filled_in(command, real)
        if "Cases/Search" in command:
            until("the index has the case", lambda: json.loads(curl(command, env)[1])["hits"])
        status, body = curl(command, env)
        if language == "text":
            assert (status, body) == (200, shown)
            continue
        compare(json.loads(shown), json.loads(body), real)
        request, response = schemas.of_call(re.search(r"v1\.(\S+)", command)[1])
        assert status == (400 if "code" in json.loads(shown) else 200)
        schemas.check(response if status == 200 else "Error", json.loads(body))
        if status == 200:
            schemas.check(request, json.loads(command.split("'")[1]))


def test_the_readmes_curl_stores_the_customers_words_as_theirs(cluster, env):
    [command] = re.findall(r"^curl (?:.*\\\n)*.*", (ROOT / "README.md").read_text(), re.M)
    status, body = curl(command.replace("http://127.0.0.1:7480", "$DESK"), env)
    assert status == 200, body
    [entry] = Api(cluster, "crm")("Cases/ListEntries", case_id=json.loads(body)["id"])["entries"]
    assert (entry["text"], entry["author"]["type"], entry["internal"]) == ("Since this morning.", "customer", False)


def test_each_call_that_needs_no_field_responds_as_documented(cluster, env):
    cluster.add("sam", "--role", "supervisor", "--admin")
    sam, checked = Api(cluster, "sam"), 0
    sam.create()
    for schemas in (Schemas(cluster, path) for path in DOCUMENTS):
        for call in re.findall(r"/casecluster\.v1\.(\S+)", " ".join(schemas.document["paths"])):
            request, response = schemas.of_call(call)
            status, body = sam.send(call, {})
            schemas.check(response if status == 200 else "Error", body)
            assert status != 200 or not schemas.components["schemas"][request]["required"], f"{call} works without its required fields"
            checked += status == 200
    assert checked > 30


@pytest.mark.release(job="api")
def test_a_generated_client_syncs_in_forty_lines_and_its_second_run_sends_no_event(cluster, env):
    import openapi_spec_validator

    for path in DOCUMENTS:
        openapi_spec_validator.validate(Schemas(cluster, path).document)
    subprocess.run([TOOLS / "openapi-python-client", "generate", "--url", f"{env['DESK']}/openapi.json", "--meta", "none", "--fail-on-warning"],
                   cwd=cluster.work, env=env | {"PATH": f"{TOOLS}:{env['PATH']}"}, check=True)
    assert len((HERE / "sync.py").read_text().splitlines()) <= 40
    receiver, api = Receiver(cluster, "all"), Api(cluster, "crm")

    def sync():
        """Returns the versions of all that it has written."""
        subprocess.run([sys.executable, "-B", HERE / "sync.py"], env=env | {"PYTHONPATH": str(cluster.work)}, check=True)
        return {found["id"]: found["version"] for found in api("Cases/List")["cases"] + api("Customers/List")["customers"]}

    def events():
        until("no event waits", lambda: not Api(cluster, "admin")("Webhooks/Deliveries", name="all")["waiting"])
        return {event["id"] for event in receiver.events}

    versions = sync()
    until("the last changes arrive", lambda: versions.items() <= {(part["id"], part["version"]) for event in receiver.events
                                                                 for part in (event["data"]["case"], event["data"]["profile"]) if part})
    sent, schemas = events(), Schemas(cluster)
    assert len(versions) == 4 and sync() == versions and events() == sent
    for event in receiver.events:
        schemas.check("WebhookEvent", {key: value for key, value in event.items() if key not in ("header", "arrived")})


@pytest.mark.release(job="api")
@pytest.mark.timeout(1_800)
@pytest.mark.parametrize(("document", "seconds"), [*zip(DOCUMENTS, (600, 60))], ids=["api", "cluster"])
def test_generated_requests_find_no_server_error(cluster, env, document, seconds):
    cluster.add("sam", "--role", "supervisor", "--admin")
    cases = [Api(cluster, "crm").create() for _ in range(20)]
    # The calls that are left out would write to any folder of this machine, or change the cluster's members.
    words = [TOOLS / "schemathesis", "run", env["DESK"] + document, "--url", env["DESK"], "--seed", str(SEED), "--max-time", str(seconds),
             "--header", f"Authorization: Bearer {Api(cluster, 'sam').token}", "--checks", "not_a_server_error,response_schema_conformance",
             "--exclude-path-regex", r"Backups/Create|Node$", "--suppress-health-check", "all", "--request-timeout", "90"]
    caller = ["sam", *(token["id"] for token in Api(cluster, "sam")("Directory/ListTokens")["tokens"] if token["user"] == "sam")]
    hooks = {"SCHEMATHESIS_HOOKS": str(HERE / "real_cases.py"), "CASES": " ".join(cases), "CALLER": " ".join(caller)}
    assert subprocess.call(words, cwd=cluster.work, env=env | hooks) == 0
    assert Api(cluster, "sam")("Directory/Me")["admin"]
