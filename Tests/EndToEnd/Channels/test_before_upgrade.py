"""Chat, form and call events need cluster version 5, and an older cluster says so."""
import json

import pytest

from cluster import Cluster


@pytest.mark.long
def test_version_4_refuses_with_the_advice_to_upgrade():
    event = json.dumps({"callID": "1", "event": "newCall", "callerNumber": "+46701234567"})
    with Cluster() as cluster:
        cluster.servers = lambda _: cluster.address(1)
        cluster.start([1], "--shards", "1", "--cluster-version-max", "4")
        cluster.add("pbx", "--role", "intake")
        for who, words, text in [("admin", "widget add shop", None), ("pbx", "chat begin shop Hello", None), ("pbx", "intake call -", event),
                                 ("admin", "queue set default --ai-agent", None), ("admin", "trigger add Lamps --word lamp --tag lamp", None)]:
            cluster.refuses("casectl cluster upgrade", who, *words.split(), text=text)
        cluster.add("sam", "--role", "supervisor")
        cluster.refuses("casectl cluster upgrade", "sam", "article", "add", "lamp")
        assert cluster.ctl("sam", "article", "list") == []
        cluster.ctl("sam", "case", "create", "Hello", "--requester-name", "Ann", "--requester-address", "ann@example.com", "--requester-phone", "+46701234567")
        cluster.refuses("casectl cluster upgrade", "sam", "customer", "set", "ann@example.com", "--company", "Bakery")
        assert [found["name"] for found in cluster.ctl("sam", "customer", "find", "ann")] == ["Ann"]
        assert cluster.ctl("sam", "customer", "erase", "ann@example.com")[0]["erased"] == 1
