"""Today's programs read all that each release has stored. freeze.py has made the archives: if a test fails, mend the program, and not them."""
import http.server
import json
import shutil
import threading
import time

import pytest
from freeze import ENDPOINT, OPTIONS, RELEASES, Node, declarations, through

from cluster import CASENODE, until
from crm import Api

# The programs' clock is set from the archive's, so that no token, timer, certificate or backup depends on today's date.
AGES = [pytest.param(0, id="at-once"), pytest.param(11 * 365, id="after-11-years", marks=pytest.mark.release(job="restore"))]


@pytest.fixture(params=sorted(RELEASES.iterdir()), ids=lambda path: path.name.removesuffix(".tar.xz"))
def node(request):
    class Bucket(http.server.SimpleHTTPRequestHandler):
        """Serves the kept objects. Reading one from S3 is a plain GET."""

        def translate_path(self, path):
            return f"{node.work}/bucket{path.removeprefix(ENDPOINT)}"

    with Node() as node, http.server.ThreadingHTTPServer(("127.0.0.1", 0), Bucket) as bucket:
        shutil.unpack_archive(request.param, node.work)
        node.release = json.loads((node.work / "release.json").read_text())
        node.proxy = through(f"http://127.0.0.1:{bucket.server_port}")
        threading.Thread(target=bucket.serve_forever, args=[0.01], daemon=True).start()
        yield node
        bucket.shutdown()


def clock(node, days):
    return node.shifted(days, node.release["time"] + 1 - time.time())


def known(found, kept):
    """Leaves out the keys that later releases have added."""
    if isinstance(found, dict) and isinstance(kept, dict):
        return {key: known(found[key], kept[key]) for key in kept if key in found}
    if isinstance(found, list) and isinstance(kept, list) and len(found) == len(kept):
        return [known(*pair) for pair in zip(found, kept)]
    return found


def assert_complete_and_writable(node, api):
    for call, fields, kept in node.release["reads"]:
        assert known(api(call, **fields), kept) == kept, (call, fields)
    cases = [kept for call, _, kept in node.release["reads"] if call == "Cases/Get"]
    mails = {case["id"] for case in cases if case["title"] == "Kvitto"}
    until("the search finds the emails", lambda: {hit["case"]["id"] for hit in api("Cases/Search", query="kvittot")["hits"]} == mails)
    for id in mails:
        api("Cases/Execute", case_id=id, note={"text": "Seen."})
        assert api("Cases/VerifyAuditLog", case_id=id)["valid"]
    assert api("Cases/Get", case_id=api.create())["number"] not in [case["number"] for case in cases]


@pytest.mark.parametrize("days", AGES)
def test_a_node_starts_on_the_directory_of_a_release(node, days):
    assert 0 < sum(node.row_counts(1, "cases")) < sum(call == "Cases/Get" for call, _, _ in node.release["reads"]), "some cases are only in the log"
    shifted = clock(node, days)
    node.start([1], *OPTIONS, program=[*node.proxy, *shifted, *CASENODE])
    node.run(*shifted, *node.command("admin", "cluster", "status", "--wait", "60s"))
    assert_complete_and_writable(node, Api(node, "sara"))


@pytest.mark.parametrize("days", AGES)
def test_the_backup_of_a_release_is_restored(node, days):
    shutil.rmtree(node.work / "data-1")
    program = [*node.proxy, *clock(node, days), *CASENODE]
    node.run(*program, "restore", "--rescue-file", "rescue.json", "--data-directory", "data-1", *OPTIONS[2:])
    node.start([1], *OPTIONS, program=program)
    node.token_file("sara").write_text(Api(node, "admin")("Directory/IssueToken", user="sara")["secret"])
    assert_complete_and_writable(node, Api(node, "sara"))


def test_no_released_field_value_or_method_is_removed_renumbered_or_retyped(node):
    changed = sorted(set(node.release["declarations"]) - set(declarations()))
    assert not changed, "\n".join(changed)
