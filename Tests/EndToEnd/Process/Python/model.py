"""A language model that knows one thing: a server as caseagent asks it. Prints its port, and then what it was asked."""

import http.server
import json


class Model(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        asked = json.loads(self.rfile.read(int(self.headers["content-length"])))
        rules, question = (message["content"] for message in asked["messages"])
        knows = self.path == "/v1/chat/completions" and "ten seconds" in rules and "router" in question
        text = f"{asked['model']} says: switch it off for ten seconds." if knows else "HAND OVER"
        body = json.dumps({"choices": [{"message": {"role": "assistant", "content": text}}]}).encode()
        self.send_response(200)
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


server = http.server.HTTPServer(("127.0.0.1", 0), Model)
print(server.server_address[1], flush=True)
server.serve_forever()
