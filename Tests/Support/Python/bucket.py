"""A real S3 server, and other programs that Debian lacks and conda-forge has."""
import contextlib
import hashlib
import json
import os
import re
import shutil
import subprocess

import pytest

from cluster import ROOT, until


def program(name, package):
    path = shutil.which(name) or ROOT / f".build/conda/{package}/bin/{name}"
    if not os.path.exists(path) and shutil.which("micromamba"):
        subprocess.run(["micromamba", "create", "-qy", "-p", path.parents[1], "-c", "conda-forge", package], timeout=300)
    if not os.path.exists(path):
        pytest.skip(f"needs {name} on the PATH, or micromamba and conda-forge to install {package}")
    return path


def s3(method, path, content=b""):
    """Returns the body of the response, or None after an error."""
    words = ["curl", "-sf", "-X", method, "--aws-sigv4", "aws:amz:us-east-1:s3", "--user", "test:s3-sesame", f"{os.environ['AWS_ENDPOINT_URL']}/{path}"]
    body = ["--data-binary", "@-", "-H", "content-type: application/octet-stream", "-H", f"x-amz-content-sha256: {hashlib.sha256(content).hexdigest()}"]
    done = subprocess.run(words + (body if content else []), input=content, stdout=subprocess.PIPE)
    return None if done.returncode else done.stdout


def s3_put(path):
    return s3("PUT", path) is not None


class S3Server:
    """SeaweedFS with the bucket `backups`. It sets the AWS variables, and runs within the `with` block."""

    def __init__(self, cluster, monkeypatch, host="127.0.0.1"):
        self.folder, port = cluster.work / "s3", cluster.port + 40
        ports = [f"-{part}.port={port + number}" for number, part in enumerate(("s3", "master", "volume", "filer"))]
        self.command = [program("weed", "seaweedfs"), "server", "-dir=.", "-s3", "-s3.config=users", f"-ip={host}", f"-ip.bind={host}", "-volume.max=50",
                        "-master.volumeSizeLimitMB=256", "-s3.port.iceberg=0", *ports]
        self.folder.mkdir()
        (self.folder / "users").write_text(json.dumps({"identities": [
            {"name": "test", "credentials": [{"accessKey": "test", "secretKey": "s3-sesame"}], "actions": ["Admin"]}]}))
        for variable in dict(AWS_ACCESS_KEY_ID="test", AWS_SECRET_ACCESS_KEY="s3-sesame", AWS_ENDPOINT_URL=f"http://{host}:{port}").items():
            monkeypatch.setenv(*variable)

    def start(self):
        with open(self.folder.with_suffix(".log"), "a") as log:
            self.process = subprocess.Popen(self.command, cwd=self.folder, stdout=log, stderr=log)
        try:
            until("the bucket is there", lambda: s3("GET", "backups") is not None or s3_put("backups"))
        except BaseException:
            self.kill()
            raise

    def kill(self):
        self.process.kill()
        self.process.wait()

    def is_spinning(self):
        """The parts of SeaweedFS 4.18 connect to its master twice. If the two connections overlap, it keeps a core busy from then on."""
        changes = re.findall(r" ([+-]) client (\S+)", self.folder.with_suffix(".log").read_text())
        return any("++" in "".join(sign for sign, name in changes if name == part) for _, part in changes)

    def __enter__(self):
        self.start()
        if self.is_spinning():
            self.kill()
            self.start()
        return self

    def __exit__(self, *_):
        self.kill()


@contextlib.contextmanager
def bucket(cluster, monkeypatch, host="127.0.0.1"):
    """Starts SeaweedFS, and yields a backup's location."""
    with S3Server(cluster, monkeypatch, host):
        yield "s3://backups/company/one"
