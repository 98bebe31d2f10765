"""Model endpoints for tests: llama.cpp with real models, and a scripted server for the faults that a real one won't show on demand."""
import contextlib
import http.server
import json
import os
import pathlib
import select
import socket
import subprocess
import threading
import urllib.request
import zlib

import pytest

from cluster import ROOT, until

# Deploy/Scripts/fetch-models fills this folder.
MODELS = pathlib.Path(os.environ.get("CASECLUSTER_MODELS", ROOT / ".build/models"))


@contextlib.contextmanager
def llama(model, *options):
    """Serves a model, and yields its URL. Skips the test if the server or the model is missing."""
    server, weights = MODELS / "llama/bin/llama-server", MODELS / f"{model}.gguf"
    if not (server.exists() and weights.exists()):
        pytest.skip(f"needs llama.cpp and {model}: run Deploy/Scripts/fetch-models")
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    process = subprocess.Popen([server, "-m", weights, "--port", str(port), "-t", "1", "--no-webui", *options],
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def is_ready():
        assert process.poll() is None, "llama-server has ended"
        with contextlib.suppress(OSError):
            return urllib.request.urlopen(f"http://127.0.0.1:{port}/health").status == 200

    try:
        until("llama-server is ready", is_ready)
        yield f"http://127.0.0.1:{port}/v1"
    finally:
        process.kill()
        process.wait()


def word_vector(text):
    vector = [0.01] * 64
    for word in text.lower().split():
        vector[zlib.crc32(word.encode()) % len(vector)] += 1
    return vector


class ScriptedModel(http.server.ThreadingHTTPServer):
    """Answers chats with `says`, and embeds texts by their words.

    `fault` replaces every answer: a pair of status and body, or "silent". `requests` has each request's path, key and JSON,
    and `abandoned` the paths of those on which the node has hung up.
    """

    def __init__(self, says="Hello"):
        super().__init__(("127.0.0.1", 0), ScriptedAnswer)
        self.says, self.fault, self.requests, self.abandoned = says, None, [], []
        self.url = f"http://127.0.0.1:{self.server_address[1]}/v1"
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class ScriptedAnswer(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        asked, fault = json.loads(self.rfile.read(int(self.headers["content-length"]))), self.server.fault
        self.server.requests.append({"path": self.path, "key": self.headers["authorization"], "json": asked})
        with contextlib.suppress(OSError):
            while fault == "silent":
                if select.select([self.connection], [], [], 0.05)[0]:
                    return self.server.abandoned.append(self.path)
                fault = self.server.fault
            if self.path == "/v1/embeddings":
                answer = {"data": [{"index": index, "embedding": word_vector(text)} for index, text in enumerate(asked["input"])]}
            else:
                answer = {"choices": [{"message": {"role": "assistant", "content": self.server.says}}]}
            status, body = fault or (200, json.dumps(answer))
            self.send_response(status)
            self.send_header("content-length", str(len(body.encode())))
            self.end_headers()
            self.wfile.write(body.encode())

    def log_message(self, *_):
        pass
