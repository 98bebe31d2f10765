"""casectl sets a widget up, and chats in it as a visitor."""

import pytest

from cluster import Refused
from shop import jwt


@pytest.mark.long
def test_a_signed_visitor_chats_from_the_terminal(node):
    node.ctl("agent", "add", "sam", "--role", "supervisor")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    node.ctl("widget", "add", "shop", "--site", "Shop.example.com/cart")
    key = node.ctl("widget", "key", "shop")[0]["key"]
    node.ctl("widget", "set", "shop", "--colour", "#0A7D55")
    [widget] = node.ctl("widget", "list")
    assert (widget["queue"], widget["sites"], widget["colour"]) == ("default", ["https://shop.example.com"], "#0a7d55")

    (node.work / "receipt.txt").write_text("One lamp")
    [chat] = node.ctl("chat", "begin", "shop", "Hi", "--identity", jwt(key), "--attach", "receipt.txt", token="none")
    node.ctl("chat", "send", "My lamp is broken", token=chat["token"])
    node.ctl("case", "comment", chat["id"], "We will send another.", token=sam)
    lines = node.ctl("chat", "show", token=chat["token"])
    assert [line["text"] for line in lines] == ["Hi", "My lamp is broken", "We will send another."]
    assert [file["file_name"] for file in lines[0]["attachments"]] == ["receipt.txt"]
    [case] = node.ctl("case", "show", chat["id"], token=sam)
    assert (case["title"], case["visitor"]) == ("My lamp is broken", {"widget": "shop", "signed_as": "17"})
    with pytest.raises(Refused, match="not a visitor's"):
        node.ctl("chat", "send", "Hello", token=sam)
