"""Inflicts each fault on three fresh nodes with a mail system and a Prometheus. A fault must raise its own alert within two
minutes, and no unrelated one. Ordinary work and maintenance must raise none."""
import contextlib
import json
import os
import random
import shutil
import signal
import subprocess
import time
import urllib.parse

import pytest

from bucket import S3Server
from cluster import BIN, NODES, PEER, SEED, Refused, until
from mailsystem import PASSWORD, SERVERS, letter
from rig import MONITORING, get, isolated

SECONDS_MAX = 120
PROMETHEUS = "127.0.0.1:9090"
TRIALS = {}


def raises(alert, *consequences):
    """Adds a trial to the catalogue. It takes the cluster, the mail system and a drawn node. It may return a step to repeat while the alerts are watched."""
    def add(function):
        TRIALS[function.__name__.replace("_", "-")] = (function, alert, consequences)
    return add


def query(expression):
    answer = get(f"http://{PROMETHEUS}/api/v1/query?query={urllib.parse.quote(expression)}")
    assert answer, f"Prometheus refuses {expression}"
    return json.loads(answer)["data"]["result"]


def answer(rig, customer="ann"):
    id = rig.create("--assign-to-me", "--channel", "email", "--requester-email", f"{customer}@kund.example")
    rig.case("reply", id, "--text", "Which lamp?")


def fill_disk(rig, node, share_left):
    disk = shutil.disk_usage(rig.work / f"data-{node}")
    with open(rig.work / f"data-{node}/core", "ab", buffering=0) as file, contextlib.suppress(OSError):  # The disk may be full.
        file.write(bytes(disk.free - int(disk.total * share_left)))


@raises(None)
def healthy(rig, post, node):
    def work():
        post.send(letter("Lamp", "It is dark."))
        answer(rig)
    return work


@raises(None)
def rolling_restart(rig, post, _):
    for node in NODES:
        rig.stop(node)
        answer(rig)
        time.sleep(20)  # The machine reboots.
        rig.restart(node)
        rig.await_ready()
    return lambda: answer(rig)


@raises(None)
def drained_and_stopped(rig, post, node):
    rig.ctl("admin", "node", "drain", str(node))
    rig.restart(node)
    until("Prometheus sees the drain", lambda: query("casecluster_node_drained == 1"))
    rig.stop(node)
    return lambda: answer(rig)


@raises("NodeDown")
def node_dead(rig, post, node):
    rig.stop(node, signal.SIGKILL)


@raises("NodeSilent")
def node_frozen(rig, post, node):
    rig.processes[node].send_signal(signal.SIGSTOP)


@raises("NoQuorum", "NodeDown")
def quorum_lost(rig, post, node):
    for other in set(NODES) - {node}:
        rig.stop(other, signal.SIGKILL)


@raises("Down", "NodeDown")
def all_dead(rig, post, _):
    for node in NODES:
        rig.stop(node, signal.SIGKILL)


@raises("CrashLoop")
def crash_loop(rig, post, node):
    def crash():
        rig.stop(node, signal.SIGKILL)
        rig.restart(node)
        time.sleep(5)
    return crash


@raises("Partition")
def partition(rig, post, node):
    # Rules for local addresses come first unless they are moved.
    for rule in ("add priority 2 lookup local", "del priority 0", f"add priority 1 dport {rig.port + PEER + node} blackhole"):
        rig.run("ip", "rule", *rule.split())


@raises("ClockOff")
def clock_off(rig, post, node):
    rig.restart(node, under=rig.shifted(1 / 24))


@raises("CertificateExpiring")
def certificate_expiring(rig, post, node):
    rig.certify(f"node-{node}", 10)


@raises("CertificateExpired")
def certificate_expired(rig, post, node):
    rig.certify(f"node-{node}", 20 / 86_400)


@raises("DiskNearlyFull")
def disk_nearly_full(rig, post, node):
    fill_disk(rig, node, 0.08)


@raises("DiskFull")
def disk_full(rig, post, node):
    def work():
        fill_disk(rig, node, 0)
        rig.create(text="It is dark. " * 5_000)
    return work


@raises("DiskSlow")
def disk_slow(rig, post, node):
    rig.restart(node, under="strace -f --seccomp-bpf -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_exit=250ms".split())
    return rig.create


@raises("Overloaded")
def overload(rig, post, _):
    rig.options = ["--in-flight-per-shard", "8"]  # Small nodes, so that the trial leaves the machine to the others.
    rig.restart(*NODES)
    subprocess.Popen(["nice", f"{BIN}/casebench", "reply", *rig.trust, "--server", rig.address(1), "--cases", "3",
                      "--admin-token-file", rig.token_file("admin"), "--duration", "3m"], cwd=rig.work)


@raises("TokensRefused")
def token_revoked(rig, post, _):
    rig.ctl("admin", "agent", "remove", "sara")

    def retry():
        for _ in range(10):
            with contextlib.suppress(Refused):
                rig.create()
    return retry


@raises("RelayDown")
def relay_down(rig, post, _):
    os.kill(post.pid("exim"), signal.SIGKILL)
    answer(rig)


