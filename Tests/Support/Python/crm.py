"""Stands for another system: it calls the HTTP API, and receives webhooks."""
import datetime
import http.client
import http.server
import json
import threading
import time
import urllib.request

import jsonschema
import standardwebhooks

from cluster import DESK, until


class Api:
    """One connection to a node's desk port."""

    def __init__(self, cluster, who, node=1):
        self.token = who and cluster.token_file(who).read_text().strip()
        self.connection = http.client.HTTPConnection(cluster.address(node, DESK), timeout=60)

    def send(self, call, body, method="POST", **headers):
        """Returns the status and the JSON of the response. In the names of headers, _ stands for -."""
        usual = {"content_type": "application/json"} | ({"authorization": f"Bearer {self.token}"} if self.token else {})
        self.connection.request(method, f"/casecluster.v1.{call}", json.dumps(body).encode() if isinstance(body, dict) else body,
                                {name.replace("_", "-"): value for name, value in (usual | headers).items()})
        response = self.connection.getresponse()
        return response.status, json.loads(response.read())

    def __call__(self, call, **fields):
        status, answer = self.send(call, fields)
        assert status == 200, answer
        return answer

    def create(self, **fields):
        return self("Cases/Create", **{"requester": {"email": "ann@kund.example"}, "message": "It is dark."} | fields)["id"]


class Schemas:
    """A node's OpenAPI document, made strict: a response may have no key that the document lacks."""

    def __init__(self, cluster, path="/openapi.json"):
        with urllib.request.urlopen(f"http://{cluster.address(1, DESK)}{path}") as response:
            self.document = json.load(response)
        self.components = {"schemas": {name: {"additionalProperties": False} | schema for name, schema in self.document["components"]["schemas"].items()}}
        self.formats = jsonschema.FormatChecker([])
        self.formats.checks("date-time", ValueError)(lambda value: not isinstance(value, str) or datetime.datetime.fromisoformat(value).tzinfo)

    def check(self, name, value):
        schema = {"$ref": f"#/components/schemas/{name}", "components": self.components}
        jsonschema.Draft202012Validator(schema, format_checker=self.formats).validate(value)

    def of_call(self, call):
        """The names of the request's and the response's schemas."""
        operation = self.document["paths"][f"/casecluster.v1.{call}"]["post"]
        return [part["content"]["application/json"]["schema"]["$ref"].rpartition("/")[2] for part in (operation["requestBody"], operation["responses"]["200"])]


class Receiver(http.server.ThreadingHTTPServer):
    """Keeps the events that the specification's own library has verified. `answer` returns an event's status, or None to hang up."""
    request_queue_size = 128

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_POST(self):
            receiver, size = self.server, int(self.headers["Content-Length"])
            body, status = self.rfile.read(size), None
            if len(body) == size:  # The sender may have been killed.
                try:
                    event = standardwebhooks.Webhook(receiver.secret).verify(body, dict(self.headers))
                    status = receiver.answer(event)
                except standardwebhooks.WebhookVerificationError:
                    receiver.unverified, status = receiver.unverified + 1, 401
            if status == 200:
                receiver.authorization = self.headers["Authorization"]
                receiver.events.append(receiver.keep(event | {"header": self.headers["webhook-id"], "arrived": time.time()}))
            self.close_connection = status is None
            if status:
                self.wfile.write(f"HTTP/1.1 {status} -\r\nContent-Length: 0\r\n\r\n".encode())

    def __init__(self, cluster, name=None, *options):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/hidden-path"
        self.events, self.unverified, self.answer, self.keep = [], 0, lambda _: 200, lambda event: event
        self.authorization = None
        if name:
            admin = Api(cluster, "admin")
            admin("Cluster/SetSetting", name="private-webhooks", value="on")
            cluster.ctl("admin", "webhook", "add", name, "--url", self.url, *options)
            self.secret = admin("Webhooks/Secret", name=name)["secret"]
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        """A killed node resets its connections."""

    def through(self, kind, case):
        """Waits for an event, and returns all that have arrived."""
        until(f"{kind} arrives", lambda: any(event["type"] == kind and event["data"]["case_id"] == case for event in self.events))
        return self.events
