#!/usr/bin/env python3
"""Draws faults, and inflicts each on three fresh nodes with a mail system and a Prometheus. A fault must raise its own alert
within two minutes, and no unrelated one. Ordinary work and maintenance must raise none.
Needs root and "Deploy/Scripts/prepare operations". CASECLUSTER_BIN names the programs."""
import argparse
import concurrent.futures
import contextlib
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import time
import traceback
import urllib.parse

sys.path.append(f"{sys.path[0]}/../../Support/Python")
from cluster import BIN, NODES, PEER, Refused, until
from mailsystem import IMAP, PASSWORD, SMTP, MailSystem, letter
from rig import ISOLATED, MONITORING, Rig, get

SECONDS_MAX = 120
PROMETHEUS = "127.0.0.1:9090"
TRIALS = {}


def raises(alert, *consequences):
    """Adds a trial to the catalogue. It takes a drawn node, and may return a step to repeat while the alerts are watched."""
    def add(function):
        TRIALS[function.__name__.replace("_", "-")] = (function, alert, consequences)
    return add


def query(expression):
    answer = get(f"http://{PROMETHEUS}/api/v1/query?query={urllib.parse.quote(expression)}")
    assert answer, f"Prometheus refuses {expression}"
    return json.loads(answer)["data"]["result"]


def answer(customer="ann"):
    id = rig.create("--as-owner", "--channel", "email", "--requester-address", f"{customer}@kund.example")
    rig.case("comment", id, "--text", "Which lamp?")


def fill_disk(node, share_left):
    disk = shutil.disk_usage(rig.work / f"data-{node}")
    with open(rig.work / f"data-{node}/core", "ab", buffering=0) as file, contextlib.suppress(OSError):  # The disk may be full.
        file.write(bytes(disk.free - int(disk.total * share_left)))


def age_certificate(node, days_left):
    rig.run(*rig.shifted(days_left - 365), f"{BIN}/casectl", "tls", "renew", "--directory", "tls", "--id", node, "--days", 365)


@raises(None)
def healthy(node):
    def work():
        post.send(letter("Lamp", "It is dark."))
        answer()
    return work


@raises(None)
def rolling_restart(_):
    for node in NODES:
        rig.stop(node)
        answer()
        time.sleep(20)  # The machine reboots.
        rig.restart(node)
        rig.await_ready()
    return answer


@raises(None)
def drained_and_stopped(node):
    rig.ctl("admin", "node", "drain", str(node))
    rig.restart(node)
    until("Prometheus sees the drain", lambda: query("casecluster_node_drained == 1"))
    rig.stop(node)
    return answer


@raises("NodeDown")
def node_dead(node):
    rig.stop(node, signal.SIGKILL)


@raises("NodeSilent")
def node_frozen(node):
    rig.processes[node].send_signal(signal.SIGSTOP)


@raises("NoQuorum", "NodeDown")
def quorum_lost(node):
    for other in set(NODES) - {node}:
        rig.stop(other, signal.SIGKILL)


@raises("Down", "NodeDown")
def all_dead(_):
    for node in NODES:
        rig.stop(node, signal.SIGKILL)


@raises("CrashLoop")
def crash_loop(node):
    def crash():
        rig.stop(node, signal.SIGKILL)
        rig.restart(node)
        time.sleep(5)
    return crash


@raises("Partition")
def partition(node):
    # Rules for local addresses come first unless they are moved.
    for rule in ("add priority 2 lookup local", "del priority 0", f"add priority 1 dport {rig.port + PEER + node} blackhole"):
        rig.run("ip", "rule", *rule.split())


@raises("ClockOff")
def clock_off(node):
    rig.restart(node, under=rig.shifted(1 / 24))


@raises("CertificateExpiring")
def certificate_expiring(node):
    age_certificate(node, 10)


@raises("CertificateExpired")
def certificate_expired(node):
    age_certificate(node, 20 / 86_400)


@raises("DiskNearlyFull")
def disk_nearly_full(node):
    fill_disk(node, 0.08)


@raises("DiskFull")
def disk_full(node):
    def work():
        fill_disk(node, 0)
        rig.create(text="It is dark. " * 5_000)
    return work


@raises("DiskSlow")
def disk_slow(node):
    rig.restart(node, under="strace -f --seccomp-bpf -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_exit=250ms".split())
    return rig.create


@raises("Overloaded")
def overload(_):
    rig.options = ["--in-flight-per-shard", "8"]  # Small nodes, so that the trial leaves the machine to the others.
    rig.restart(*NODES)
    subprocess.Popen(["nice", f"{BIN}/casebench", "comment", *rig.trust, "--server", rig.address(1), "--cases", "3",
                      "--admin-token-file", rig.token_file("admin"), "--duration", "3m"], cwd=rig.work)