@raises("EmailWaiting", "RelayDown")
def mail_stuck(rig, post, _):
    os.kill(post.pid("exim"), signal.SIGKILL)
    answer(rig)
    rig.restart(*NODES, under=rig.shifted(2 / 24))


@raises("OutgoingEmailRejected")
def relay_refuses(rig, post, _):
    return lambda: answer(rig, "nobody")


@raises("MailboxFailing")
def mailbox_password_changed(rig, post, _):
    configuration = post.work / "dovecot.conf"
    configuration.write_text(configuration.read_text().replace(PASSWORD, "another"))
    post.kill_imap()


@raises("WebhookFailing")
def webhook_receiver_down(rig, post, _):
    rig.set("private-webhooks", "on")
    rig.ctl("admin", "webhook", "add", "crm", "--url", "http://127.0.0.1:9/")
    rig.create()


@raises("IncomingEmailRejected")
def mail_without_sender(rig, post, _):
    post.put("help", 0, b"Subject: no sender\n\nHello\n")


@raises("CaseUnassigned")
def case_forgotten(rig, post, _):
    rig.create()
    rig.restart(*NODES, under=rig.shifted(4))


@raises("RetentionShortened")
def retention_mistyped(rig, post, _):
    rig.set("erase-after", "1y")


@raises("BackupFailing")
def backup_unmounted(rig, post, _):
    rig.ctl("admin", "backup", "create", "backup")
    (rig.work / "backup").rename(rig.work / "away")


@raises("BackupDrillFailed")
def backup_damaged(rig, post, _):
    rig.ctl("admin", "backup", "create", "backup")
    next(rig.work.glob("backup/blocks/*/*")).write_bytes(b"")
    rig.refuses("is damaged", "admin", "backup", "verify")


@raises("ObjectStorageFailing")
def bucket_down(rig, post, _):
    with pytest.MonkeyPatch.context() as monkeypatch, S3Server(rig, monkeypatch):
        rig.ctl("admin", "storage", "set", "s3://backups/files", "--move-after", "1s")
    post.send(letter("Lamp", "It is dark."))


@raises("ReplicaDamaged")
def bit_flipped(rig, post, node):
    rig.create(text="Order 1000 is late")
    until("the node has the case", lambda: sum(rig.row_counts(node, "cases")) == 2)
    rig.stop(node)
    for path in rig.work.glob(f"data-{node}/store/shard-????.sqlite"):
        rig.run("sqlite3", path, "PRAGMA wal_checkpoint(TRUNCATE)")
        path.write_bytes(path.read_bytes().replace(b"Order 1000", b"Order 9000"))
    rig.restart(node)
    rig.await_ready()
    rig.refuses("its rows differ", "admin", "cluster", "verify")


def set_up(rig, post):
    for node in NODES:
        rig.run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=512m,mode=700", "disk", f"data-{node}")
    rig.found()
    rig.ctl("admin", "mailbox", "add", "help@example.com", *SERVERS, "--password-file", "-", text=PASSWORD)
    answer(rig)
    post.take("ann")
    shutil.copy(MONITORING / "alerts.yml", rig.work)
    (rig.work / "prometheus.yml").write_text(rig.localised((MONITORING / "prometheus.yml").read_text()))
    subprocess.Popen(["prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=series", "--log.level=warn",
                      f"--web.listen-address={PROMETHEUS}"], cwd=rig.work)
    until("Prometheus scrapes all nodes", lambda: get(f"http://{PROMETHEUS}/-/ready") and len(query("up == 1")) == len(NODES))


@pytest.mark.root
@pytest.mark.parametrize("name", [pytest.param(name, marks=pytest.mark.release(job=f"alerts-{index % 3 + 1}")) for index, name in enumerate(TRIALS)])
@isolated
def test_a_fault_raises_its_own_alert_and_no_other(post, rig, name):
    set_up(rig, post)
    inflict, alert, consequences = TRIALS[name]
    began = time.time()
    step = inflict(rig, post, random.Random(f"{SEED} {name}").choice(NODES))
    while time.time() < began + SECONDS_MAX:
        if step:
            step()
        time.sleep(1)
    fired = {}
    for series in query('ALERTS{alertstate="firing"}[1h]'):
        found, seconds = series["metric"]["alertname"].removeprefix("CaseCluster"), series["values"][0][0] - began
        fired[found] = min(seconds, fired.get(found, seconds))
    report = ", ".join(f"{found} after {seconds:.0f} s" for found, seconds in fired.items()) or "no alert"
    assert fired.keys() <= {alert, *consequences} and (not alert or 0 < fired.get(alert, 0) <= SECONDS_MAX), f"expected {alert}: {report}"
    assert '"health":"err"' not in get(f"http://{PROMETHEUS}/api/v1/rules"), "a rule fails"
    if name == "healthy":
        targets = [target for panel in json.loads((MONITORING / "dashboard.json").read_text())["panels"] for target in panel["targets"]]
        for target in targets:
            assert query(target["expr"].replace("$__rate_interval", "1m")), f"no data: {target['expr']}"
        report += f"; the dashboard's {len(targets)} queries have data"
    print(report)
