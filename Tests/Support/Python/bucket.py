"""A real S3 server, and other programs that Debian lacks and conda-forge has."""
import contextlib
import json
import os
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


def s3_put(path):
    return not subprocess.call(["curl", "-sf", "-XPUT", "--aws-sigv4", "aws:amz:us-east-1:s3", "--user", "test:s3-sesame",
                                f"{os.environ['AWS_ENDPOINT_URL']}/{path}"])


@contextlib.contextmanager
def bucket(cluster, monkeypatch, host="127.0.0.1"):
    """Starts SeaweedFS, and sets the AWS variables for it. Yields a backup's location."""
    weed = program("weed", "seaweedfs")
    folder, port = cluster.work / "s3", cluster.port + 40
    folder.mkdir()
    (folder / "users").write_text(json.dumps({"identities": [
        {"name": "test", "credentials": [{"accessKey": "test", "secretKey": "s3-sesame"}], "actions": ["Admin"]}]}))
    for variable in dict(AWS_ACCESS_KEY_ID="test", AWS_SECRET_ACCESS_KEY="s3-sesame", AWS_ENDPOINT_URL=f"http://{host}:{port}").items():
        monkeypatch.setenv(*variable)
    ports = [f"-{part}.port={port + number}" for number, part in enumerate(("s3", "master", "volume", "filer"))]
    with open(cluster.work / "s3.log", "w") as log, subprocess.Popen(
            [weed, "server", "-dir=.", "-s3", "-s3.config=users", f"-ip={host}", f"-ip.bind={host}", "-volume.max=50",
             "-master.volumeSizeLimitMB=256", *ports], cwd=folder, stdout=log, stderr=log) as server:
        try:
            until("the bucket is made", lambda: s3_put("backups"))
            yield "s3://backups/company/one"
        finally:
            server.kill()
