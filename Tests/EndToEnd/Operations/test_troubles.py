"""Three nodes: every node lists another's disk, certificate, backup and death, and /readyz notices hung readers."""
import ctypes
import os
import pathlib
import signal

import pytest

from cluster import until

PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT, WAIT_ALL = 17, 0x4206, 0x4207, 0x4000_0000
FUTEX_WAIT_ON_CONDITION = 0x189  # WAIT_BITSET, PRIVATE and CLOCK_REALTIME


def expect(rig, *wanted):
    """Waits until node 1 lists exactly these kinds and nodes."""
    def listed():
        return [(problem["kind"], problem["node"]) for problem in rig.ctl("sara", "cluster", "status", nodes=[1])[0]["problems"]]
    until(f"the problems are {wanted}", lambda: listed() == list(wanted))


@pytest.fixture
def rig(rig, request):
    """Three nodes without problems. In a test that needs root, node 3 has a small disk."""
    if request.node.get_closest_marker("root"):
        rig.run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=400m,mode=0700", "small", "data-3")
        request.addfinalizer(lambda: rig.run("umount", "--lazy", "data-3"))
    rig.found()
    expect(rig)
    return rig


@pytest.mark.root
def test_a_nearly_full_disk_refuses_customers_files_first(rig):
    rig.ctl("admin", "requester", "add", "ann", "--email", "ann@kund.example")
    rig.issue("ann")
    (rig.work / "photo").write_bytes(b"photo")
    case = rig.ctl("ann", "case", "create", "--text", "It leaks.")[0]["id"]
    with open(filler := rig.work / "data-3/filler", "wb") as file:
        disk = os.statvfs(filler)
        os.posix_fallocate(file.fileno(), 0, disk.f_bavail * disk.f_frsize - (80 << 20))
    expect(rig, ("disk", 3))
    reply = ("case", "reply", case, "--text", "See.")
    rig.refuses("can be accepted just now", "ann", *reply, "--attach", "photo", nodes=[1])
    rig.ctl("ann", *reply)
    rig.case("note", case, "--text", "See.", "--attach", "photo")
    filler.unlink()
    expect(rig)
    rig.ctl("ann", *reply, "--attach", "photo", nodes=[1])


def test_an_unusable_certificate_is_listed(rig):
    file = rig.work / "tls/node-2.pem"
    good = file.read_bytes()
    file.write_text("damaged")
    expect(rig, ("certificate", 2))
    file.write_bytes(good)
    expect(rig)


def test_a_lost_backup_target_is_listed_once(rig):
    rig.ctl("admin", "backup", "create", str(rig.work / "backup"))
    (rig.work / "backup").rename(rig.work / "away")
    rig.create()
    expect(rig, ("backup", None))
    rig.ctl("admin", "backup", "stop")
    expect(rig)


@pytest.mark.root
def test_hung_readers_make_a_node_unready(rig):
    def resume():
        for thread in threads:
            ptrace(PTRACE_DETACH, thread, None, None)

    def stop():
        """Stops the threads as a slow disk would, which blocks no other thread.

        glibc keeps the waiters of a condition variable in two groups, on neighbouring words. If both groups have a stopped thread,
        whoever signals waits for it. So does the node if a thread is stopped inside a lock."""
        for thread in threads:
            assert ptrace(PTRACE_SEIZE, thread, None, None) == 0 and ptrace(PTRACE_INTERRUPT, thread, None, None) == 0
            os.waitpid(thread, WAIT_ALL)
        calls = [[int(word, 0) for word in (tasks / f"{thread}/syscall").read_text().split()[1:3]] for thread in threads]
        words = {word for word, _ in calls}
        return all(operation == FUTEX_WAIT_ON_CONDITION and word + 4 not in words for word, operation in calls) or resume()

    ptrace = ctypes.CDLL(None).ptrace
    tasks = pathlib.Path(f"/proc/{rig.processes[2].pid}/task")
    threads = [int(task.name) for task in tasks.iterdir() if (task / "comm").read_text().startswith("TP-")]
    assert threads
    until("the readers are stopped while they all wait in one group", stop)
    try:
        until("node 2 is not ready", lambda: not rig.probe(2, "readyz"))
        # A slow disk can fail one probe. If the readers failed it, they would fail all, since they stay stopped.
        until("node 2 is alive", lambda: rig.probe(2, "livez"))
    finally:
        resume()
    rig.await_ready()


def test_a_dead_node_is_listed_until_it_is_back(rig):
    rig.stop(2, signal.SIGKILL)
    expect(rig, ("node_down", 2))
    rig.restart(2)
    expect(rig)
