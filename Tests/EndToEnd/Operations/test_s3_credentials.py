"""Temporary credentials, against moto's STS and S3, which check signatures and session tokens."""
import datetime
import functools
import http.server
import json
import os
import re
import shutil
import subprocess
import threading
import urllib.parse

import pytest
from test_damage import await_backup

from cluster import CASENODE, are_free, until

ROLE = "arn:aws:iam::123456789012:role/backup"
POLICY = json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]})


@pytest.mark.release(job="restore")
@pytest.mark.parametrize("source", ["given", "web identity", "container"])
def test_a_backup_takes_temporary_credentials(cluster, monkeypatch, request, source):
    def call(service, **form):
        return cluster.run("curl", "-sf", "--aws-sigv4", f"aws:amz:us-east-1:{service}", "--user", "a:b", "-d", urllib.parse.urlencode(form), url)

    moto = shutil.which("moto_server") or pytest.skip("needs moto_server on the PATH: pip install 'moto[server]'")
    url = f"http://127.0.0.1:{cluster.port + 40}"
    request.addfinalizer(subprocess.Popen([moto, "-p", str(cluster.port + 40)], stderr=subprocess.DEVNULL).kill)
    until("moto listens", lambda: not are_free([cluster.port + 40]))
    cluster.run("curl", "-sf", "-XPUT", f"{url}/backups")
    call("iam", Action="CreateRole", RoleName="backup", AssumeRolePolicyDocument="{}")
    call("iam", Action="PutRolePolicy", RoleName="backup", PolicyName="all", PolicyDocument=POLICY)
    issued = dict(re.findall(r"<(\w+)>([^<]+)</", call("sts", Action="AssumeRole", RoleArn=ROLE, RoleSessionName="test")))
    (cluster.work / "credentials").write_text(json.dumps(issued | {"Token": issued["SessionToken"]}))
    agent = http.server.HTTPServer(("127.0.0.1", 0), functools.partial(http.server.SimpleHTTPRequestHandler, directory=cluster.work))
    threading.Thread(target=agent.serve_forever, daemon=True).start()
    request.addfinalizer(agent.shutdown)
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    cluster.start([1], "--shards", "1", program=["env", *{
        "given": [], "container": [f"AWS_CONTAINER_CREDENTIALS_FULL_URI=http://127.0.0.1:{agent.server_port}/credentials"],
        "web identity": [f"AWS_ROLE_ARN={ROLE}", "AWS_WEB_IDENTITY_TOKEN_FILE=secret", f"AWS_ENDPOINT_URL_STS={url}"]}[source], *CASENODE])
    create = ["admin", "backup", "create", "s3://backups/cases", "--endpoint", url]
    if source == "given":
        cluster.refuses("needs an access key", *create)
        for name, key in (("ACCESS_KEY_ID", "AccessKeyId"), ("SECRET_ACCESS_KEY", "SecretAccessKey"), ("SESSION_TOKEN", "SessionToken")):
            monkeypatch.setenv(f"AWS_{name}", issued[key])
    # moto's checks begin after the first copies, because it refuses every signed listing with a prefix, even boto3's.
    cluster.ctl(*create)
    cluster.run("curl", "-sf", "-H", "content-type: text/plain", "-d", "0", f"{url}/moto-api/reset-auth")
    await_backup(cluster, datetime.datetime.now(datetime.UTC).isoformat())
    monkeypatch.setenv("AWS_SESSION_TOKEN", "wrong")
    if source == "given":
        cluster.refuses("expired or are invalid", *create)