@raises("TokensRefused")
def token_revoked(_):
    rig.ctl("admin", "agent", "remove", "sara")

    def retry():
        for _ in range(10):
            with contextlib.suppress(Refused):
                rig.create()
    return retry


@raises("RelayDown")
def relay_down(_):
    os.kill(post.pid("exim"), signal.SIGKILL)
    answer()


@raises("MailWaiting", "RelayDown")
def mail_stuck(_):
    os.kill(post.pid("exim"), signal.SIGKILL)
    answer()
    rig.restart(*NODES, under=rig.shifted(2 / 24))


@raises("OutgoingMailRefused")
def relay_refuses(_):
    return lambda: answer("nobody")


@raises("MailboxFailing")
def mailbox_password_changed(_):
    configuration = post.work / "dovecot.conf"
    configuration.write_text(configuration.read_text().replace(PASSWORD, "another"))
    post.kill_imap()


@raises("IncomingMailRefused")
def mail_without_sender(_):
    post.put("help", 0, b"Subject: no sender\n\nHello\n")


@raises("CaseWaiting")
def case_forgotten(_):
    rig.create()
    rig.restart(*NODES, under=rig.shifted(4))


@raises("RetentionShortened")
def retention_mistyped(_):
    rig.set("erase-after", "1y")


@raises("BackupFailing")
def backup_unmounted(_):
    rig.ctl("admin", "backup", "create", "backup")
    (rig.work / "backup").rename(rig.work / "away")


@raises("BackupDrillFailed")
def backup_damaged(_):
    rig.ctl("admin", "backup", "create", "backup")
    next(rig.work.glob("backup/blocks/*/*")).write_bytes(b"")
    rig.refuses("is damaged", "admin", "backup", "verify")


def set_up():
    for node in NODES:
        rig.run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=512m,mode=700", "disk", f"data-{node}")
    rig.found()
    rig.ctl("admin", "mailbox", "add", "help@example.com", "--imap", IMAP, "--smtp", SMTP, "--password-file", "-", text=PASSWORD)
    answer()
    post.take("ann")
    shutil.copy(MONITORING / "alerts.yml", rig.work)
    (rig.work / "prometheus.yml").write_text(rig.localised((MONITORING / "prometheus.yml").read_text()))
    subprocess.Popen(["prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=series", "--log.level=warn",
                      f"--web.listen-address={PROMETHEUS}"], cwd=rig.work)
    until("Prometheus scrapes all nodes", lambda: get(f"http://{PROMETHEUS}/-/ready") and len(query("up == 1")) == len(NODES))


def carry_out(name):
    inflict, alert, consequences = TRIALS[name]
    began = time.time()
    step = inflict(random.Random(f"{wish.seed} {name}").choice(NODES))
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
    return report


def isolate(name):
    done = subprocess.run([*ISOLATED, sys.executable, __file__, "--inside", "--seed", str(wish.seed), name], capture_output=True, text=True)
    print(f"{name:26}", f"FAILED\n{done.stdout}{done.stderr}" if done.returncode else done.stdout.splitlines()[-1], flush=True)
    return done.returncode == 0


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("names", nargs="*", help=f"trials to run in place of a draw: {', '.join(TRIALS)}")
parser.add_argument("--seed", type=int, default=random.randrange(10**6))
parser.add_argument("--faults", type=int, default=10, help="how many to draw (10)")
parser.add_argument("--jobs", type=int, default=4, help="trials at a time (4)")
parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
wish = parser.parse_args()
if os.getuid() or set(wish.names) - set(TRIALS):
    parser.error("needs root, for namespaces and mounts" if os.getuid() else "no such trial: see --help")
if wish.inside:
    # The end of the namespaces removes the processes and files, whatever the fault has left of them.
    os.environ["TMPDIR"] = "/dev/shm"
    post, rig = MailSystem().__enter__(), Rig().__enter__()
    try:
        set_up()
        print(carry_out(wish.names[0]), flush=True)
    except Exception:
        print(*(log.read_text()[-600:] for log in rig.work.glob("*.log")), traceback.format_exc(), sep="\n", flush=True)
        os._exit(1)
    os._exit(0)
faults = [name for name, (_, alert, _) in TRIALS.items() if alert]
drawn = random.Random(wish.seed).sample(faults, min(wish.faults, len(faults)))
names = wish.names or [name for name in TRIALS if name not in faults] + drawn
print(f"seed {wish.seed}; the catalogue has {len(faults)} faults", flush=True)
with concurrent.futures.ThreadPoolExecutor(wish.jobs) as pool:
    passed = sum(pool.map(isolate, names))
print(f"{passed} of {len(names)} trials passed")
sys.exit(passed < len(names))
